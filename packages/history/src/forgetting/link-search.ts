/**
 * Reads the records of the runs that are linked to the chosen ones, in steps.
 */
import type { RunRecord } from '@stormglass/control';
import type { InvocationId, Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { changedKeyTerm, familyTerm, parentTerm, UNTRACED_TERM } from '../store/run-names.ts';
import { isLinked, type KeyChoice, linksOf, matcherOf, type RunLinks } from './key-choice.ts';
import { reach, waysOf } from './run-ways.ts';

/** A chain of runs that needs more lookups than this is found sooner by reading every block. */
const ROUNDS_MAX = 20;
/** The blocks that are read only to count their untraced runs. */
const COUNTED_BLOCKS_MAX = 16;

export class LinkSearch {
  /** The untraced runs in the blocks that were read. */
  untraced = 0;
  readonly #store: BlockStore;
  readonly #keys: readonly Key[];
  readonly #isChosen: (key: Key) => boolean;
  readonly #newest: number;
  readonly #wanted: Set<InvocationId>;
  readonly #read = new Set<number>();
  /** The last record of each run, with its block. */
  readonly #found = new Map<InvocationId, { readonly links: RunLinks; readonly block: number }>();

  /** @param newest the last block to read */
  constructor(
    store: BlockStore,
    choice: KeyChoice,
    wanted: Iterable<InvocationId>,
    newest: number,
  ) {
    this.#store = store;
    this.#keys = choice.keys;
    this.#isChosen = matcherOf(choice);
    this.#wanted = new Set(wanted);
    this.#newest = newest;
  }

  get links(): readonly RunLinks[] {
    return Array.from(this.#found.values(), ({ links }) => links);
  }

  /** @param block `Infinity` for a pin, whose record replaces any other */
  note(run: RunRecord, block: number): void {
    const links = linksOf(run);
    if (this.#isTriggered(links)) this.#wanted.add(links.id);
    const isKept = this.#wanted.has(links.id) || links.hasFailed || isLinked(links);
    if (isKept && block >= (this.#found.get(links.id)?.block ?? 0))
      this.#found.set(links.id, { links, block });
  }

  *read(blocks: Iterable<number>): Generator<undefined> {
    for (const block of blocks) {
      if (this.#read.has(block) || block > this.#newest) continue;
      this.#read.add(block);
      for (const run of this.#store.allRunsOf(block)) {
        if (!run.isTraced) this.untraced += 1;
        this.note(run, block);
      }
      yield;
    }
  }

  /**
   * Reads the families of the wanted runs, all that they have started, and all that leads to those.
   * @param unrecorded the links of runs that the history does not have yet
   */
  *follow(
    unrecorded: readonly RunLinks[],
    resumes: Parameters<typeof waysOf>[1],
  ): Generator<undefined> {
    const store = this.#store;
    for (const links of unrecorded) if (this.#isTriggered(links)) this.#wanted.add(links.id);
    yield* this.read(store.withAnyOf(this.#keys.map(changedKeyTerm)));
    let [below, all] = [new Set<InvocationId>(), new Set<InvocationId>()];
    for (let round = 0; round < ROUNDS_MAX; round += 1) {
      const ways = waysOf([...unrecorded, ...this.links], resumes);
      const down = reach(this.#wanted, ways.relatives, ways.children);
      const reached = reach(down, ways.relatives, ways.starters, ways.resumers);
      const ids = [...reached.difference(all)];
      const terms = [...ids.map(familyTerm), ...Array.from(down.difference(below), parentTerm)];
      if (terms.length === 0) return;
      [below, all] = [down, reached];
      yield* this.read(store.withRecordsOf(ids).union(store.withAnyOf(terms)));
    }
    yield* this.read(store.filled(this.#newest));
  }

  /** Returns whether {@link untraced} counts all of the history's. */
  *countUntraced(): Generator<undefined, boolean> {
    const unread = [...this.#store.withAnyOf([UNTRACED_TERM]).difference(this.#read)]
      .filter((block) => block <= this.#newest)
      .toSorted((a, b) => b - a);
    yield* this.read(unread.slice(0, COUNTED_BLOCKS_MAX));
    return unread.length <= COUNTED_BLOCKS_MAX;
  }

  #isTriggered({ changedKey }: RunLinks): boolean {
    return changedKey !== undefined && this.#isChosen(changedKey);
  }
}
