/**
 * A key's *position* in an index is a well-formed string that sorts in index order. It consists of the
 * encoded fields, a colon and the key. Positions are stored, so this encoding must never change.
 */
import type { EncodedValue, Key } from '../base/ids.ts';
import { hasValue, valueOf } from '../lattice/capsule-view.ts';
import type { Capsule, CapsuleOrAbsent } from '../lattice/capsule.ts';
import { firstNamesOf, ownMemberOf, valueAtSteps } from '../text/value-path.ts';
import { type KeyIndex, VALUE_FIELD } from './key-index.ts';

export type Position = string;

/** The positions with this prefix, from `from` (inclusive) to `before` (exclusive). */
export interface PositionRange {
  readonly prefix: string;
  readonly from?: Position | undefined;
  readonly before?: Position | undefined;
}

export const isInRange = (
  { prefix, from = '', before }: PositionRange,
  position: Position | undefined,
): boolean =>
  position !== undefined &&
  position.startsWith(prefix) &&
  position >= from &&
  (before === undefined || position < before);

/** The smallest string that is greater than `position`. */
export const justAfter = (position: Position): Position => `${position}\0`;

/** An index compares strings by this many characters. */
export const INDEXED_LENGTH_MAX = 200;

/** The first character of an encoded field. */
export const TAGS = { null: '1', false: '2', true: '3', number: '4', string: '5', other: '6' };

/**
 * Sorts after the colon and every tag, so it is an upper bound for all positions that begin with given
 * fields.
 */
export const PAST_FIELDS = '~';

const NUMBER_BYTES = new DataView(new ArrayBuffer(8));
const SIGN = 0x80_00_00_00;
const hex = (number: number, digits: number): string => number.toString(16).padStart(digits, '0');

/**
 * The bits of a double sort like its value if we flip the sign bit of a positive number, and all bits of a
 * negative number.
 */
function encodeNumber(number: number): string {
  NUMBER_BYTES.setFloat64(0, number === 0 ? 0 : number);
  const [high, low] = [NUMBER_BYTES.getUint32(0), NUMBER_BYTES.getUint32(4)];
  return number < 0 ? hex(~high >>> 0, 8) + hex(~low >>> 0, 8) : hex(high + SIGN, 8) + hex(low, 8);
}

/**
 * Matches code units that could be mistaken for the string terminator, or could be half of a surrogate pair.
 */
const ESCAPED = /[^ -\uD7FE]/g;

function escaped(unit: string): string {
  const code = unit.charCodeAt(0);
  if (code <= 1) return `\u0001${code}`;
  return unit < ' ' ? unit : `\uD7FF${hex(code, 4)}`;
}

/** The encoding is prefix-free: no result is a prefix of another. */
export function encodeField(value: unknown): string {
  if (value === null || value === undefined) return TAGS.null;
  if (typeof value === 'boolean') return value ? TAGS.true : TAGS.false;
  if (typeof value === 'number') return TAGS.number + encodeNumber(value);
  if (typeof value !== 'string') return TAGS.other;
  return `${TAGS.string}${value.slice(0, INDEXED_LENGTH_MAX).replaceAll(ESCAPED, escaped)}\0`;
}

/**
 * Ignores an array's `length`, because `decodedFor` leaves out a set's elements unless a field refers to one.
 */
const indexedMemberOf = (holder: unknown, name: string): unknown =>
  name === 'length' && Array.isArray(holder) ? undefined : ownMemberOf(holder, name);

/** The part of a decoded value that a field of an index names; `null` if it is missing. */
export function fieldOf(value: unknown, field: string, readsBrackets = true): unknown {
  if (field === VALUE_FIELD) return value;
  const steps = field.split('.');
  const found = readsBrackets
    ? valueAtSteps(value, steps, indexedMemberOf)
    : steps.reduce(indexedMemberOf, value);
  return found ?? null;
}

/** @param value decoded */
function positionOfDecoded(
  { fields, readsBrackets }: KeyIndex,
  key: Key,
  value: unknown,
): Position {
  let encoded = '';
  for (const field of fields) encoded += encodeField(fieldOf(value, field, readsBrackets === true));
  return `${encoded}:${key}`;
}

/**
 * `undefined` for a key that has no value, or is not under the index's prefix. Keys have local names here.
 */
export function positionOfValue(
  index: KeyIndex,
  key: Key,
  value: EncodedValue | undefined,
): Position | undefined {
  if (value === undefined || !key.startsWith(index.prefix)) return undefined;
  return index.fields.length === 0 ? key : positionOfDecoded(index, key, JSON.parse(value));
}

/**
 * Decodes only as much of the value as the indexes need, so that a merge into a large set or map stays cheap.
 */
function decodedFor(indexes: readonly KeyIndex[], capsule: Capsule): unknown {
  if (capsule.kind !== 'set' && capsule.kind !== 'map')
    return JSON.parse(valueOf(capsule) ?? 'null');
  const names = indexes.flatMap(({ fields }) => fields.flatMap(firstNamesOf));
  if (capsule.kind === 'set')
    return names.some((name) => /^\d+$/u.test(name)) ? JSON.parse(valueOf(capsule) ?? '[]') : [];
  return Object.fromEntries(
    [...new Set(names)].flatMap((name) => {
      const text = capsule.fields.get(name)?.value;
      return text === undefined || text === null ? [] : [[name, JSON.parse(text)]];
    }),
  );
}

/** The key's position in each of these indexes, which all cover it. Empty if it has no value. */
export function positionsOf(
  indexes: readonly KeyIndex[],
  key: Key,
  found: CapsuleOrAbsent | undefined,
): readonly Position[] {
  if (found === undefined || found === 'absent' || !hasValue(found)) return [];
  const value = indexes.some(({ fields }) => fields.length > 0) ? decodedFor(indexes, found) : null;
  return indexes.map((index) =>
    index.fields.length === 0 ? key : positionOfDecoded(index, key, value),
  );
}

/** Like {@link positionOfValue}, for the value that a plain `get` returns. */
export const positionOf = (
  index: KeyIndex,
  key: Key,
  found: CapsuleOrAbsent | undefined,
): Position | undefined =>
  key.startsWith(index.prefix) ? positionsOf([index], key, found)[0] : undefined;

const FIELDS = /^(?:[1236]|4[\da-f]{16}|5[^\0]*\0)*:/u;

/** The key of a position in an index that has fields. */
export const keyOfEntry = (position: Position): Key => position.replace(FIELDS, '');

export const keyOfPosition = ({ fields }: KeyIndex, position: Position): Key =>
  fields.length === 0 ? position : keyOfEntry(position);
