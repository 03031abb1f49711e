/**
 * When a value expires, as answers and events say it.
 */
import { type Capsule, valueExpiryMs } from '@stormglass/core';
import * as z from 'zod';

/** ISO 8601. Absent for a value without `ttlMs`. Of siblings, that of the one which a `get` returns. */
export const expiresAt = z.string().optional();

export function expiryFactsOf(capsule: Capsule): { readonly expiresAt: string } | undefined {
  const dueMs = valueExpiryMs(capsule);
  // oxlint-disable-next-line no-restricted-globals -- formats a given time, and reads no clock
  return dueMs === undefined ? undefined : { expiresAt: new Date(dueMs).toISOString() };
}
