/**
 * `POST …/invocations`, the server's hot path: binds the arguments, submits the request to the invocation
 * service, and splices the results into the answer as JSON text.
 */
import {
  concurrentInvocations,
  concurrentInvocationsBody,
  dagInvocationBody,
  functionInvocationBody,
  type HoldOptions,
  invocationAccepted,
  invocationResult,
  problem,
  type Rerun,
} from '@stormglass/contract';
import {
  bindDagArguments,
  bindFunctionArguments,
  type BoundRequest,
  hasRunEnded,
  type InvocationTarget,
  outputOf,
  resultsBeside,
  type RetryAnswer,
  type RunRecord,
  type Submission,
  withActionParameters,
} from '@stormglass/control';
import {
  type ConsistencyLevel,
  fail,
  type Failure,
  invocationLevel,
  type ProblemType,
  type Result,
  succeed,
} from '@stormglass/core';
import { type ArgumentMap, parseFamilyKeys } from '@stormglass/runtime';
import * as z from 'zod';
import { type HttpAnswer, jsonText, refuse, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint, type EndpointInput, paramOf } from '../../http/endpoint.ts';
import { hasPreference } from '../../http/header-list.ts';
import {
  idempotencyHeader,
  IDEMPOTENT_REPLAYED,
  requestIdentityOf,
} from '../../http/idempotency-key.ts';
import { parseQuery } from '../../http/parse-query.ts';
import { problemOf } from '../../http/problem-document.ts';
import { inTraceOf, traceparentHeader } from '../../http/traceparent.ts';
import { bindDraft, type BoundDraft, type SentDraft } from './bind-draft.ts';
import {
  bindGiven,
  bindRetryOfFunction,
  type BoundGiven,
  type GivenRequest,
} from './bind-given.ts';
import { bindHold } from './bind-hold.ts';
import type { ServerContext } from './server-context.ts';
import { refusalOfToken } from '../../class/access/role-needed.ts';
import { actorOf } from '../../class/access/sign-ins.ts';

interface Options {
  readonly consistency?: ConsistencyLevel | undefined;
  readonly session?: string | undefined;
  readonly store?: string | undefined;
  readonly timeoutMs?: number | undefined;
  readonly trace?: 'full' | 'off' | undefined;
  readonly keepResults?: boolean | undefined;
  readonly draft?: SentDraft | undefined;
  readonly mockResults?: unknown;
  readonly rerun?: Rerun | undefined;
  readonly hold?: HoldOptions | undefined;
}

type Bind = (
  context: Pick<ServerContext, 'catalog'>,
  name: string,
  rawBody: unknown,
  options: Options,
  brought: BoundDraft['definitions'] | undefined,
  given?: BoundGiven,
) => Result<BoundRequest>;

const query = z.object({
  dryRun: z
    .enum(['true', 'false', 'hold'])
    .optional()
    .describe(
      'Nothing is committed or flushed. With `true`, `fetch` does send. With `hold`, only safe requests leave.',
    ),
});

/** Reads the arguments from the raw body, because a schema would drop an entry called `__proto__`. */
function rawArguments(body: unknown): unknown {
  return typeof body === 'object' && body !== null && 'arguments' in body
    ? body.arguments
    : undefined;
}

function resultText(
  answer: Readonly<
    Record<'invocation' | 'consistency' | 'sessionToken', string> &
      Record<'durationUs' | 'attempts', number>
  >,
  whole: ReturnType<typeof outputOf>,
): readonly string[] {
  const { outputField, output } = whole;
  return [
    `{"invocation":"${answer.invocation}"${outputField === '' ? '' : `,"${outputField}":`}`,
    ...output,
    ...resultsBeside(whole),
    `,"consistency":"${answer.consistency}","durationMs":${answer.durationUs / 1_000},` +
      `"attempts":${answer.attempts},"session":${JSON.stringify(answer.sessionToken)}}`,
  ];
}

const accepted = (invocation: string, isAsync: boolean, isReplayed = false): HttpAnswer =>
  jsonText(202, `{"invocation":"${invocation}"}`, {
    location: `/api/v1/invocations/${invocation}`,
    ...(isAsync && { 'preference-applied': 'respond-async' }),
    ...(isReplayed && IDEMPOTENT_REPLAYED),
  });

