/**
 * The places where a hash is computed. The library also runs in the Lab, and is quicker for little data than
 * the way to the host.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { md5, ripemd160, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512, sha512_256 } from '@noble/hashes/sha2.js';
import { sha3_256, sha3_384, sha3_512 } from '@noble/hashes/sha3.js';
import { trimmed } from '../../bridge/trimmed.ts';

const ALGORITHMS = {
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
};

export type Algorithm = keyof typeof ALGORITHMS;

export const getHashes = (): string[] => Object.keys(ALGORITHMS);

const isAlgorithm = (name: string): name is Algorithm => Object.hasOwn(ALGORITHMS, name);

export function algorithmOf(name: string): Algorithm {
  const usual = isAlgorithm(name) ? name : name.toLowerCase().replace(/^rsa-|(?<=^sha)-/gu, '');
  if (isAlgorithm(usual)) return usual;
  throw new Error(
    `Digest method not supported: ${name}. The supported methods are ${getHashes().join(', ')}.`,
  );
}

export interface State {
  update(bytes: Uint8Array): unknown;
  digest(): Uint8Array;
  clone(): State;
}

/** With a key, the state is that of an HMAC. */
export const inLibrary = (name: Algorithm, key: Uint8Array | undefined): State =>
  key === undefined ? ALGORITHMS[name].create() : hmac.create(ALGORITHMS[name], key);

interface Ask {
  (operation: 'begin', name: string, key: Uint8Array | undefined): string | undefined;
  (operation: 'update', token: string, bytes: Uint8Array): void;
  (operation: 'copy', token: string): string;
  (operation: 'digest', token: string): Uint8Array;
}

/** The host refuses placeholders in all that it is given. */
export class InHost implements State {
  readonly #ask: Ask;
  readonly #token: string;

  private constructor(ask: Ask, token: string) {
    this.#ask = ask;
    this.#token = token;
  }

  /** `undefined` if the host keeps no hashes, or no further one. */
  static begin(name: Algorithm, key: Uint8Array | undefined): InHost | undefined {
    const ask: Ask | undefined = Reflect.get(globalThis, Symbol.for('stormglass.hash'));
    const token = ask?.('begin', name, key);
    return ask === undefined || token === undefined ? undefined : new InHost(ask, token);
  }

  update(bytes: Uint8Array): void {
    this.#ask('update', this.#token, trimmed(bytes));
  }

  digest(): Uint8Array {
    return this.#ask('digest', this.#token);
  }

  clone(): State {
    return new InHost(this.#ask, this.#ask('copy', this.#token));
  }
}
