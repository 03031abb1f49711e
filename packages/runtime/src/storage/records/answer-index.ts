/**
 * The two indexes of idempotency records, both in the store. *By age*, every record has an entry, which
 * removes it after its day. *By budget*, only a large answer has one, which drops it when its budget is used
 * up. An entry may outlive its record, if that was replaced: it is the record's only if their times agree.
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

/** The value of both entries. */
export const answerEntry = z.object({
  /** The size of the record. */
  bytes: z.number(),
  /** Whether it has an entry by budget, and counts towards that budget. */
  isBudgeted: z.boolean(),
});
export type AnswerEntry = z.infer<typeof answerEntry>;

/** A record by its idempotency key, and the whole milliseconds of its `keptAtMs`. */
export interface AnswerName {
  readonly key: string;
  readonly atMs: number;
}

/** The budget of the endpoints of `main`. The other budgets have the name of their space. */
export const ENDPOINTS_BUDGET = `${MAIN_SPACE}:endpoints`;

/** Begins the name of a budget's sum in the tally. */
export const BUDGET_SUM = 'answers/';

const budgetOf = (key: string): string => (isKeyOfEndpoint(key) ? ENDPOINTS_BUDGET : spaceOf(key));

/** A small answer takes hardly more room than its fact, and a provisional one is still needed. */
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

/** The inverse of both. */
export const nameOfEntry = (prefix: string, storeKey: string): AnswerName => ({
  atMs: Number(storeKey.slice(prefix.length, prefix.length + TIME_DIGITS)),
  key: storeKey.slice(prefix.length + TIME_DIGITS + 1),
});

export const indexEntriesOf = (name: AnswerName, entry: AnswerEntry): StoreEntry[] => [
  jsonEntry(ageKeyOf(name), entry),
  ...(entry.isBudgeted ? [jsonEntry(budgetKeyOf(name), entry)] : []),
];

/** The amounts that an entry adds to the tally, or with -1 takes from it. A commit's own record has none. */
export function amountsOfEntry(key: string, entry: AnswerEntry | undefined, sign = 1): Amounts {
  if (entry === undefined || (isKeyOfOwnRecord(key) && !entry.isBudgeted)) return [];
  const total = [BYTES, sign * (entry.bytes + 2 * key.length + ENTRY_BYTES)] as const;
  return entry.isBudgeted ? [total, [BUDGET_SUM + budgetOf(key), sign * entry.bytes]] : [total];
}
