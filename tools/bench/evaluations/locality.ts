/** Data locality: the sum of ten arrays from a cache beside the function, from storage, and from Redis. */
import { randomBytes, randomUUID } from 'node:crypto';
import { deleteKey, unwrap } from '@stormglass/client';
import { Redis } from 'ioredis';
import type { ApiClient } from '../harness/api-client.ts';
import { barOf, type Context } from '../harness/context.ts';
import type { Benchmark, Table } from '../harness/benchmark.ts';
import type { Bar } from '../harness/plot.ts';
import { sources } from './sources.ts';
import { ABSENT, figure, ratio, REDIS_CAVEAT } from '../report/wording.ts';
import { timeBatch } from '../harness/measure.ts';
import { readMetric } from '../harness/metrics.ts';
import { environmentFor } from '../harness/programs.ts';
import { WARM_UP_CALLS } from '../harness/warm-up.ts';
import { DELAYED_REDIS, delayText, LOCAL_REDIS, startDelayedRedis } from './delayed-redis.ts';
import { sumArrays } from '../contestants/functions/sum-arrays.ts';

const ARRAYS = 10;
const HOT = 'Stormglass, hot';
const HOT_PYTHON = 'Stormglass, hot, Python';
const COLD = 'Stormglass, cold';
const HELD = 'Fastify, arrays in its own memory';

const LIMITS = { memoryMb: 512, timeoutMs: 60_000 };
const SUM_IN_PYTHON = `import numpy

def main(keys, cloud):
    return sum(int(numpy.frombuffer(one, "uint8").sum(dtype="uint32")) for one in cloud.get(keys))`;

/** Hot calls never miss, so the first size's cold calls would meet code that is not optimised yet. */
const COLD_WARM_UP_CALLS = 200;

/** `coldCalls` is per turn. The first size has the long warm-up that V8 needs to optimise the servers. */
const sizes = [
  { label: '80 KB', bytes: 80e3, warmUpCalls: WARM_UP_CALLS.heavy, coldCalls: 40, turnMs: 500 },
  { label: '800 KB', bytes: 800e3, warmUpCalls: 100, coldCalls: 20, turnMs: 500 },
  { label: '8 MB', bytes: 8e6, warmUpCalls: 10, coldCalls: 4, turnMs: 600 },
  { label: '80 MB', bytes: 80e6, warmUpCalls: 2, coldCalls: 1, turnMs: 800 },
];

interface Input {
  readonly arrays: ReadonlyMap<string, Buffer>;
  readonly keys: readonly string[];
  readonly sum: number;
}

/** Random arrays under keys that nobody has read yet. */
function newInput(bytes: number): Input {
  const arrays = new Map(
    Array.from({ length: ARRAYS }, () => [randomUUID(), randomBytes(bytes / ARRAYS)]),
  );
  return { arrays, keys: [...arrays.keys()], sum: sumArrays([...arrays.values()]) };
}

async function store(api: ApiClient, { arrays }: Input): Promise<void> {
  await Promise.all(
    [...arrays].map(([key, bytes]) => api.putKey(key, { $bytes: bytes.toString('base64') })),
  );
}

async function callSum(api: ApiClient, route: string, { keys, sum }: Input): Promise<void> {
  const { result } = await api.invokeFunction(route, { keys });
  if (result !== sum) throw new Error(`answered ${JSON.stringify(result)} instead of ${sum}`);
}

async function timeCold(api: ApiClient, bytes: number, calls: number): Promise<number[]> {
  const inputs = Array.from({ length: calls }, () => newInput(bytes));
  for (const input of inputs) await store(api, input);
  const durations: number[] = [];
  for (const input of inputs) {
    const start = performance.now();
    await callSum(api, 'sum', input);
    durations.push(performance.now() - start);
  }
  // Otherwise they would push the hot arrays out of the caches.
  for (const { keys } of inputs)
    await Promise.all(keys.map((key) => unwrap(deleteKey(api.client, key))));
  return durations;
}

async function startRival(context: Context): Promise<{ api: ApiClient; redis: Redis } | undefined> {
  const server = await startDelayedRedis(context, 'redis-arrays');
  if (server === undefined) return undefined;
  const api = context.clientOf(server);
  const redis = new Redis({ path: `${server.dataDir}/redis.sock`, retryStrategy: null });
  context.defer(() => redis.disconnect());
  return { api, redis };
}

const msOf = (bars: readonly Bar[], name: string, size: string | undefined): number =>
  Number(bars.find((bar) => bar.name === name && bar.group === size)?.median);

