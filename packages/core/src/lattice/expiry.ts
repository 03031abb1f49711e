/**
 * Writes that expire, and the tombstone with which the key's owner replaces them
 * (docs/internals/protocol.md#expiry).
 */
import { joinAllDependencies } from '../clock/dependencies.ts';
import { nextTimestamp } from '../clock/hybrid-clock.ts';
import { countOf } from '../clock/vector-clock.ts';
import { siblingsOf, versionOf } from './capsule-view.ts';
import {
  type Capsule,
  type CapsuleOrAbsent,
  EXPIRY_WRITER,
  type RegisterWrite,
} from './capsule.ts';
import { clockOfWrites, isExpiry, registerOf } from './register-capsule.ts';

/** Fifty years, so that a time such as `Date.now() + 1000` is refused as a duration. */
export const TTL_MS_MAX = 50 * 365 * 24 * 60 * 60 * 1_000;

/** Rounded up, so that no write expires early. */
export const expiryAfter = (wallMs: number, ttlMs: number | undefined): number | undefined =>
  ttlMs === undefined ? undefined : Math.ceil(wallMs) + ttlMs;

/** When the first of the key's writes expires; `Infinity` if none does. */
export function nextExpiryMs(found: CapsuleOrAbsent | undefined): number {
  let first = Infinity;
  if (found === undefined || found === 'absent' || found.kind !== 'register') return first;
  for (const { expiresAtMs = Infinity } of found.writes) first = Math.min(first, expiresAtMs);
  return first;
}

/** When the value that a `get` returns expires. A sibling may outlive it. */
export const valueExpiryMs = (capsule: Capsule): number | undefined =>
  siblingsOf(capsule)[0]?.expiresAtMs;

const isDue = ({ expiresAtMs = Infinity }: RegisterWrite, nowMs: number): boolean =>
  expiresAtMs <= nowMs;

/** Whether all of the key's values have expired, but its owner has not deleted them yet. */
export const isOverdue = (capsule: Capsule, nowMs: number): boolean =>
  nextExpiryMs(capsule) <= nowMs && siblingsOf(capsule).every((write) => isDue(write, nowMs));

/**
 * The tombstone for the writes that have expired; `undefined` if none has. Its context is exactly their
 * clock, so it replaces only those writes and what they had replaced. Any other write survives, however late
 * it arrives. An LWW tombstone could not guarantee this, because the timestamp just above the expired write's
 * might already be in use.
 * @param held the key's state at its owner, including pending writes. Only the owner may issue the next dot.
 */
export function expiryTombstone(held: Capsule, nowMs: number): Capsule | undefined {
  if (held.kind !== 'register' || nextExpiryMs(held) > nowMs) return undefined;
  // A dot implies its writer's earlier dots, so the tombstones of earlier expiries are replaced too.
  const replaced = held.writes.filter((write) => isDue(write, nowMs) || isExpiry(write));
  return registerOf({
    writer: EXPIRY_WRITER,
    // Derive the count from the time, so that it is not reused after a restart has dropped the tombstone.
    counter: nextTimestamp(countOf(versionOf(held), EXPIRY_WRITER), nowMs),
    // Use the newest replaced timestamp, so that a writer that sees the tombstone stamps above all those
    // writes.
    timestamp: replaced[0]?.timestamp ?? 0,
    context: clockOfWrites(replaced),
    dependencies: joinAllDependencies(replaced.map(({ dependencies }) => dependencies)),
    value: null,
  });
}
