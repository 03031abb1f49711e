/**
 * The single entry point for a request to run or retry, used by both the API and the test kit. It finds the
 * earlier run, fits it to the current definitions, binds the arguments, and then submits or retries.
 */
import type { HoldOptions, Rerun } from '@stormglass/contract';
import { fail, must, type Result, succeed } from '@stormglass/core';
import {
  type BroughtDefinitions,
  parseFamilyKeys,
  type RequestIdentity,
} from '@stormglass/runtime';
import type { RecordedDraft } from '../protocol/run-record.ts';
import type { RetryAnswer } from '../protocol/run-topics.ts';
import { type BoundRequest, isStale } from '../runs/bound-request.ts';
import type { Submission } from '../runs/calls.ts';
import type { SubmitOptions } from '../runs/invocation-service.ts';
import { asRepeatableCall } from './as-delivery.ts';
import { bindGiven, type TargetName } from './bind-given.ts';
import { bindHold, type PastTraces } from './bind-hold.ts';
import { bindTarget, type RunOptions } from './bind-target.ts';
import type { RequestServices } from './request-services.ts';

export interface BoundDraft {
  readonly definitions: BroughtDefinitions;
  readonly draft: RecordedDraft;
}

export interface RunBody {
  /**
   * The body as it was read, with `arguments` and `mockResults`. A schema would drop an entry `__proto__`.
   */
  readonly raw: unknown;
  readonly options: RunOptions & {
    readonly mockResults?: unknown;
    readonly rerun?: Rerun | undefined;
    readonly hold?: HoldOptions | undefined;
  };
  readonly drafted?: BoundDraft | undefined;
  /** Nothing is committed, and only safe requests are sent. */
  readonly isDryRun?: boolean | undefined;
}

export interface RunCaller extends Pick<SubmitOptions, 'onClose' | 'onRun'> {
  readonly identity?: RequestIdentity | undefined;
  /** The caller wants an answer as soon as the request is accepted. */
  readonly isAsync?: boolean;
  readonly actor?: string | undefined;
  /** Identifies the caller, who alone gets the credentials in the result of an accepted run. */
  readonly id?: string | undefined;
  readonly traceparent?: string | undefined;
  /** Needed for a dry run. */
  readonly traces?: PastTraces | undefined;
}

export type Requested = Result<Submission | RetryAnswer>;

const FITTINGS_MAX = 3;

const hasGiven = ({ options }: RunBody): boolean =>
  (options.mockResults ?? options.rerun) !== undefined;

const ofCaller = (request: BoundRequest, { id, traceparent }: RunCaller): BoundRequest => ({
  ...request,
  caller: id,
  ...(traceparent !== undefined && { traceparent }),
});

function submit(
  { invocations }: RequestServices,
  bound: Result<BoundRequest>,
  caller: RunCaller,
  id?: string,
): Promise<Requested> {
  const { identity, isAsync = false, onClose, onRun } = caller;
  const request = bound.ok ? succeed(ofCaller(bound.value, caller)) : bound;
  return invocations.submit(request, identity, isAsync, { id, onClose, onRun });
}

/** @param bound absent if the family's newest run has not failed */
function retry(
  { retries }: RequestServices,
  newest: string,
  bound: BoundRequest | undefined,
  caller: RunCaller,
): Promise<Requested> {
  const { identity, isAsync = false, actor } = caller;
  return retries.retry({
    newest,
    bound: bound && ofCaller(bound, caller),
    identity,
    isAsync,
    actor,
  });
}

/**
 * Submits a dry run. If it may send a request with a family's keys, it is linked to the family before it
 * starts.
 */
async function submitHeld(
  services: RequestServices,
  bound: Result<BoundRequest>,
  caller: RunCaller,
): Promise<Requested> {
  const { invocations, runs } = services;
  const { hold, related, family } = bound.ok ? bound.value : {};
  const firstRun = related?.firstRun;
  if (hold?.send === undefined || firstRun === undefined) return submit(services, bound, caller);
  const id = invocations.newId(caller.isAsync !== true);
  const { keyNames } = parseFamilyKeys(family);
  const refusal = await runs.sendingDryRuns.add(firstRun, { id, keyNames });
  if (refusal !== undefined) return fail(refusal);
  const answer = await submit(services, bound, caller, id);
  // No run started: the request was refused, or got the response of an identical earlier request.
  if ((await runs.find(id)) === undefined) await runs.sendingDryRuns.remove(firstRun, id);
  return answer;
}

/**
 * Binds a request without submitting it. Returns `newest` instead for a retry of a family that needs no
 * retry.
 */
export async function bindRun(
  services: RequestServices,
  target: TargetName,
  body: RunBody,
): Promise<Result<BoundRequest | { readonly newest: string }>> {
  const { raw, options, drafted } = body;
  const [brought, isDryRun] = [drafted?.definitions, body.isDryRun || undefined];
  const found = hasGiven(body)
    ? await bindGiven(services, target, {
        rawBody: raw,
        rerun: options.rerun,
        brought,
        isDryRun,
        askedAtMs: services.cluster.ports.nowMs(),
      })
    : undefined;
  if (found?.ok === false) return found;
  const given = found?.value;
  if (given !== undefined && 'newest' in given) return succeed(given);
  const bound = bindTarget[target.kind](
    services.catalog,
    target.name,
    raw,
    options,
    brought,
    given,
  );
  return bound.ok ? succeed({ ...bound.value, ...drafted, isDryRun }) : bound;
}

async function submitTrial(
  services: RequestServices,
  request: BoundRequest,
  body: RunBody,
  caller: RunCaller,
): Promise<Requested> {
  if (body.isDryRun === true) {
    const traces = must(caller.traces, 'a dry run has the traces of earlier runs');
    const hold = { invocation: body.options.rerun?.invocation, ...body.options.hold };
    return submitHeld(services, await bindHold(services, traces, request, hold), caller);
  }
  const newest = request.related?.retryOf;
  return newest === undefined
    ? submit(services, succeed(request), caller)
    : retry(services, newest, request, caller);
}

async function requestTrial(
  services: RequestServices,
  target: TargetName,
  body: RunBody,
  caller: RunCaller,
  fittings = 1,
): Promise<Requested> {
  const bound = await bindRun(services, target, body);
  // Submit anyway, so that a duplicate request gets its original response even if it can no longer be bound.
  if (!bound.ok) return submit(services, bound, caller);
  const request = bound.value;
  if ('newest' in request) return retry(services, request.newest, undefined, caller);
  const answer = await submitTrial(services, request, body, caller);
  // Fit a retry again if a deploy happened after it was fitted and before it was accepted.
  const isRefused = !answer.ok && answer.failure.type === 'unavailable';
  return isRefused && isStale(services.catalog, request) && fittings < FITTINGS_MAX
    ? requestTrial(services, target, body, caller, fittings + 1)
    : answer;
}

/** Binds and submits a request. A plain call does both synchronously. */
export function requestRun(
  services: RequestServices,
  target: TargetName,
  body: RunBody,
  caller: RunCaller = {},
): Promise<Requested> {
  if (body.drafted !== undefined || body.isDryRun === true || hasGiven(body))
    return requestTrial(services, target, body, caller);
  const bound = bindTarget[target.kind](services.catalog, target.name, body.raw, body.options);
  const { identity } = caller;
  // A request for a 202 is linked too, since it may repeat or join a synchronous try.
  if (!bound.ok || identity === undefined) return submit(services, bound, caller);
  const request = asRepeatableCall(bound.value, identity, services.cluster);
  return submit(services, succeed(request), caller);
}
