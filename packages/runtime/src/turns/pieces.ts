/**
 * Splits long work over several event-loop turns, so that other messages are handled in between. Use it only
 * for work that may be delayed and may be observed while half done.
 */
import type { Timers } from '../ports/timers.ts';

export class Pieces {
  readonly #timers: Timers;
  #isClosed = false;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Visits `perTurn` items now and in each later turn. Calls `done` when the iterator is exhausted. */
  each<Item>(
    items: Iterator<Item>,
    perTurn: number,
    visit: (item: Item) => void,
    done?: () => void,
  ): void {
    for (let left = perTurn; left > 0; left -= 1) {
      const next = items.next();
      if (next.done === true) {
        done?.();
        return;
      }
      visit(next.value);
    }
    this.later(() => this.each(items, perTurn, visit, done));
  }

  /** Runs a generator, which yields after each turn's work, and passes its result to `done`. */
  run<Result>(steps: Iterator<undefined, Result>, done: (result: Result) => void): void {
    const next = steps.next();
    if (next.done === true) done(next.value);
    else this.later(() => this.run(steps, done));
  }

  /** Visits the first item now and each further one in its own turn. */
  eachAlone<Item>([first, ...others]: readonly Item[], visit: (item: Item) => void): void {
    if (first !== undefined) visit(first);
    if (others.length > 0) this.later(() => this.eachAlone(others, visit));
  }

  /** Runs `step` in a later turn, unless the role has closed by then. */
  later(step: () => void): void {
    this.#timers.inLaterTurn(() => {
      if (!this.#isClosed) step();
    });
  }

  /**
   * Like `later`, but for a step that polls. Scheduling such a step with `later` would make the thread
   * busy-wait.
   */
  afterPause(step: () => void): void {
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

/** Lazily splits the strings, in order, into arrays that end once they reach either limit. */
export function* runsOf(
  texts: Iterable<string>,
  limits: { readonly count: number; readonly length: number },
): Generator<string[], undefined> {
  let run: string[] = [];
  let length = 0;
  for (const text of texts) {
    run.push(text);
    length += text.length;
    if (run.length < limits.count && length < limits.length) continue;
    yield run;
    run = [];
    length = 0;
  }
  if (run.length > 0) yield run;
}
