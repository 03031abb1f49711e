/**
 * Messages to executors.
 */
import * as z from 'zod';
import { dagEdge, dagNode } from '@stormglass/contract';
import { capsuleOrAbsent, dependencies, vectorClock } from './values/capsule.ts';
import { caughtFailures } from './values/caught-failures.ts';
import { functionDefinition, schedule } from './values/dag.ts';
import { earlyValues } from './values/early-values.ts';
import { failure } from './values/failure.ts';
import { givenOutcomes } from './values/given.ts';
import { loadedParts } from './values/item-results.ts';
import {
  fetchOutcome,
  interruptedRequest,
  hmacOutcome,
  streamMode,
  readableSecrets,
} from './values/outbound.ts';
import { restartReason } from './values/restart-reason.ts';
import { nodeTimes } from './values/node-times.ts';
import { pathTime } from './values/path-time.ts';
import { session } from './values/session.ts';
import { subDag } from './values/sub-dag.ts';
import { sentList } from './values/family-keys.ts';
import { notSent } from './values/hold.ts';
import { callClocks } from './values/clock-readings.ts';
import { replayAnswer } from './values/replay.ts';

/**
 * An argument: either a literal as JSON text, or the key to read it from. `change` is the JSON text of an
 * object. If it is set, the parameter receives that object, with the key's value added as `value` if the key
 * has one.
 */
export const argument = z.union([
  z.object({ value: z.string() }),
  z.object({ ref: z.string(), change: z.string().optional() }),
]);
export type Argument = z.infer<typeof argument>;

/** Node → parameter → argument. */
export const argumentMap = z.map(z.string(), z.map(z.string(), argument));
export type ArgumentMap = z.infer<typeof argumentMap>;

/** The keys that the attempt's calls have read with `{ shared: true }`, as far as the sender knows. */
const sharedKeys = z.array(z.string()).optional();

/**
 * Starts an attempt on each participating executor. It has the whole schedule, so nodes trigger each other
 * directly. Source nodes placed on the recipient start immediately.
 */
