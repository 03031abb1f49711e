/**
 * Web Crypto's algorithms, and the reading of their parameters. Node's own `subtle` answers only with a
 * promise, from threads that a time limit cannot stop, so the standard is mapped onto its synchronous API.
 */
import type { webcrypto } from 'node:crypto';
import type { PackedKey } from './keys.ts';

/** An algorithm as user code gave it, with bytes as `Uint8Array`. */
export type AlgorithmInput = Readonly<Record<string, unknown>>;

/** A `CryptoKey` with its bytes. */
export interface WebKey extends PackedKey {
  readonly algorithm: {
    readonly name: string;
    readonly hash?: { readonly name: string };
    readonly length?: number;
    readonly namedCurve?: string;
  };
  readonly extractable: boolean;
  readonly usages: readonly webcrypto.KeyUsage[];
}

const SIGNING = ['sign', 'verify'];
const WRAPPING = ['wrapKey', 'unwrapKey'];
const CIPHERING = ['encrypt', 'decrypt', ...WRAPPING];
const DERIVING = ['deriveKey', 'deriveBits'];

export interface Algorithm {
  readonly name: string;
  /** The type of its keys, as Node calls it. */
  readonly keyType: string;
  readonly usages: readonly string[];
}

const ALGORITHMS: readonly Algorithm[] = [
  { name: 'HMAC', keyType: 'hmac', usages: SIGNING },
  { name: 'AES-CBC', keyType: 'aes', usages: CIPHERING },
  { name: 'AES-CTR', keyType: 'aes', usages: CIPHERING },
  { name: 'AES-GCM', keyType: 'aes', usages: CIPHERING },
  { name: 'AES-KW', keyType: 'aes', usages: WRAPPING },
  { name: 'PBKDF2', keyType: 'password', usages: DERIVING },
  { name: 'HKDF', keyType: 'password', usages: DERIVING },
  { name: 'RSASSA-PKCS1-v1_5', keyType: 'rsa', usages: SIGNING },
  { name: 'RSA-PSS', keyType: 'rsa', usages: SIGNING },
  { name: 'RSA-OAEP', keyType: 'rsa', usages: CIPHERING },
  { name: 'ECDSA', keyType: 'ec', usages: SIGNING },
  { name: 'ECDH', keyType: 'ec', usages: DERIVING },
  { name: 'Ed25519', keyType: 'ed25519', usages: SIGNING },
  { name: 'Ed448', keyType: 'ed448', usages: SIGNING },
  { name: 'X25519', keyType: 'x25519', usages: DERIVING },
  { name: 'X448', keyType: 'x448', usages: DERIVING },
];
const HASHES = ['SHA-1', 'SHA-256', 'SHA-384', 'SHA-512'];

type ErrorName =
  | 'DataError'
  | 'InvalidAccessError'
  | 'NotSupportedError'
  | 'OperationError'
  | 'SyntaxError';

export function refuse(name: ErrorName, message: string): never {
  throw new DOMException(message, name);
}

/** Gives Node's errors the name that the standard has for this step. */
export function failingAs<T>(name: ErrorName, action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (error instanceof DOMException || !(error instanceof Error)) throw error;
    return refuse(name, error.message);
  }
}

function required(parameters: AlgorithmInput, member: string): unknown {
  if (parameters[member] !== undefined) return parameters[member];
  throw new TypeError(`The algorithm needs \`${member}\`.`);
}

export const textIn = (parameters: AlgorithmInput, member: string): string =>
  String(required(parameters, member));

export function numberIn(parameters: AlgorithmInput, member: string, max = 2 ** 32 - 1): number {
  const number = Math.trunc(Number(required(parameters, member)));
  if (number >= 0 && number <= max) return number;
  throw new TypeError(`\`${member}\` of the algorithm must be a number from 0 to ${max}.`);
}

export function bytesIn(
  parameters: AlgorithmInput,
  member: string,
  isOptional = false,
): Uint8Array {
  if (isOptional && parameters[member] === undefined) return new Uint8Array();
  const bytes = required(parameters, member);
  if (bytes instanceof Uint8Array) return bytes;
  throw new TypeError(`\`${member}\` of the algorithm must be an ArrayBuffer or a typed array.`);
}

/** @param usage an operation that the algorithm must have */
export function algorithmOf(parameters: AlgorithmInput, usage?: string): Algorithm {
  const name = textIn(parameters, 'name');
  const fitting = ALGORITHMS.filter(({ usages }) => usage === undefined || usages.includes(usage));
  return (
    fitting.find((one) => one.name.toLowerCase() === name.toLowerCase()) ??
    refuse(
      'NotSupportedError',
      `The algorithms for this are ${fitting.map((one) => one.name).join(', ')}; got ${name}.`,
    )
  );
}

/** The hash's name in its standard spelling, which Node takes too. */
export function hashOf(identifier: unknown): string {
  const name =
    typeof identifier === 'object' && identifier !== null
      ? textIn({ ...identifier }, 'name')
      : String(identifier);
  return (
    HASHES.find((hash) => hash === name.toUpperCase()) ??
    refuse('NotSupportedError', `The hashes are ${HASHES.join(', ')}; got ${name}.`)
  );
}

export const hashIn = (parameters: AlgorithmInput): string => hashOf(required(parameters, 'hash'));

export function checkUse(key: WebKey, { name }: Algorithm, usage: webcrypto.KeyUsage): void {
  if (key.algorithm.name !== name)
    refuse('InvalidAccessError', `The key is for ${key.algorithm.name}, not for ${name}.`);
  if (!key.usages.includes(usage))
    refuse('InvalidAccessError', `The key's usages do not include ${usage}.`);
}
