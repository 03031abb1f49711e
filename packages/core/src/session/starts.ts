/**
 * The starts and signals in a session, and their limits (docs/internals/commits.md#notes).
 */
import { fail, type Failure, type Result, succeed } from '../base/failure.ts';
import type { InvocationId } from '../base/ids.ts';
import { joinEntries, writableMap } from '../collections/grown-map.ts';
import { msOfIsoTime } from '../text/iso-time.ts';
import type { Session, Signal, Start } from './session.ts';

const MEGABYTE = 1024 * 1024;

export const START_LIMITS = {
  /** The maximum number of starts and signals in one segment. */
  countMax: 10_000,
  /** The maximum total length of their arguments, which must all fit into one commit. */
  lengthMax: 16 * MEGABYTE,
  /** The maximum length of a chain of runs, each started by the previous run. */
  depthMax: 16,
  /**
   * The number of repeats from one original cause that start without delay. A repeat is a run whose trigger
   * or target already appears in its lineage.
   */
  promptRepeatsMax: 1_000,
  /** The pause between further repeats. */
  repeatPauseMs: 5,
  /** The default of `REPEATS_MAX`. Repeats beyond this number fail. */
  repeatsMax: 100_000,
  /** An `at` that is this far ahead begins a new chain. */
  aheadMsMin: 1_000,
  aheadMsMax: 366 * 24 * 3_600_000,
} as const;

type Starts = Pick<Session, 'starts'>;

export const recordStart = (
  session: Session,
  id: InvocationId,
  start: Start | Signal,
): Session => ({
  ...session,
  starts: writableMap(session.starts ?? new Map<InvocationId, Start | Signal>(), false).set(
    id,
    start,
  ),
});

/** The starts of both, as fields to spread over the first. */
export function startsOfEither(a: Starts, b: Starts): Starts {
  if (a.starts === undefined) return b.starts === undefined ? {} : { starts: b.starts };
  return { starts: b.starts ? joinEntries(a.starts, b.starts, (first) => first) : a.starts };
}

/** Returns a failure if a segment starts too many runs, or if their arguments are too long. */
export function startsFailure(count: number, length: number): Failure | undefined {
  if (count > START_LIMITS.countMax) {
    const detail =
      'A run may start, resume or cancel 10,000 runs between two waits. Give each one a batch of the work.';
    return { type: 'value-too-large', detail };
  }
  if (length <= START_LIMITS.lengthMax) return undefined;
  const detail =
    'The arguments of all the runs that a run starts or resumes are limited to 16 MB of JSON ' +
    'in total. Put large values into keys, and pass their names.';
  return { type: 'value-too-large', detail };
}

const invalidTime = (detail: string): Result<never> =>
  fail({ type: 'invalid-request', detail: `cloud.start: ${detail}` });

/** The `at` of a start, in milliseconds since 1970. */
export function startTimeOf(at: string, nowMs: number): Result<number> {
  const atMs = msOfIsoTime(at);
  if (atMs === undefined)
    return invalidTime('at must be a time in ISO 8601, such as 2030-01-31T07:00:00Z.');
  return atMs - nowMs > START_LIMITS.aheadMsMax
    ? invalidTime('at must be no more than a year ahead.')
    : succeed(atMs);
}

export function lengthOfStart(start: Pick<Start, 'values'> | Omit<Signal, 'call'>): number {
  if ('run' in start) return start.resume?.value.length ?? 0;
  let length = 0;
  for (const value of start.values.values()) length += value.length;
  return length;
}
