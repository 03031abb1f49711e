/**
 * The stored records of an accepted invocation: its request or answer, and the responses to its `fetch`.
 */
import { allLevels, mismatchRules } from '@stormglass/core';
import { migrateConcern, migrateFetchOutcome, migrateSavedAnswer } from '@stormglass/migrations';
import {
  callClocks,
  hold,
  keyedRequest,
  requestClaim,
  type ResponseRecord,
  invokedVersions,
  storedAnswer,
  responseRules,
  storedDag,
  storedFunction,
  storedIdentity,
  storedOutcomes,
} from '@stormglass/runtime';
import { deliveries } from '@stormglass/core';
import * as z from 'zod';

const storedArgument = z.union([
  z.object({ value: z.string() }),
  z.object({ ref: z.string(), change: z.string().optional() }),
]);
export const storedArguments = z.map(z.string(), z.map(z.string(), storedArgument));

export const storedDefinitions = z.object({
  functions: z.array(storedFunction),
  dags: z.array(storedDag),
});

/** The fields that the stored request has in common with its assignment to a machine. */
export const trialFields = {
  definitions: storedDefinitions.optional(),
  isDryRun: z.boolean().optional(),
  hold: hold.optional(),
  keepsResults: z.boolean().optional(),
  program: storedDefinitions.optional(),
  given: storedOutcomes.optional(),
  only: z.array(z.string()).readonly().optional(),
  isTokenBinding: z.boolean().optional(),
  firstRun: z.string().optional(),
  family: z.string().optional(),
  requestLog: z.string().optional(),
  keyedRequests: z.string().optional(),
  onMismatch: z.enum(mismatchRules).optional(),
  depth: z.number().optional(),
  ...responseRules,
  isOfEndpoint: z.boolean().optional(),
  watch: z.string().optional(),
};

const target = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('dag'), dag: storedDag }),
  z.object({ kind: z.literal('function'), name: z.string() }),
]);

const keptValues = z
  .map(
    z.string(),
    z.object({
      value: z.string(),
      by: z.enum(['request', 'link', 'timeout']),
      caller: z.string().optional(),
      actor: z.string().optional(),
    }),
  )
  .readonly();

/** The state of a run that can be suspended. The run's `request` belongs to the current or next segment. */
const waitingState = z.object({
  /** Counts from 1. */
  segment: z.number(),
  /** When the segment was queued, in milliseconds since 1970. */
  segmentAtMs: z.number(),
  /** The history's block with the beginning of the run's trace. */
  firstBlock: z.number(),
  /**
   * The key of the run's stored copy of its definitions. Absent if the request has them, or the run does not
   * wait.
   */
  programKey: z.string().optional(),
  /** By path, the resume values that have not been given to a segment yet. */
  kept: keptValues,
  /** The first segment is not queued before this time. Removed at the first checkpoint. */
  startAtMs: z.number().optional(),
  /** While the run is suspended: its due time in the index. */
  dueMs: z.number().optional(),
  isCancelled: z.boolean().optional(),
  /** The number of restarts in earlier segments: all attempts except the first of each segment. */
  restarts: z.number().optional(),
  /** The versions that earlier segments have called through `cloud.invoke`. */
  invoked: invokedVersions.optional(),
  /** An earlier segment has drawn from the run's seed. */
  usedSeed: z.boolean().optional(),
  /** Whether item results of this run have been saved in separate parts. */
  hasParts: z.boolean().optional(),
  /** The paths of results that were not saved. After a move, they can no longer be derived from the DAG. */
  unsaved: z.array(z.string()).readonly().optional(),
  unrecorded: z
    .object({ credentials: z.array(z.string()).readonly(), bodies: z.boolean() })
    .optional(),
});

/**
 * The chain of runs that led to a run through notes: its root cause, and the triggers and targets along the
 * way.
 */
const lineage = z.object({
  cause: z.string(),
  depth: z.number(),
  names: z.array(z.string()).readonly(),
});
export type Lineage = z.infer<typeof lineage>;

