/**
 * The hashes and HMACs of `node:crypto`. They are computed here, so they take data in any number of parts and
 * also run in the Lab.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { md5, ripemd160, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512, sha512_256 } from '@noble/hashes/sha2.js';
import { sha3_256, sha3_384, sha3_512 } from '@noble/hashes/sha3.js';
import { bytesOf, type Data, encoded, hasHost } from '../host.ts';
import { compute, type KeyLike, secretOf } from './keys.ts';

const ALGORITHMS = new Map(
  Object.entries({
    md5,
    ripemd160,
    sha1,
    sha224,
    sha256,
    sha384,
    sha512,
    'sha512-256': sha512_256,
    'sha3-256': sha3_256,
    'sha3-384': sha3_384,
    'sha3-512': sha3_512,
  }),
);

export const getHashes = (): string[] => [...ALGORITHMS.keys()];

function algorithmOf(name: string) {
  const algorithm = ALGORITHMS.get(name.toLowerCase().replace(/^rsa-|(?<=^sha)-/gu, ''));
  if (algorithm !== undefined) return algorithm;
  throw new Error(
    `Digest method not supported: ${name}. The supported methods are ${getHashes().join(', ')}.`,
  );
}

/** Throws if the bytes have the placeholder of a secret. */
export function checked(bytes: Uint8Array): Uint8Array {
  if (hasHost()) compute('check', bytes);
  return bytes;
}

interface State {
  update(bytes: Uint8Array): unknown;
  digest(): Uint8Array;
  clone(): State;
}

export class Hash {
  readonly #state: State;

  constructor(state: State) {
    this.#state = state;
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#state.update(checked(bytesOf(data, encoding)));
    return this;
  }

  copy(): Hash {
    return new Hash(this.#state.clone());
  }

  digest(encoding?: BufferEncoding | 'buffer'): Buffer | string {
    return encoded(this.#state.digest(), encoding);
  }
}

export const createHash = (name: string): Hash => new Hash(algorithmOf(name).create());

export const createHmac = (
  name: string,
  key: KeyLike,
  options?: { encoding?: BufferEncoding },
): Hash => new Hash(hmac.create(algorithmOf(name), checked(secretOf(key, options?.encoding))));
