/**
 * The people who are signed in, and who sends a request. Cookies are stored as hashes keyed with the token,
 * so the records contain no credentials, and a new token signs everybody out.
 */
import { createHmac, randomBytes, randomUUID, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import type { PersonDetail } from '@stormglass/contract';
import {
  type NamedToken,
  type SignIn,
  Table,
  type TableCluster,
  TABLES,
} from '@stormglass/control';
import { EXPIRY_CHECK_MS_MAX, NamedTokens } from './named-tokens.ts';
import { digestOf } from './secrets.ts';
import { readCookie } from './sign-in-cookie.ts';

export const SIGN_IN_LIFETIME_MS = 30 * 24 * 60 * 60 * 1_000;
const OWNER_SIGN_INS_MAX = 10_000;
const SIGN_INS_PER_TOKEN_MAX = 100;
const COOKIE_BYTES = 32;
const TOKEN_TAG_BYTES = 4;

/** Whoever sends the token. This person has a record, with the id as its key, only after a change of name. */
export const OWNER: PersonDetail = {
  person: 'owner',
  name: 'Owner',
  role: 'owner',
  space: 'main',
  until: null,
};

/** The public fields of a sign-in. */
export const detailOf = ({
  person,
  name,
  role,
  space,
  until,
  tokenRole,
}: SignIn): PersonDetail => ({
  person,
  name,
  role,
  space,
  until,
  ...(tokenRole !== undefined && { tokenRole }),
});

/** Whoever sends a named token. Clients that know only the roles of a class see the nearest of those. */
const holderOf = (key: string, { name, role }: NamedToken): SignIn => ({
  person: `token-${name}`,
  name,
  role: role === 'read' ? 'follow' : 'edit',
  space: OWNER.space,
  until: null,
  token: key,
  tokenRole: role,
});

export const isInvited = ({ role, tokenRole }: Pick<PersonDetail, 'role' | 'tokenRole'>): boolean =>
  role !== 'owner' && tokenRole === undefined;

/** The name that a change records: that of the caller's named token. */
export const actorOf = ({ name, tokenRole }: PersonDetail): string | undefined =>
  tokenRole === undefined ? undefined : name;

export const expiryMs = ({ until }: PersonDetail): number =>
  until === null ? Infinity : Date.parse(until);

export const PERSONAL_SPACE_PREFIX = 'p-';

function spaceOf(signIn: Omit<SignIn, 'space'>): string {
  if (!isInvited(signIn)) return OWNER.space;
  return signIn.role === 'follow' ? 'class' : PERSONAL_SPACE_PREFIX + signIn.person;
}

export const bearerOf = ({ authorization = '' }: IncomingHttpHeaders): string | undefined =>
  /^Bearer (?<token>.+)$/iu.exec(authorization)?.groups?.['token'];

/** A page cannot put a header on a WebSocket, so it offers the token as a subprotocol, in hexadecimal. */
function offeredTokenOf(headers: IncomingHttpHeaders): string | undefined {
  const offer = /\bbearer\.(?<hex>[\da-f]+)/u.exec(headers['sec-websocket-protocol'] ?? '');
  return offer === null ? undefined : Buffer.from(offer.groups?.['hex'] ?? '', 'hex').toString();
}

interface SignInDependencies {
  readonly cluster: TableCluster;
  readonly token: string | undefined;
  readonly nowMs: () => number;
  /** Called before the record of an invited person is deleted. */
  readonly requestPurge?: (() => Promise<void>) | undefined;
}

export class SignIns {
  readonly hasToken: boolean;
  readonly tokens: NamedTokens;
  readonly #nowMs: () => number;
  readonly #requestPurge: SignInDependencies['requestPurge'];
  readonly #tokenDigest: Buffer;
  readonly #tokenTag: string;
  /** By the hash of the cookie, oldest first. */
  readonly #records: Table<SignIn>;
  readonly #keysByPerson = new Map([[OWNER.person, OWNER.person]]);
  readonly #listeners = new Set<() => void>();
  #expiryTimer: NodeJS.Timeout | undefined;
  /** The listeners know of every expiry up to this time. */
  #notifiedAtMs: number;

  constructor(deps: SignInDependencies) {
    this.#nowMs = deps.nowMs;
    this.#requestPurge = deps.requestPurge;
    this.#notifiedAtMs = deps.nowMs();
    this.hasToken = deps.token !== undefined;
    this.#tokenDigest = digestOf(deps.token ?? '');
    this.#tokenTag = this.keyedHash('token tag').toString('hex', 0, TOKEN_TAG_BYTES);
    this.#records = new Table(deps.cluster, TABLES.signIns);
    this.tokens = new NamedTokens(deps.cluster, deps.nowMs);
  }

  async load(term: AbortSignal): Promise<void> {
    await Promise.all([this.#records.lead(term), this.tokens.lead(term)]);
    for (const [key, { person }] of this.#records.entries()) this.#keysByPerson.set(person, key);
    const stop = this.tokens.onChange(() => {
      for (const record of this.#records.values())
        if (record.token !== undefined && !this.isValid(record)) this.#forget(record);
      this.#notify();
    });
    term.addEventListener('abort', stop);
    this.#watchExpiry();
  }

  close(): Promise<void> {
    clearTimeout(this.#expiryTimer);
    return this.#records.flush();
  }

  /** Compares digests in constant time, which also hides the token's length. */
  isToken(secret: string): boolean {
    return timingSafeEqual(digestOf(secret), this.#tokenDigest);
  }

  /** A hash that only a holder of the token can compute. */
  keyedHash(text: string): Buffer {
    return createHmac('sha256', this.#tokenDigest).update(text).digest();
  }

  /** `undefined` if the request has no valid credentials. */
  personOf(headers: IncomingHttpHeaders): SignIn | undefined {
    if (!this.hasToken) return this.find(OWNER.person);
    const tokens = [bearerOf(headers), offeredTokenOf(headers)];
    if (tokens.some((token) => token !== undefined && this.isToken(token)))
      return this.find(OWNER.person);
    const key = this.tokens.keyOf(tokens[0]) ?? this.tokens.keyOf(tokens[1]);
    // Another token does not void the cookie: a single-sign-on proxy adds its own to every request.
    const person = key === undefined ? this.cookieHolder(headers) : this.holderOfToken(key);
    if (person === undefined || !this.isValid(person)) return undefined;
    if (person.token !== undefined) this.tokens.noteUse(person.token);
    return person;
  }

  /** `undefined` once the named token with this key has ended. */
  holderOfToken(key: string): SignIn | undefined {
    const token = this.tokens.get(key);
    return token && holderOf(key, token);
  }

  /** Returns a cheap way to repeat {@link personOf}, for a stream that outlasts its request. */
  track(headers: IncomingHttpHeaders): () => SignIn | undefined {
    const first = this.personOf(headers);
    // Only a cookie has an `until`, and a record.
    if (first?.token !== undefined && first.until === null)
      return () => (this.isValid(first) ? first : undefined);
    const id = first?.person ?? '';
    const key = this.#keysByPerson.get(id);
    return () => {
      const person = this.#keysByPerson.get(id) === key ? this.find(id) : undefined;
      return person !== undefined && this.isValid(person) ? person : undefined;
    };
  }

  /** The sign-in of the request's cookie, even if it has expired. */
  cookieHolder(headers: IncomingHttpHeaders): SignIn | undefined {
    return this.#records.get(this.#keyOf(readCookie(headers)));
  }

  /** False for somebody who joined under another token. Such a record is kept only for the export. */
  readonly matchesToken = ({ tokenTag }: SignIn): boolean =>
    !this.hasToken || tokenTag === undefined || tokenTag === this.#tokenTag;

  readonly isValid = (person: SignIn): boolean =>
    expiryMs(person) > this.#nowMs() &&
    this.matchesToken(person) &&
    (person.token === undefined || this.tokens.get(person.token) !== undefined);

  /**
   * How long the browser keeps the cookie. Beyond `until` a cookie opens nothing, but together with a new
   * invitation it leads back to the person's space. Followers have no space.
   */
  cookieLifetimeMs(person: SignIn): number {
    return person.role === 'follow'
      ? Math.max(0, expiryMs(person) - this.#nowMs())
      : SIGN_IN_LIFETIME_MS;
  }

  find(id: string): SignIn | undefined {
    const record = this.#records.get(this.#keysByPerson.get(id) ?? '');
    return record ?? (id === OWNER.person ? OWNER : undefined);
  }

  /** Includes expired sign-ins: their answers and spaces are kept until the class is closed. */
  invited(): readonly SignIn[] {
    return this.#records.values().filter(isInvited);
  }

  ownerName(): string {
    const named = this.#records
      .values()
      .findLast(({ role, name }) => role === 'owner' && name !== OWNER.name);
    return (named ?? OWNER).name;
  }

  /** Issues a cookie, which replaces the person's previous one. */
  async signIn(fields: Omit<SignIn, 'space'>): Promise<{ person: SignIn; cookie: string }> {
    const cookie = randomBytes(COOKIE_BYTES).toString('base64url');
    const person = {
      ...fields,
      space: spaceOf(fields),
      joinedAtMs: this.#nowMs(),
      ...(fields.role !== 'owner' && { tokenTag: this.#tokenTag }),
    };
    const key = this.#keyOf(cookie);
    const oldKey = this.#keysByPerson.get(person.person);
    this.#keysByPerson.set(person.person, key);
    const written =
      oldKey === undefined
        ? this.#records.set(key, person)
        : this.#records.move(oldKey, key, person);
    if (!isInvited(person)) this.#forgetOld(person.token);
    this.#notify();
    await written;
    return { person, cookie };
  }

  /** Issues a further cookie to the holder of a named token. */
  signInWithToken(holder: SignIn): Promise<{ person: SignIn; cookie: string }> {
    const { token = '' } = holder;
    const { expiresAtMs = Infinity } = this.tokens.get(token) ?? {};
    const until = new Date(
      Math.min(expiresAtMs, this.#nowMs() + SIGN_IN_LIFETIME_MS),
    ).toISOString();
    this.tokens.noteUse(token);
    return this.signIn({ ...holder, person: randomUUID(), until });
  }

  /** Replaces the records of these people, except those who have been signed out meanwhile. */
  update(people: readonly SignIn[]): Promise<void> {
    for (const record of people) {
      const key = this.#keysByPerson.get(record.person);
      if (key !== undefined) void this.#records.set(key, { ...record, space: spaceOf(record) });
    }
    this.#notify();
    return this.#records.whenWritten();
  }

  signOut(people: readonly SignIn[]): Promise<void> {
    if (people.some(isInvited)) void this.#requestPurge?.();
    for (const person of people) this.#forget(person);
    this.#notify();
    return this.#records.whenWritten();
  }

  /** Calls back when somebody signs in or out, is changed, or expires. */
  readonly onChange = (listener: () => void): void => {
    this.#listeners.add(listener);
  };

  #keyOf(cookie = ''): string {
    return this.keyedHash(cookie).toString('base64url');
  }

  #forget({ person }: SignIn): void {
    const key = this.#keysByPerson.get(person);
    if (key === undefined || person === OWNER.person) return;
    this.#keysByPerson.delete(person);
    void this.#records.delete(key);
  }

  /** @param token the key of a named token; without one, the owner's sign-ins are meant */
  #forgetOld(token: string | undefined): void {
    const all = this.#records
      .values()
      .filter((record) => !isInvited(record) && record.token === token);
    const max = token === undefined ? OWNER_SIGN_INS_MAX : SIGN_INS_PER_TOKEN_MAX;
    for (const [index, signIn] of all.entries()) {
      if (index < all.length - max || !this.isValid(signIn)) this.#forget(signIn);
    }
  }

  #notify(): void {
    this.#notifiedAtMs = this.#nowMs();
    for (const listener of this.#listeners) listener();
    this.#watchExpiry();
  }

  #watchExpiry(): void {
    clearTimeout(this.#expiryTimer);
    const nextMs = Math.min(
      ...this.#records
        .values()
        .map(expiryMs)
        .filter((ms) => ms > this.#notifiedAtMs),
    );
    if (nextMs === Infinity) return;
    const delayMs = Math.max(0, Math.min(nextMs - this.#nowMs(), EXPIRY_CHECK_MS_MAX));
    this.#expiryTimer = setTimeout(() => this.#notify(), delayMs).unref();
  }
}
