/**
 * A run with all that its effects are read from.
 */
import type { EventRecord, HeldBefore, InvocationProgram } from '@stormglass/contract';
import type { RunRecord } from '@stormglass/control';

export interface TracedRun {
  readonly run: RunRecord;
  readonly program: InvocationProgram;
  readonly events: readonly EventRecord[];
  /** The events of other runs about its keys. */
  readonly others: readonly EventRecord[];
  readonly before: readonly HeldBefore[];
  /** One sentence: why events are missing. */
  readonly missing: string | undefined;
  /** The functions whose code cannot send a request. */
  readonly silentFunctions: ReadonlySet<string>;
  /** ISO 8601. */
  readonly timeOf: (event: EventRecord) => string | undefined;
}

export interface Family {
  /** Oldest first. */
  readonly runs: readonly TracedRun[];
  readonly lacksEarlier: boolean;
  readonly lacksLater: boolean;
}

interface OfAttempt {
  readonly segment?: number | undefined;
  readonly attempt: number;
}

export const attemptOf = ({ segment = 1, attempt }: OfAttempt): string => `${segment}.${attempt}`;

/** Tells whether an event is of the newest attempt of its segment. */
export function newestAttemptsOf({ events }: TracedRun): (event: OfAttempt) => boolean {
  const attempts = new Map<number, number>();
  for (const event of events)
    if (event.kind === 'invocation.started') attempts.set(event.segment ?? 1, event.attempt);
  return ({ segment = 1, attempt }) => attempt === (attempts.get(segment) ?? attempt);
}

/** The segments up to this number have committed, by a checkpoint or by the run's success. */
export function committedSegmentsOf({ run, events }: TracedRun): number {
  if (run.status === 'succeeded') return Infinity;
  let committed = 0;
  for (const event of events) {
    if (event.kind === 'invocation.suspended') committed = Math.max(committed, event.segment ?? 1);
    // A segment begins only after the checkpoint of the one before.
    if (event.kind === 'invocation.started')
      committed = Math.max(committed, (event.segment ?? 1) - 1);
  }
  return committed;
}

/** `undefined` for a text that was cut. */
export function jsonOrNothing(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}