/** The answer to a retry that has started nothing, from the record of its family's newest run. */
function joinedAnswerOf(run: RunRecord, isAsync: boolean): HttpAnswer {
  const { id: invocation, session: sessionToken } = run;
  if (isAsync || !hasRunEnded(run)) return accepted(invocation, isAsync, true);
  if (run.outputField === 'error')
    return refuse({ ...problem.parse(JSON.parse(run.output.join(''))), invocation });
  return jsonText(200, resultText({ ...run, invocation, sessionToken }, run), IDEMPOTENT_REPLAYED);
}

function httpAnswerOf(submitted: Result<Submission | RetryAnswer>, isAsync: boolean): HttpAnswer {
  if (!submitted.ok) return refuseFailure(submitted.failure);
  if (submitted.value.status === 'joined') return joinedAnswerOf(submitted.value.run, isAsync);
  if (submitted.value.status === 'accepted')
    return accepted(submitted.value.invocation, isAsync, 'isReplayed' in submitted.value);
  const { status, answer } = submitted.value;
  if (answer.failure !== undefined)
    return refuse({ ...problemOf(answer.failure), invocation: answer.invocation });
  return jsonText(
    200,
    resultText(answer, outputOf(answer)),
    status === 'replayed' ? IDEMPOTENT_REPLAYED : undefined,
  );
}

function invoke(
  { invocations }: ServerContext,
  input: EndpointInput,
  path: string,
  bound: Result<BoundRequest>,
  id?: string,
): HttpAnswer | Promise<HttpAnswer> {
  const identity = requestIdentityOf(input, path);
  if (!identity.ok) return refuseFailure(identity.failure);
  const isAsync = hasPreference(input.header('prefer'), 'respond-async');
  const request = inTraceOf(input.header('traceparent'), bound);
  return invocations
    .submit(request, identity.value, isAsync, { id, onClose: input.onClose, onRun: input.onRun })
    .then((submitted) => httpAnswerOf(submitted, isAsync));
}

/** @param bound absent if the family's newest run has not failed */
async function retry(
  { retries }: ServerContext,
  input: EndpointInput,
  path: string,
  { newest, bound }: { readonly newest: string; readonly bound?: BoundRequest },
): Promise<HttpAnswer> {
  const identity = requestIdentityOf(input, path);
  if (!identity.ok) return refuseFailure(identity.failure);
  const isAsync = hasPreference(input.header('prefer'), 'respond-async');
  const traced = bound && inTraceOf(input.header('traceparent'), succeed(bound));
  const request = {
    newest,
    bound: traced?.ok ? traced.value : undefined,
    identity: identity.value,
    isAsync,
    actor: actorOf(input.caller),
  };
  return httpAnswerOf(await retries.retry(request), isAsync);
}

/** A dry run that may send with the keys of a family is linked to that before it begins. */
async function invokeHeld(
  context: ServerContext,
  input: EndpointInput,
  path: string,
  bound: Result<BoundRequest>,
): Promise<HttpAnswer> {
  const { invocations, runs } = context;
  const { hold, firstRun, family } = bound.ok ? bound.value : {};
  if (hold?.send === undefined || firstRun === undefined)
    return invoke(context, input, path, bound);
  const id = invocations.newId(!hasPreference(input.header('prefer'), 'respond-async'));
  const refusal = await runs.sendingDryRuns.add(firstRun, {
    id,
    keyNames: parseFamilyKeys(family).keyNames,
  });
  if (refusal !== undefined) return refuseFailure(refusal);
  const answer = await invoke(context, input, path, bound, id);
  // The request was refused, or has got the answer of an equal one.
  if ((await runs.find(id)) === undefined) await runs.sendingDryRuns.remove(firstRun, id);
  return answer;
}

const HOLD_ALONE: Failure = {
  type: 'invalid-request',
  detail: '"hold" needs ?dryRun=hold. Without that, the run would send its requests.',
};

const hasGiven = ({ mockResults, rerun }: Options): boolean => (mockResults ?? rerun) !== undefined;

type Collection = 'dags' | 'functions';

