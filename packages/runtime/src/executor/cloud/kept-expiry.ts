/**
 * Carries a value's expiry from the read of an update to its put
 * (docs/reference/cloud.md#values-that-expire).
 */
import { type EncodedValue, isoTimeOfMs, type Key } from '@stormglass/core';
import type { CloudRequest } from '../../ports/function-host.ts';
import type { Call } from '../attempt/local-attempt.ts';

/** The answer of `cloud.expiresAt`. */
export const expiryText = (expiresAtMs: number | undefined): EncodedValue | undefined =>
  expiresAtMs === undefined ? undefined : JSON.stringify(isoTimeOfMs(expiresAtMs));

export function onReadForUpdate(call: Call, key: Key, expiresAtMs: number | undefined): void {
  if (expiresAtMs === undefined) call.expiries?.delete(key);
  else (call.expiries ??= new Map()).set(key, expiresAtMs);
}

/** The expiry that an update's put keeps, unless the update drops it or sets a new one. */
export const keptExpiryMs = (
  call: Call,
  { key, ttlMs, keepTtl = ttlMs === undefined }: Extract<CloudRequest, { type: 'put' }>,
): number | undefined => (keepTtl ? call.expiries?.get(key) : undefined);
