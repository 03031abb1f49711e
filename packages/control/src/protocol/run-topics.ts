/**
 * The calls about invocations between controller and machines (docs/internals/machines.md#the-controller).
 */
import {
  type Failure,
  allLevels,
  fail,
  type InvocationId,
  must,
  type Result,
  succeed,
} from '@stormglass/core';
import {
  callClocks,
  earlierAttempts,
  type InvocationAnswer,
  loadedParts,
  readableSecrets,
  type ResponseRecord,
  storedAnswer,
  storedDag,
  storedIdentity,
  storedOutcomes,
} from '@stormglass/runtime';
import * as z from 'zod';
import {
  acceptedInvocation,
  failureNotice,
  relatedRuns,
  storedArguments,
  storedDefinitions,
  storedResponse,
  trialFields,
  concern,
} from './accepted-records.ts';
import { closedRuns } from './closed-batches.ts';
import { parseRuns, RECORD_SEPARATOR, type RunRecord, runText } from './run-record.ts';
import { encoded, QUESTION_TIMEOUT_MS, topic } from './topic.ts';

const bytes = z.instanceof(Uint8Array);

const textOfRuns = (runs: readonly RunRecord[]): string => runs.map(runText).join(RECORD_SEPARATOR);

const runBatch = z.object({
  /** Records in their stored form. */
  runs: z.string(),
  /** The ids of the runs for which `isDuplicate` is true. */
  duplicates: z.array(z.string()),
  /** A controller may have received the batch already. */
  isRepeated: z.boolean(),
  /** The number of records that the machine dropped because its backlog was full. */
  lost: z.number(),
});
export type RunBatch = Omit<z.infer<typeof runBatch>, 'runs'> & {
  readonly runs: readonly RunRecord[];
};

/** To the controller: the records of synchronous invocations. Answered with `true` once it has them. */
export const RUNS_ENDED = topic({
  name: 'runs.ended',
  request: encoded({
    body: runBatch,
    encode: (batch: RunBatch) => ({ ...batch, runs: textOfRuns(batch.runs) }),
    decode: (batch): RunBatch => ({ ...batch, runs: parseRuns(batch.runs) }),
  }),
  answer: z.literal(true),
});

const closedRunBatch = runBatch.pick({ lost: true }).extend({ closed: closedRuns });
export type ClosedRunBatch = z.infer<typeof closedRunBatch>;

/**
 * To the controller: the first delivery of such records, in closed form. Answered with `false` if the
 * controller needs the individual records, in which case it has stored none.
 */
export const RUNS_CLOSED = topic({
  name: 'runs.closed',
  request: closedRunBatch,
  answer: z.boolean(),
});

const runningQuery = z.object({
  /** Only this run, with all of its arguments. */
  id: z.string().nullish(),
  /** By default they are cut as in a list. */
  hasWholeArguments: z.boolean().nullish(),
});
export type RunningQuery = z.infer<typeof runningQuery>;

/** To a machine. Answered with its synchronous runs, once the records of ended ones are sent. */
export const LIST_RUNNING = topic({
  name: 'runs.running',
  request: runningQuery,
  answer: encoded({ body: z.string(), encode: textOfRuns, decode: parseRuns }),
  timeoutMs: QUESTION_TIMEOUT_MS,
});

/**
 * To a draining machine. Answered with the calls that outlasted its term as controller, and their first
 * blocks.
 */
export const LIST_STARTS = topic({
  name: 'runs.starts',
  request: z.null(),
  answer: z.array(z.tuple([z.string(), z.number()])),
  timeoutMs: QUESTION_TIMEOUT_MS,
});

/** To a machine: an id. Answered when that synchronous invocation has ended. */
export const AWAIT_RUN = topic({ name: 'runs.settled', request: z.string(), answer: z.void() });

/** A notice to a machine: the id of a synchronous invocation. */
export const CANCEL_RUN = topic({ name: 'runs.cancel', request: z.string(), answer: z.void() });

