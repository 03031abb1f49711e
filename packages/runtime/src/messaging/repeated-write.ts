/**
 * The meaning of a repeated write's refusal in a cluster. The first try may have taken effect at a storage
 * node that has moved since, and the next holder can find the engine full before it finds that out.
 */
import type { Failure } from '@stormglass/core';

const UNKNOWN_OUTCOME: Failure = {
  type: 'unavailable',
  detail:
    'Storage did not answer, and the engine is full now, so this write may or may not have taken effect. ' +
    'Free some room; send an Idempotency-Key to learn the outcome of such a write.',
};

export const failureOfRepeatedWrite = (failure: Failure): Failure =>
  failure.type === 'storage-full' ? UNKNOWN_OUTCOME : failure;

/** Whether this is the failure of {@link failureOfRepeatedWrite}. A copy from another machine counts too. */
export const isUnknownOutcome = ({ type, detail }: Failure): boolean =>
  type === UNKNOWN_OUTCOME.type && detail === UNKNOWN_OUTCOME.detail;
