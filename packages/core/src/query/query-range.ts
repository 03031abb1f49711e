/**
 * The positions that a query asks for in its index, and the cursor from which the next page continues.
 */
import { fail, type Failure, type Result, succeed } from '../base/failure.ts';
import { tagOfText } from '../lattice/etag.ts';
import { fromBase64Url, toBase64Url } from '../text/base64-url.ts';
import { isPrefix, KEY_FIELD, type KeyIndex } from './key-index.ts';
import {
  encodeField,
  INDEXED_LENGTH_MAX,
  isInRange,
  justAfter,
  PAST_FIELDS,
  type Position,
  type PositionRange,
  TAGS,
} from './position.ts';
import {
  type Bounds,
  type FieldValue,
  isBounds,
  invalidQuery,
  type Query,
  shownValue,
} from './query.ts';

export interface QueryRange extends PositionRange {
  readonly index: KeyIndex;
  readonly isDescending: boolean;
  /** A hash of the query, which identifies the cursors that belong to it. */
  readonly tag: string;
}

const valuesOf = (condition: FieldValue | Bounds): readonly FieldValue[] =>
  isBounds(condition) ? Object.values(condition) : [condition];

function rangeOfKeys({ prefix }: KeyIndex, where: Query['where']): Result<PositionRange> {
  const other = Object.keys(where).find((field) => field !== KEY_FIELD);
  if (other !== undefined)
    return fail(
      invalidQuery(
        `where has ${shownValue(other)}, but a prefix has only the field ${KEY_FIELD}. Other fields need an index.`,
      ),
    );
  const condition = where[KEY_FIELD];
  if (condition === undefined) return succeed({ prefix });
  if (!valuesOf(condition).every(isPrefix))
    return fail(
      invalidQuery(`where.${KEY_FIELD} takes well-formed strings that are no longer than a key.`),
    );
  const only = String(valuesOf(condition)[0]);
  const { gt, gte, lt, lte } = isBounds(condition)
    ? condition
    : ({ gte: only, lte: only } as Bounds);
  const [from, before] = [gte, lt].map((bound) => (bound === undefined ? bound : String(bound)));
  return succeed({
    prefix,
    from: gt === undefined ? from : justAfter(String(gt)),
    before: lte === undefined ? before : justAfter(String(lte)),
  });
}

/** A bound matches only its own type, so an open end stops where that type does. */
function rangeOfBounds(prefix: string, { gt, gte, lt, lte }: Bounds): PositionRange {
  const isOfNumbers = typeof (gt ?? gte ?? lt ?? lte) === 'number';
  const [first, next] = isOfNumbers ? [TAGS.number, TAGS.string] : [TAGS.string, TAGS.other];
  const at = (bound: string | number | undefined, suffix = ''): string | undefined =>
    bound === undefined ? undefined : encodeField(bound) + suffix;
  return {
    prefix,
    from: prefix + (at(gte) ?? at(gt, PAST_FIELDS) ?? first),
    before: prefix + (at(lt) ?? at(lte, PAST_FIELDS) ?? next),
  };
}

function findWhereError({ fields }: KeyIndex, { index, where }: Query): Failure | undefined {
  const has = (field: string): boolean => Object.hasOwn(where, field);
  const named = `the index ${shownValue(index)} has the fields ${fields.join(', ')}`;
  for (const [field, condition] of Object.entries(where)) {
    const at = fields.indexOf(field);
    if (at === -1) return invalidQuery(`where has ${shownValue(field)}, but ${named}.`);
    for (const earlier of fields.slice(0, at)) {
      if (!has(earlier))
        return invalidQuery(`where has ${field} and skips ${earlier}; ${named}, in this order.`);
      if (isBounds(where[earlier] ?? null))
        return invalidQuery(
          `where has a range for ${earlier}, so it cannot have ${field}; ${named}, in this order.`,
        );
    }
    if (
      valuesOf(condition).some(
        (value) => typeof value === 'string' && value.length >= INDEXED_LENGTH_MAX,
      )
    )
      return invalidQuery(
        `where.${field} is too long: an index stores the first ${INDEXED_LENGTH_MAX} ` +
          'characters of a string, and a string in a query must be shorter.',
      );
  }
  return undefined;
}

function rangeOfFields(index: KeyIndex, query: Query): Result<PositionRange> {
  const failure = findWhereError(index, query);
  if (failure !== undefined) return fail(failure);
  let prefix = '';
  for (const field of index.fields.slice(0, Object.keys(query.where).length)) {
    const condition = query.where[field] ?? null;
    if (isBounds(condition)) return succeed(rangeOfBounds(prefix, condition));
    prefix += encodeField(condition);
  }
  return succeed({ prefix });
}

export const cursorOf = ({ tag }: QueryRange, last: Position): string => toBase64Url(tag + last);

/** The position of the last row of the previous page. `undefined` if the cursor belongs to another query. */
export function positionOfCursor({ tag }: QueryRange, cursor: string): Position | undefined {
  const text = fromBase64Url(cursor) ?? '';
  return text.startsWith(tag) ? text.slice(tag.length) : undefined;
}

/** The part of a range that follows a position, in the query's order. */
export const rangeBehind = (range: QueryRange, position: Position): QueryRange =>
  range.isDescending ? { ...range, before: position } : { ...range, from: justAfter(position) };

/** The part of a range up to and including a position. Without a position, the whole range. */
export function rangeUpTo(range: QueryRange, position: Position | undefined): QueryRange {
  if (position === undefined) return range;
  return range.isDescending
    ? { ...range, from: position }
    : { ...range, before: justAfter(position) };
}

/** The positions that are left after the query's cursor. */
export function rangeOfQuery(index: KeyIndex, query: Query): Result<QueryRange> {
  const whole =
    index.fields.length === 0 ? rangeOfKeys(index, query.where) : rangeOfFields(index, query);
  if (!whole.ok) return whole;
  const isDescending = query.order === 'desc';
  const tag = tagOfText(
    JSON.stringify([query.index, index.prefix, index.fields, whole.value, isDescending]),
  );
  const range = { ...whole.value, index, isDescending, tag };
  if (query.cursor === undefined) return succeed(range);
  const last = positionOfCursor(range, query.cursor);
  return last !== undefined && isInRange(range, last)
    ? succeed(rangeBehind(range, last))
    : fail(
        invalidQuery(
          'cursor is not from a page of this query. Keep index, prefix, where and order as they were.',
        ),
      );
}
