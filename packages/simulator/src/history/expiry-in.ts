/**
 * No message carries an expiry to storage, so its tombstone is recorded where it is first seen.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  EXPIRY_WRITER,
  partOf,
  registerOf,
} from '@stormglass/core';

/** The tombstone of an expiry in this state of a key, as a capsule of its own. */
export function expiryIn(found: CapsuleOrAbsent): Capsule | undefined {
  const register = found === 'absent' ? undefined : partOf(found, 'register');
  if (register?.kind !== 'register') return undefined;
  const tombstone = register.writes.find(({ writer }) => writer === EXPIRY_WRITER);
  return tombstone && registerOf(tombstone);
}