const executorStart = z.object({
  type: z.literal('executor.start'),
  /** The cluster's start counter, for session tokens. If absent, the scheduler encodes the token. */
  clusterStart: z.number().optional(),
  /** Absent for `main`. */
  space: z.string().optional(),
  dag: z.string(),
  nodes: z.array(dagNode),
  edges: z.array(dagEdge),
  /** The DAGs that its nodes run, at any depth. Absent if there are none. */
  subDags: z.map(z.string(), subDag).optional(),
  schedule,
  arguments: argumentMap,
  /** Nodes whose functions take no `cloud` parameter, and so read only the keys in their arguments. */
  withoutCloud: z.array(z.string()),
  /** Definitions that this executor has not been sent before, in the version to run. */
  definitions: z.array(functionDefinition),
  /** Function → version, for every node placed on the addressee. */
  versions: z.map(z.string(), z.number()),
  session,
  /** The token of the session to continue. `session` then has only what earlier attempts require. */
  sessionToken: z.string().optional(),
  /** Milliseconds that the attempt has left. */
  timeoutMs: z.number(),
  /**
   * The time slice. A function that computes for longer without yielding is cut off, and the attempt
   * restarts on a dedicated worker. If absent, only the function's timeout applies.
   */
  sliceMs: z.number().optional(),
  /** Run the calls sequentially, because parallel calls of an earlier attempt put the same validated key. */
  isSequential: z.boolean().optional(),
  /**
   * With `isSequential`: the paths of the calls that have sent unsafe requests. They run first, in this
   * order.
   */
  senders: z.array(z.string()).readonly().optional(),
  /** The values that arrived with the run's locks and are not yet durable. */
  early: earlyValues.optional(),
  /** Another attempt may follow this attempt in a convoy, and will receive its values of these keys. */
  convoyKeys: z.array(z.string()).optional(),
  /**
   * The preceding attempt in a convoy. This attempt begins when that attempt has ended, and takes its early
   * values from it.
   */
  predecessor: z.string().optional(),
  /** The attempt has filled the worker's window, so the scheduler waits for `scheduler.started`. */
  reportsStart: z.boolean().optional(),
  /**
   * The attempt includes Python. The scheduler assumes that it is computing until the executor reports that a
   * call is waiting.
   */
  reportsWait: z.boolean().optional(),
  /** When the run arrived. Present if its nodes are timed, because a function has an objective. */
  arrivedUs: z.number().optional(),
  /** `Clock.controllerAheadMs` of the scheduler, as the attempt begins. */
  controllerAheadMs: z.number().optional(),
  secrets: readableSecrets.optional(),
  /** As in `scheduler.invoke`. */
  secretsStamp: z.string().optional(),
  /**
   * An earlier attempt already made all these calls, so usage statistics count them as attempts but not as
   * calls.
   */
  repeatsCalls: z.literal(true).optional(),
  /** The key that the only sink's value is also written to. */
  store: z.string().optional(),
  /** As in `scheduler.invoke`. */
  isDryRun: z.boolean().optional(),
  isReplay: z.literal(true).optional(),
  /** The run has a `hold`, so it sends no unsafe request (`all`) or at most one (`all-but-one`). */
  holds: z.enum(['all', 'all-but-one']).optional(),
  keepsResults: z.boolean().optional(),
  isTokenBinding: z.boolean().optional(),
  firstRun: z.string().optional(),
  nominalStartMs: z.number().optional(),
  seed: z.string().optional(),
  /**
   * The run is at `serializable`, and its scheduler understands `end-reads`, `reread`, `mismatch` and locks
   * of several keys.
   */
  locksReads: z.literal(true).optional(),
  /** The readings that led up to the unsafe requests of earlier attempts. */
  clocks: callClocks.optional(),
  family: z.string().optional(),
  /** An earlier attempt of the run may have sent an unsafe request. */
  hasSent: z.literal(true).optional(),
  /**
   * A list may start even if its items have changed position, since the repeat guard checks each of their
   * requests.
   */
  mayMoveItems: z.literal(true).optional(),
  /** The run keeps a request log, so a call that has made an unsafe request must report its result. */
  tellsResults: z.literal(true).optional(),
  /** Applies to the DAG's only sink. */
  stream: streamMode.optional(),
  /** Only with `stream`: a 4xx response rolls the run back, so it must not be sent before the run ends. */
  rollsBack4xx: z.literal(true).optional(),
  /** As in `scheduler.invoke`. */
  isOfEndpoint: z.literal(true).optional(),
  only: z.array(z.string()).readonly().optional(),
  /** Present, if only as an empty map, whenever the nodes have to report their `outcomes`. */
  given: givenOutcomes.optional(),
  /** The DAG has `onFailure`, so its checkpoints keep the results that no edge needs any more. */
  keepsOutcomes: z.boolean().optional(),
  trace: z.boolean(),
});

/**
 * Reports that an upstream node has ended. May arrive before `executor.start`, and more than once. The
 * session may omit what no downstream node can need; see `scheduler.session`.
 */
const executorTrigger = z.object({
  type: z.literal('executor.trigger'),
  invocation: z.string(),
  attempt: z.number(),
  from: z.string(),
  to: z.string(),
  /** JSON text; absent when the function returned nothing. */
  value: z.string().optional(),
  /**
   * The taken edges between the two nodes, by their index, each with the JSON text that it carries. If
   * absent, all are taken and carry `value`.
   */
  taken: z.array(z.object({ edge: z.number(), value: z.string().optional() })).optional(),
  /**
   * The upstream node is waiting, or is downstream of a waiting node, so its edges are not decided in this
   * segment.
   */
  isPending: z.boolean().optional(),
  /** If `executor.start` had `given`: the upstream nodes' part of the checkpoint. */
  outcomes: givenOutcomes.optional(),
  caught: caughtFailures.optional(),
  /** How many more nested calls the trace can take, if it already has any. */
  traceRoom: z.number().optional(),
  /** The readings that no unsafe request has taken to the scheduler yet. */
  clocks: callClocks.optional(),
  sharedKeys,
  session,
  time: pathTime.optional(),
  /** If `executor.start` had `arrivedUs`: when the upstream node ended. */
  sentUs: z.number().optional(),
  /** Only one successor of a node receives the times, so that each is counted once. */
  nodeTimes: nodeTimes.optional(),
});

