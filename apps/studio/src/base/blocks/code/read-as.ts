/** Reads a field as a number, or a list as its count, lines, sum, smallest or largest. */
import type { Reading } from '../../document/form-values.ts';
import { fieldError } from './field-error.ts';

// An empty list has no smallest and no largest, so those are undefined.
export function readAs(
  value: unknown,
  { as, of }: Pick<Reading, 'as' | 'of'>,
  name: string,
): unknown {
  if (as === undefined) return value;
  if (as === 'number') {
    const number = numberOf(value);
    if (number === undefined) throw fieldError(name, `is ${shortText(value)}, which is no number`);
    return number;
  }
  const takesObject = as === 'count' || as === 'lines';
  if (typeof value !== 'object' || value === null || !(takesObject || Array.isArray(value)))
    throw fieldError(name, `is ${shortText(value)}, which is no list`);
  if (as === 'count') return Object.keys(value).length;
  const rows = Object.entries(value).map(([row, item], at) => {
    const member = memberAt(item, of ?? []);
    if (member === undefined) throw fieldError(name, `has no ${of?.join('.')} in item ${at + 1}`);
    return { row, member };
  });
  if (as === 'lines') {
    const lines = rows.map(({ row, member }) => {
      const text = typeof member === 'string' ? member : JSON.stringify(member);
      return Array.isArray(value) ? text : `${row}: ${text}`;
    });
    return lines.join('\n');
  }
  const numbers = rows.map(({ member }, at) => {
    const number = numberOf(member);
    if (number !== undefined) return number;
    throw fieldError(name, `has ${shortText(member)} in item ${at + 1}, which is no number`);
  });
  if (as === 'sum') return numbers.reduce((sum, number) => added(sum, number), 0);
  return numbers.toSorted((a, b) => a - b).at(as === 'smallest' ? 0 : -1);
}

export const memberAt = (whole: unknown, names: readonly string[]): unknown =>
  names.reduce((holder, name) => Object.getOwnPropertyDescriptor(holder ?? {}, name)?.value, whole);

// As people add amounts: 59.99 and -50 give 9.99, and not 9.990000000000002.
export function added(first: number, other: number): number {
  const places = [first, other].map((number) => {
    const [digits = '', exponent = '0'] = String(number).split('e');
    return (digits.split('.')[1] ?? '').length - Number(exponent);
  });
  return Math.max(...places) > 100
    ? first + other
    : Number((first + other).toFixed(Math.max(0, ...places)));
}

// A text counts if it spells a number that needs no rounding, as the values of a form or a query do.
export function numberOf(value: unknown): number | undefined {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string' || !/^\s*[+-]?(?:\d+\.?\d*|\.\d+)\s*$/u.test(value))
    return undefined;
  return Math.abs(Number(value)) <= Number.MAX_SAFE_INTEGER ? Number(value) : undefined;
}

export const shortText = (value: unknown): string =>
  JSON.stringify(value).replace(/^(.{40}).+/su, '$1…');
