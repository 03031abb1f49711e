/**
 * The record of what a storage node would otherwise have to read its whole store for: sums over its records,
 * and how far its passes over them have come.
 */
import * as z from 'zod';
import type { StoreEntry } from '../../ports/store.ts';
import { jsonEntry } from './json-record.ts';

export const TALLY_KEY = '!tally';

/** The user keys of `main` that have a value. */
export const KEYS = 'keys';
/** The tombstones of the cluster start that the marks name. */
export const TOMBSTONES = 'tombstones';
/** The estimated size of values and idempotency records. Only a store that does not know its size has it. */
export const BYTES = 'bytes';

/** A pass that has ended, or else the last store key that it has met. Absent before its first page. */
const progress = z.union([z.literal(true), z.string()]).optional();

export const tallyRecord = z.object({
  /** A sum that is absent is 0. */
  sums: z.array(z.tuple([z.string(), z.number()])),
  marks: z.object({
    /** The count of values that were saved without a tally. The sums have the records up to here. */
    counted: progress,
    /** The indexing of idempotency records that were saved without an index. */
    answersIndexed: progress,
    /** A damaged record was replaced, of which nobody knows how it had been counted. */
    isInDoubt: z.boolean().optional(),
    /** The store has had a record of indexes. */
    hasIndexes: z.boolean().optional(),
    /** The cluster start whose tombstones are counted. */
    start: z.number().optional(),
    /** The tombstones from before this cluster start have been removed. */
    sweptStart: z.number().optional(),
    /** The time of the save that began the current period of grace, in milliseconds since 1970. */
    graceSinceMs: z.number().optional(),
  }),
});
export type TallyMarks = z.infer<typeof tallyRecord>['marks'];

/** Changes of sums. A name may come several times. */
export type Amounts = readonly (readonly [name: string, change: number])[];

/** An entry whose amounts count when it is durable. */
export interface TalliedEntry extends StoreEntry {
  readonly amounts?: Amounts | undefined;
}

export function addAmounts(sums: Map<string, number>, amounts: Amounts): Map<string, number> {
  for (const [name, change] of amounts) {
    const sum = (sums.get(name) ?? 0) + change;
    if (sum === 0) sums.delete(name);
    else sums.set(name, sum);
  }
  return sums;
}

export const tallyEntry = (sums: ReadonlyMap<string, number>, marks: TallyMarks): StoreEntry =>
  jsonEntry(TALLY_KEY, { sums: [...sums], marks });
