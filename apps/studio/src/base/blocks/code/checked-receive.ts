/** The node `request`, with which a drawn endpoint begins. */
import { runNameOf } from '@stormglass/core';
import type { RequestNeeds } from '../../document/request-needs.ts';
import { fieldError } from './field-error.ts';
import { parseWithLongIds } from './long-ids.ts';

interface Received {
  readonly body?: unknown;
  readonly text?: unknown;
  readonly query?: object;
  readonly params?: object;
  readonly headers?: object;
}

// The fields of the body, or without one those of the query, and the parameters of the path.
// It fails if the request lacks a field that its form names, so no block runs.
export default (request: Received, form: unknown = {}): unknown => {
  const { needs = [], needsValues = [], needsParts = [], runName }: RequestNeeds = Object(form);
  const { query, params } = request;
  const body = bodyWithLongIds(request);
  const given = body ?? query ?? {};
  const isObject = Object.getPrototypeOf(given) === Object.prototype;
  const fields = isObject ? { ...given, ...params } : given;
  const headers = Object.fromEntries(
    Object.entries(request.headers ?? {}).map(([name, value]) => [name.toLowerCase(), value]),
  );
  const whole = { ...request, body, headers };
  for (const names of needs) if (valueAt(fields, names) === undefined) throw refusalOf(names);
  for (const names of needsValues) if (valueAt(fields, names) === null) throw refusalOf(names);
  for (const names of needsParts) if (valueAt(whole, names) === undefined) throw refusalOf(names);
  if (runName === undefined) return fields;
  const name = valueAt(whole, runName) ?? '';
  const shown = runName.slice(runName.length > 1 && runName[0] === 'body' ? 1 : 0);
  if (name === '') throw refusalOf(shown);
  if (runNameOf(name) !== undefined) return fields;
  throw refusalOf(shown, 'cannot be the name of a run', 'unfit-in-request');
};

// The server keeps a long id as a number if that happens to print the same digits. Here all are strings.
function bodyWithLongIds({ body, text }: Received): unknown {
  if (!hasLongNumber(body)) return body;
  try {
    // Only the text shows whether a number had an exponent. A retry may have changed the body alone.
    const sent = parseWithLongIds(String(text).trim());
    if (JSON.stringify(sent, inDigits) === JSON.stringify(body, inDigits)) return sent;
  } catch {
    // A call through the API has no text.
  }
  return withLongIds(body);
}

// Writes a long number as all of its digits, so that 1e23 equals the same id as a string.
const inDigits = (_name: string, value: unknown): unknown =>
  typeof value === 'number' && hasLongNumber(value)
    ? value.toLocaleString('en', { useGrouping: false })
    : value;

const isNested = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !(value instanceof Uint8Array);

function hasLongNumber(value: unknown): boolean {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER;
  return isNested(value) && Object.values(value).some(hasLongNumber);
}

function withLongIds(value: unknown): unknown {
  if (typeof value === 'number') return parseWithLongIds(String(value));
  if (Array.isArray(value)) return value.map(withLongIds);
  if (!isNested(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [name, withLongIds(member)]),
  );
}

function valueAt(whole: unknown, names: readonly string[]): unknown {
  return names.reduce(
    (holder, one) => Object.getOwnPropertyDescriptor(holder ?? {}, one)?.value,
    whole,
  );
}

// The code of the error's cause makes the endpoint answer 400.
function refusalOf(names: readonly string[], fault = 'is missing', code = 'missing-in-request') {
  const error = fieldError(names.join('.'), fault);
  Object.assign(Object(error.cause), { code });
  return error;
}
