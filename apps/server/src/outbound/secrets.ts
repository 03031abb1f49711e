/**
 * The secrets of a space. Their values are encrypted in the store and between machines, and only the sender
 * and `cloud.hmac` decrypt them.
 */
import type { SecretDetail } from '@stormglass/contract';
import { fail, type Failure, MAIN_SPACE, type Result, succeed } from '@stormglass/core';
import * as z from 'zod';
import type { Cipher } from '../cluster/cipher.ts';
import { SharedTable, type TableDependencies } from '../cluster/shared-table.ts';
import { boundReached, SPACE_BOUNDS } from '../cluster/space-bounds.ts';

const secretRecord = z.object({ hosts: z.array(z.string()), value: z.instanceof(Uint8Array) });
type SecretRecord = z.infer<typeof secretRecord>;

export interface OpenSecret extends SecretDetail {
  /** A failure if its key is gone. */
  readonly value: Result<string>;
}

export const secretNotFound = (name: string): Failure => ({
  type: 'secret-not-found',
  detail: `No secret is called ${JSON.stringify(name.slice(0, 100))}. Add it in the studio's settings, or with PUT /api/v1/secrets/{name}.`,
});

export class Secrets {
  readonly #table: SharedTable<SecretRecord>;
  readonly #cipher: Cipher;
  readonly #space: string;
  readonly #opened = new WeakMap<SecretRecord, OpenSecret>();

  constructor(deps: TableDependencies, cipher: Cipher) {
    this.#table = new SharedTable(deps, {
      name: 'secrets',
      title: 'Secrets',
      schema: secretRecord,
    });
    this.#cipher = cipher;
    this.#space = deps.cluster.space;
  }

  load(): Promise<void> {
    return this.#table.load();
  }

  get isCurrent(): boolean {
    return this.#table.isCurrent;
  }

  whenCurrent(): Promise<Failure | undefined> {
    return this.#table.whenCurrent();
  }

  /** By name. */
  all(): SecretDetail[] {
    return this.#table.entries().map(([name, { hosts }]) => ({ name, hosts }));
  }

  get(name: string): SecretDetail | undefined {
    const record = this.#table.get(name);
    return record && { name, hosts: record.hosts };
  }

  /** @param hosts normal entries */
  async put(
    name: string,
    value: string,
    hosts: readonly string[],
  ): Promise<Result<{ readonly isNew: boolean }>> {
    let isNew = false;
    const changed = await this.#table.change(async () => {
      isNew = this.#table.get(name) === undefined;
      if (isNew && this.#space !== MAIN_SPACE && this.#table.size >= SPACE_BOUNDS.secrets)
        return fail(boundReached('secrets'));
      const encrypted = await this.#cipher.encrypt(value, this.#contextOf(name));
      if (!encrypted.ok) return encrypted;
      return succeed([[name, { hosts: [...hosts], value: encrypted.value }]]);
    });
    return changed.ok ? succeed({ isNew }) : changed;
  }

  delete(name: string): Promise<Result<undefined>> {
    return this.#table.change(() =>
      this.get(name) === undefined ? fail(secretNotFound(name)) : succeed([[name, undefined]]),
    );
  }

  /** The same object until the secret changes, if its value can be decrypted. */
  async open(name: string): Promise<OpenSecret | undefined> {
    const record = this.#table.get(name);
    if (record === undefined) return undefined;
    const known = this.#opened.get(record);
    if (known !== undefined) return known;
    const value = await this.#cipher.decrypt(record.value, this.#contextOf(name));
    const opened = { name, hosts: record.hosts, value };
    if (value.ok) this.#opened.set(record, opened);
    return opened;
  }

  async openAll(): Promise<readonly OpenSecret[]> {
    const opened = await Promise.all(this.#table.entries().map(([name]) => this.open(name)));
    return opened.filter((secret) => secret !== undefined);
  }

  close(): void {
    this.#table.close();
  }

  #contextOf(name: string): string {
    return `secret ${this.#space} ${name}`;
  }
}
