/**
 * Interns dependency sets per link. A set shared by many versions is sent once with a number, and
 * afterwards as that number alone. The numbers travel in the frame's `dependencyNumbers`.
 */
import { type Dependencies, must, NO_DEPENDENCIES, withDependencies } from '@stormglass/core';
import type { WireMessage } from '../protocol/link-frame.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { LinkLimits } from './link-limits.ts';
import { withEachCapsule } from './message-capsules.ts';

type Limits = LinkLimits['dependencies'];

/** Maps the dependency sets of a message. `position` counts them from 0. */
function withEachSet(
  message: RoleMessage,
  change: (set: Dependencies, position: number) => Dependencies,
): RoleMessage {
  let position = -1;
  const changeNext = (set: Dependencies): Dependencies => change(set, (position += 1));
  return withEachCapsule(message, (capsule) => withDependencies(capsule, changeNext));
}

function entriesOf(set: Dependencies): number {
  let entries = 0;
  for (const clock of set.values()) entries += clock.size;
  return entries;
}

/** The table of interned sets. Both ends add and evict by the same rule, so their tables agree. */
class KnownSets {
  readonly #limits: Limits;
  readonly #sets = new Map<number, { readonly set: Dependencies; readonly entries: number }>();
  readonly #numbers = new Map<Dependencies, number>();
  #entries = 0;
  #last = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  /** The number that the next new set gets. */
  get next(): number {
    return this.#last + 1;
  }

  get(number: number): Dependencies | undefined {
    return this.#sets.get(number)?.set;
  }

  numberOf(set: Dependencies): number | undefined {
    return this.#numbers.get(set);
  }

  /** @returns the number of the set */
  add(set: Dependencies): number {
    const { entriesMax, largeEntriesMin, smallAgeMax } = this.#limits;
    const number = (this.#last += 1);
    const entries = entriesOf(set);
    this.#sets.set(number, { set, entries });
    this.#numbers.set(set, number);
    this.#entries += entries;
    const aged = number - smallAgeMax;
    if ((this.#sets.get(aged)?.entries ?? Infinity) < largeEntriesMin) this.#evict(aged);
    for (const oldest of this.#sets.keys()) {
      if (this.#entries <= entriesMax || oldest === number) break;
      this.#evict(oldest);
    }
    return number;
  }

  #evict(number: number): void {
    const { set, entries } = must(this.#sets.get(number), 'a known set is evicted');
    this.#sets.delete(number);
    this.#numbers.delete(set);
    this.#entries -= entries;
  }
}

export class DependencyEncoder {
  readonly #keysMin: number;
  readonly #known: KnownSets;

  constructor(limits: Limits) {
    this.#keysMin = limits.keysMin;
    this.#known = new KnownSets(limits);
  }

  /** Returns the same frame if it has no set to intern. */
  encode(frame: WireMessage): WireMessage {
    let dependencyNumbers: Map<number, number> | undefined;
    const message = withEachSet(frame.message, (set, position) => {
      if (set.size < this.#keysMin) return set;
      const known = this.#known.numberOf(set);
      (dependencyNumbers ??= new Map()).set(position, known ?? this.#known.add(set));
      return known === undefined ? set : NO_DEPENDENCIES;
    });
    return dependencyNumbers === undefined ? frame : { dependencyNumbers, ...frame, message };
  }
}

/** Decodes all references to one set into the same object. */
export class DependencyDecoder {
  readonly #known: KnownSets;

  constructor(limits: Limits) {
    this.#known = new KnownSets(limits);
  }

  /** Throws on a number whose set is unknown. */
  decode(wire: WireMessage): WireMessage {
    if (wire.dependencyNumbers === undefined) return wire;
    const { dependencyNumbers, ...frame } = wire;
    const message = withEachSet(frame.message, (set, position) => {
      const number = dependencyNumbers.get(position);
      if (number === undefined) return set;
      if (number === this.#known.next) this.#known.add(set);
      return must(this.#known.get(number), 'a set is sent before its number');
    });
    return { ...frame, message };
  }
}
