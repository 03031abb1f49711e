/**
 * The recent refusals of a storage node. A duplicate of a refused request gets the same refusal even if the
 * cause has gone, because the sender may already have passed the first refusal on.
 */
import type { Failure } from '@stormglass/core';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Merge } from './storage-requests.ts';

/** Enough to remember a refusal for as long as a duplicate of its request can be in transit. */
const REFUSALS_MAX = 1_000;

export class Refusals {
  readonly #failures = new Map<string, Failure>();

  of(id: string): Failure | undefined {
    return this.#failures.get(id);
  }

  note(id: string, failure: Failure): void {
    this.#failures.set(id, failure);
    if (this.#failures.size <= REFUSALS_MAX) return;
    for (const oldest of this.#failures.keys()) {
      this.#failures.delete(oldest);
      return;
    }
  }
}

/** Ensures that all duplicates of a gateway's put or delete get the same outcome. */
export class GatewayWrites {
  readonly #merge: Merge;
  readonly #refusals = new Refusals();
  /**
   * The conditional writes in progress. Refusing such a write waits for a save, and a duplicate must not
   * overtake it meanwhile.
   */
  readonly #undecided = new Set<string>();

  constructor(merge: Merge) {
    this.#merge = merge;
  }

  /** Handles a write. `reply` is not called for a duplicate whose original has not been answered yet. */
  take(message: MessageOf<'storage.merge'>, reply: Parameters<Merge>[1]): void {
    const id = `${message.from} ${message.request}`;
    const refused = this.#refusals.of(id);
    if (refused !== undefined) reply([], refused);
    if (refused !== undefined || this.#undecided.has(id)) return;
    if (message.conditions !== undefined) this.#undecided.add(id);
    this.#merge(message, (versions, failure) => {
      this.#undecided.delete(id);
      if (failure !== undefined) this.#refusals.note(id, failure);
      reply(versions, failure);
    });
  }
}
