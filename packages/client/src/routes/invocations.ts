/** Running DAGs and functions, and looking up invocations. */
import {
  cancelInvocationRoute,
  cancelInvocationsRoute,
  type CancellationBody,
  changeInvocationRoute,
  type ConcurrentInvocationsBody,
  type DagInvocationBody,
  type FunctionInvocationBody,
  getEffectsRoute,
  getInvocationRoute,
  getProgramRoute,
  getRecordedRequestRoute,
  getRecordedResponseRoute,
  getTraceRoute,
  getWaitsRoute,
  type HistoryStatus,
  invocationAccepted,
  type InvocationEffects,
  type InvocationPage,
  type InvocationProgram,
  type InvocationResult,
  invocationResult,
  type InvocationStatus,
  type InvocationTrace,
  invocationTrace,
  type InvocationWaits,
  invokeConcurrentlyRoute,
  invokeDagRoute,
  invokeFunctionRoute,
  type LatestInvocation,
  listInvocationsRoute,
  listLatestInvocationsRoute,
  listRunGroupsRoute,
  listRunsOfGroupRoute,
  type MoveBody,
  type MovedInvocations,
  moveInvocationsRoute,
  type Problem,
  type RecordedRequest,
  type RecordedResponse,
  resumeInvocationRoute,
  resumeNamedRoute,
  type RunGroupList,
} from '@stormglass/contract';
import { type Call, call, callWithQuery, pathOf, send, sendTo } from '../http/calls.ts';
import type { ApiResult, Client, IdempotentOptions, RequestOptions } from '../http/client.ts';
import { type PageQuery, queryText } from '../http/query.ts';
import { skippingUnknownEvents } from '../unknown-values.ts';

export interface InvokeOptions extends IdempotentOptions {
  /** The run commits and flushes nothing, and sends only safe requests. `hold` means `true`. */
  readonly dryRun?: boolean | 'hold' | undefined;
}

const dryRunQuery = ({ dryRun }: InvokeOptions = {}) => (dryRun ? { dryRun } : {});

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
  send(
    client,
    { ...invokeDagRoute, answer: invocationResult.or(invocationAccepted.strict()) },
    [name],
    { ...options, body, isLong: true, deduplicated: true },
    dryRunQuery(options),
  );

/** Starts a DAG, and resolves as soon as the server has accepted the invocation. */
export const startDag = (
  client: Client,
  name: string,
  body: DagInvocationBody = {},
  options?: InvokeOptions,
): Promise<ApiResult<{ readonly invocation: string }>> =>
  send(
    client,
    { ...invokeDagRoute, answer: invocationAccepted },
    [name],
    {
      ...options,
      body,
      deduplicated: true,
      headers: { ...options?.headers, prefer: 'respond-async' },
    },
    dryRunQuery(options),
  );

/** Starts several runs of a DAG at the same moment, and resolves when each has ended or waits. */
export const invokeDagConcurrently = (
  client: Client,
  name: string,
  body: ConcurrentInvocationsBody = {},
  options?: RequestOptions,
): Promise<
  ApiResult<{ readonly invocations: readonly string[]; readonly refused?: Problem | undefined }>
> => send(client, invokeConcurrentlyRoute, [name], { ...options, body, isLong: true });

/** Runs a function, and resolves when its writes are committed. */
export const invokeFunction = (
  client: Client,
  name: string,
  body: FunctionInvocationBody = {},
  options?: InvokeOptions,
): Promise<ApiResult<InvocationResult>> =>
  send(
    client,
    invokeFunctionRoute,
    [name],
    { ...options, body, isLong: true, deduplicated: true },
    dryRunQuery(options),
  );

/** Starts a function, and resolves as soon as the server has accepted the invocation. */
export const startFunction = (
  client: Client,
  name: string,
  body: FunctionInvocationBody = {},
  options?: InvokeOptions,
): Promise<ApiResult<{ readonly invocation: string }>> =>
  send(
    client,
    { ...invokeFunctionRoute, answer: invocationAccepted },
    [name],
    {
      ...options,
      body,
      deduplicated: true,
      headers: { ...options?.headers, prefer: 'respond-async' },
    },
    dryRunQuery(options),
  );

/** With `wait` the server waits up to that many milliseconds for the invocation to end. */
export const getInvocation: Call<
  [id: string, query?: { readonly wait?: number }],
  InvocationStatus
> = callWithQuery(getInvocationRoute);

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
export const listInvocations: Call<[query?: InvocationQuery], InvocationPage> =
  callWithQuery(listInvocationsRoute);

