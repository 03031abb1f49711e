/**
 * Encodes the identity of an endpoint's request as a string, which its run's record keeps for a retry
 * (docs/internals/runs.md#redeliveries).
 */
import {
  type InvocationAnswer,
  isSuccessfulAnswer,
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
