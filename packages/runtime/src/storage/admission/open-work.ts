/**
 * Counts work in progress, and reports when all work that began before a given moment has ended.
 */

interface Period {
  open: number;
  /** Runs when this period and all earlier ones have no open work. */
  onEnded?: () => void;
}

export class OpenWork {
  /** Oldest first; new work counts in `#current`. */
  readonly #earlier: Period[] = [];
  #current: Period = { open: 0 };

  /** Returns the function that ends the work. Call it once. */
  begin(): () => void {
    const period = this.#current;
    period.open += 1;
    return () => {
      period.open -= 1;
      this.#notify();
    };
  }

  /** Calls `then` once all work that has begun so far has ended, possibly before this method returns. */
  whenEnded(then: () => void): void {
    this.#current.onEnded = then;
    this.#earlier.push(this.#current);
    this.#current = { open: 0 };
    this.#notify();
  }

  #notify(): void {
    while (this.#earlier[0]?.open === 0) this.#earlier.shift()?.onEnded?.();
  }
}
