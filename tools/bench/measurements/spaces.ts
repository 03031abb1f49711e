/**
 * `npm run bench -- spaces [--spaces 200] [--seconds 6] [--only TEXT]`: the memory of many spaces with the
 * same names, and how long others wait while some spaces run endless loops again and again.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { deleteSpace, putSpace, unwrap } from '@stormglass/client';
import { ApiClient, hasStatus } from '../harness/api-client.ts';
import { quantile } from '../harness/measure.ts';
import { anonymousMb } from '../harness/process-usage.ts';
import { startStormglass } from '../harness/servers.ts';
import { untilTaken } from '../harness/until-taken.ts';
import { callBatch } from '../harness/warm-up.ts';

const LOOP = 'export default () => { for (;;); }';
const PAUSE_MS = 20;
/** The case without loops comes first, and would otherwise be the only one that meets a new server. */
const WARM_UP = { calls: 2_000, clients: 8 };

const CASES = [
  { name: 'no loop', isQuoted: true, spaces: 0, nodes: 1, source: LOOP },
  { name: 'a loop in one space', spaces: 1, nodes: 1, source: LOOP },
  { name: '20 loops in one space', isQuoted: true, spaces: 1, nodes: 20, source: LOOP },
  {
    name: '200 parallel calls of 20 ms',
    spaces: 1,
    nodes: 200,
    source: 'export default () => { for (const end = Date.now() + 20; Date.now() < end; ); }',
  },
  { name: 'a loop in ten spaces', isQuoted: true, spaces: 10, nodes: 1, source: LOOP },
  { name: '20 parallel loops in ten', spaces: 10, nodes: 20, source: LOOP },
  {
    name: 'a loop at the top level in ten',
    spaces: 10,
    nodes: 1,
    source: 'for (;;); export default () => 1',
  },
  {
    name: 'a loop of reads in ten spaces',
    isQuoted: true,
    spaces: 10,
    nodes: 1,
    source: "export default async (cloud) => { for (;;) await cloud.get('k'); }",
  },
  {
    name: 'a flush, then a loop, in ten spaces',
    isQuoted: true,
    spaces: 10,
    nodes: 1,
    source: 'export default async (cloud) => { await cloud.flush(); for (;;); }',
  },
];

async function fill(api: ApiClient, space: string): Promise<void> {
  if (space !== 'main') await unwrap(putSpace(api.client, space));
  const own = api.inSpace(space);
  await own.putKey('name', space);
  await own.putFunction('read', "export default (cloud) => cloud.get('name')");
  await own.putFunction('sign', `export default (name) => name + ' ${space}'`);
  await own.putDag('greet', {
    nodes: ['read', 'sign'].map((id) => ({ id, function: id })),
    edges: [{ from: 'read', to: 'sign', parameter: 'name' }],
  });
}

/** @returns the milliseconds until the answer, which must have the space's own key and code */
async function greet(api: ApiClient, space: string): Promise<number> {
  const startMs = performance.now();
  const { result } = await untilTaken(
    () => api.inSpace(space).invokeDag('greet'),
    (error) => hasStatus(error, 503),
  );
  if (result !== `${space} ${space}`) throw new Error(`${space} got ${JSON.stringify(result)}`);
  return performance.now() - startMs;
}

/** Saves a new version before each run, so that the scheduler never knows the function. */
async function loop(
  api: ApiClient,
  space: string,
  { source, nodes }: (typeof CASES)[number],
  stop: AbortSignal,
): Promise<void> {
  const own = api.inSpace(space);
  try {
    await unwrap(putSpace(api.client, space));
    for (let round = 0; !stop.aborted; round += 1) {
      await own.putFunction('read', `${source} // ${round}`);
      await own.putDag('greet', {
        nodes: Array.from({ length: nodes }, (_, index) => ({ id: `n${index}`, function: 'read' })),
        consistency: 'lww',
      });
      await own.invokeDag('greet').catch((error: unknown) => {
        if (!hasStatus(error, 503, 504)) throw error;
      });
    }
  } catch (error) {
    if (!stop.aborted) throw error;
  }
}

