/**
 * Writes the responses of HTTP endpoints. Callers are untrusted, so a problem tells nothing of the code
 * behind the endpoint, and has no link into the API.
 */
import type { ServerResponse } from 'node:http';
import { problemTypes } from '@stormglass/contract';
import {
  asRefusedValue,
  isRefusedValue,
  type OpenPorts,
  outputOf,
  type Port,
} from '@stormglass/control';
import { type Failure, type ProblemType, sourcesOf } from '@stormglass/core';
import { type InvocationAnswer, isFact } from '@stormglass/runtime';
import type { RefusalReason } from '../../adapters/cluster/refused-requests.ts';
import { writeProblem } from '../../http/answer.ts';
import {
  responseOfData,
  responseOfGenerator,
  responseOfResult,
  responseOfSinks,
  type ResultResponse,
} from './result-response.ts';
import type { Route } from './route-table.ts';

const refusalListeners = new WeakMap<ServerResponse, (reason: RefusalReason) => void>();

/** Calls `listener` if the request is answered with a problem, and no run has begun. */
export function onRefusal(
  response: ServerResponse,
  listener: (reason: RefusalReason) => void,
): void {
  refusalListeners.set(response, listener);
}

export function refuse(
  response: ServerResponse,
  type: ProblemType,
  detail: string,
  fields: Readonly<Record<string, unknown>> = {},
): void {
  const { title, status } = problemTypes[type];
  const isRefusal = !response.headersSent && fields['invocation'] === undefined;
  writeProblem(response, { type, title, status, detail, ...fields });
  const { parameter } = fields;
  const reason = { type, status: response.statusCode };
  if (isRefusal)
    refusalListeners.get(response)?.(
      typeof parameter === 'string' ? { ...reason, parameter } : reason,
    );
}

/** The failures that are the caller's own, and whose words are the server's. */
const OF_THE_REQUEST: ReadonlySet<ProblemType> = new Set([
  'body-too-large',
  'idempotency-key-reused',
  'invalid-idempotency-key',
  'invalid-request',
  'malformed-json',
  'not-found',
  'request-timeout',
  'space-full',
  'unsupported-media-type',
]);

const TRY_AGAIN = 'The request cannot be served at the moment. Try again.';

/** For a request that has started no run. */
export function refuseRequest(response: ServerResponse, failure: Failure): void {
  const { type, detail, parameter, limit } = failure;
  if (type === 'missing-argument') {
    const how = 'Send it in the query, in a form, or in JSON with Content-Type: application/json.';
    refuse(response, type, `This endpoint needs a value for ${parameter}. ${how}`, { parameter });
  } else if ('retryAfterSeconds' in failure) {
    const { retryAfterSeconds } = failure;
    refuse(response, type, detail, { retryAfterSeconds });
  } else if (OF_THE_REQUEST.has(type)) refuse(response, type, detail, { limit });
  else if (problemTypes[type].status === 503) refuse(response, type, TRY_AGAIN);
  else refuse(response, type, 'The function or DAG of this endpoint cannot run.', { status: 500 });
}

export function setHeaders(
  response: ServerResponse,
  route: Route,
  headers: ResultResponse['headers'],
): void {
  const hasCors = route.origins !== undefined;
  for (const [name, value] of headers) {
    if (name === 'vary') response.appendHeader(name, value);
    else if (!response.hasHeader(name) && !(hasCors && name === 'access-control-allow-origin'))
      response.setHeader(name, value);
  }
  // Text from a caller must not become a page.
  if (!headers.has('x-content-type-options'))
    response.setHeader('x-content-type-options', 'nosniff');
}

function write(
  response: ServerResponse,
  route: Route,
  { status, headers, body }: ResultResponse,
): void {
  setHeaders(response, route, headers);
  const isBodiless = status === 204 || status === 304;
  if (!isBodiless) response.setHeader('content-length', Buffer.byteLength(body));
  response.writeHead(status).end(isBodiless ? undefined : body);
}

/** For a run that continues. A result that is no valid response is left to its end. */
export function respondWithResult(
  response: ServerResponse,
  route: Route,
  invocation: string,
  result: string,
): void {
  const made = responseOfResult(result);
  if (!('fault' in made)) write(response.setHeader('x-invocation-id', invocation), route, made);
}

/** An answer about a run that has not ended. It has no `Location`, which would lead into the API. */
export function respondWithJson(
  response: ServerResponse,
  status: number,
  invocation: string,
  body: object,
): void {
  if (response.headersSent) return;
  const text = JSON.stringify(body);
  response
    .writeHead(status, {
      'content-type': 'application/json; charset=utf-8',
      'content-length': Buffer.byteLength(text),
      'x-content-type-options': 'nosniff',
      'x-invocation-id': invocation,
    })
    .end(text);
}

const hasResponse = ({ failure }: InvocationAnswer): boolean =>
  failure === undefined || failure.type === 'rolled-back';

function responseOf(
  answer: InvocationAnswer,
  nothing = '',
  textType?: string,
): ReturnType<typeof responseOfResult> {
  const { results, responder } = answer;
  if (responder) return responseOfResult(results.get(responder) ?? nothing, textType);
  const { outputField, output } = outputOf({ ...answer, failure: undefined });
  const text = output.join('') || nothing;
  if (outputField === 'results') return responseOfSinks(text);
  return responder === undefined ? responseOfResult(text, textType) : responseOfData(text);
}

