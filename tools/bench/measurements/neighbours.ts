/**
 * `npm run bench -- neighbours [words]`: how long small requests wait while somebody else computes, loops
 * or moves much data. Each load has a new server. The neighbour makes three kinds of requests: one that
 * the server answers alone, a call of a small function, and a call that gets and puts a key.
 *
 *     npm run bench -- neighbours 10,000 keys     only the loads whose name has these words
 *     npm run bench -- neighbours --level lww     the level of the load; default serializable
 *     npm run bench -- neighbours --against DIR   each load also on the server of another checkout
 */
import { once } from 'node:events';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Worker } from 'node:worker_threads';
import { type InvocationResult, ProblemError } from '@stormglass/client';
import { allLevels, type ConsistencyLevel, DEFAULT_LEVEL } from '@stormglass/core';
import { ApiClient, hasStatus } from '../harness/api-client.ts';
import type { NeighbourTimes } from './neighbour-main.ts';
import { startStormglass } from '../harness/servers.ts';

const MB = 1_000_000;
const LIMITS = { timeoutMs: 120_000, memoryMb: 512 };

const functions = {
  square: '(x, ms = 0) => { for (const end = Date.now() + ms; Date.now() < end; ); return x * x }',
  replace: 'async (key, cloud) => { await cloud.put(key, ((await cloud.get(key)) ?? 0) + 1) }',
  compute: '(ms) => { for (const end = Date.now() + ms; Date.now() < end; ); }',
  poll: 'async (cloud) => { for (;;) await cloud.get("absent") }',
  hoard: '() => { for (const all = []; ; ) all.push(new Array(100_000).fill(0.5)) }',
  echo: '(value) => value',
  text: '(length) => "v".repeat(length)',
  putMany: `async (from, count, length, cloud) => {
    for (let n = from; n < from + count; n += 1) await cloud.put('key-' + n, 'v'.repeat(length));
  }`,
  putAtOnce: `(count, cloud) =>
    Promise.all(Array.from({ length: count }, (_, n) => cloud.put('key-' + n, n))).then(() => count)`,
  addMany: `(from, count, cloud) =>
    cloud.merge('set', cloud.lattice.set(Array.from({ length: count }, (_, n) => 'user-' + (from + n))))`,
  getMany: `async (count, together, cloud) => {
    for (let from = 0; from < count; from += together) {
      await cloud.get(Array.from({ length: together }, (_, n) => 'key-' + (from + n)));
    }
  }`,
};

interface Caller {
  readonly api: ApiClient;
  /** Invokes at the load's consistency level, with a long timeout. */
  readonly invoke: (
    name: string,
    args: Record<string, unknown>,
    session?: string,
  ) => Promise<InvocationResult>;
}

interface Load {
  readonly name: string;
  /** Whether docs/results/evaluation.md has its figures. */
  readonly isQuoted?: boolean;
  /** Runs before the measurement starts. */
  readonly prepare?: (caller: Caller) => Promise<unknown>;
  readonly run: (caller: Caller) => Promise<unknown>;
}

async function repeat(times: number, step: (index: number) => Promise<unknown>): Promise<void> {
  for (let index = 0; index < times; index += 1) await step(index);
}

const atOnce = (callers: number, call: (caller: number) => Promise<unknown>): Promise<unknown> =>
  Promise.all(Array.from({ length: callers }, (_, caller) => call(caller)));

/** A call whose time ends before a worker is free gets 503. */
function expectTimeout(error: unknown): void {
  if (!hasStatus(error, 503, 504)) throw error;
}

function expectFailure(error: unknown): void {
  if (!(error instanceof ProblemError)) throw error;
}

const putKeys = ({ invoke }: Caller, batch: number, session?: string): Promise<InvocationResult> =>
  invoke('putMany', { from: batch * 10_000, count: 10_000, length: 10 }, session);

/** The first node makes a string, and five more pass it on. */
const chainOfText = {
  nodes: [0, 1, 2, 3, 4, 5].map((n) => ({ id: `n${n}`, function: n === 0 ? 'text' : 'echo' })),
  edges: [1, 2, 3, 4, 5].map((n) => ({ from: `n${n - 1}`, to: `n${n}`, parameter: 'value' })),
};

