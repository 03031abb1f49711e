/**
 * `URL` and `URLSearchParams`. The host parses all but short and well-formed queries, so the rules
 * are those of the standard.
 */
import { callService, label, provide } from './web-support.ts';

const PARTS = [
  'href',
  'origin',
  'protocol',
  'username',
  'password',
  'host',
  'hostname',
  'port',
  'pathname',
  'search',
  'hash',
] as const;

type Pair = [name: string, value: string];

const toPair = (input: unknown): Pair => {
  const pair = [...(input as Iterable<unknown>)];
  if (pair.length === 2) return [wellFormed(pair[0]), wellFormed(pair[1])];
  throw new TypeError('Each query pair must be an iterable [name, value] tuple');
};

const wellFormed = (value: unknown): string => String(value).toWellFormed();

/** Up to this length, a query is converted sooner here than in the host. */
const SHORT_LENGTH_MAX = 512;

const decodePart = (part: string): string =>
  /[%+]/u.test(part) ? decodeURIComponent(part.replaceAll('+', ' ')) : part;

/** Throws for a malformed escape. */
function parsePair(pair: string): Pair {
  const end = pair.includes('=') ? pair.indexOf('=') : pair.length;
  return [decodePart(pair.slice(0, end)), decodePart(pair.slice(end + 1))];
}

function parseQuery(text: string): Pair[] {
  try {
    const query = text.startsWith('?') ? text.slice(1) : text;
    if (query.length <= SHORT_LENGTH_MAX) return query.split('&').filter(Boolean).map(parsePair);
  } catch {
    // The host has the rules for malformed escapes.
  }
  return JSON.parse(callService('parseQuery', text) as string) as Pair[];
}

/** A form escapes five more characters than `encodeURIComponent`, and has `+` for a space. */
const encodePart = (part: string): string =>
  /^[\w*.-]*$/u.test(part)
    ? part
    : encodeURIComponent(part).replaceAll(/%20|[!'()~]/gu, (found) =>
        found === '%20' ? '+' : escape(found),
      );

function readInit(init: unknown): Pair[] {
  if ((typeof init !== 'object' && typeof init !== 'function') || init === null) {
    return parseQuery(wellFormed(init));
  }
  if (typeof (init as Partial<Iterable<unknown>>)[Symbol.iterator] === 'function') {
    return Array.from(init as Iterable<unknown>, toPair);
  }
  return Object.entries(init).map(([name, value]) => [wellFormed(name), wellFormed(value)]);
}

/** Private hooks with which `URL` keeps its query and its `searchParams` in step. */
let followQuery: (parameters: URLSearchParams, change: () => void) => void;
let queryOf: (parameters: URLSearchParams) => string;
let replaceQuery: (parameters: URLSearchParams, query: string) => void;

class URLSearchParams {
  #pairs: Pair[];
  #onChange: (() => void) | undefined;

  static {
    followQuery = (parameters, change) => {
      parameters.#onChange = change;
    };
    queryOf = (parameters) => parameters.#text();
    replaceQuery = (parameters, query) => {
      parameters.#pairs = parseQuery(query);
    };
  }

  constructor(init: unknown = '') {
    this.#pairs = readInit(init);
  }

  get size(): number {
    return this.#pairs.length;
  }

  append(name: unknown, value: unknown): void {
    this.#pairs.push([wellFormed(name), wellFormed(value)]);
    this.#changed();
  }

  delete(name: unknown, value?: unknown): void {
    const isOther = this.#differsFrom(name, value);
    this.#pairs = this.#pairs.filter(isOther);
    this.#changed();
  }

  get(name: unknown): string | null {
    const wanted = wellFormed(name);
    return this.#pairs.find(([known]) => known === wanted)?.[1] ?? null;
  }

  getAll(name: unknown): string[] {
    const wanted = wellFormed(name);
    return this.#pairs.flatMap(([known, value]) => (known === wanted ? [value] : []));
  }

  has(name: unknown, value?: unknown): boolean {
    return !this.#pairs.every(this.#differsFrom(name, value));
  }

  set(name: unknown, value: unknown): void {
    const [wanted, text] = [wellFormed(name), wellFormed(value)];
    const first = this.#pairs.find(([known]) => known === wanted);
    if (first === undefined) this.#pairs.push([wanted, text]);
    else {
      first[1] = text;
      this.#pairs = this.#pairs.filter((pair) => pair === first || pair[0] !== wanted);
    }
    this.#changed();
  }

  sort(): void {
    this.#pairs.sort(([a], [b]) => {
      if (a === b) return 0;
      return a < b ? -1 : 1;
    });
    this.#changed();
  }

  forEach(visit: (value: string, name: string, all: URLSearchParams) => void, self?: unknown) {
    for (const [name, value] of this.#entries()) visit.call(self, value, name, this);
  }

  entries(): Generator<Pair> {
    return this.#entries();
  }

  /** A subclass may build its `entries` on `keys`, so no method calls a public one. */
  *#entries(): Generator<Pair> {
    for (let index = 0; index < this.#pairs.length; index += 1) {
      const [name, value] = this.#pairs[index] as Pair;
      yield [name, value];
    }
  }

  *keys(): Generator<string> {
    for (const [name] of this.#entries()) yield name;
  }

  *values(): Generator<string> {
    for (const [, value] of this.#entries()) yield value;
  }

  [Symbol.iterator](): Generator<Pair> {
    return this.#entries();
  }

  toString(): string {
    return this.#text();
  }

  #text(): string {
    return this.#pairs.map(([name, value]) => `${encodePart(name)}=${encodePart(value)}`).join('&');
  }

  #differsFrom(name: unknown, value: unknown): (pair: Pair) => boolean {
    const wanted = wellFormed(name);
    const text = value === undefined ? undefined : wellFormed(value);
    return (pair) => pair[0] !== wanted || (text !== undefined && pair[1] !== text);
  }

  #changed(): void {
    this.#onChange?.();
  }
}

