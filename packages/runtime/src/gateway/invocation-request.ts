/**
 * An invocation as the server hands it to its gateway. `scheduler.invoke` describes the fields.
 */
import type { MessageOf } from '../protocol/role-message.ts';

/** Keys and the idempotency key are given by their names within the space. */
export type InvocationRequest = Readonly<
  Omit<MessageOf<'scheduler.invoke'>, 'type' | 'request' | 'from' | 'space' | 'refusedBefore'>
>;

/** A name that distinguishes a function from a DAG with the same name: `functions/f` or `dags/f`. */
export const pathOfTarget = (target: InvocationRequest['target']): string =>
  'dag' in target ? `dags/${target.dag}` : `functions/${target.function}`;

/**
 * The fields that pass unchanged from the caller to the scheduler. All other fields are set along the way.
 */
export type RunOptions = Omit<
  InvocationRequest,
  | 'invocation'
  | 'target'
  | 'identity'
  | 'sessionToken'
  | 'recordsOnlyWrites'
  | 'sharesKey'
  | 'savesCheckpoint'
  | 'secrets'
  | 'secretsStamp'
  | 'program'
  | 'isAccepted'
  | 'earlier'
  | 'hasResponses'
  | 'tryNumber'
  | 'shield'
  | 'clocks'
  | 'replay'
>;

/** Picks the run options out of a larger request. A new option does not compile until it is added here. */
export const runOptionsOf = (request: RunOptions): RunOptions =>
  ({
    arguments: request.arguments,
    consistency: request.consistency,
    store: request.store,
    timeoutMs: request.timeoutMs,
    trace: request.trace,
    traceparent: request.traceparent,
    definitions: request.definitions,
    isDryRun: request.isDryRun,
    hold: request.hold,
    keepsResults: request.keepsResults,
    depth: request.depth,
    on5xx: request.on5xx,
    on4xx: request.on4xx,
    failsOn4xx: request.failsOn4xx,
    isQueued: request.isQueued,
    missingId: request.missingId,
    isOfEndpoint: request.isOfEndpoint,
    stream: request.stream,
    watch: request.watch,
    given: request.given,
    only: request.only,
    isTokenBinding: request.isTokenBinding,
    firstRun: request.firstRun,
    nominalStartMs: request.nominalStartMs,
    seed: request.seed,
    family: request.family,
    requestLog: request.requestLog,
    keyedRequests: request.keyedRequests,
    onMismatch: request.onMismatch,
    sharesTurn: request.sharesTurn,
    startedWith: request.startedWith,
  }) satisfies Record<keyof RunOptions, unknown>;
