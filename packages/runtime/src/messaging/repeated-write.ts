/**
 * Interprets the refusal of a retried write in a cluster. The first try may have taken effect at a storage
 * node that has since moved, and the node's next holder can find the database full before it discovers that
 * the write was applied. The outcome is then unknown.
 */
import type { Failure } from '@stormglass/core';

const UNKNOWN_OUTCOME: Failure = {
  type: 'unavailable',
  detail:
    'Storage did not answer, and the database is now full, so this write may or may not have ' +
    'taken effect. Free some space; send an Idempotency-Key to learn the outcome of such a ' +
    'write.',
};

export const failureOfRepeatedWrite = (failure: Failure): Failure =>
  failure.type === 'storage-full' ? UNKNOWN_OUTCOME : failure;

/**
 * Whether this is the failure that {@link failureOfRepeatedWrite} returns. It compares by value, so it also
 * recognizes a failure received from another machine.
 */
export const isUnknownOutcome = ({ type, detail }: Failure): boolean =>
  type === UNKNOWN_OUTCOME.type && detail === UNKNOWN_OUTCOME.detail;
