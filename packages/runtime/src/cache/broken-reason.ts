/**
 * Restart reason for a `causal-cut` attempt that read here before a registration expired. Dependencies on
 * the keys that it read may have been pruned since, so its cut can no longer be checked.
 */
import type { CacheId } from '@stormglass/core';
import { lostReason, type RestartReason } from '../protocol/values/restart-reason.ts';

export const expiredLeaseReason = (cache: CacheId): RestartReason =>
  lostReason(`${cache} could not reach storage and let go of what this invocation had read there.`);
