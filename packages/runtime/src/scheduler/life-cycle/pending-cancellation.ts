/**
 * Decides the outcome of a run that fails while a shield is deferring its cancellation.
 */
import { withPendingCancellation } from '@stormglass/core';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { type Invocation, isSentAgain } from '../state/invocation.ts';

/**
 * Applies a deferred cancellation to a failure. An accepted run that will be resent has not ended yet, so
 * that case is left to the controller.
 */
export function afterShield(invocation: Invocation, answer: InvocationAnswer): InvocationAnswer {
  const { failure } = answer;
  const isPending = invocation.externalEffects.shield?.isCancelled === true;
  if (!isPending || failure === undefined || isSentAgain(invocation, failure)) return answer;
  const mayHaveCommitted = failure.type === 'unavailable';
  return {
    ...answer,
    failure: withPendingCancellation(failure, mayHaveCommitted),
  };
}
