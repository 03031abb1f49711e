/**
 * Lambda's operation Invoke, `POST /2015-03-31/functions/{name}/invocations`, as the AWS SDKs call it
 * (docs/reference/endpoints.md#lambda-invoke).
 */
import { randomUUID } from 'node:crypto';
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import {
  type ApiKey,
  ARGUMENTS_BYTES_MAX,
  bindPorts,
  type BoundRequest,
  LAMBDA_SEGMENT,
  notFound,
  outputOf,
  referenceTo,
  shown,
  SPACES_SEGMENT,
} from '@stormglass/control';
import {
  eventPortOf,
  fail,
  type FunctionDefinition,
  must,
  type Result,
  succeed,
} from '@stormglass/core';
import { failureOfRefusal, type InvocationAnswer, type RequestIdentity } from '@stormglass/runtime';
import { onRunOf } from '../../../http/awaited-run.ts';
import type { BodyCodec } from '../../../http/body-codec.ts';
import { onCloseOf } from '../../../http/on-close.ts';
import { digestOf } from '../../../http/read-body.ts';
import { inTraceOf } from '../../../http/traceparent.ts';
import type { SpaceServices } from '../../../spaces/space-services.ts';
import type { Address } from '../endpoint-address.ts';
import { authenticate, type Authenticated, UNKNOWN_KEY } from './authenticate.ts';
import { parseFunctionName } from './function-name.ts';
import {
  functionErrorText,
  isOfTheService,
  type LambdaResponse,
  refusalOf,
  serviceError,
} from './lambda-errors.ts';
import { LogTail } from './log-tail.ts';

export interface LambdaDependencies {
  readonly codec: BodyCodec;
  readonly nowMs: () => number;
}

const LATEST = '$LATEST';
const INVOCATION_TYPE = 'x-amz-invocation-type';
const LOG_TYPE = 'x-amz-log-type';
const CHOICES = new Map([
  [INVOCATION_TYPE, ['RequestResponse', 'Event', 'DryRun']],
  [LOG_TYPE, ['None', 'Tail']],
]);

const ONLY_INVOKE = serviceError(
  'UnknownOperationException',
  "This server supports only Lambda's Invoke operation: POST " +
    '/2015-03-31/functions/{name}/invocations.',
);

const invalid = (message: string): LambdaResponse =>
  serviceError('InvalidParameterValueException', message);

/** `undefined` if the request is for another operation. */
function functionTextOf({ parts }: Address, method: string | undefined): string | undefined {
  const [, functions, name, invocations, ...rest] = parts;
  const isInvoke = functions === 'functions' && invocations === 'invocations';
  return method === 'POST' && isInvoke && rest.join('') === '' ? name : undefined;
}

function wrongChoiceIn(headers: IncomingHttpHeaders): LambdaResponse | undefined {
  for (const [name, choices] of CHOICES) {
    const value = headers[name]?.toString();
    if (value !== undefined && !choices.includes(value))
      return invalid(`${name} takes ${choices.join(', ')}; got ${shown(value)}.`);
  }
  return undefined;
}

interface Resolved {
  readonly definition: FunctionDefinition;
  /** `$LATEST`, or the number by which the caller named the newest version. */
  readonly version: string;
}

function resolve(
  { services, queryText }: Address,
  text: string,
  key: ApiKey,
): Resolved | LambdaResponse {
  const named = parseFunctionName(text);
  if (named === undefined)
    return invalid(`${shown(text)} is neither a function's name nor its ARN.`);
  const asked = new URLSearchParams(queryText).get('Qualifier') ?? undefined;
  const version = asked ?? named.qualifier ?? LATEST;
  if (version !== (named.qualifier ?? version))
    return invalid('The qualifier in the name differs from the parameter Qualifier.');
  const definition = services.catalog.functions.find(named.name);
  if (definition === undefined)
    return serviceError('ResourceNotFoundException', `Function not found: ${named.name}`);
  if (!services.apiKeys.opensFunction(key, definition))
    return serviceError(
      'AccessDeniedException',
      `The API key ${key.id} does not list ${named.name}.`,
    );
  if (version === LATEST || version === String(definition.version)) return { definition, version };
  const only = `Only the newest version runs, as ${LATEST} or ${definition.version}.`;
  const message = `Function not found: ${named.name}:${version}. ${only}`;
  return serviceError('ResourceNotFoundException', message);
}

/** The payload is a handler's event, or else has the arguments by port name. */
async function bind(
  codec: BodyCodec,
  { catalog }: SpaceServices,
  definition: FunctionDefinition,
  bytes: Buffer,
): Promise<Result<BoundRequest>> {
  const isHandler = definition.isHandler === true;
  const isEmpty = bytes.length === 0;
  const content = await codec.readContent({
    bytes,
    // The SDKs call it `application/octet-stream`.
    contentType: 'application/json',
    isParsed: true,
    fields: isHandler ? [] : definition.parameters.map(({ name }) => name),
    needsWhole: eventPortOf(definition) !== undefined,
    needsRaw: false,
    keyPath: undefined,
    jsonBytesMax: ARGUMENTS_BYTES_MAX,
  });
  if (!content.ok) return content;
  const { body, fields } = content.value;
  // While a large payload was read, the function may have been renamed, or another have taken its name.
  const newest = catalog.functions.newest(referenceTo(definition));
  if (newest === undefined) return fail(notFound('function', definition.name));
  return bindPorts(
    catalog,
    { kind: 'function', name: newest.name },
    (port) => fields.get(port.name) ?? (port.eventOf === undefined || isEmpty ? undefined : body),
  );
}

