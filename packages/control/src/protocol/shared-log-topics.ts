/**
 * The calls that give every machine the recent entries of the logs that are kept in memory only.
 */
import { clusterChange, scalingDecision, scalingSample } from '@stormglass/contract';
import * as z from 'zod';
import { encoded, topic } from './topic.ts';

const call = z.object({ fromMs: z.number(), toMs: z.number().nullish(), isFailed: z.boolean() });
export type TimedCall = z.infer<typeof call>;

/** Times are milliseconds since 1970. `Outage` explains the fields. */
const outageReport = z.object({
  machine: z.string(),
  /** The silent process and the reporting one, each as `m2.1`. */
  member: z.string(),
  reporter: z.string(),
  /** The machine responded again, or had only stopped gracefully. */
  isWithdrawn: z.boolean(),
  silentAtMs: z.number(),
  lostAtMs: z.number().nullish(),
  movedAtMs: z.number().nullish(),
  wasController: z.boolean(),
  waiting: z.number(),
  waited: z.number(),
  failed: z.number(),
  longestMs: z.number(),
  calls: z.array(call),
});
export type OutageReport = z.infer<typeof outageReport>;

export function topicsOfSharedLog<T>(name: string, entry: z.ZodType<T>) {
  const entries = encoded<
    readonly (readonly [string, T])[],
    readonly (readonly [string, unknown])[]
  >({
    body: z.array(z.tuple([z.string(), z.unknown()])),
    records: [entry],
    encode: (all) => all,
    // Leaves out the entries of a later release that this one cannot read.
    decode: (all) =>
      all.flatMap(([key, value]) => {
        const { data } = entry.safeParse(value);
        return data === undefined ? [] : [[key, data] as const];
      }),
  });
  return {
    put: topic({ name: `${name}.put`, request: entries, answer: z.void() }),
    all: topic({ name: `${name}.all`, request: z.null(), answer: entries }),
  };
}

export const SAMPLE_TOPICS = topicsOfSharedLog('scaling.samples', scalingSample);
export const DECISION_TOPICS = topicsOfSharedLog('scaling.decisions', scalingDecision);
export const CHANGE_TOPICS = topicsOfSharedLog('machine-changes', clusterChange);
export const OUTAGE_TOPICS = topicsOfSharedLog('outage-reports', outageReport);