const pastRun = z.object({
  kind: z.enum(['dag', 'function']),
  /** For an accepted run of a single function: that function, under the name that it had at the time. */
  function: z.object({ id: z.string(), name: z.string() }).optional(),
  status: z.string(),
  consistency: z.string(),
  /** JSON text. */
  arguments: z.string(),
  /** For a failed run: whether a placeholder replaced an argument of its calls. Absent if it is unknown. */
  lacksArguments: z.boolean().optional(),
  /** The outcomes of the DAG's own nodes, as far as the trace has them. */
  outcomes: storedOutcomes,
  /** The nodes whose results are truncated in the trace. */
  cut: z.array(z.string()),
  /** The outcomes that the last segment of a failed run was given; absent if they were not kept. */
  given: storedOutcomes.optional(),
  related: relatedRuns.optional(),
  /**
   * The run was rolled back because of its response's status, so its retry must not commit such a response.
   */
  isRolledBack: z.boolean().optional(),
  /** The run called `cloud.commit()`, so it must not run again. */
  hasCommitted: z.boolean().optional(),
  /** The run failed while a shield was delaying its cancellation. */
  cancellationPending: z.boolean().optional(),
  /** For a failed run: its DAGs, the `family` of its end, and the calls with a traced unsafe request. */
  dags: z.array(storedDag).optional(),
  /** `cloud.invocation.startedAt`, which the run's retry inherits. */
  nominalStartMs: z.number(),
  family: z.string().optional(),
  senders: z.array(z.string()).optional(),
  /** For a failed run: the log of its requests; absent if the history lacks some of them. */
  requestLog: z.string().optional(),
  /** For a failed run: the keyed requests that its retry may repeat. */
  keyedRequests: z.string().optional(),
  /** The trigger that has started the first run of its family. */
  trigger: z.string().optional(),
  /** The newest run of its family, if it has been retried. */
  newest: z.string().optional(),
  /** When another run with the same idempotency key did this run's work, in milliseconds since 1970. */
  supersededAtMs: z.number().optional(),
});
export type PastRun = z.infer<typeof pastRun>;

const refusal = storedAnswer.shape.failure.unwrap();

/**
 * To the controller: an id. Answered with all that a rerun needs of that run, or `null` if it is unknown.
 */
export const FIND_PAST_RUN = topic({
  name: 'runs.past',
  request: z.string(),
  answer: encoded<Result<PastRun | null>, Uint8Array | { refusal: Uint8Array } | null>({
    body: z.union([bytes, z.object({ refusal: bytes })]).nullable(),
    records: [pastRun, refusal],
    encode: (found, records) =>
      found.ok
        ? found.value && records(pastRun).encode(found.value)
        : { refusal: records(refusal).encode(found.failure) },
    decode: (body, records) =>
      body !== null && 'refusal' in body
        ? fail(records(refusal).decode(body.refusal))
        : succeed(body && records(pastRun).decode(body)),
  }),
});

const {
  target,
  consistency,
  draft,
  related,
  request: storedRequest,
  waiting,
} = acceptedInvocation.shape;

const retryRequest = z.object({
  /** The run that was the newest of its family when the request was bound. */
  newest: z.string(),
  /** Absent unless that run has failed or was cancelled. */
  bound: storedRequest
    .unwrap()
    .omit({ identity: true })
    .extend({ target, consistency, draft, related, fittedTo: z.string().optional() })
    .optional(),
  identity: storedIdentity.optional(),
  isAsync: z.boolean(),
  /** The named token that asks. */
  actor: z.string().optional(),
});
export type RetryRequest = z.infer<typeof retryRequest>;

const submission = z.discriminatedUnion('status', [
  z.object({ status: z.literal('accepted'), invocation: z.string() }),
  z.object({ status: z.enum(['ended', 'replayed']), answer: storedAnswer }),
]);
/** With `joined`, another request has started the retry, and this is its record. */
export type RetryAnswer =
  | z.infer<typeof submission>
  | { readonly status: 'joined'; readonly run: RunRecord };

/** Exactly one of the three fields is set. */
const retryAnswer = z.object({
  failure: storedAnswer.shape.failure,
  submission: submission.optional(),
  run: z.string().optional(),
});

/** To the controller: starts the retry of a run, unless it has one. */
export const RETRY_RUN = topic({
  name: 'runs.retry',
  request: encoded<RetryRequest, Uint8Array>({
    body: bytes,
    records: [retryRequest],
    encode: (value, records) => records(retryRequest).encode(value),
    decode: (body, records) => records(retryRequest).decode(body),
  }),
  answer: encoded<Result<RetryAnswer>, Uint8Array>({
    body: bytes,
    records: [retryAnswer],
    encode: (result, records) => {
      if (!result.ok) return records(retryAnswer).encode({ failure: result.failure });
      const { value } = result;
      const parts = value.status === 'joined' ? { run: runText(value.run) } : { submission: value };
      return records(retryAnswer).encode(parts);
    },
    decode: (body, records) => {
      const { failure, submission: own, run = '' } = records(retryAnswer).decode(body);
      if (failure !== undefined) return fail(failure);
      return succeed(own ?? { status: 'joined', run: must(parseRuns(run)[0], 'it has a run') });
    },
  }),
});

