/**
 * A UUID shows which run has drawn it: its first and last eight digits differ by a tag that follows from the
 * run's seed. So the repeat guard can tell a random idempotency key from the id of an invoice.
 */
import { hashOfText } from '@stormglass/core';

/** With or without hyphens. */
const UUID = /([\da-f]{8})-?[\da-f]{4}-?4[\da-f]{3}-?[\da-f]{4}-?[\da-f]{4}([\da-f]{8})/giu;

/** Eight hexadecimal digits. */
export const digitsOf = (word: number): string => (word >>> 0).toString(16).padStart(8, '0');

const xor = (a: string, b: string): string =>
  digitsOf(Number.parseInt(a, 16) ^ Number.parseInt(b, 16));

export const uuidTagOf = (seed: string): string => digitsOf(hashOfText(`uuid ${seed}`));

/** The 32 digits of a UUID. @param hex at least 24 random digits */
export const taggedDigits = (hex: string, tag: string): string =>
  hex.slice(0, 24) + xor(hex.slice(0, 8), tag);

export const hasDrawnUuid = (text: string, seed: string): boolean =>
  text.matchAll(UUID).some(([, first = '', last = '']) => xor(first, last) === uuidTagOf(seed));
