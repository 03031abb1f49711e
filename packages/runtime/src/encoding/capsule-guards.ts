/**
 * Hand-written type guards for core's clocks and registers. Message and record schemas use them on hot
 * paths, because a guard neither copies its input nor pays for a generic schema.
 */
import type { Capsule, Dependencies, RegisterWrite, VectorClock } from '@stormglass/core';

export function isVectorClock(value: unknown): value is VectorClock {
  if (!(value instanceof Map)) return false;
  for (const [writer, count] of value) {
    if (typeof writer !== 'string' || !Number.isFinite(count)) return false;
  }
  return true;
}

export function isDependencies(value: unknown): value is Dependencies {
  if (!(value instanceof Map)) return false;
  for (const [key, clock] of value) {
    if (typeof key !== 'string' || !isVectorClock(clock)) return false;
  }
  return true;
}

export function isTextSet(value: unknown): value is ReadonlySet<string> {
  if (!(value instanceof Set)) return false;
  for (const element of value) if (typeof element !== 'string') return false;
  return true;
}

/** Whether the value is a time that both a `Date` and an entry of the expiry index can represent. */
export const isExpiryTime = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < 1e15;

function isRegisterWrite(written: unknown): written is RegisterWrite {
  if (typeof written !== 'object' || written === null) return false;
  const {
    writer,
    timestamp,
    counter,
    context,
    dependencies: depends,
    value,
    expiresAtMs,
    ...more
  }: Partial<Record<keyof RegisterWrite, unknown>> = written;
  return (
    typeof writer === 'string' &&
    Number.isFinite(timestamp) &&
    (counter === undefined || Number.isFinite(counter)) &&
    isVectorClock(context) &&
    isDependencies(depends) &&
    (value === null || typeof value === 'string') &&
    (expiresAtMs === undefined || isExpiryTime(expiresAtMs)) &&
    Object.keys(more).length === 0
  );
}

/**
 * A fast check for the common case: a register without tombstones or extra fields. A session may write ten
 * thousand registers, and a schema takes ten times as long.
 */
export function isPlainRegister(value: unknown): value is Capsule {
  if (typeof value !== 'object' || value === null) return false;
  const { kind, writes, ...more }: { readonly kind?: unknown; readonly writes?: unknown } = value;
  const isRegister = kind === 'register' && Array.isArray(writes) && Object.keys(more).length === 0;
  return isRegister && writes.every(isRegisterWrite);
}
