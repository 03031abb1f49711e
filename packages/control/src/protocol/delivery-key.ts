/**
 * Encodes the identity of a request as a string, which its run's record keeps for a retry
 * (docs/internals/runs.md#redeliveries).
 */
import {
  differingParts,
  hasOtherContent,
  type InvocationAnswer,
  isKeyOfEndpoint,
  isSuccessfulAnswer,
  isTransient,
  type RequestIdentity,
} from '@stormglass/runtime';

export const encodeDeliveryKey = ({ key, digests }: RequestIdentity): string =>
  JSON.stringify([key, ...digests]);

export function decodeDeliveryKey(text: string): RequestIdentity {
  const [key, ...digests]: [string, ...[string, string][]] = JSON.parse(text);
  return { key, digests: new Map(digests) };
}

/**
 * Whether the run that gave this answer has handled its event, or has committed part of the work and is
 * therefore responsible for the rest.
 */
export const hasTakenEvent = (answer: InvocationAnswer): boolean =>
  (answer.checkpoint ?? answer.commit) !== undefined || isSuccessfulAnswer(answer);

/** Whether two requests with the same idempotency key ask for different work. */
export const isOtherRequest = (a: RequestIdentity, b: RequestIdentity): boolean =>
  isKeyOfEndpoint(a.key) ? hasOtherContent(a, b) : differingParts(a, b).length > 0;

/**
 * Whether a repeat of the request may run after this answer. The API stores every failure under the
 * idempotency key, except a transient one.
 */
export const mayBeRedelivered = (deliveryKey: string, { failure }: InvocationAnswer): boolean =>
  failure !== undefined &&
  (isTransient(failure) || isKeyOfEndpoint(decodeDeliveryKey(deliveryKey).key));