export function respondAsAccepted(
  response: ServerResponse,
  invocation: string,
  isReplayed: boolean,
): void {
  if (isReplayed && !response.headersSent) response.setHeader('idempotent-replayed', 'true');
  respondWithJson(response, 202, invocation, { invocation });
}

/** Whether the run's response has a status below 400. */
export function isSuccess(answer: InvocationAnswer): boolean {
  const made = answer.failure === undefined ? responseOf(answer) : undefined;
  return made !== undefined && 'status' in made && made.status < 400;
}

/** For a repeat whose first response is no longer kept. Returns false for any other. */
function respondWithFact(response: ServerResponse, answer: InvocationAnswer): boolean {
  const { invocation, failure } = answer;
  if (failure === undefined || !isFact(answer)) return false;
  response.setHeader('idempotent-replayed', 'true');
  refuse(response, failure.type, failure.detail, { invocation });
  return true;
}

/** Tells a sender how its earlier request has ended, and nothing of what the function has returned. */
export function respondWithStatus(response: ServerResponse, answer: InvocationAnswer): void {
  if (response.headersSent || respondWithFact(response, answer)) return;
  const made = hasResponse(answer) ? responseOf(answer) : undefined;
  const status = made !== undefined && 'status' in made ? made.status : 500;
  // A redirect would lack its `Location`.
  response.statusCode = status >= 300 && status < 400 ? 204 : status;
  response.setHeader('idempotent-replayed', 'true').end();
}

interface Responding {
  readonly isReplayed: boolean;
  /** The JSON text that is sent if the run has no result; empty for 204. */
  readonly nothing: string;
  /** The type of a described response's text that names none, if it is not plain text. */
  readonly textType?: string | undefined;
  readonly ports: readonly Port[];
}

/** Whether a Python function has refused one of the request's own values for its type. */
const isUnfitValue = ({ type, node, parameter }: Failure, ports: readonly Port[]): boolean =>
  type === 'function-failed' &&
  ports.some((port) => port.fixed === undefined && port.node === node && port.name === parameter);

/**
 * The field of the request that a block has refused (docs/reference/blocks.md#a-request-that-does-not-fit).
 * The block's own message stays hidden, since it may quote a stored value.
 */
function refusedFieldOf({ error }: Failure) {
  const { code, message: parameter } = (error?.code === 'bad-field' && error.cause) || {};
  if (parameter === undefined) return undefined;
  if (code === 'missing-in-request')
    return { parameter, detail: `The request lacks the field ${parameter}.` };
  const detail = `The field ${parameter} has a type or a value that this endpoint does not take.`;
  return code === 'unfit-in-request' ? { parameter, detail } : undefined;
}

/**
 * The failure with which the run of a waiting caller ends. If that caller's value is refused, nobody else has
 * to look, unless the run may have done a part of its work.
 */
export function failureOfCall(
  failure: Failure,
  { target, ports }: OpenPorts,
  trigger: string,
  isVoid: boolean,
): Failure {
  const field = refusedFieldOf(failure);
  if (field !== undefined && isVoid) {
    const detail = failure.error?.message ?? failure.detail;
    return asRefusedValue({ ...failure, detail, parameter: field.parameter }, trigger);
  }
  if (!isUnfitValue(failure, ports) || failure.hasCommitted === true) return failure;
  const isOnlySource =
    target.kind !== 'dag' || sourcesOf(target.dag).every((source) => source === failure.node);
  return isOnlySource ? asRefusedValue(failure, trigger) : failure;
}

export function respondWithRun(
  response: ServerResponse,
  route: Route,
  answer: InvocationAnswer,
  { isReplayed, nothing, textType, ports }: Responding,
): void {
  // The response has streamed, or the request outlasted an outage of the engine and has had its 503.
  if (response.headersSent) return;
  const { invocation, failure } = answer;
  response.setHeader('x-invocation-id', invocation);
  if (respondWithFact(response, answer)) return;
  if (isReplayed) response.setHeader('idempotent-replayed', 'true');
  const field = failure && refusedFieldOf(failure);
  if (field !== undefined) {
    refuse(response, 'invalid-request', field.detail, { parameter: field.parameter, invocation });
    return;
  }
  if (failure !== undefined && (isRefusedValue(failure) || isUnfitValue(failure, ports))) {
    const { parameter } = failure;
    const detail = `The value for ${parameter} does not have the type that this endpoint takes.`;
    refuse(response, 'invalid-request', detail, { parameter, invocation });
    return;
  }
  if (failure?.type === 'invalid-idempotency-key') {
    refuse(response, failure.type, failure.detail, { invocation });
    return;
  }
  if (failure !== undefined && !hasResponse(answer)) {
    const isPassing = problemTypes[failure.type].status === 503;
    const detail = isPassing ? TRY_AGAIN : `The run ${invocation} failed. Its history says why.`;
    refuse(response, failure.type, detail, { status: isPassing ? 503 : 500, invocation });
    return;
  }
  const { results, responder } = answer;
  const [first] = responder === undefined ? results.values() : [results.get(responder)];
  const result = (route.http.stream === true ? first : undefined) ?? '';
  const made = responseOfGenerator(result) ?? responseOf(answer, nothing, textType);
  if ('fault' in made) {
    const detail = `The run ${invocation} returned a response with ${made.fault}.`;
    refuse(response, 'function-failed', detail, { status: 500, invocation });
  } else write(response, route, made);
}