/** `undefined` if the target is unknown, which binding it will tell. */
function findGiven(
  context: ServerContext,
  collection: Collection,
  name: string,
  request: GivenRequest,
) {
  const { catalog } = context;
  const { brought, rerun } = request;
  if (collection === 'dags') {
    const dag = brought?.dags[0] ?? catalog.dags.find(name);
    return dag && bindGiven(context, dag, request);
  }
  const definition = catalog.lookup(brought).function(name) ?? catalog.functions.find(name);
  return definition && rerun && bindRetryOfFunction(context, definition, { ...request, rerun });
}

/** The way of a request with a draft, given outcomes or `dryRun`, which the hot path is spared. */
async function invokeTrial(
  context: ServerContext,
  input: EndpointInput,
  {
    collection,
    path,
    options,
    bind,
  }: { collection: Collection; path: string; options: Options; bind: Bind },
): Promise<HttpAnswer> {
  const parsed = parseQuery(query, input.rawQuery);
  if (!parsed.ok) return refuse(parsed.problem);
  const { dryRun = 'false' } = parsed.query;
  if (options.hold !== undefined && dryRun !== 'hold') return refuseFailure(HOLD_ALONE);
  const isDryRun = dryRun !== 'false' || undefined;
  const drafted = options.draft && (await bindDraft(context, input, options.draft));
  if (drafted !== undefined && 'kind' in drafted) return drafted;
  const { rawBody } = input;
  const [name, brought] = [input.param('name'), drafted?.definitions];
  const { rerun } = options;
  const found = hasGiven(options)
    ? await findGiven(context, collection, name, { rawBody, rerun, brought, isDryRun })
    : undefined;
  // An idempotency key must not answer a real request with the result of a dry run.
  const keyedPath = isDryRun ? `${path}?dryRun=${dryRun}` : path;
  if (found?.ok === false) return invoke(context, input, keyedPath, found);
  const given = found?.value;
  if (given !== undefined && 'newest' in given) return retry(context, input, path, given);
  const bound = bind(context, name, rawBody, options, brought, given);
  if (!bound.ok) return invoke(context, input, keyedPath, bound);
  const request = { ...bound.value, ...drafted, isDryRun };
  if (dryRun === 'hold') {
    const hold = { invocation: rerun?.invocation, ...options.hold };
    return invokeHeld(context, input, keyedPath, await bindHold(context, request, hold));
  }
  const newest = request.related?.retryOf;
  return newest === undefined
    ? invoke(context, input, keyedPath, succeed(request))
    : retry(context, input, path, { newest, bound: request });
}

/** With these fields a caller runs its own code, writes a key of its choice, or makes results up. */
function refusalOfFields({ caller }: EndpointInput, options: Options): HttpAnswer | undefined {
  if (caller.tokenRole === undefined) return undefined;
  const field = (['draft', 'store', 'mockResults', 'hold'] as const).find(
    (one) => options[one] !== undefined,
  );
  const refusal = field && refusalOfToken(caller, 'deploy', `A call with "${field}"`);
  return refusal && refuse(refusal);
}

const handlerOf =
  (context: ServerContext, collection: Collection, bind: Bind) =>
  (input: EndpointInput, options: Options): HttpAnswer | Promise<HttpAnswer> => {
    const refusal = refusalOfFields(input, options);
    if (refusal !== undefined) return refusal;
    const { rawQuery, rawBody } = input;
    const name = input.param('name');
    const path = `/api/v1/${collection}/${name}`;
    const namesDryRun = typeof rawQuery === 'object' && rawQuery !== null && 'dryRun' in rawQuery;
    return namesDryRun || (options.draft ?? options.hold) !== undefined || hasGiven(options)
      ? invokeTrial(context, input, { collection, path, options, bind })
      : invoke(context, input, path, bind(context, name, rawBody, options, undefined));
  };

const refusalOfUnread =
  ({ invocations }: ServerContext, kind: InvocationTarget['kind']): Endpoint['refusalOf'] =>
  (request) => {
    if (hasPreference(request.headers['prefer']?.toString(), 'respond-async')) return undefined;
    const name = paramOf(request, 'name');
    const failure = invocations.refusalOfUnread(
      kind === 'dag' ? { dag: name } : { function: name },
      request.headers['idempotency-key'] === undefined,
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
  keepsResults: options.keepResults,
});

