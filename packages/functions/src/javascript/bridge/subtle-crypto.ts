/**
 * `SubtleCrypto` and `CryptoKey`. The host computes synchronously, so a module can import keys as it loads.
 */
import { trimmed } from './trimmed.ts';
import { DOMException } from './web-exception.ts';
import { askHost, CLONE } from './web-support.ts';
import { bytesOf } from './web-text.ts';

type Members = Readonly<Record<string, unknown>>;

interface KeyRecord {
  readonly type: string;
  readonly extractable: boolean;
  readonly algorithm: Members;
  readonly usages: readonly string[];
}

const USAGES = 'encrypt decrypt sign verify deriveKey deriveBits wrapKey unwrapKey'.split(' ');
const FORMATS = ['raw', 'jwk', 'spki', 'pkcs8'];
/** The members of all algorithms. The host ignores those that an algorithm does not have. */
const MEMBERS =
  `name hash namedCurve length modulusLength publicExponent saltLength context label iv counter
  additionalData tagLength salt info iterations`.split(/\s+/u);
const JWK_MEMBERS = 'kty use key_ops alg ext crv x y d n e p q dp dq qi k'.split(' ');

/** The classes have no public constructors. */
export const INTERNAL = Symbol('internal');

export function checkInternal(token: unknown): void {
  if (token !== INTERNAL) throw new TypeError('Illegal constructor');
}

const isObject = (value: unknown): value is Members => typeof value === 'object' && value !== null;
const isBytes = (value: unknown): boolean =>
  ArrayBuffer.isView(value) || value instanceof ArrayBuffer;

let recordOf: (key: unknown) => KeyRecord;

export class CryptoKey {
  readonly #record: KeyRecord;
  /** Copies, since user code may change them. */
  readonly #algorithm: Members;
  readonly #usages: readonly string[];

  static {
    recordOf = (key) => {
      if (isObject(key) && #record in key) return key.#record;
      throw new TypeError('The key must be a CryptoKey. Make one with crypto.subtle.importKey.');
    };
  }

  constructor(token: unknown, record: KeyRecord) {
    checkInternal(token);
    const { algorithm, usages } = record;
    this.#record = record;
    this.#algorithm = {
      ...algorithm,
      ...(isObject(algorithm['hash']) && { hash: { ...algorithm['hash'] } }),
    };
    this.#usages = [...usages];
  }

  get type(): string {
    return this.#record.type;
  }

  get extractable(): boolean {
    return this.#record.extractable;
  }

  get algorithm(): Members {
    return this.#algorithm;
  }

  get usages(): readonly string[] {
    return this.#usages;
  }

  [CLONE](): CryptoKey {
    return new CryptoKey(INTERNAL, this.#record);
  }
}

/** A buffer that has been transferred counts as empty. */
function dataOf(input: unknown): Uint8Array {
  const isEmpty = isBytes(input) && (input as ArrayBuffer).byteLength === 0;
  return isEmpty ? new Uint8Array() : trimmed(bytesOf(input));
}

function parametersOf(input: unknown): Members {
  if (!isObject(input)) return { name: String(input) };
  return Object.fromEntries(
    MEMBERS.flatMap((name): [string, unknown][] => {
      const value = input[name];
      if (value === undefined) return [];
      if (isBytes(value)) return [[name, dataOf(value)]];
      return [[name, name === 'hash' && isObject(value) ? { name: value['name'] } : value]];
    }),
  );
}

function oneOf(subject: string, known: readonly string[], input: unknown): string {
  if (known.includes(String(input))) return String(input);
  throw new TypeError(`${subject} must be one of ${known.join(', ')}; got ${String(input)}.`);
}

const formatOf = (input: unknown): string => oneOf("A key's format", FORMATS, input);

/** The algorithm, `extractable` and the usages of a key to make. */
function wanted([algorithm, extractable, list]: readonly unknown[]): readonly unknown[] {
  if (!isObject(list) || !(Symbol.iterator in list))
    throw new TypeError('The usages must be a list.');
  const usages = Array.from(list as Iterable<unknown>, (one) => oneOf('A usage', USAGES, one));
  return [parametersOf(algorithm), { extractable: Boolean(extractable), usages }];
}

function jwkOf(input: unknown): Members {
  if (!isObject(input) || isBytes(input)) throw new TypeError('A JWK must be an object.');
  return Object.fromEntries(JWK_MEMBERS.map((name) => [name, input[name]]));
}

function derivationOf(usage: string, algorithm: unknown, key: unknown): Members {
  const other = isObject(algorithm) ? algorithm['public'] : undefined;
  return {
    usage,
    parameters: parametersOf(algorithm),
    key: recordOf(key),
    other: other instanceof CryptoKey ? recordOf(other) : undefined,
  };
}

const wrappingOf = (format: unknown, key: unknown, algorithm: unknown): Members => ({
  format: formatOf(format),
  key: recordOf(key),
  parameters: parametersOf(algorithm),
});

function ask(operation: string, ...values: readonly unknown[]): unknown {
  try {
    const value = askHost('crypto', `subtle.${operation}`, ...values);
    return value instanceof Uint8Array ? value.buffer : value;
  } catch (error) {
    if (error instanceof TypeError || !(error instanceof Error)) throw error;
    const isOfNode = error.name === 'Error' || error.name === 'RangeError';
    throw new DOMException(error.message, isOfNode ? 'OperationError' : error.name);
  }
}

const keyOf = (record: unknown): CryptoKey => new CryptoKey(INTERNAL, record as KeyRecord);

export class SubtleCrypto {
  constructor(token: unknown) {
    checkInternal(token);
  }

