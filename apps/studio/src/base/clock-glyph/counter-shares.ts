/** A counter's shares as people read them. Pure. */
import { processName } from '@stormglass/core';

export interface Share {
  readonly writer: string;
  /** Increments less decrements. */
  readonly amount: number;
}

/** One share for each worker, over its writer slots and restarts, in the order that a person counts. */
export function sharesByWorker(shares: readonly Share[]): readonly (readonly [string, number])[] {
  const sums = new Map<string, number>();
  for (const { writer, amount } of shares) {
    const name = processName(writer);
    sums.set(name, (sums.get(name) ?? 0) + amount);
  }
  return [...sums].toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
}

/** Hides the error of adding binary fractions. */
export const amountText = (amount: number): string =>
  String(Number.isInteger(amount) ? amount : Number(amount.toPrecision(12))).replace('-', '−');

/** `120 + 110 − 30 = 200` */
export function sumText(amounts: readonly number[]): string {
  const terms = amounts.map((amount, at) =>
    at === 0 ? amountText(amount) : `${amount < 0 ? '−' : '+'} ${amountText(Math.abs(amount))}`,
  );
  return `${terms.join(' ')} = ${amountText(amounts.reduce((sum, amount) => sum + amount, 0))}`;
}