/** The other runs that a run's record names, and the keys that it shares with other runs. */
export const relatedRuns = z.object({
  /**
   * For a retry: the run that it retries, and the first run of their family. A dry run with a family's keys
   * has only `firstRun`.
   */
  retryOf: z.string().optional(),
  firstRun: z.string().optional(),
  /** For a run of `onFailure`, and for its retries: the run that has failed. */
  handles: z.string().optional(),
  handledBy: z.string().optional(),
  /**
   * For a request to an endpoint with an idempotency key, and for its retries: that request's identity, as
   * `encodeDeliveryKey` writes it. The history keeps it only for a run that has failed or was cancelled.
   */
  deliveryKey: z.string().optional(),
  /**
   * With `stableKeys`, or for a redelivery: replaces the id of the family's first run in
   * `cloud.invocation.key`.
   */
  keySource: z.string().optional(),
  /** The id and the name of the API key that has made the request, with a space between them. */
  apiKey: z.string().optional(),
});
export type RelatedRuns = z.infer<typeof relatedRuns>;

/** The run that did a failed run's work, because it had the same idempotency key. */
export const supersession = z.object({
  by: z.string(),
  /** Approximately when that run committed, in milliseconds since 1970. */
  atMs: z.number(),
});
export type Supersession = z.infer<typeof supersession>;

/** The request that started a retry which runs under its endpoint's idempotency key. */
export const retryRequestRecord = z.object({
  identity: storedIdentity,
  /** Milliseconds since 1970. */
  atMs: z.number(),
});
export type RetryRequestRecord = z.infer<typeof retryRequestRecord>;

/** The slot that a failed run passes to its handler, under limits with `whileSuspended`. */
const keptSlot = z.object({
  /** The id of the failed run's function or DAG. */
  of: z.string(),
  /** For each limit whose key the failed run had a value for: the key's path and that value. */
  keys: z.array(z.tuple([z.string(), z.string()])),
  /**
   * Whether the handler's target has its own handler, so that its slots may be held for a run that waits for
   * this run.
   */
  goesFirst: z.boolean(),
});
export type KeptSlot = z.infer<typeof keptSlot>;

/** A move to newer versions. */
export const runMove = z.object({
  /** Milliseconds since 1970. */
  atMs: z.number(),
  /** The first segment with the newer versions. */
  segment: z.number(),
  /** The program before the move. */
  from: z.string(),
  /** The old and the new path of each node that it has renamed. */
  renamed: z.array(z.tuple([z.string(), z.string()])).optional(),
  actor: z.string().optional(),
});
export type RunMove = z.infer<typeof runMove>;

