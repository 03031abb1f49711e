/**
 * Builds problem documents (RFC 9457) from failures and schema errors.
 */
import { type Problem, problemFor } from '@stormglass/contract';
import { shown } from '@stormglass/control';
import { adviceOnRemovedField } from '@stormglass/migrations';
import type * as z from 'zod';

export { HELP_PATH, problemFor, problemOf } from '@stormglass/contract';

function valueAt(root: unknown, path: readonly PropertyKey[]): unknown {
  let value = root;
  for (const step of path) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, step))
      return undefined;
    value = Object.getOwnPropertyDescriptor(value, step)?.value;
  }
  return value;
}

const STEP_LENGTH_MAX = 200;

/** JSON pointer (RFC 6901). */
export const pointer = (path: readonly PropertyKey[]): string =>
  path
    .map(
      (step) =>
        `/${String(step).slice(0, STEP_LENGTH_MAX).replaceAll('~', '~0').replaceAll('/', '~1')}`,
    )
    .join('');

export const FIELDS_NAMED_MAX = 20;

interface FieldProblem {
  readonly field: string;
  readonly message: string;
}

const KILOBYTE = 1024;

/** The size of a string or an array that is too long, and its limit, unless the schema has its own words. */
function excessOf(issue: z.core.$ZodIssue, value: unknown): string | undefined {
  if (issue.code !== 'too_big' || !issue.message.startsWith('Too big')) return undefined;
  // A query's numbers and lists arrive as text, and their limits are not on that text.
  if (issue.origin !== (Array.isArray(value) ? 'array' : typeof value)) return undefined;
  if (typeof value !== 'string' && !Array.isArray(value)) return undefined;
  const limit = Number(issue.maximum);
  const unit = typeof value === 'string' ? 'characters' : 'items';
  // The limit counts characters, which only in ASCII are bytes.
  const isAscii = typeof value === 'string' && Buffer.byteLength(value) === value.length;
  return isAscii && limit >= 64 * KILOBYTE && limit % KILOBYTE === 0
    ? `has ${Math.ceil(value.length / KILOBYTE).toLocaleString('en')} KB, and the limit is ${(limit / KILOBYTE).toLocaleString('en')} KB`
    : `has ${value.length.toLocaleString('en')} ${unit}, and the limit is ${limit.toLocaleString('en')}`;
}

function fieldProblems(
  issue: z.core.$ZodIssue,
  input: unknown,
  isSecret: boolean,
): readonly FieldProblem[] {
  if (issue.code === 'unrecognized_keys') {
    // A schema may explain a field that it knows of and refuses.
    const isExplained = !issue.message.startsWith('Unrecognized key');
    const message = isExplained ? issue.message : 'there is no such field';
    if (isSecret) return [{ field: pointer(issue.path), message: 'has an unknown field' }];
    return issue.keys.slice(0, FIELDS_NAMED_MAX).map((key) => ({
      field: pointer([...issue.path, key]),
      message: adviceOnRemovedField(key) ?? message,
    }));
  }
  const excess = isSecret ? undefined : excessOf(issue, valueAt(input, issue.path));
  if (excess !== undefined) return [{ field: pointer(issue.path), message: excess }];
  const expected = issue.message
    .replace(/^Invalid (?:input|option|string|key in record): /u, '')
    .replace(/, received .*$/u, '')
    .replace(/^expected record$/u, 'expected object')
    .replace(/^expected nonoptional$/u, 'expected a value');
  const message = isSecret ? expected : `${expected}, got ${shown(valueAt(input, issue.path))}`;
  return [{ field: pointer(issue.path), message }];
}

/**
 * An `invalid-request` problem that lists each wrong field with the expected and the received value.
 * @param isSecret leaves out what was received
 */
export function schemaProblem(
  error: z.ZodError,
  input: unknown,
  where: string,
  isSecret = false,
): Problem {
  const errors = error.issues
    .slice(0, FIELDS_NAMED_MAX)
    .flatMap((issue) => fieldProblems(issue, input, isSecret))
    .slice(0, FIELDS_NAMED_MAX);
  const [first] = errors;
  const place = first === undefined || first.field === '' ? `the ${where}` : first.field.slice(1);
  const more = errors.length > 1 ? ` (and ${errors.length - 1} more, see errors)` : '';
  const wrong =
    input === undefined
      ? `${place} is missing: the ${where} is empty`
      : `${place}: ${first?.message ?? 'does not fit'}${more}`;
  return problemFor('invalid-request', `${wrong}. Correct it and send the request again.`, {
    errors,
  });
}
