/**
 * Reads and writes the values of keys without their versions, as copies and bundles transfer them.
 */
import {
  applyMerge,
  type Capsule,
  type CapsuleKind,
  type EncodedValue,
  type Key,
  type MergeOperand,
  NO_DEPENDENCIES,
  type Precondition,
  type Result,
  utf8BytesOf,
  valueExpiryMs,
  valueOf,
} from '@stormglass/core';
import type { SpaceGateway } from '@stormglass/runtime';

export interface KeyValue {
  readonly key: Key;
  /** A register if absent. */
  readonly kind?: CapsuleKind | undefined;
  /** Encoded as by `valueOf`, so that equal values have the same string. */
  readonly value: EncodedValue;
  /** A copy expires with its original. */
  readonly expiresAtMs?: number | undefined;
}

export const bytesOfKeys = (keys: readonly KeyValue[]): number =>
  keys.reduce((sum, { key, value }) => sum + utf8BytesOf(key) + utf8BytesOf(value), 0);

/** `undefined` for a key that is absent or deleted. */
export function keyValueOf(key: Key, capsule: Capsule | undefined): KeyValue | undefined {
  const value = capsule && valueOf(capsule);
  if (capsule === undefined || value === undefined) return undefined;
  return { key, kind: capsule.kind, value, expiresAtMs: valueExpiryMs(capsule) };
}

const isLattice = ({ kind = 'register' }: KeyValue): boolean => kind !== 'register';

/** The merge that rebuilds the value; `undefined` for a register, and if the value does not fit its kind. */
function operandOf(entry: KeyValue): MergeOperand | undefined {
  const { kind } = entry;
  const value: unknown = isLattice(entry) ? JSON.parse(entry.value) : undefined;
  if (typeof value === 'number') {
    if (kind === 'counter') return { kind, add: value };
    return kind === 'max' ? { kind, max: value } : undefined;
  }
  if (Array.isArray(value))
    return kind === 'set' ? { kind, elements: value.map((one) => JSON.stringify(one)) } : undefined;
  if (kind !== 'map' || typeof value !== 'object' || value === null) return undefined;
  return { kind, fields: Object.entries(value).map(([name, one]) => [name, JSON.stringify(one)]) };
}

const ANY_STAMP = { writer: '', counter: 1, timestamp: 1, dependencies: NO_DEPENDENCIES };

/**
 * Normalizes the entry to what a read would return, such as a sorted set. `undefined` if it does not fit its
 * kind.
 */
export function normalized(entry: KeyValue): KeyValue | undefined {
  if (!isLattice(entry)) return entry;
  const operand = operandOf(entry);
  const merged = operand && applyMerge(undefined, operand, ANY_STAMP);
  return merged === undefined || 'mismatch' in merged ? undefined : keyValueOf(entry.key, merged);
}

export const IF_ABSENT = { ifNoneMatch: '*' } as const;

/**
 * Sets the key to this value. A register replaces a register in one write. Otherwise the key is deleted
 * first.
 * @param held the value to replace; if it is `undefined`, the key must be absent
 * @param isLoad whether the write starts no key trigger
 */
export async function writeValue(
  gateway: SpaceGateway,
  entry: KeyValue,
  held: KeyValue | undefined,
  isLoad = true,
): ReturnType<SpaceGateway['write']> {
  const { key, value, expiresAtMs } = entry;
  const deletes = held !== undefined && (isLattice(held) || isLattice(entry));
  const deleted: Result<unknown> | undefined = deletes
    ? await gateway.write({ key, value: null, isLoad })
    : undefined;
  if (deleted?.ok === false) return deleted;
  const precondition: Precondition | undefined =
    held === undefined || deletes ? IF_ABSENT : undefined;
  return gateway.write({
    key,
    value,
    operand: operandOf(entry),
    expiresAtMs,
    precondition,
    isLoad,
  });
}

const KEYS_AT_ONCE = 200;

/**
 * Splits items into chunks. Storage saves a chunk's writes together, and other requests can run between
 * chunks.
 */
export function* inParts<T>(items: readonly T[]): Generator<readonly T[]> {
  for (let at = 0; at < items.length; at += KEYS_AT_ONCE) yield items.slice(at, at + KEYS_AT_ONCE);
}
