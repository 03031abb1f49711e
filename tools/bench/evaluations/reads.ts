/** Reads that depend on each other: how long one client waits for a function that follows 1 to 100 links. */
import { Pool } from 'undici';
import { followLinks } from '../contestants/functions/stateful.ts';
import type { ChildServer } from '../harness/child-server.ts';
import { put } from '../harness/closed-loop.ts';
import { barOf, type Context } from '../harness/context.ts';
import type { Benchmark, Result, Table } from '../harness/benchmark.ts';
import { type Contestant, timeBatch } from '../harness/measure.ts';
import { checkedPost } from '../harness/one-client.ts';
import type { LinesPlot } from '../harness/plot.ts';
import { WARM_UP_CALLS } from '../harness/warm-up.ts';
import { figure, listOf, ratio, REDIS_CAVEAT, REDIS_LACKS } from '../report/wording.ts';
import {
  DELAYED_REDIS,
  delayText,
  LOCAL_REDIS,
  NETWORK_DELAY_MS,
  startDelayedRedis,
} from './delayed-redis.ts';

const OWN = 'Stormglass';
const OBJECTS = 'Durable Objects';

const READS_MAX = 100;
const READS = [1, 2, 5, 10, 20, 50, READS_MAX];
/** Few, because the delayed Redis waits for each. */
const WARM_UP_READS = 2;

type Lines = LinesPlot['lines'];
type Points = Lines[number]['points'];

const keyOf = (link: number): string => `link-${link}`;

interface Entrant {
  readonly name: string;
  readonly reading: (reads: number) => Contestant;
}

async function enter(
  context: Context,
  name: string,
  { url }: ChildServer,
  route = 'followLinks',
): Promise<Entrant> {
  const pool = new Pool(url);
  context.defer(() => pool.destroy());
  await context.attempt(name, async () => {
    for (let link = 0; link < READS_MAX; link += 1) {
      const value = { next: keyOf(link + 1), text: 'abc' };
      await put(url, { path: `/api/v1/keys/${keyOf(link)}`, body: { value } });
    }
  });
  const path = `/api/v1/functions/${route}/invocations`;
  const reading = (reads: number): Contestant =>
    checkedPost(pool, {
      name,
      request: { path, body: { arguments: { first: keyOf(0), reads } } },
      expected: keyOf(reads),
    });
  return { name, reading };
}

const pointsOf = (lines: Lines, name: string): Points | undefined =>
  lines.find((line) => line.name === name)?.points;

/**
 * The fewest reads from which Stormglass stays faster than the rival, interpolated between two measured
 * numbers. `undefined` if it is not faster at the most reads.
 */
export function crossingOf(lines: Lines, rival: string): number | undefined {
  const other = pointsOf(lines, rival) ?? [];
  const leads = (pointsOf(lines, OWN) ?? []).map(({ x, y }, at) => ({
    reads: x,
    ms: Number(other[at]?.y) - y,
  }));
  const last = leads.findLastIndex(({ ms }) => !(ms > 0));
  const [behind, ahead] = [leads[last], leads[last + 1]];
  if (behind === undefined || ahead === undefined) return ahead?.reads;
  const share = behind.ms / (behind.ms - ahead.ms);
  return Math.floor(behind.reads + share * (ahead.reads - behind.reads)) + 1;
}

function tableOf(lines: Lines): Table {
  const own = pointsOf(lines, OWN) ?? [];
  const ratios = lines
    .filter(({ name }) => name !== OWN)
    .map(({ name, points }) => [
      `${OWN} ÷ ${name}`,
      ...points.map(({ y }, at) => ratio(Number(own[at]?.y), y)),
    ]);
  return {
    head: ['Median ms, by the reads of a call', ...READS.map(String)],
    rows: [
      ...lines.map(({ name, points }) => [name, ...points.map(({ y }) => figure(y))]),
      ...ratios,
    ],
  };
}

function plotOf(lines: Lines): LinesPlot {
  const crossing = crossingOf(lines, LOCAL_REDIS);
  return {
    kind: 'lines',
    title: 'A call with reads that depend on each other, one client',
    note: `Fastify with Redis has ${REDIS_LACKS}; the delayed one adds ${NETWORK_DELAY_MS} ms to a read`,
    x: { title: 'Reads, one after the other', scale: 'log' },
    y: { title: 'Median in ms', scale: 'log' },
    lines,
    ...(crossing !== undefined && {
      events: [{ x: crossing, label: `crosses local Redis at ${crossing}` }],
    }),
  };
}

async function run(context: Context): Promise<Result> {
  const own = await context.stormglass();
  await context.clientOf(own).register({ followLinks: String(followLinks) });
  const entrants = [await enter(context, OWN, own)];
  const redis = await startDelayedRedis(context, 'redis-links');
  if (redis) {
    entrants.push(
      await enter(context, LOCAL_REDIS, redis),
      await enter(context, DELAYED_REDIS, redis, 'followLinksRemote'),
    );
  }
  const objects = await context.contestant(OBJECTS, 'workerd');
  if (objects) entrants.push(await enter(context, OBJECTS, objects));

  await context.warmUp(
    entrants.map(({ reading }) => reading(WARM_UP_READS)),
    { of: `calls of ${WARM_UP_READS} reads`, calls: WARM_UP_CALLS.small, clients: 1 },
  );
  context.progress(`Timing ${listOf(READS.map(String))} reads in turns`);
  // Each round has every number of reads, so that a slow stretch of the machine does not bend the curve.
  const cases = READS.flatMap((reads) =>
    entrants.map(({ reading }) => ({ reads, ...reading(reads) })),
  );
  const [rounds, turnMs] = context.quick ? [1, 200] : [4, 250];
  const turns = await context.inTurns(cases, rounds, (one) => timeBatch(one, turnMs));
  const lines = [...Map.groupBy(turns, ([{ name }]) => name)].map(([name, taken]) => ({
    name,
    points: taken.map(([{ reads }, batches]) => ({
      x: reads,
      y: barOf(name, batches.flat()).median,
    })),
  }));
  const delay =
    redis && (await context.attempt(DELAYED_REDIS, () => delayText(context.clientOf(redis))));
  return {
    workload:
      `One client calls a function that reads 1 to ${READS_MAX} small keys. Each value names the next key, so no two ` +
      'reads can go together. Nothing is written meanwhile, and the answer must name the key after the last.',
    tables: [tableOf(lines)],
    caveat: REDIS_CAVEAT,
    plots: [plotOf(lines)],
    differences: [
      "All run the same function. Stormglass runs it in an isolate, finds every key in the worker's cache, and traces every read. All return the newest values.",
      'Fastify sends one GET for each read. The local Redis is behind a Unix socket.',
      ...(delay === undefined ? [] : [delay]),
      'One Durable Object in a local workerd has all the keys in its own SQLite. It isolates the function too, and traces nothing. Only that object can read its keys so quickly, where any worker of Stormglass can cache any key.',
    ],
  };
}

export const dependentReads: Benchmark = {
  name: 'reads',
  title: 'Reads that depend on each other',
  run,
};
