/**
 * A request that is ready to run. Converts it for the store, the gateway and lists, and converts its answer
 * for the client.
 */
import {
  type ConsistencyLevel,
  copyOfText,
  type Failure,
  type InvocationId,
  must,
} from '@stormglass/core';
import {
  type ArgumentMap,
  type BroughtDefinitions,
  type InvocationAnswer,
  type InvocationRequest,
  isNoteId,
  type MessageOf,
  type RequestIdentity,
  runOptionsOf,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { WaitingRun } from '../protocol/accepted-records.ts';
import { startedAtMsOf } from '../protocol/invocation-id.ts';
import type { InvocationTarget } from '../protocol/program.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import {
  type Arrival,
  type InvocationRecord,
  mapArguments,
  outputOf,
  runOf,
} from './invocation-record.ts';
import type { RunCatalog } from './kept-programs.ts';
import { type Run, segmentIdOfRun, segmentOf, sharesDeliveryKey } from './run.ts';
import { changeName, shownName } from './run-names.ts';
import { mapGiven, openWaitsOf } from './waiting-record.ts';
import type { Trigger } from '../tables/trigger-record.ts';
import { withScheduleZone } from './start-days.ts';
import { nominalStartOf } from '../protocol/run-record.ts';

export interface RequestContext {
  readonly cluster: ControlCluster;
  readonly masking: RunMasking;
  readonly allTriggers?: (() => readonly Trigger[]) | undefined;
}

/** A request whose target exists and whose arguments fit the target. */
export interface BoundRequest extends Omit<
  InvocationRequest,
  | 'invocation'
  | 'target'
  | 'identity'
  | 'earlier'
  | 'hasResponses'
  | 'tryNumber'
  | 'shield'
  | 'seed'
  | 'clocks'
  | 'replay'
  | 'recordsOnlyWrites'
  | 'sharesKey'
  | 'savesCheckpoint'
  | 'secrets'
  | 'secretsStamp'
> {
  readonly target: InvocationTarget;
  readonly consistency: ConsistencyLevel;
  /** The run's name, as taken from its arguments. */
  readonly name?: string | undefined;
  /** The name of the trigger that starts the run. */
  readonly trigger?: string | undefined;
  /** Identifies who has asked for the run through the API, and so may get its result later. */
  readonly caller?: string | undefined;
  /** Warnings about the request, for the run's log. */
  readonly warnings?: readonly string[] | undefined;
  readonly note?: InvocationRecord['note'];
  readonly related?: InvocationRecord['related'];
  /** The draft that `definitions` were made from. */
  readonly draft?: InvocationRecord['draft'];
  /** For a retry: the text of the program that its outcomes and keys were fitted to. */
  readonly fittedTo?: string | undefined;
  /** The run is suspended until then, in milliseconds since 1970. */
  readonly startAtMs?: number | undefined;
  /** Whether a run that has written nothing uses up its idempotency key. By default each one does. */
  readonly usesUpKey?: ((answer: InvocationAnswer) => boolean) | undefined;
}

/** Whether a deploy has changed what a retry would run since it was fitted. */
export const isStale = (
  { programOf }: Pick<RunCatalog, 'programOf'>,
  { fittedTo, target, definitions }: BoundRequest,
): boolean => fittedTo !== undefined && fittedTo !== programOf(target, definitions).text;

/** The refusal of such a retry. */
export const CHANGED_MEANWHILE: Failure = {
  type: 'unavailable',
  detail: 'A deploy changed what the retry would run. Try again.',
};

/** An answer on its way to a caller, with the keys of `cloud.watch`. */
export type CallAnswer = InvocationAnswer & Pick<MessageOf<'invoked'>, 'watched' | 'grounds'>;

export const nameOf = (target: InvocationTarget): InvocationRequest['target'] =>
  target.kind === 'dag' ? { dag: target.dag.name } : { function: target.name };

export function changeArguments(
  request: BoundRequest,
  change: (args: ArgumentMap) => ArgumentMap,
): BoundRequest {
  const args = change(request.arguments);
  return args === request.arguments ? request : { ...request, arguments: args };
}

/** Gives the request a depth, and so a fresh session, which sees what the previous run committed. */
export const withFreshSession = <T extends Pick<InvocationRequest, 'depth'>>(request: T): T => ({
  ...request,
  depth: request.depth ?? 0,
});

