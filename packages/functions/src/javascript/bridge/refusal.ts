/**
 * Errors that the platform throws into user code. Their `code` is the problem type, which becomes the
 * call's failure type if the error is not caught. User code cannot forge one.
 */
import { defineProperty, ErrorConstructor, privateTable } from './primordials.ts';

const types = privateTable<string>();

function define(target: object, property: string, value: unknown): void {
  // No prototype: user code could add `get` to `Object.prototype`.
  defineProperty(target, property, {
    __proto__: null,
    value,
    writable: true,
    configurable: true,
    enumerable: false,
  } as PropertyDescriptor);
}

/** Gives an error a message and a `code`. Uncaught, it fails the call like any error of the function. */
export function withCode(error: Error, code: string, message: string): Error {
  define(error, 'message', message);
  define(error, 'code', code);
  return error;
}

/** Makes an error that was created earlier look like the one that an invoked function has thrown. */
export function asThrown(error: Error, name: string, message: string, code?: string): Error {
  define(error, 'name', name);
  define(error, 'message', message);
  if (code !== undefined) define(error, 'code', code);
  return error;
}

/** Fills in an error created earlier, so that its stack shows where the request was made. */
export function asRefusal(error: Error, type: string, detail: string): Error {
  types.set(error, type);
  return withCode(error, type, detail);
}

export function refusal(type: string, detail: string): Error {
  return asRefusal(new ErrorConstructor(detail), type, detail);
}

/** The problem's type when the platform made this error. */
export function refusalType(thrown: unknown): string | undefined {
  return types.get(thrown);
}
