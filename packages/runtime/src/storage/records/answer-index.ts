/**
 * The two indexes of idempotency records, both kept in the store. The index *by age* has an entry for every
 * record, and is used to remove the record after a day. The index *by budget* has entries only for large
 * answers, and is used to drop them when their budget is used up. An entry may outlive its record if the
 * record was replaced, so an entry belongs to a record only if their times match.
 */
import * as z from 'zod';
import { MAIN_SPACE, spaceOf } from '@stormglass/core';
import { isFact, isKeyOfEndpoint, isKeyOfOwnRecord } from '../../idempotency/request-identity.ts';
import type { AnswerBudgets } from '../../limits.ts';
import type { StoreEntry } from '../../ports/store.ts';
import type { IdempotencyRecord } from './idempotency-record.ts';
import { jsonEntry } from './json-record.ts';
import { ANSWER_AGE_PREFIX, ANSWER_BUDGET_PREFIX } from './store-key.ts';
import { type Amounts, BYTES } from './tally-record.ts';

/** The value of an entry in either index. */
export const answerEntry = z.object({
  /** The size of the record. */
  bytes: z.number(),
  /** Whether the record has an entry in the index by budget, and counts against that budget. */
  isBudgeted: z.boolean(),
});
export type AnswerEntry = z.infer<typeof answerEntry>;

/** Identifies a record by its idempotency key and its `keptAtMs`, rounded down to whole milliseconds. */
export interface AnswerName {
  readonly key: string;
  readonly atMs: number;
}

/** The name of the budget for the endpoints of `main`. Every other budget is named after its space. */
export const ENDPOINTS_BUDGET = `${MAIN_SPACE}:endpoints`;

/** The prefix of the name of a budget's sum in the tally. */
export const BUDGET_SUM = 'answers/';

const budgetOf = (key: string): string => (isKeyOfEndpoint(key) ? ENDPOINTS_BUDGET : spaceOf(key));

/**
 * Whether dropping the answer would be useful and safe. Dropping a small answer saves hardly any space, and a
 * provisional answer is still needed.
 */
export const isWorthDropping = (
  answer: IdempotencyRecord['answer'],
  bytes: number,
  { smallBytes }: AnswerBudgets,
): boolean => bytes > smallBytes && !isFact(answer) && answer.commit?.runsOn === undefined;

const TIME_DIGITS = 15;
/** The estimated size of an entry by age, without its idempotency key. */
const ENTRY_BYTES = 64;

export const budgetPrefixOf = (budget: string): string => `${ANSWER_BUDGET_PREFIX}${budget}/`;

const tailOf = ({ key, atMs }: AnswerName): string =>
  `${String(atMs).padStart(TIME_DIGITS, '0')}/${key}`;

export const ageKeyOf = (name: AnswerName): string => ANSWER_AGE_PREFIX + tailOf(name);

export const budgetKeyOf = (name: AnswerName): string =>
  budgetPrefixOf(budgetOf(name.key)) + tailOf(name);

/** The inverse of `ageKeyOf` and `budgetKeyOf`. */
export const nameOfEntry = (prefix: string, storeKey: string): AnswerName => ({
  atMs: Number(storeKey.slice(prefix.length, prefix.length + TIME_DIGITS)),
  key: storeKey.slice(prefix.length + TIME_DIGITS + 1),
});

export const indexEntriesOf = (name: AnswerName, entry: AnswerEntry): StoreEntry[] => [
  jsonEntry(ageKeyOf(name), entry),
  ...(entry.isBudgeted ? [jsonEntry(budgetKeyOf(name), entry)] : []),
];

/**
 * The amounts that an entry adds to the tally, or subtracts if `sign` is -1. A record that a commit made for
 * itself is not counted.
 */
export function amountsOfEntry(key: string, entry: AnswerEntry | undefined, sign = 1): Amounts {
  if (entry === undefined || (isKeyOfOwnRecord(key) && !entry.isBudgeted)) return [];
  const total = [BYTES, sign * (entry.bytes + 2 * key.length + ENTRY_BYTES)] as const;
  return entry.isBudgeted ? [total, [BUDGET_SUM + budgetOf(key), sign * entry.bytes]] : [total];
}
