/**
 * Encrypts the values of secrets and API keys at rest, with AES-256-GCM.
 *
 * The key is `SECRETS_KEY` if that is set. Otherwise one is made at first need, and kept in the data folder
 * or, on an engine, in a shared table. A kept key still decrypts after the variable is set.
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { Table, type TableCluster, TABLES } from '@stormglass/control';
import { fail, type Failure, must, orUndefined, type Result, succeed } from '@stormglass/core';
import { storedCodec } from '@stormglass/node';
import { readSecretsKey, SECRETS_KEY_FILE, writeSecretsKey } from '../../data/secrets-key-file.ts';

const ALGORITHM = 'aes-256-gcm';
const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

const ENTRY = 'key';

/** The record of the controller's store that stands for the data folder's file. */
export const SECRETS_KEY_RECORD = {
  key: TABLES.secretsKey.prefix + ENTRY,
  codec: storedCodec((stored) => TABLES.secretsKey.schema.parse(stored)),
};

const newKeyText = (): string => randomBytes(KEY_BYTES).toString('hex');

export interface CipherDependencies {
  readonly cluster: TableCluster;
  /** Absent on an engine, and if the stores are in memory. */
  readonly dataDir: string | undefined;
  /** The variable `SECRETS_KEY`. */
  readonly givenKey: string | undefined;
}

export class Cipher {
  readonly #deps: CipherDependencies;
  readonly #table: Table<string>;
  /** The AES key of each text that has been the variable's or the kept one since the start. */
  readonly #keys = new Map<string, Buffer>();

  constructor(deps: CipherDependencies) {
    this.#deps = deps;
    this.#table = new Table(deps.cluster, TABLES.secretsKey);
    if (deps.givenKey !== undefined) this.#keyOf(deps.givenKey);
  }

  get givenKey(): string | undefined {
    return this.#deps.givenKey;
  }

  follow(signal: AbortSignal): void {
    this.#table.follow(signal);
  }

  lead(term: AbortSignal): Promise<void> {
    return this.#table.lead(term);
  }

  /**
   * Only on the controller. Resolves once the key is durable, and on every machine.
   * @param context names the value's place, so that it cannot be decrypted in another
   */
  async encrypt(value: string, context: string): Promise<Result<Uint8Array<ArrayBuffer>>> {
    const { givenKey } = this.#deps;
    const text = givenKey === undefined ? await this.#keptOrMade() : succeed(givenKey);
    if (!text.ok) return text;
    const nonce = randomBytes(NONCE_BYTES);
    const cipher = createCipheriv(ALGORITHM, this.#keyOf(text.value), nonce);
    cipher.setAAD(Buffer.from(context));
    const encrypted = Buffer.concat([cipher.update(value, 'utf8'), cipher.final()]);
    return succeed(new Uint8Array(Buffer.concat([nonce, cipher.getAuthTag(), encrypted])));
  }

  /** Fails as `unavailable`, with the remedy, if the value's key is gone. */
  async decrypt(encrypted: Uint8Array, context: string): Promise<Result<string>> {
    const known = this.#tryKeys(encrypted, context);
    if (known !== undefined) return succeed(known);
    const late = await this.#table.whenCurrent();
    return late === undefined ? this.decryptNow(encrypted, context) : fail(late);
  }

  /** Whether this machine has the kept key, if there is one. */
  get isCurrent(): boolean {
    return this.#table.isCurrent;
  }

  whenCurrent(): Promise<Failure | undefined> {
    return this.#table.whenCurrent();
  }

  /** Like {@link decrypt}, once {@link isCurrent} holds. */
  decryptNow(encrypted: Uint8Array, context: string): Result<string> {
    const known = this.#tryKeys(encrypted, context);
    if (known !== undefined) return succeed(known);
    // Read again, so that a file that is put back counts without a restart.
    const kept = orUndefined(() => this.#kept());
    if (kept !== undefined) this.#keyOf(kept);
    const value = this.#tryKeys(encrypted, context);
    if (value !== undefined) return succeed(value);
    const file =
      this.#deps.dataDir === undefined ? '' : `put back DATA_DIR/${SECRETS_KEY_FILE}, or `;
    const detail =
      'The server lacks the key with which the value was encrypted. Its operator can ' +
      `${file}set SECRETS_KEY to its earlier value. Otherwise store the value again.`;
    return fail({ type: 'unavailable', detail });
  }

  #keyOf(text: string): Buffer {
    const key =
      this.#keys.get(text) ?? Buffer.from(hkdfSync('sha256', text, '', 'secrets', KEY_BYTES));
    this.#keys.set(text, key);
    return key;
  }

  #tryKeys(encrypted: Uint8Array, context: string): string | undefined {
    for (const key of this.#keys.values()) {
      const value = orUndefined(() => {
        const nonce = encrypted.subarray(0, NONCE_BYTES);
        const decipher = createDecipheriv(ALGORITHM, key, nonce, { authTagLength: TAG_BYTES });
        decipher.setAAD(Buffer.from(context));
        decipher.setAuthTag(encrypted.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES));
        const start = decipher.update(encrypted.subarray(NONCE_BYTES + TAG_BYTES));
        return Buffer.concat([start, decipher.final()]).toString();
      });
      if (value !== undefined) return value;
    }
    return undefined;
  }

  #kept(): string | undefined {
    const { dataDir } = this.#deps;
    return dataDir === undefined ? this.#table.get(ENTRY) : readSecretsKey(dataDir);
  }

  async #keptOrMade(): Promise<Result<string>> {
    const { dataDir } = this.#deps;
    if (dataDir === undefined) {
      const made = await this.#table.change(() =>
        succeed(this.#kept() === undefined ? [[ENTRY, newKeyText()]] : []),
      );
      return made.ok ? succeed(must(this.#kept(), 'the key is kept by now')) : made;
    }
    try {
      const kept = this.#kept();
      if (kept !== undefined) return succeed(kept);
      // If the file was removed while the server ran, its key still has values.
      const text = [...this.#keys.keys()].at(-1) ?? newKeyText();
      writeSecretsKey(dataDir, text);
      return succeed(text);
    } catch (error) {
      this.#deps.cluster.ports.warn(
        error,
        `${join(dataDir, SECRETS_KEY_FILE)} cannot be read or written`,
      );
      const code = error instanceof Error && 'code' in error ? error.code : undefined;
      return fail({
        type: code === 'ENOSPC' || code === 'EDQUOT' ? 'storage-full' : 'unavailable',
        detail: `DATA_DIR/${SECRETS_KEY_FILE} cannot be read or written (${String(code)}). Nothing was changed.`,
      });
    }
  }
}
