/** The steps of the workflow that all contestants run. Stormglass gets them as text. */

export interface Order {
  /** Unique, and the seed of the quantities. */
  readonly id: number;
  readonly items: number;
  readonly waitMs: number;
}

/** The results that a run saves before its wait: only the sum, the whole list too, or each item. */
export type Saves = 'sum' | 'list' | 'items';

export interface Item {
  readonly order: number;
  readonly article: number;
  readonly quantity: number;
}

export interface Bill {
  readonly total: number;
  readonly isLarge: boolean;
  /** Shows after a crash whether the bill was kept, or made again. */
  readonly billedAtMs: number;
}

export interface Receipt extends Bill {
  readonly shippedAtMs: number;
  /** Only in a run that is killed before its sum: when each item was priced. */
  readonly pricedAtMs?: readonly number[];
}

/** Every second order is large, so runs take both ways of the branch. */
export function itemsOf({ id, items }: Order): Item[] {
  return Array.from({ length: items }, (_, article) => ({
    order: id,
    article,
    quantity: 1 + ((id + article) % 3) + (id % 2) * 10,
  }));
}

export function price({ order, article, quantity }: Item): number {
  return quantity * (100 + article) + (order % 97);
}

export function bill(prices: readonly number[]): Bill {
  const total = prices.reduce((sum, amount) => sum + amount, 0);
  return { total, isLarge: total > 1_000 * prices.length, billedAtMs: Date.now() };
}

export function discount(due: Bill): Bill {
  return { ...due, total: Math.round(due.total * 0.9) };
}

export function ship(due: Bill): Receipt {
  return { ...due, shippedAtMs: Date.now() };
}

/** The sum and the branch, for contestants whose workflows are code. */
export function settle(prices: readonly number[]): Bill {
  const due = bill(prices);
  return due.isLarge ? discount(due) : due;
}
