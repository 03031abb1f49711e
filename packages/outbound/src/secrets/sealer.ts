/**
 * Encrypts a credential in its place within a text, for a record that a retry or a wait needs. Equal values
 * get equal marks, so that records can still be compared.
 */
import { createCipheriv, createDecipheriv, createHmac, hkdfSync } from 'node:crypto';
import { orUndefined, replaceSealed, sealedMarkOf } from '@stormglass/core';

const ALGORITHM = 'aes-256-gcm';
const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** Escapes stay outside the marks, so a mark means the same however often its text is quoted as JSON. */
const PIECE = /\\+(?:u[\da-f]{4}|[^\\])?|(?<plain>[^\\"]+)/giu;

export class Sealer {
  readonly #secretsOf: () => readonly string[];
  #keys: readonly Buffer[] | undefined;

  /** @param secretsOf the first encrypts, and any of them decrypts */
  constructor(secretsOf: () => readonly string[]) {
    this.#secretsOf = secretsOf;
  }

  readonly seal = (value: string): string =>
    value.replaceAll(PIECE, (piece, plain?: string) =>
      plain === undefined || !plain.isWellFormed() ? piece : this.#markOf(plain),
    );

  /** Leaves a mark whose key is gone. */
  readonly unseal = (text: string): string =>
    replaceSealed(text, (ciphertext) => this.#open(ciphertext) ?? sealedMarkOf(ciphertext));

  #allKeys(): readonly Buffer[] {
    this.#keys ??= this.#secretsOf().map((secret) =>
      Buffer.from(hkdfSync('sha256', secret, '', 'credentials', 2 * KEY_BYTES)),
    );
    return this.#keys;
  }

  #markOf(value: string): string {
    const [key = Buffer.alloc(0)] = this.#allKeys();
    const digest = createHmac('sha256', key.subarray(KEY_BYTES)).update(value).digest();
    const nonce = digest.subarray(0, NONCE_BYTES);
    const cipher = createCipheriv(ALGORITHM, key.subarray(0, KEY_BYTES), nonce);
    const encrypted = [cipher.update(value, 'utf8'), cipher.final()];
    return sealedMarkOf(
      Buffer.concat([nonce, cipher.getAuthTag(), ...encrypted]).toString('base64url'),
    );
  }

  #open(ciphertext: string): string | undefined {
    const bytes = Buffer.from(ciphertext, 'base64url');
    const openWith = (key: Buffer): string => {
      const nonce = bytes.subarray(0, NONCE_BYTES);
      const decipher = createDecipheriv(ALGORITHM, key.subarray(0, KEY_BYTES), nonce);
      decipher.setAuthTag(bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES));
      const start = decipher.update(bytes.subarray(NONCE_BYTES + TAG_BYTES));
      return Buffer.concat([start, decipher.final()]).toString();
    };
    return this.#allKeys()
      .map((key) => orUndefined(() => openWith(key)))
      .find((value) => value !== undefined);
  }
}