const ofList = { invocation: z.string(), attempt: z.number(), node: z.string() };

/**
 * A share of an `each` node's list: every `shares`th item, from the index `share` on. Answered with
 * `executor.share-ended`. May arrive before `executor.start`, and more than once.
 */
const executorShare = z.object({
  type: z.literal('executor.share'),
  ...ofList,
  /** The node's own executor. */
  from: z.string(),
  share: z.number(),
  shares: z.number(),
  /** The items, each as JSON text. */
  items: z.array(z.string()),
  /**
   * The digests of the whole list. Present if its items may send idempotency keys that depend on their
   * position.
   */
  digests: z.string().optional(),
  /** How many of the items run in parallel. */
  chains: z.number(),
  /** The node's arguments, in the order of its parameters. The list is left out. */
  sources: z.array(
    z.object({
      parameter: z.string(),
      value: z.string().optional(),
      ref: z.string().optional(),
      change: z.string().optional(),
    }),
  ),
  /** How many nested calls the share may add to the trace. */
  traceRoom: z.number(),
  /** As in `executor.trigger`. */
  clocks: callClocks.optional(),
  sharedKeys,
  session,
});

const executorShareEnded = z.object({
  type: z.literal('executor.share-ended'),
  ...ofList,
  share: z.number(),
  /** The items' results, each as JSON text. Empty if an item of the list has failed. */
  results: z.array(z.string()),
  /** The share's first failing item, by its index in the list. */
  failed: z.object({ index: z.number(), failure, isCatchable: z.boolean() }).optional(),
  /** The share's unused trace budget, and the number of calls that were omitted from the trace. */
  traceRoom: z.number(),
  omittedCalls: z.number(),
  /** As in `executor.trigger`. */
  clocks: callClocks.optional(),
  sharedKeys,
  session,
});

/** A hint that the item at `index` has failed, so later items need not run. */
const executorShareLimit = z.object({
  type: z.literal('executor.share-limit'),
  ...ofList,
  index: z.number(),
});

/** The scheduler's answer to `scheduler.resolve`. */
const executorResolved = z.object({
  type: z.literal('executor.resolved'),
  request: z.number(),
  outcome: z.union([
    z.object({ failure }),
    z.object({
      /** The invoked DAG and its sub-DAGs. Absent for a function. */
      subDags: z.map(z.string(), subDag).optional(),
      versions: z.map(z.string(), z.number()),
      /** The definitions that this executor has not been sent before. */
      definitions: z.array(functionDefinition),
    }),
  ]),
});

/** The scheduler's answer to `scheduler.check-start`. */
const executorStartChecked = z.object({
  type: z.literal('executor.start-checked'),
  request: z.number(),
  outcome: z.union([
    z.object({ failure }),
    z.object({ parameters: z.array(z.object({ name: z.string(), required: z.boolean() })) }),
  ]),
});

/** The scheduler's answer to `scheduler.count-call`. */
const executorCallCounted = z.object({
  type: z.literal('executor.call-counted'),
  request: z.number(),
});

/** The scheduler's answer to `scheduler.timed-out`. */
const executorTimeoutStands = z.object({
  type: z.literal('executor.timeout-stands'),
  request: z.number(),
});

/** The attempt is over: stop what still runs, forget the rest. */
const executorCancel = z.object({
  type: z.literal('executor.cancel'),
  invocation: z.string(),
  attempt: z.number(),
  /** The run itself is cancelled, so the signals of its calls abort. */
  isCancelled: z.literal(true).optional(),
});

