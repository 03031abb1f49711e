/**
 * Validates the options of `cloud.query` and `cloud.count`, as far as possible without the index. Functions,
 * the HTTP API and the test kit all share this check.
 */
import { fail, type Failure, type Result, succeed } from '../base/failure.ts';
import { KEY_LENGTH_MAX, KEY_PAGE_SIZE_MAX } from '../base/ids.ts';
import { isPrefix } from './key-index.ts';

export type FieldValue = string | number | boolean | null;
export type Bounds = Readonly<Partial<Record<'gt' | 'gte' | 'lt' | 'lte', string | number>>>;

export const isBounds = (condition: FieldValue | Bounds): condition is Bounds =>
  typeof condition === 'object' && condition !== null;

/** The checked options. Exactly one of `index` and `prefix` is set. */
export interface Query {
  readonly index?: string | undefined;
  readonly prefix?: string | undefined;
  readonly where: Readonly<Record<string, FieldValue | Bounds>>;
  readonly order?: 'asc' | 'desc' | undefined;
  readonly limit?: number | undefined;
  readonly cursor?: string | undefined;
}

export type QueryMethod = 'query' | 'count';

const OPTIONS = {
  query: ['index', 'prefix', 'where', 'order', 'limit', 'cursor'],
  count: ['index', 'prefix', 'where', 'limit'],
};

const SHOWN_LENGTH_MAX = 60;

/** Formats a user's value for an error message. */
export function shownValue(value: unknown): string {
  const text = JSON.stringify(value) ?? 'undefined';
  return text.length > SHOWN_LENGTH_MAX
    ? `${text.slice(0, SHOWN_LENGTH_MAX).toWellFormed()}…`
    : text;
}

/** The failure of a query that is wrong. A function gets it as a `TypeError`. */
export const invalidQuery = (detail: string): Failure => ({ type: 'invalid-request', detail });

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isBound = (value: unknown): value is string | number =>
  typeof value === 'string' || Number.isFinite(value);

function parseBounds(place: string, given: Readonly<Record<string, unknown>>): Result<Bounds> {
  const bounds: { -readonly [Name in keyof Bounds]: Bounds[Name] } = {};
  for (const [name, bound] of Object.entries(given)) {
    if (name !== 'gt' && name !== 'gte' && name !== 'lt' && name !== 'lte')
      return fail(
        invalidQuery(`${place} has ${shownValue(name)}; a range has gt, gte, lt or lte.`),
      );
    if (!isBound(bound))
      return fail(
        invalidQuery(
          `${place}.${name} is ${shownValue(bound)}; a bound must be a number or a string.`,
        ),
      );
    bounds[name] = bound;
  }
  const types = new Set(Object.values(bounds).map((bound) => typeof bound));
  if (types.size === 0)
    return fail(invalidQuery(`${place} is an empty range; give gt, gte, lt or lte.`));
  if (types.size > 1)
    return fail(
      invalidQuery(`${place} has a number and a string as bounds, so nothing could match.`),
    );
  for (const name of ['gt', 'lt'])
    if (name in bounds && `${name}e` in bounds)
      return fail(invalidQuery(`${place} has both ${name} and ${name}e; give one of them.`));
  return succeed(bounds);
}

function parseWhere(where: unknown): Result<Query['where']> {
  if (!isObject(where))
    return fail(
      invalidQuery(
        `where is ${shownValue(where)}; it must be an object, with a value or a range for ` +
          'each field.',
      ),
    );
  const conditions: [string, FieldValue | Bounds][] = [];
  for (const [field, given] of Object.entries(where)) {
    const place = `where.${field.slice(0, SHOWN_LENGTH_MAX).toWellFormed()}`;
    if (isObject(given)) {
      const bounds = parseBounds(place, given);
      if (!bounds.ok) return bounds;
      conditions.push([field, bounds.value]);
    } else if (given === null || typeof given === 'boolean' || isBound(given))
      conditions.push([field, given]);
    else
      return fail(
        invalidQuery(
          `${place} is ${shownValue(given)}; it must be a string, a number, true, false, ` +
            'null or a range.',
        ),
      );
  }
  return succeed(Object.fromEntries(conditions));
}

function parseSource(index: unknown, prefix: unknown): Result<Pick<Query, 'index' | 'prefix'>> {
  if ((index === undefined) === (prefix === undefined))
    return fail(
      invalidQuery(`Name either an index or a prefix${index === undefined ? '' : ', not both'}.`),
    );
  if (index === undefined)
    return isPrefix(prefix)
      ? succeed({ prefix })
      : fail(
          invalidQuery(
            `prefix must be a well-formed string of at most ${KEY_LENGTH_MAX} characters.`,
          ),
        );
  return isPrefix(index) && index !== ''
    ? succeed({ index })
    : fail(invalidQuery(`index is ${shownValue(index)}; it must be the name of an index.`));
}

/** @param options decoded JSON. An option that is `null` counts as absent. */
export function parseQuery(method: QueryMethod, options: unknown): Result<Query> {
  const known = OPTIONS[method];
  if (!isObject(options))
    return fail(invalidQuery(`A ${method} must be an object, { ${known.join(', ')} }.`));
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined)
    return fail(
      invalidQuery(
        `A ${method} has no option ${shownValue(unknown)}; it takes ${known.join(', ')}.`,
      ),
    );
  const [index, prefix, given = {}, order, limit, cursor] = OPTIONS.query.map(
    (name) => options[name] ?? undefined,
  );
  const source = parseSource(index, prefix);
  if (!source.ok) return source;
  const where = parseWhere(given);
  if (!where.ok) return where;
  if (order !== undefined && order !== 'asc' && order !== 'desc')
    return fail(invalidQuery(`order is ${shownValue(order)}; it must be "asc" or "desc".`));
  const limitMax = method === 'query' ? KEY_PAGE_SIZE_MAX : Number.MAX_SAFE_INTEGER;
  if (
    limit !== undefined &&
    !(typeof limit === 'number' && limit % 1 === 0 && limit >= 1 && limit <= limitMax)
  ) {
    const range = method === 'query' ? `from 1 to ${limitMax}` : 'of 1 or more';
    return fail(invalidQuery(`limit is ${shownValue(limit)}; it must be a whole number ${range}.`));
  }
  if (cursor !== undefined && typeof cursor !== 'string')
    return fail(
      invalidQuery(
        `cursor is ${shownValue(cursor)}; it must be the cursor from the previous page.`,
      ),
    );
  return succeed({ ...source.value, where: where.value, order, limit, cursor });
}

/** Like {@link parseQuery}, from JSON text. */
export function parseQueryText(method: QueryMethod, text: string): Result<Query> {
  try {
    return parseQuery(method, JSON.parse(text));
  } catch {
    return parseQuery(method, undefined);
  }
}