  async digest(algorithm: unknown, data: unknown): Promise<unknown> {
    const name = isObject(algorithm) ? algorithm['name'] : algorithm;
    if (name === undefined) throw new TypeError('The algorithm needs `name`.');
    return ask('digest', name, dataOf(data));
  }

  async sign(algorithm: unknown, key: unknown, data: unknown): Promise<unknown> {
    return ask('sign', parametersOf(algorithm), recordOf(key), dataOf(data));
  }

  async verify(
    algorithm: unknown,
    key: unknown,
    signature: unknown,
    data: unknown,
  ): Promise<unknown> {
    return ask('verify', parametersOf(algorithm), recordOf(key), [dataOf(signature), dataOf(data)]);
  }

  async encrypt(algorithm: unknown, key: unknown, data: unknown): Promise<unknown> {
    return ask('cipher', 'encrypt', parametersOf(algorithm), recordOf(key), dataOf(data));
  }

  async decrypt(algorithm: unknown, key: unknown, data: unknown): Promise<unknown> {
    return ask('cipher', 'decrypt', parametersOf(algorithm), recordOf(key), dataOf(data));
  }

  /** An addition of Cloudflare's Workers. Its time depends only on the length. */
  timingSafeEqual(first: unknown, second: unknown): boolean {
    const [a, b] = [dataOf(first), dataOf(second)];
    // A secret's placeholder would never be equal.
    for (const bytes of [a, b]) askHost('crypto', 'node.check', bytes);
    if (a.length !== b.length) throw new TypeError('Input buffers must have the same byte length.');
    return a.reduce((difference, byte, index) => difference | (byte ^ (b[index] ?? 0)), 0) === 0;
  }

  async generateKey(...made: readonly unknown[]): Promise<unknown> {
    const [first, privateKey] = (ask('generateKey', wanted(made)) as unknown[]).map(keyOf);
    return privateKey === undefined ? first : { publicKey: first, privateKey };
  }

  async importKey(input: unknown, given: unknown, ...made: readonly unknown[]): Promise<CryptoKey> {
    const [format, key] = [formatOf(input), wanted(made)];
    const data = format === 'jwk' ? jwkOf(given) : dataOf(given);
    return keyOf(ask('importKey', { format, data }, key));
  }

  async exportKey(format: unknown, key: unknown): Promise<unknown> {
    return ask('exportKey', formatOf(format), recordOf(key));
  }

  async deriveBits(algorithm: unknown, key: unknown, length: unknown = null): Promise<unknown> {
    const bits = length === null ? null : Number(length) >>> 0;
    return ask('deriveBits', derivationOf('deriveBits', algorithm, key), bits);
  }

  async deriveKey(
    algorithm: unknown,
    key: unknown,
    ...made: readonly unknown[]
  ): Promise<CryptoKey> {
    return keyOf(ask('deriveKey', derivationOf('deriveKey', algorithm, key), wanted(made)));
  }

  async wrapKey(
    format: unknown,
    wrapped: unknown,
    key: unknown,
    algorithm: unknown,
  ): Promise<unknown> {
    return ask('wrapKey', wrappingOf(format, key, algorithm), recordOf(wrapped));
  }

  async unwrapKey(...values: readonly unknown[]): Promise<CryptoKey> {
    const [format, wrapped, key, algorithm, ...made] = values;
    return keyOf(
      ask('unwrapKey', wrappingOf(format, key, algorithm), dataOf(wrapped), wanted(made)),
    );
  }
}
