/**
 * Objectives, and the bodies of `/api/v1/cluster/scaling` (docs/operating/scaling.md).
 */
import * as z from 'zod';
import { MACHINES_MAX } from '@stormglass/core';
import { route } from './route.ts';

const limitMs = z.number().positive().max(600_000);

/** With a `rate`, in calls a second, it is an SLA: while it is missed, calls above the rate get 503. */
export const objective = z
  .strictObject({
    p95Ms: limitMs.optional(),
    p99Ms: limitMs.optional(),
    rate: z.number().positive().optional(),
  })
  .refine(
    ({ p95Ms, p99Ms }) => (p95Ms === undefined) !== (p99Ms === undefined),
    'expected either p95Ms or p99Ms',
  );
export type Objective = z.infer<typeof objective>;

/** An objective in an answer, which a later release may extend. */
export const shownObjective = z.object({
  p95Ms: z.number().optional(),
  p99Ms: z.number().optional(),
  rate: z.number().optional(),
});

const machines = z.number().int().min(1).max(MACHINES_MAX);

/** A field that is left out keeps its value. `objective: null` removes the cluster's objective. */
const scalingSettingsBody = z.strictObject({
  objective: objective.nullable().optional(),
  machinesMin: machines.optional(),
  machinesMax: machines.optional(),
  isPaused: z.boolean().optional(),
});
export type ScalingSettingsBody = z.infer<typeof scalingSettingsBody>;

const scalingSettings = z.object({
  objective: shownObjective.optional(),
  machinesMin: z.number(),
  machinesMax: z.number(),
  isPaused: z.boolean(),
});
export type ScalingSettings = z.infer<typeof scalingSettings>;

const objectiveStatus = z.object({
  /** `cluster`, `functions/NAME` or `dags/NAME`. */
  of: z.string(),
  /** 95 or 99. */
  percentile: z.number(),
  limitMs: z.number(),
  rate: z.number().optional(),
  /** The percentile of the recent calls; 0 without any. */
  nowMs: z.number(),
  isMet: z.boolean(),
  /** From 1 to 0: the unused share of the 0.1 % of 30 days in which the objective may be missed. */
  budgetLeft: z.number(),
  /** The parts of the time of the recent calls at that percentile. Absent without any. */
  time: z
    .object({
      waitingMs: z.number(),
      computingMs: z.number(),
      readingMs: z.number(),
      storingMs: z.number(),
    })
    .optional(),
  /** A clause that names the cause, if it is missed and no machine fixes that. */
  cause: z.string().optional(),
});
export type ObjectiveStatus = z.infer<typeof objectiveStatus>;

export const scalingStatus = z.object({
  /** The machines that serve. */
  machines: z.number(),
  wanted: z.number(),
  why: z.string(),
  /** One sentence for each thing that no decision fixes. */
  unmet: z.array(z.string()),
  objectives: z.array(objectiveStatus),
  settings: scalingSettings,
});
export type ScalingStatus = z.infer<typeof scalingStatus>;

export const scalingSample = z.object({
  /** ISO 8601: the end of the period. */
  at: z.string(),
  callsPerSecond: z.number(),
  /** Over all calls; absent without any. */
  p99Ms: z.number().optional(),
  /** The work that arrived ÷ what the machines can do, so above 1 in an overload. */
  workersLoad: z.number(),
  storageLoad: z.number(),
  machines: z.number(),
  wanted: z.number(),
  /** Those that had calls. */
  objectives: z.array(objectiveStatus.pick({ of: true, limitMs: true, nowMs: true, isMet: true })),
});
export type ScalingSample = z.infer<typeof scalingSample>;

const decided = { at: z.string(), why: z.string() };
export const scalingDecision = z.discriminatedUnion('type', [
  z.object({ type: z.literal('machines'), ...decided, add: z.number(), wanted: z.number() }),
  z.object({ type: z.literal('replicas'), ...decided, key: z.string(), replicas: z.number() }),
]);
export type ScalingDecision = z.infer<typeof scalingDecision>;

/** The last hours that the cluster has seen, oldest first. */
const scalingHistory = z.object({
  samples: z.array(scalingSample),
  decisions: z.array(scalingDecision),
});
export type ScalingHistory = z.infer<typeof scalingHistory>;

export const getScalingRoute = route('GET', '/cluster/scaling', scalingStatus);
export const putScalingRoute = route('PUT', '/cluster/scaling', scalingStatus, scalingSettingsBody);
export const getScalingHistoryRoute = route('GET', '/cluster/scaling/history', scalingHistory);
