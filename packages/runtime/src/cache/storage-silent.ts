/**
 * The failure of a read or write whose fetch from storage timed out.
 */
import type { Failure, Key } from '@stormglass/core';
import { STORE_TIMEOUT_MS } from '../limits.ts';

export const storageTimeout = (key: Key): Failure => ({
  type: 'unavailable',
  key,
  detail:
    `Storage did not answer for the key ${JSON.stringify(key)} within ${STORE_TIMEOUT_MS} ms. ` +
    'Try again.',
});
