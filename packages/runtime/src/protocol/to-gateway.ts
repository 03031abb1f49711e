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
import { replayAsk } from './values/replay.ts';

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

/**
 * Answers `scheduler.warm`. If `hasLoaded` is false, the function was already warm or cannot run on this
 * machine.
 */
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
  /** Only in a cluster: the invocation has sent no commit. */
  isReadOnly: z.boolean().optional(),
  /** Only with `recordsOnlyWrites`: the invocation wrote nothing, so its answer was not saved in storage. */
  isUnrecorded: z.boolean().optional(),
  /** Present if the last attempt's executors have measured it. `elapsedUs` always includes the commit. */
  time: z.object({ elapsedUs: z.number(), commitUs: z.number(), path: pathTime }).optional(),
  nodeTimes: nodeTimes.optional(),
  /**
   * With a failure or a checkpoint: the run's request log after this segment. It is not part of a stored
   * answer.
   */
  requestLog: z.string().optional(),
  /** The keys that a successful run passed to `cloud.watch`. They are not part of a stored answer. */
  watched: z.array(z.string()).readonly().optional(),
  /** With `watched`: the session's `grounds`, by the keys' names within their space. */
  grounds: z.map(z.string(), z.string().nullable()).optional(),
  /** Which limit was hit, if the failure is `overloaded`. With 0 attempts, the request never became a run. */
  refusal: z.enum(['queue', 'limit', 'instances']).optional(),
  /**
   * For this long, the sender may refuse further calls of this target itself, without asking the scheduler.
   */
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
  ask: z.discriminatedUnion('type', [...outboundAsk.options, replayAsk]),
  /**
   * For an unsafe request that needs an intent: the nodes of the DAG whose calls may have led up to the
   * request.
   */
  before: z.array(z.string()).readonly().optional(),
  /** The hold of the run. */
  hold: hold.optional(),
  /**
   * The repeat guard's settings. Sent with each fetch once the run or a predecessor has made a keyed request.
   */
  judge: judgeTerms.optional(),
});

/** Reports the end of an invocation for which the scheduler has sent `outbound`. */
const outboundEnd = z.object({
  type: z.literal('outbound-end'),
  invocation: z.string(),
  /** With `attempt`: asks for `sent`, because the run failed and a retry must know which keys it sent. */
  wantsSent: z.literal(true).optional(),
  /** With `attempt`: asks for `requests`, because the run keeps a request log. */
  wantsRequests: z.literal(true).optional(),
  /**
   * With `attempt`: asks the repeat guard to account for the segment's keyed requests, given how the segment
   * ended.
   */
  judged: z
    .object({
      terms: judgeTerms,
      ...segmentEnd.shape,
      isDryRun: z.boolean(),
    })
    .optional(),
  /** The invocation was cancelled or timed out, so its requests in flight are aborted too. */
  isCutShort: z.boolean(),
  /** The server will resend the invocation, so requests that have not been sent yet are dropped. */
  isPaused: z.boolean().optional(),
  /** The invocation's last attempt. If set, the gateway replies with `scheduler.outbound-ended`. */
  attempt: z.number().optional(),
  /** Absent for `main`. */
  space: z.string().optional(),
});

/**
 * From a storage node: these keys have changed or are no longer watched. A notice without keys only answers a
 * renewal.
 */
const watchNotice = z.object({
  type: z.literal('watch-notice'),
  from: z.string(),
  /** Changes whenever the node has forgotten which keys the gateway watches. */
  lease: z.number(),
  /** Counts the notices with keys under this lease, so that the gateway can detect a lost notice. */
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
