/**
 * The messages between the controller and the machines about scaling.
 */
import { shownObjective } from '@stormglass/contract';
import * as z from 'zod';
import { latencyBuckets } from './latencies.ts';

/** The subject that all calls of `main` have, beside `functions/NAME` or `dags/NAME`. */
export const CLUSTER = 'cluster';

export const TOPICS = { report: 'scaling.report', verdict: 'scaling.verdict' } as const;

/** A machine's measurements since its last report. */
export const report = z.object({
  spanMs: z.number(),
  /** The calls that have arrived, refused ones too. */
  calls: z.number(),
  /** The computing that they need. */
  workMs: z.number(),
  storageMs: z.number(),
  /** The calls that it can compute at a time. */
  threads: z.number(),
  pool: z.object({ workers: z.number(), computing: z.number(), waiting: z.number() }),
  /** The cluster, and what has an objective. `offered` and `refused` count at the gate of SLAs. */
  subjects: z.array(
    z.object({ of: z.string(), offered: z.number(), refused: z.number(), buckets: latencyBuckets }),
  ),
});
export type Report = z.infer<typeof report>;

export const verdict = z.object({
  wanted: z.number(),
  objectives: z.array(z.object({ of: z.string(), isMet: z.boolean() })),
  /** The SLAs that refuse calls, each with the receiver's share of its rate. */
  limits: z.array(z.object({ of: z.string(), objective: shownObjective, share: z.number() })),
});
export type Verdict = z.infer<typeof verdict>;