export const acceptedInvocation = z.object({
  id: z.string(),
  /** The DAG or function at the time of the request. */
  target,
  /** Milliseconds since 1970. */
  startedAtMs: z.number(),
  /** As in the run's record. */
  nominalStartMs: z.number().optional(),
  /** Sealed like the arguments. Absent if the run's random numbers are not repeated. */
  seed: z.string().optional(),
  consistency: z.enum(allLevels),
  trigger: z.string().optional(),
  /** The run's name, sealed like the arguments. When the run ends, it is saved as the history shows it. */
  name: z.string().optional(),
  /**
   * Set if a note started the run. `change` names the trigger and key whose next change waits for this run.
   */
  note: z
    .object({
      by: z.string().optional(),
      /** `order` and `sentAtMs` are copied from the start's note. */
      order: z.number().optional(),
      sentAtMs: z.number().optional(),
      change: z.string().optional(),
      lineage: lineage.optional(),
      /** For a handler and its retries: the id of the failed run's function or DAG. */
      handled: z.string().optional(),
      /** Whether the run was started by a failure trigger, directly or indirectly. */
      isOfAlert: z.boolean().optional(),
    })
    .optional(),
  /** `related`, `draft` and `isDryRun` are kept for the history after `request` is removed. */
  related: relatedRuns.optional(),
  draft: z.object({ sent: z.string(), details: z.string() }).optional(),
  isDryRun: z.boolean().optional(),
  /** Absent once the invocation has ended. */
  request: z
    .object({
      arguments: storedArguments,
      identity: storedIdentity,
      sessionToken: z.string().optional(),
      store: z.string().optional(),
      timeoutMs: z.number().optional(),
      trace: z.boolean(),
      traceparent: z.string().optional(),
      ...trialFields,
      /** For the run's log. */
      warnings: z.array(z.string()).readonly().optional(),
    })
    .optional(),
  waiting: waitingState.optional(),
  /** Records the cancellation of a run that has no `waiting`. */
  isCancelled: z.boolean().optional(),
  slot: keptSlot.optional(),
  /** The most recent moves, oldest first. */
  moves: z.array(runMove).readonly().optional(),
  /**
   * Timings of the finished segments. `queuedMs` is the time until a scheduler received the first segment.
   * `workedMs` sums each segment's time from queueing to its end, and is first set at the first checkpoint.
   */
  times: z.object({ queuedMs: z.number().optional(), workedMs: z.number().optional() }).optional(),
  answer: z.preprocess(migrateSavedAnswer, storedAnswer).optional(),
  /** Identifies who has started the run through the API. */
  caller: z.string().optional(),
  /** Saved with an answer that is masked: the whole result, encrypted for `caller`. */
  sealedResult: z.string().optional(),
  /**
   * Saved with the answer: how many resume values arrived early and were never used, and the path of the
   * first.
   */
  leftValues: z.object({ node: z.string(), count: z.number() }).optional(),
  /** Saved with a failure: these fields of the run's last event, masked as in the history. */
  forRetry: z
    .object({
      given: z.string(),
      family: z.string(),
      requestLog: z.string(),
      keyedRequests: z.string(),
    })
    .partial()
    .optional(),
  /** The next three are for the history, and a record may lack them. `arguments` is saved with the answer. */
  program: z.string().optional(),
  ordinal: z.number().optional(),
  arguments: storedArguments.optional(),
});
export type AcceptedInvocation = z.infer<typeof acceptedInvocation>;

/** A run that can be suspended, and has not ended. */
export type WaitingRun = AcceptedInvocation & {
  readonly [Field in 'request' | 'waiting' | 'program' | 'ordinal']-?: NonNullable<
    AcceptedInvocation[Field]
  >;
};

export const isWaitingRun = (accepted: AcceptedInvocation): accepted is WaitingRun =>
  [accepted.request, accepted.waiting, accepted.program, accepted.ordinal].every(
    (field) => field !== undefined,
  );

/** A placeholder node name for the record of the resume values that a failed run received but did not use. */
export const UNUSED_VALUES = ' ';

/** The end of a wait. A cancellation ends all waits of its run, and has no `node`. */
export const waitEnd = z.object({
  node: z.string(),
  by: z.enum(['request', 'link', 'timeout', 'cancellation']),
  /** Milliseconds since 1970. */
  atMs: z.number(),
  /** Set if the resume had an idempotency key. */
  request: storedIdentity.optional(),
  /** Distinguishes a duplicate resume from one with a different value. Too short to reveal the value. */
  valueTag: z.string().optional(),
  /** Only under the node {@link UNUSED_VALUES}. */
  kept: keptValues.optional(),
});
export type WaitEnd = z.infer<typeof waitEnd>;

/** The runs that a request for an address selected. */
export const chosenRuns = z.array(z.string()).readonly();

/** Failures of one group that need attention, to be delivered to the failure triggers with these ids. */
export const failureNotice = z.object({
  triggers: z.array(z.string()).readonly(),
  group: z.string(),
  count: z.number(),
  /** `invocation`, `target` and `error` describe the newest failure. `error` is JSON text. */
  invocation: z.string(),
  target: z.object({ kind: z.enum(['dag', 'function']), name: z.string() }),
  error: z.string(),
});
export type FailureNotice = z.infer<typeof failureNotice>;

const concernFields = {
  /** The path of the call. */
  node: z.string(),
  message: z.string(),
  /** The message without the parts that differ between the runs of a group. */
  cause: z.string(),
  /** If absent, the entry is dismissed together with its succeeded run. */
  isDismissed: z.boolean().optional(),
  /** Whether the run was started by a failure trigger, directly or indirectly. */
  isOfAlert: z.boolean().optional(),
  /** Whether the matching failure triggers have been notified. */
  isTold: z.boolean().optional(),
};

