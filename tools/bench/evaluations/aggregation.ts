/**
 * Ten functions that run at the same time learn the mean of their values: by gossip, or through a store.
 */
import type { ApiClient } from '../harness/api-client.ts';
import type { Context } from '../harness/context.ts';
import type { Benchmark, Result, Table } from '../harness/benchmark.ts';
import type { Bar } from '../harness/plot.ts';
import { sources } from './sources.ts';
import { comparisonTable, type Entry } from '../report/comparison.ts';
import { figure, REDIS_CAVEAT } from '../report/wording.ts';
import { exampleSource } from '../contestants/functions/examples.ts';
import { gather } from '../contestants/functions/stateful.ts';
import type { Contestant } from '../harness/measure.ts';

const GOSSIP = 'Stormglass, push-sum';
const MEETING = 'Stormglass, addresses only';
const KEYS = 'Stormglass, through keys';
const REDIS = 'Fastify with Redis (fsync)';

const TOLERANCE = 0.05;
const SEEDS = 8;
const ROUNDS_MAX = 40;
/** Each is ten calls of functions, and up to a hundred messages. */
const WARM_UP_RUNS = 100;

const members = Array.from({ length: 10 }, (_, n) => ({ id: `member${n}`, value: 10 * (n + 1) }));
const MEAN = members.reduce((sum, { value }) => sum + value, 0) / members.length;

interface Plan {
  readonly seed: number;
  readonly rounds: number;
}

/** The largest relative error among the members, before the first round and after each. */
async function gossip(api: ApiClient, { seed, rounds }: Plan): Promise<number[]> {
  const plan = { members: members.length, seed, rounds };
  const args = Object.fromEntries(members.map(({ id, value }) => [id, { value, plan }]));
  const estimates = await api.resultOfDag<Record<string, number[]>>('pushSum', args);
  if (members.some(({ id, value }) => estimates[id]?.[0] !== value))
    throw new Error(`A member lost its value: ${JSON.stringify(estimates)}`);
  return Array.from({ length: rounds + 1 }, (_, round) =>
    Math.max(...members.map(({ id }) => Math.abs(Number(estimates[id]?.[round]) / MEAN - 1))),
  );
}

/** No member can know when all are close enough, so a longer run finds that round for each seed. */
async function findPlans(api: ApiClient): Promise<Plan[]> {
  const plans: Plan[] = [];
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const errors = await gossip(api, { seed, rounds: ROUNDS_MAX });
    const rounds = errors.findIndex((error) => error <= TOLERANCE);
    if (rounds < 0) throw new Error(`Push-sum has not converged in ${ROUNDS_MAX} rounds.`);
    plans.push({ seed, rounds });
  }
  return plans;
}

function gossiping(api: ApiClient, plans: readonly Plan[]): Contestant[] {
  const meeting = { seed: 1, rounds: 0 };
  let calls = 0;
  const converge = async (): Promise<void> => {
    calls += 1;
    const error = Number((await gossip(api, plans[calls % plans.length] ?? meeting)).at(-1));
    if (!(error <= TOLERANCE)) throw new Error(`An estimate is off by ${figure(100 * error)} %.`);
  };
  const meet = async (): Promise<void> => {
    await gossip(api, meeting);
  };
  return [
    { name: GOSSIP, call: converge },
    { name: MEETING, call: meet },
  ];
}

function gathering(name: string, api: ApiClient): Contestant {
  let calls = 0;
  const call = async (): Promise<void> => {
    calls += 1;
    const keys = members.map(({ id }) => `gather:${calls}:${id}`);
    const args = Object.fromEntries(
      members.map(({ id, value }, n) => [
        id,
        { share: { value: value + calls, key: keys[n], keys } },
      ]),
    );
    const means = await api.resultOfDag<Record<string, number>>('gather', args);
    if (members.some(({ id }) => means[id] !== MEAN + calls))
      throw new Error(`The mean is ${MEAN + calls}, not ${JSON.stringify(means)}.`);
  };
  return { name, call };
}

function tableOf(bars: readonly Bar[]): Table {
  const entryOf = (name: string): Entry => ({
    name,
    value: Number(bars.find((bar) => bar.name === name)?.median),
  });
  const [pushSum, keys] = [entryOf(GOSSIP), entryOf(KEYS)];
  const redis = [entryOf(REDIS)].filter(({ value }) => !Number.isNaN(value));
  const cases = [
    { ...pushSum, beside: [keys] },
    { ...entryOf(MEETING), beside: [] },
    { ...keys, beside: redis },
  ];
  return comparisonTable('Median ms', cases);
}

async function run(context: Context): Promise<Result> {
  const api = context.clientOf(await context.stormglass());
  await api.putFunction('pushSum', await exampleSource('pushSum'));
  await api.register({ gather: String(gather) });
  for (const name of ['pushSum', 'gather'])
    await api.putDag(name, {
      nodes: members.map(({ id }) => ({ id, function: name })),
      consistency: 'lww',
    });
  const redis = await context.contestant(REDIS, 'redis-functions');
  const plans = await findPlans(api);
  const contestants = [
    ...gossiping(api, plans),
    gathering(KEYS, api),
    ...(redis ? [gathering(REDIS, context.clientOf(redis))] : []),
  ];
  await context.warmUp(contestants, { of: 'runs', calls: WARM_UP_RUNS, clients: 1 });
  context.progress('Push-sum and gathering take turns');
  const bars = await context.latencies(
    contestants,
    context.quick ? { rounds: 2, turnMs: 500 } : { rounds: 4, turnMs: 1_000 },
  );
  const rounds = plans.map((plan) => plan.rounds);
  return {
    workload:
      `One request starts ${members.length} functions, and each learns the mean of their values. Push-sum, the ` +
      `studio's example, sends messages until all are within ${100 * TOLERANCE} %: ` +
      `${Math.min(...rounds)} to ${Math.max(...rounds)} rounds with ${SEEDS} seeds. To gather, each writes ` +
      'its value, and polls for the others every millisecond. One client.',
    tables: [tableOf(bars)],
    caveat: REDIS_CAVEAT,
    plots: [{ kind: 'bars', title: 'Until all ten know the mean', unit: 'ms', bars }],
    differences: [
      'Gathering is exact. Push-sum is approximate, and is told beforehand how many rounds its seed needs.',
      '"Addresses only" is push-sum with no round: it computes no mean.',
      "The members must see each other's writes while they run, so they flush, which needs a weak level. Over Redis they use no transaction either.",
      'Every member makes one write that is synced to disk: its address, or its value.',
      'Over Redis the same gathering function runs ten times in one process, on one connection. Stormglass gives each member an isolate, and traces the run.',
    ],
  };
}

export const aggregation: Benchmark = {
  name: 'aggregation',
  level: 'lww',
  title: 'Aggregation by gossip',
  published: {
    text: "No figure can be quoted. The authors' code runs push-sum among 10 functions, in five rounds of 100 ms.",
    source: sources.cloudburstCode,
  },
  run,
};