const loads: readonly Load[] = [
  { name: 'nobody else calls', isQuoted: true, run: () => sleep(3_000) },
  {
    name: 'six functions compute for 3 s',
    run: ({ invoke }) => atOnce(6, () => repeat(2, () => invoke('compute', { ms: 3_000 }))),
  },
  {
    name: 'six calls of square compute for 3 s',
    isQuoted: true,
    run: ({ invoke }) => atOnce(6, () => repeat(2, () => invoke('square', { x: 5, ms: 3_000 }))),
  },
  {
    name: 'four endless loops run',
    isQuoted: true,
    run: ({ api }) =>
      atOnce(4, () =>
        api.invokeFunction('compute', { ms: 1e9 }, { timeoutMs: 6_000 }).catch(expectTimeout),
      ),
  },
  {
    name: 'four endless loops that read',
    run: ({ api }) =>
      atOnce(4, () => api.invokeFunction('poll', {}, { timeoutMs: 6_000 }).catch(expectTimeout)),
  },
  {
    name: 'loops, and memory that runs out',
    prepare: async ({ api }) => {
      await api.register({ loop: '() => { for (;;); }' }, { timeoutMs: 500 });
      await api.register({ hoard: functions.hoard }, { memoryMb: 64 });
    },
    run: ({ api }) => {
      const untilMs = performance.now() + 6_000;
      return atOnce(4, async (caller) => {
        while (performance.now() < untilMs)
          await api.invokeFunction(caller % 2 === 0 ? 'loop' : 'hoard', {}).catch(expectFailure);
      });
    },
  },
  { name: 'a call puts 10,000 keys', run: (caller) => repeat(3, () => putKeys(caller, 0)) },
  {
    name: 'a call puts 10,000 keys in one batch',
    isQuoted: true,
    run: ({ invoke }) => repeat(2, () => invoke('putAtOnce', { count: 10_000 })),
  },
  {
    name: 'a call gets 10,000 keys',
    prepare: (caller) => putKeys(caller, 0),
    run: ({ invoke }) => repeat(3, () => invoke('getMany', { count: 10_000, together: 10_000 })),
  },
  {
    name: 'a call puts 60 MB',
    run: ({ invoke }) => repeat(2, () => invoke('putMany', { from: 0, count: 60, length: MB })),
  },
  {
    name: 'a call gets 100 MB',
    isQuoted: true,
    prepare: ({ api }) => repeat(100, (n) => api.putKey(`key-${n}`, 'v'.repeat(MB))),
    run: ({ invoke }) => repeat(2, () => invoke('getMany', { count: 100, together: 100 })),
  },
  {
    name: 'a value of 16 MB, by functions',
    run: ({ invoke }) =>
      repeat(3, async () => {
        await invoke('putMany', { from: 0, count: 1, length: 16 * MB });
        await invoke('getMany', { count: 1, together: 1 });
      }),
  },
  {
    name: 'a value of 16 MB, over HTTP',
    run: ({ api, invoke }) =>
      repeat(3, async () => {
        const value = 'v'.repeat(16 * MB);
        await api.putKey('large', value);
        await api.key('large');
        await invoke('echo', { value });
      }),
  },
  {
    name: 'one caller moves 10 MB',
    isQuoted: true,
    run: ({ api, invoke }) =>
      repeat(6, async (n) => {
        const value = String(n).repeat(10 * MB);
        await api.putKey(`large-${n}`, value);
        await api.key(`large-${n}`);
        await invoke('echo', { value });
      }),
  },
  {
    name: 'four callers put and get 10 MB',
    isQuoted: true,
    run: ({ invoke }) =>
      atOnce(4, (caller) =>
        repeat(4, async () => {
          await invoke('putMany', { from: caller, count: 1, length: 10 * MB });
          await invoke('getMany', { count: 4, together: 1 });
        }),
      ),
  },
  {
    name: 'four callers return 10 MB',
    run: ({ invoke }) => atOnce(4, () => repeat(6, () => invoke('text', { length: 10 * MB }))),
  },
  {
    name: 'four chains pass on 10 MB',
    isQuoted: true,
    prepare: ({ api }) => api.putDag('chain', chainOfText),
    run: ({ api }) => {
      const [args, { timeoutMs }] = [{ n0: { length: 10 * MB } }, LIMITS];
      return atOnce(4, () => repeat(2, () => api.invokeDag('chain', args, { timeoutMs })));
    },
  },
  {
    name: 'a set of 250,000 grows and is read',
    prepare: ({ invoke }) =>
      repeat(5, (n) => invoke('addMany', { from: n * 50_000, count: 50_000 })),
    run: ({ api, invoke }) =>
      repeat(5, async (n) => {
        await invoke('addMany', { from: 250_000 + n, count: 1 });
        await api.key('set');
      }),
  },
  {
    name: 'a session puts 250,000 keys',
    run: async (caller) => {
      let session: string | undefined;
      await repeat(25, async (batch) => ({ session } = await putKeys(caller, batch, session)));
    },
  },
  {
    name: 'a session gets 250,000 keys',
    prepare: (caller) => repeat(25, (batch) => putKeys(caller, batch)),
    run: async ({ invoke }) => {
      const { session } = await invoke('getMany', { count: 250_000, together: 10_000 });
      await invoke('replace', { key: 'key-0' }, session);
    },
  },
];

