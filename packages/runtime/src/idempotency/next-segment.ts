/**
 * The step from one segment of a run to the next. It is pure, so the controller and the simulator share it.
 *
 * A run has the outcomes that its next segment will be `given`, among them its open waits. A value that comes
 * before its wait, or while a segment runs, is `kept` beside them until a checkpoint has that wait.
 */
import {
  fail,
  type Failure,
  FLOW_LIMITS,
  outerPathsOf,
  PAUSE,
  refusalOfAnswer,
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

/** The end of a wait. `value` is JSON text. */
export interface Resume {
  readonly value: string;
  readonly by: 'request' | 'link' | 'timeout';
  /** The run that has called `cloud.resume`. That counts as a request. */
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
 * Keeps the value for a wait. The first value counts, and none after the time-out.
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
  const after = new Map(kept).set(node, resume);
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
  return {
    given: new Map([...mocks, ...checkpoint]),
    kept: new Map(
      [...kept].filter(
        ([path, resume]) => !isPast(checkpoint, path) && fits(checkpoint.get(path), resume),
      ),
    ),
  };
}

/** A value that has come early was checked against an earlier version of its wait. */
const fits = (wait: Given | undefined, { value, by }: Resume): boolean =>
  wait?.status !== 'waiting' ||
  by === 'timeout' ||
  refusalOfAnswer(wait.answer, value) === undefined;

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
