/**
 * The social network of `npm run bench -- retwis`, beside the same functions over Redis.
 */
import { DEFAULT_LEVEL } from '@stormglass/core';
import { barOf, type Context } from '../harness/context.ts';
import type { Benchmark, Result, Table } from '../harness/benchmark.ts';
import { WARM_UP_CALLS } from '../harness/warm-up.ts';
import { sources } from './sources.ts';
import { comparisonTable, type Entry } from '../report/comparison.ts';
import { figure, REDIS_CAVEAT } from '../report/wording.ts';
import { emptyQuarter, Network, type Quarter } from '../measurements/retwis.ts';

const REDIS = 'Fastify with Redis (fsync)';
const LEVELS = [DEFAULT_LEVEL, 'causal', 'lww'];

const workloadOf = ({ quick }: Context) => ({
  users: quick ? 200 : 1_000,
  clients: 32,
  postShare: 0.2,
  trace: 'full',
});

interface Entrant {
  readonly name: string;
  readonly network: Network;
}

type Figures = Quarter & { readonly name: string };

const rateOf = ({ requests, seconds }: Quarter): number => requests / seconds;

async function startNetworks(context: Context): Promise<Entrant[]> {
  const entrants: Entrant[] = [];
  for (const level of LEVELS) {
    const network = new Network(level, await context.stormglass(), workloadOf(context));
    context.defer(() => network.disconnect());
    await network.register();
    entrants.push({ name: `Stormglass, ${level}`, network });
  }
  const redis = await context.contestant(REDIS, 'redis-functions');
  if (redis === undefined) return entrants;
  const network = new Network(undefined, redis, workloadOf(context));
  context.defer(() => network.disconnect());
  return [...entrants, { name: REDIS, network }];
}

const anomaliesOf = (all: readonly Figures[]): Table => ({
  head: [
    'Timelines',
    'Without the newest tweet',
    'With an id before its tweet',
    'With a reply before its original',
  ],
  rows: all.map(({ name, timelines, stale, fractured, repliesAlone }) => [
    name,
    ...[stale, fractured, repliesAlone].map((count) =>
      count === 0 ? '0' : `${figure(count)} of ${figure(timelines)}`,
    ),
  ]),
});

function tableOf(all: readonly Figures[]): Table {
  const entries = all.map((one): Entry => ({ name: one.name, value: rateOf(one) }));
  const redis = entries.slice(LEVELS.length);
  return comparisonTable(
    'Requests a second',
    entries
      .slice(0, LEVELS.length)
      .map((own, at) => ({ ...own, beside: at === 0 ? redis : entries.slice(0, 1) })),
  );
}

async function run(context: Context): Promise<Result> {
  const { users, clients, postShare } = workloadOf(context);
  const entrants = await startNetworks(context);
  context.progress('Writing the first tweets');
  await context.inTurns(entrants, 1, ({ network }) => network.fill());
  await context.warmUp(
    entrants.map(({ name, network }) => ({
      name,
      call: (client) => network.requestUncounted(client),
    })),
    { of: 'requests', calls: WARM_UP_CALLS.small, clients },
  );
  for (const { network } of entrants) network.quarters.push(emptyQuarter());
  const turns = await context.inTurns(entrants, context.quick ? 2 : 6, ({ network }) =>
    network.run(1),
  );
  for (const { network } of turns.keys()) await network.readBack();
  const all = [...turns.keys()].map(({ name, network }) => ({ name, ...network.quarter }));
  return {
    workload:
      `The functions of the studio's example Retwis. ${figure(users)} users follow 50 others each (zipf 1.5). Of the ` +
      `requests of ${clients} clients, ${100 * postShare} % post a tweet or a reply. The others read a timeline: ` +
      'over 60 keys, in four reads that depend on each other. After the load, every acknowledged tweet must be in the store.',
    tables: [tableOf(all), anomaliesOf(all)],
    caveat: REDIS_CAVEAT,
    plots: [
      {
        kind: 'counts',
        title: `Throughput, ${clients} clients`,
        unit: 'requests a second',
        counts: all.map((one) => ({ name: one.name, count: Math.round(rateOf(one)) })),
      },
      {
        kind: 'bars',
        title: 'One request',
        unit: 'ms',
        bars: all.map(({ name, latenciesMs }) => barOf(name, latenciesMs)),
      },
    ],
    differences: [
      "Both run the same functions behind HTTP, and sync a tweet's two writes to disk together before they answer. Redis gets one command for each read of many keys, over a Unix socket.",
      'Redis always returns the newest value, as Stormglass does at serializable, where the four reads of a timeline are also one transaction. At the weaker levels a cache may lag, so their rows show only what a level costs. Half of the users continue their sessions.',
      'Stormglass runs each call in an isolate, and traces every read.',
      'Before the first requests, each user has posted five tweets.',
    ],
  };
}

export const retwis: Benchmark = {
  name: 'retwis',
  title: 'Retwis',
  published: {
    text: "No figure can be quoted. The authors' code has 1,000 users who follow 50 each, and 80 % timelines. It counts replies whose original is not in the timeline. Ours are those whose original cannot be read, so the counts cannot be compared.",
    source: sources.cloudburstCode,
  },
  run,
};
