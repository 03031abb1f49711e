/**
 * The step whose runs at `serializable` write and read two accounts in all the ways that need more than a
 * validated commit (docs/internals/commits.md#read-only-runs). A transfer appends its name to both accounts,
 * so they are always equal, and show the serial order.
 */
import type { Key } from '@stormglass/core';

export const READING_MANNERS = [
  'audits',
  'pays under shared locks',
  'pays and cannot write',
  'polls',
  'polls after a commit',
  'streams both accounts',
  'streams one account',
] as const;

export const WRITING_MANNERS = [
  'transfers',
  'pays first',
  'pays with a timestamp',
  'sends first',
  'streams first',
  'responds early',
  'flushes',
] as const;

export type BankManner = (typeof READING_MANNERS)[number] | (typeof WRITING_MANNERS)[number];

export interface BankRun {
  readonly manner: BankManner;
  readonly afterMs: number;
  /** The time between two of its reads. */
  readonly workMs: number;
}

export interface BankStep {
  readonly do: 'bank';
  /** Unique in the scenario. */
  readonly name: string;
  /** The client then puts the key `closed`, for which polling runs and streams wait. */
  readonly closesAfterMs: number;
  readonly runs: readonly BankRun[];
}

export const BANK_FUNCTIONS = {
  reader: 'readAccounts',
  payer: 'payFromAccounts',
  writer: 'writeAccounts',
} as const;

export const isWriting = (manner: BankManner): boolean =>
  WRITING_MANNERS.some((one) => one === manner);

export function functionOf(manner: BankManner): string {
  if (manner === 'pays and cannot write') return BANK_FUNCTIONS.payer;
  return BANK_FUNCTIONS[isWriting(manner) ? 'writer' : 'reader'];
}

export const bankKeyOf = (name: string, part: 'debits' | 'credits' | 'closed'): Key =>
  `~/${name}/${part}`;

/** The name of the transfer that a run makes after its early response. */
export const lateNameOf = (name: string): string => `${name} later`;

/** The state that one transaction shows to its caller, as a result, a chunk or an early response. */
export interface Statement {
  /** The transfers in each account that it has read, with its own. */
  readonly accounts: readonly (readonly string[])[];
  /** Set by a run that waits for the key `closed`. */
  readonly isClosed?: boolean | undefined;
  /** How many messages all attempts of its run have sent. */
  readonly messages?: number | undefined;
  /** In a result: how many attempts its run has made. */
  readonly attempts?: number | undefined;
}
