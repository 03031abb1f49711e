/**
 * The closed forms of a machine's events and run records: compressed text, plus the metadata that the
 * controller needs to order, index and store it without decompressing it
 * (docs/internals/machines.md#the-joint-log).
 */
import * as z from 'zod';

const bytes = z.custom<Uint8Array>((value) => value instanceof Uint8Array);
/** The periods in which the synchronous runs began; see `periodOfInvocation`. */
const periods = z.array(z.string());

export const closedEvents = z.object({
  /** The lines of events and marks, compressed. */
  bytes,
  /** The history's search terms, in a form that only the history reads. */
  terms: bytes,
  periods,
  count: z.number(),
  /** Characters of the events. */
  length: z.number(),
  /** The last mark that was sent; 0 if none. */
  sent: z.number(),
  /** The last mark that was received from each machine. */
  received: z.array(z.object({ machine: z.string(), incarnation: z.number(), mark: z.number() })),
  /** Whether some events belong to runs that another machine is running. */
  hasGuests: z.boolean(),
  /**
   * `begun` has the runs that start in this batch and continue after it. `ended` has the runs that end in
   * this batch and started before it.
   */
  begun: z.array(z.string()),
  ended: z.array(z.string()),
  /** Reads by worker, and merges by storage node. */
  reads: z.array(z.tuple([z.string(), z.enum(['hit', 'miss', 'upstream']), z.number()])),
  merges: z.array(z.tuple([z.string(), z.number()])),
});
export type ClosedEvents = z.infer<typeof closedEvents>;

/** Value ranges of a set of runs, which let a search skip the set without reading it. */
const runBounds = z.object({
  minId: z.string(),
  maxId: z.string(),
  minOrdinal: z.number(),
  minStartedMs: z.number(),
  maxStartedMs: z.number(),
  maxDurationUs: z.number(),
});
export type RunBounds = z.infer<typeof runBounds>;

export const closedRuns = z.object({
  /** The records in their stored form, compressed. */
  bytes,
  terms: z.array(z.string()),
  periods,
  count: z.number(),
  /** Characters of the records. */
  length: z.number(),
  lastOrdinal: z.number(),
  bounds: runBounds,
  /** Run counts by program text. */
  programs: z.array(z.tuple([z.string(), z.number()])),
});
export type ClosedRuns = z.infer<typeof closedRuns>;
