/**
 * `Headers`. As in Node, no name is forbidden.
 */
import { label } from './web-support.ts';

type Pair = [name: string, value: string];

export const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/u;
const SET_COOKIE = 'set-cookie';

function nameOf(input: unknown): string {
  const name = String(input);
  if (TOKEN.test(name)) return name.toLowerCase();
  throw new TypeError(`${JSON.stringify(name)} is an invalid header name.`);
}

const isBlank = (character: string | undefined): boolean =>
  character === ' ' || character === '\t' || character === '\r' || character === '\n';

function valueOf(name: string, input: unknown): string {
  const text = String(input);
  let [start, end] = [0, text.length];
  while (isBlank(text[start])) start += 1;
  while (end > start && isBlank(text[end - 1])) end -= 1;
  const value = text.slice(start, end);
  if (!/[\n\r\u{100}-\u{10FFFF}]/u.test(value) && !value.includes('\0')) return value;
  throw new TypeError(
    `The header ${name} has an invalid value: it must be one line of characters up to U+00FF.`,
  );
}

let seal: (headers: Headers) => void;
let isSealed: (headers: Headers) => boolean;

export class Headers {
  readonly #values = new Map<string, string[]>();
  #sorted: readonly Pair[] | undefined;
  #isImmutable = false;

  static {
    seal = (headers) => {
      headers.#isImmutable = true;
    };
    isSealed = (headers) => headers.#isImmutable;
  }

  constructor(init?: unknown) {
    if (init === undefined) return;
    if (typeof init !== 'object' || init === null)
      throw new TypeError('Headers must be an object, or a list of [name, value].');
    const pairs = Symbol.iterator in init ? (init as Iterable<unknown>) : Object.entries(init);
    for (const input of pairs) {
      const pair = typeof input === 'string' ? [] : [...(input as Iterable<unknown>)];
      if (pair.length !== 2) throw new TypeError('Each header in a list must be [name, value].');
      this.append(pair[0], pair[1]);
    }
  }

  append(input: unknown, value: unknown): void {
    const name = this.#nameToChange(input);
    this.#values.set(name, [...(this.#values.get(name) ?? []), valueOf(name, value)]);
  }

  set(input: unknown, value: unknown): void {
    const name = this.#nameToChange(input);
    this.#values.set(name, [valueOf(name, value)]);
  }

  delete(input: unknown): void {
    this.#values.delete(this.#nameToChange(input));
  }

  get(input: unknown): string | null {
    const name = nameOf(input);
    return this.#values.get(name)?.join(name === 'cookie' ? '; ' : ', ') ?? null;
  }

  getSetCookie(): string[] {
    return [...(this.#values.get(SET_COOKIE) ?? [])];
  }

  has(input: unknown): boolean {
    return this.#values.has(nameOf(input));
  }

  forEach(visit: (value: string, name: string, all: Headers) => void, self?: unknown): void {
    for (const [name, value] of this) visit.call(self, value, name, this);
  }

  /** In the order of names, and with the changes that are made meanwhile. Each cookie comes alone. */
  *entries(): Generator<Pair> {
    for (let index = 0; ; index += 1) {
      this.#sorted ??= [...this.#values.keys()]
        .toSorted()
        .flatMap((name) =>
          (name === SET_COOKIE ? this.getSetCookie() : [this.get(name) ?? '']).map(
            (value): Pair => [name, value],
          ),
        );
      const pair = this.#sorted[index];
      if (pair === undefined) return;
      yield [...pair];
    }
  }

  *keys(): Generator<string> {
    for (const [name] of this) yield name;
  }

  *values(): Generator<string> {
    for (const [, value] of this) yield value;
  }

  [Symbol.iterator](): Generator<Pair> {
    return this.entries();
  }

  #nameToChange(input: unknown): string {
    this.#sorted = undefined;
    if (!this.#isImmutable) return nameOf(input);
    throw new TypeError(
      'These headers are immutable. Change the headers of a copy: new ' +
        'Response(response.body, response).',
    );
  }
}

label(Headers, 'Headers');

/** Makes the headers immutable; with `like`, only if those are. */
export function sealed(headers: Headers, like?: Headers): Headers {
  if (like === undefined || isSealed(like)) seal(headers);
  return headers;
}
