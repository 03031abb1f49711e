/**
 * Messages to the scheduler from executors, caches, the worker supervisor and the gateway.
 */
import * as z from 'zod';
import { responseRules } from '../schemas/response-rules.ts';
import { allLevels, mismatchRules } from '@stormglass/core';
import { caughtFailures } from './values/caught-failures.ts';
import { broughtDefinitions } from './values/dag.ts';
import { failure } from './values/failure.ts';
import { givenOutcomes } from './values/given.ts';
import { lockWaiters } from './values/lock-waiters.ts';
import { nodeTimes } from './values/node-times.ts';
import { outboundAsk, streamMode, readableSecrets } from './values/outbound.ts';
import { pathTime } from './values/path-time.ts';
import { registryChange } from './values/registry-change.ts';
import { earlierAttempts, restartReason } from './values/restart-reason.ts';
import { session } from './values/session.ts';
import { requestIdentity } from './values/request-identity.ts';
import { argumentMap } from './to-executor.ts';
import { dependencies } from './values/capsule.ts';
import { sentKeys } from './values/family-keys.ts';
import { findings } from './values/keyed-requests.ts';
import { hold } from './values/hold.ts';
import { segmentRequests } from './values/request-log.ts';
import { callClocks } from './values/clock-readings.ts';
import { replayAsk } from './values/replay.ts';

const ofAttempt = { invocation: z.string(), attempt: z.number(), node: z.string() };

/** A sink finished. */
const schedulerSink = z.object({
  type: z.literal('scheduler.sink'),
  /** The already encoded session token of a read-only attempt. `session` then omits its keys. */
  sessionToken: z.string().optional(),
  ...ofAttempt,
  value: z.string().optional(),
  /** The sink was skipped, is pending, or has failed and taken an error edge. */
  hasNoResult: z.boolean().optional(),
  /** As in `executor.trigger`. The sink's own entry omits `value`. */
  outcomes: givenOutcomes.optional(),
  caught: caughtFailures.optional(),
  session,
  time: pathTime.optional(),
  nodeTimes: nodeTimes.optional(),
});

/**
 * The full session of a node whose triggers omit part of it (`reportedBy`), needed for the commit and the
 * token. May arrive after the sinks, and more than once.
 */
const schedulerSession = z.object({
  type: z.literal('scheduler.session'),
  ...ofAttempt,
  session,
});

/** A hint that a call accesses so many keys or bytes that small calls are better placed elsewhere. */
const schedulerBulk = z.object({
  type: z.literal('scheduler.bulk'),
  ...ofAttempt,
  worker: z.string(),
});

/**
 * A function failed, and with it the invocation. `participants` are the caches with state for the attempt.
 */
const schedulerFailed = z.object({
  type: z.literal('scheduler.failed'),
  ...ofAttempt,
  failure,
  time: pathTime.optional(),
  nodeTimes: nodeTimes.optional(),
  participants: z.array(z.string()),
  /** Attempts whose uncommitted writes this attempt has read. */
  commitsAfter: z.array(z.string()).optional(),
  /** The failure stands only if these keys still have these versions. */
  validated: dependencies.optional(),
  putSideBySide: z.string().optional(),
});

/** A call of a traced run has drawn from the run's seed, so the history keeps the seed. */
const schedulerDrawn = z.object({ type: z.literal('scheduler.drawn'), invocation: z.string() });

/** The attempt cannot be completed consistently: run the DAG again. */
const schedulerRestart = z.object({
  type: z.literal('scheduler.restart'),
  ...ofAttempt,
  reason: restartReason,
  participants: z.array(z.string()),
  /** An executor that lacks a definition. The scheduler then sends it all definitions again. */
  unknownTo: z.string().optional(),
  /** The function of this node computed for longer than its time slice. */
  isCutOff: z.boolean().optional(),
});

