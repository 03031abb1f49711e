/**
 * The options and the outcome of a search for an interleaving that breaks a rule (docs/studio/lab.md#search).
 */
import * as z from 'zod';
import { queryFacts } from '../events/query-facts.ts';
import { allLevels } from '@stormglass/core';
import { type Experiment, grain, labSetup } from './experiment.ts';
import { blindSpot, labAccess, labStep } from './play-result.ts';
import { randomDraw } from './random-draw.ts';

export interface SearchOptions {
  /** Where there are too many interleavings to try all, draws fewer and does not refine the stair. */
  readonly isBrief?: boolean;
  /** The factor by which the search may exceed its usual numbers of plays and steps. */
  readonly budget?: number;
}

const count = z.number().int().min(0);

/** `broken` of `ways` break the rule. Unless it is exact, `ways` counts only random tries. */
const odds = z.object({ broken: count, ways: count, isExact: z.boolean() });
export type Odds = z.infer<typeof odds>;

/** A value that the rule looked at. */
const witness = z.object({
  label: z.string(),
  key: z.string().optional(),
  value: z.unknown().optional(),
  /** The anomaly that the value is part of, by its name in a rule, and the read or write that had it. */
  anomaly: z.string().optional(),
  access: labAccess
    .pick({ run: true, node: true, step: true })
    .extend({
      operation: z.enum([...labAccess.shape.operation.options, 'list']),
      query: queryFacts.optional(),
    })
    .optional(),
});
export type Witness = z.infer<typeof witness>;

/** The rule's verdict on one interleaving. It is `unjudged` if it needs a node that never got so far. */
export const verdict = z.object({
  status: z.enum(['holds', 'broken', 'unjudged', 'failed']),
  /** The step after which everything that the rule looked at was known. */
  step: count,
  witnesses: z.array(witness),
  /** The paths at which the rule found nothing, such as `read.dan.k`. */
  missing: z.array(z.string()),
  /** The keys that the rule looked for in the store and did not find. */
  missingKeys: z.array(z.string()).optional(),
  /** The runs that were not played, and all blind spots if the rule relied on the absence of an anomaly. */
  blindSpots: z.array(blindSpot).optional(),
  /** Why the rule failed. */
  error: z.string().optional(),
});
export type Verdict = z.infer<typeof verdict>;

/** A schedule played to its end. It has a verdict if the experiment has a rule. */
export const judgedSchedule = z.object({
  steps: z.array(labStep),
  unfinishedReason: z.string().optional(),
  verdict: verdict.optional(),
});
export type JudgedSchedule = z.infer<typeof judgedSchedule>;

const judgedInterleaving = z.object({
  /** The whole interleaving, up to the end of all runs. */
  lines: z.array(z.string()),
  /** Absent if the interleaving starts as a play of the experiment does without one. */
  setup: labSetup.optional(),
  verdict,
});
type JudgedInterleaving = z.infer<typeof judgedInterleaving>;

/** The experiment that replays an interleaving exactly. A search of it covers the same as before. */
export const withInterleaving = (
  experiment: Experiment,
  { lines, setup }: Pick<JudgedInterleaving, 'lines' | 'setup'>,
): Experiment => ({ ...experiment, schedule: lines.join('\n'), setup });

/** The odds count the interleavings from the find's own setup. */
const foundInterleaving = judgedInterleaving.extend({
  /** The first step after which every interleaving tried breaks the rule; 0 is before the first step. */
  decidedStep: count,
  /** The odds before the first step and after each, until the rule is both broken and decided. */
  stair: z.array(odds),
  /** For each step of the stair, everything that could have come in its place. */
  choices: z.array(z.array(z.object({ line: z.string(), odds }))),
});
export type FoundInterleaving = z.infer<typeof foundInterleaving>;

/** The scope of a search, besides the order of steps at its grain. */
const searchScope = z.object({
  caches: z.enum(['varied', 'fixed']),
  placement: z.enum(['varied', 'partly-fixed', 'fixed']),
  workers: count,
  mayCrash: z.boolean(),
  hasReplicas: z.boolean().optional(),
});
export type SearchScope = z.infer<typeof searchScope>;

