/**
 * `npm run bench -- growth`: what grows while one server is used for long. Every client goes through all
 * levels and through an ordinary mix: a blind put of a shared key, a counter, a get and put of its own key,
 * and a read of ten keys out of a thousand. It keeps a session at each level.
 *
 *     npm run bench -- growth --clients 64 --minutes 10
 *     npm run bench -- growth --new-keys    each round also reads, puts and deletes keys never used before
 */
import { randomUUID } from 'node:crypto';
import { parseArgs } from 'node:util';
import { ApiClient } from '../harness/api-client.ts';
import { descendantsOf } from '../harness/process-tree.ts';
import { anonymousMb, cpuNs } from '../harness/process-usage.ts';
import { startStormglass } from '../harness/servers.ts';

const LEVELS = [
  'lww',
  'repeatable-read',
  'single-key-causal',
  'multi-key-causal',
  'causal',
  'causal-cut',
  'serializable',
] as const;
const ROWS = 10;
const ITEMS = 1_000;

const functions = {
  put: 'async (key, cloud) => { await cloud.put(key, Date.now()) }',
  count: 'async (key, cloud) => { await cloud.merge(key, cloud.lattice.counter(1)) }',
  bump: 'async (key, cloud) => { await cloud.put(key, ((await cloud.get(key)) ?? 0) + 1) }',
  scratch: `async (key, top, cloud) => {
    await cloud.put(key, 1);
    await cloud.merge(top, cloud.lattice.max(Date.now()));
  }`,
  remove: 'async (key, cloud) => { await cloud.delete(key) }',
  read: 'async (keys, cloud) => (await cloud.get(keys)).length',
};

type Mix = (
  client: number,
  level: string,
) => readonly (readonly [string, Record<string, unknown>])[];

const ordinaryMix: Mix = (client, level) => {
  const item = (): string => `${level}:item:${Math.floor(Math.random() * ITEMS)}`;
  return [
    ['put', { key: `${level}:shared` }],
    ['put', { key: item() }],
    ['count', { key: `${level}:counter` }],
    ['bump', { key: `${level}:own:${client}` }],
    ['read', { keys: Array.from({ length: 10 }, item) }],
  ];
};

/** Leaves no live data behind, so nothing should grow. */
const mixWithNewKeys: Mix = (client, level) => {
  const key = randomUUID();
  return [
    ...ordinaryMix(client, level),
    ['scratch', { key, top: `${level}:top` }],
    ['remove', { key }],
    ['read', { keys: Array.from({ length: 10 }, () => randomUUID()) }],
  ];
};

/**
 * @param sessions level → the token of this client
 * @returns how many calls it made
 */
async function callUntil(
  api: ApiClient,
  callsAt: (level: string) => ReturnType<Mix>,
  sessions: Map<string, string>,
  endMs: number,
): Promise<number> {
  let calls = 0;
  while (performance.now() < endMs) {
    for (const consistency of LEVELS) {
      for (const [name, args] of callsAt(consistency)) {
        const answer = await api.invokeFunction(name, args, {
          consistency,
          session: sessions.get(consistency),
        });
        sessions.set(consistency, answer.session);
        calls += 1;
      }
    }
  }
  return calls;
}

const row = (...cells: readonly (string | number)[]): void =>
  console.log(
    cells.map((cell) => (typeof cell === 'number' ? cell.toFixed(0) : cell).padStart(14)).join(''),
  );

export async function measureGrowth(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      clients: { type: 'string', default: '8' },
      minutes: { type: 'string', default: '10' },
      'new-keys': { type: 'boolean', default: false },
    },
  });
  const [clients, minutes] = [Number(values.clients), Number(values.minutes)];
  if (!(clients >= 1 && minutes > 0))
    throw new Error('--clients and --minutes take numbers above 0.');
  const mix = values['new-keys'] ? mixWithNewKeys : ordinaryMix;
  const server = await startStormglass();
  const api = new ApiClient(server.url);
  const pid = server.pid;
  const sessions = Array.from({ length: clients }, () => new Map<string, string>());
  try {
    await api.register(functions);
    row(
      'calls',
      'CPU µs',
      'server MB',
      'worker MB',
      'processes',
      'longest token',
      'siblings',
      'clock entries',
    );
    for (let index = 0; index < ROWS; index += 1) {
      const before = new Map([pid, ...descendantsOf(pid)].map((one) => [one, cpuNs(one)]));
      const endMs = performance.now() + (minutes * 60_000) / ROWS;
      const counts = await Promise.all(
        sessions.map((own, client) => callUntil(api, (level) => mix(client, level), own, endMs)),
      );
      const calls = counts.reduce((sum, count) => sum + count);
      const workers = descendantsOf(pid);
      const spentNs = [pid, ...workers].reduce(
        (sum, one) => sum + cpuNs(one) - (before.get(one) ?? 0),
        0,
      );
      const shared = await api.key('causal:shared');
      row(
        calls,
        spentNs / calls / 1_000,
        anonymousMb(pid),
        Math.max(...workers.map((worker) => anonymousMb(worker))),
        1 + workers.length,
        Math.max(...sessions.flatMap((own) => Array.from(own.values(), ({ length }) => length))),
        shared.siblings.length,
        Object.keys(shared.version).length,
      );
    }
  } finally {
    await api.close();
    await server.dispose();
  }
}
