/**
 * `node:crypto` in an artifact. Node's own does the work with keys, on the host.
 */
import { createCipheriv, createDecipheriv } from './crypto/ciphers.ts';
import { getHashes } from './crypto/hash-states.ts';
import { checked, createHash, createHmac, Hash } from './crypto/hashes.ts';
import { diffieHellman, ECDH, rsa, sign, Signing, verify } from './crypto/key-uses.ts';
import {
  compute,
  createPrivateKey,
  createPublicKey,
  createSecretKey,
  generateKeyPairSync,
  type KeyLike,
  KeyObject,
  secretOf,
} from './crypto/keys.ts';
import { bytesOf, type Callback, type Data, viewOf, withCallback } from './host.ts';

const RANDOM_BYTES_AT_ONCE = 65_536;
const RANDOM_INTEGER_BYTES = 6;

function randomFillSync<View extends ArrayBufferView>(view: View, offset = 0, size?: number): View {
  const bytes = viewOf(view).subarray(offset, size === undefined ? undefined : offset + size);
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
  const [a, b] = [checked(bytesOf(first)), checked(bytesOf(second))];
  if (a.length !== b.length) throw new RangeError('Input buffers must have the same byte length');
  return a.reduce((differences, byte, index) => differences | (byte ^ (b[index] ?? 0)), 0) === 0;
}

function pbkdf2Sync(password: Data, salt: Data, ...settings: [number, number, string]): Buffer {
  const [iterations, length, digest] = settings;
  const secrets = [bytesOf(password), bytesOf(salt)];
  return Buffer.from(compute<Uint8Array>('pbkdf2', secrets, { iterations, length, digest }));
}

const scryptSync = (password: Data, salt: Data, length: number, options?: object): Buffer =>
  Buffer.from(compute<Uint8Array>('scrypt', [bytesOf(password), bytesOf(salt)], length, options));

const hkdfSync = (digest: string, key: KeyLike, ...[salt, info, length]: [Data, Data, number]) =>
  compute<Uint8Array>('hkdf', digest, secretOf(key), bytesOf(salt), bytesOf(info), length).buffer;

const generateKeySync = (_type: 'hmac' | 'aes', { length }: { length: number }): KeyObject =>
  createSecretKey(randomBytes(Math.floor(length / 8)));

type Pair = ReturnType<typeof generateKeyPairSync>;

/** Its callback gets the keys one by one, and its promise gets them together. */
function generateKeyPair(type: string, ...rest: readonly unknown[]): void {
  const callback: unknown = rest.at(-1);
  if (typeof callback !== 'function') throw new TypeError('The last argument must be a callback.');
  const done: Callback<Pair> = (error, pair) =>
    void Reflect.apply(callback, undefined, [error, pair?.publicKey, pair?.privateKey]);
  Reflect.apply(withCallback(generateKeyPairSync), undefined, [type, ...rest.slice(0, -1), done]);
}

const promised = (...values: Parameters<typeof generateKeyPairSync>): Promise<Pair> =>
  new Promise((resolve) => resolve(generateKeyPairSync(...values)));
Reflect.set(generateKeyPair, Symbol.for('nodejs.util.promisify.custom'), promised);

/** Answers synchronously, unless the last argument is a callback. */
const either =
  (run: (...values: never[]) => unknown) =>
  (...values: readonly unknown[]): unknown =>
    Reflect.apply(typeof values.at(-1) === 'function' ? withCallback(run) : run, undefined, values);

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  constants: {
    RSA_NO_PADDING: 3,
    RSA_PKCS1_OAEP_PADDING: 4,
    RSA_PKCS1_PADDING: 1,
    RSA_PKCS1_PSS_PADDING: 6,
    RSA_PSS_SALTLEN_AUTO: -2,
    RSA_PSS_SALTLEN_DIGEST: -1,
    RSA_PSS_SALTLEN_MAX_SIGN: -2,
  },
  createCipheriv,
  createDecipheriv,
  createECDH: (curve: string): ECDH => new ECDH(curve),
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  createSecretKey,
  createSign: (digest: string): Signing => new Signing(digest),
  createVerify: (digest: string): Signing => new Signing(digest),
  diffieHellman,
  generateKey: withCallback(generateKeySync),
  generateKeyPair,
  generateKeyPairSync,
  generateKeySync,
  getCiphers: (): string[] => compute('getCiphers'),
  getCurves: (): string[] => compute('getCurves'),
  getHashes,
  getRandomValues: crypto.getRandomValues.bind(crypto),
  Hash,
  hash: (name: string, data: Data, encoding: BufferEncoding | 'buffer' = 'hex') =>
    createHash(name).update(data).digest(encoding),
  hkdf: withCallback(hkdfSync),
  hkdfSync,
  KeyObject,
  pbkdf2: withCallback(pbkdf2Sync),
  pbkdf2Sync,
  privateDecrypt: rsa('privateDecrypt'),
  privateEncrypt: rsa('privateEncrypt'),
  publicDecrypt: rsa('publicDecrypt'),
  publicEncrypt: rsa('publicEncrypt'),
  randomBytes,
  randomFill: withCallback(randomFillSync),
  randomFillSync,
  randomInt: either(randomInt),
  randomUUID: (): string => crypto.randomUUID(),
  scrypt: withCallback(scryptSync),
  scryptSync,
  sign: either(sign),
  subtle: crypto.subtle,
  timingSafeEqual,
  verify: either(verify),
  webcrypto: crypto,
};
