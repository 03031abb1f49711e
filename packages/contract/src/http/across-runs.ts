/**
 * Replaying runs, comparing two of them, and following a version (docs/reference/across-runs.md).
 */
import { deliveries, KEY_LENGTH_MAX } from '@stormglass/core';
import * as z from 'zod';
import { runComparison } from '../events/run-comparison.ts';
import { bundleBody } from './bundles.ts';
import { route } from './route.ts';

export const isDefinitionPath = (text: string): boolean =>
  /^(?:functions|dags)\/[\w-]+$/u.test(text);

const REPLAYED_RUNS_MAX = 500;
export const REPLAYED_RUNS_DEFAULT = 50;

const replayBody = z
  .strictObject({
    /** Laid over the published code. */
    draft: z
      .strictObject({ functions: bundleBody.shape.functions, dags: bundleBody.shape.dags })
      .partial()
      .optional(),
    invocations: z.array(z.string()).max(REPLAYED_RUNS_MAX).optional(),
    /** Takes the newest ended runs that called one of these. By default the draft's definitions. */
    of: z
      .array(
        z
          .string()
          .refine(isDefinitionPath, 'expected a name such as functions/addTax or dags/price'),
      )
      .min(1)
      .optional(),
    last: z.number().int().min(1).max(REPLAYED_RUNS_MAX).optional(),
  })
  .refine(
    ({ draft, invocations, of }) =>
      (invocations ?? of) !== undefined ||
      (draft?.functions?.length ?? 0) + (draft?.dags?.length ?? 0) > 0,
    'expected "invocations", "of", or a "draft" with a function or a DAG',
  );
export type ReplayBody = z.input<typeof replayBody>;

const replayReason = z.enum([
  'no-trace',
  'unfinished',
  'not-kept',
  'new-read',
  'new-request',
  'not-reproducible',
  'limit',
]);
export type ReplayReason = z.infer<typeof replayReason>;

const replayedRun = z.discriminatedUnion('verdict', [
  z.object({ invocation: z.string(), verdict: z.literal('same') }),
  z.object({
    invocation: z.string(),
    verdict: z.literal('differs'),
    ...runComparison.shape,
    /** Set if the difference may be only that of random values, which the draft draws in another order. */
    detail: z.string().optional(),
  }),
  z.object({
    invocation: z.string(),
    verdict: z.literal('cannot'),
    reason: replayReason,
    detail: z.string(),
  }),
]);
export type ReplayedRun = z.infer<typeof replayedRun>;

const replayed = z.object({
  same: z.number(),
  differs: z.number(),
  cannot: z.number(),
  runs: z.array(replayedRun),
});
export type Replayed = z.infer<typeof replayed>;

const skipped = z
  .string()
  .refine(
    (text) => isDefinitionPath(text) || text.startsWith('keys/'),
    'expected a name such as keys/seat:, functions/hold or dags/price',
  );

export const reachQuery = z.object({
  key: z.string().min(1).max(KEY_LENGTH_MAX),
  etag: z.string().max(64).optional().describe('By default that of the current version.'),
  direction: z.enum(['forward', 'back']).optional(),
  skip: z
    .union([skipped.transform((one) => [one]), z.array(skipped)])
    .optional()
    .describe('Leaves out these rows, and whatever only they lead to. May be repeated.'),
});
export type ReachQuery = z.output<typeof reachQuery>;

const ofEveryRow = {
  step: z.number(),
  group: z.string(),
  /** The run, the key's writer, or the request's sender. */
  invocation: z.string().optional(),
  /** When the run began, the version was stored, or the request ended (ISO 8601). */
  at: z.string().optional(),
};

const reachRow = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('run'),
    ...ofEveryRow,
    /** Whether `group` names a function or a DAG. */
    target: z.enum(['function', 'dag']),
    status: z.string(),
    /** Absent if they are longer than 2,000 characters. */
    arguments: z.unknown().optional(),
    /** The version or the run that leads to it. */
    via: z.object({ key: z.string(), etag: z.string(), invocation: z.string() }).partial(),
  }),
  z.object({
    kind: z.literal('key'),
    ...ofEveryRow,
    key: z.string(),
    etag: z.string(),
    /** Absent for a deleted key. */
    preview: z.string().optional(),
  }),
  z.object({
    kind: z.literal('request'),
    ...ofEveryRow,
    url: z.string(),
    /** That of the last repeat. */
    delivery: z.enum(deliveries).optional(),
    /** The status of each repeat's response, or `null` if it got none. */
    responses: z.array(z.number().nullable()),
  }),
]);
export type ReachRow = z.infer<typeof reachRow>;

const reach = z.object({
  /** The version that is followed, as far as the history knows it. */
  origin: z.object({
    key: z.string(),
    etag: z.string(),
    preview: z.string().optional(),
    invocation: z.string().optional(),
    at: z.string().optional(),
    replacedAt: z.string().optional(),
  }),
  groups: z.array(
    z.object({
      step: z.number(),
      kind: z.enum(['run', 'key', 'request']),
      group: z.string(),
      count: z.number(),
    }),
  ),
  rows: z.array(reachRow),
  gaps: z.array(
    z.object({
      reason: z.enum(['untraced', 'truncated', 'forgotten', 'limit']),
      detail: z.string(),
    }),
  ),
});
export type Reach = z.infer<typeof reach>;

export const compareInvocationsRoute = route('GET', '/invocations/{id}/comparison', runComparison);
export const getReachRoute = route('GET', '/reach', reach);
export const replayRunsRoute = route('POST', '/replays', replayed, replayBody);
