/**
 * Converts the starts and signals of a session into outbox entries ("notes") for its commit.
 */
import {
  type Failure,
  lengthOfStart,
  MAIN_SPACE,
  segmentOfId,
  type Session,
  START_LIMITS,
  startsFailure,
} from '@stormglass/core';
import type { Clock } from '../../ports/clock.ts';
import type { CommitNote } from '../../protocol/values/note.ts';
import type { Invocation } from '../state/invocation.ts';

/**
 * Checks the limits on starts for the whole session. Branches and list items can each stay within the limits
 * and still exceed them together.
 */
export function checkStartLimits({ starts }: Session): Failure | undefined {
  if (starts === undefined) return undefined;
  const length = starts.values().reduce((sum, start) => sum + lengthOfStart(start), 0);
  return startsFailure(starts.size, length);
}

/**
 * Builds the outbox entries, omitting starts that a flush has already made durable. `undefined` if none
 * remain.
 */
export function startNotesOf(
  invocation: Invocation,
  { starts }: Session,
  clock: Pick<Clock, 'wallMs'>,
): CommitNote[] | undefined {
  if (starts === undefined) return undefined;
  const { level: consistency, attempt, request } = invocation;
  const { run: by, segment } = segmentOfId(invocation.id);
  const { space = MAIN_SPACE, depth: own = 0 } = request;
  const committedAtMs = clock.wallMs();
  const notes = starts
    .entries()
    .map(([id, start], at) => ({ id, start, order: segment * START_LIMITS.countMax + at }))
    .filter(({ id }) => !attempt.commits.isStarted(id))
    .map(({ id, start, order }): CommitNote => {
      if ('run' in start)
        return {
          kind: 'signal',
          id,
          space,
          ...start,
          order,
          committedAtMs,
          segment: invocation.id,
          attempt: attempt.number,
        };
      const { name, values, atMs, isAhead, sentAtMs } = start;
      const depth = isAhead === true ? 1 : own + 1;
      return {
        kind: 'start',
        id,
        depth,
        space,
        name,
        values,
        by,
        order,
        sentAtMs,
        consistency,
        atMs,
      };
    })
    .toArray();
  return notes.length === 0 ? undefined : notes;
}