/**
 * The worker that ran these nodes is lost. An executor that still awaits one of their results sends
 * `scheduler.restart`; the others continue.
 */
const executorLost = z.object({
  type: z.literal('executor.lost'),
  invocation: z.string(),
  attempt: z.number(),
  nodes: z.array(z.string()),
  cause: z.string(),
});

/** The cache's answer to `cache.get` and `cache.pin`, in the order of the keys. */
const cacheGetResult = z.object({
  type: z.literal('cache.get-result'),
  request: z.number(),
  found: z.array(capsuleOrAbsent),
  session,
  /** `failure` or `restart` replaces the values: a key cannot be read, or the attempt must restart. */
  failure: failure.optional(),
  restart: restartReason.optional(),
});

/** The cache's answer to `cache.write` and `cache.end`. */
const cacheWriteResult = z.object({
  type: z.literal('cache.write-result'),
  request: z.number(),
  session,
  failure: failure.optional(),
});

/**
 * A direct message for a running function; may be duplicated or reordered. Answered with `executor.receipt`
 * once the message and its predecessors have arrived.
 */
export const executorDeliver = z.object({
  type: z.literal('executor.deliver'),
  request: z.number(),
  from: z.string(),
  /**
   * Addresses of running functions, as `cloud.id` gives them:
   * `executor/<id>#<invocation>.<attempt>.<node>`.
   */
  sender: z.string(),
  recipient: z.string(),
  /** The sender's space; absent for `main`. A recipient in another space counts as not running. */
  space: z.string().optional(),
  /** Counts the messages of this sender to this recipient, from 1. */
  sequence: z.number(),
  /** The sender no longer awaits receipts up to and including this sequence number. */
  settled: z.number(),
  message: z.string(),
  /** The storage node that relays the message. The receipt takes the same route. */
  by: z.string().optional(),
});

export const executorReceipt = z.object({
  type: z.literal('executor.receipt'),
  request: z.number(),
  /** False if the recipient has finished or never existed. */
  delivered: z.boolean(),
});

/** The scheduler's answer to `scheduler.flush`. */
const executorFlushed = z.object({
  type: z.literal('executor.flushed'),
  invocation: z.string(),
  attempt: z.number(),
  node: z.string(),
  flush: z.number(),
  failure: failure.optional(),
});

/** The scheduler's answer to `scheduler.effect`: it will not move the attempt any more. */
const executorEffectAllowed = z.object({
  type: z.literal('executor.effect-allowed'),
  request: z.number(),
});

/** The gateway's answer to the `scheduler.outbound` of a fetch. */
const executorFetched = z.object({
  type: z.literal('executor.fetched'),
  request: z.number(),
  outcome: fetchOutcome,
  /**
   * The request's number within the run, from 1. Absent if the request was refused before it was numbered.
   */
  ordinal: z.number().optional(),
  /** The outcome is replayed from an earlier attempt, which sent the request. */
  isReplayed: z.boolean(),
  /**
   * Receipts for the call's session, if the outcome answers an unsafe request or a lookup of such a request.
   */
  receipts: z.array(z.string()).optional(),
  /** For the trace: this call's requests in earlier attempts whose outcome is unknown. */
  interrupted: z.array(interruptedRequest).optional(),
  notSent: notSent.optional(),
  /** For the trace: the idempotency key that the request had, if it is not the one that its call gave it. */
  idempotencyKey: z.string().optional(),
  /** Only in a run with a `hold`: identifies the unsafe request, for use as `send` in a later dry run. */
  sendAs: z.string().optional(),
  /**
   * Only with `notSent: 'held'`: the request conflicts with an earlier request, so the run ends with this
   * failure.
   */
  failure: failure.optional(),
});

/**
 * Reports that a fetch is being held back because it conflicts with an earlier request, or that it has been
 * released.
 */
const executorKeptBack = z.object({
  type: z.literal('executor.kept-back'),
  request: z.number(),
  isKeptBack: z.boolean(),
});

