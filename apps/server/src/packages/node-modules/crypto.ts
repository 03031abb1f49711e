/**
 * `node:crypto` in an artifact: random values, hashes and HMACs.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';

const RANDOM_BYTES_AT_ONCE = 65_536;
const RANDOM_INTEGER_BYTES = 6;
const ALGORITHMS = new Map(Object.entries({ md5, sha1, sha224, sha256, sha384, sha512 }));

type Data = string | ArrayBufferView | ArrayBuffer;

function bytesOf(data: Data, encoding?: BufferEncoding): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data, encoding);
  if (ArrayBuffer.isView(data))
    return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  throw new TypeError(`The data must be a string or bytes; this is ${typeof data}.`);
}

function algorithmOf(name: string) {
  const algorithm = ALGORITHMS.get(name.toLowerCase().replace(/^rsa-|-/gu, ''));
  if (algorithm !== undefined) return algorithm;
  throw new Error(
    `Digest method not supported: ${name}. There are ${[...ALGORITHMS.keys()].join(', ')}.`,
  );
}

interface State {
  update(bytes: Uint8Array): unknown;
  digest(): Uint8Array;
  clone(): State;
}

class Hash {
  readonly #state: State;

  constructor(state: State) {
    this.#state = state;
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#state.update(bytesOf(data, encoding));
    return this;
  }

  copy(): Hash {
    return new Hash(this.#state.clone());
  }

  digest(encoding?: BufferEncoding | 'buffer'): Buffer | string {
    const bytes = Buffer.from(this.#state.digest());
    return encoding === undefined || encoding === 'buffer' ? bytes : bytes.toString(encoding);
  }
}

const createHash = (name: string): Hash => new Hash(algorithmOf(name).create());

function randomFillSync<View extends ArrayBufferView>(view: View, offset = 0, size?: number): View {
  const bytes = bytesOf(view).subarray(offset, size === undefined ? undefined : offset + size);
  for (let start = 0; start < bytes.length; start += RANDOM_BYTES_AT_ONCE) {
    const length = Math.min(RANDOM_BYTES_AT_ONCE, bytes.length - start);
    bytes.set(crypto.getRandomValues(new Uint8Array(length)), start);
  }
  return view;
}

function randomBytes(size: number, callback?: (error: null, bytes: Buffer) => void): Buffer {
  const bytes = randomFillSync(Buffer.alloc(size));
  if (callback !== undefined) void Promise.resolve().then(() => callback(null, bytes));
  return bytes;
}

function randomInt(first: number, second?: number): number {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  const [range, all] = [max - min, 2 ** (8 * RANDOM_INTEGER_BYTES)];
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || range < 1 || range >= all)
    throw new RangeError(
      'randomInt takes whole numbers, with min below max and less than 2 ** 48 apart.',
    );
  for (;;) {
    const drawn = randomBytes(RANDOM_INTEGER_BYTES).readUIntBE(0, RANDOM_INTEGER_BYTES);
    // The rest above the last whole multiple would favour small numbers.
    if (drawn < all - (all % range)) return min + (drawn % range);
  }
}

function timingSafeEqual(first: Data, second: Data): boolean {
  const [a, b] = [bytesOf(first), bytesOf(second)];
  if (a.length !== b.length) throw new RangeError('Input buffers must have the same byte length');
  return a.reduce((differences, byte, index) => differences | (byte ^ (b[index] ?? 0)), 0) === 0;
}

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  createHash,
  createHmac: (name: string, key: Data): Hash =>
    new Hash(hmac.create(algorithmOf(name), bytesOf(key))),
  getHashes: (): string[] => [...ALGORITHMS.keys()],
  getRandomValues: crypto.getRandomValues.bind(crypto),
  hash: (name: string, data: Data, encoding: BufferEncoding | 'buffer' = 'hex') =>
    createHash(name).update(data).digest(encoding),
  randomBytes,
  randomFillSync,
  randomInt,
  randomUUID: (): string => crypto.randomUUID(),
  subtle: crypto.subtle,
  timingSafeEqual,
  webcrypto: crypto,
};
