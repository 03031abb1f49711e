/**
 * `POST …/invocations`, the server's hot path: passes the request to `requestRun`, and
 * splices the results into the answer as JSON text.
 */
import {
  invocationAccepted,
  invokeConcurrentlyRoute,
  invokeDagRoute,
  invokeFunctionRoute,
  problem,
} from '@stormglass/contract';
import {
  bindRun,
  hasRunEnded,
  type InvocationTarget,
  outputOf,
  type Requested,
  requestRun,
  resultsBeside,
  type RunBody,
  type RunCaller,
  type RunRecord,
} from '@stormglass/control';
import { assert, type Failure, type ProblemType, succeed } from '@stormglass/core';
import { migrateInvocation } from '@stormglass/migrations';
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
import { traceparentHeader, traceparentOf } from '../../http/traceparent.ts';
import { bindDraft, type SentDraft } from './bind-draft.ts';
import { loadFamily } from './run-family.ts';
import type { ServerContext } from './server-context.ts';
import { checkTokenRole } from '../../access/role-needed.ts';
import { actorOf } from '../../access/sign-ins.ts';
import { withReferences } from './with-references.ts';
import { callerIdOf, withResultFor } from './caller-result.ts';

type Options = RunBody['options'] & { readonly draft?: SentDraft | undefined };
type Kind = InvocationTarget['kind'];

const query = z.object({
  dryRun: z
    .enum(['true', 'false', 'hold'])
    .optional()
    .describe(
      'Nothing is committed or flushed, and only safe requests are sent. `hold` means `true`.',
    ),
});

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

function httpAnswerOf(
  submitted: Requested,
  isAsync: boolean,
  forCaller: (run: RunRecord) => RunRecord,
): HttpAnswer {
  if (!submitted.ok) return refuseFailure(submitted.failure);
  if (submitted.value.status === 'joined')
    return joinedAnswerOf(forCaller(submitted.value.run), isAsync);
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
  context: ServerContext,
  input: EndpointInput,
  kind: Kind,
  body: RunBody,
): HttpAnswer | Promise<HttpAnswer> {
  const name = input.param('name');
  // An idempotency key must not answer a real request with the result of a dry run.
  const path = `/api/v1/${kind}s/${name}${body.isDryRun === true ? '?dryRun=hold' : ''}`;
  const identity = requestIdentityOf(input, path);
  if (!identity.ok) return refuseFailure(identity.failure);
  const isAsync = hasPreference(input.header('prefer'), 'respond-async');
  const caller: RunCaller = {
    identity: identity.value,
    isAsync,
    actor: actorOf(input.caller),
    id: callerIdOf(input.caller),
    traceparent: traceparentOf(input.header('traceparent')),
    onClose: input.onClose,
    onRun: input.onRun,
    traces: body.isDryRun === true ? pastTracesOf(context) : undefined,
  };
  return requestRun(context, { kind, name }, body, caller).then((requested) =>
    httpAnswerOf(requested, isAsync, (run) => withResultFor(context, run, input.caller)),
  );
}

const pastTracesOf = (context: ServerContext): RunCaller['traces'] => ({
  familyOf: (run) => loadFamily(context, run, false),
  response: (segment, request) => context.history.response(segment, request),
});

const HOLD_ALONE: Failure = {
  type: 'invalid-request',
  detail: '"hold" needs ?dryRun=true. Without that, the run would send its requests.',
};

/** The way of a request with a draft or `dryRun`, which the hot path is spared. */
async function invokeTrial(
  context: ServerContext,
  input: EndpointInput,
  kind: Kind,
  options: Options,
): Promise<HttpAnswer> {
  const parsed = parseQuery(query, input.rawQuery);
  if (!parsed.ok) return refuse(parsed.problem);
  const isDryRun = (parsed.query.dryRun ?? 'false') !== 'false';
  if (options.hold !== undefined && !isDryRun) return refuseFailure(HOLD_ALONE);
  const drafted = options.draft && (await bindDraft(context, input, options.draft));
  if (drafted !== undefined && 'kind' in drafted) return drafted;
  return invoke(context, input, kind, { raw: input.rawBody, options, drafted, isDryRun });
}

/** With these fields a caller runs its own code, writes a key of its choice, or makes results up. */
function checkFields({ caller }: EndpointInput, options: Options): HttpAnswer | undefined {
  if (caller.tokenRole === undefined) return undefined;
  const field = (['draft', 'store', 'mockResults', 'hold'] as const).find(
    (one) => options[one] !== undefined,
  );
  const refusal = field && checkTokenRole(caller, 'deploy', `A call with "${field}"`);
  return refusal && refuse(refusal);
}