export function localityTables(bars: readonly Bar[]): Table[] {
  const groups = [...new Set(bars.map(({ group }) => group ?? ''))];
  const rowOf = (name: string, cellOf: (size: string) => string): string[] => [
    name,
    ...groups.map(cellOf),
  ];
  const medians = [...new Set(bars.map(({ name }) => name))].map((name) =>
    rowOf(name, (size) => {
      const ms = msOf(bars, name, size);
      return Number.isNaN(ms) ? ABSENT : figure(ms);
    }),
  );
  const pairs = [
    ['Hot ÷ local Redis', HOT, LOCAL_REDIS],
    ['Hot ÷ delayed Redis', HOT, DELAYED_REDIS],
    ['Cold ÷ local Redis', COLD, LOCAL_REDIS],
    ['Cold ÷ delayed Redis', COLD, DELAYED_REDIS],
    ['Hot, Python ÷ JavaScript', HOT_PYTHON, HOT],
  ] as const;
  const ratios = pairs.map(([label, name, rival]) =>
    rowOf(label, (size) => ratio(msOf(bars, name, size), msOf(bars, rival, size))),
  );
  return [
    { head: ['Median ms', ...groups], rows: medians },
    { head: ['Ratio of the times', ...groups], rows: ratios },
  ];
}

export const locality: Benchmark = {
  name: 'locality',
  title: 'Data locality',
  published: {
    text: "No figure is quoted, because none could be confirmed. The authors' benchmark sums ten arrays of 80 MB in all.",
    source: sources.cloudburstCode,
  },
  run: async (context) => {
    const withNumpy = await context.attempt('Python', () => environmentFor('Python'));
    const server = await context.stormglass(withNumpy);
    const own = context.clientOf(server);
    // The declaration follows the export, so that V8 optimises it once, as in the Fastify route.
    const sum = `async (keys, cloud) => sumArrays(await cloud.get(keys));\n${String(sumArrays)}`;
    await own.register({ sum }, LIMITS);
    const inPython =
      withNumpy &&
      (await context.attempt('Python', () =>
        own.putFunction('sumInPython', SUM_IN_PYTHON, { ...LIMITS, language: 'python' }),
      ));
    const rival = await startRival(context);
    const [rounds, share] = context.quick ? [1, 0.4] : [3, 1];

    const bars: Bar[] = [];
    let coldReads = 0;
    for (const { label, bytes, warmUpCalls, coldCalls, turnMs } of sizes) {
      context.progress(`Summing ${label}`);
      const input = newInput(bytes);
      await store(own, input);
      await context.attempt(LOCAL_REDIS, async () => rival?.redis.mset(new Map(input.arrays)));
      const hot = (name: string, api: ApiClient, route: string) => {
        const call = (): Promise<void> => callSum(api, route, input);
        const turn = async (): Promise<number[]> => {
          // However long a call takes, the first one of a turn is not measured.
          await call();
          return timeBatch({ name, call }, share * turnMs);
        };
        return { name, call, turn };
      };
      const cold = (calls = Math.ceil(share * coldCalls)): Promise<number[]> => {
        coldReads += calls * ARRAYS;
        return timeCold(own, bytes, calls);
      };
      const hotOnes = [
        hot(HOT, own, 'sum'),
        ...(inPython ? [hot(HOT_PYTHON, own, 'sumInPython')] : []),
        ...(rival
          ? [
              hot(LOCAL_REDIS, rival.api, 'sum'),
              hot(DELAYED_REDIS, rival.api, 'sumRemote'),
              hot(HELD, rival.api, 'sumHeld'),
            ]
          : []),
      ];
      if (bars.length === 0) {
        const plan = { of: `cold calls of ${label}`, calls: COLD_WARM_UP_CALLS, clients: 1 };
        await context.warmUp([{ name: COLD, call: () => cold(1) }], plan);
      }
      await context.warmUp(hotOnes, {
        of: `hot calls of ${label}`,
        calls: warmUpCalls,
        clients: 1,
      });
      // The cold turn leaves work behind, so it comes before Stormglass's other turn, not a rival's.
      const contestants = [{ name: COLD, turn: cold }, ...hotOnes];
      const turns = await context.inTurns(contestants, rounds, ({ turn }) => turn());
      for (const [{ name }, taken] of turns)
        bars.push({ ...barOf(name, taken.flat()), group: label });
    }

    const delay = rival && (await context.attempt(DELAYED_REDIS, () => delayText(rival.api)));
    const reads = async (outcome: string): Promise<string> =>
      figure(await readMetric(server.url, `stormglass_cache_reads_total{outcome="${outcome}"}`));
    return {
      workload:
        'One client calls a function that adds every byte of ten random arrays; the sizes are their totals. ' +
        'Hot calls read the same keys again. Each cold call reads new keys, which were just written to storage and are in no cache. ' +
        `The run made ${figure(coldReads)} cold reads; the caches counted ${await reads('miss')} misses and ${await reads('hit')} hits.`,
      tables: localityTables(bars),
      caveat: REDIS_CAVEAT,
      plots: [{ kind: 'bars', title: 'Sum of ten arrays, one client', unit: 'ms', bars }],
      differences: [
        'All but the Python row run the same summing code. Stormglass runs it in an isolate and traces every call; Fastify runs it inside its route.',
        "The Python function sums with numpy. It runs in a jail beside the worker, so each call copies the arrays from the worker's cache over a socket.",
        'Fastify fetches the arrays from Redis for every call, in one MGET. The local Redis is behind a Unix socket.',
        ...(delay === undefined
          ? []
          : [
              `${delay} The relay also copies every reply on the same cores, so large arrays lose more than that delay.`,
            ]),
        'Fastify with the arrays in its own memory is the lower bound: HTTP and the sum alone.',
      ],
    };
  },
};
