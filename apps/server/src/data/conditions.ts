/**
 * What does not work at the moment. `/readyz` and the cluster's status list it, and the log has one line when
 * it begins and one when it ends.
 */
import type { Condition } from '@stormglass/contract';
import type { Logger } from 'pino';

export class Conditions {
  readonly #logger: Logger;
  readonly #details = new Map<Condition['type'], string>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** @param detail what is the matter and what to do; `undefined` when it works */
  set(type: Condition['type'], detail: string | undefined): void {
    if (detail === undefined) {
      if (this.#details.delete(type)) this.#logger.info({ condition: type }, 'it works again');
      return;
    }
    if (!this.#details.has(type)) this.#logger.error({ condition: type }, detail);
    this.#details.set(type, detail);
  }

  all(): Condition[] {
    return Array.from(this.#details, ([type, detail]) => ({ type, detail }));
  }
}