/** `cloud.flush()`: commit what the session has written so far. Answered with `executor.flushed`. */
const schedulerFlush = z.object({
  type: z.literal('scheduler.flush'),
  ...ofAttempt,
  from: z.string(),
  /** Counts the flushes of this function. Idempotent by (invocation, attempt, node, flush). */
  flush: z.number(),
  session,
  /** The call's response has begun or will follow this flush, so the run can no longer restart. */
  isForResponse: z.boolean().optional(),
  /**
   * The flush is a `cloud.commit()`: the session is complete and gets validated. Only a success is answered.
   */
  isCommit: z.boolean().optional(),
  /**
   * With `isCommit`: the commit precedes an early response, and the function did not ask for it. It may yet
   * write a key that it has only read so far, so the run keeps the locks of such keys.
   */
  keepsReads: z.boolean().optional(),
  /** The source line of the `cloud.commit()` call, for its event. */
  line: z.number().optional(),
});

/**
 * The state that an unsafe request, a chunk or a message depends on, if the call's commit is validated. It
 * contains only what this executor has not reported yet.
 */
const basis = z
  .object({
    /** The versions that storage must still have. */
    validated: dependencies,
    /** The versions of the session's own writes of such keys. */
    written: dependencies,
    /** For each key in `written`, the path of the call that wrote it. */
    writtenBy: z.map(z.string(), z.string()).optional(),
    putSideBySide: z.string().optional(),
    /** The keys that the run has read with `{ shared: true }`. */
    shared: z.array(z.string()).optional(),
  })
  .optional();

/**
 * A call is about to have its first effect other than a flush. Answered with `executor.effect-allowed`,
 * unless the attempt has ended or is moved instead. May arrive more than once.
 */
const schedulerEffect = z.object({
  type: z.literal('scheduler.effect'),
  request: z.number(),
  from: z.string(),
  ...ofAttempt,
  basis,
});

/**
 * A call's `fetch` or `cloud.hmac`. It is forwarded to the gateway as `outbound`, unless the attempt has
 * ended or is moved instead. Sent once: the link from a worker to its server loses nothing while the worker
 * lives.
 */
const schedulerOutbound = z.object({
  type: z.literal('scheduler.outbound'),
  request: z.number(),
  from: z.string(),
  ...ofAttempt,
  ask: z.discriminatedUnion('type', [...outboundAsk.options, replayAsk]),
  /** Attempts whose uncommitted writes the call has read. */
  commitsAfter: z.array(z.string()).optional(),
  basis,
});

/** Answers an `outbound-end` that names the last attempt. */
const schedulerOutboundEnded = z.object({
  type: z.literal('scheduler.outbound-ended'),
  invocation: z.string(),
  sent: sentKeys.optional(),
  requests: segmentRequests.optional(),
  /** These two fields are set if `outbound-end` had `judged`. `keyedRequests` is kept for a retry. */
  findings: findings.optional(),
  keyedRequests: z.string().optional(),
});

/** The intent of an unsafe request could not be saved, so the gateway has not sent the request. */
const schedulerOutboundRefused = z.object({
  type: z.literal('scheduler.outbound-refused'),
  invocation: z.string(),
  failure,
});

/**
 * One call of the attempt reused the response to a request that another call then made again. The attempt
 * must restart.
 */
const schedulerOutboundTaken = z.object({
  type: z.literal('scheduler.outbound-taken'),
  invocation: z.string(),
  attempt: z.number(),
});

/** The `storage.lock` with this number still waits for this key, behind these runs. */
const schedulerBlocked = z.object({
  type: z.literal('scheduler.blocked'),
  request: z.number(),
  key: z.string(),
  behind: lockWaiters,
  /** The `activity` of the lock's holder. */
  activity: z.string().optional(),
  /** The request is not blocked. It holds the lock of `key`, and another run is waiting for it. */
  isHolder: z.literal(true).optional(),
});

/** Asks whether the run that saved a provisional answer is still in progress. Answered with `run-found`. */
const schedulerFindRun = z.object({
  type: z.literal('scheduler.find-run'),
  request: z.number(),
  from: z.string(),
  invocation: z.string(),
});

