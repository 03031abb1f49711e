/**
 * Measures the process pauses of the server and the workers since an attempt was placed. They extend the
 * attempt's deadline (docs/internals/scheduling.md#process-pauses).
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

  /** The server and the workers are usually paused together, so this takes the maximum instead of the sum. */
  totalUs(): number {
    return Math.max(this.ofServerUs(), this.#ofWorkersUs);
  }

  /** Records that an executor has `lagUs` more time left than the current deadline allows. */
  noteLag(lagUs: number): void {
    this.#ofWorkersUs = this.totalUs() + lagUs;
  }
}
