/**
 * All that a history knows of the runs of one step with limits.
 */
import type { RunLimit } from '@stormglass/core';
import type { HeldRunsEntry, RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import {
  countOf,
  HANDLER_WORK_MS,
  hasNoCaller,
  type LimitedRun,
  type LimitedStep,
  type TurnMark,
  turnMarkKeyOf,
  turnNameOf,
} from '../schedule/limited-step.ts';
import type { Meet } from './promises.ts';

export interface Turn extends LimitedRun {
  readonly name: string;
  readonly count: string | undefined;
  readonly requests: readonly RequestedEntry[];
  /** A 429 or a 503 has left nothing of it. */
  readonly isRefused: boolean;
  readonly isAccepted: boolean;
  /** At rest, or from the answer that its caller has waited for. */
  readonly status: string | undefined;
  /** The times of the calls of each node. */
  readonly first: readonly number[];
  readonly last: readonly number[];
  readonly marks: Readonly<Record<'first' | 'last' | 'handler', TurnMark | undefined>>;
}

export interface Turns {
  readonly step: LimitedStep;
  readonly history: SimHistory;
  readonly all: readonly Turn[];
  /** Without dry runs. */
  readonly turns: readonly Turn[];
  readonly looks: readonly HeldRunsEntry[];
  /** The request that ends the step by cancelling all, or by changing the limits. */
  readonly final: RequestedEntry | undefined;
  /** From then on the limits may be gone, or be others. */
  readonly liftedUs: number;
  readonly heldMax: number;
  readonly meet: Meet;
}

export type Rule = (turns: Turns) => Iterable<string>;

export const isRefusal = ({ outcome }: RequestedEntry): boolean =>
  outcome === 'too-many-runs' || outcome === 'overloaded';

/** Whether the run's first request waits for the answer. */
export const isCaller = (turn: Turn): boolean =>
  turn.manner !== 'accepted' && turn.manner !== 'cancelled' && !hasNoCaller(turn);

export const sharesCount = (limit: RunLimit, a: Turn, b: Turn): boolean =>
  limit.key === undefined || a.count === b.count;

/**
 * The runs that the limits may have met before they judged the request. The step's client sends one request
 * after another, so those are the earlier ones. But a caller waits while the suspended runs are counted, and
 * the runs that are accepted meanwhile get their places first (docs/internals/runs.md#run-limits).
 */
export function turnsAhead(
  { step, turns, all, looks }: Turns,
  turn: Turn,
  { atUs }: RequestedEntry,
): readonly Turn[] {
  const hasWaited =
    step.limits.some(({ whileSuspended }) => whileSuspended) &&
    looks.some(({ before, isCounting }) => before === turn.name && isCounting);
  const isAhead = (other: Turn): boolean =>
    all.indexOf(other) < all.indexOf(turn) ||
    (hasWaited &&
      isCaller(turn) &&
      !isCaller(other) &&
      (other.requests[0]?.sinceUs ?? Infinity) < atUs);
  return turns.filter((other) => !other.isRefused && isAhead(other));
}

/** Whether one controller has had the whole stretch. A new one shows only at its first save. */
export function isInOneTerm(history: SimHistory, sinceUs: number, untilUs: number): boolean {
  const saves = history.filter((entry) => entry.kind === 'controller-saved');
  const before = saves.findLast(({ atUs }) => atUs <= sinceUs) ?? saves[0];
  const after = saves.find(({ atUs }) => atUs >= untilUs) ?? saves.at(-1);
  return before?.term === after?.term;
}

/** The stretches in which the run has a place under this limit. */
export function spansOf(
  step: LimitedStep,
  limit: RunLimit,
  { first, last, workMs, status, marks }: Turn,
): readonly (readonly [number, number])[] {
  if (first[0] === undefined) return [];
  if (limit.whileSuspended === true && marks.first !== undefined && marks.handler !== undefined)
    return [[first[0], marks.handler.atUs + HANDLER_WORK_MS * 1_000]];
  if (status !== 'succeeded' || last[0] === undefined) return [];
  if (step.waitMs === undefined || limit.whileSuspended === true)
    return [[first[0], last[0] + workMs * 1_000]];
  // A segment that was lost with its controller gets its place again, after those that were resumed.
  return [first, last].flatMap(([atUs = 0, again]) =>
    again === undefined ? [[atUs, atUs + workMs * 1_000] as const] : [],
  );
}

export function turnsOf(history: SimHistory, step: LimitedStep): readonly Turn[] {
  const asked = history.filter((one) => one.kind === 'requested');
  const lookUps = history.filter((one) => one.kind === 'looked-up');
  const calls = history.filter((one) => one.kind === 'service-call');
  const values = history.find((one) => one.kind === 'effects')?.values;
  return step.runs.map((run, index) => {
    const name = turnNameOf(step.name, index);
    const requests = asked.filter((one) => one.name === name && one.what === 'limited');
    const atRest = lookUps.find((lookUp) => lookUp.name === name && lookUp.isLast);
    const timesOf = (node: string) =>
      calls.flatMap((call) => (call.name === turnNameOf(step.name, index, node) ? call.atUs : []));
    const markOf = (node: string): TurnMark | undefined => {
      const text = values?.get(turnMarkKeyOf(turnNameOf(step.name, index, node)));
      return text === undefined ? undefined : JSON.parse(text);
    };
    const isAnswered = !hasNoCaller(run) && requests[0]?.outcome === 'ok';
    return {
      ...{ ...run, name, requests, count: countOf(run) },
      isRefused: requests.every(isRefusal),
      isAccepted: atRest !== undefined,
      status: atRest === undefined && isAnswered ? 'succeeded' : atRest?.status,
      ...{ first: timesOf('first'), last: timesOf('last') },
      marks: { first: markOf('first'), last: markOf('last'), handler: markOf('handler') },
    };
  });
}
