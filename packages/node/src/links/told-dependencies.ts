/**
 * What very many versions depend on crosses a link once, in whatever messages they come: the first
 * brings the set with a number, the others bring the number. Both ends live as long as the link.
 *
 * The number stands among the dependencies, under the empty key, which no user can have.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  type Dependencies,
  type Key,
  must,
  withDependencies,
} from '@stormglass/core';
import type { RoleMessage } from '@stormglass/runtime';

const MARK: Key = '';
const NUMBER = 'number';
/** The receiver forgets all sets before this one: the sender does not know any more which it has. */
const ANEW = 'anew';

/** A smaller set is sent each time. */
const SET_SIZE_MIN = 16;
/** Entries of all clocks in the sets that both ends remember; the oldest sets go first. */
const ENTRIES_MAX = 100_000;
/** A set with fewer entries is of an ordinary commit, and is not sent again once its pushes are through. */
const LARGE_ENTRIES_MIN = 1_000;
/** Such a set is forgotten when so many others have followed it. */
const SMALL_SET_AGE_MAX = 64;

function entriesOf(set: Dependencies): number {
  let entries = 0;
  for (const clock of set.values()) entries += clock.size;
  return entries;
}

/** The same sets at both ends: each adds what is told, and drops the oldest beyond the bound. */
class KnownSets {
  readonly #sets = new Map<number, { readonly set: Dependencies; readonly entries: number }>();
  #entries = 0;

  get(number: number): Dependencies | undefined {
    return this.#sets.get(number)?.set;
  }

  /** @returns the sets that went for it */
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

/** At the sender. */
export class DependencyTeller {
  readonly #known = new KnownSets();
  /** Set → what is told in its place. */
  readonly #marks = new Map<Dependencies, Dependencies>();
  #last = 0;
  #isAnew = false;

  shorten(message: RoleMessage): RoleMessage {
    return withEachCapsule(message, (capsule) => withDependencies(capsule, this.#tell));
  }

  /** A message was not sent after all: what the other end knows is told anew. */
  forget(): void {
    this.#known.clear();
    this.#marks.clear();
    this.#isAnew = true;
  }

  readonly #tell = (set: Dependencies): Dependencies => {
    if (set.size < SET_SIZE_MIN) return set;
    const known = this.#marks.get(set);
    if (known !== undefined) return known;
    this.#last += 1;
    this.#marks.set(set, new Map([[MARK, new Map([[NUMBER, this.#last]])]]));
    for (const dropped of this.#known.add(this.#last, set)) this.#marks.delete(dropped);
    const mark = new Map([[NUMBER, this.#last]]);
    if (this.#isAnew) mark.set(ANEW, 1);
    this.#isAnew = false;
    return new Map([[MARK, mark], ...set]);
  };
}

/** At the receiver: what is the same set is the same object. */
export class DependencyHearer {
  readonly #known = new KnownSets();

  restore(message: RoleMessage): RoleMessage {
    return withEachCapsule(message, (capsule) => withDependencies(capsule, this.#hear));
  }

  readonly #hear = (told: Dependencies): Dependencies => {
    const mark = told.get(MARK);
    if (mark === undefined) return told;
    const number = must(mark.get(NUMBER), 'a set is told with its number');
    if (told.size === 1) return must(this.#known.get(number), 'a set is told before its number');
    const set = new Map(told);
    set.delete(MARK);
    if (mark.has(ANEW)) this.#known.clear();
    this.#known.add(number, set);
    return set;
  };
}

/** Of what storage and the scheduler tell caches; other messages stay as they are. */
function withEachCapsule(message: RoleMessage, change: (capsule: Capsule) => Capsule): RoleMessage {
  const inPlace = (found: CapsuleOrAbsent): CapsuleOrAbsent =>
    found === 'absent' ? found : change(found);
  const ofKeys = (writes: readonly (readonly [Key, Capsule])[]): [Key, Capsule][] =>
    writes.map(([key, capsule]) => [key, change(capsule)]);
  switch (message.type) {
    case 'storage.get-result':
      return message.found === 'absent' ? message : { ...message, found: inPlace(message.found) };
    case 'cache.update':
      return { ...message, capsule: change(message.capsule) };
    case 'cache.updates':
      return { ...message, writes: ofKeys(message.writes) };
    case 'cache.registered':
      return message.newer.length === 0 ? message : { ...message, newer: ofKeys(message.newer) };
    case 'cache.finish':
      return message.committed.length === 0
        ? message
        : { ...message, committed: ofKeys(message.committed) };
    default:
      return message;
  }
}
