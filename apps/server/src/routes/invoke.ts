/**
 * `POST …/invocations`, the server's hot path: binds the arguments, submits the request to the invocation
 * service, and splices the results into the answer as JSON text.
 */
import {
  dagInvocationBody,
  functionInvocationBody,
  invocationAccepted,
  invocationResult,
} from '@stormglass/contract';
import {
  type ConsistencyLevel,
  fail,
  invocationLevel,
  type ProblemType,
  type Result,
  succeed,
} from '@stormglass/core';
import type { ArgumentMap, InvocationAnswer } from '@stormglass/runtime';
import type { InvocationTarget } from '../catalog/program.ts';
import { type HttpAnswer, jsonText, refuse, refuseFailure } from '../http/answer.ts';
import { bodyEndpoint, type Endpoint, type EndpointInput, paramOf } from '../http/endpoint.ts';
import { hasPreference } from '../http/header-list.ts';
import {
  idempotencyHeader,
  IDEMPOTENT_REPLAYED,
  requestIdentityOf,
} from '../http/idempotency-key.ts';
import { problemOf } from '../http/problem-document.ts';
import { traceparentHeader } from '../http/traceparent.ts';
import { bindDagArguments, bindFunctionArguments } from '../invocations/bind-arguments.ts';
import { outputOf, resultsBeside } from '../invocations/invocation-record.ts';
import {
  type BoundRequest,
  inTraceOf,
  type Submission,
} from '../invocations/invocation-service.ts';
import type { MachineContext } from './server-context.ts';

interface Options {
  readonly consistency?: ConsistencyLevel | undefined;
  readonly session?: string | undefined;
  readonly store?: string | undefined;
  readonly timeoutMs?: number | undefined;
  readonly trace?: 'full' | 'off' | undefined;
}

/** Reads the arguments from the raw body, because a schema would drop an entry called `__proto__`. */
function rawArguments(body: unknown): unknown {
  return typeof body === 'object' && body !== null && 'arguments' in body
    ? body.arguments
    : undefined;
}

function resultText(answer: InvocationAnswer): readonly string[] {
  const whole = outputOf(answer);
  const { outputField, output } = whole;
  return [
    `{"invocation":"${answer.invocation}"${outputField === '' ? '' : `,"${outputField}":`}`,
    ...output,
    ...resultsBeside(whole),
    `,"consistency":"${answer.consistency}","durationMs":${answer.durationUs / 1_000},` +
      `"attempts":${answer.attempts},"session":${JSON.stringify(answer.sessionToken)}}`,
  ];
}

function httpAnswerOf(submitted: Result<Submission>): HttpAnswer {
  if (!submitted.ok) return refuseFailure(submitted.failure);
  if (submitted.value.status === 'accepted') {
    const { invocation } = submitted.value;
    return jsonText(202, `{"invocation":"${invocation}"}`, {
      location: `/api/v1/invocations/${invocation}`,
      'preference-applied': 'respond-async',
    });
  }
  const { status, answer } = submitted.value;
  if (answer.failure !== undefined)
    return refuse({ ...problemOf(answer.failure), invocation: answer.invocation });
  return jsonText(200, resultText(answer), status === 'replayed' ? IDEMPOTENT_REPLAYED : undefined);
}

function invoke(
  { invocations }: MachineContext,
  input: EndpointInput,
  path: string,
  bound: Result<BoundRequest>,
): HttpAnswer | Promise<HttpAnswer> {
  const identity = requestIdentityOf(input, path);
  if (!identity.ok) return refuseFailure(identity.failure);
  const isAsync = hasPreference(input.header('prefer'), 'respond-async');
  const request = inTraceOf(input.header('traceparent'), bound);
  return invocations
    .submit(request, identity.value, isAsync, { onClose: input.onClose, onRun: input.onRun })
    .then(httpAnswerOf);
}

const refusalOfUnread =
  ({ invocations }: MachineContext, kind: InvocationTarget['kind']): Endpoint['refusalOf'] =>
  (request) => {
    if (hasPreference(request.headers['prefer']?.toString(), 'respond-async')) return undefined;
    const name = paramOf(request, 'name');
    const failure = invocations.refusalOfUnread(
      kind === 'dag' ? { dag: name } : { function: name },
    );
    return failure && problemOf(failure);
  };