/** An SDK's retries of one call share this header, so an event whose 202 was lost still runs once. */
function identityOf(
  { key, bodyHash }: Authenticated,
  { headers, url }: IncomingMessage,
): RequestIdentity | undefined {
  const call = headers['amz-sdk-invocation-id'];
  if (call === undefined) return undefined;
  return { key: `lambda\n${digestOf([key.id, call, url, bodyHash])}`, digests: new Map() };
}

const idHeaders = (id: string) => ({ 'x-amzn-requestid': id, 'x-invocation-id': id });

async function accept(
  { invocations }: SpaceServices,
  bound: Result<BoundRequest>,
  identity: RequestIdentity | undefined,
): Promise<LambdaResponse> {
  const submitted = await invocations.submit(bound, identity, true);
  if (!submitted.ok) return refusalOf(submitted.failure);
  const { invocation } = 'answer' in submitted.value ? submitted.value.answer : submitted.value;
  return { status: 202, headers: idHeaders(invocation) };
}

function responseOf(answer: InvocationAnswer): LambdaResponse {
  const { failure } = answer;
  if (failure === undefined) return { status: 200, body: outputOf(answer).output[0] ?? 'null' };
  if (isOfTheService(failure)) return refusalOf(failure);
  const headers = { 'x-amz-function-error': 'Unhandled' };
  return { status: 200, headers, body: functionErrorText(failure) };
}

async function run(
  { invocations, cluster }: SpaceServices,
  bound: Result<BoundRequest>,
  version: string,
  request: IncomingMessage,
): Promise<LambdaResponse> {
  const wantsTail = request.headers[LOG_TYPE] === 'Tail';
  const id = invocations.newId(true);
  const tail = wantsTail ? new LogTail(cluster, id, version) : undefined;
  try {
    const submitted = await invocations.submit(bound, undefined, false, {
      id,
      onClose: onCloseOf(request),
      onRun: onRunOf(request),
    });
    if (!submitted.ok) return refusalOf(submitted.failure);
    const ended = 'answer' in submitted.value ? submitted.value.answer : undefined;
    const answer = must(ended, 'a synchronous invocation ends with its answer');
    const response = responseOf(answer);
    const headers = {
      ...response.headers,
      ...idHeaders(id),
      'x-amz-executed-version': version,
      ...(tail && { 'x-amz-log-result': await tail.end(answer.durationUs) }),
    };
    return { ...response, headers };
  } finally {
    tail?.stop();
  }
}

async function invoke(
  { codec, nowMs }: LambdaDependencies,
  address: Address,
  response: ServerResponse,
): Promise<LambdaResponse> {
  const { services } = address;
  const { method, headers } = response.req;
  const text = functionTextOf(address, method);
  if (text === undefined) return ONLY_INVOKE;
  const caller = await authenticate(services, response, nowMs());
  if ('status' in caller) return caller;
  const resolved = wrongChoiceIn(headers) ?? resolve(address, text, caller.key);
  if ('status' in resolved) return resolved;
  const type = headers[INVOCATION_TYPE];
  const isCall = type !== 'Event' && type !== 'DryRun';
  const target = { function: resolved.definition.name };
  const refusal = isCall ? services.invocations.checkBeforeReading(target, true) : undefined;
  if (refusal !== undefined) return refusalOf(refusal);
  const isEmpty = caller.bytes.length === 0;
  return address.use(async () => {
    const request = await bind(codec, services, resolved.definition, caller.bytes);
    const related = { apiKey: `${caller.key.id} ${caller.key.name}` };
    const withKey = request.ok ? succeed({ ...request.value, related }) : request;
    const bound = inTraceOf(headers['traceparent'], withKey);
    if (type === 'Event') return accept(services, bound, identityOf(caller, response.req));
    if (isCall) return run(services, bound, resolved.version, response.req);
    // A dry run without a payload only asks whether the caller may invoke the function.
    return bound.ok || isEmpty ? { status: 204 } : refusalOf(bound.failure);
  });
}

function write(response: ServerResponse, { status, headers, body }: LambdaResponse): void {
  // A request that outlasted an outage of the engine has had its 503.
  if (response.headersSent) return;
  response.writeHead(status, {
    'x-amzn-requestid': randomUUID(),
    ...(status !== 204 && { 'content-length': Buffer.byteLength(body ?? '') }),
    ...(body !== undefined && { 'content-type': 'application/json' }),
    'x-content-type-options': 'nosniff',
    ...headers,
  });
  response.end(body);
}

/** Answers any request for a path below `/2015-03-31/`. */
export async function answerLambda(
  deps: LambdaDependencies,
  address: Address,
  response: ServerResponse,
): Promise<void> {
  const answer = await invoke(deps, address, response).catch((error: unknown) =>
    refusalOf(failureOfRefusal(error)),
  );
  write(response, answer);
}

/** For a request to a space that does not exist: answers it if it is Lambda's, and returns whether it was. */
export function refuseLambdaWithoutSpace(response: ServerResponse): boolean {
  const [, first, , third] = response.req.url?.split('/') ?? [];
  const isLambda = first === SPACES_SEGMENT && third === LAMBDA_SEGMENT;
  if (isLambda) write(response, UNKNOWN_KEY);
  return isLambda;
}

/** Only the controller has the durable queue, and knows former names. */
export function isLambdaForMachine(
  address: Address,
  { method, headers }: Pick<IncomingMessage, 'method' | 'headers'>,
): boolean {
  const named = parseFunctionName(functionTextOf(address, method) ?? '');
  if (named === undefined) return true;
  const { catalog } = address.services;
  return (
    headers[INVOCATION_TYPE] !== 'Event' &&
    catalog.functions.follow(named.name) &&
    !catalog.needsController({ kind: 'function', name: named.name })
  );
}
