/**
 * The named tokens. Every machine has a copy of their table, because each answers calls and its own metrics.
 * A secret has 256 random bits, so its plain hash is safe to store.
 */
import { randomBytes } from 'node:crypto';
import type { TokenBody, TokenCreated, TokenDetail } from '@stormglass/contract';
import { type NamedToken, Table, type TableCluster, TABLES, TOKEN_USED } from '@stormglass/control';
import { compareTexts, fail, type Result, succeed } from '@stormglass/core';
import { digestOf } from './secrets.ts';

const SECRET_PREFIX = 'sgt_';
const SECRET_BYTES = 32;
const TOKENS_MAX = 1_000;
/** A machine tells of a token's use, and the controller saves it, at most this often. */
const USE_INTERVAL_MS = 60_000;

/** Timers stand still while a laptop sleeps, so the wall clock is read at least this often. */
export const EXPIRY_CHECK_MS_MAX = 60_000;

const keyOfSecret = (secret: string): string => digestOf(secret).toString('base64url');

const isoTime = (ms: number | undefined): string | undefined =>
  ms === undefined ? undefined : new Date(ms).toISOString();

export const isTokenSecret = (text: string | undefined): boolean =>
  text?.startsWith(SECRET_PREFIX) === true;

export class NamedTokens {
  readonly #cluster: TableCluster;
  readonly #nowMs: () => number;
  /** By the hash of the secret. */
  readonly #table: Table<NamedToken>;
  /** When this machine last reported each token's use. */
  readonly #reportedAtMs = new Map<string, number>();
  /** On the controller: uses that may not be saved yet. */
  readonly #usedAtMs = new Map<string, number>();
  readonly #listeners = new Set<() => void>();
  #term: AbortSignal | undefined;
  #expiryTimer: NodeJS.Timeout | undefined;

  constructor(cluster: TableCluster, nowMs: () => number) {
    this.#cluster = cluster;
    this.#nowMs = nowMs;
    this.#table = new Table(cluster, TABLES.tokens);
    this.#table.onChange(() => this.#notify());
  }

  /** False while a machine that has just started waits for its copy. */
  get isCurrent(): boolean {
    return this.#table.isCurrent;
  }

  follow(signal: AbortSignal): void {
    this.#table.follow(signal);
    signal.addEventListener('abort', () => clearTimeout(this.#expiryTimer));
  }

  async lead(term: AbortSignal): Promise<void> {
    await this.#table.lead(term);
    this.#term = term;
    const onUsed = (key: string): null => {
      this.noteUse(key);
      return null;
    };
    this.#cluster.machines.calls.serve(TOKEN_USED, onUsed, term);
  }

  /** Calls back after each change and each expiry, until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** `undefined` once the token is deleted or has expired. */
  get(key: string): NamedToken | undefined {
    const token = this.#table.get(key);
    return (token?.expiresAtMs ?? Infinity) > this.#nowMs() ? token : undefined;
  }

  /** The key of the valid token that has this secret. */
  keyOf(secret: string | undefined): string | undefined {
    const key = secret !== undefined && isTokenSecret(secret) ? keyOfSecret(secret) : undefined;
    return key !== undefined && this.get(key) !== undefined ? key : undefined;
  }

  noteUse(key: string): void {
    const nowMs = this.#nowMs();
    const isLeading = this.#term?.aborted === false;
    if (isLeading) this.#usedAtMs.set(key, nowMs);
    if (Math.abs(nowMs - (this.#reportedAtMs.get(key) ?? -Infinity)) < USE_INTERVAL_MS) return;
    this.#reportedAtMs.set(key, nowMs);
    const { machines, ports } = this.#cluster;
    const controller = machines.controller();
    if (isLeading) this.#saveUse(key, nowMs).catch(ports.onBug);
    else if (controller !== undefined) machines.calls.notify(controller, TOKEN_USED, key);
  }

  /** By name, the expired ones included. */
  list(): readonly TokenDetail[] {
    return this.#table
      .entries()
      .map(([key, token]) => this.#detailOf(key, token))
      .toSorted((a, b) => compareTexts(a.name, b.name));
  }

  /** Resolves when every machine accepts the token. */
  async create({ name, role, expiresAt }: TokenBody): Promise<Result<TokenCreated>> {
    const expiresAtMs = expiresAt === undefined ? undefined : Date.parse(expiresAt);
    const token = { name, role, createdAtMs: Math.floor(this.#nowMs()), expiresAtMs };
    if ((expiresAtMs ?? Infinity) <= token.createdAtMs)
      return fail({ type: 'invalid-request', detail: '"expiresAt" is in the past.' });
    const secret = SECRET_PREFIX + randomBytes(SECRET_BYTES).toString('hex');
    const key = keyOfSecret(secret);
    const saved = await this.#table.change(() => {
      const taken = `A token called ${name} already exists. Choose another name, or delete that token.`;
      if (this.#keyOfName(name) !== undefined) return fail({ type: 'name-taken', detail: taken });
      const detail = `A server can have at most ${TOKENS_MAX} tokens. Delete one first.`;
      if (this.#table.size >= TOKENS_MAX) return fail({ type: 'invalid-request', detail });
      return succeed([[key, token]]);
    });
    return saved.ok ? succeed({ ...this.#detailOf(key, token), secret }) : saved;
  }

  /** Resolves when no machine accepts the token. */
  async remove(name: string): Promise<Result<undefined>> {
    const key = this.#keyOfName(name);
    if (key === undefined)
      return fail({ type: 'token-not-found', detail: `No token is called ${name.slice(0, 200)}.` });
    this.#usedAtMs.delete(key);
    this.#reportedAtMs.delete(key);
    return this.#table.change(() => succeed([[key, undefined]]));
  }

  /** Each machine has its own timer, since each holds open requests. */
  #notify(): void {
    clearTimeout(this.#expiryTimer);
    const nowMs = this.#nowMs();
    const leftMs = this.#table
      .values()
      .flatMap(({ expiresAtMs = 0 }) => (expiresAtMs > nowMs ? expiresAtMs - nowMs : []));
    if (leftMs.length > 0) {
      const delayMs = Math.min(...leftMs, EXPIRY_CHECK_MS_MAX);
      this.#expiryTimer = setTimeout(() => this.#notify(), delayMs).unref();
    }
    for (const listener of this.#listeners) listener();
  }

  #keyOfName(name: string): string | undefined {
    return this.#table.entries().find(([, token]) => token.name === name)?.[0];
  }

  /** A refusal is dropped: a full disk must not lock the token out. */
  async #saveUse(key: string, usedAtMs: number): Promise<void> {
    await this.#table.change(() => {
      const token = this.#table.get(key);
      return succeed(token === undefined ? [] : [[key, { ...token, usedAtMs }]]);
    });
  }

  #detailOf(
    key: string,
    { name, role, createdAtMs, expiresAtMs, usedAtMs }: NamedToken,
  ): TokenDetail {
    return {
      name,
      role,
      createdAt: new Date(createdAtMs).toISOString(),
      expiresAt: isoTime(expiresAtMs),
      lastUsedAt: isoTime(this.#usedAtMs.get(key) ?? usedAtMs),
    };
  }
}
