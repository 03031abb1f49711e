/**
 * The end of a run that fails while a shield holds back its cancellation.
 */
import { settingOf, type WithEdition, withPendingCancellation } from '@stormglass/core';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { type Invocation, isSentAgain } from '../state/invocation.ts';

const settingsOfTarget = ({ request: { target }, plan }: Invocation): WithEdition =>
  ('dag' in target ? plan.dag : plan.definitions.get(target.function)) ?? {};

export const cancelsAtFailure = (invocation: Invocation): boolean =>
  settingOf(settingsOfTarget(invocation), 'pendingCancellation') === 'cancel';

/** An accepted run that is sent again has not ended, so the controller decides for that one. */
export function afterShield(invocation: Invocation, answer: InvocationAnswer): InvocationAnswer {
  const { failure } = answer;
  const isPending = invocation.externalEffects.shield?.isCancelled === true;
  if (!isPending || failure === undefined || isSentAgain(invocation, failure)) return answer;
  const mayHaveCommitted = failure.type === 'unavailable';
  return {
    ...answer,
    failure: withPendingCancellation(failure, settingsOfTarget(invocation), mayHaveCommitted),
  };
}
