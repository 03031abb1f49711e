/**
 * Collects the replaced values and the responses that the history keeps, in batches of one second.
 */
import { ReplacedBudget } from '@stormglass/control';
import { type Capsule, etagOf, type Key } from '@stormglass/core';
import { nodeTimers } from '@stormglass/node';
import { keyStateText } from '../keys/key-state-text.ts';
import type { PastValue } from '../store/past-values.ts';

const BATCH_MS = 1_000;

export class PastValueBatch {
  readonly #save: (values: readonly PastValue[]) => void;
  #replaced: (readonly [Key, Capsule])[] = [];
  readonly #budget = new ReplacedBudget(nodeTimers, () => this.flush());

  #responses: PastValue[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(save: (values: readonly PastValue[]) => void) {
    this.#save = save;
  }

  add(key: Key, capsule: Capsule): void {
    if (this.#budget.take(capsule) !== undefined) this.#replaced.push([key, capsule]);
  }

  /** The caller has a budget of its own for these. */
  addResponse(response: PastValue): void {
    this.#responses.push(response);
    this.#timer ??= setTimeout(() => this.flush(), BATCH_MS).unref();
  }

  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const values = this.#replaced.map(([key, capsule]) => ({
      key,
      etag: etagOf(capsule),
      text: keyStateText(key, capsule),
    }));
    values.push(...this.#responses);
    this.#replaced = [];
    this.#responses = [];
    if (values.length > 0) this.#save(values);
  }
}