/** Asks this machine to load a Python function of `main`. Answered with `warmed`. */
const schedulerWarm = z.object({
  type: z.literal('scheduler.warm'),
  request: z.number(),
  from: z.string(),
  name: z.string(),
  /** As in `executor.warm`. */
  keeps: z.number().optional(),
  secrets: readableSecrets.optional(),
});

/**
 * Reports that a worker has loaded its first instance of a Python function, or has lost its last instance.
 */
const schedulerWarmth = z.object({
  type: z.literal('scheduler.warmth'),
  worker: z.string(),
  versionId: z.string(),
  isWarm: z.boolean(),
});

/** Asks for the callee of a `cloud.invoke`. Answered with `executor.resolved`; may arrive more than once. */
const schedulerResolve = z.object({
  type: z.literal('scheduler.resolve'),
  request: z.number(),
  from: z.string(),
  ...ofAttempt,
  executor: z.string(),
  name: z.string(),
  /** An earlier answer has named a definition that the executor lacks. */
  hasLostDefinitions: z.boolean().optional(),
});

/** Asks for the parameters of the target of a `cloud.start`. Answered with `executor.start-checked`. */
const schedulerCheckStart = z.object({
  type: z.literal('scheduler.check-start'),
  request: z.number(),
  from: z.string(),
  ...ofAttempt,
  name: z.string(),
});

/**
 * A nested call or a start in a limited space is about to begin. Answered with `executor.call-counted`,
 * unless it exceeds the limit, which fails the run. May arrive more than once.
 */
const schedulerCountCall = z.object({
  type: z.literal('scheduler.count-call'),
  request: z.number(),
  from: z.string(),
  ...ofAttempt,
});

/**
 * A call or a sub-DAG has timed out, and the platform may have taken some of its time. Answered with
 * `executor.timeout-stands`, unless the attempt restarts or the run fails instead. May arrive more than once.
 */
const schedulerTimedOut = z.object({
  type: z.literal('scheduler.timed-out'),
  request: z.number(),
  from: z.string(),
  ...ofAttempt,
  /** The running time that the call or sub-DAG has had. */
  spanUs: z.number(),
  /** The time spent in long waits for storage, or for a thread that another call was blocking. */
  stalledUs: z.number(),
  /** The part of `stalledUs` in which this call or sub-DAG, or a call within it, waited for storage. */
  ownStalledUs: z.number(),
  /** The part of the worker's process pauses that the host could not exclude from the call's time. */
  cutShortUs: z.number(),
  /**
   * The worker's process pauses during the attempt. Absent if the call cannot have been waiting for the
   * server.
   */
  workerStillUs: z.number().optional(),
});

/** An executor has handled an `executor.start` that asked for this report. */
const schedulerStarted = z.object({
  type: z.literal('scheduler.started'),
  invocation: z.string(),
  attempt: z.number(),
  executor: z.string(),
  /** This is the report for `reportsWait`. */
  isWaiting: z.boolean().optional(),
  /** This is the report for `predecessor`: the versions of the early values that the attempt has received. */
  earlyVersions: dependencies.optional(),
});

/** Answers `executor.probe`. */
const schedulerProgress = z.object({
  type: z.literal('scheduler.progress'),
  invocation: z.string(),
  attempt: z.number(),
  executor: z.string(),
  /** A function of the attempt runs here, or is about to. */
  isBusy: z.boolean(),
  /** Functions of the attempt that have finished here. */
  finished: z.number(),
  /** The longest that one of the attempt's running calls has been stalled by storage, or for an instance. */
  stalledUs: z.number().optional(),
  /** Like `stalledUs`, but with all of a call's long waits added up. */
  totalStalledUs: z.number().optional(),
  /** One of those calls is sleeping, or waiting for a response or a message. */
  waitsOutside: z.boolean().optional(),
  /** The time until the run's deadline, by the executor's running time. */
  leftUs: z.number().optional(),
});

