/**
 * Collects the replaced values that the history keeps, in batches of one second.
 */
import { type Capsule, etagOf, type Key } from '@stormglass/core';
import { ReplacedBudget } from '../event-log/replaced-budget.ts';
import { keyStateText } from './key-state-text.ts';
import type { PastValue } from './past-values.ts';

export class PastValueBatch {
  readonly #save: (values: readonly PastValue[]) => void;
  #replaced: (readonly [Key, Capsule])[] = [];
  readonly #budget = new ReplacedBudget(() => this.flush());

  constructor(save: (values: readonly PastValue[]) => void) {
    this.#save = save;
  }

  add(key: Key, capsule: Capsule): void {
    if (this.#budget.take(capsule) !== undefined) this.#replaced.push([key, capsule]);
  }

  flush(): void {
    const values = this.#replaced.map(([key, capsule]) => ({
      key,
      etag: etagOf(capsule),
      text: keyStateText(key, capsule),
    }));
    this.#replaced = [];
    if (values.length > 0) this.#save(values);
  }
}
