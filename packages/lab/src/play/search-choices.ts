/**
 * The branches of a search: the open choices, less the orders that add nothing
 * (docs/reference/lab-files.md#interleavings).
 */
import type { Grain, LabChoice } from '@stormglass/contract/lab';
import { isNestedPath, must, topNodeOf, type WorkerId } from '@stormglass/core';
import {
  choiceOf,
  firstToWake,
  isPause,
  keysWritten,
  resumeChoices,
  startChoices,
  waitChoices,
  writeChoices,
} from './choices.ts';
import { type GatedCall, isScan } from './gated-call.ts';
import type { Stage } from './stage.ts';

/** A call that has slept this often is taken to poll, and wakes only when nothing else can happen. */
export const EARLY_WAKES_MAX = 2;

function stepOf(call: GatedCall, grain: Grain): LabChoice {
  const move = must(call.move, 'the move of a call that can continue');
  return choiceOf(grain === 'call' ? { ...move, operation: 'call', keys: [] } : move);
}

const readyCalls = (stage: Stage): GatedCall[] =>
  stage
    .calls()
    .filter(
      ({ next, sleeps }) =>
        next !== undefined && (next.operation !== 'sleep' || sleeps < EARLY_WAKES_MAX),
    );

/** A run that has paused often polls too. */
const readyWaits = (stage: Stage): LabChoice[] =>
  resumeChoices(stage, (path, run) => !isPause(path) || run.segments.number <= EARLY_WAKES_MAX);

/** A step that only makes further steps possible: a start, a trigger, or a return that commits nothing. */
export function enablingChoice(stage: Stage, grain: Grain): LabChoice | undefined {
  const enabling =
    startChoices(stage)[0] ?? stage.gate.choices(false).find(({ move }) => move.kind === 'trigger');
  if (enabling !== undefined) return enabling;
  const silent = stage.calls().find((call) => endsSilently(stage, call));
  return silent && stepOf(silent, grain);
}

/** Sleepers wake and time passes only if there is no other choice. */
function orIdle(stage: Stage, grain: Grain, choices: LabChoice[]): LabChoice[] {
  if (choices.length > 0) return choices;
  const sleeper = firstToWake(stage);
  return sleeper === undefined ? waitChoices(stage) : [stepOf(sleeper, grain)];
}

/** All branches after the enabling steps, for a search that finds out by itself which orders matter. */
export const allChoices = (stage: Stage, grain: Grain): LabChoice[] =>
  orIdle(stage, grain, [
    ...readyCalls(stage).map((call) => stepOf(call, grain)),
    ...writeChoices(stage),
    ...stage.signals.choices(),
    ...readyWaits(stage),
    ...stage.gate.choices(false),
  ]);

export function searchChoices(stage: Stage, grain: Grain): LabChoice[] {
  const enabling = enablingChoice(stage, grain);
  if (enabling !== undefined) return [enabling];
  const calls = readyCalls(stage);
  const outside = [
    ...writeChoices(stage),
    ...stage.gate
      .choices(false)
      .filter(({ move }) => !('worker' in move) || hasWork(stage, move.worker)),
  ];
  const forced = stage.signals.isEmpty ? forcedInLastRun(stage, calls, outside, grain) : undefined;
  if (forced !== undefined) return [forced];
  return orIdle(stage, grain, [
    ...calls.map((call) => stepOf(call, grain)),
    ...stage.signals.choices(),
    ...readyWaits(stage),
    ...outside,
  ]);
}

/** Whether a node has yet to end on the worker. Otherwise no function can see an update arrive there. */
const hasWork = ({ runs }: Stage, worker: WorkerId): boolean =>
  runs.some(
    (run) =>
      !run.hasEnded &&
      run.placement.entries().some(([node, at]) => at === worker && !run.results.has(node)),
  );

function keysToCommit(stage: Stage, { run }: GatedCall): string[] {
  const { store } = run.plan.request;
  return [...keysWritten(stage, run), ...(store === undefined ? [] : [store])];
}

/** Whether this is a nested call, and another call of its node is in progress. */
const hasSibling = (stage: Stage, call: GatedCall): boolean =>
  isNestedPath(call.node) &&
  stage
    .calls()
    .some(
      (other) =>
        other !== call && other.run === call.run && topNodeOf(other.node) === topNodeOf(call.node),
    );

/** Whether the call only has to return, and commits nothing by it. A cancellation races with any end. */
const endsSilently = (stage: Stage, call: GatedCall): boolean =>
  call.next?.operation === 'return' &&
  (!call.run.mayEndWith(call.node) ||
    hasSibling(stage, call) ||
    (keysToCommit(stage, call).length === 0 && !stage.program.mayCancel));

/**
 * Two cases in which the last unfinished run continues without branching: the node that joins its branches,
 * for as long as it touches no key that may change from outside; and, at the grain of calls, a later
 * attempt once all outside writes are made.
 */
function forcedInLastRun(
  stage: Stage,
  [call]: readonly GatedCall[],
  outside: readonly LabChoice[],
  grain: Grain,
): LabChoice | undefined {
  if (call?.next === undefined || outside.length + stage.calls().length === 1) return undefined;
  const { run, node, next } = call;
  if (stage.runs.some((other) => other !== run && !other.hasEnded)) return undefined;
  if (grain === 'call' && run.attempt > 1 && stage.writes.size === 0) return stepOf(call, grain);
  const isLast = run.plan.dag.nodes.every(({ id }) => id === node || run.results.has(id));
  if (!isLast || run.upstreamOf(node).length < 2) return undefined;
  // Its callees run beside it.
  if (stage.calls().length > 1) return undefined;
  // Any key may change what a list or a query finds.
  if (isScan(next.operation)) return undefined;
  const contested = new Set(
    outside.flatMap(({ move }) => ('keys' in move ? move.keys : 'key' in move ? [move.key] : [])),
  );
  const touched = next.keys.length === 0 ? keysToCommit(stage, call) : next.keys;
  return touched.some((key) => contested.has(key)) ? undefined : stepOf(call, 'access');
}
