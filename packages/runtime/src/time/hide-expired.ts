/**
 * While a jump of the clock has not lasted, values that it has ended are hidden, and not deleted
 * (docs/internals/protocol.md#expiry).
 */
import { type CapsuleOrAbsent, nextExpiryMs, type RegisterCapsule } from '@stormglass/core';
import { type Clock, latestMsOf } from '../ports/clock.ts';

export const isHiding = (clock: Clock): boolean => (clock.jumpedAheadMs?.() ?? 0) > 0;

/**
 * The value as a reader sees it. The version stays, so a write that follows replaces the hidden value like
 * any other.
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
