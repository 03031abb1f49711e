/**
 * Replies to the gateway from the scheduler and from caches.
 */
import * as z from 'zod';
import { cachedKey, counterShare, versionVector } from '@stormglass/contract';
import { failure } from './values/failure.ts';
import { outboundAsk } from './values/outbound.ts';
import { nodeTimes } from './values/node-times.ts';
import { pathTime } from './values/path-time.ts';
import { registryChange } from './values/registry-change.ts';
import { invocationAnswer } from './values/request-identity.ts';
import { judgeTerms, segmentEnd } from './values/keyed-requests.ts';
import { hold } from './values/hold.ts';

const registered = z.object({
  type: z.literal('registered'),
  request: z.number(),
  /** The version that is now registered, and whether the name is new. */
  version: z.number(),
  created: z.boolean(),
  failure: failure.optional(),
});

/** A change as the scheduler has applied it: with its version, and within the limits of its space. */
const registryChanged = z.object({
  type: z.literal('registry-changed'),
  space: z.string(),
  change: registryChange,
});

/** Answers `scheduler.subscribe`: all definitions have been sent. */
const subscribed = z.object({ type: z.literal('subscribed'), request: z.number() });

/** Answers `scheduler.status` with numbers of invocations. */
const schedulerStatus = z.object({
  type: z.literal('scheduler-status'),
  request: z.number(),
  running: z.number(),
  /** How many of `running` wait for a worker. */
  waiting: z.number(),
  completed: z.number(),
});

/** Answers `scheduler.find-run`. */
const runFound = z.object({
  type: z.literal('run-found'),
  request: z.number(),
  isRunning: z.boolean(),
});

/** Answers `scheduler.warm`. Without `hasLoaded` the function was warm, or is none for this machine. */
const warmed = z.object({
  type: z.literal('warmed'),
  request: z.number(),
  hasLoaded: z.boolean(),
  failure: failure.optional(),
});

/** Answers `scheduler.take-family`. */
const familyTaken = z.object({
  type: z.literal('family-taken'),
  request: z.number(),
  family: z.number(),
});

const invoked = z.object({
  type: z.literal('invoked'),
  request: z.number(),
  ...invocationAnswer.shape,
  /** Only with an engine: the invocation has sent no commit. */
  isReadOnly: z.boolean().optional(),
  /** Only with `recordsOnlyWrites`: the invocation has written nothing, so storage lacks its answer. */
  isUnrecorded: z.boolean().optional(),
  /** Present if the last attempt's executors have measured it. `elapsedUs` always includes the commit. */
  time: z.object({ elapsedUs: z.number(), commitUs: z.number(), path: pathTime }).optional(),
  nodeTimes: nodeTimes.optional(),
  /** With a failure or a checkpoint: the request's log after this segment. No stored answer has it. */
  requestLog: z.string().optional(),
  /** The keys that a successful run has passed to `cloud.watch`. No stored answer has them. */
  watched: z.array(z.string()).readonly().optional(),
  /**
   * The place that had no room, if the failure is `overloaded`. With 0 attempts the request became no run.
   */
  refusal: z.enum(['queue', 'limit', 'instances']).optional(),
  /** For so long, the sender may give further calls of this target the same refusal without asking. */
  fullForMs: z.number().optional(),
});

/** Answers `cache.peek`. */
const peeked = z.object({
  type: z.literal('peeked'),
  request: z.number(),
  held: z
    .object({
      etag: z.string(),
      version: versionVector,
      siblings: z.number().optional(),
      shares: z.array(counterShare).optional(),
    })
    .optional(),
});

/** Answers `cache.list`. */
const listed = z.object({
  type: z.literal('listed'),
  request: z.number(),
  keys: z.array(cachedKey),
  total: z.number(),
  hasMore: z.boolean(),
});

/** Answers `scheduler.cancel-space`. */
const spaceIdle = z.object({ type: z.literal('space-idle'), request: z.number() });

/** A `scheduler.outbound` that may go ahead. The answer goes straight to the executor, which is `from`. */
const outbound = z.object({
  type: z.literal('outbound'),
  request: z.number(),
  from: z.string(),
  /** Absent for `main`. */
  space: z.string().optional(),
  invocation: z.string(),
  attempt: z.number(),
  node: z.string(),
  trace: z.boolean(),
  ask: outboundAsk,
  /**
   * With an unsafe request that needs an intent: the nodes of its DAG whose calls may have led up to it.
   */
  before: z.array(z.string()).readonly().optional(),
  /** The hold of the run. */
  hold: hold.optional(),
  /** With a fetch, once the run or one before it has made a keyed request. */
  judge: judgeTerms.optional(),
});

/** An invocation for which the scheduler has sent `outbound` has ended. */
const outboundEnd = z.object({
  type: z.literal('outbound-end'),
  invocation: z.string(),
  /** With `attempt`: the run has failed, and its retry has to know which keys it has `sent`. */
  wantsSent: z.literal(true).optional(),
  /** With `attempt`: the run keeps a log of its `requests`. */
  wantsRequests: z.literal(true).optional(),
  /** With `attempt`: the segment has keyed requests to account for, and has ended so. */
  judged: z
    .object({
      terms: judgeTerms,
      ...segmentEnd.shape,
      isDryRun: z.boolean(),
    })
    .optional(),
  /** It was cancelled or has timed out, so its requests in flight end too. */
  isCutShort: z.boolean(),
  /** The server will send it again, so a request that has not left yet is dropped. */
  isPaused: z.boolean().optional(),
  /** Its last attempt. Asks for `scheduler.outbound-ended`. */
  attempt: z.number().optional(),
  /** Absent for `main`. */
  space: z.string().optional(),
});

/** From a storage node: the keys have changed or were dropped. Without keys it only answers a renewal. */
const watchNotice = z.object({
  type: z.literal('watch-notice'),
  from: z.string(),
  /** Differs whenever the node has forgotten the gateway's keys. */
  lease: z.number(),
  /** Counts the lease's notices with keys, so that a lost one shows. */
  serial: z.number(),
  keys: z.array(z.string()).readonly(),
});

export const toGateway = [
  watchNotice,
  outbound,
  outboundEnd,
  registered,
  registryChanged,
  subscribed,
  schedulerStatus,
  runFound,
  warmed,
  familyTaken,
  invoked,
  peeked,
  listed,
  spaceIdle,
] as const;