/** @param bound has placeholders in its arguments already */
export function savedOf(
  { seal, sealArguments, sealCredential }: RunMasking,
  bound: BoundRequest,
  { id, startedAtMs, ordinal, program, seed }: Arrival,
  identity: RequestIdentity,
): Run['saved'] {
  const {
    target,
    consistency,
    name,
    trigger,
    note,
    related,
    draft,
    caller,
    fittedTo: _fittedTo,
    ...rest
  } = bound;
  const { usesUpKey: _usesUpKey, startAtMs: _startAtMs, nominalStartMs, ...options } = rest;
  const sealed = sealArguments(options.arguments);
  const given = options.given && mapGiven(options.given, seal);
  const requestLog = options.requestLog && seal(options.requestLog);
  const request = {
    ...options,
    arguments: sealed,
    identity,
    ...(given && { given }),
    ...(requestLog && { requestLog }),
    ...(options.keyedRequests && { keyedRequests: seal(options.keyedRequests) }),
  };
  return {
    id,
    ordinal,
    target,
    program: program.text,
    startedAtMs,
    ...(nominalStartMs !== undefined && { nominalStartMs }),
    ...(seed !== undefined && { seed: sealCredential(seed) }),
    consistency,
    ...(name !== undefined && { name: changeName(name, seal) }),
    trigger,
    note,
    related,
    draft,
    ...(caller !== undefined && { caller }),
    isDryRun: options.isDryRun,
    request,
  };
}

/** The run's arguments and given outcomes, as its functions get them. */
export function valuesOf(
  { unseal }: RunMasking,
  run: Run,
): Pick<InvocationRequest, 'arguments' | 'given'> {
  const request = must(run.saved.request, 'a run has its request until it ends');
  const { values } = segmentOf(run) ?? {};
  if (values !== undefined) return { arguments: values.arguments, given: values.given };
  const given = request.given && mapGiven(request.given, unseal);
  return { arguments: mapArguments(request.arguments, unseal), given };
}

/** The record of an accepted run, without its answer. */
export function recordOf(masking: RunMasking, run: Run): InvocationRecord {
  const { saved, program, firstBlock, state } = run;
  const { id, request, waiting } = saved;
  if (state.status === 'suspended' && waiting?.unrecorded) masking.beginRun(id, waiting.unrecorded);
  const args =
    segmentOf(run)?.values?.arguments ??
    (request && mapArguments(request.arguments, masking.unseal));
  return {
    id,
    ordinal: saved.ordinal,
    firstBlock,
    program,
    arguments: args ? masking.inArguments(id, args) : saved.arguments,
    lacksArguments: args && masking.dropsArguments(id, args),
    target: saved.target,
    name: shownName(masking, id, saved.name),
    trigger: saved.trigger,
    note: saved.note,
    related: saved.related,
    moves: saved.moves,
    draft: saved.draft,
    isDryRun: saved.isDryRun,
    consistency: saved.consistency,
    startedAtMs: saved.startedAtMs,
    nominalStartMs: saved.nominalStartMs,
    seed: saved.seed && masking.unseal(saved.seed),
    keptSeed: masking.dropsBodies(saved.id) ? undefined : saved.seed,
    sealedResult: saved.sealedResult,
    // A run that ended before a restart counts as traced, so that its trace reports the events as lost.
    traced: request?.trace ?? true,
    answer: undefined,
    isDuplicate: false,
    weight: 0,
    retry: segmentOf(run)?.retry,
    restarts: waiting?.restarts,
    invoked: waiting?.invoked,
    times: saved.times,
  };
}

/** The result for the caller of an accepted run, if the run's record masks a part of it. */
export function sealedResultOf(
  masking: RunMasking,
  { id, caller }: Run['saved'],
  answer: InvocationAnswer,
): string | undefined {
  if (caller === undefined || answer.failure !== undefined) return undefined;
  return masking.sealResult(id, outputOf(answer).output.join(''), caller);
}

