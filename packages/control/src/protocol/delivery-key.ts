/**
 * Encodes the identity of an endpoint's request as a string, which its run's record keeps for a retry
 * (docs/internals/runs.md#redeliveries).
 */
import type { RequestIdentity } from '@stormglass/runtime';

export const encodeDeliveryKey = ({ key, digests }: RequestIdentity): string =>
  JSON.stringify([key, ...digests]);

export function decodeDeliveryKey(text: string): RequestIdentity {
  const [key, ...digests]: [string, ...[string, string][]] = JSON.parse(text);
  return { key, digests: new Map(digests) };
}
