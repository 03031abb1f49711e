/**
 * Counts events in a sliding time window, in constant space. It keeps the counts of two fixed periods, and
 * assumes that the events of the older period were evenly spread.
 */
export class RecentCount {
  readonly #spanMs: number;
  #sinceMs = -Infinity;
  #current = 0;
  #previous = 0;

  constructor(spanMs: number) {
    this.#spanMs = spanMs;
  }

  add(nowMs: number, count = 1): void {
    this.#advance(nowMs);
    this.#current += count;
  }

  at(nowMs: number): number {
    this.#advance(nowMs);
    return this.#current + this.#previous * (1 - (nowMs - this.#sinceMs) / this.#spanMs);
  }

  #advance(nowMs: number): void {
    if (nowMs < this.#sinceMs + this.#spanMs) return;
    const follows = nowMs < this.#sinceMs + 2 * this.#spanMs;
    this.#previous = follows ? this.#current : 0;
    this.#current = 0;
    this.#sinceMs = follows ? this.#sinceMs + this.#spanMs : nowMs;
  }
}
