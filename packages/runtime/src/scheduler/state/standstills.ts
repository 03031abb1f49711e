/**
 * The standstills during one attempt, from its placement on. They put its deadline off
 * (docs/internals/scheduling.md#standstills).
 */
import type { Ports } from '../../ports/ports.ts';

export class Standstills {
  readonly #meter: Ports['stoodStillUs'];
  readonly #beforeUs: number;
  #ofWorkersUs = 0;

  constructor({ stoodStillUs }: Pick<Ports, 'stoodStillUs'>) {
    this.#meter = stoodStillUs;
    this.#beforeUs = stoodStillUs?.() ?? 0;
  }

  ofServerUs(): number {
    return (this.#meter?.() ?? 0) - this.#beforeUs;
  }

  /** Server and workers mostly stand still together, which counts once. */
  totalUs(): number {
    return Math.max(this.ofServerUs(), this.#ofWorkersUs);
  }

  /** An executor has this much more time left than the deadline allows so far. */
  noteLag(lagUs: number): void {
    this.#ofWorkersUs = this.totalUs() + lagUs;
  }
}
