/**
 * Each level's latency on a real server, and its anomalies, under the workload of `npm run anomalies`.
 */
import { allLevels, type ConsistencyLevel, consistencyLevels, must } from '@stormglass/core';
import { evaluateLevel } from './simulated/anomalies/evaluate-level.ts';
import {
  type PlannedExecution,
  PUBLISHED_WORKLOAD,
  publishedWorkload,
} from './simulated/anomalies/published-workload.ts';
import type { ApiClient } from '../harness/api-client.ts';
import { barOf, type Context } from '../harness/context.ts';
import type { Benchmark, Result, Table } from '../harness/benchmark.ts';
import type { Bar } from '../harness/plot.ts';
import { FIRST_CALLS } from '../harness/warm-up.ts';
import { sources } from './sources.ts';
import { figure, ratio } from '../report/wording.ts';

/** The executions of one level in one turn. */
const TURN = 200;
/** For each level. All levels warm up the same server, and an execution has several calls. */
const WARM_UP_RUNS = FIRST_CALLS;

/** Passes on all values read so far, so that the answer shows each read. */
const STEP = `async (first = null, second = null, key = null, value = null, cloud) => {
  if (key !== null) await cloud.put(key, value);
  return [first, second].flat();
}`;

/** One level's clients. Its keys are its own, because a key that was written causally keeps siblings. */
class LevelClients {
  readonly name: string;
  readonly #level: ConsistencyLevel;
  readonly #api: ApiClient;
  /** Value → the key to which an execution has begun to write it. */
  readonly #written = new Map<string, string>();
  #valuesRead = 0;

  constructor(level: ConsistencyLevel, api: ApiClient) {
    this.name = `Stormglass, ${level}`;
    this.#level = level;
    this.#api = api;
  }

  /** Returns the duration of each execution in ms. */
  async run(executions: readonly PlannedExecution[]): Promise<number[]> {
    const queue = executions.values();
    const durations: number[] = [];
    const client = async (): Promise<void> => {
      for (const execution of queue) durations.push(await this.execute(execution));
    };
    await Promise.all(Array.from({ length: PUBLISHED_WORKLOAD.clients }, client));
    if (this.#valuesRead === 0) throw new Error('No read has seen a write.');
    return durations;
  }

  /** Returns the execution's duration in ms. */
  async execute({ dag, references, writes, value }: PlannedExecution): Promise<number> {
    const consistency = this.#level;
    const args = [...references].map(([node, keys]) => {
      const reads = [...keys].map(
        ([port, key]) => [port, { $ref: `${consistency}:${key}` }] as const,
      );
      const write = node === dag.nodes.at(-1)?.id && { key: `${consistency}:${writes}`, value };
      return [node, { ...Object.fromEntries(reads), ...write }] as const;
    });
    this.#written.set(value, writes);
    const start = performance.now();
    const values = await this.#api.resultOfDag<(string | null)[]>(
      dag.name,
      Object.fromEntries(args),
      { consistency },
    );
    const ms = performance.now() - start;
    this.#check(
      [...references.values()].flatMap((keys) => [...keys.values()]),
      values,
    );
    return ms;
  }

  #check(keys: readonly string[], values: readonly (string | null)[]): void {
    for (const [at, key] of keys.entries()) {
      const value = values[at];
      if (this.#level === 'repeatable-read' && value !== values[keys.indexOf(key)])
        throw new Error(`One run read two values of ${key}.`);
      if (value === null) continue;
      if (value === undefined || this.#written.get(value) !== key)
        throw new Error(`A read of ${key} gave ${value}, which nobody wrote there.`);
      this.#valuesRead += 1;
    }
  }
}

