/**
 * Computes the step from one segment of a run to the next. It is pure, so the controller and the simulator
 * share it.
 *
 * A run stores the outcomes that its next segment will be `given`, including its open waits. A value that
 * arrives before its wait opens, or while a segment is running, is `kept` separately until a checkpoint
 * contains that wait.
 */
import {
  fail,
  type Failure,
  FLOW_LIMITS,
  outerPathsOf,
  PAUSE,
  checkDeclaredAnswer,
  type Result,
  succeed,
} from '@stormglass/core';
import {
  endOfWait,
  type Given,
  type GivenOutcomes,
  lengthOfGiven,
  STATE,
  textOf,
  type Waiting,
} from '../protocol/values/given.ts';
import { doneItemsOf, nextUndone } from '../protocol/values/item-results.ts';
import {
  EARLY_VALUES_MAX,
  earlyPathsIn,
  nextEarlyPath,
  openRoundOf,
  sentPathOf,
} from './early-values.ts';

/** The end of a wait. `value` is JSON text. */
export interface Resume {
  readonly value: string;
  readonly by: 'request' | 'link' | 'timeout';
  /** The run that called `cloud.resume`. Such a resume has `by: 'request'`. */
  readonly caller?: string | undefined;
  /** The named token that has sent the request. */
  readonly actor?: string | undefined;
}

export interface Progress {
  readonly given: GivenOutcomes;
  /** By the path of the wait. */
  readonly kept: ReadonlyMap<string, Resume>;
}

export const waitsIn = (given: GivenOutcomes): (readonly [string, Waiting])[] =>
  [...given].flatMap(([path, one]) => (one.status === 'waiting' ? [[path, one] as const] : []));

/** When the first wait times out, in milliseconds since 1970. */
export const dueMsOf = (given: GivenOutcomes): number =>
  waitsIn(given).reduce((first, [, { untilMs }]) => Math.min(first, untilMs), Infinity);

/** Whether the wait has ended, or the run has passed the place where it could have begun. */
function isPast(given: GivenOutcomes, path: string): boolean {
  const isPause = path.endsWith(PAUSE);
  const calls = [path, ...(isPause ? [path.slice(0, -PAUSE.length)] : []), ...outerPathsOf(path)];
  return calls.some((call) => {
    const { node = '', index } = /^(?<node>.+)\[(?<index>\d+)\]$/u.exec(call)?.groups ?? {};
    const round = Number(textOf(given.get(node + STATE.round)) ?? 0);
    const isDone = nextUndone(doneItemsOf(given, node), Number(index)) > Number(index);
    return isDone || Number(index) < round || (given.get(call)?.status ?? 'waiting') !== 'waiting';
  });
}

export const alreadyResumed = (node: string, why: string): Failure => ({
  type: 'already-resumed',
  node,
  detail: `${node} cannot be resumed: ${why}.`,
});

/**
 * Keeps a value for a wait. Only the first value is accepted, and none after the timeout.
 * @param nowMs milliseconds since 1970
 */
export function withResume(
  { given, kept }: Progress,
  node: string,
  resume: Resume,
  nowMs: number,
): Result<Progress> {
  const wait = given.get(node);
  if (kept.has(node) || isPast(given, node)) return fail(alreadyResumed(node, 'it has ended'));
  if (wait?.status === 'waiting' && wait.untilMs <= nowMs)
    return fail(alreadyResumed(node, 'it has timed out'));
  return keeping(given, new Map(kept).set(node, resume), node);
}

/**
 * The rule for a value whose path names no round, if it reaches a wait in a loop while no round is waiting.
 */
export type EarlyRule = 'keep' | 'refuse';

/**
 * Like {@link withResume}, for the round that is waiting now, or else for the next round that has no value.
 */
export function withResumeOfRound(
  progress: Progress,
  node: string,
  resume: Resume,
  { nowMs, early }: { readonly nowMs: number; readonly early: EarlyRule },
): Result<Progress> {
  const { given, kept } = progress;
  const open = openRoundOf(given, kept, node, nowMs);
  if (open !== undefined) return withResume(progress, open, resume, nowMs);
  if (isPast(given, node)) return fail(alreadyResumed(node, 'its loop has ended'));
  if (early === 'refuse')
    return fail(alreadyResumed(node, 'no round is waiting for an answer at the moment'));
  if (earlyPathsIn(kept).filter((path) => sentPathOf(path) === node).length < EARLY_VALUES_MAX)
    return keeping(given, new Map(kept).set(nextEarlyPath(kept, node), resume), node);
  const detail =
    `${EARLY_VALUES_MAX} values are already queued for the next rounds of ${node}, which is ` +
    'the limit.';
  return fail({ type: 'value-too-large', node, detail });
}

function keeping(given: GivenOutcomes, after: Progress['kept'], node: string): Result<Progress> {
  let length = lengthOfGiven(given);
  for (const [path, { value }] of after) length += path.length + value.length;
  if (length <= FLOW_LIMITS.checkpointLengthMax) return succeed({ given, kept: after });
  const detail =
    `With this value the run would keep more than ${FLOW_LIMITS.checkpointLengthMax / 2 ** 20} MB as JSON. ` +
    'Put the value into a key, and resume with its name.';
  return fail({ type: 'value-too-large', node, detail });
}

/** The progress after a segment has answered with this checkpoint. */
export function atCheckpoint({ given, kept }: Progress, checkpoint: GivenOutcomes): Progress {
  // A mock stays until its call is reached.
  const mocks = [...given].filter(
    ([path, one]) => isMock(one) && !checkpoint.has(path) && !isPast(checkpoint, path),
  );
  const early = new Set(earlyPathsIn(kept));
  // An early value that no round takes is kept, so that it can be reported when the run ends.
  const left = new Map(
    [...kept].filter(
      ([path, resume]) =>
        early.has(path) || (!isPast(checkpoint, path) && fits(checkpoint.get(path), resume)),
    ),
  );
  for (const [path, resume] of kept) {
    const open = early.has(path) ? openRoundOf(checkpoint, left, sentPathOf(path)) : undefined;
    if (open === undefined || !fits(checkpoint.get(open), resume)) continue;
    left.delete(path);
    left.set(open, resume);
  }
  return { given: new Map([...mocks, ...checkpoint]), kept: left };
}

/** Rechecks a value that arrived early, since it was checked against an earlier version of its wait. */
const fits = (wait: Given | undefined, { value, by }: Resume): boolean =>
  wait?.status !== 'waiting' ||
  by === 'timeout' ||
  checkDeclaredAnswer(wait.answer, value) === undefined;

const isMock = (one: Given): boolean => 'isMock' in one && one.isMock === true;

/**
 * Ends the open waits that have a value or are overdue. `undefined` if there is none, so that the run stays
 * suspended.
 */
export function nextSegment(
  before: Progress,
  nowMs: number,
): (Progress & { readonly resumed: ReadonlyMap<string, Resume> }) | undefined {
  const [given, kept] = [new Map(before.given), new Map(before.kept)];
  const resumed = new Map<string, Resume>();
  for (const [path, wait] of waitsIn(before.given)) {
    const resume = kept.get(path) ?? (wait.untilMs <= nowMs ? TIMED_OUT : undefined);
    if (resume === undefined) continue;
    given.set(path, {
      ...endOfWait(wait, resume.by === 'timeout' ? undefined : resume.value),
      isNew: true,
    });
    kept.delete(path);
    resumed.set(path, resume);
  }
  return resumed.size === 0 ? undefined : { given, kept, resumed };
}

const TIMED_OUT: Resume = { value: 'null', by: 'timeout' };
