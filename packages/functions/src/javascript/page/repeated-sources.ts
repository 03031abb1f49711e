/**
 * The times and random numbers of a simulated call whose run has a seed. A restart repeats them, as on a
 * server.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { type ClockReadings, type Repeatable, taggedDigits } from '@stormglass/runtime';
import { type CallClock, callClock, seededRandom, uuidOf } from '../bridge/repeatable.ts';

export class RepeatedSources {
  readonly #repeatable: Repeatable;
  readonly #clock: CallClock;
  #random: (() => number) | undefined;
  #uuids = 0;

  constructor(repeatable: Repeatable, nowMs: () => number) {
    this.#repeatable = repeatable;
    this.#clock = callClock(repeatable.earlierClock(), nowMs);
  }

  dateMs(): number {
    const ms = this.#clock.read();
    const readings: ClockReadings = JSON.parse(this.#clock.take() ?? '[]');
    this.#repeatable.noteClock(readings);
    return ms;
  }

  /** `undefined`, like {@link uuid}, if the run has no seed. */
  random(): number | undefined {
    const hex = this.#random === undefined ? this.#draw('random') : undefined;
    if (hex !== undefined) this.#random = seededRandom(hex);
    return this.#random?.();
  }

  uuid(): string | undefined {
    this.#uuids += 1;
    const hex = this.#draw(`uuid ${this.#uuids}`);
    return hex && uuidOf(taggedDigits(hex, this.#repeatable.uuidTag()));
  }

  #draw(name: string): string | undefined {
    this.#repeatable.noteDrawn();
    const key = this.#repeatable.randomKey();
    return key && bytesToHex(hmac(sha256, utf8ToBytes(key), utf8ToBytes(name)));
  }
}
