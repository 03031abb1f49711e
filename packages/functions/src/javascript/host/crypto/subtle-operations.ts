/**
 * The operations behind `crypto.subtle`.
 */
import crypto from 'node:crypto';
import type { Allowance } from '../allowance.ts';
import { bufferOf, unpack } from './keys.ts';
import { pbkdf2 } from './password-hashes.ts';
import {
  algorithmOf,
  bytesIn,
  checkUse,
  failingAs,
  hashIn,
  hashOf,
  numberIn,
  type AlgorithmInput,
  refuse,
  type WebKey,
} from './subtle-algorithms.ts';
import { runCipher } from './subtle-ciphers.ts';
import { exportKey, generateKey, importKey, type KeyData, lengthOf } from './subtle-keys.ts';

type Rights = Pick<WebKey, 'extractable' | 'usages'>;

/** The hash and the options with which Node signs as this algorithm does. */
function signingOf(usage: 'sign' | 'verify', parameters: AlgorithmInput, key: WebKey) {
  const known = algorithmOf(parameters, usage);
  const digest = known.name === 'ECDSA' ? hashIn(parameters) : key.algorithm.hash?.name;
  const options: crypto.SigningOptions = { dsaEncoding: 'ieee-p1363' };
  if (known.name === 'RSA-PSS') {
    options.padding = crypto.constants.RSA_PKCS1_PSS_PADDING;
    options.saltLength = numberIn(parameters, 'saltLength');
  }
  const context = known.name === 'Ed448' ? { context: bytesIn(parameters, 'context', true) } : {};
  checkUse(key, known, usage);
  return { digest, use: { ...options, ...context, key: unpack(key) } };
}

const hmac = (digest: string | undefined, { bytes }: WebKey, data: Uint8Array): Buffer =>
  crypto
    .createHmac(digest ?? '', bytes)
    .update(data)
    .digest();

function sign(_: Allowance, parameters: AlgorithmInput, key: WebKey, data: Uint8Array): Uint8Array {
  const { digest, use } = signingOf('sign', parameters, key);
  if (key.type === 'secret') return hmac(digest, key, data);
  return failingAs('OperationError', () => crypto.sign(digest, data, use));
}

function verify(
  _: Allowance,
  parameters: AlgorithmInput,
  key: WebKey,
  [signature, data]: readonly [Uint8Array, Uint8Array],
): boolean {
  const { digest, use } = signingOf('verify', parameters, key);
  if (key.type === 'secret') {
    const expected = hmac(digest, key, data);
    return expected.length === signature.length && crypto.timingSafeEqual(expected, signature);
  }
  try {
    return crypto.verify(digest, data, use, signature);
  } catch (error) {
    // Node throws for an ECDSA signature of the wrong length.
    if (error instanceof Error && error.message === 'Malformed signature') return false;
    throw error;
  }
}

interface Derivation {
  readonly usage: 'deriveBits' | 'deriveKey';
  readonly parameters: AlgorithmInput;
  readonly key: WebKey;
  /** The member `public` of the parameters. */
  readonly other: WebKey | undefined;
}

function agree({ key, other }: Derivation, bits: number | null): Uint8Array {
  if (other?.type !== 'public') refuse('InvalidAccessError', '`public` must be a public key.');
  const [own, its] = [key.algorithm, other.algorithm];
  if (own.name !== its.name || own.namedCurve !== its.namedCurve)
    refuse('InvalidAccessError', 'The two keys have different algorithms or curves.');
  const secret = crypto.diffieHellman({ privateKey: unpack(key), publicKey: unpack(other) });
  if (bits === null) return secret;
  if (bits > secret.length * 8)
    refuse('OperationError', `The shared secret has only ${secret.length * 8} bits.`);
  const kept = secret.subarray(0, Math.ceil(bits / 8));
  if (bits % 8 !== 0) kept[kept.length - 1] = (kept.at(-1) ?? 0) & (0xff << (8 - (bits % 8)));
  return kept;
}