async function watch(api: ApiClient, spaces: readonly string[], stop: AbortSignal): Promise<Waits> {
  const waits: number[] = [];
  while (!stop.aborted) {
    waits.push(await greet(api, spaces[waits.length % spaces.length] ?? 'main'));
    await delay(PAUSE_MS);
  }
  return waitsOf(waits);
}

interface Waits {
  readonly median: number;
  readonly longest: number;
}

function waitsOf(waitsMs: readonly number[]): Waits {
  const sorted = waitsMs.toSorted((a, b) => a - b);
  return { median: quantile(sorted, 0.5), longest: quantile(sorted, 1) };
}

const waitsText = ({ median, longest }: Waits): string =>
  `${Math.round(median)} / ${Math.round(longest)} ms`.padStart(16);

export interface SpacesFigures {
  readonly spaces: number;
  readonly emptyMb: number;
  /** After each space has run once. */
  readonly filledMb: number;
  readonly cases: readonly { readonly name: string; readonly main: Waits; readonly other: Waits }[];
}

async function measure(
  count: number,
  seconds: number,
  chosen: typeof CASES,
): Promise<SpacesFigures> {
  const spaces = Array.from({ length: count }, (_, index) => `s${index}`);
  const server = await startStormglass();
  const api = new ApiClient(server.url);
  const memoryMb = (): number =>
    server.processes().reduce((sum, process) => sum + anonymousMb(process), 0);
  const memoryText = (): string =>
    `${Math.round(memoryMb())} MB in ${server.processes().length} processes`;
  try {
    const emptyMb = memoryMb();
    console.log(`Empty: ${memoryText()}. Times are median / longest.`);
    for (const space of ['main', ...spaces]) await fill(api, space);
    const first = waitsOf(await Promise.all(spaces.map((space) => greet(api, space))));
    const filledMb = memoryMb();
    console.log(`${count} spaces run for the first time, together: ${waitsText(first).trim()}`);
    let calls = 0;
    await callBatch(WARM_UP, (client) =>
      greet(api, client === 0 ? (spaces[(calls += 1) % count] ?? 'main') : 'main'),
    );
    console.log(`${'Beside'.padEnd(36)}${'main'.padStart(16)}${'other spaces'.padStart(16)}`);
    const cases: SpacesFigures['cases'][number][] = [];
    for (const benchCase of chosen) {
      const stop = AbortSignal.timeout(seconds * 1_000);
      const looping = Array.from({ length: benchCase.spaces }, (_, index) => `loop${index}`);
      const report = async (): Promise<void> => {
        const [main, other] = await Promise.all([
          watch(api, ['main'], stop),
          watch(api, spaces, stop),
        ]);
        cases.push({ name: benchCase.name, main, other });
        console.log(
          `${benchCase.name.padEnd(36)}${waitsText(main)}${waitsText(other)}   ${memoryText()}`,
        );
        await Promise.all(looping.map((space) => unwrap(deleteSpace(api.client, space))));
      };
      await Promise.all([report(), ...looping.map((space) => loop(api, space, benchCase, stop))]);
    }
    return { spaces: count, emptyMb, filledMb, cases };
  } finally {
    await api.close();
    await server.dispose();
  }
}

export const measureQuotedSpaces = (): Promise<SpacesFigures> =>
  measure(
    200,
    6,
    CASES.filter(({ isQuoted }) => isQuoted),
  );

export async function measureSpaces(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      spaces: { type: 'string', default: '200' },
      seconds: { type: 'string', default: '6' },
      only: { type: 'string', default: '' },
    },
  });
  const chosen = CASES.filter(({ name }) => name.includes(values.only));
  await measure(Number(values.spaces), Number(values.seconds), chosen);
}