/** The data that an `onFailure` run receives from the failed run. */
const handling = z.object({
  failed: z.string(),
  onFailure: z.object({ function: z.string().optional(), dag: z.string().optional() }),
  /** Port → JSON text. */
  values: z.map(z.string(), z.string()).readonly(),
  /** Only a controller of the last release reads it. */
  consistency,
  depth: z.number(),
  /** The session token of the last checkpoint. */
  sessionToken: z.string().optional(),
  traceparent: z.string().optional(),
  unrecorded: waiting.unwrap().shape.unrecorded,
  /** The id of the failed run's function or DAG. */
  handled: z.string().optional(),
  isOfAlert: z.boolean().optional(),
});
export type Handling = z.infer<typeof handling>;

/** To the controller: failures of synchronous runs. A duplicate batch is counted once. */
export const REPORT_FAILURES = topic({
  name: 'runs.failures',
  request: z.object({ batch: z.string(), notices: z.array(failureNotice).readonly() }),
  answer: z.literal(true),
});

/** To the controller: the handler of a synchronous run. Answered when it is durable, even if repeated. */
export const START_HANDLER = topic({
  name: 'runs.handle',
  request: encoded<Handling, Uint8Array>({
    body: bytes,
    records: [handling],
    encode: (value, records) => records(handling).encode(value),
    decode: (body, records) => records(handling).decode(body),
  }),
  // Absent if the store has temporarily refused it.
  answer: z.literal(true).optional(),
});

/** To the controller: a concern of a synchronous run. Answered when it is durable, even if repeated. */
export const ADD_CONCERN = topic({
  name: 'runs.concern',
  request: z.object({ id: z.string(), concern }),
  // Absent if the store has temporarily refused it.
  answer: z.literal(true).optional(),
});

const requestsOfRun = z.object({
  id: z.string(),
  /** A digest of the run's target and arguments. */
  work: z.string(),
  isAccepted: z.boolean(),
  /**
   * The ids of the requests whose responses the run has committed, and of those that its failure leaves open.
   */
  answered: z.array(z.string()),
  open: z.array(z.string()),
});
export type RequestsOfRun = z.infer<typeof requestsOfRun>;

/** To the controller, without an answer: what a synchronous run has found out about its requests. */
export const SETTLE_REQUESTS = topic({
  name: 'runs.settle-requests',
  request: requestsOfRun,
  answer: z.void(),
});

const assignment = z.object({
  invocation: z.string(),
  target: z.union([z.object({ dag: z.string() }), z.object({ function: z.string() })]),
  arguments: storedArguments,
  identity: storedIdentity,
  consistency: z.enum(allLevels).optional(),
  sessionToken: z.string().optional(),
  store: z.string().optional(),
  timeoutMs: z.number().optional(),
  trace: z.boolean(),
  traceparent: z.string().optional(),
  ...trialFields,
  program: storedDefinitions.extend({ isOnlyForNodes: z.boolean().optional() }).optional(),
  /** Whether the controller resends it after a platform fault. */
  isAccepted: z.boolean().optional(),
  sharesKey: z.boolean().optional(),
  earlier: earlierAttempts.optional(),
  secrets: readableSecrets.optional(),
  /** Whether it was assigned to a machine before, which may have committed it. */
  isRepeated: z.boolean(),
  /** Whether it was cancelled while no machine could be notified. */
  isCancelled: z.boolean(),
  /**
   * A deploy may have changed its keys, so it may only join a try in progress or fetch an existing answer.
   */
  mustNotStart: z.boolean().optional(),
  /** Whether the controller has responses to requests that this invocation sent earlier. */
  hasResponses: z.boolean().optional(),
  tryNumber: z.number().optional(),
  seed: z.string().optional(),
  clocks: callClocks.optional(),
  shield: z.string().optional(),
});
export type Assignment = z.infer<typeof assignment>;

const assignedAnswer = storedAnswer.extend({ isRecalled: z.literal(true).optional() });

export interface AssignedAnswer extends InvocationAnswer {
  /**
   * The answer was found in storage. The scheduler that committed it may have died before writing the trace.
   */
  readonly isRecalled?: true | undefined;
}

/**
 * To a machine: an accepted invocation. Answered with its answer, or `null` if the scheduler is full. Both
 * hold maps, so they travel as records.
 */
export const ASSIGN = topic({
  name: 'accepted.assign',
  request: encoded<Assignment, Uint8Array>({
    body: bytes,
    records: [assignment],
    encode: (value, records) => records(assignment).encode(value),
    decode: (body, records) => records(assignment).decode(body),
  }),
  answer: encoded<AssignedAnswer | null, Uint8Array | null>({
    body: bytes.nullable(),
    records: [assignedAnswer],
    encode: (value, records) => value && records(assignedAnswer).encode(value),
    decode: (body, records) => body && records(assignedAnswer).decode(body),
  }),
});