/** Keys that a cache has added and removed since its last report. Only a hint for placement. */
const schedulerReport = z.object({
  type: z.literal('scheduler.report'),
  worker: z.string(),
  added: z.array(z.string()),
  removed: z.array(z.string()),
});

/** The share of time, 0 to 1, that each executor of a worker was busy. Forwarded by the supervisor. */
const schedulerUtilisation = z.object({
  type: z.literal('scheduler.utilisation'),
  executors: z.array(z.tuple([z.string(), z.number()])),
});

/** A worker runs user code or sends a large session, which may keep it from answering. */
const schedulerBusy = z.object({
  type: z.literal('scheduler.busy'),
  worker: z.string(),
  /** The call that is blocking the worker's thread, if any. */
  computing: z.object({ ...ofAttempt, function: z.string(), forMs: z.number() }).optional(),
});

export const workerStatusMessage = z.object({
  type: z.literal('scheduler.worker'),
  worker: z.string(),
  executors: z.array(z.string()),
  status: z.enum(['joined', 'draining', 'lost']),
  /** The pool policy added the worker and may remove it. */
  isExtra: z.boolean().optional(),
  /** The machine that has lent the worker. */
  lender: z.object({ id: z.string(), labels: z.array(z.string()).readonly() }).optional(),
  /** The call that brought the worker down. Its invocation fails; the others run again. */
  failedCall: z
    .object({ ...ofAttempt, type: z.enum(['timeout', 'memory-limit']), detail: z.string() })
    .optional(),
  /**
   * A function may have brought the worker down: the process exited on its own, or ended while a call held
   * its thread.
   */
  isCrash: z.boolean().optional(),
});

/** Register, replace or delete; answered with `registered`. */
const schedulerRegister = z.object({
  type: z.literal('scheduler.register'),
  request: z.number(),
  from: z.string(),
  /** Absent for `main`. */
  space: z.string().optional(),
  change: registryChange,
  /**
   * Further changes, which become visible to runs together with the first. If any change is invalid, none is
   * made. If storage refuses a change, the changes before it remain.
   */
  more: z.array(registryChange).optional(),
});

/**
 * Subscribes to the registry of all spaces. Once that is loaded, the scheduler sends `registry-changed` for
 * each definition, then `subscribed`, and then `registry-changed` for each later change.
 */
const schedulerSubscribe = z.object({
  type: z.literal('scheduler.subscribe'),
  request: z.number(),
  from: z.string(),
  /**
   * The sender is already subscribed, and only wants to wait until loading and pending changes have finished.
   */
  isAgain: z.boolean().optional(),
});

/**
 * The registry of `main`, from the controller's scheduler to another machine's. Answered with
 * `scheduler.followed` once it is applied. Idempotent by (term, request).
 */
const schedulerFollow = z.object({
  type: z.literal('scheduler.follow'),
  request: z.number(),
  from: z.string(),
  /** The controller's term. */
  term: z.number(),
  changes: z.array(registryChange),
  /** The changes belong to a copy of the whole registry, which takes effect with its `end`. */
  copy: z.enum(['part', 'end']).optional(),
  /** With the end of a copy: the last version under each name, including deleted definitions. */
  lastVersions: z.map(z.string(), z.number()).optional(),
});

const schedulerFollowed = z.object({
  type: z.literal('scheduler.followed'),
  request: z.number(),
  /**
   * After a copy: the follower's last versions. The controller may not know them if it joined after a delete.
   */
  lastVersions: z.map(z.string(), z.number()).optional(),
});

/** Answered with `scheduler-status`. */
const schedulerStatus = z.object({
  type: z.literal('scheduler.status'),
  request: z.number(),
  from: z.string(),
});

/**
 * Assigns a starting worker process its family of writer ids; answered with `family-taken`. Send it once,
 * after the report that the worker's former process is lost.
 */
