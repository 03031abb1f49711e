/**
 * The tally record, which saves a storage node from scanning its whole store. It holds sums over the node's
 * records, and the progress of the node's background passes over them.
 */
import * as z from 'zod';
import type { StoreEntry } from '../../ports/store.ts';
import { jsonEntry } from './json-record.ts';

export const TALLY_KEY = '!tally';

/** The number of user keys of `main` that have a value. */
export const KEYS = 'keys';
/** The number of tombstones from the cluster start given in `marks.start`. */
export const TOMBSTONES = 'tombstones';
/**
 * The estimated size of values and idempotency records. Kept only for a store that does not know its own
 * size.
 */
export const BYTES = 'bytes';

/**
 * The progress of a pass: `true` once it has finished, and otherwise the last store key that it processed.
 * Absent before its first page.
 */
const progress = z.union([z.literal(true), z.string()]).optional();

export const tallyRecord = z.object({
  /** A sum that is absent is 0. */
  sums: z.array(z.tuple([z.string(), z.number()])),
  marks: z.object({
    /**
     * The pass that counts values which were saved without a tally. The sums include the records up to this
     * point.
     */
    counted: progress,
    /** The pass that indexes idempotency records which were saved without an index. */
    answersIndexed: progress,
    /**
     * Set if the sums may be wrong, because a damaged record was replaced and it is unknown how that record
     * was counted.
     */
    isInDoubt: z.boolean().optional(),
    /** Set if the store has ever had a record of indexes. */
    hasIndexes: z.boolean().optional(),
    /** The cluster start whose tombstones are counted. */
    start: z.number().optional(),
    /** The tombstones from before this cluster start have been removed. */
    sweptStart: z.number().optional(),
    /** The time of the save that began the current grace period, in milliseconds since 1970. */
    graceSinceMs: z.number().optional(),
  }),
});
export type TallyMarks = z.infer<typeof tallyRecord>['marks'];

/** Changes to the sums. A name may appear several times. */
export type Amounts = readonly (readonly [name: string, change: number])[];

/** An entry whose amounts are added to the tally once it is durable. */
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
