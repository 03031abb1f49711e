/**
 * Compares the usages of one budget. It stands apart from the table of budgets, so that the roles, which a
 * lesson's page loads, do not bring the table's texts.
 */
import type { Usage } from './budgets.ts';

/** The one that has used the largest share; of equal ones the first. */
export const fullestOf = <T extends Usage>(all: Iterable<T>): T | undefined =>
  [...all].reduce<T | undefined>(
    (most, one) => (most && most.used / most.limit >= one.used / one.limit ? most : one),
    undefined,
  );
