/**
 * A client's requests to run or to retry a DAG or a function. They enter by `requestRun`, as those of the
 * route do.
 */
import {
  asDelivery,
  bindRun,
  type Requested,
  requestRun,
  type RunBody,
  type RunCaller,
} from '@stormglass/control';
import { assert, type InvocationId, type Result, succeed } from '@stormglass/core';
import { ENDPOINT_KEY_PREFIX, isSuccessfulAnswer } from '@stormglass/runtime';
import type { Services } from '../machines/sim-services.ts';
import { runOf } from './service-line.ts';

type RunAnswer = Extract<Requested, { ok: true }>['value'];

/** A retry takes the values that it lacks from the failed run. */
export type RunRequest = RunBody['options'] &
  (
    | {
        readonly dag: string;
        /** Node → parameter → value. */
        readonly values?: Readonly<Record<string, object>> | undefined;
      }
    | { readonly function: string; readonly values: object }
  );

const textsOf = (values: object) =>
  Object.fromEntries(Object.entries(values).map(([name, one]) => [name, JSON.stringify(one)]));

function partsOf(request: RunRequest): [Parameters<typeof requestRun>[1], RunBody] {
  if ('function' in request) {
    const { function: name, values, ...options } = request;
    return [
      { kind: 'function', name },
      { raw: { arguments: textsOf(values) }, options },
    ];
  }
  const { dag: name, values = {}, ...options } = request;
  const args = Object.entries(values).map(([node, ofNode]) => [node, textsOf(ofNode)]);
  return [
    { kind: 'dag', name },
    { raw: { arguments: Object.fromEntries(args) }, options },
  ];
}

export const sendRequest = (
  own: Services,
  request: RunRequest,
  caller: RunCaller = { isAsync: true },
): Promise<Requested> => requestRun(own, ...partsOf(request), caller);

/** Starts the run as an endpoint with `rollbackOn4xx` does. */
export async function sendWithRollback(
  own: Services,
  request: RunRequest,
  identity: RunCaller['identity'],
): Promise<Requested> {
  const bound = await bindRun(own, ...partsOf(request));
  if (!bound.ok) return bound;
  assert(!('newest' in bound.value), 'Only a retry has a newest run');
  return own.invocations.submit(succeed({ ...bound.value, on4xx: 'roll-back' }), identity, true);
}

/** Starts the run as an endpoint does for a request with this idempotency key. */
export async function sendDelivery(
  own: Services,
  request: RunRequest,
  key: string,
  isAsync: boolean,
): Promise<Requested> {
  const bound = await bindRun(own, ...partsOf(request));
  if (!bound.ok) return bound;
  assert(!('newest' in bound.value), 'Only a retry has a newest run');
  const identity = { key: ENDPOINT_KEY_PREFIX + key, digests: new Map() };
  const delivery = asDelivery({ ...bound.value, usesUpKey: isSuccessfulAnswer }, identity, false);
  return own.invocations.submit(succeed(delivery), identity, isAsync);
}

export const startedBy = (answer: RunAnswer): ReturnType<typeof runOf> =>
  answer.status === 'joined' ? { run: answer.run.id } : runOf(answer);

/**
 * Retries the family of `rerun.invocation`, and resolves with the id of the retry. There is none for a first
 * run that was cancelled before it began, since no event tells what it was given, nor for one that the
 * history has forgotten.
 */
export async function sendRetry(
  own: Services,
  request: RunRequest & { readonly rerun: { readonly invocation: InvocationId } },
): Promise<Result<InvocationId | undefined>> {
  const answer = await sendRequest(own, request);
  if (answer.ok) return succeed(startedBy(answer.value).run);
  if (answer.failure.type === 'invocation-not-found' && own.history.isFull)
    return succeed(undefined);
  if (answer.failure.type !== 'result-not-kept') return answer;
  const run = await own.runs.find(request.rerun.invocation);
  // The history may forget the run while the request reads it.
  if (run === undefined) return own.history.isFull ? succeed(undefined) : answer;
  return run.attempts === 0 && run.retriedBy === undefined ? succeed(undefined) : answer;
}
