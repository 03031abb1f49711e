/**
 * Assertions for programmer errors. An operating failure is a value (see `failure.ts`), never an assertion.
 */

class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure';
}

/** @param message pass a function on hot paths, so that the text is only built on failure */
export function assert(condition: boolean, message: string | (() => string)): asserts condition {
  if (!condition) throw new AssertionFailure(typeof message === 'string' ? message : message());
}

/** Unwraps a value that the surrounding code guarantees to be there. */
export function must<T>(value: T | undefined | null, message: string): T {
  if (value === undefined || value === null) throw new AssertionFailure(message);
  return value;
}