/** Reports that a fetch has spent the last `WAIT_STALL_MS` waiting for its intent or response to be saved. */
const executorSaving = z.object({ type: z.literal('executor.saving'), request: z.number() });

/** The gateway's answer to the `scheduler.outbound` of a chunk. */
const executorStreamed = z.object({
  type: z.literal('executor.streamed'),
  request: z.number(),
  /** False once the caller has disconnected. */
  isOpen: z.boolean(),
});

/** Reports that the run holds the lock that a `scheduler.outbound` requested. */
const executorLocked = z.object({
  type: z.literal('executor.locked'),
  request: z.number(),
  /** The newest version of `key`, and those of `moreKeys`. Absent for a lock that the run had before. */
  version: vectorClock.optional(),
  moreVersions: dependencies.optional(),
});

/** The gateway's answer to the `scheduler.outbound` of `cloud.hmac`. */
const executorSigned = z.object({
  type: z.literal('executor.signed'),
  request: z.number(),
  outcome: hmacOutcome,
});

/** The gateway's answer to the `scheduler.outbound` of `cloud.resumeUrl`. */
const executorLinked = z.object({
  type: z.literal('executor.linked'),
  request: z.number(),
  outcome: z.union([
    z.object({ url: z.string(), warning: z.string().optional() }),
    z.object({ failure }),
  ]),
});

/** The gateway's answer when a list that is ending requests its earlier results with `scheduler.outbound`. */
const executorPartsLoaded = z.object({
  type: z.literal('executor.parts-loaded'),
  request: z.number(),
  outcome: loadedParts,
});

/** The idempotency keys that the items of a list have sent in the run's attempts, if any. */
const executorSentList = z.object({
  type: z.literal('executor.sent-list'),
  request: z.number(),
  list: sentList.optional(),
});

/**
 * Acknowledges that the server has recorded what a call reported, as durably as it records the run itself.
 */
const executorNoted = z.object({ type: z.literal('executor.noted'), request: z.number() });

/** Answers a step of a replay. May arrive more than once. */
const executorReplayed = z.object({
  type: z.literal('executor.replayed'),
  request: z.number(),
  answer: replayAnswer,
});

/** Requests the progress of an attempt. Answered with `scheduler.progress`. */
const executorProbe = z.object({
  type: z.literal('executor.probe'),
  invocation: z.string(),
  attempt: z.number(),
});

/** These function versions are replaced or deleted, and no attempt uses them. */
const executorEvict = z.object({
  type: z.literal('executor.evict'),
  versionIds: z.array(z.string()),
});

/** Makes the worker load a Python function without calling it. */
const executorWarm = z.object({
  type: z.literal('executor.warm'),
  definition: functionDefinition,
  secrets: readableSecrets.optional(),
  /** The worker loads this many instances, and keeps them as long as it has enough memory. */
  keeps: z.number().optional(),
  /** The requester, which receives the `warmed` reply. */
  asker: z.object({ request: z.number(), from: z.string() }).optional(),
});

/** Answers `cache.prefetch` if the cached value is not a register. */
const cacheOtherKind = z.object({ type: z.literal('cache.other-kind'), key: z.string() });

export const toExecutor = [
  cacheOtherKind,
  executorStart,
  executorTrigger,
  executorShare,
  executorShareEnded,
  executorShareLimit,
  executorResolved,
  executorCallCounted,
  executorStartChecked,
  executorTimeoutStands,
  executorCancel,
  executorLost,
  cacheGetResult,
  cacheWriteResult,
  executorDeliver,
  executorReceipt,
  executorFlushed,
  executorEffectAllowed,
  executorFetched,
  executorSaving,
  executorKeptBack,
  executorStreamed,
  executorLocked,
  executorSigned,
  executorLinked,
  executorPartsLoaded,
  executorSentList,
  executorNoted,
  executorReplayed,
  executorProbe,
  executorEvict,
  executorWarm,
] as const;
