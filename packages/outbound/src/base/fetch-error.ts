/**
 * Ends a request inside the sender. The message reaches the function, and so must have no secret's value.
 */
import type { FetchErrorCode } from '@stormglass/runtime';

export class FetchError extends Error {
  override readonly name = 'FetchError';
  readonly code: FetchErrorCode;

  constructor(code: FetchErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

export const tooLarge = (what: string, bytesMax: number): FetchError =>
  new FetchError('fetch-failed', `${what} is larger than ${bytesMax / 2 ** 20} MB.`);