async function measureLatencies(context: Context, measured: number): Promise<Bar[]> {
  const { scenario, executions } = publishedWorkload(
    { ...PUBLISHED_WORKLOAD, executions: measured + WARM_UP_RUNS },
    'lww',
  );
  const api = context.clientOf(await context.stormglass());
  await api.register({ step: STEP });
  for (const { name, nodes, edges } of scenario.dags)
    await api.putDag(name, { nodes: [...nodes], edges: [...edges] });
  const levels = allLevels.map((level) => new LevelClients(level, api));
  await context.warmUp(
    levels.map((clients) => {
      const unmeasured = executions.slice(measured);
      const call = () => clients.execute(must(unmeasured.shift(), 'a planned execution'));
      return { name: clients.name, call };
    }),
    { of: 'runs', calls: WARM_UP_RUNS, clients: PUBLISHED_WORKLOAD.clients },
  );
  context.progress(`The levels take turns, ${figure(measured)} runs each`);
  const turns = await context.inTurns(levels, measured / TURN, (clients, round) =>
    clients.run(executions.slice((round - 1) * TURN, round * TURN)),
  );
  await context.end();
  return [...turns].map(([{ name }, durations]) => barOf(name, durations.flat()));
}

const tableOf = (bars: readonly Bar[]): Table => ({
  head: ['Case', 'Median ms', 'Ratio to lww', 'p99 ms', 'Ratio to lww'],
  rows: bars.map((bar) => [
    bar.name,
    ...(['median', 'p99'] as const).flatMap((field) => [
      figure(Number(bar[field])),
      ratio(Number(bar[field]), Number(bars[0]?.[field])),
    ]),
  ]),
});

async function run(context: Context): Promise<Result> {
  const { keys, zipf, dags, clients, workers, refreshMs } = PUBLISHED_WORKLOAD;
  const [timed, executions] = context.quick ? [400, 800] : [1_400, PUBLISHED_WORKLOAD.executions];
  const bars = await measureLatencies(context, timed);
  context.progress('Counting the anomalies of lww in the simulator');
  const simulated = await evaluateLevel({ ...PUBLISHED_WORKLOAD, executions }, 'lww');
  const { forbidden } = simulated.counts.strict;
  return {
    workload:
      `${clients} clients run ${dags} random chains of 2 to 5 functions, ${figure(timed)} runs at each level. ` +
      `Each function reads one or two of ${figure(keys)} keys (zipf ${zipf}), and the last writes one that was read.`,
    tables: [tableOf(bars)],
    plots: [
      { kind: 'bars', title: 'One run of a chain, on a real server', unit: 'ms', bars },
      {
        kind: 'counts',
        title: 'Simulated: runs at lww that a level would forbid',
        unit: `of ${figure(simulated.executions)} runs`,
        counts: consistencyLevels
          .slice(1)
          .map((level) => ({ name: `forbidden by ${level}`, count: forbidden[level] })),
      },
    ],
    differences: [
      'All levels run the same requests on one server, each on keys of its own, which are absent at first. So only the first level meets a new server. Every write is synced to disk, and every run is traced.',
      "A version that a cache lacks is on the same computer here, and across a network in Cloudburst's cluster. That flatters the stronger levels.",
      `The anomalies are the strict counts of npm run anomalies: ${workers} simulated workers, whose caches get updates every ${refreshMs} ms. A real server pushes them immediately.`,
    ],
  };
}

export const consistency: Benchmark = {
  name: 'consistency',
  title: 'Consistency levels',
  published: {
    text: 'On AWS, the 99th percentiles of the stronger levels were 2.8, 5.0, 5.2 and 8.9 times that of LWW. Whether the times are per function or per DAG is unconfirmed, so compare only ratios. No count of anomalies can be quoted.',
    source: sources.cloudburstPlot,
    plot: {
      kind: 'bars',
      title: "Cloudburst's levels",
      unit: 'ms',
      bars: [
        { name: 'LWW', median: 5.5, p99: 20 },
        { name: 'repeatable read', median: 6.4, p99: 56 },
        { name: 'single-key causal', median: 5.2, p99: 100 },
        { name: 'multi-key causal', median: 5.5, p99: 106 },
        { name: 'causal', median: 6.4, p99: 179 },
      ],
    },
  },
  run,
};
