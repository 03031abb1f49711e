/**
 * Ids and secrets, drawn from the `Random` port.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Random } from '@stormglass/runtime';
import { base64UrlOf } from './digests.ts';

const randomBytes = (random: Random, count: number): Uint8Array =>
  Uint8Array.from({ length: count }, () => Math.floor(random.next() * 256));

export const randomHex = (random: Random, bytes: number): string =>
  bytesToHex(randomBytes(random, bytes));

export const randomBase64Url = (random: Random, bytes: number): string =>
  base64UrlOf(randomBytes(random, bytes));
