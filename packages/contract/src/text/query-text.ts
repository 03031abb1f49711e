/** The conditions of a query in words. Pure. */
import { valueWithin } from './short-value.ts';

const VALUE_LENGTH_MAX = 32;
const OPERATOR_SYMBOLS = new Map([
  ['gt', '>'],
  ['gte', '≥'],
  ['lt', '<'],
  ['lte', '≤'],
]);

const shown = (value: unknown): string => valueWithin(JSON.stringify(value), VALUE_LENGTH_MAX);

/** `customer = "ann", at ≥ "2026"`; empty without a condition. */
export const whereText = (where: Readonly<Record<string, unknown>>): string =>
  Object.entries(where)
    .flatMap(([field, condition]) =>
      typeof condition === 'object' && condition !== null
        ? Object.entries(condition).map(
            ([name, bound]) => `${field} ${OPERATOR_SYMBOLS.get(name) ?? name} ${shown(bound)}`,
          )
        : `${field} = ${shown(condition)}`,
    )
    .join(', ');
