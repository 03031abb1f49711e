/**
 * Encrypts what a retry, a wait or a caller needs later: a whole record, or a credential in its place within
 * a text. Equal values get equal marks, so that records can still be compared.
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
  readonly #secretsOf: () => readonly [own: string, given: string | undefined];
  #keys: readonly Buffer[] | undefined;

  /** @param secretsOf the server's own secret with what it is used for, and `SECRETS_KEY` */
  constructor(secretsOf: () => readonly [own: string, given: string | undefined]) {
    this.#secretsOf = secretsOf;
  }

  readonly seal = (value: string): string =>
    value.replaceAll(PIECE, (piece, plain?: string) =>
      plain === undefined || !plain.isWellFormed() ? piece : sealedMarkOf(this.encryptText(plain)),
    );

  /** Leaves a mark whose key is gone. */
  readonly unseal = (text: string): string =>
    replaceSealed(text, (ciphertext) => this.decryptText(ciphertext) ?? sealedMarkOf(ciphertext));

  #allKeys(): readonly Buffer[] {
    if (this.#keys !== undefined) return this.#keys;
    const [own, given] = this.#secretsOf();
    // The first encrypts. The second decrypts what was saved before `SECRETS_KEY` was set.
    this.#keys = (given === undefined ? [own] : [`${own} ${given}`, own]).map((secret) =>
      Buffer.from(hkdfSync('sha256', secret, '', 'credentials', 2 * KEY_BYTES)),
    );
    return this.#keys;
  }

  /** Equal bytes give equal bytes. */
  readonly encrypt = (plain: Uint8Array): Buffer => {
    const [key = Buffer.alloc(0)] = this.#allKeys();
    const digest = createHmac('sha256', key.subarray(KEY_BYTES)).update(plain).digest();
    const nonce = digest.subarray(0, NONCE_BYTES);
    const cipher = createCipheriv(ALGORITHM, key.subarray(0, KEY_BYTES), nonce);
    const encrypted = [cipher.update(plain), cipher.final()];
    return Buffer.concat([nonce, cipher.getAuthTag(), ...encrypted]);
  };

  /** Returns `undefined` if the key is gone. */
  readonly decrypt = (bytes: Uint8Array): Buffer | undefined => {
    const decryptWith = (key: Buffer): Buffer => {
      const nonce = bytes.subarray(0, NONCE_BYTES);
      const decipher = createDecipheriv(ALGORITHM, key.subarray(0, KEY_BYTES), nonce);
      decipher.setAuthTag(bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES));
      const start = decipher.update(bytes.subarray(NONCE_BYTES + TAG_BYTES));
      return Buffer.concat([start, decipher.final()]);
    };
    return this.#allKeys()
      .values()
      .map((key) => orUndefined(() => decryptWith(key)))
      .find((plain) => plain !== undefined);
  };

  encryptText(text: string): string {
    return this.encrypt(Buffer.from(text)).toString('base64url');
  }

  decryptText(ciphertext: string): string | undefined {
    return this.decrypt(Buffer.from(ciphertext, 'base64url'))?.toString();
  }
}
