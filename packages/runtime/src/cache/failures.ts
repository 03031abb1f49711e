/**
 * The failures and restart reasons of a cache that cannot reach storage.
 */
import type { CacheId, Failure, Key } from '@stormglass/core';
import { lostReason, type RestartReason } from '../protocol/values/restart-reason.ts';

/**
 * The failure of a read or write whose fetch from storage timed out.
 */
export const storageTimeout = (key: Key, timeoutMs: number): Failure => ({
  type: 'unavailable',
  key,
  detail:
    `Storage did not answer for the key ${JSON.stringify(key)} within ${timeoutMs} ms. ` +
    'Try again.',
});

/**
 * Restart reason for a `causal-cut` attempt that read here before a registration expired. Dependencies on
 * the keys that it read may have been pruned since, so its cut can no longer be checked.
 */
export const expiredLeaseReason = (cache: CacheId): RestartReason =>
  lostReason(`${cache} could not reach storage and discarded what this invocation had read there.`);
