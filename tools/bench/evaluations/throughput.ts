/** Anna's throughput under skew: puts and gets a second, as the load gathers on a few keys. */
import type { Benchmark, Table } from '../harness/benchmark.ts';
import type { LinesPlot } from '../harness/plot.ts';
import { sources } from './sources.ts';
import { figure, listOf, ratio, REDIS_CAVEAT } from '../report/wording.ts';
import { callsPerSecond, quantile } from '../harness/measure.ts';
import { shortened, WARM_UP_CALLS } from '../harness/warm-up.ts';
import { Zipf } from '../harness/zipf.ts';
import { CheckedStore, keyOf } from './checked-store.ts';
import {
  openLmdb,
  openMemcached,
  openRedis,
  openRedisRoutes,
  openStormglass,
  STORAGE_NODES,
} from './throughput-stores.ts';

const CLIENTS = 32;
const HOT_KEYS = 8;
const OWN = 'Stormglass';
const WEAK = 'Stormglass, lww';
const REPLICATED = 'Stormglass, lww with replicas';
const ROUTES = 'Fastify with Redis (fsync)';
const VOLATILE = { redis: 'Redis (in memory)', memcached: 'memcached' };

/** The warm-up puts and gets each key once. */
const KEYS = WARM_UP_CALLS.small / 2;

const plans = {
  quick: { skews: [0.5, 2, 4], rounds: 1, turnMs: 300 },
  whole: { skews: [0.5, 1, 2, 4], rounds: 3, turnMs: 300 },
};

type Lines = LinesPlot['lines'];

const pointsOf = (lines: Lines, name: string): Lines[number]['points'] =>
  lines.find((line) => line.name === name)?.points ?? [];

const rateAt = (lines: Lines, name: string, skew: number | undefined): number =>
  pointsOf(lines, name).find(({ x }) => x === skew)?.y ?? Number.NaN;

/** The lowest and the highest rate of a line: "1,059 to 2,087". */
function rangeOf(lines: Lines, name: string): string {
  const rates = pointsOf(lines, name).map(({ y }) => y);
  return `${figure(Math.min(...rates))} to ${figure(Math.max(...rates))}`;
}

/** A row for each skew, with Stormglass's rate and its ratio to each other line. */
export function throughputTable(operations: string, lines: Lines): Table {
  const others = lines.map(({ name }) => name).filter((name) => name !== OWN);
  return {
    head: ['Zipf', `${operations} a second`, ...others.map((name) => `÷ ${name}`)],
    rows: pointsOf(lines, OWN).map(({ x: skew, y: own }) => [
      String(skew),
      figure(own),
      ...others.map((name) => ratio(own, rateAt(lines, name, skew))),
    ]),
  };
}

/** Names the rates of the stores whose puts cost no sync, and so are in no comparison. */
function volatilePutsOf(lines: Lines): string {
  const ranges = lines.map(({ name }) => `${name} takes ${rangeOf(lines, name)} a second`);
  return ranges.length === 0
    ? ''
    : ` Puts that a crash would lose are not compared: ${listOf(ranges)}.`;
}

const plotOf = (operations: string, lines: Lines): LinesPlot => ({
  kind: 'lines',
  title: `${operations} of 1 KB, ${CLIENTS} clients`,
  x: { title: 'Skew (Zipf exponent)' },
  y: { title: `${operations} a second`, scale: 'log' },
  lines,
});

