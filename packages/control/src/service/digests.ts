/**
 * SHA-256 of strings, and Base64 encodings of short byte arrays.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';

export const sha256Of = (text: string): Uint8Array<ArrayBuffer> =>
  new Uint8Array(sha256(utf8ToBytes(text)));

export const base64Of = (bytes: Uint8Array): string => btoa(String.fromCodePoint(...bytes));

export const base64UrlOf = (bytes: Uint8Array): string =>
  base64Of(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** Compares in constant time, so that timing does not reveal where two digests differ. */
export const areSameDigests = (a: Uint8Array, b: Uint8Array): boolean =>
  a.reduce((differing, byte, at) => differing | (byte ^ (b[at] ?? 0)), a.length ^ b.length) === 0;
