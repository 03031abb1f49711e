/**
 * The host functions behind the web globals of an isolate. Assume that user code can call them with any
 * arguments: each takes only copied values, accesses nothing but its arguments or what a random token among
 * them names, and runs in time proportional to them or within the call's allowance. `callWebService` never
 * throws.
 */
import { getRandomValues, randomUUID } from 'node:crypto';
import { trimmed } from '../bridge/trimmed.ts';
import type { Answer, ComputingService, WebServiceName } from '../bridge/web-support.ts';
import type { Allowance } from './allowance.ts';
import { convertWithBuffer } from './buffer-service.ts';
import { computeWithCrypto } from './crypto/crypto-service.ts';
import { libraryText } from './web-libraries.ts';
import { convertWithZlib } from './zlib-service.ts';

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
const RANDOM_BYTES_MAX = 65_536;

type WebService = (...values: readonly unknown[]) => unknown;

/** One line for each part. A string crosses to an isolate several times faster than an array. */
const partsOf = (url: URL): string => URL_PARTS.map((part) => url[part]).join('\n');
const isText = (value: unknown): value is string => typeof value === 'string';
const isBytes = (value: unknown): value is Uint8Array => value instanceof Uint8Array;

function parseUrl(url: unknown, base: unknown): string | undefined {
  if (!isText(url) || !(base === undefined || isText(base))) return undefined;
  const parsed = URL.parse(url, base);
  return parsed === null ? undefined : partsOf(parsed);
}

function changeUrl(href: unknown, part: unknown, value: unknown): string | undefined {
  if (!isText(href) || !isText(value)) return undefined;
  const url = new URL(href);
  const known = URL_PARTS.find((candidate) => candidate === part);
  if (known === undefined || known === 'origin') return undefined;
  url[known] = value;
  return partsOf(url);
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

const randomBytes = (length: unknown): Uint8Array | undefined =>
  typeof length === 'number' && length >= 0 && length <= RANDOM_BYTES_MAX
    ? getRandomValues(new Uint8Array(length))
    : undefined;

const services = {
  parseUrl,
  changeUrl,
  parseQuery: (query) =>
    isText(query) ? JSON.stringify([...new URLSearchParams(query)]) : undefined,
  encodeText: (text) => (isText(text) ? new TextEncoder().encode(text) : undefined),
  decodeText,
  findEncoding: (label) => (isText(label) ? new TextDecoder(label).encoding : undefined),
  encodeBase64: (text) => (isText(text) ? btoa(text) : undefined),
  decodeBase64: (text) => (isText(text) ? atob(text) : undefined),
  buffer: convertWithBuffer,
  randomBytes,
  randomUuid: () => randomUUID(),
  now: () => performance.now(),
  // Crossing the isolate's boundary already makes a structured clone.
  copy: (value) => value,
  library: libraryText,
} satisfies Record<Exclude<WebServiceName, ComputingService>, WebService>;

const byName: ReadonlyMap<unknown, WebService> = new Map(Object.entries(services));

/** Node checks the arguments, and its errors go back to the function. */
type Compute = (allowance: Allowance, ...values: never[]) => unknown;

const computing: ReadonlyMap<unknown, Compute> = new Map<ComputingService, Compute>([
  ['crypto', computeWithCrypto],
  ['zlib', convertWithZlib],
]);

function answerOf(compute: Compute, values: readonly unknown[]): Answer {
  try {
    const value: unknown = Reflect.apply(compute, undefined, values);
    // The buffer of a view may be Node's pool, and hold the bytes of others.
    return isBytes(value) ? trimmed(value) : { value };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const code = 'code' in error && isText(error.code) ? error.code : undefined;
    return { name: error.name, message: error.message, code };
  }
}

export function callWebService(
  allowance: () => Allowance,
  name: WebServiceName,
  values: readonly unknown[],
): unknown {
  try {
    const compute = computing.get(name);
    return compute ? answerOf(compute, [allowance(), ...values]) : byName.get(name)?.(...values);
  } catch {
    // An invalid argument, or a stack that user code had used up.
    return undefined;
  }
}
