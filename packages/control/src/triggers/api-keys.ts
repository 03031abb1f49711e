/**
 * The API keys of a space. Each key lists its triggers and functions by id, so it follows a rename and never
 * grants access to something else that later takes the name. On a cluster's other machines, this is a
 * read-only copy.
 */
import type { ApiKeyBody, ApiKeyDetail } from '@stormglass/contract';
import type { ValueCipher } from '../ports/cipher.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Endpoints } from '../ports/endpoints.ts';
import { isoTimeOf } from '../service/calendar.ts';
import { areSameDigests, base64Of, sha256Of } from '../service/digests.ts';
import { shown } from '../service/json-values.ts';
import { randomHex } from '../service/random-ids.ts';
import { boundReached, boundsOf } from '../service/space-bounds.ts';
import { TABLES } from '../tables/all-tables.ts';
import type { ApiKey } from '../tables/records.ts';
import { Table } from '../tables/table.ts';
import type { Trigger } from '../tables/trigger-record.ts';
import { fail, type FunctionDefinition, type Result, succeed } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import { triggerNotFound, type Triggers } from './triggers.ts';

/** Twenty capitals and digits, like an access key id of AWS. */
const newKeyId = (random: Random): string => `SGAK${randomHex(random, 8).toUpperCase()}`;

/** Hexadecimal, so that a double click selects all of it and shells do not interpret it. */
const newSecret = (random: Random): string => `sgk_${randomHex(random, 24)}`;

/** Checks only the format, so that revoked secrets and secrets of other spaces match too. */
export const isApiKeySecret = (text: string): boolean => /^sgk_[\da-f]{48}$/u.test(text);

/** The key is looked up by a prefix of its digest. The whole digest is then compared in constant time. */
const indexOf = (digest: Uint8Array): string => base64Of(digest.subarray(0, 12));

interface ApiKeysDependencies {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
  readonly triggers: Triggers;
  readonly cipher: ValueCipher;
  readonly endpoints: Endpoints;
}

export class ApiKeys {
  readonly #deps: ApiKeysDependencies;
  readonly #table: Table<ApiKey>;
  #byDigest: ReadonlyMap<string, ApiKey> | undefined;

  constructor(deps: ApiKeysDependencies) {
    this.#deps = deps;
    this.#table = new Table(deps.cluster, TABLES.apiKeys);
    this.#table.onChange(() => {
      this.#byDigest = undefined;
    });
  }

  follow(signal: AbortSignal): void {
    this.#table.follow(signal);
  }

  async lead(term: AbortSignal): Promise<void> {
    await this.#table.lead(term);
    if (this.#table.size > 0) await this.#deps.endpoints.reopen();
  }

  /** False until this copy has received the controller's API keys. */
  get isCurrent(): boolean {
    return this.#table.isCurrent;
  }

  onChange(listener: () => void): () => void {
    return this.#table.onChange(listener);
  }

  /** Oldest first. */
  all(): readonly ApiKey[] {
    return this.#table
      .entries()
      .map(([, key]) => key)
      .toSorted((a, b) => a.createdAtMs - b.createdAtMs);
  }

  get(id: string): ApiKey | undefined {
    return this.#table.get(id);
  }

  /** @param urlOf gives the address under which the caller reaches the space's endpoints */
  detailOf(key: ApiKey, urlOf: () => string): ApiKeyDetail {
    const { catalog, triggers } = this.#deps;
    return {
      id: key.id,
      name: key.name,
      triggers: key.triggers.flatMap(({ id, name }) => (triggers.get(name)?.id === id ? name : [])),
      functions: key.functions.flatMap((listed) => catalog.functions.newest(listed)?.name ?? []),
      url: urlOf(),
      createdAt: isoTimeOf(key.createdAtMs),
    };
  }

  /** The first key that has one of the secrets, and lists the trigger. */
  keyForTrigger(secrets: readonly string[], trigger: Trigger): ApiKey | undefined {
    return secrets
      .map((secret) => this.#withSecret(secret))
      .find((key) => key?.triggers.some(({ id }) => id === trigger.id));
  }

  opensFunction(key: ApiKey, definition: FunctionDefinition): boolean {
    return key.functions.some(({ id }) => id === idOf(definition));
  }

  secretOf({ id, encrypted }: ApiKey): Promise<Result<string>> {
    return this.#deps.cipher.decrypt(encrypted, this.#contextOf(id));
  }

  async create(
    body: ApiKeyBody,
  ): Promise<Result<{ readonly key: ApiKey; readonly secret: string }>> {
    const secret = newSecret(this.#deps.cluster.ports.random);
    const made = await this.#recordOf(body, secret);
    if (!made.ok) return made;
    const key = made.value;
    const saved = await this.#table.change(async () => {
      if (this.#table.size >= (boundsOf(this.#deps.cluster)?.apiKeys ?? Infinity))
        return fail(boundReached('api-keys'));
      const opened = await this.#deps.endpoints.open();
      return opened.ok ? succeed([[key.id, key] as const]) : opened;
    });
    return saved.ok ? succeed({ key, secret }) : saved;
  }

  /** Resolves when no machine accepts the key any more. */
  remove(id: string): Promise<Result<undefined>> {
    return this.#table.change(() => {
      if (this.get(id) !== undefined) return succeed([[id, undefined] as const]);
      const detail = `No API key has the id ${shown(id)}. GET /api/v1/api-keys lists them.`;
      return fail({ type: 'api-key-not-found', detail });
    });
  }

  async #recordOf(body: ApiKeyBody, secret: string): Promise<Result<ApiKey>> {
    const { cluster, cipher } = this.#deps;
    const listed = this.#listedIn(body);
    if (!listed.ok) return listed;
    const id = newKeyId(cluster.ports.random);
    const encrypted = await cipher.encrypt(secret, this.#contextOf(id));
    if (!encrypted.ok) return encrypted;
    return succeed({
      id,
      name: body.name || undefined,
      createdAtMs: cluster.ports.nowMs(),
      ...listed.value,
      digest: sha256Of(secret),
      encrypted: encrypted.value,
    });
  }

  #listedIn(body: ApiKeyBody): Result<Pick<ApiKey, 'triggers' | 'functions'>> {
    const triggers: ApiKey['triggers'] = [];
    for (const name of new Set(body.triggers)) {
      const trigger = this.#deps.triggers.get(name);
      if (trigger === undefined) return fail(triggerNotFound(name));
      triggers.push({ id: trigger.id, name });
    }
    const functions = new Map<string, string>();
    for (const name of body.functions ?? []) {
      const definition = this.#deps.catalog.functions.find(name);
      if (definition === undefined) {
        const detail = `No function is called ${shown(name)}. Check the name, or create it first.`;
        return fail({ type: 'unknown-function', detail, function: name });
      }
      functions.set(idOf(definition), definition.name);
    }
    return succeed({ triggers, functions: Array.from(functions, ([id, name]) => ({ id, name })) });
  }

  #withSecret(secret: string): ApiKey | undefined {
    this.#byDigest ??= new Map(this.#table.sorted().map(([, key]) => [indexOf(key.digest), key]));
    const digest = sha256Of(secret);
    const key = this.#byDigest.get(indexOf(digest));
    return key !== undefined && areSameDigests(key.digest, digest) ? key : undefined;
  }

  #contextOf(id: string): string {
    return `api-key ${this.#deps.cluster.space} ${id}`;
  }
}
