/**
 * Current faults, such as a full disk. `/readyz` and the cluster status list them, and each is logged once
 * when it begins and once when it ends.
 */
import type { Condition } from '@stormglass/contract';
import type { Logger } from 'pino';

/** For callers who may not see the details, which contain keys, paths and addresses. */
export const withoutDetails = (conditions: readonly Condition[]): Condition[] =>
  conditions.map(({ type }) => ({
    type,
    detail: `${type}: send the token to see the details, or see the log.`,
  }));

export class Conditions {
  readonly #logger: Logger;
  /** By type, and then by who has set it. */
  readonly #details = new Map<Condition['type'], Map<string, string>>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /**
   * @param detail the fault and its remedy; `undefined` clears it
   * @param part tells apart those who set the same type. The condition lasts while any of them has a fault.
   */
  set(type: Condition['type'], detail: string | undefined, part = ''): void {
    const parts = this.#details.get(type) ?? new Map<string, string>();
    if (detail === undefined) {
      if (!parts.delete(part) || parts.size > 0) return;
      this.#details.delete(type);
      this.#logger.info({ condition: type }, 'it works again');
      return;
    }
    if (!parts.has(part)) this.#logger.error({ condition: type }, detail);
    this.#details.set(type, parts.set(part, detail));
  }

  all(): Condition[] {
    return Array.from(this.#details, ([type, parts]) => ({
      type,
      detail: [...parts.values()].join(' '),
    }));
  }
}
