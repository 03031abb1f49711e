/**
 * The API keys of a space. Each lists the ids of its triggers and functions, so it follows a rename and never
 * opens something else that takes a name later. On a machine of a cluster this is a copy, which only reads.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import type { ApiKeyBody, ApiKeyDetail } from '@stormglass/contract';
import { boundReached, boundsOf, refusalDuringUpgrade } from '@stormglass/control';
import { fail, type FunctionDefinition, type Result, succeed } from '@stormglass/core';
import type { Store } from '@stormglass/runtime';
import * as z from 'zod';
import { digestOf } from '../access/secrets.ts';
import { bearerOf } from '../access/sign-ins.ts';
import type { Catalog } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import type { Cipher } from '../cluster/cipher.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { prefixOfTable, SharedTable, type TableDependencies } from '../cluster/shared-table.ts';
import { shown } from '../http/problem-document.ts';
import type { EndpointsAccess } from './endpoints-access.ts';
import type { Trigger } from './trigger-record.ts';
import { triggerNotFound, type Triggers } from './triggers.ts';

/** The name is the one at the key's creation. */
const references = z.array(z.object({ id: z.string(), name: z.string() }));

const apiKeyRecord = z.object({
  id: z.string(),
  name: z.string().optional(),
  /** Milliseconds since 1970. */
  createdAtMs: z.number(),
  triggers: references,
  functions: references,
  /** SHA-256 of the secret, which is enough for HTTP endpoints. */
  digest: z.instanceof(Uint8Array),
  /** The secret, which the check of a signature needs. */
  encrypted: z.instanceof(Uint8Array),
});
export type ApiKey = z.infer<typeof apiKeyRecord>;

const TABLE = { name: 'api-keys', title: 'API keys', schema: apiKeyRecord };

/** Twenty capitals and digits, like an access key id of AWS. */
const newKeyId = (): string => `SGAK${randomBytes(8).toString('hex').toUpperCase()}`;

/** Hexadecimal, so that a double click selects it whole and no shell reads anything into it. */
const newSecret = (): string => `sgk_${randomBytes(24).toString('hex')}`;

/** Judges by the form, so that revoked secrets and those of other spaces count too. */
export const isApiKeySecret = (text: string): boolean => /^sgk_[\da-f]{48}$/u.test(text);

/** The start of a digest finds the key; the whole is then compared in constant time. */
const indexOf = (digest: Uint8Array): string => Buffer.from(digest).toString('hex', 0, 12);

interface ApiKeysDependencies extends TableDependencies {
  readonly cluster: Cluster;
  readonly catalog: Catalog;
  readonly triggers: Triggers;
  readonly cipher: Cipher;
  readonly endpoints: EndpointsAccess;
  readonly nowMs: () => number;
}

export class ApiKeys {
  readonly #deps: ApiKeysDependencies;
  readonly #table: SharedTable<ApiKey>;
  #byDigest: ReadonlyMap<string, ApiKey> | undefined;

  constructor(deps: ApiKeysDependencies) {
    this.#deps = deps;
    this.#table = new SharedTable(deps, TABLE);
    this.#table.onChange(() => {
      this.#byDigest = undefined;
    });
  }

  static async areIn(store: Store): Promise<boolean> {
    return (await store.count(prefixOfTable(TABLE.name))) > 0;
  }

  async load(): Promise<void> {
    await this.#table.load();
    if (this.#table.size > 0) await this.#deps.endpoints.reopen();
  }

  /** False for a copy that has not had the controller's API keys yet. */
  get isCurrent(): boolean {
    return this.#table.isCurrent;
  }

  close(): void {
    this.#table.close();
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

  /** @param headers of the request that is answered, whose address decides `url` */
  detailOf(key: ApiKey, headers: IncomingHttpHeaders): ApiKeyDetail {
    const { catalog, triggers, endpoints } = this.#deps;
    return {
      id: key.id,
      name: key.name,
      triggers: key.triggers.flatMap(({ id, name }) => (triggers.get(name)?.id === id ? name : [])),
      functions: key.functions.flatMap((listed) => catalog.functions.newest(listed)?.name ?? []),
      url: endpoints.urlOf(headers),
      createdAt: new Date(key.createdAtMs).toISOString(),
    };
  }

  /** The key that lists the trigger, and whose secret is in `Authorization: Bearer` or `X-Api-Key`. */
  keyForTrigger(headers: IncomingHttpHeaders, trigger: Trigger): ApiKey | undefined {
    return [bearerOf(headers), headers['x-api-key']]
      .map((secret) => (typeof secret === 'string' ? this.#withSecret(secret.trim()) : undefined))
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
    const secret = newSecret();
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
    const { cluster, cipher, nowMs } = this.#deps;
    const listed = this.#listedIn(body);
    if (!listed.ok) return listed;
    const refusal = refusalDuringUpgrade(cluster, TABLE.title, 19);
    if (refusal !== undefined) return fail(refusal);
    const id = newKeyId();
    const encrypted = await cipher.encrypt(secret, this.#contextOf(id));
    if (!encrypted.ok) return encrypted;
    return succeed({
      id,
      name: body.name || undefined,
      createdAtMs: nowMs(),
      ...listed.value,
      digest: new Uint8Array(digestOf(secret)),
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
        const detail = `No function is called ${shown(name)}. PUT it first.`;
        return fail({ type: 'unknown-function', detail, function: name });
      }
      functions.set(idOf(definition), definition.name);
    }
    return succeed({ triggers, functions: Array.from(functions, ([id, name]) => ({ id, name })) });
  }

  #withSecret(secret: string): ApiKey | undefined {
    this.#byDigest ??= new Map(this.#table.entries().map(([, key]) => [indexOf(key.digest), key]));
    const digest = digestOf(secret);
    const key = this.#byDigest.get(indexOf(digest));
    return key !== undefined && timingSafeEqual(key.digest, digest) ? key : undefined;
  }

  #contextOf(id: string): string {
    return `api-key ${this.#deps.cluster.space} ${id}`;
  }
}