export const concernType = z.enum(['repeated-request', 'missed-resume', 'lost-work']);

/** A reason why a run needs attention, whatever its status. A run has at most one for each type and host. */
export const concern = z.preprocess(
  migrateConcern,
  z.discriminatedUnion('type', [
    z.object({
      type: z.enum(['missed-resume', 'lost-work']),
      ...concernFields,
      host: z.undefined().optional(),
    }),
    z.object({
      type: z.literal('repeated-request'),
      ...concernFields,
      /** These four fields are as in the run's mark. */
      host: z.string(),
      cases: z.array(z.string()),
      isAbandoned: z.boolean(),
      conflictKey: z.string().optional(),
      /** The run has kept no record of one of these requests, so its retry cannot account for that one. */
      isUnknownToRetry: z.boolean().optional(),
    }),
  ]),
);
export type Concern = z.infer<typeof concern>;

/** The pending moves of a deploy, stored from its last write until they are done. */
export const deployMove = z.object({
  /** By name. */
  dags: z.array(z.string()).readonly(),
  renamed: z.array(z.tuple([z.string(), z.string().nullable()])),
  actor: z.string().optional(),
});
export type DeployMove = z.infer<typeof deployMove>;

/** A suspended run as a list shows it: the stored form of its record, and its waits as JSON text. */
export const listedRun = z.object({ run: z.string(), waits: z.string() });

/** The dry runs that may have sent a request with the keys of one family, oldest first. */
export const sendingDryRuns = z.array(
  z.object({
    id: z.string(),
    /** For each of its nodes that stands in for another node: that node's path in the family's first run. */
    keyNames: z.array(z.tuple([z.string(), z.string()])),
  }),
);
export type SendingDryRun = z.infer<typeof sendingDryRuns>[number];

const delivery = z.enum(deliveries);

export const storedResponse: z.ZodType<ResponseRecord> = z.object({
  key: z.string(),
  ordinal: z.number(),
  unsafe: z.object({ node: z.string(), method: z.string(), host: z.string() }).optional(),
  intent: z
    .object({
      request: z.string(),
      url: z.string(),
      idempotencyKey: z.string(),
      after: z.array(z.string()).readonly(),
      items: z
        .array(
          z.object({
            list: z.string(),
            index: z.number(),
            eachKey: z.string().optional(),
            digests: z.string().optional(),
          }),
        )
        .readonly()
        .optional(),
      clocks: callClocks.optional(),
      keyed: z.object({ attempt: z.string(), request: keyedRequest }).optional(),
    })
    .optional(),
  claim: requestClaim.optional(),
  isUnheard: z.boolean().optional(),
  shield: z.string().optional(),
  returned: z.object({ node: z.string(), value: z.string() }).optional(),
  outcome: z.preprocess(
    migrateFetchOutcome,
    z.discriminatedUnion('type', [
      z.object({
        type: z.literal('response'),
        status: z.number(),
        statusText: z.string(),
        url: z.string(),
        isRedirected: z.boolean(),
        headers: z.array(z.tuple([z.string(), z.string()])),
        body: z.string(),
        isBase64Encoded: z.boolean(),
        bytes: z.number(),
        delivery,
      }),
      z.object({ type: z.literal('error'), code: z.string(), message: z.string(), delivery }),
    ]),
  ),
});

/** A record of a run's request that later runs inherit (runs/inherited-requests.ts). */
export const inheritedRecord = z.object({
  /** Absent for a request with `once`. */
  deliveryKey: z.string().optional(),
  keySource: z.string(),
  nominalStartMs: z.number(),
  /** When the run started, in milliseconds since 1970. */
  atMs: z.number(),
  record: storedResponse,
});
export type InheritedRecord = z.infer<typeof inheritedRecord>;

/**
 * The requests of a failed run on which a service may have acted, and whose responses no run has committed.
 */
export const openRequests = z.object({
  ids: z.array(z.string()),
  /** For an accepted run, which may have further work: a digest of its target and its arguments. */
  work: z.string().optional(),
});
export type OpenRequests = z.infer<typeof openRequests>;
