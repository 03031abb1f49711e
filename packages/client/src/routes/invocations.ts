/** Running DAGs and functions, and looking up invocations. */
import {
  type CancellationBody,
  cancelledInvocations,
  type MoveBody,
  type MovedInvocations,
  movedInvocations,
  concurrentInvocations,
  type ConcurrentInvocationsBody,
  type DagInvocationBody,
  type FunctionInvocationBody,
  type HistoryStatus,
  invocationAccepted,
  invocationEffects,
  type InvocationEffects,
  invocationList,
  type InvocationPage,
  type InvocationProgram,
  invocationProgram,
  type InvocationResult,
  invocationResult,
  type InvocationStatus,
  invocationStatus,
  type InvocationTrace,
  invocationTrace,
  invocationWaits,
  type InvocationWaits,
  type LatestInvocation,
  latestInvocations,
  type Problem,
  type RecordedRequest,
  recordedRequest,
  type RecordedResponse,
  recordedResponse,
  type RunGroupList,
  runGroupList,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  type IdempotentOptions,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';
import { type PageQuery, queryText } from '../http/query.ts';
import { skippingUnknownEvents } from '../unknown-values.ts';

const path = (id: string) => `/api/v1/invocations/${segmentOf(id)}`;

export interface InvokeOptions extends IdempotentOptions {
  /** The run commits and flushes nothing, and sends only safe requests. `hold` means `true`. */
  readonly dryRun?: boolean | 'hold' | undefined;
}

const invokePath = (collection: 'dags' | 'functions', name: string, options?: InvokeOptions) =>
  `/api/v1/${collection}/${segmentOf(name)}/invocations${options?.dryRun ? `?dryRun=${options.dryRun}` : ''}`;

/** Runs a DAG, and resolves at its end, even if it is suspended on the way. */
export async function invokeDag(
  client: Client,
  name: string,
  body: DagInvocationBody = {},
  options?: InvokeOptions,
): Promise<ApiResult<InvocationResult>> {
  const first = await invokeDagUntilWait(client, name, body, options);
  if (!first.ok) return first;
  if ('session' in first.value) return { ok: true, value: first.value };
  for (;;) {
    const { signal } = options ?? {};
    const found = await getInvocation(
      client,
      first.value.invocation,
      { wait: POLL_MS },
      { signal },
    );
    if (!found.ok) return found;
    const { invocation, status, error, result, results, consistency, attempts } = found.value;
    const { durationMs = 0, session = '' } = found.value;
    if (error !== undefined) return { ok: false, problem: error };
    if (status !== 'succeeded') continue;
    const value = { invocation, result, results, consistency, durationMs, attempts, session };
    return { ok: true, value };
  }
}

const POLL_MS = 30_000;

/** Runs a DAG, and resolves at its end or its first checkpoint. A suspended run's answer has only its id. */
export const invokeDagUntilWait = (
  client: Client,
  name: string,
  body: DagInvocationBody = {},
  options?: InvokeOptions,
): Promise<ApiResult<InvocationResult | { readonly invocation: string }>> =>
  client.request('POST', invokePath('dags', name, options), {
    ...options,
    schema: invocationResult.or(invocationAccepted.strict()),
    body,
    isLong: true,
    deduplicated: true,
  });

/** Starts a DAG, and resolves as soon as the server has accepted the invocation. */
export const startDag = (
  client: Client,
  name: string,
  body: DagInvocationBody = {},
  options?: InvokeOptions,
): Promise<ApiResult<{ readonly invocation: string }>> =>
  client.request('POST', invokePath('dags', name, options), {
    ...options,
    schema: invocationAccepted,
    body,
    deduplicated: true,
    headers: { ...options?.headers, prefer: 'respond-async' },
  });

/** Starts several runs of a DAG at the same moment, and resolves when each has ended or waits. */
export const invokeDagConcurrently = (
  client: Client,
  name: string,
  body: ConcurrentInvocationsBody = {},
  options?: RequestOptions,
): Promise<
  ApiResult<{ readonly invocations: readonly string[]; readonly refused?: Problem | undefined }>
> =>
  client.request('POST', `/api/v1/dags/${segmentOf(name)}/concurrent-invocations`, {
    ...options,
    schema: concurrentInvocations,
    body,
    isLong: true,
  });

/** Runs a function, and resolves when its writes are committed. */
export const invokeFunction = (
  client: Client,
  name: string,
  body: FunctionInvocationBody = {},
  options?: InvokeOptions,
): Promise<ApiResult<InvocationResult>> =>
  client.request('POST', invokePath('functions', name, options), {
    ...options,
    schema: invocationResult,
    body,
    isLong: true,
    deduplicated: true,
  });

/** Starts a function, and resolves as soon as the server has accepted the invocation. */
export const startFunction = (
  client: Client,
  name: string,
  body: FunctionInvocationBody = {},
  options?: InvokeOptions,
): Promise<ApiResult<{ readonly invocation: string }>> =>
  client.request('POST', invokePath('functions', name, options), {
    ...options,
    schema: invocationAccepted,
    body,
    deduplicated: true,
    headers: { ...options?.headers, prefer: 'respond-async' },
  });

/** With `wait` the server waits up to that many milliseconds for the invocation to end. */
export const getInvocation = (
  client: Client,
  id: string,
  query: { readonly wait?: number } = {},
  options?: RequestOptions,
): Promise<ApiResult<InvocationStatus>> =>
  client.request('GET', path(id) + queryText(query), { ...options, schema: invocationStatus });

type TextFilter =
  | 'dag'
  | 'function'
  | 'calls'
  | 'status'
  | 'consistency'
  | 'trigger'
  | 'worker'
  | 'from'
  | 'to'
  | 'name'
  | 'argument'
  | 'result'
  | 'read'
  | 'wrote'
  | 'node'
  | 'nodeHad';

type Extra = 'marks' | 'summary' | 'total';

/** `status`, `consistency`, `worker` and `version` take comma-separated lists; `from` and `to` ISO 8601. */
export type InvocationQuery = PageQuery & { readonly [Name in TextFilter]?: string | undefined } & {
  readonly [Name in 'version' | 'minMs' | 'maxMs' | 'minWorkMs' | 'nodeMinMs']?:
    | number
    | string
    | undefined;
} & {
  readonly [
    Name in
      | 'trials'
      | 'pinned'
      | 'retried'
      | 'dismissed'
      | 'restarted'
      | 'wholeName'
      | 'wholeNumber'
  ]?: boolean | undefined;
} & {
  readonly [
    Name in 'stale' | 'siblings' | 'lost-update' | 'write-skew' | 'read-skew' | 'repeated-request'
  ]?: true | undefined;
} & { readonly with?: Extra | `${Extra},${Extra}` | 'marks,summary,total' | undefined };

/** One page, newest first. */
export const listInvocations = (
  client: Client,
  query: InvocationQuery = {},
  options?: RequestOptions,
): Promise<ApiResult<InvocationPage>> =>
  client.request('GET', `/api/v1/invocations${queryText(query)}`, {
    ...options,
    schema: invocationList,
  });

/** The newest invocation of each DAG that has one. `dag` takes a comma-separated list of names. */
export const listLatestInvocations = (
  client: Client,
  query: { readonly dag?: string | undefined } = {},
  options?: RequestOptions,
): Promise<ApiResult<{ invocations: LatestInvocation[]; history: HistoryStatus }>> =>
  client.request('GET', `/api/v1/invocations/latest${queryText(query)}`, {
    ...options,
    schema: latestInvocations,
  });

/**
 * The invocation's events. `with: 'keys'` adds what other invocations did to the same keys. Events
 * that this client does not know are left out.
 */
export const getTrace = (
  client: Client,
  id: string,
  query: { readonly with?: 'keys' } = {},
  options?: RequestOptions,
): Promise<ApiResult<InvocationTrace>> =>
  client.request('GET', `${path(id)}/trace${queryText(query)}`, {
    ...options,
    schema: skippingUnknownEvents(invocationTrace),
  });

/** The graph, layout and code as they were when the invocation ran. */
export const getProgram = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<InvocationProgram>> =>
  client.request('GET', `${path(id)}/program`, { ...options, schema: invocationProgram });

/** The committed and dropped writes of a run, and the requests of its family. */
export const getEffects = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<InvocationEffects>> =>
  client.request('GET', `${path(id)}/effects`, { ...options, schema: invocationEffects });

/** A run's open waits with their answers and links, and how the others have ended. */
export const getWaits = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<InvocationWaits>> =>
  client.request('GET', `${path(id)}/waits`, { ...options, schema: invocationWaits });

/**
 * The request of one `fetch` of a run. `request` is that of its event `fetch.finished`, or else its
 * `sendAs`.
 */
export const getRecordedRequest = (
  client: Client,
  id: string,
  request: number | string,
  options?: RequestOptions & { readonly segment?: number | undefined },
): Promise<ApiResult<RecordedRequest>> =>
  client.request(
    'GET',
    `${path(id)}/requests/${encodeURIComponent(request)}${queryText({ segment: options?.segment })}`,
    { ...options, schema: recordedRequest },
  );

/** The outcome of one `fetch` of a run. `request` is the number in its event `fetch.finished`. */
export const getRecordedResponse = (
  client: Client,
  id: string,
  request: number,
  options?: RequestOptions & { readonly segment?: number | undefined },
): Promise<ApiResult<RecordedResponse>> =>
  client.request(
    'GET',
    `${path(id)}/responses/${request}${queryText({ segment: options?.segment })}`,
    {
      ...options,
      schema: recordedResponse,
    },
  );

/** Ends a wait with this value. Resolves when that is durable. A wait that has not begun keeps it. */
export const resumeInvocation = (
  client: Client,
  id: string,
  node: string,
  value?: unknown,
  options?: IdempotentOptions,
): Promise<ApiResult<{ readonly invocation: string }>> =>
  client.request('POST', `${path(id)}/resume`, {
    ...options,
    schema: invocationAccepted,
    body: { node, value },
    deduplicated: true,
  });

/** Like {@link resumeInvocation}, for the one run of the DAG that has this name and has not ended. */
export const resumeByName = (
  client: Client,
  { dag, name }: { readonly dag: string; readonly name: string | number },
  node: string,
  value?: unknown,
  options?: IdempotentOptions,
): Promise<ApiResult<{ readonly invocation: string }>> =>
  client.request('POST', `/api/v1/dags/${encodeURIComponent(dag)}/resume`, {
    ...options,
    schema: invocationAccepted,
    body: { name, node, value },
    deduplicated: true,
  });

export const cancelInvocation = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<InvocationStatus>> =>
  client.request('DELETE', path(id), { ...options, schema: invocationStatus });

/** Cancels many runs in one step, so that none of them begins meanwhile. */
export const cancelInvocations = (
  client: Client,
  body: CancellationBody,
  options?: RequestOptions,
): Promise<ApiResult<{ readonly cancelled: readonly string[] }>> =>
  client.request('POST', '/api/v1/invocations/cancel', {
    ...options,
    schema: cancelledInvocations,
    body,
  });

type GroupChoice = {
  /** Leaves out the runs that a handler has taken on, and the calls that were refused. */
  readonly needsPerson?: boolean | undefined;
  /** Adds the runs that have `needsPerson`: those that have succeeded, or all. */
  readonly with?: 'succeeded' | 'concerns' | undefined;
};

/** Moves waiting runs to the newest versions. With `dryRun` it only tells which of them fit. */
export const moveInvocations = (
  client: Client,
  body: MoveBody,
  options?: RequestOptions,
): Promise<ApiResult<MovedInvocations>> =>
  client.request('POST', '/api/v1/invocations/move', {
    ...options,
    schema: movedInvocations,
    body,
  });

/** The history keeps pinned invocations when it makes room. */
export const pinInvocation = (
  client: Client,
  id: string,
  pinned: boolean,
  options?: RequestOptions,
): Promise<ApiResult<InvocationStatus>> =>
  client.request('PATCH', path(id), { ...options, schema: invocationStatus, body: { pinned } });

/** Takes a run out of its groups, or puts it back. With `group`, only out of that one. */
export const dismissInvocation = (
  client: Client,
  id: string,
  dismissed: boolean,
  { group, ...options }: RequestOptions & { readonly group?: string | undefined } = {},
): Promise<ApiResult<InvocationStatus>> =>
  client.request('PATCH', path(id), {
    ...options,
    schema: invocationStatus,
    body: { dismissed, group },
  });

/** The runs that wait with a prompt, or have failed and are neither retried nor dismissed, by cause. */
export const listRunGroups = (
  client: Client,
  query: Pick<InvocationQuery, 'dag' | 'function' | 'limit'> & GroupChoice = {},
  options?: RequestOptions,
): Promise<ApiResult<RunGroupList>> =>
  client.request('GET', `/api/v1/invocations/groups${queryText(query)}`, {
    ...options,
    schema: runGroupList,
  });

/** One page of a group's runs, oldest first. */
export const listRunsOfGroup = (
  client: Client,
  group: string,
  query: PageQuery & GroupChoice = {},
  options?: RequestOptions,
): Promise<ApiResult<InvocationPage>> =>
  client.request('GET', `/api/v1/invocations/groups/${segmentOf(group)}${queryText(query)}`, {
    ...options,
    schema: invocationList,
  });