export const throughput: Benchmark = {
  name: 'throughput',
  title: 'Throughput under skew',
  published: {
    text: 'On 32 cores, with updates of a million keys of 1 KB at Zipf 4, Anna was 50 times faster than TBB or Masstree with one copy of each key, and 700 times with full replication. That gain needs a core for each replica, so a single Stormglass server cannot show it.',
    source: sources.anna,
  },
  run: async (context) => {
    const { skews, rounds, turnMs } = context.quick ? plans.quick : plans.whole;
    const keys = shortened(KEYS, context.quick);
    const replicated = await openStormglass(context, REPLICATED, 'lww');
    const opened = [
      await openStormglass(context, OWN),
      await openStormglass(context, WEAK, 'lww'),
      replicated,
      await openRedisRoutes(context, ROUTES),
      await openRedis(context, 'Redis (fsync)', { fsync: true }),
      await context.attempt('LMDB', () => openLmdb(context, 'LMDB')),
      await openRedis(context, VOLATILE.redis, { fsync: false }),
      await openMemcached(context, VOLATILE.memcached),
    ].flatMap((store) => (store ? [new CheckedStore(store)] : []));
    const remaining = (): CheckedStore[] => opened.filter(({ name }) => !context.isLeftOut(name));

    for (const operation of ['put', 'get'] as const) {
      await context.warmUp(
        opened.map((store) => {
          let rank = -1;
          return { name: store.name, call: () => store[operation]((rank += 1)) };
        }),
        { of: `${operation}s`, calls: KEYS, clients: CLIENTS },
      );
    }
    await context.inTurns(opened, 1, (store) => store.checkWrites());
    for (let rank = 0; rank < HOT_KEYS; rank += 1) await replicated.replicate(keyOf(rank));
    const preloaded = await replicated.writesOf('owner');

    context.progress(`Zipf ${listOf(skews.map(String))} take turns`);
    // Each round has every skew, or the first would be measured on servers that still get quicker.
    const cases = skews.flatMap((skew) => {
      const zipf = new Zipf({ ranks: keys, exponent: skew });
      return (['put', 'get'] as const).flatMap((operation) =>
        remaining().map((store) => ({ name: store.name, store, operation, skew, zipf })),
      );
    });
    const turns = await context.inTurns(cases, rounds, async ({ store, operation, zipf }) => {
      const rate = await callsPerSecond(
        CLIENTS,
        (_, elapsedMs) => elapsedMs < turnMs,
        () => store[operation](zipf.draw({ next: Math.random })),
      );
      await store.checkWrites();
      return rate;
    });
    const points = Array.from(turns, ([{ name, operation, skew }, rates]) => {
      const sorted = rates.toSorted((a, b) => a - b);
      return { operation, name, x: skew, y: quantile(sorted, 0.5) };
    });

    const linesOf = (operation: string): Lines =>
      remaining().map(({ name }) => ({
        name,
        points: points
          .filter((point) => point.name === name && point.operation === operation)
          .map(({ x, y }) => ({ x, y })),
      }));
    const isVolatile = ({ name }: Lines[number]): boolean => Object.values(VOLATILE).includes(name);
    const [puts, gets] = [linesOf('put').filter((line) => !isVolatile(line)), linesOf('get')];
    const ofReplicas = await replicated.writesOf('replica');
    const writes = ofReplicas + (await replicated.writesOf('owner')) - preloaded;
    return {
      workload: `${CLIENTS} clients put or get one of ${figure(keys)} keys at a time. At Zipf 4, the hottest key gets 92 % of the requests. The skews take turns too. Every value read is checked, and after each turn of puts a sample of the keys is read back.`,
      tables: [throughputTable('Durable puts', puts), throughputTable('Gets', gets)],
      caveat: REDIS_CAVEAT,
      plots: [plotOf('Durable puts', puts), plotOf('Gets', gets)],
      differences: [
        "Each put or get of Stormglass is an HTTP request that runs a function, untraced. At lww, Anna's level, a get may come from a cache that lags, so those columns show only what the default level costs. Fastify with Redis takes the same requests, without isolation, and is the closest comparison. The others are stores alone.",
        `Stormglass, Redis (fsync) and LMDB acknowledge a put when it is on disk.${volatilePutsOf(linesOf('put').filter(isVolatile))}`,
        'Redis and memcached are called in their own protocols, pipelined on one connection. LMDB is a library inside the client, with no server. The one Node process of the clients may limit all three.',
        `With replicas, all ${STORAGE_NODES} storage nodes take the writes of the ${HOT_KEYS} hottest keys; replicas took ${figure(ofReplicas)} of ${figure(writes)} writes. On a single server the nodes share one thread and one disk.`,
      ],
    };
  },
};
