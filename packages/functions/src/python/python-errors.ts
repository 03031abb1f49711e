/**
 * Reads the error that a Python instance describes (stormglass/tracebacks.py). The function could have
 * written any of it, so it is held to the limits of a JavaScript function's error.
 */
import type { ThrownError } from '@stormglass/core';
import { shorten, TEXT_LENGTH_MAX } from '../javascript/bridge/inspect.ts';
import { ERRORS_MAX, NAME_LENGTH_MAX, STACK_LENGTH_MAX } from '../javascript/bridge/thrown.ts';

const textOf = (value: unknown, length: number): string =>
  typeof value === 'string' ? shorten(value, length) : '';

const isPlace = (value: unknown): value is number =>
  Number.isSafeInteger(value) && Number(value) > 0;

export function thrownOf(raw: unknown, left = { errors: ERRORS_MAX }): ThrownError {
  left.errors -= 1;
  const fields: Readonly<Record<string, unknown>> = Object(raw);
  const { name, message, stack, line, column, file, code } = fields;
  const inner = (all: unknown): ThrownError[] =>
    Array.isArray(all)
      ? all.flatMap((one) => (one && left.errors > 0 ? thrownOf(one, left) : []))
      : [];
  const errors = inner(fields['errors']);
  const [cause] = inner([fields['cause']]);
  const stacks = [
    textOf(stack, STACK_LENGTH_MAX),
    ...errors.map((error, index) => `[${index}] ${error.stack}`),
    ...(cause === undefined ? [] : [`Caused by ${cause.stack}`]),
  ];
  return {
    name: textOf(name, NAME_LENGTH_MAX) || 'Exception',
    message: textOf(message, TEXT_LENGTH_MAX),
    stack: stacks.join('\n'),
    ...(isPlace(line) && { line }),
    ...(isPlace(column) && { column }),
    ...(typeof file === 'string' && { file: shorten(file, TEXT_LENGTH_MAX) }),
    ...(typeof code === 'string' && { code: shorten(code, NAME_LENGTH_MAX) }),
    ...(cause !== undefined && { cause }),
    ...(errors.length > 0 && { errors }),
  };
}
