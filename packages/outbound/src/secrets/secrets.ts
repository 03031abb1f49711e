/**
 * The secrets of a space. Their values are encrypted in the store and in the tables' copies. Of all
 * workers' calls only those of the space get any, and only the readable ones.
 */
import { randomUUID } from 'node:crypto';
import type { SecretDetail } from '@stormglass/contract';
import {
  boundReached,
  type SecretRecord,
  SPACE_BOUNDS,
  Table,
  type TableCluster,
  TABLES,
} from '@stormglass/control';
import {
  fail,
  type Failure,
  MAIN_SPACE,
  replacePlaceholders,
  type Result,
  succeed,
} from '@stormglass/core';
import { signedPlaceholders } from '@stormglass/node';
import { FetchError } from '../base/fetch-error.ts';
import { Sealer } from './sealer.ts';

/** Encrypts the values. A value opens only with the `context` that it was encrypted for. */
interface Cipher {
  /** Whether this machine has the kept key, if there is one. */
  readonly isCurrent: boolean;
  /** The variable `SECRETS_KEY`. */
  readonly givenKey?: string | undefined;
  whenCurrent(): Promise<Failure | undefined>;
  encrypt(value: string, context: string): Promise<Result<Uint8Array<ArrayBuffer>>>;
  decryptNow(encrypted: Uint8Array, context: string): Result<string>;
}

export interface OpenSecret extends SecretDetail {
  /** A failure if its key is gone. */
  readonly value: Result<string>;
}

export const secretNotFound = (name: string): Failure => ({
  type: 'secret-not-found',
  detail: `No secret is called ${JSON.stringify(name.slice(0, 100))}. Add it with \`stormglass secret set\`, in the studio's settings, or with PUT /api/v1/secrets/{name}.`,
});

/** Throws a {@link FetchError} if there is no such secret, or its key is gone. */
export function valueOfSecret(secrets: readonly OpenSecret[], name: string): string {
  const { value } = secrets.find((secret) => secret.name === name) ?? {};
  if (value === undefined) throw new FetchError('secret-not-found', secretNotFound(name).detail);
  if (value.ok) return value.value;
  throw new FetchError(
    'fetch-failed',
    `The secret ${name} cannot be used. ${value.failure.detail}`,
  );
}

const stamps = new WeakMap<readonly OpenSecret[], string>();

/** A random label for one result of {@link Secrets.opened}, under which workers remember signatures. */
export function stampOf(secrets: readonly OpenSecret[]): string {
  let stamp = stamps.get(secrets);
  if (stamp === undefined) stamps.set(secrets, (stamp = randomUUID()));
  return stamp;
}

const detailOf = (name: string, { hosts, readable }: SecretRecord): SecretDetail => ({
  name,
  hosts,
  ...(readable === true && { readable }),
});

interface Opening {
  readonly entries: unknown;
  readonly opened: readonly OpenSecret[];
  readonly isWhole: boolean;
  /** The cipher had its kept key by then. */
  readonly wasCurrent: boolean;
}

export class Secrets {
  readonly placeholderOf: (name: string) => string;
  /** Its key needs no file, so a restored backup can continue its waiting runs. */
  readonly sealer: Sealer;
  readonly #table: Table<SecretRecord>;
  readonly #cipher: Cipher;
  readonly #space: string;
  readonly #opened = new WeakMap<SecretRecord, OpenSecret>();
  #last: Opening | undefined;

  constructor(
    cluster: TableCluster & { readonly signer: { readonly placeholderKey: string } },
    cipher: Cipher,
  ) {
    this.#table = new Table(cluster, TABLES.secrets);
    this.#cipher = cipher;
    this.#space = cluster.space;
    this.sealer = new Sealer(() => [
      `${cluster.signer.placeholderKey} ${this.#space}`,
      cipher.givenKey,
    ]);
    this.placeholderOf = (name) =>
      signedPlaceholders(cluster.signer.placeholderKey)(this.#space, name);
  }

  follow(signal: AbortSignal): void {
    this.#table.follow(signal);
  }

  lead(term: AbortSignal): Promise<void> {
    return this.#table.lead(term);
  }

  get isCurrent(): boolean {
    return this.#table.isCurrent && (this.#table.size === 0 || this.#cipher.isCurrent);
  }

  async whenCurrent(): Promise<Failure | undefined> {
    const late = await this.#table.whenCurrent();
    return late ?? (this.isCurrent ? undefined : this.#cipher.whenCurrent());
  }

  /** By name. */
  all(): SecretDetail[] {
    return this.#table.sorted().map(([name, record]) => detailOf(name, record));
  }

  get(name: string): SecretDetail | undefined {
    const record = this.#table.get(name);
    return record && detailOf(name, record);
  }

  /**
   * @param hosts normal entries
   * @param conflictOf the reason to change nothing, given whether the secret exists when its turn comes
   */
  async put(
    name: string,
    value: string,
    hosts: readonly string[],
    isReadable = false,
    conflictOf?: (exists: boolean) => Failure | undefined,
  ): Promise<Result<{ readonly isNew: boolean }>> {
    let isNew = false;
    const changed = await this.#table.change(async () => {
      isNew = this.#table.get(name) === undefined;
      const conflict = conflictOf?.(!isNew);
      if (conflict !== undefined) return fail(conflict);
      if (isNew && this.#space !== MAIN_SPACE && this.#table.size >= SPACE_BOUNDS.secrets)
        return fail(boundReached('secrets'));
      const encrypted = await this.#cipher.encrypt(value, this.#contextOf(name));
      if (!encrypted.ok) return encrypted;
      return succeed([
        [
          name,
          { hosts: [...hosts], value: encrypted.value, ...(isReadable && { readable: true }) },
        ],
      ]);
    });
    return changed.ok ? succeed({ isNew }) : changed;
  }

  delete(name: string): Promise<Result<undefined>> {
    return this.#table.change(() =>
      this.get(name) === undefined ? fail(secretNotFound(name)) : succeed([[name, undefined]]),
    );
  }

  /**
   * All secrets with their values, once {@link isCurrent} holds. The same array until one changes.
   * @param triesAgain whether to look again for a key that was gone, which may read a file
   */
  readonly opened = (triesAgain = false): readonly OpenSecret[] => {
    const entries = this.#table.sorted();
    const last = this.#last;
    if (last?.entries === entries && (last.isWhole || (!triesAgain && last.wasCurrent)))
      return last.opened;
    const opened = entries.map(([name, record]) => this.#open(name, record));
    const isWhole = opened.every(({ value }) => value.ok);
    this.#last = { entries, opened, isWhole, wasCurrent: this.#cipher.isCurrent };
    return opened;
  };

  /** Whether a string with the form of a placeholder is that of one of these secrets. */
  hasPlaceholder(text: string): boolean {
    // A body may name one secret very often, and each signature takes time.
    const signed = new Map<string, string>();
    const isOwn = (placeholder: string, name: string): boolean => {
      if (this.#table.get(name) === undefined) return false;
      if (!signed.has(name)) signed.set(name, this.placeholderOf(name));
      return placeholder === signed.get(name);
    };
    return replacePlaceholders(text, (one, name) => (isOwn(one, name) ? '' : one)) !== text;
  }

  #open(name: string, record: SecretRecord): OpenSecret {
    const known = this.#opened.get(record);
    if (known !== undefined) return known;
    const value = this.#cipher.decryptNow(record.value, this.#contextOf(name));
    const opened = { ...detailOf(name, record), value };
    if (value.ok) this.#opened.set(record, opened);
    return opened;
  }

  #contextOf(name: string): string {
    return `secret ${this.#space} ${name}`;
  }
}