const problems: readonly ProblemType[] = [
  'missing-argument',
  'unknown-node',
  'unknown-parameter',
  'parameter-bound-twice',
  'invalid-session',
  'invalid-idempotency-key',
  'idempotency-key-reused',
  'answer-not-kept',
  'forgotten',
  'function-failed',
  'request-held',
  'receiver-gone',
  'memory-limit',
  'value-too-large',
  'lattice-mismatch',
  'key-deleted',
  'timeout',
  'cancelled',
  'overloaded',
  'too-many-runs',
  'on-hold',
  'no-placement',
  'not-serializable',
  'index-not-found',
  'index-building',
  'serialization-failure',
  // A draft is checked like a PUT.
  'invalid-name',
  'syntax-error',
  'unsupported-signature',
  'unsupported-module',
  'package-not-found',
  'unavailable',
];

const answers = {
  200: { description: 'It succeeded.', schema: invocationResult },
  202: {
    description: 'It runs, with `Prefer: respond-async`; or it is suspended.',
    schema: invocationAccepted,
  },
};

const description =
  'An argument `{"$ref": key}` is read from the store before the function runs. ' +
  'The definitions in `draft` take the place of the published ones for this run alone. ' +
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

const withEarlierRun = (
  request: BoundRequest,
  options: Options,
  given: BoundGiven,
): BoundRequest => ({
  ...request,
  consistency: options.consistency ?? given.consistency ?? request.consistency,
  firstRun: given.firstRun,
  family: given.family,
  requestLog: given.requestLog,
  related: given.related,
  ...given.responseRules,
});

export const bindDag: Bind = ({ catalog }, name, rawBody, options, brought, given) => {
  const dag = brought?.dags[0] ?? catalog.dags.find(name);
  if (dag === undefined) {
    const detail = `No DAG is called ${name}. PUT /api/v1/dags/${name} first.`;
    return fail(catalog.dags.damageOf(name) ?? { type: 'dag-not-found', detail, dag: name });
  }
  const find = catalog.lookup(brought);
  const input = given === undefined ? rawArguments(rawBody) : given.arguments;
  const bound = bindDagArguments(dag, input, find.function, find.dag, given?.given);
  if (!bound.ok) return bound;
  const request = requestOf({ kind: 'dag', dag }, bound.value, options);
  if (given === undefined) return succeed(request);
  return succeed({
    ...withEarlierRun(request, options, given),
    given: given.given,
    only: given.only,
    arguments: new Map([...given.unused, ...bound.value]),
  });
};

export const bindFunction: Bind = ({ catalog }, name, rawBody, options, brought, given) => {
  const definition = catalog.lookup(brought).function(name) ?? catalog.functions.find(name);
  if (definition === undefined) {
    const detail = `No function is called ${name}. PUT /api/v1/functions/${name} first.`;
    return fail(
      catalog.functions.damageOf(name) ?? { type: 'function-not-found', detail, function: name },
    );
  }
  const bound = bindFunctionArguments(
    definition,
    withActionParameters(definition, given === undefined ? rawArguments(rawBody) : given.arguments),
  );
  if (!bound.ok) return bound;
  const request = requestOf({ kind: 'function', name: definition.name }, bound.value, options);
  return succeed(given === undefined ? request : withEarlierRun(request, options, given));
};

function isForController(
  catalog: ServerContext['catalog'],
  kind: 'dag' | 'function',
  name: string,
): boolean {
  if (kind === 'function') return catalog.needsController({ kind, name });
  const dag = catalog.dags.find(name);
  return dag !== undefined && catalog.needsController({ kind, dag });
}

/** Only the controller has the queue and waiting runs, counts limits, and knows old names and past runs. */
const placeOf = (
  { catalog }: ServerContext,
  kind: 'dag' | 'function',
): Pick<Endpoint, 'on' | 'needsController'> => ({
  on: 'any',
  needsController: ({ name, query: search, headers: { prefer } }) =>
    hasPreference(prefer?.toString(), 'respond-async') ||
    (search !== '' && new URLSearchParams(search).get('dryRun') === 'hold') ||
    !catalog.of(kind).follow(name) ||
    isForController(catalog, kind, name),
});

