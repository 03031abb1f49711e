/** A counter's shares as people read them. Pure. */
import { withoutEra } from '@stormglass/core';
import { cellWidthOf, type Column, columnsOf } from './vector-columns.ts';

export interface Share {
  readonly writer: string;
  /** Increments less decrements. */
  readonly amount: number;
}

/** Hides the error of adding binary fractions. */
export const amountText = (amount: number): string =>
  String(Number.isInteger(amount) ? amount : Number(amount.toPrecision(12)));

export const totalOf = (shares: readonly Share[]): number =>
  shares.reduce((sum, { amount }) => sum + amount, 0);

/** Leaves room for the plus sign between two amounts. */
const PLUS_EM = 0.4;

/** A column for each writer slot, with the sum of its shares over all eras. */
export function shareColumnsOf(shares: readonly Share[]) {
  const amounts = new Map<string, number>();
  for (const { writer, amount } of shares)
    amounts.set(withoutEra(writer), (amounts.get(withoutEra(writer)) ?? 0) + amount);
  const amountIn = ({ writer }: Column) => amounts.get(writer) ?? 0;
  const slots = Object.fromEntries([...amounts.keys()].map((writer) => [writer, 1]));
  const columns = columnsOf([slots]).map((column) => {
    const text = amountText(amountIn(column));
    return { ...column, widthEm: cellWidthOf(column.name, [text]) + PLUS_EM };
  });
  return { columns, amountIn };
}