/** Reads the parameters of PBKDF2 or HKDF, and gives the function from a key to so many bytes. */
function stretcherOf(allowance: Allowance, name: string, parameters: AlgorithmInput) {
  const [digest, salt] = [hashIn(parameters), bytesIn(parameters, 'salt')];
  if (name === 'HKDF') {
    const info = bytesIn(parameters, 'info');
    return (bytes: Uint8Array, length: number) =>
      new Uint8Array(length === 0 ? [] : crypto.hkdfSync(digest, bytes, salt, info, length));
  }
  const iterations = numberIn(parameters, 'iterations');
  if (iterations === 0) refuse('OperationError', 'PBKDF2 needs at least one iteration.');
  return (bytes: Uint8Array, length: number) =>
    length === 0
      ? new Uint8Array()
      : pbkdf2(allowance, [bytes, salt], { iterations, length, digest });
}

function deriveBits(allowance: Allowance, derivation: Derivation, bits: number | null): Uint8Array {
  const { usage, parameters, key, other } = derivation;
  const known = algorithmOf(parameters, usage);
  if (known.keyType !== 'password') {
    if (other === undefined) throw new TypeError('The algorithm needs a CryptoKey as `public`.');
    checkUse(key, known, usage);
    return failingAs('OperationError', () => agree(derivation, bits));
  }
  const stretch = stretcherOf(allowance, known.name, parameters);
  checkUse(key, known, usage);
  if (bits === null || bits % 8 !== 0)
    refuse('OperationError', `The length for ${known.name} must be a multiple of 8.`);
  return failingAs('OperationError', () => stretch(key.bytes, bits / 8));
}

interface Wrapping {
  readonly format: string;
  readonly parameters: AlgorithmInput;
  readonly key: WebKey;
}

function wrapKey(_: Allowance, { format, parameters, key }: Wrapping, wrapped: WebKey): Uint8Array {
  const { name } = algorithmOf(parameters, 'wrapKey');
  const exported = exportKey(format, wrapped);
  if (exported instanceof Uint8Array) return runCipher('wrapKey', parameters, key, exported);
  const text = JSON.stringify(exported);
  // AES-KW takes whole blocks of 8 bytes.
  const padded = name === 'AES-KW' ? text.padEnd(Math.ceil(text.length / 8) * 8) : text;
  return runCipher('wrapKey', parameters, key, Buffer.from(padded));
}

function unwrapped({ format, parameters, key }: Wrapping, wrapped: Uint8Array): KeyData {
  const data = runCipher('unwrapKey', parameters, key, wrapped);
  if (format !== 'jwk') return { format, data };
  return { format, data: failingAs('DataError', () => JSON.parse(bufferOf(data).toString())) };
}

/** The algorithm and the rights of a key to make. */
type Wanted = readonly [AlgorithmInput, Rights];

export const subtleOperations = {
  digest: (_: Allowance, name: unknown, data: Uint8Array) =>
    crypto.hash(hashOf(name), data, 'buffer'),
  sign,
  verify,
  cipher: (_: Allowance, ...values: Parameters<typeof runCipher>) => runCipher(...values),
  generateKey: (allowance: Allowance, wanted: Wanted) => generateKey(allowance, ...wanted),
  importKey: (_: Allowance, data: KeyData, wanted: Wanted) => importKey(data, ...wanted),
  exportKey: (_: Allowance, format: string, key: WebKey) => exportKey(format, key),
  deriveBits,
  deriveKey(allowance: Allowance, derivation: Derivation, wanted: Wanted) {
    const data = deriveBits(allowance, derivation, lengthOf(wanted[0]));
    return importKey({ format: 'raw', data }, ...wanted);
  },
  wrapKey,
  unwrapKey: (_: Allowance, wrapping: Wrapping, wrapped: Uint8Array, wanted: Wanted) =>
    importKey(unwrapped(wrapping, wrapped), ...wanted),
};
