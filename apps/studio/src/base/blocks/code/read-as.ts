/** Reads a field as a number, as a count or as lines. */
import type { Reading } from '../../document/form-values.ts';
import { fieldError } from './field-error.ts';

export function readAs(value: unknown, as: Reading['as'], name: string): unknown {
  if (as === undefined) return value;
  if (as === 'number') {
    const number = numberOf(value);
    if (number === undefined) throw fieldError(name, `is ${shortText(value)}, which is no number`);
    return number;
  }
  if (typeof value !== 'object' || value === null)
    throw fieldError(name, `is ${shortText(value)}, which is no list`);
  const lines = Object.entries(value).map(([row, one]) => {
    const text = typeof one === 'string' ? one : JSON.stringify(one);
    return Array.isArray(value) ? text : `${row}: ${text}`;
  });
  return as === 'count' ? lines.length : lines.join('\n');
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
