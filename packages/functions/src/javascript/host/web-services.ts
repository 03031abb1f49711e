/**
 * The host functions behind the web globals of an isolate. Assume that user code can call them with any
 * arguments: each takes only copied values, keeps no state, accesses nothing but its arguments, and
 * runs in time proportional to them. `callWebService` never throws.
 */
import { createHash, getRandomValues, randomUUID } from 'node:crypto';
import type { CallWebService, WebServiceName } from '../bridge/web-support.ts';

const URL_PARTS = [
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
const HASHES = new Map([
  ['SHA-1', 'sha1'],
  ['SHA-256', 'sha256'],
  ['SHA-384', 'sha384'],
  ['SHA-512', 'sha512'],
]);
const RANDOM_BYTES_MAX = 65_536;

type WebService = (...values: readonly unknown[]) => unknown;

const partsOf = (url: URL): string[] => URL_PARTS.map((part) => url[part]);
const isText = (value: unknown): value is string => typeof value === 'string';
const isBytes = (value: unknown): value is Uint8Array => value instanceof Uint8Array;

function parseUrl(url: unknown, base: unknown): string[] | undefined {
  if (!isText(url) || !(base === undefined || isText(base))) return undefined;
  const parsed = URL.parse(url, base);
  return parsed === null ? undefined : partsOf(parsed);
}

function changeUrl(href: unknown, part: unknown, value: unknown): string[] | undefined {
  if (!isText(href) || !isText(value)) return undefined;
  const url = new URL(href);
  const known = URL_PARTS.find((candidate) => candidate === part);
  if (known === undefined || known === 'origin') return undefined;
  url[known] = value;
  return partsOf(url);
}

function formatQuery(texts: unknown): string | undefined {
  if (!Array.isArray(texts)) return undefined;
  const query = new URLSearchParams();
  for (let index = 0; index < texts.length; index += 2) {
    query.append(String(texts[index]), String(texts[index + 1]));
  }
  return query.toString();
}

function decodeText(
  bytes: unknown,
  encoding: unknown,
  ...[fatal, ignoreBOM, stream]: readonly unknown[]
): string | undefined {
  if (!isBytes(bytes) || !isText(encoding)) return undefined;
  const decoder = new TextDecoder(encoding, {
    fatal: fatal === true,
    ignoreBOM: ignoreBOM === true,
  });
  return decoder.decode(bytes, { stream: stream === true });
}

function digest(algorithm: unknown, bytes: unknown): Uint8Array | undefined {
  const hash = isText(algorithm) ? HASHES.get(algorithm.toUpperCase()) : undefined;
  if (hash === undefined || !isBytes(bytes)) return undefined;
  return new Uint8Array(createHash(hash).update(bytes).digest());
}

const randomBytes = (length: unknown): Uint8Array | undefined =>
  typeof length === 'number' && length >= 0 && length <= RANDOM_BYTES_MAX
    ? getRandomValues(new Uint8Array(length))
    : undefined;

const services = {
  parseUrl,
  changeUrl,
  parseQuery: (query) => (isText(query) ? [...new URLSearchParams(query)].flat() : undefined),
  formatQuery,
  encodeText: (text) => (isText(text) ? new TextEncoder().encode(text) : undefined),
  decodeText,
  findEncoding: (label) => (isText(label) ? new TextDecoder(label).encoding : undefined),
  encodeBase64: (text) => (isText(text) ? btoa(text) : undefined),
  decodeBase64: (text) => (isText(text) ? atob(text) : undefined),
  digest,
  randomBytes,
  randomUuid: () => randomUUID(),
  now: () => performance.now(),
  // Crossing the isolate's boundary already makes a structured clone.
  copy: (value) => value,
} satisfies Record<WebServiceName, WebService>;

const byName: ReadonlyMap<unknown, WebService> = new Map(Object.entries(services));

export const callWebService: CallWebService = (name, ...values) => {
  try {
    return byName.get(name)?.(...values);
  } catch {
    // An invalid argument, or a stack that user code had used up.
    return undefined;
  }
};
