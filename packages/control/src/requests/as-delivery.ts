/**
 * Links the run of an endpoint to the idempotency key of its request (docs/internals/runs.md#redeliveries).
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { RequestIdentity } from '@stormglass/runtime';
import { encodeDeliveryKey } from '../protocol/delivery-key.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import { sha256Of } from '../service/digests.ts';

const SOURCE_BYTES = 12;

/** External services store the idempotency keys derived from this string, so the hash must never change. */
const keySourceFor = (key: string): string =>
  `e${bytesToHex(sha256Of(key).subarray(0, SOURCE_BYTES))}`;

/** @param hasStableKeys every delivery with this identity gets the same `cloud.invocation.key` */
export function asDelivery(
  request: BoundRequest,
  identity: RequestIdentity,
  hasStableKeys: boolean,
): BoundRequest {
  const deliveryKey = encodeDeliveryKey(identity);
  if (!hasStableKeys) return { ...request, related: { ...request.related, deliveryKey } };
  const keySource = keySourceFor(identity.key);
  return {
    ...request,
    firstRun: keySource,
    related: { ...request.related, deliveryKey, keySource },
  };
}
