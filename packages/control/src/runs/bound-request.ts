/**
 * A request that is ready to run, and its two other forms: the one that the queue saves, and the one that
 * the gateway gets.
 */
import type { ConsistencyLevel, InvocationId } from '@stormglass/core';
import type {
  ArgumentMap,
  InvocationAnswer,
  InvocationRequest,
  RequestIdentity,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { AcceptedInvocation, WaitingRun } from '../protocol/accepted-records.ts';
import type { InvocationTarget } from '../protocol/program.ts';
import { type Arrival, type InvocationRecord, mapArguments } from './invocation-record.ts';
import { mapGiven } from './waiting-record.ts';

/** A request whose target exists and whose arguments fit the target. */
export interface BoundRequest extends Omit<
  InvocationRequest,
  'invocation' | 'target' | 'identity' | 'earlier' | 'recordsOnlyWrites' | 'secrets'
> {
  readonly target: InvocationTarget;
  readonly consistency: ConsistencyLevel;
  /** The name of the trigger that starts the run. */
  readonly trigger?: string | undefined;
  readonly note?: InvocationRecord['note'];
  /** The draft that `definitions` were made from. */
  readonly draft?: InvocationRecord['draft'];
  /** The run is suspended until then, in milliseconds since 1970. */
  readonly startAtMs?: number | undefined;
  /** Whether a run that has written nothing uses up its idempotency key. By default each one does. */
  readonly usesUpKey?: ((answer: InvocationAnswer) => boolean) | undefined;
}

export const nameOf = (target: InvocationTarget): InvocationRequest['target'] =>
  target.kind === 'dag' ? { dag: target.dag.name } : { function: target.name };

export function changeArguments(
  request: BoundRequest,
  change: (args: ArgumentMap) => ArgumentMap,
): BoundRequest {
  const args = change(request.arguments);
  return args === request.arguments ? request : { ...request, arguments: args };
}

export function acceptedOf(
  { withPlaceholders, seal }: RunMasking,
  { target, consistency, trigger, note, draft, ...options }: BoundRequest,
  { id, startedAtMs, ordinal, program }: Arrival,
  identity: RequestIdentity,
): Omit<WaitingRun, 'waiting'> {
  const sealed = mapArguments(withPlaceholders(options.arguments), seal);
  const given = options.given && mapGiven(options.given, seal);
  const request = { ...options, arguments: sealed, identity, ...(given && { given }) };
  return {
    id,
    ordinal,
    target,
    program: program.text,
    startedAtMs,
    consistency,
    trigger,
    note,
    draft,
    isDryRun: options.isDryRun,
    request,
  };
}

export function boundOf(
  { unseal }: RunMasking,
  { target, consistency, trigger, note, draft }: AcceptedInvocation,
  request: NonNullable<AcceptedInvocation['request']>,
): BoundRequest {
  const given = request.given && mapGiven(request.given, unseal);
  const args = mapArguments(request.arguments, unseal);
  return { ...request, arguments: args, given, target, consistency, trigger, note, draft };
}

export function requestOf(
  { cluster, masking }: { readonly cluster: ControlCluster; readonly masking: RunMasking },
  invocation: InvocationId,
  request: BoundRequest,
  identity: RequestIdentity | undefined,
): InvocationRequest {
  const { signer } = cluster;
  const { sessionToken: signed, isTokenBinding } = request;
  // After a restore, every version that is left is as new as a checkpoint's.
  const isLost = isTokenBinding === true && signer.refusalOf(signed ?? '') !== undefined;
  const sessionToken = isLost ? undefined : signed;
  return {
    invocation,
    identity,
    recordsOnlyWrites: request.usesUpKey && identity && true,
    target: nameOf(request.target),
    arguments: request.arguments,
    consistency: request.consistency,
    sessionToken: sessionToken === undefined ? undefined : signer.verify(sessionToken),
    store: request.store,
    timeoutMs: request.timeoutMs,
    trace: request.trace,
    traceparent: request.traceparent,
    definitions: request.definitions,
    isDryRun: request.isDryRun,
    keepsResults: request.keepsResults,
    depth: request.depth,
    given: request.given,
    only: request.only,
    isTokenBinding,
    secrets: masking.readable,
  };
}
