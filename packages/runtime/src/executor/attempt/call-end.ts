/**
 * How a call ends, and which of its failures retries and error edges can catch.
 */
import type { EncodedValue, Failure, ProblemType, Session } from '@stormglass/core';
import type { GivenOutcomes } from '../../protocol/values/given.ts';

export type CallOutcome =
  /** `value` is absent when the function returned nothing. */
  | {
      readonly status: 'returned';
      readonly value: EncodedValue | undefined;
      readonly isTimedOut?: true | undefined;
    }
  /** The failure names the call's path and its function. */
  | { readonly status: 'failed'; readonly failure: Failure; readonly isCatchable: boolean }
  /** A wait inside the call is open. `inside` is the call's part of the checkpoint. */
  | { readonly status: 'pending'; readonly inside: GivenOutcomes }
  /** The call was aborted, or its attempt is cancelled or restarts. */
  | { readonly status: 'stopped' };

export interface CallEnd {
  readonly outcome: CallOutcome;
  readonly session: Session;
}

/**
 * Stops a call, unless it has already ended. Its session then contains everything that it has read, written
 * and flushed.
 */
export type Abort = () => void;

export const STOPPED: CallOutcome = { status: 'stopped' };

/**
 * These failures concern the platform, the run or a commit. They cannot be caught, since a handler would
 * mistake them for failures of the function.
 */
const UNCAUGHT: ReadonlySet<ProblemType> = new Set([
  'unavailable',
  'overloaded',
  'cancelled',
  'storage-full',
  'key-deleted',
]);

/** The outcome of a call for which a condition could not be evaluated. It fails the run. */
export const failedCondition = (path: string, failure: Failure): CallOutcome => ({
  status: 'failed',
  failure: { ...failure, node: path },
  isCatchable: false,
});

export const isCatchable = ({ type }: Failure): boolean => !UNCAUGHT.has(type);
