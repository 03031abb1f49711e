/**
 * Cookies as Next.js and Netlify give them to a function.
 */
import { type Fields, isFields } from './gateway-event.ts';

const ATTRIBUTES = {
  secure: 'Secure',
  httpOnly: 'HttpOnly',
  partitioned: 'Partitioned',
  maxAge: 'Max-Age',
  domain: 'Domain',
  sameSite: 'SameSite',
  path: 'Path',
  expires: 'Expires',
};

/** The value of a header `Set-Cookie`. */
function lineOf(cookie: Fields): string {
  const attributes = Object.entries(ATTRIBUTES).flatMap(([field, name]) => {
    const given = cookie[field];
    if (given === true) return field === 'sameSite' ? `${name}=Strict` : name;
    if (typeof given !== 'string' && typeof given !== 'number' && !(given instanceof Date))
      return [];
    return `${name}=${field === 'expires' ? new Date(given).toUTCString() : String(given)}`;
  });
  const parts = [`${String(cookie['name'])}=${String(cookie['value'])}`, ...attributes];
  if (parts.some((part) => part.includes(';')))
    throw new TypeError('A cookie cannot have a semicolon. Encode its value.');
  return parts.join('; ');
}

function decoded(value: string): string {
  try {
    return decodeURIComponent(value);
  } catch {
    return value;
  }
}

const cookiesOf = (request: Headers | undefined): Map<string, string> =>
  new Map(
    Array.from(
      (request?.get('cookie') ?? '').matchAll(/([^\s;=]+)=([^;]*)/gu),
      ([, name = '', value = '']) => [name, value.trim()],
    ),
  );

const nameOf = (given: Fields | string): Fields => (isFields(given) ? given : { name: given });

/** The cookies of a request, of a response, or of both, as `cookies()` has them. */
export class NextCookies {
  readonly #values: Map<string, string>;
  readonly #response: Headers | undefined;

  constructor(request: Headers | undefined, response?: Headers) {
    this.#values = cookiesOf(request);
    this.#response = response;
  }

  get size(): number {
    return this.#values.size;
  }

  getAll(wanted?: Fields | string): readonly { name: string; value: string }[] {
    return Array.from(this.#values, ([name, value]) => ({ name, value: decoded(value) })).filter(
      ({ name }) => wanted === undefined || name === nameOf(wanted)['name'],
    );
  }

  get(name: Fields | string): object | undefined {
    return this.getAll(name)[0];
  }

  has(name: string): boolean {
    return this.#values.has(name);
  }

  set(first: Fields | string, second?: string, options?: Fields): this {
    const cookie: Fields = { path: '/', value: second ?? '', ...nameOf(first), ...options };
    const value = encodeURIComponent(String(cookie['value']));
    this.#response?.append('set-cookie', lineOf({ ...cookie, value }));
    this.#values.set(String(cookie['name']), value);
    return this;
  }

  delete(given: Fields | string): this {
    this.set({ ...nameOf(given), value: '', expires: 0 });
    this.#values.delete(String(nameOf(given)['name']));
    return this;
  }

  toString(): string {
    return Array.from(this.#values, (cookie) => cookie.join('=')).join('; ');
  }
}

/** `context.cookies`, which neither encodes nor decodes. */
export function netlifyCookiesOf(request: Headers, response: Headers): object {
  const set = (first: Fields | string, value?: string): void =>
    response.append('set-cookie', lineOf({ value, ...nameOf(first) }));
  return {
    get: (name: string) => cookiesOf(request).get(name),
    set,
    delete: (given: Fields | string) => set({ path: '/', ...nameOf(given), value: '', expires: 0 }),
  };
}
