/**
 * The Random port from a seed: sfc32 (Chris Doty-Humphrey, PractRand), its four words of state
 * hashed from the seed. A fork's seed is the parent's seed and a label, never the parent's
 * position: draws do not shift each other.
 */
import murmurhash from 'murmurhash';
import type { Random } from '@stormglass/runtime';

/** Rounds that spread the seed over the whole state, as the reference implementation runs them. */
const WARM_UP_ROUNDS = 15;
const WORD_SIZE = 2 ** 32;

/** Encodes an ASCII seed once for all three hashes. Other seeds are left to the hash function. */
function bytesOf(seed: string): Uint8Array | string {
  const bytes = new Uint8Array(seed.length);
  for (let index = 0; index < seed.length; index += 1) {
    const unit = seed.charCodeAt(index);
    if (unit > 0x7f) return seed;
    bytes[index] = unit;
  }
  return bytes;
}

/** Equal seeds give equal sequences on every machine. */
export const seededRandom = (seed: string): Random => new SeededRandom(seed);

class SeededRandom implements Random {
  readonly #seed: string;
  #isSeeded = false;
  #a = 0;
  #b = 0;
  #c = 0;
  #counter = 1;

  constructor(seed: string) {
    this.#seed = seed;
  }

  next(): number {
    // Seeded lazily, since most forks never draw.
    if (!this.#isSeeded) this.#seedState();
    return (this.#nextWord() >>> 0) / WORD_SIZE;
  }

  fork(label: string): Random {
    return new SeededRandom(`${this.#seed}/${label}`);
  }

  #seedState(): void {
    const bytes = bytesOf(this.#seed);
    this.#a = murmurhash.v3(bytes, 1) | 0;
    this.#b = murmurhash.v3(bytes, 2) | 0;
    this.#c = murmurhash.v3(bytes, 3) | 0;
    for (let round = 0; round < WARM_UP_ROUNDS; round += 1) this.#nextWord();
    this.#isSeeded = true;
  }

  #nextWord(): number {
    const b = this.#b;
    const c = this.#c;
    const sum = (((this.#a + b) | 0) + this.#counter) | 0;
    this.#counter = (this.#counter + 1) | 0;
    this.#a = b ^ (b >>> 9);
    this.#b = (c + (c << 3)) | 0;
    this.#c = (((c << 21) | (c >>> 11)) + sum) | 0;
    return sum;
  }
}
