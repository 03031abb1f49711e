/**
 * The pauses of the server and the workers during one attempt, from its placement on. They put its deadline
 * off (docs/internals/scheduling.md#process-pauses).
 */
import type { Ports } from '../../ports/ports.ts';

export class ProcessPauses {
  readonly #meter: Ports['processPauseUs'];
  readonly #beforeUs: number;
  #ofWorkersUs = 0;

  constructor({ processPauseUs }: Pick<Ports, 'processPauseUs'>) {
    this.#meter = processPauseUs;
    this.#beforeUs = processPauseUs?.() ?? 0;
  }

  ofServerUs(): number {
    return (this.#meter?.() ?? 0) - this.#beforeUs;
  }

  /** Server and workers are usually paused together, which counts once. */
  totalUs(): number {
    return Math.max(this.ofServerUs(), this.#ofWorkersUs);
  }

  /** An executor has this much more time left than the deadline allows so far. */
  noteLag(lagUs: number): void {
    this.#ofWorkersUs = this.totalUs() + lagUs;
  }
}