const requestOf = (
  target: InvocationTarget,
  args: ArgumentMap,
  options: Options,
): BoundRequest => ({
  target,
  arguments: args,
  consistency: invocationLevel(options.consistency, target.kind === 'dag' ? target.dag : undefined),
  sessionToken: options.session,
  store: options.store,
  // A queued invocation keeps the time-out with which it was accepted, also if its DAG changes.
  timeoutMs: options.timeoutMs ?? (target.kind === 'dag' ? target.dag.timeoutMs : undefined),
  trace: options.trace !== 'off',
});

const problems: readonly ProblemType[] = [
  'missing-argument',
  'unknown-node',
  'unknown-parameter',
  'parameter-bound-twice',
  'invalid-session',
  'invalid-idempotency-key',
  'idempotency-key-reused',
  'function-failed',
  'receiver-gone',
  'memory-limit',
  'value-too-large',
  'lattice-mismatch',
  'key-deleted',
  'timeout',
  'cancelled',
  'overloaded',
  'no-placement',
  'not-serializable',
  'serialization-failure',
];

const answers = {
  200: { description: 'It succeeded.', schema: invocationResult },
  202: { description: 'With `Prefer: respond-async`: it runs.', schema: invocationAccepted },
};

const description =
  'An argument `{"$ref": key}` is read from the store before the function runs. ' +
  'A call may take ten minutes, but clients give up earlier (`fetch` of Node after 300 s): send long ' +
  'calls with `Prefer: respond-async` and ask for their `Location`. ' +
  'Then the answer comes when it is durable that the request is accepted: ' +
  'it runs and takes effect once, also when the server is killed and started again. Where there ' +
  'is no capacity it waits for its turn; when too many wait, the answer is 503. ' +
  'With `Idempotency-Key` the same request, sent again within 24 hours, is run once and answered ' +
  'the same, failures included, unless that was a 503; a replayed result says ' +
  '`idempotent-replayed: true`.';

const headers = [
  { name: 'Prefer', description: '`respond-async`: answer 202 before it has ended.' },
  idempotencyHeader,
  traceparentHeader,
];

function bindDag(
  { catalog }: MachineContext,
  name: string,
  rawBody: unknown,
  options: Options,
): Result<BoundRequest> {
  const dag = catalog.dags.find(name);
  if (dag === undefined) {
    const detail = `No DAG is called ${name}. PUT /api/v1/dags/${name} first.`;
    return fail(catalog.dags.damageOf(name) ?? { type: 'dag-not-found', detail, dag: name });
  }
  const bound = bindDagArguments(
    dag,
    rawArguments(rawBody),
    catalog.functions.named,
    catalog.dags.named,
  );
  return bound.ok ? succeed(requestOf({ kind: 'dag', dag }, bound.value, options)) : bound;
}

function bindFunction(
  { catalog }: MachineContext,
  name: string,
  rawBody: unknown,
  options: Options,
): Result<BoundRequest> {
  const definition = catalog.functions.find(name);
  if (definition === undefined) {
    const detail = `No function is called ${name}. PUT /api/v1/functions/${name} first.`;
    return fail(
      catalog.functions.damageOf(name) ?? { type: 'function-not-found', detail, function: name },
    );
  }
  const bound = bindFunctionArguments(definition, rawArguments(rawBody));
  return bound.ok
    ? succeed(requestOf({ kind: 'function', name: definition.name }, bound.value, options))
    : bound;
}

export function invokeRoutes(context: MachineContext): readonly Endpoint[] {
  return [
    bodyEndpoint({
      method: 'POST',
      path: '/api/v1/dags/{name}/invocations',
      tag: 'Invocations',
      summary: 'Run a DAG',
      description,
      headers,
      body: dagInvocationBody,
      valuePath: ['arguments', '*', '*'],
      answers,
      problems: ['dag-not-found', ...problems],
      refusalOf: refusalOfUnread(context, 'dag'),
      handle: (input, body) => {
        const name = input.param('name');
        const bound = bindDag(context, name, input.rawBody, body);
        return invoke(context, input, `/api/v1/dags/${name}`, bound);
      },
    }),
    bodyEndpoint({
      method: 'POST',
      path: '/api/v1/functions/{name}/invocations',
      tag: 'Invocations',
      summary: 'Run a function',
      description,
      headers,
      body: functionInvocationBody,
      valuePath: ['arguments', '*'],
      answers,
      problems: ['function-not-found', ...problems],
      refusalOf: refusalOfUnread(context, 'function'),
      handle: (input, body) => {
        const name = input.param('name');
        const bound = bindFunction(context, name, input.rawBody, body);
        return invoke(context, input, `/api/v1/functions/${name}`, bound);
      },
    }),
  ];
}