const schedulerTakeFamily = z.object({
  type: z.literal('scheduler.take-family'),
  request: z.number(),
  from: z.string(),
  worker: z.string(),
});

const invokeOptions = {
  consistency: z.enum(allLevels).optional(),
  /** The client's token of an earlier session. */
  sessionToken: z.string().optional(),
  store: z.string().optional(),
  timeoutMs: z.number().optional(),
  trace: z.boolean(),
  /** The caller's W3C Trace Context, for `invocation.started`. */
  traceparent: z.string().optional(),
  definitions: broughtDefinitions.optional(),
  /** The run's writes are neither flushed nor committed. */
  isDryRun: z.boolean().optional(),
  /** Only with `isDryRun`: the run sends no unsafe request, and no message to another run. */
  hold: hold.optional(),
  /** Only with `hold`: the run is a replay, whose calls get everything from the gateway's recording. */
  replay: z.object({ isSequential: z.literal(true).optional() }).optional(),
  /** Events include much more of the arguments and results of the DAG's own nodes. */
  keepsResults: z.boolean().optional(),
  /**
   * The definition versions that the run began with. They take precedence over `definitions`, although
   * `cloud.invoke` can still find callees there.
   */
  program: broughtDefinitions
    .extend({
      /**
       * The run has not pinned its versions, so `cloud.invoke` uses the newest versions even of these
       * definitions.
       */
      isOnlyForNodes: z.boolean().optional(),
    })
    .optional(),
  /**
   * The outcomes that the segment begins with. Required, even if empty, for a DAG with waits, except in a dry
   * run.
   */
  given: givenOutcomes.optional(),
  /** The nodes whose results become the run's results, instead of the sinks. */
  only: z.array(z.string()).readonly().optional(),
  /** `sessionToken` constrains reads at every consistency level. */
  isTokenBinding: z.boolean().optional(),
  /**
   * Replaces the run's id in its calls' idempotency keys. It is the original run of a retry, or the source of
   * stable keys.
   */
  firstRun: z.string().optional(),
  /**
   * `cloud.invocation.startedAt`, in milliseconds since 1970. If absent, as in the Lab, each attempt uses its
   * own start time.
   */
  nominalStartMs: z.number().optional(),
  /** The secret from which the calls' UUIDs and random numbers are derived. Without it, none is repeated. */
  seed: z.string().optional(),
  /** For a retry: the `FamilyKeys` of the runs before it, as JSON text. */
  family: z.string().optional(),
  /**
   * The log of the requests made before this segment. Set if the run's failure handler has the port
   * `requests`.
   */
  requestLog: z.string().optional(),
  /** The keyed requests inherited from earlier segments and runs, as JSON text. */
  keyedRequests: z.string().optional(),
  /** Overrides the target's setting. */
  onMismatch: z.enum(mismatchRules).optional(),
};

