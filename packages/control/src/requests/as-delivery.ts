/**
 * Links a run to the idempotency key of its request (docs/internals/runs.md#redeliveries).
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import { MAIN_SPACE } from '@stormglass/core';
import type { RequestIdentity } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { encodeDeliveryKey } from '../protocol/delivery-key.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import { sha256Of } from '../service/digests.ts';

const SOURCE_BYTES = 12;

/** External services store the idempotency keys derived from this string, so the hash must never change. */
const keySourceFor = (key: string): string =>
  `e${bytesToHex(sha256Of(key).subarray(0, SOURCE_BYTES))}`;

function linked(
  request: BoundRequest,
  identity: RequestIdentity,
  keySource: string | undefined,
): BoundRequest {
  const related = { ...request.related, deliveryKey: encodeDeliveryKey(identity) };
  return keySource === undefined
    ? { ...request, related }
    : { ...request, firstRun: keySource, related: { ...related, keySource } };
}

/** @param hasStableKeys every delivery with this identity gets the same `cloud.invocation.key` */
export const asDelivery = (
  request: BoundRequest,
  identity: RequestIdentity,
  hasStableKeys: boolean,
): BoundRequest =>
  linked(request, identity, hasStableKeys ? keySourceFor(identity.key) : undefined);

/**
 * Makes a call of the API and its repeats one piece of work. In a cluster each repeat may reach another
 * machine, which knows nothing of the earlier tries. So there `cloud.invocation.key` is derived from
 * the request alone.
 */
export function asRepeatableCall(
  request: BoundRequest,
  identity: RequestIdentity,
  { space, machines }: Pick<ControlCluster, 'space' | 'machines'>,
): BoundRequest {
  if (space !== MAIN_SPACE || machines.isAlone) return linked(request, identity, undefined);
  // The order of a body's fields may differ between the tries.
  const parts = Array.from(identity.digests, (part) => JSON.stringify(part)).toSorted();
  return linked(request, identity, keySourceFor(JSON.stringify([identity.key, ...parts])));
}
