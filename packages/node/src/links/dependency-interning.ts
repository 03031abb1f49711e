/**
 * Interns dependency sets per link. A set shared by many versions is sent once with a number, and
 * afterwards as that number alone. Encoder and decoder live as long as the link.
 *
 * The number travels inside the set, under the empty key, which is not a valid user key.
 */
import { type Dependencies, type Key, must, withDependencies } from '@stormglass/core';
import type { RoleMessage } from '@stormglass/runtime';
import { withEachCapsule } from './message-capsules.ts';

const MARK: Key = '';
const NUMBER = 'number';
/** Makes the decoder drop all earlier sets. Sent after a failed send has put the two ends out of step. */
const RESET = 'reset';

/** Sets with fewer keys are not interned. */
const SET_SIZE_MIN = 16;
/** Limit on the clock entries of all interned sets. The oldest sets are evicted first. */
const ENTRIES_MAX = 100_000;
/** A set with fewer entries is small: it comes from an ordinary commit and is soon not needed again. */
const LARGE_ENTRIES_MIN = 1_000;
/** A small set is evicted after this many newer sets. */
const SMALL_SET_AGE_MAX = 64;

function entriesOf(set: Dependencies): number {
  let entries = 0;
  for (const clock of set.values()) entries += clock.size;
  return entries;
}

/** The table of interned sets. Both ends add and evict by the same rule, so their tables agree. */
class KnownSets {
  readonly #sets = new Map<number, { readonly set: Dependencies; readonly entries: number }>();
  #entries = 0;

  get(number: number): Dependencies | undefined {
    return this.#sets.get(number)?.set;
  }

  /** @returns the sets that were evicted */
  add(number: number, set: Dependencies): readonly Dependencies[] {
    const entries = entriesOf(set);
    this.#sets.set(number, { set, entries });
    this.#entries += entries;
    const dropped: Dependencies[] = [];
    const drop = (former: number): void => {
      const known = must(this.#sets.get(former), 'a known set is dropped');
      this.#sets.delete(former);
      this.#entries -= known.entries;
      dropped.push(known.set);
    };
    const aged = number - SMALL_SET_AGE_MAX;
    if ((this.#sets.get(aged)?.entries ?? Infinity) < LARGE_ENTRIES_MIN) drop(aged);
    for (const oldest of this.#sets.keys()) {
      if (this.#entries <= ENTRIES_MAX || oldest === number) break;
      drop(oldest);
    }
    return dropped;
  }

  clear(): void {
    this.#sets.clear();
    this.#entries = 0;
  }
}

export class DependencyEncoder {
  readonly #known = new KnownSets();
  /** Interned set → the reference that is sent in its place. */
  readonly #marks = new Map<Dependencies, Dependencies>();
  #last = 0;
  #needsReset = false;

  encode(message: RoleMessage): RoleMessage {
    return withEachCapsule(message, (capsule) => withDependencies(capsule, this.#intern));
  }

  /** Clears the table at both ends. Call this when an encoded message was not sent. */
  forget(): void {
    this.#known.clear();
    this.#marks.clear();
    this.#needsReset = true;
  }

  readonly #intern = (set: Dependencies): Dependencies => {
    if (set.size < SET_SIZE_MIN) return set;
    const known = this.#marks.get(set);
    if (known !== undefined) return known;
    this.#last += 1;
    this.#marks.set(set, new Map([[MARK, new Map([[NUMBER, this.#last]])]]));
    for (const dropped of this.#known.add(this.#last, set)) this.#marks.delete(dropped);
    const mark = new Map([[NUMBER, this.#last]]);
    if (this.#needsReset) mark.set(RESET, 1);
    this.#needsReset = false;
    return new Map([[MARK, mark], ...set]);
  };
}

/** Decodes all references to one set into the same object. */
export class DependencyDecoder {
  readonly #known = new KnownSets();

  decode(message: RoleMessage): RoleMessage {
    return withEachCapsule(message, (capsule) => withDependencies(capsule, this.#resolve));
  }

  readonly #resolve = (encoded: Dependencies): Dependencies => {
    const mark = encoded.get(MARK);
    if (mark === undefined) return encoded;
    const number = must(mark.get(NUMBER), 'a set is sent with its number');
    if (encoded.size === 1) return must(this.#known.get(number), 'a set is sent before its number');
    const set = new Map(encoded);
    set.delete(MARK);
    if (mark.has(RESET)) this.#known.clear();
    this.#known.add(number, set);
    return set;
  };
}
