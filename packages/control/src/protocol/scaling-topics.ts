/**
 * The messages between the controller and the machines about scaling.
 */
import { shownObjective } from '@stormglass/contract';
import { topic } from './topic.ts';
import * as z from 'zod';

/**
 * The subject under which all calls of `main` are counted, in addition to `functions/NAME` or `dags/NAME`.
 */
export const CLUSTER = 'cluster';

const callTimes = z.object({
  calls: z.number(),
  elapsedUs: z.number(),
  computingUs: z.number(),
  readingUs: z.number(),
  storingUs: z.number(),
  /** Sleeping, and waiting for a response or a message. */
  outsideUs: z.number(),
  /** The function that computed longest in a call. In a sum of calls, the name comes from the first call. */
  heaviest: z.string(),
  heaviestUs: z.number(),
});
/** Sums over `calls`. */
export type CallTimes = z.infer<typeof callTimes>;

/** A machine's measurements since its last report. */
const report = z.object({
  spanMs: z.number(),
  /** The calls that have arrived, refused ones too. */
  calls: z.number(),
  /** The compute time that those calls need. */
  workMs: z.number(),
  storageMs: z.number(),
  /** How many calls the machine can compute in parallel. */
  threads: z.number(),
  pool: z.object({ workers: z.number(), computing: z.number(), waiting: z.number() }),
  /**
   * The cluster, and each function or DAG with an objective. `offered` and `refused` are counted at the SLA
   * check.
   */
  subjects: z.array(
    z.object({
      of: z.string(),
      offered: z.number(),
      refused: z.number(),
      buckets: z.array(callTimes),
    }),
  ),
});
export type Report = z.infer<typeof report>;

const verdict = z.object({
  wanted: z.number(),
  objectives: z.array(z.object({ of: z.string(), isMet: z.boolean() })),
  /** The SLAs that refuse calls, each with the receiver's share of its rate. */
  limits: z.array(z.object({ of: z.string(), objective: shownObjective, share: z.number() })),
});
export type Verdict = z.infer<typeof verdict>;

/** Short, so that a machine that hangs does not delay the other machines' reports. */
export const SCALING_TIMEOUT_MS = 750;

/** To a machine, which then resets its counts. */
export const GET_REPORT = topic({
  name: 'scaling.report',
  request: z.null(),
  answer: report,
  timeoutMs: SCALING_TIMEOUT_MS,
});

export const TELL_VERDICT = topic({
  name: 'scaling.verdict',
  request: verdict,
  answer: z.null(),
  timeoutMs: SCALING_TIMEOUT_MS,
});