/**
 * To a machine, while a schedule's run is being timed. Answered with whether it can read from the database
 * and reach the other machines.
 */
export const PROBE = topic({
  name: 'machine.probe',
  request: z.null(),
  answer: z.boolean(),
  timeoutMs: QUESTION_TIMEOUT_MS,
});

/** From a machine that is being probed to every other machine, to test the links between them. */
export const PING = topic({ name: 'machine.ping', request: z.null(), answer: z.boolean() });

/** To a machine. Answered with the ids of the accepted invocations that it runs. */
export const LIST_ASSIGNED = topic({
  name: 'accepted.assigned',
  request: z.null(),
  answer: z.array(z.string()),
  timeoutMs: QUESTION_TIMEOUT_MS,
});

const placedCall = z.object({
  id: z.string(),
  /** The id of its function or DAG. */
  of: z.string(),
  /** For each limit whose key the call has a value for: the key's path and that value. */
  keys: z.array(z.tuple([z.string(), z.string()])),
});
export type PlacedCall = z.infer<typeof placedCall>;

/**
 * To a draining machine. Answered with the calls that hold a place under a limit from its term as controller.
 */
export const LIST_PLACED = topic({
  name: 'limits.placed',
  request: z.null(),
  answer: z.array(placedCall),
  timeoutMs: QUESTION_TIMEOUT_MS,
});

/** To that machine: the id of such a call. Answered when the call has ended. */
export const AWAIT_PLACED = topic({
  name: 'limits.left',
  request: z.string(),
  answer: z.literal(true),
});

/** To a controller that counts such a call: its id, once it has ended. Answered when its place is free. */
export const FREE_PLACED = topic({
  name: 'limits.free',
  request: z.string(),
  answer: z.literal(true),
  timeoutMs: QUESTION_TIMEOUT_MS,
});

/** A notice to a machine: the id of an accepted invocation. */
export const CANCEL_ASSIGNED = topic({
  name: 'accepted.cancel',
  request: z.string(),
  answer: z.void(),
});

/** To the controller: the id of an accepted invocation. Answered with its recorded responses. */
export const LOAD_RESPONSES = topic({
  name: 'responses.load',
  request: z.string(),
  answer: encoded<readonly ResponseRecord[], Uint8Array[]>({
    body: z.array(bytes),
    records: [storedResponse],
    encode: (all, records) => all.map((one) => records(storedResponse).encode(one)),
    decode: (all, records) => all.map((one) => records(storedResponse).decode(one)),
  }),
});

/** To the controller: parts with the results of a segment's earlier items. */
export const LOAD_PARTS = topic({
  name: 'results.load',
  request: z.object({ id: z.string(), parts: z.array(z.string()).readonly() }),
  answer: loadedParts,
  timeoutMs: QUESTION_TIMEOUT_MS,
});

interface Saved<Record> {
  readonly id: InvocationId;
  readonly record: Record;
}

const savedRecord = encoded<Saved<ResponseRecord>, Saved<Uint8Array>>({
  body: z.object({ id: z.string(), record: bytes }),
  records: [storedResponse],
  encode: ({ id, record }, records) => ({ id, record: records(storedResponse).encode(record) }),
  decode: ({ id, record }, records) => ({ id, record: records(storedResponse).decode(record) }),
});

/** To the controller: a response of an accepted invocation. Answered when it is durable. */
export const SAVE_RESPONSE = topic({
  name: 'responses.save',
  request: savedRecord,
  answer: z.null(),
});

/** Answered with the reason why the intent cannot be saved, if there is one. */
export const SAVE_INTENT = topic({
  name: 'responses.save-intent',
  request: savedRecord,
  answer: encoded<Failure | null, Uint8Array | null>({
    body: bytes.nullable(),
    records: [refusal],
    encode: (failure, records) => failure && records(refusal).encode(failure),
    decode: (body, records) => body && records(refusal).decode(body),
  }),
});

/** A notice to the controller: a response for the history. */
export const ARCHIVE_RESPONSE = topic({
  name: 'responses.archive',
  request: z.object({ id: z.string(), ordinal: z.number(), text: z.string() }),
  answer: z.void(),
});

/** A notice to the controller: a request for the history. */
export const ARCHIVE_REQUEST = topic({
  name: 'responses.archive-request',
  request: z.object({ id: z.string(), name: z.string(), text: z.string() }),
  answer: z.void(),
});