const handlerOf =
  (context: ServerContext, kind: Kind) =>
  (input: EndpointInput, options: Options): HttpAnswer | Promise<HttpAnswer> => {
    const refusal = checkFields(input, options);
    if (refusal !== undefined) return refusal;
    const raw = withReferences(kind, input.rawBody);
    if (!raw.ok) return refuseFailure(raw.failure);
    const { rawQuery } = input;
    const namesDryRun = typeof rawQuery === 'object' && rawQuery !== null && 'dryRun' in rawQuery;
    return namesDryRun || (options.draft ?? options.hold) !== undefined
      ? invokeTrial(context, { ...input, rawBody: raw.value }, kind, options)
      : invoke(context, input, kind, { raw: raw.value, options });
  };

const checkBeforeReading =
  ({ invocations }: ServerContext, kind: InvocationTarget['kind']): Endpoint['refusalOf'] =>
  (request) => {
    if (hasPreference(request.headers['prefer']?.toString(), 'respond-async')) return undefined;
    const name = paramOf(request, 'name');
    const failure = invocations.checkBeforeReading(
      kind === 'dag' ? { dag: name } : { function: name },
      request.headers['idempotency-key'] === undefined,
    );
    return failure && problemOf(failure);
  };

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
  200: { description: 'It succeeded.' },
  202: {
    description: 'The run is in progress (with `Prefer: respond-async`), or it is suspended.',
    schema: invocationAccepted,
  },
};

const description =
  'A parameter in `references` gets the value of that key before the function runs. The ' +
  'definitions in `draft` take the place of the published ones for this run alone. A call ' +
  'may take ten minutes, but clients give up earlier (`fetch` of Node after 300 s): send ' +
  'long calls with `Prefer: respond-async` and poll their `Location`. The answer then comes ' +
  'as soon as the request is durably accepted: it runs and takes effect once, even if the ' +
  'server is killed and started again. If there is no capacity, the run is queued; if too ' +
  'many are queued, the answer is 503. With `Idempotency-Key` the same request, sent again ' +
  'within 24 hours, runs once and gets the same answer, even a failure, unless that was a ' +
  '503; a replayed result has the header `idempotent-replayed: true`.';

const headers = [
  { name: 'Prefer', description: '`respond-async`: answer 202 before the run has ended.' },
  idempotencyHeader,
  traceparentHeader,
];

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
    (search !== '' && (new URLSearchParams(search).get('dryRun') ?? 'false') !== 'false') ||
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
  const target = { kind: 'dag', name: input.param('name') } as const;
  const raw = withReferences('dag', input.rawBody);
  if (!raw.ok) return refuseFailure(raw.failure);
  const bound = await bindRun(context, target, { raw: raw.value, options, drafted });
  if (!bound.ok) return refuseFailure(bound.failure);
  assert(!('newest' in bound.value), 'runs that start together retry nothing');
  const isSynchronous = !context.catalog.mayWait(bound.value.target, drafted?.definitions);
  const startedWith = Array.from({ length: count }, () => context.invocations.newId(isSynchronous));
  const caller = callerIdOf(input.caller);
  const request = succeed({ ...bound.value, caller, sharesTurn: true, startedWith });
  const submitted = await Promise.all(
    startedWith.map(async (id) => {
      const submission = await context.invocations.submit(request, undefined, false, { id });
      // The others would wait for a refused run, with their locks and within their timeout.
      if (!submission.ok) context.cluster.gateway.abandon(id);
      return submission;
    }),
  );
  const invocations = submitted.flatMap((submission) =>
    submission.ok
      ? ('answer' in submission.value ? submission.value.answer : submission.value).invocation
      : [],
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
      ...invokeDagRoute,
      tokenNeeds: 'operate',
      ...placeOf(context, 'dag'),
      tag: 'Invocations',
      summary: 'Run a DAG',
      description,
      headers,
      query,
      migrate: migrateInvocation,
      valuePath: ['arguments', '*', '*'],
      answers,
      problems: [
        ...dagProblems,
        'invocation-not-found',
        'result-not-kept',
        'already-handled',
        'retry-does-not-fit',
      ],
      refusalOf: checkBeforeReading(context, 'dag'),
      handle: handlerOf(context, 'dag'),
    }),
    bodyEndpoint({
      ...invokeConcurrentlyRoute,
      tokenNeeds: 'operate',
      tag: 'Invocations',
      summary: 'Start several runs of a DAG at the same moment',
      description:
        'They are real runs with the same arguments. None commits before the others have ' +
        'done their work. The answer comes when every run has ended or is waiting.',
      migrate: migrateInvocation,
      valuePath: ['arguments', '*', '*'],
      answers: {
        200: { description: 'The runs that have started.' },
      },
      problems: dagProblems,
      handle: (input, body) => checkFields(input, body) ?? invokeTogether(context, input, body),
    }),
    bodyEndpoint({
      ...invokeFunctionRoute,
      tokenNeeds: 'operate',
      ...placeOf(context, 'function'),
      tag: 'Invocations',
      summary: 'Run a function',
      description,
      headers,
      query,
      migrate: migrateInvocation,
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
      refusalOf: checkBeforeReading(context, 'function'),
      handle: handlerOf(context, 'function'),
    }),
  ];
}
