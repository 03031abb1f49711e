/**
 * The hashes and HMACs of `node:crypto`. Short parts are gathered, so that they cross to the host together.
 */
import { trimmed } from '../../bridge/trimmed.ts';
import { type Data, encoded, hasHost, viewOf } from '../host.ts';
import { type Algorithm, algorithmOf, InHost, inLibrary, type State } from './hash-states.ts';
import { compute, type KeyLike, secretOf } from './keys.ts';

/** Up to this size, a hash is finished sooner in the library. */
const IN_LIBRARY_BYTES_MAX = 2_048;
/** The bridge checks a part of this size for placeholders by itself. */
const SHORT_PART_BYTES_MAX = 8_192;
const GATHERED_BYTES_MAX = 32_768;
const NO_BYTES = new Uint8Array();

/** Throws if the bytes have the placeholder of a secret. */
export function checked(bytes: Uint8Array): Uint8Array {
  if (hasHost()) compute('check', bytes);
  return bytes;
}

/** The data of one hash or HMAC so far. */
class Input {
  isFinished = false;
  readonly #name: Algorithm;
  readonly #key: Uint8Array | undefined;
  #state: State | undefined;
  #gathered: Uint8Array = NO_BYTES;
  #length = 0;

  constructor(name: Algorithm, key?: Uint8Array) {
    this.#name = name;
    this.#key = key;
  }

  add(bytes: Uint8Array): void {
    this.#checkOpen();
    if (bytes.length > SHORT_PART_BYTES_MAX) {
      const state = this.#flush();
      state.update(state instanceof InHost ? bytes : checked(trimmed(bytes)));
      return;
    }
    checked(bytes);
    if (this.#length + bytes.length > GATHERED_BYTES_MAX) this.#flush();
    const length = this.#length + bytes.length;
    if (length > this.#gathered.length) {
      const size = Math.min(Math.max(length, 2 * this.#gathered.length), GATHERED_BYTES_MAX);
      const larger = new Uint8Array(size);
      larger.set(this.#gathered);
      this.#gathered = larger;
    }
    this.#gathered.set(bytes, this.#length);
    this.#length = length;
  }

  copy(): Input {
    this.#checkOpen();
    const copy = new Input(this.#name, this.#key);
    copy.#state = this.#state?.clone();
    copy.#gathered = this.#gathered.slice(0, this.#length);
    copy.#length = this.#length;
    return copy;
  }

  digest(): Uint8Array {
    this.#checkOpen();
    if (this.#length <= IN_LIBRARY_BYTES_MAX) this.#state ??= inLibrary(this.#name, this.#key);
    const state = this.#flush();
    this.isFinished = true;
    this.#gathered = NO_BYTES;
    return state.digest();
  }

  #checkOpen(): void {
    if (this.isFinished)
      throw Object.assign(new Error('Digest already called'), {
        code: 'ERR_CRYPTO_HASH_FINALIZED',
      });
  }

  #flush(): State {
    this.#state ??= InHost.begin(this.#name, this.#key) ?? inLibrary(this.#name, this.#key);
    const isFull = this.#length === this.#gathered.length;
    if (this.#length > 0)
      this.#state.update(isFull ? this.#gathered : this.#gathered.subarray(0, this.#length));
    this.#length = 0;
    return this.#state;
  }
}

export class Hash {
  readonly #input: Input;

  constructor(input: Input) {
    this.#input = input;
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#input.add(viewOf(data, encoding));
    return this;
  }

  copy(): Hash {
    return new Hash(this.#input.copy());
  }

  digest(encoding?: BufferEncoding | 'buffer'): Buffer | string {
    return encoded(this.#input.digest(), encoding);
  }
}

/** @public The declared type of `node:crypto` names it. */
export class Hmac {
  readonly #input: Input;

  constructor(input: Input) {
    this.#input = input;
  }

  update(data: Data, encoding?: BufferEncoding): this {
    this.#input.add(viewOf(data, encoding));
    return this;
  }

  /** As in Node, a second digest is empty. */
  digest(encoding?: BufferEncoding | 'buffer'): Buffer | string {
    return encoded(this.#input.isFinished ? NO_BYTES : this.#input.digest(), encoding);
  }
}

export const createHash = (name: string): Hash => new Hash(new Input(algorithmOf(name)));

export const createHmac = (
  name: string,
  key: KeyLike,
  options?: { encoding?: BufferEncoding },
): Hmac => new Hmac(new Input(algorithmOf(name), checked(secretOf(key, options?.encoding))));