/** @param program the definitions that the run keeps, if it is pinned */
export function segmentRequestOf(
  context: RequestContext,
  run: Run,
  program: BroughtDefinitions | undefined,
): InvocationRequest {
  const { target, consistency } = run.saved;
  const request = must(run.saved.request, 'a segment has a request');
  const values = valuesOf(context.masking, run);
  context.masking.noteArguments(run.saved.id, values.arguments);
  for (const one of request.given?.values() ?? [])
    if (one.status === 'returned') context.masking.noteText(run.saved.id, one.value ?? '');
  // A function runs as a single node that has the function's name, which may have changed.
  const args: ArgumentMap =
    target.kind === 'dag'
      ? values.arguments
      : new Map(Array.from(values.arguments.values(), (parameters) => [target.name, parameters]));
  const given = values.given ?? (program && new Map());
  const bound = { ...request, target, consistency, arguments: args, given };
  // Without attempts there is nothing to continue from, and the trace begins with the first one.
  const { attempts = 0, failure, lostValidations } = segmentOf(run)?.retry ?? {};
  return {
    ...requestOf(context, segmentIdOfRun(run), bound, request.identity, {
      nominalStartMs: nominalStartOf(run.saved),
      seed: run.saved.seed && context.masking.unseal(run.saved.seed),
    }),
    program,
    isAccepted: true,
    ...(sharesDeliveryKey(run) && { sharesKey: true }),
    keyedRequests: request.keyedRequests && context.masking.unseal(request.keyedRequests),
    earlier:
      failure && attempts > 0 ? { attempts, cause: failure.detail, lostValidations } : undefined,
  };
}

export function requestOf(
  { cluster, masking, allTriggers }: RequestContext,
  invocation: InvocationId,
  request: BoundRequest,
  identity: RequestIdentity | undefined,
  { nominalStartMs, seed }: Pick<InvocationRequest, 'nominalStartMs' | 'seed'>,
): InvocationRequest {
  const { signer } = cluster;
  const { sessionToken: signed, isTokenBinding } = request;
  // A restore invalidates a checkpoint's token. Dropping it is safe, because every remaining version is as
  // new as the checkpoint's.
  const isLost = isTokenBinding === true && signer.refusalOf(signed ?? '') !== undefined;
  const sessionToken = isLost ? undefined : signed;
  return {
    ...runOptionsOf(request),
    ...(request.target.kind === 'dag' && {
      arguments: withScheduleZone(
        request.arguments,
        request.target.dag,
        allTriggers?.() ?? [],
        request.trigger,
      ),
    }),
    invocation,
    identity,
    nominalStartMs,
    seed,
    recordsOnlyWrites: request.usesUpKey && identity && true,
    target: nameOf(request.target),
    sessionToken: sessionToken === undefined ? undefined : signer.verify(sessionToken),
    secrets: masking.readable,
    secretsStamp: masking.secretsStamp,
  };
}

/**
 * Signs the session token, and copies the results so that they do not retain the frame that they arrived in.
 * @param segmentAtMs when the answer's segment was queued, if its run has more than one segment
 * @param acceptedAtMs needed for the run of a note, whose id contains no time
 */
export function forClient(
  { signer }: Pick<ControlCluster, 'signer'>,
  answer: CallAnswer & { readonly isReadOnly?: boolean | undefined },
  segmentAtMs?: number,
  acceptedAtMs = Infinity,
): CallAnswer {
  const { invocation, consistency, attempts, durationUs, failure, workers, checkpoint } = answer;
  const { lostValidations, tryNumber, watched } = answer;
  const results: InvocationAnswer['results'] = new Map();
  let sessionToken = '';
  // The result of a run that is rolled back is still the response of its endpoint.
  if (failure === undefined || failure.type === 'rolled-back')
    for (const [sink, value] of answer.results)
      results.set(sink, value === undefined ? value : copyOfText(value));
  if (failure === undefined) {
    const atMs = segmentAtMs ?? (isNoteId(invocation) ? acceptedAtMs : startedAtMsOf(invocation));
    sessionToken = signer.sign(answer.sessionToken, atMs, !checkpoint && answer.isReadOnly);
  }
  return {
    invocation,
    consistency,
    attempts,
    durationUs,
    results,
    ...(answer.hasOtherSinks === true && { hasOtherSinks: true }),
    ...(answer.responder !== undefined && { responder: answer.responder }),
    ...(checkpoint && { checkpoint }),
    ...(lostValidations !== undefined && { lostValidations }),
    ...(tryNumber !== undefined && { tryNumber }),
    ...(watched && { watched, grounds: answer.grounds }),
    ...(answer.usedSeed && { usedSeed: true }),
    ...(answer.invoked && { invoked: answer.invoked }),
    sessionToken,
    failure,
    workers,
  };
}

export function suspendedRecordOf(
  run: Run,
  saved: WaitingRun,
  masking: RunMasking,
  isShort: boolean,
): RunRecord {
  const record = runOf(recordOf(masking, run), true);
  const waits = openWaitsOf(saved, masking, isShort);
  masking.endRun(saved.id);
  return { ...record, status: 'suspended', waits };
}
