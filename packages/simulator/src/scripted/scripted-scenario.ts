/**
 * Builds the scenario for a scripted schedule. Each function performs its node's operations when their
 * turn has come, and returns the values read by itself and its upstream functions.
 */
import type { Operation, RunName } from '@stormglass/contract/notation';
import { compareTexts, type Key, type NodeId, type WorkerId } from '@stormglass/core';
import type { InvocationAnswer } from '@stormglass/runtime';
import {
  FAULT_FREE_SCENARIO,
  type Scenario,
  type ScenarioDag,
  type ScenarioFunction,
} from '../schedule/scenario.ts';
import {
  callId,
  flush,
  get,
  merge,
  put,
  RefusedRequest,
  remove,
  siblings,
  type ScriptRun,
} from '../world/script.ts';
import { EXACT_CLOCK, type ClockError } from '../world/sim-clock.ts';
import type { RunLine, ScriptedNode, ScriptedRun, ScriptedSchedule } from './scripted-schedule.ts';

/** The `value` of a read is `null` for an absent key, and an array for `all`. */
export type StepResult =
  | { readonly kind: 'read' | 'write' | 'refused'; readonly value: unknown }
  | { readonly kind: 'flush' | 'skipped' };

/** Makes functions wait for the turn of each step, and learns of finished steps. */
export interface StepGate {
  onTurn(step: RunLine, resume: () => void): void;
  /** @param call the address of the call that made the step */
  done(step: RunLine, call: string, result: StepResult): void;
}

/** Line index → the value read. */
type Seen = Record<number, unknown>;

export const WARM_DAG = 'warm';
export const dagNameOf = (run: RunName): string => `run ${run}`;

export function seenIn({ results }: InvocationAnswer): Readonly<Seen> {
  const seen: Seen = {};
  for (const [, result] of results)
    if (result !== undefined) Object.assign(seen, JSON.parse(result));
  return seen;
}

/** @param clocks worker → how wrong its wall clock is, in place of a `clock` line */
export function scenarioOf(
  schedule: ScriptedSchedule,
  gate: StepGate,
  clocks: Readonly<Record<WorkerId, Partial<ClockError>>> = {},
): Scenario {
  const runs = [...schedule.runs.values()];
  const skewsMs = new Map(
    schedule.steps.flatMap((step) =>
      step.kind === 'clock' ? [[step.worker, step.skewMinutes * 60_000] as const] : [],
    ),
  );
  return {
    ...FAULT_FREE_SCENARIO,
    storages: schedule.storages,
    workers: schedule.workers.map((id) => ({
      id,
      executors: 1,
      clock: { ...EXACT_CLOCK, skewMs: skewsMs.get(id) ?? 0, ...clocks[id] },
    })),
    functions: [
      { name: WARM_DAG, parameters: ['keys'], script: warm },
      ...runs.flatMap((run) => run.nodes.map((node) => functionOf(run, node, gate))),
    ],
    dags: [
      { name: WARM_DAG, nodes: [{ id: WARM_DAG, function: WARM_DAG }], edges: [] },
      ...runs.map(dagOf),
    ],
  };
}

function* warm(keys: unknown): ScriptRun {
  for (const key of Array.isArray(keys) ? keys : []) yield* get(String(key));
  return keys;
}

const functionNameOf = (run: RunName, node: NodeId): string => `${run}.${node}`;

function dagOf(run: ScriptedRun): ScenarioDag {
  return {
    name: dagNameOf(run.name),
    nodes: run.nodes.map(({ id }) => ({ id, function: functionNameOf(run.name, id) })),
    edges: run.edges.map(([from, to]) => ({ from, to, parameter: `from ${from}` })),
  };
}

/** The keys passed to a node as arguments, each in a parameter named after the key. */
export const argumentsOf = ({ steps }: ScriptedNode): readonly Key[] => [
  ...new Set(
    steps.flatMap(({ operation }) => (operation.kind === 'argument' ? [operation.key] : [])),
  ),
];

function functionOf(run: ScriptedRun, node: ScriptedNode, gate: StepGate): ScenarioFunction {
  const upstream = run.edges.flatMap(([from, to]) => (to === node.id ? [`from ${from}`] : []));
  const keys = argumentsOf(node);
  return {
    name: functionNameOf(run.name, node.id),
    parameters: [...upstream, ...keys],
    usesCloud: node.steps.some(({ operation }) => operation.kind !== 'argument'),
    script: (...values) =>
      performSteps(node.steps, gate, {
        run,
        seen: Object.assign({}, ...values.slice(0, upstream.length)),
        args: new Map(keys.map((key, index) => [key, values[upstream.length + index]])),
      }),
  };
}

interface Known {
  readonly run: ScriptedRun;
  readonly seen: Seen;
  readonly args: ReadonlyMap<Key, unknown>;
}

function* performSteps(steps: readonly RunLine[], gate: StepGate, known: Known): ScriptRun {
  const { seen } = known;
  const call = yield* callId();
  for (const step of steps) {
    yield { type: 'pause', until: (resume) => gate.onTurn(step, resume) };
    const result = yield* tried(step.operation, known);
    if (result.kind === 'read' || result.kind === 'refused') seen[step.lineIndex] = result.value;
    gate.done(step, call, result);
    if (step.operation.kind === 'fail') throw new Error('as the schedule says');
  }
  return seen;
}

/** Returns `undefined` if the run has not read the key. Several siblings count as the text `a|b`. */
function lastRead({ run, seen }: Known, key: Key): unknown {
  const step = run.steps.findLast(
    ({ operation, lineIndex }) => lineIndex in seen && 'key' in operation && operation.key === key,
  );
  const value = step && seen[step.lineIndex];
  if (!Array.isArray(value)) return value;
  return value.length > 1 ? value.join('|') : (value[0] ?? null);
}

/** A refused operation yields `refused: <code>`, and the function continues. */
function* tried(operation: Operation, known: Known): ScriptRun<StepResult> {
  try {
    return yield* perform(operation, known);
  } catch (thrown) {
    if (!(thrown instanceof RefusedRequest)) throw thrown;
    return { kind: 'refused', value: `refused: ${thrown.code}` };
  }
}

function* perform(operation: Operation, known: Known): ScriptRun<StepResult> {
  switch (operation.kind) {
    case 'get':
      return { kind: 'read', value: (yield* get(operation.key)) ?? null };
    case 'all':
      return { kind: 'read', value: (yield* siblings(operation.key)).toSorted(byText) };
    case 'argument':
      return { kind: 'read', value: known.args.get(operation.key) ?? null };
    case 'put':
      return yield* performPut(operation, known);
    case 'delete':
      yield* remove(operation.key);
      return { kind: 'write', value: null };
    case 'count':
      yield* merge(operation.key, { kind: 'counter', add: operation.add });
      return { kind: 'write', value: operation.add };
    case 'flush':
      yield* flush();
      return { kind: 'flush' };
    case 'fail':
      return { kind: 'refused', value: 'failed' };
  }
}

function* performPut(
  { key, value, onlyIf }: Extract<Operation, { kind: 'put' }>,
  known: Known,
): ScriptRun<StepResult> {
  if (onlyIf !== undefined && (lastRead(known, onlyIf.key) ?? null) !== onlyIf.value)
    return { kind: 'skipped' };
  const written =
    typeof value === 'object' ? Number(lastRead(known, value.key)) + value.plus : value;
  yield* put(key, written);
  return { kind: 'write', value: Number.isNaN(written) ? null : written };
}

const byText = (a: unknown, b: unknown): number => compareTexts(String(a), String(b));
