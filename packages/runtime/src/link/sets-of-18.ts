/**
 * Restores the sets in the frames of a machine of protocol 18, which sends a large set as what it adds to a
 * recent one of the same key. Nothing sends that form any more, so this file goes with that version.
 */
import { type EncodedValue, grownSet, type Key, must, setSum } from '@stormglass/core';
import type { LinkFrameOf } from '../protocol/link-frame.ts';
import { withEachCapsule } from './message-capsules.ts';

type Elements = ReadonlySet<EncodedValue>;

/** `setBases` has the size of each set's base, by the position of the set in the message; 0 if it is whole. */
type Frame = LinkFrameOf<'message'> & { readonly setBases?: ReadonlyMap<number, number> };

/** The sender forgets its oldest sets by these limits, or sooner. */
const COUNT_MAX = 32;
const BYTES_MAX = 96 * 1024 * 1024;
const bytesOf = setSum((element) => element.length + 64);

export class SetsOf18 {
  /** Newest first. */
  #recent: readonly { readonly key: Key; readonly elements: Elements }[] = [];

  /** Throws on a set whose base is unknown. */
  decode(wire: Frame): LinkFrameOf<'message'> {
    if (wire.setBases === undefined) return wire;
    const { setBases, ...frame } = wire;
    let position = -1;
    const message = withEachCapsule(frame.message, (capsule, key) => {
      const baseSize = capsule.kind === 'set' ? setBases.get((position += 1)) : undefined;
      if (capsule.kind !== 'set' || baseSize === undefined) return capsule;
      const elements =
        baseSize === 0 ? capsule.elements : grownSet(this.#base(key, baseSize), capsule.elements);
      this.#remember(key, elements);
      return { ...capsule, elements };
    });
    return { ...frame, message };
  }

  #base(key: Key, size: number): Elements {
    const base = this.#recent.find((set) => set.key === key && set.elements.size === size);
    return must(base, 'a set is sent before its deltas').elements;
  }

  #remember(key: Key, elements: Elements): void {
    const others = this.#recent.filter(
      (set) => set.key !== key || set.elements.size !== elements.size,
    );
    let total = 0;
    this.#recent = [{ key, elements }, ...others]
      .slice(0, COUNT_MAX)
      .filter((set) => (total += bytesOf(set.elements)) <= BYTES_MAX);
  }
}