/** Run a DAG or a function; answered with `invoked`. */
const schedulerInvoke = z.object({
  type: z.literal('scheduler.invoke'),
  request: z.number(),
  from: z.string(),
  invocation: z.string(),
  /** Absent for `main`. The target's name is local; keys and the idempotency key are qualified. */
  space: z.string().optional(),
  target: z.union([z.object({ dag: z.string() }), z.object({ function: z.string() })]),
  arguments: argumentMap,
  /** If present, the answer becomes durable with the invocation's writes, as an idempotency record. */
  identity: requestIdentity.optional(),
  /** A run that writes nothing gets no idempotency record. Its caller decides whether to save one. */
  recordsOnlyWrites: z.boolean().optional(),
  /**
   * The run retries an endpoint request under that request's idempotency key. Only a success uses up the key.
   */
  sharesKey: z.boolean().optional(),
  /**
   * The sender saves checkpoints itself, so a read-only segment that ends at a checkpoint gets no idempotency
   * record.
   */
  savesCheckpoint: z.boolean().optional(),
  /**
   * Attempt numbers continue after these earlier attempts, since workers ignore messages for an attempt that
   * has ended.
   */
  earlier: earlierAttempts.optional(),
  /** The server has saved responses to requests of an earlier try. */
  hasResponses: z.boolean().optional(),
  /** The readings that led up to the answered unsafe requests of earlier tries. */
  clocks: callClocks.optional(),
  /** Counts the earlier tries that have saved records of keyed requests. Absent if there are none. */
  tryNumber: z.number().optional(),
  /** The path of a shielded node that an earlier try has begun. */
  shield: z.string().optional(),
  /**
   * No caller waits for the run. The queue never refuses it, and its timeout does not count its wait there.
   */
  isAccepted: z.boolean().optional(),
  /**
   * How many calls of this target the sender has refused itself, because of `fullForMs`, since it last sent a
   * call.
   */
  refusedBefore: z.number().optional(),
  /** In a limited space, the run may overlap with adjacent queued runs that also set this flag. */
  sharesTurn: z.boolean().optional(),
  /**
   * The runs that were started together with this run. It commits only when they have finished their work.
   */
  startedWith: z.array(z.string()).readonly().optional(),
  secrets: readableSecrets.optional(),
  /**
   * Identifies the state of the space's secrets when the run began. The run uses only cached signatures with
   * the same stamp.
   */
  secretsStamp: z.string().optional(),
  ...responseRules,
  /** An HTTP endpoint started the run, so string arguments may come from a query string or a form. */
  isOfEndpoint: z.boolean().optional(),
  stream: streamMode.optional(),
  /** The `depth` of the outbox entry that started the run. Such a run's session reads fresh values. */
  depth: z.number().optional(),
  /** The id of the key trigger that has started the run. */
  watch: z.string().optional(),
  ...invokeOptions,
});

const schedulerCancel = z.object({
  type: z.literal('scheduler.cancel'),
  invocation: z.string(),
  /** The caller has disconnected. That ends the invocation only if none of its attempts has begun. */
  isAbandoned: z.boolean().optional(),
});

/**
 * Cancels every invocation of a space other than `main`. Answered with `space-idle` when all have ended. The
 * scheduler then drops its state for the space, including the registry if that is empty.
 */
const schedulerCancelSpace = z.object({
  type: z.literal('scheduler.cancel-space'),
  request: z.number(),
  from: z.string(),
  space: z.string(),
});

/**
 * A cache checks on attempts for which it has long held state. Answered with `cache.finish` for each ended
 * attempt and `cache.renew` for the rest.
 */
const schedulerAttempts = z.object({
  type: z.literal('scheduler.attempts'),
  from: z.string(),
  attempts: z.array(z.object({ invocation: z.string(), attempt: z.number() })),
});

/** Requests the caches of the scheduler's live workers. Answered with `storage.caches`. */
const schedulerListCaches = z.object({
  type: z.literal('scheduler.list-caches'),
  request: z.number(),
  from: z.string(),
});

export const toScheduler = [
  schedulerListCaches,
  schedulerAttempts,
  schedulerSink,
  schedulerSession,
  schedulerBulk,
  schedulerFailed,
  schedulerRestart,
  schedulerFlush,
  schedulerEffect,
  schedulerResolve,
  schedulerCountCall,
  schedulerCheckStart,
  schedulerTimedOut,
  schedulerOutbound,
  schedulerOutboundEnded,
  schedulerOutboundRefused,
  schedulerOutboundTaken,
  schedulerDrawn,
  schedulerBlocked,
  schedulerFindRun,
  schedulerWarm,
  schedulerWarmth,
  schedulerStarted,
  schedulerProgress,
  schedulerReport,
  schedulerUtilisation,
  schedulerBusy,
  workerStatusMessage,
  schedulerRegister,
  schedulerSubscribe,
  schedulerFollow,
  schedulerFollowed,
  schedulerStatus,
  schedulerTakeFamily,
  schedulerInvoke,
  schedulerCancel,
  schedulerCancelSpace,
] as const;
