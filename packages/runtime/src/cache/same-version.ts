/**
 * Compares by clock, since a version that arrived in two messages is two objects.
 */
import { type CapsuleOrAbsent, clocksEqual, versionOf } from '@stormglass/core';

export function isSameVersion(
  a: CapsuleOrAbsent | undefined,
  b: CapsuleOrAbsent | undefined,
): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined || a === 'absent' || b === 'absent') return false;
  return clocksEqual(versionOf(a), versionOf(b));
}