function row(name: string, ...cells: readonly string[]): void {
  console.log(name.padEnd(36) + cells.map((cell) => cell.padStart(18)).join(''));
}

interface Percentiles {
  readonly p95: number;
  readonly p99: number;
  readonly longest: number;
}

/** The waits in ms beside one load, by the kind of request. */
export type NeighbourWaits = Readonly<Record<keyof NeighbourTimes, Percentiles>> & {
  readonly name: string;
};

function percentilesOf(timesMs: readonly number[]): Percentiles {
  const sorted = timesMs.toSorted((a, b) => a - b);
  const at = (share: number): number => sorted[Math.ceil(sorted.length * share) - 1] ?? Number.NaN;
  return { p95: at(0.95), p99: at(0.99), longest: at(1) };
}

const summary = ({ p95, p99, longest }: Percentiles): string =>
  [p95, p99, longest].map((ms) => ms.toFixed(0)).join(' / ');

const printHead = (): void =>
  row('p95 / p99 / longest, in ms', 'the load took', 'server alone', 'small call', 'get and put');

async function measureLoad(
  { name, prepare, run }: Load,
  consistency: ConsistencyLevel,
  checkout?: string,
): Promise<NeighbourWaits> {
  const server = await startStormglass(checkout);
  const api = new ApiClient(server.url);
  const { timeoutMs } = LIMITS;
  const caller: Caller = {
    api,
    invoke: (called, args, session) =>
      api.invokeFunction(called, args, { consistency, session, timeoutMs }),
  };
  let neighbour: Worker | undefined;
  try {
    await api.register(functions, LIMITS);
    await prepare?.(caller);
    neighbour = new Worker(new URL('neighbour-main.ts', import.meta.url), {
      workerData: server.url,
    });
    await once(neighbour, 'message');
    const startMs = performance.now();
    await run(caller);
    const seconds = (performance.now() - startMs) / 1_000;
    // Pushes to other caches and events follow the answer.
    await sleep(500);
    neighbour.postMessage('stop');
    const times: NeighbourTimes = (await once(neighbour, 'message'))[0];
    const waits = {
      server: percentilesOf(times.server),
      call: percentilesOf(times.call),
      write: percentilesOf(times.write),
    };
    row(name, `${seconds.toFixed(1)} s`, ...Object.values(waits).map(summary));
    return { name, ...waits };
  } finally {
    await neighbour?.terminate();
    await api.close();
    await server.dispose();
  }
}

export async function measureQuotedNeighbours(): Promise<NeighbourWaits[]> {
  const all: NeighbourWaits[] = [];
  printHead();
  for (const load of loads) if (load.isQuoted) all.push(await measureLoad(load, DEFAULT_LEVEL));
  return all;
}

export async function measureNeighbours(args: readonly string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { level: { type: 'string', default: DEFAULT_LEVEL }, against: { type: 'string' } },
  });
  const level = allLevels.find((candidate) => candidate === values.level);
  if (level === undefined) throw new Error(`--level takes one of ${allLevels.join(', ')}.`);
  const words = positionals.join(' ').toLowerCase();
  const attempt = (load: Load, checkout?: string): Promise<unknown> =>
    measureLoad(load, level, checkout).catch((error: unknown) => {
      if (!(error instanceof ProblemError)) throw error;
      console.log(`${load.name}: ${error.message}`);
      process.exitCode = 1;
    });
  printHead();
  for (const load of loads.filter(({ name }) => name.toLowerCase().includes(words))) {
    await attempt(load);
    if (values.against !== undefined)
      await attempt({ ...load, name: `  ${values.against}` }, resolve(values.against));
  }
}
