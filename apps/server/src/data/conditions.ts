/**
 * Current faults, such as a full disk. `/readyz` and the cluster status list them, and each is logged once
 * when it begins and once when it ends.
 */
import type { Condition } from '@stormglass/contract';
import type { Logger } from 'pino';

/** For callers who may not see the details, which contain keys, paths and addresses. */
export const withoutDetails = (conditions: readonly Condition[]): Condition[] =>
  conditions.map(({ type }) => ({ type, detail: `${type}: ask with the token, or see the log.` }));

export class Conditions {
  readonly #logger: Logger;
  readonly #details = new Map<Condition['type'], string>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** @param detail the fault and its remedy; `undefined` clears the condition */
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
