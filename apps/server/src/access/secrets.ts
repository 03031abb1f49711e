/**
 * Codes and long secrets: how they are made, read from what people type, and compared.
 */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { CODE_WORDS } from './code-words.ts';

const LINK_PREFIX = 'link-';
const LINK_BYTES = 16;
const ID_BYTES = 6;
const TYPED_LENGTH_MAX = 2_000;

export const newId = (): string => randomBytes(ID_BYTES).toString('hex');

/** Whether {@link newId} made the id. The ids of owners are longer. */
export const isShortId = (id: string): boolean => id.length === 2 * ID_BYTES;

export const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();

/** Compares digests in constant time, which also hides the secret's length. */
export const isSameSecret = (a: string, b: string): boolean =>
  timingSafeEqual(digestOf(a), digestOf(b));

export function codeOf(seed: Buffer): string {
  const word = CODE_WORDS[seed.readUInt32BE(0) % CODE_WORDS.length];
  return `${word}-${String(seed.readUInt32BE(4) % 10_000).padStart(4, '0')}`;
}

/** Hexadecimal, because terminals and mail programs cut punctuation off the end of a link. */
export const linkSecretOf = (seed: Buffer = randomBytes(LINK_BYTES)): string =>
  LINK_PREFIX + seed.toString('hex', 0, LINK_BYTES);

export const isLinkSecret = (secret: string): boolean => secret.startsWith(LINK_PREFIX);
export const isCode = (secret: string): boolean => /^[A-Z]{4}-\d{4}$/u.test(secret);

export const joinLink = (origin: string, secret: string): string => `${origin}/join#${secret}`;

/** Accepts a whole link, and a code in any case, with any separators, and with O for 0 or I and l for 1. */
export function readSecret(typed: string): string {
  const secret = typed
    .slice(typed.lastIndexOf('#') + 1)
    .slice(0, TYPED_LENGTH_MAX)
    .trim();
  const plain = secret
    .normalize('NFKC')
    .toUpperCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, '');
  const word = plain.slice(0, 4).replaceAll('0', 'O').replaceAll('1', 'I');
  const digits = plain.slice(4).replaceAll('O', '0').replaceAll(/[IL]/gu, '1');
  const code = `${word}-${digits}`;
  return isCode(code) ? code : secret;
}
