/**
 * Pins before an attempt begins: brings the keys here first, so that their versions are taken in one
 * step and go together (protocols.md 2.5).
 */
import { ordersAcrossKeys } from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import { PIN_WAIT_MS } from '../limits.ts';
import type { Cancel } from '../ports/timers.ts';
import type { CacheState } from './cache-state.ts';
import { isCached } from './local-copy.ts';

/**
 * Pins versions before an attempt begins. Missing keys are fetched first, for at most `PIN_WAIT_MS`, so
 * that all versions are taken in one step and are consistent with each other.
 */
export const pinAhead = (
  state: CacheState,
  { keys, session }: MessageOf<'cache.pin'>,
  pin: () => void,
): void => {
  const missing = new Set(keys.filter((key) => !isCached(state, key, session)));
  let cancel: Cancel | undefined;
  const pinOnce = (): void => {
    if (cancel === undefined) return;
    cancel();
    cancel = undefined;
    pin();
  };
  cancel = state.ports.timers.after(PIN_WAIT_MS, pinOnce);
  if (missing.size === 0) pinOnce();
  for (const key of [...missing]) {
    state.fetches.fetch(key, ordersAcrossKeys(session.level), () => {
      missing.delete(key);
      if (missing.size === 0) pinOnce();
    });
  }
};