/**
 * The reach of the runs, over all interleavings. Where they have stopped early, a rule holds for no good
 * reason.
 */
const coverage = z.object({
  /** The keys of the experiment's `data` that no run has read, listed or merged into. */
  unreadKeys: z.array(z.string()),
  /** The keys and prefixes under which runs have looked and never found a value. */
  absentKeys: z.array(z.string()),
  /** The keys that a run or a client has written. */
  writtenKeys: z.array(z.string()),
  /** The runs that have failed in every interleaving, each with its first reason. */
  failedRuns: z.array(z.object({ target: z.string(), reason: z.string() })),
  missingCallees: z.array(z.string()),
  missingResponses: z.array(z.string()),
  /**
   * The functions and DAGs that have written in no interleaving, each with the `absentKeys` that it looked
   * for.
   */
  runsWithoutData: z.array(z.object({ target: z.string(), keys: z.array(z.string()) })).optional(),
  /** The keys and prefixes that a run has looked for, spelt as in `absentKeys`. */
  readKeys: z.array(z.string()).optional(),
  /** The functions and DAGs that have written in some interleaving. */
  writers: z.array(z.string()).optional(),
  /**
   * The runs that never wrote, and either never read or always answered with a status of 400 or more,
   * each with its result.
   */
  idleRuns: z.array(z.object({ target: z.string(), result: z.unknown().optional() })).optional(),
  /** The blind spots of all interleavings, whatever the rule has asked for. */
  blindSpots: z.array(blindSpot).optional(),
  /** The simulated time at the start, in milliseconds since 1970. Present if a function has read the date. */
  startMs: z.number().optional(),
  /** The calls of `Math.random()` in any interleaving. Absent if there are none. */
  draws: z.array(randomDraw).optional(),
});
export type Coverage = z.infer<typeof coverage>;

export const searchResult = z.object({
  /**
   * `complete`: all interleavings were tried; after a find, all from its setup. `sampled`: there are too
   * many. `failed`: the rule threw.
   */
  status: z.enum(['searching', 'complete', 'sampled', 'failed']),
  level: z.enum(allLevels),
  grain,
  /** An estimate, unless the search is complete. Until there is a find: how many it will try at most. */
  ways: z.number(),
  tried: count,
  broken: count,
  unjudged: count,
  /** The interleavings in which a run discarded an attempt and started again. */
  retried: count,
  /** The interleavings in which a run failed or did not end, and the first reason. */
  unfinished: count,
  unfinishedReason: z.string().optional(),
  /** The paths at which the rule found nothing in every interleaving. They are probably misspelt. */
  missing: z.array(z.string()),
  /** The keys that the rule looked for in the store and that no interleaving ever had. */
  missingKeys: z.array(z.string()),
  /** The blind spots of all verdicts. */
  blindSpots: z.array(blindSpot).optional(),
  /** The keys that the store had in some interleaving, sorted. At most 1,000 are listed. */
  keys: z.array(z.string()),
  /** Whether two steps could ever come in either order. If not, finding nothing proves nothing. */
  isConcurrent: z.boolean(),
  scope: searchScope,
  coverage: coverage.optional(),
  smallest: foundInterleaving.optional(),
  failure: judgedInterleaving.optional(),
});
export type SearchResult = z.infer<typeof searchResult>;

/**
 * Only `holds` can deserve a tick. `not-found`: a sample had no find. `unjudged`: some interleavings did not
 * get far enough. `nothing-concurrent`: nothing ran side by side.
 */
export type Conclusion =
  | 'searching'
  | 'failed'
  | 'broken'
  | 'holds'
  | 'not-found'
  | 'unjudged'
  | 'nothing-concurrent';

export function conclusionOf({ status, broken, unjudged, isConcurrent }: SearchResult): Conclusion {
  if (status === 'failed') return 'failed';
  if (broken > 0) return 'broken';
  if (status === 'searching') return 'searching';
  if (unjudged > 0) return 'unjudged';
  if (!isConcurrent) return 'nothing-concurrent';
  return status === 'complete' ? 'holds' : 'not-found';
}