const partsIn = (lines: unknown): readonly string[] | undefined =>
  typeof lines === 'string' ? lines.split('\n') : undefined;

const parse = (url: unknown, base: unknown): readonly string[] | undefined =>
  partsIn(
    callService('parseUrl', wellFormed(url), base === undefined ? undefined : wellFormed(base)),
  );

function invalid(url: unknown): TypeError {
  return Object.assign(new TypeError(`Invalid URL: ${String(url).slice(0, 200)}`), {
    code: 'ERR_INVALID_URL',
    input: String(url),
  });
}

class URL {
  #parts: readonly string[];
  /** The parameters, if they have changed since the parts were made. */
  #changedQuery: URLSearchParams | undefined;
  #parameters: URLSearchParams | undefined;

  static canParse(url: unknown, base?: unknown): boolean {
    return parse(url, base) !== undefined;
  }

  static parse(url: unknown, base?: unknown): URL | null {
    return URL.canParse(url, base) ? new URL(url, base) : null;
  }

  static {
    for (const [index, name] of PARTS.entries()) {
      const setter = {
        set(this: URL, value: unknown) {
          this.#change(name, value);
        },
      };
      Object.defineProperty(this.prototype, name, {
        configurable: true,
        enumerable: true,
        get(this: URL) {
          return this.#currentParts()[index];
        },
        ...(name === 'origin' ? {} : setter),
      });
    }
  }

  constructor(url: unknown, base?: unknown) {
    const parts = parse(url, base);
    if (parts === undefined) throw invalid(url);
    this.#parts = parts;
  }

  get searchParams(): URLSearchParams {
    if (this.#parameters === undefined) {
      this.#parameters = new URLSearchParams(this.#parts[PARTS.indexOf('search')]);
      followQuery(this.#parameters, () => (this.#changedQuery = this.#parameters));
    }
    return this.#parameters;
  }

  toString(): string {
    return this.#currentParts()[0] ?? '';
  }

  toJSON(): string {
    return this.toString();
  }

  /** Rewrites the URL only when it is read, since many changes of the parameters may come first. */
  #currentParts(): readonly string[] {
    if (this.#changedQuery !== undefined) this.#take('search', queryOf(this.#changedQuery));
    this.#changedQuery = undefined;
    return this.#parts;
  }

  #change(name: string, value: unknown): void {
    this.#currentParts();
    this.#take(name, value);
    if (this.#parameters === undefined || (name !== 'search' && name !== 'href')) return;
    replaceQuery(this.#parameters, this.#parts[PARTS.indexOf('search')] ?? '');
  }

  /** An invalid value leaves the URL unchanged, except that an invalid `href` throws. */
  #take(name: string, value: unknown): void {
    const parts = partsIn(callService('changeUrl', this.#parts[0], name, wellFormed(value)));
    if (parts === undefined) throw invalid(value);
    this.#parts = parts;
  }
}

label(URL, 'URL');
label(URLSearchParams, 'URLSearchParams');
provide({ URL, URLSearchParams });
