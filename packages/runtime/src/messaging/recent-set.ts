/**
 * A set of the `sizeMax` ids added last. The order is kept in a ring buffer, because finding the oldest
 * entry of a plain `Set` takes microseconds after thousands of deletes.
 */
export class RecentSet {
  readonly #sizeMax: number;
  readonly #known = new Set<string>();
  /** Ring buffer; the oldest id is at `#next`. */
  readonly #order: string[] = [];
  #next = 0;

  constructor(sizeMax: number) {
    this.#sizeMax = sizeMax;
  }

  has(id: string): boolean {
    return this.#known.has(id);
  }

  add(id: string): void {
    if (this.#known.has(id)) return;
    const oldest = this.#order[this.#next];
    if (oldest !== undefined) this.#known.delete(oldest);
    this.#known.add(id);
    this.#order[this.#next] = id;
    this.#next = (this.#next + 1) % this.#sizeMax;
  }
}
