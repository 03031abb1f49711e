/**
 * While a forward jump of the clock is unconfirmed, values that would expire because of it are hidden instead
 * of deleted (docs/internals/protocol.md#expiry).
 */
import { type CapsuleOrAbsent, nextExpiryMs, type RegisterCapsule } from '@stormglass/core';
import { type Clock, latestMsOf } from '../ports/clock.ts';

export const isHiding = (clock: Clock): boolean => (clock.jumpedAheadMs?.() ?? 0) > 0;

/**
 * The value as a reader sees it. Its version is unchanged, so a later write replaces the hidden value like
 * any other value.
 */
export function hideExpired<Found extends CapsuleOrAbsent | undefined>(
  found: Found,
  clock: Clock,
): Found | RegisterCapsule {
  const capsule: CapsuleOrAbsent | undefined = found;
  if (typeof capsule !== 'object' || capsule.kind !== 'register') return found;
  if (nextExpiryMs(capsule) === Infinity || !isHiding(clock)) return found;
  const nowMs = latestMsOf(clock);
  const writes = capsule.writes.map((write) =>
    (write.expiresAtMs ?? Infinity) <= nowMs ? { ...write, value: null } : write,
  );
  return { ...capsule, writes };
}