/** The newest invocation of each DAG that has one. `dag` takes a comma-separated list of names. */
export const listLatestInvocations: Call<
  [query?: { readonly dag?: string | undefined }],
  { invocations: LatestInvocation[]; history: HistoryStatus }
> = callWithQuery(listLatestInvocationsRoute);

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
  send(
    client,
    { ...getTraceRoute, answer: skippingUnknownEvents(invocationTrace) },
    [id],
    options,
    query,
  );

/** The graph, layout and code as they were when the invocation ran. */
export const getProgram: Call<[id: string], InvocationProgram> = call(getProgramRoute);

/** The committed and dropped writes of a run, and the requests of its family. */
export const getEffects: Call<[id: string], InvocationEffects> = call(getEffectsRoute);

/** A run's open waits with their answers and links, and how the others have ended. */
export const getWaits: Call<[id: string], InvocationWaits> = call(getWaitsRoute);

/**
 * The request of one `fetch` of a run. `request` is that of its event `fetch.finished`, or else its
 * `sendAs`.
 */
export function getRecordedRequest(
  client: Client,
  id: string,
  request: number | string,
  options?: RequestOptions & { readonly segment?: number | undefined },
): Promise<ApiResult<RecordedRequest>> {
  // Unlike a name, a `sendAs` may have slashes.
  const path = getRecordedRequestRoute.path.replace('{request}', encodeURIComponent(request));
  return sendTo(
    client,
    getRecordedRequestRoute,
    pathOf({ path }, [id]) + queryText({ segment: options?.segment }),
    options,
  );
}

/** The outcome of one `fetch` of a run. `request` is the number in its event `fetch.finished`. */
export const getRecordedResponse = (
  client: Client,
  id: string,
  request: number,
  options?: RequestOptions & { readonly segment?: number | undefined },
): Promise<ApiResult<RecordedResponse>> =>
  send(client, getRecordedResponseRoute, [id, request], options, { segment: options?.segment });

/** Ends a wait with this value. Resolves when that is durable. A wait that has not begun keeps it. */
export const resumeInvocation = (
  client: Client,
  id: string,
  node: string,
  value?: unknown,
  options?: IdempotentOptions,
): Promise<ApiResult<{ readonly invocation: string }>> =>
  send(client, resumeInvocationRoute, [id], {
    ...options,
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
  send(client, resumeNamedRoute, [dag], {
    ...options,
    body: { name, node, value },
    deduplicated: true,
  });

export const cancelInvocation: Call<[id: string], InvocationStatus> = call(cancelInvocationRoute);

/** Cancels many runs in one step, so that none of them begins meanwhile. */
export const cancelInvocations: Call<
  [body: CancellationBody],
  { readonly cancelled: readonly string[] }
> = call(cancelInvocationsRoute);

type GroupChoice = {
  /** Leaves out the runs that a handler has taken on, and the calls that were refused. */
  readonly needsPerson?: boolean | undefined;
  /** Adds the runs that have `needsPerson`: those that have succeeded, or all. */
  readonly with?: 'succeeded' | 'concerns' | undefined;
};

/** Moves waiting runs to the newest versions. With `dryRun` it only tells which of them fit. */
export const moveInvocations: Call<[body: MoveBody], MovedInvocations> = call(moveInvocationsRoute);

/** The history keeps pinned invocations when it makes room. */
export const pinInvocation = (
  client: Client,
  id: string,
  pinned: boolean,
  options?: RequestOptions,
): Promise<ApiResult<InvocationStatus>> =>
  send(client, changeInvocationRoute, [id], { ...options, body: { pinned } });

/** Takes a run out of its groups, or puts it back. With `group`, only out of that one. */
export const dismissInvocation = (
  client: Client,
  id: string,
  dismissed: boolean,
  { group, ...options }: RequestOptions & { readonly group?: string | undefined } = {},
): Promise<ApiResult<InvocationStatus>> =>
  send(client, changeInvocationRoute, [id], { ...options, body: { dismissed, group } });

/** The runs that wait with a prompt, or have failed and are neither retried nor dismissed, by cause. */
export const listRunGroups: Call<
  [query?: Pick<InvocationQuery, 'dag' | 'function' | 'limit'> & GroupChoice],
  RunGroupList
> = callWithQuery(listRunGroupsRoute);

/** One page of a group's runs, oldest first. */
export const listRunsOfGroup: Call<
  [group: string, query?: PageQuery & GroupChoice],
  InvocationPage
> = callWithQuery(listRunsOfGroupRoute);
