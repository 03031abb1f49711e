/**
 * The API keys of a space. Each lists the ids of its triggers and functions, so it follows a rename and never
 * opens something else that takes a name later. On a machine of a cluster this is a copy, which only reads.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import type { ApiKeyBody, ApiKeyDetail } from '@stormglass/contract';
import {
  type ApiKey,
  boundReached,
  boundsOf,
  refusalDuringUpgrade,
  Table,
  TABLES,
  type Trigger,
} from '@stormglass/control';
import { fail, type FunctionDefinition, type Result, succeed } from '@stormglass/core';
import { digestOf } from '../access/secrets.ts';
import { bearerOf } from '../access/sign-ins.ts';
import type { Catalog } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import type { Cipher } from '../cluster/cipher.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { shown } from '../http/problem-document.ts';
import type { EndpointsAccess } from './endpoints-access.ts';
import { triggerNotFound, type Triggers } from './triggers.ts';

/** Twenty capitals and digits, like an access key id of AWS. */
const newKeyId = (): string => `SGAK${randomBytes(8).toString('hex').toUpperCase()}`;

/** Hexadecimal, so that a double click selects it whole and no shell reads anything into it. */
const newSecret = (): string => `sgk_${randomBytes(24).toString('hex')}`;

/** Judges by the form, so that revoked secrets and those of other spaces count too. */
export const isApiKeySecret = (text: string): boolean => /^sgk_[\da-f]{48}$/u.test(text);

/** The start of a digest finds the key; the whole is then compared in constant time. */
const indexOf = (digest: Uint8Array): string => Buffer.from(digest).toString('hex', 0, 12);

interface ApiKeysDependencies {
  readonly cluster: Cluster;
  readonly catalog: Catalog;
  readonly triggers: Triggers;
  readonly cipher: Cipher;
  readonly endpoints: EndpointsAccess;
  readonly nowMs: () => number;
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

  /** False for a copy that has not had the controller's API keys yet. */
  get isCurrent(): boolean {
    return this.#table.isCurrent;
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
    const refusal = refusalDuringUpgrade(cluster, TABLES.apiKeys.title, 19);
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
    this.#byDigest ??= new Map(this.#table.sorted().map(([, key]) => [indexOf(key.digest), key]));
    const digest = digestOf(secret);
    const key = this.#byDigest.get(indexOf(digest));
    return key !== undefined && timingSafeEqual(key.digest, digest) ? key : undefined;
  }

  #contextOf(id: string): string {
    return `api-key ${this.#deps.cluster.space} ${id}`;
  }
}
