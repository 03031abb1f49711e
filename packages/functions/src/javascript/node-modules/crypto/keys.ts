/**
 * The keys of `node:crypto`. A `KeyObject` holds its own bytes, and the host reads them for each use.
 */
import { ask, bytesOf, type Data, viewOf } from '../host.ts';

type KeyType = 'secret' | 'public' | 'private';
type Options = Readonly<Record<string, unknown>>;

interface Key {
  readonly type: KeyType;
  readonly bytes: Uint8Array;
  readonly keyType?: string;
  readonly details?: object;
}

export type KeyLike = Data | KeyObject;
export type KeyInput = KeyLike | (Options & { readonly key: KeyLike; encoding?: BufferEncoding });

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the operation decides the type
export const compute = <Value>(operation: string, ...values: readonly unknown[]): Value =>
  ask('crypto', `node.${operation}`, ...values);

const isData = (value: unknown): value is Data =>
  typeof value === 'string' || ArrayBuffer.isView(value) || value instanceof ArrayBuffer;

/** Options as they can cross to the host. */
export const plain = (options: object = {}): Options =>
  Object.fromEntries(
    Object.entries(options).map(([name, value]) => [
      name,
      typeof value !== 'string' && isData(value) ? bytesOf(value) : value,
    ]),
  );

export let keyOf: (key: KeyObject) => Key;

export class KeyObject {
  readonly #key: Key;

  static {
    keyOf = (key) => key.#key;
  }

  constructor(key: Key) {
    this.#key = key;
  }

  get type(): KeyType {
    return this.#key.type;
  }

  get asymmetricKeyType(): string | undefined {
    return this.#key.keyType;
  }

  get asymmetricKeyDetails(): object | undefined {
    return this.#key.details;
  }

  get symmetricKeySize(): number | undefined {
    return this.type === 'secret' ? this.#key.bytes.length : undefined;
  }

  get [Symbol.toStringTag](): string {
    return 'KeyObject';
  }

  export(options?: Options): unknown {
    if (this.type === 'secret' && options?.['format'] !== 'jwk')
      return Buffer.from(this.#key.bytes);
    const written = compute('writeKey', this.#key, plain(options));
    return written instanceof Uint8Array ? Buffer.from(written) : written;
  }

  equals(other: KeyObject): boolean {
    return this.type === other.type && Buffer.from(this.#key.bytes).equals(other.#key.bytes);
  }
}

export function secretOf(key: KeyLike, encoding?: BufferEncoding): Uint8Array {
  if (!(key instanceof KeyObject)) return bytesOf(key, encoding);
  if (key.type === 'secret') return keyOf(key).bytes;
  throw new TypeError(`Invalid key object type ${key.type}, expected secret.`);
}

export const createSecretKey = (key: Data, encoding?: BufferEncoding): KeyObject =>
  new KeyObject({ type: 'secret', bytes: new Uint8Array(viewOf(key, encoding)) });

const optionsOf = (input: KeyInput): Options & { key: KeyLike; encoding?: BufferEncoding } =>
  isData(input) || input instanceof KeyObject ? { key: input } : input;

function read(type: 'public' | 'private', input: KeyInput): Key {
  const { key, encoding, ...options } = optionsOf(input);
  if (key instanceof KeyObject) return keyOf(key);
  const given = isData(key) ? bytesOf(key, encoding) : key;
  return compute('readKey', type, { ...plain(options), key: given });
}

function ofType(type: KeyType, key: Key): KeyObject {
  if (key.type === type) return new KeyObject(key);
  const error = new TypeError(`Invalid key object type ${key.type}, expected ${type}.`);
  throw Object.assign(error, { code: 'ERR_CRYPTO_INVALID_KEY_OBJECT_TYPE' });
}

export const createPrivateKey = (input: KeyInput): KeyObject =>
  ofType('private', read('private', input));

export function createPublicKey(input: KeyInput): KeyObject {
  const key = read('public', input);
  return ofType('public', key.type === 'private' ? compute('publicKeyOf', key) : key);
}

/** A key with the options that stand beside it, such as `padding`. */
export function useOf(type: 'public' | 'private', input: KeyInput): Options {
  const { key: _key, format: _format, type: _type, ...options } = optionsOf(input);
  return { ...plain(options), key: read(type, input) };
}

interface PairOptions {
  readonly publicKeyEncoding?: Options;
  readonly privateKeyEncoding?: Options;
}

export function generateKeyPairSync(type: string, options: PairOptions = {}) {
  const { publicKeyEncoding, privateKeyEncoding, ...rest } = options;
  const [publicKey, privateKey] = compute<Key[]>('generatePair', type, rest).map((key) => {
    const encoding = key.type === 'public' ? publicKeyEncoding : privateKeyEncoding;
    return encoding === undefined ? new KeyObject(key) : new KeyObject(key).export(encoding);
  });
  return { publicKey, privateKey };
}
