/**
 * The answer that a query must have on given values. It shares no code with the product's positions.
 */
import type { Key } from '@stormglass/core';
import type { QueriedEntry } from '../history/service-entries.ts';
import type { QueryOptions } from '../schedule/query-steps.ts';

/** A key with the JSON text of its value. */
export type ModelRow = readonly [key: Key, value: string];

export class ModelQuery {
  readonly limit: number;
  readonly #entry: QueriedEntry;
  readonly #options: QueryOptions;

  constructor(entry: QueriedEntry) {
    this.#entry = entry;
    this.#options = JSON.parse(entry.options);
    this.limit = this.#options.limit;
  }

  matches(value: string | undefined): value is string {
    if (value === undefined) return false;
    const { gte = '', lt } = this.#options.where?.$value ?? {};
    const text = String(JSON.parse(value));
    return text >= gte && (lt === undefined || text < lt);
  }

  isBefore(a: ModelRow, b: ModelRow): boolean {
    const { prefix, order } = this.#options;
    const [first, second] = [a, b].map(([key, value]) =>
      prefix === undefined ? `${JSON.parse(value)}\0${key}` : key,
    );
    return order === 'desc' ? String(first) > String(second) : String(first) < String(second);
  }

  /** Whether these values give exactly the recorded answer. */
  isAnsweredBy(values: ReadonlyMap<Key, string>): boolean {
    const { method, rows, count, hasMore } = this.#entry;
    const all = [...values].filter(([, value]) => this.matches(value));
    if (method === 'count') return count === Math.min(all.length, this.limit);
    const page = all.toSorted((a, b) => (this.isBefore(a, b) ? -1 : 1)).slice(0, this.limit);
    return JSON.stringify(page) === JSON.stringify(rows) && hasMore === all.length > this.limit;
  }
}

export function describeQuery({ call, method, options, rows, count }: QueriedEntry): string {
  const answer = method === 'count' ? count : `[${rows.map((row) => row.join(' = ')).join(', ')}]`;
  return `${call ?? 'A client'} got ${answer} for the ${method} ${options}`;
}
