/**
 * Authenticates requests by the token, or by a cookie issued for it. Cookies are stored as hashes keyed
 * with the token, so the data folder contains no credentials, and a new token signs everybody out.
 */
import { createHash, createHmac, randomBytes, randomUUID, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import type { PersonDetail } from '@stormglass/contract';
import { storedCodec } from '@stormglass/node';
import type { Store } from '@stormglass/runtime';
import * as z from 'zod';
import { readCookie } from './sign-in-cookie.ts';

export const SIGN_IN_LIFETIME_MS = 30 * 24 * 60 * 60 * 1_000;
const SIGN_INS_MAX = 10_000;
const COOKIE_BYTES = 32;
const PREFIX = 'sign-in/';

export const OWNER: PersonDetail = {
  person: 'owner',
  name: 'Owner',
  role: 'owner',
  space: 'main',
  until: null,
};

/** A sign-in on disk. Separate from the public schema, which may gain required fields. */
const signInRecord = z.object({
  person: z.string(),
  name: z.string(),
  role: z.literal('owner'),
  space: z.string(),
  until: z.string().nullable(),
});
const codec = storedCodec((stored) => signInRecord.parse(stored));
const digest = (text: string): Buffer => createHash('sha256').update(text).digest();
const expiryMs = ({ until }: PersonDetail): number => Date.parse(until ?? '');

export const bearerOf = ({ authorization = '' }: IncomingHttpHeaders): string | undefined =>
  /^Bearer (?<token>.+)$/iu.exec(authorization)?.groups?.['token'];

interface SignInDependencies {
  readonly token: string | undefined;
  readonly store: Store;
  readonly nowMs: () => number;
  readonly warn: (error: unknown, message: string) => void;
}

export class SignIns {
  readonly hasToken: boolean;
  readonly #deps: SignInDependencies;
  readonly #tokenDigest: Buffer;
  /** By store key, oldest first. */
  #people = new Map<string, PersonDetail>();
  readonly #signOutListeners = new Set<() => void>();

  constructor(deps: SignInDependencies) {
    this.#deps = deps;
    this.hasToken = deps.token !== undefined;
    this.#tokenDigest = digest(deps.token ?? '');
  }

  async load(): Promise<void> {
    const { store, warn } = this.#deps;
    const people: [string, PersonDetail][] = [];
    for (const { key, bytes } of await store.scan({
      prefix: PREFIX,
      limit: Number.MAX_SAFE_INTEGER,
    })) {
      try {
        people.push([key, codec.decode(bytes)]);
      } catch (error) {
        warn(error, 'a stored sign-in is damaged: that person has to sign in again');
      }
    }
    this.#people = new Map(people.toSorted(([, a], [, b]) => expiryMs(a) - expiryMs(b)));
  }

  /** Compares digests in constant time, which also hides the token's length. */
  isToken(secret: string): boolean {
    return timingSafeEqual(digest(secret), this.#tokenDigest);
  }

  /** `undefined` if the request has no valid credentials. */
  personOf(headers: IncomingHttpHeaders): PersonDetail | undefined {
    if (!this.hasToken) return OWNER;
    const bearer = bearerOf(headers);
    if (bearer !== undefined) return this.isToken(bearer) ? OWNER : undefined;
    const person = this.#people.get(this.#keyOf(readCookie(headers)));
    return person !== undefined && expiryMs(person) > this.#deps.nowMs() ? person : undefined;
  }

  find(id: string): PersonDetail | undefined {
    return [...this.#people.values()].find(({ person }) => person === id);
  }

  invited(): readonly PersonDetail[] {
    return [...this.#people.values()].filter(({ role }) => role !== 'owner');
  }

  ownerName(): string {
    return [...this.#people.values()].findLast(({ role }) => role === 'owner')?.name ?? OWNER.name;
  }

  async signIn(name = OWNER.name): Promise<{ person: PersonDetail; cookie: string }> {
    const { store, nowMs, warn } = this.#deps;
    const cookie = randomBytes(COOKIE_BYTES).toString('base64url');
    const until = new Date(nowMs() + SIGN_IN_LIFETIME_MS).toISOString();
    const person = { ...OWNER, role: 'owner' as const, person: randomUUID(), name, until };
    const key = this.#keyOf(cookie);
    this.#people.set(key, person);
    try {
      await store.save([{ key, bytes: codec.encode(person) }], this.#dropOldest());
    } catch (error) {
      // A full disk must not lock out the operator.
      warn(error, 'a sign-in cannot be stored: it lasts until the server stops');
    }
    return { person, cookie };
  }

  async signOut(headers: IncomingHttpHeaders): Promise<void> {
    const key = this.#keyOf(readCookie(headers));
    if (!this.#people.delete(key)) return;
    for (const listener of this.#signOutListeners) listener();
    await this.#deps.store.remove([key]);
  }

  readonly onChange = (listener: () => void): void => {
    this.#signOutListeners.add(listener);
  };

  #keyOf(cookie = ''): string {
    return `${PREFIX}${createHmac('sha256', this.#tokenDigest).update(cookie).digest('base64url')}`;
  }

  #dropOldest(): readonly string[] {
    const dropped: string[] = [];
    for (const [key, person] of this.#people) {
      if (this.#people.size <= SIGN_INS_MAX && expiryMs(person) > this.#deps.nowMs()) break;
      this.#people.delete(key);
      dropped.push(key);
    }
    return dropped;
  }
}
