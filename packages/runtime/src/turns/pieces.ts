/**
 * What concerns very many keys is done a piece at a time, so that others have a turn in between. Only for
 * what may be done a moment later, and in part.
 */
import type { Timers } from '../ports/timers.ts';

export class Pieces {
  readonly #timers: Timers;
  #isClosed = false;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /**
   * Takes so many items at once, and each time as many in later turns until none is left; then `done`
   * runs, in the turn of the last ones.
   */
  each<Item>(
    items: Iterator<Item>,
    perTurn: number,
    take: (item: Item) => void,
    done?: () => void,
  ): void {
    for (let left = perTurn; left > 0; left -= 1) {
      const next = items.next();
      if (next.done === true) {
        done?.();
        return;
      }
      take(next.value);
    }
    this.later(() => this.each(items, perTurn, take, done));
  }

  /** Takes the first item at once and each other one in a turn of its own; `done` runs with the last. */
  eachAlone<Item>(items: readonly Item[], take: (item: Item) => void, done?: () => void): void {
    const [first, ...others] = items;
    if (first !== undefined) take(first);
    if (others.length === 0) done?.();
    else this.later(() => this.eachAlone(others, take, done));
  }

  /** In a later turn, unless the role is closed by then. */
  later(step: () => void): void {
    this.#timers.after(0, () => {
      if (!this.#isClosed) step();
    });
  }

  close(): void {
    this.#isClosed = true;
  }
}

/** The items in their order, in arrays of at most `size`. */
export function chunksOf<Item>(items: Iterable<Item>, size: number): readonly Item[][] {
  const all = [...items];
  return Array.from({ length: Math.ceil(all.length / size) }, (_, index) =>
    all.slice(index * size, (index + 1) * size),
  );
}
