/**
 * Ranks drawn with probability proportional to 1 / rank^s, exactly: by search in the table of the
 * cumulative weights, so there is no rejection and no approximation.
 */
export class Zipf {
  /** At index r, the weight of ranks 0 to r together. */
  readonly #cumulative: Float64Array;
  readonly #total: number;

  constructor({ ranks, exponent }: { readonly ranks: number; readonly exponent: number }) {
    if (!(ranks > 0)) throw new RangeError('There is at least one rank');
    let total = 0;
    this.#cumulative = new Float64Array(ranks).map((_, rank) => (total += (rank + 1) ** -exponent));
    this.#total = total;
  }

  /** The chance of this rank; the most frequent is 0. */
  probability(rank: number): number {
    return (this.#upTo(rank) - this.#upTo(rank - 1)) / this.#total;
  }

  draw(random: { readonly next: () => number }): number {
    const point = random.next() * this.#total;
    let low = 0;
    let high = this.#cumulative.length - 1;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#upTo(middle) > point) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  #upTo(rank: number): number {
    return this.#cumulative[rank] ?? 0;
  }
}
