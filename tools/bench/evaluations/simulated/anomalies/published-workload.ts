/**
 * A workload modelled on Cloudburst's consistency benchmark, drawn from a seed: random DAGs over a
 * million keys, closed-loop clients, and service times that let executions overlap. Keys are not
 * preloaded, so their initial version is absence.
 */
import { type ConsistencyLevel, type Key, must, type NodeId } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  FAULT_FREE_SCENARIO,
  drawInteger,
  drawOne,
  EXACT_CLOCK,
  type InvokeStep,
  type Scenario,
  type ScenarioArgument,
  type ScenarioDag,
  type ScenarioFunction,
  seededRandom,
} from '@stormglass/simulator';
import { put } from '@stormglass/simulator/script';
import { Zipf } from '../../../harness/zipf.ts';

export interface WorkloadOptions {
  readonly seed: string;
  /** Spread evenly over the clients. */
  readonly executions: number;
  readonly keys: number;
  /** The exponent of the distribution of keys. */
  readonly zipf: number;
  readonly dags: number;
  /** `v`: DAGs of three and more begin with two sources that meet in the third function. */
  readonly shape: 'linear' | 'v';
  readonly clients: number;
  readonly workers: number;
  readonly executorsPerWorker: number;
  readonly storages: number;
  /** The interval at which pushes from storage reach caches. */
  readonly refreshMs: number;
}

/**
 * The default parameters (docs/results/anomalies.md#workload). {@link publishedWorkload} adds our service
 * times.
 */
export const PUBLISHED_WORKLOAD: WorkloadOptions = {
  seed: '1',
  executions: 4_000,
  keys: 1_000_000,
  zipf: 1,
  dags: 250,
  shape: 'linear',
  clients: 8,
  workers: 5,
  executorsPerWorker: 3,
  storages: 3,
  refreshMs: 100,
};

/** Lengths of 2 to 5 with a mean of 3. */
const lengths: readonly number[] = [2, 2, 2, 2, 3, 3, 3, 4, 4, 5];

export const VALUE_BYTES = 8;

/** One call of a DAG, as it was planned. */
export interface PlannedExecution {
  readonly invocation: string;
  readonly dag: ScenarioDag;
  /** Node → parameter → the key that the argument refers to. No node refers to a key twice. */
  readonly references: ReadonlyMap<NodeId, ReadonlyMap<string, Key>>;
  readonly writes: Key;
  /** No other execution writes this value. */
  readonly value: string;
}

export interface PublishedWorkload {
  readonly scenario: Scenario;
  readonly executions: readonly PlannedExecution[];
}

/**
 * Takes two arguments (three where branches join), each a key's value or an upstream result. The sink
 * also gets a key and a value to write. The result has the size of an argument.
 */
const step: ScenarioFunction = {
  name: 'step',
  parameters: ['first', 'second', 'third', 'key', 'value'],
  *script(first, second, _third, key, value) {
    if (typeof key === 'string') yield* put(key, value);
    return first ?? second ?? '-'.repeat(VALUE_BYTES);
  },
};

/** Equal options give equal workloads at every level. */
export function publishedWorkload(
  options: WorkloadOptions,
  level: ConsistencyLevel,
): PublishedWorkload {
  const random = seededRandom(`${options.seed}/published-workload`);
  const dags = drawDags(random.fork('dags'), options);
  const zipf = new Zipf({ ranks: options.keys, exponent: options.zipf });
  const clients = Array.from({ length: options.clients }, (_, client) => {
    const draws = random.fork(`client ${client}`);
    const first = Math.floor((client * options.executions) / options.clients);
    const end = Math.floor(((client + 1) * options.executions) / options.clients);
    return Array.from({ length: end - first }, (_call, index) =>
      planExecution({ random: draws, zipf, dag: drawOne(draws, dags), number: first + index }),
    );
  });
  const scenario: Scenario = {
    ...FAULT_FREE_SCENARIO,
    workers: Array.from({ length: options.workers }, (_, index) => ({
      id: `w${index + 1}`,
      executors: options.executorsPerWorker,
      clock: EXACT_CLOCK,
    })),
    storages: Array.from({ length: options.storages }, (_, index) => `s${index + 1}`),
    functions: [step],
    dags,
    clients: clients.map((executions) =>
      executions.map((execution) => invocationOf(execution, level)),
    ),
    network: {
      ...FAULT_FREE_SCENARIO.network,
      delayUs: { min: 100, max: 500 },
      refreshMs: options.refreshMs,
    },
    diskUs: { min: 50, max: 500 },
    functionStartUs: { min: 500, max: 5_000 },
  };
  return { scenario, executions: clients.flat() };
}

function drawDags(random: Random, { dags, shape }: WorkloadOptions): readonly ScenarioDag[] {
  return Array.from({ length: dags }, (_, index) => {
    const ids = Array.from({ length: drawOne(random, lengths) }, (_node, at) => `n${at + 1}`);
    const hasBranches = shape === 'v' && ids.length >= 3;
    const edges = ids.slice(1).map((to, at) => {
      const from = must(ids[at], 'the node before');
      return hasBranches && to === 'n2'
        ? { from: 'n1', to: 'n3', parameter: 'third' }
        : { from, to, parameter: 'first' };
    });
    return { name: `dag-${index}`, nodes: ids.map((id) => ({ id, function: step.name })), edges };
  });
}

function planExecution(options: {
  readonly random: Random;
  readonly zipf: Zipf;
  readonly dag: ScenarioDag;
  readonly number: number;
}): PlannedExecution {
  const { random, zipf, dag, number } = options;
  const references = new Map<NodeId, ReadonlyMap<string, Key>>();
  for (const { id } of dag.nodes) {
    const isSource = dag.edges.every(({ to }) => to !== id);
    const taken = new Map<string, Key>();
    for (const parameter of isSource ? ['first', 'second'] : ['second']) {
      let key = keyOf(zipf.draw(random));
      while ([...taken.values()].includes(key)) key = keyOf(zipf.draw(random));
      taken.set(parameter, key);
    }
    references.set(id, taken);
  }
  const readSet = [...new Set([...references.values()].flatMap((taken) => [...taken.values()]))];
  const writes = must(
    readSet[drawInteger(random, { min: 0, max: readSet.length - 1 })],
    'a key of the read set',
  );
  const value = number.toString(36).padStart(VALUE_BYTES, '0');
  return { invocation: `x${number}`, dag, references, writes, value };
}

const keyOf = (rank: number): Key => `k${rank}`;

function invocationOf(execution: PlannedExecution, level: ConsistencyLevel): InvokeStep {
  const { dag, references, writes, value } = execution;
  const sink = must(dag.nodes.at(-1), 'a DAG has nodes').id;
  const args = dag.nodes.map(({ id }) => {
    const taken = new Map<string, ScenarioArgument>();
    for (const [parameter, ref] of references.get(id) ?? []) taken.set(parameter, { ref });
    if (id === sink) taken.set('key', { value: writes }).set('value', { value });
    return [id, taken] as const;
  });
  return {
    do: 'invoke',
    invocation: execution.invocation,
    dag: dag.name,
    arguments: new Map(args),
    level,
  };
}