async function invokeTogether(
  context: ServerContext,
  input: EndpointInput,
  { count, ...options }: Options & { readonly count: number },
): Promise<HttpAnswer> {
  const drafted = options.draft && (await bindDraft(context, input, options.draft));
  if (drafted !== undefined && 'kind' in drafted) return drafted;
  const { rawBody } = input;
  const [name, brought] = [input.param('name'), drafted?.definitions];
  const found = hasGiven(options)
    ? await findGiven(context, 'dags', name, {
        rawBody,
        brought,
        rerun: undefined,
        isDryRun: undefined,
      })
    : undefined;
  if (found?.ok === false) return refuseFailure(found.failure);
  const given = found === undefined || 'newest' in found.value ? undefined : found.value;
  const bound = bindDag(context, name, rawBody, options, brought, given);
  if (!bound.ok) return refuseFailure(bound.failure);
  const isSynchronous = !context.catalog.mayWait(bound.value.target, brought);
  const startedWith = Array.from({ length: count }, () => context.invocations.newId(isSynchronous));
  const request = succeed({ ...bound.value, ...drafted, sharesTurn: true, startedWith });
  const submitted = await Promise.all(
    startedWith.map((id) => context.invocations.submit(request, undefined, false, { id })),
  );
  const invocations = submitted.flatMap((one) =>
    one.ok ? ('answer' in one.value ? one.value.answer : one.value).invocation : [],
  );
  const [failure] = submitted.flatMap((one) => (one.ok ? [] : one.failure));
  return failure !== undefined && invocations.length === 0
    ? refuseFailure(failure)
    : jsonText(200, JSON.stringify({ invocations, refused: failure && problemOf(failure) }));
}

const dagProblems: readonly ProblemType[] = [
  'dag-not-found',
  ...problems,
  'dag-empty',
  'dag-cycle',
  'unknown-function',
  'unknown-dag',
  'duplicate-node',
  'invalid-condition',
  'nested-wait',
];

export function invokeRoutes(context: ServerContext): readonly Endpoint[] {
  return [
    bodyEndpoint({
      method: 'POST',
      tokenNeeds: 'operate',
      path: '/api/v1/dags/{name}/invocations',
      ...placeOf(context, 'dag'),
      tag: 'Invocations',
      summary: 'Run a DAG',
      description,
      headers,
      query,
      body: dagInvocationBody,
      valuePath: ['arguments', '*', '*'],
      answers,
      problems: [
        ...dagProblems,
        'invocation-not-found',
        'result-not-kept',
        'already-handled',
        'retry-does-not-fit',
      ],
      refusalOf: refusalOfUnread(context, 'dag'),
      handle: handlerOf(context, 'dags', bindDag),
    }),
    bodyEndpoint({
      method: 'POST',
      tokenNeeds: 'operate',
      path: '/api/v1/dags/{name}/concurrent-invocations',
      tag: 'Invocations',
      summary: 'Start several runs of a DAG at the same moment',
      description:
        'They are real runs with the same arguments. None commits before the others have done their work. ' +
        'The answer comes when each has ended or waits.',
      body: concurrentInvocationsBody,
      valuePath: ['arguments', '*', '*'],
      answers: {
        200: { description: 'The runs that have started.', schema: concurrentInvocations },
      },
      problems: dagProblems,
      handle: (input, body) => refusalOfFields(input, body) ?? invokeTogether(context, input, body),
    }),
    bodyEndpoint({
      method: 'POST',
      tokenNeeds: 'operate',
      path: '/api/v1/functions/{name}/invocations',
      ...placeOf(context, 'function'),
      tag: 'Invocations',
      summary: 'Run a function',
      description,
      headers,
      query,
      body: functionInvocationBody,
      valuePath: ['arguments', '*'],
      answers,
      problems: [
        'function-not-found',
        ...problems,
        'invocation-not-found',
        'result-not-kept',
        'already-handled',
        'retry-does-not-fit',
      ],
      refusalOf: refusalOfUnread(context, 'function'),
      handle: handlerOf(context, 'functions', bindFunction),
    }),
  ];
}
