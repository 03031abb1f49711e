/**
 * Turns `rerun` into the outcomes that a new run is given. It is pure: the history supplies the earlier run.
 */
import type { EventRecord, Rerun } from '@stormglass/contract';
import {
  type Dag,
  fail,
  type Failure,
  isNestedPath,
  isProblemType,
  maskCredentials,
  maskSealed,
  type NodeId,
  nodePathOf,
  type Result,
  succeed,
  takenEdges,
  withAllBehind,
} from '@stormglass/core';
import {
  type Given,
  type GivenOutcomes,
  isSafeRequest,
  joinKeyedRequests,
  maskKeyedRequests,
  parseKeptGiven,
  UNKNOWN_KEYED_REQUESTS,
  withDryRunRequests,
  withSegmentRequests,
} from '@stormglass/runtime';
import * as z from 'zod';
import { jsonOrNothing, neverRunsAgain } from '../effects/traced-run.ts';
import type { PastRun } from '../protocol/run-topics.ts';
import { hasRunFailed, NOT_KEPT, type RunRecord, nominalStartOf } from '../protocol/run-record.ts';
import { mapGiven } from '../runs/waiting-record.ts';
import { maskOfArguments } from '../protocol/shown-records.ts';

type DagShape = Pick<Dag, 'nodes' | 'edges'>;

const errorFlags = z.object({
  hasCommitted: z.boolean().optional(),
  cancellationPending: z.boolean().optional(),
});

const MARKS = { isNew: true, isMock: true } as const;
const SKIPPED = { status: 'skipped', ...MARKS } as const;

export const mocked = (value: string | undefined): Given => ({
  status: 'returned',
  value,
  ...MARKS,
});

/**
 * Whether a result is complete. A truncated number would still parse, but no number is as long as a preview.
 */
function isWhole(text: string): boolean {
  try {
    JSON.parse(text);
    return text !== NOT_KEPT;
  } catch {
    return false;
  }
}

function pastOf({
  status,
  result,
  error,
  node,
  timedOut,
}: Extract<EventRecord, { kind: 'function.finished' }>): Given | undefined {
  if (status === 'succeeded')
    return { status: 'returned', value: result, ...(timedOut && { isTimedOut: true }) };
  if (error === undefined || !isProblemType(error.type)) return undefined;
  const { type, name, message, code, stack = '' } = error;
  return {
    status: 'failed',
    failure: { type, detail: message, node, error: { name, message, stack, code } },
  };
}

/** The nodes that have sent an unsafe request. */
const sendersIn = (events: readonly EventRecord[]): string[] => [
  ...new Set(
    events.flatMap((event) =>
      event.kind === 'fetch.finished' &&
      !isSafeRequest(event) &&
      event.notSent === undefined &&
      event.node !== undefined
        ? nodePathOf(event.node)
        : [],
    ),
  ),
];

/**
 * Adds to a retry the outcomes that the previous run committed, because the retry has no events for those
 * nodes.
 */
export function withCommittedBefore(retry: PastRun, before: PastRun): PastRun {
  const isTaken = (node: NodeId): boolean =>
    !retry.outcomes.has(node) && before.given?.has(node) !== false;
  return {
    ...retry,
    outcomes: new Map([
      ...[...before.outcomes].filter(([node]) => isTaken(node)),
      ...retry.outcomes,
    ]),
    cut: [...retry.cut, ...before.cut.filter(isTaken)],
  };
}

/**
 * Rebuilds the request log from the trace, for a run that kept none because its handler got the `requests`
 * port only later.
 */
function requestLogOf(
  run: RunRecord,
  events: readonly EventRecord[],
  before?: string,
): string | undefined {
  const isCut = (event: EventRecord): boolean =>
    event.kind === 'events.omitted' && (event.requests ?? 0) + (event.calls ?? 0) > 0;
  if (events.some(isCut)) return undefined;
  const committed = events.findLast((event) => event.kind === 'invocation.suspended');
  const isFinal = neverRunsAgain(run, events);
  const bySegment = Map.groupBy(
    events,
    (event) => ('segment' in event ? event.segment : undefined) ?? 1,
  );
  let log = before;
  for (const [segment, own] of bySegment) {
    const sent = own
      .filter((one) => one.kind === 'fetch.finished')
      .filter((one) => !isSafeRequest(one) && one.notSent === undefined);
    // Deduplicate, because each attempt that reuses a recorded response reports the request again.
    const requests = Array.from(
      new Map(sent.map((one, at) => [one.request ?? -1 - at, one])).values(),
      ({
        node = '',
        method,
        url,
        idempotencyKey: key = '',
        status,
        error = 'unanswered',
        delivery = 'unknown',
      }) => ({
        ...{ node, method, url, key, delivery },
        outcome: status ?? error,
      }),
    );
    const senders = new Set(requests.map(({ node }) => node));
    const results = own
      .filter((one) => one.kind === 'function.finished')
      .flatMap(({ node = '', result = '' }): [string, string][] =>
        senders.has(node) && isWhole(result) ? [[node, result]] : [],
      );
    const isCommitted = isFinal || (committed !== undefined && segment <= (committed.segment ?? 1));
    log = withSegmentRequests(log, { requests, results }, { invocation: run.id, isCommitted });
  }
  return log;
}

/**
 * Adds to a failed run the request that a dry run sent with its idempotency keys, so that its retry and its
 * handler know about that request.
 * @param events the dry run's events, with the node paths of the failed run
 */
export function withSentBy(
  past: PastRun,
  dryRun: RunRecord,
  events: readonly EventRecord[],
): PastRun {
  const { senders = [], requestLog, keyedRequests } = past;
  const { keyedRequests: own } =
    events.findLast((event) => event.kind === 'invocation.finished') ?? {};
  // A retry starts with the previous run's log, which may already include this dry run.
  const isToAdd = requestLog?.includes(`"invocation":"${dryRun.id}"`) === false;
  return {
    ...past,
    senders: [...new Set([...senders, ...sendersIn(events)])],
    requestLog: isToAdd ? requestLogOf(dryRun, events, requestLog) : requestLog,
    keyedRequests:
      own === undefined ? keyedRequests : withDryRunRequests(keyedRequests, dryRun.id, own),
  };
}

/**
 * The run's keyed requests. They may be unknown: its last event may lack them, and a trace can be disabled or
 * lost.
 */
function keyedRequestsOf(
  { attempts }: RunRecord,
  events: readonly EventRecord[],
): string | undefined {
  const ends = events.filter((event) => event.kind === 'invocation.finished');
  const end = ends.at(-1);
  if (end === undefined) return attempts > 0 ? UNKNOWN_KEYED_REQUESTS : undefined;
  // Merge all end events. A new controller may report the end again, without the requests whose intents were
  // still in flight.
  const texts = ends.flatMap((other) =>
    other.segment === end.segment ? (other.keyedRequests ?? []) : [],
  );
  if (texts.length > 0) return texts.reduce((all, text) => joinKeyedRequests(all, text));
  const last = events.filter(
    (event) => event.kind === 'fetch.finished' && event.segment === end.segment,
  );
  return sendersIn(last).length > 0 ? UNKNOWN_KEYED_REQUESTS : undefined;
}

/** Only the last attempt of each segment counts. */
export function pastRunOf(run: RunRecord, events: readonly EventRecord[]): PastRun {
  const attempts = new Map<number | undefined, number>();
  for (const event of events)
    if (event.kind === 'invocation.started') attempts.set(event.segment, event.attempt);
  const outcomes = new Map<NodeId, Given>();
  for (const event of events) {
    if (event.kind !== 'function.finished' && event.kind !== 'function.skipped') continue;
    const { node = '', segment, attempt } = event;
    if (isNestedPath(node) || attempt !== (attempts.get(segment) ?? attempt)) continue;
    const past = event.kind === 'function.skipped' ? SKIPPED : pastOf(event);
    if (past !== undefined) outcomes.set(node, past);
  }
  const cut = [...outcomes].flatMap(([node, outcome]) =>
    outcome.status === 'returned' && !isWhole(outcome.value ?? 'null') ? node : [],
  );
  const end = events.findLast((event) => event.kind === 'invocation.finished');
  const { status, consistency, arguments: args, program, related } = run;
  const kept = end && parseKeptGiven(end.given ?? '[]');
  // If a wait's timeout failed the run, drop that outcome, so that a retry waits again.
  const isCause = (path: string, outcome: Given): boolean =>
    end?.error?.type === 'timeout' && end.error.node === path && 'isTimedOut' in outcome;
  const given = kept && new Map([...kept].filter(([path, one]) => !isCause(path, one)));
  return {
    kind: program.kind,
    ...(program.kind === 'function' &&
      run.isAccepted && { function: { id: program.id, name: program.name } }),
    status,
    consistency,
    arguments: args,
    lacksArguments: run.lacksArguments,
    outcomes,
    cut,
    given,
    related,
    supersededAtMs: run.superseded?.atMs,
    nominalStartMs: nominalStartOf(run),
    family: end?.family,
    senders: sendersIn(events),
    requestLog: end && hasRunFailed(run) ? end.requestLog || requestLogOf(run, events) : undefined,
    keyedRequests: hasRunFailed(run) ? keyedRequestsOf(run, events) : undefined,
    isRolledBack: end?.error?.type === 'rolled-back',
    ...(run.outputField === 'error' &&
      errorFlags.safeParse(jsonOrNothing(run.output.join(''))).data),
  };
}

/** For a retry of the published code. */
export const withCredentials = (past: PastRun, unseal: (text: string) => string): PastRun => ({
  ...past,
  arguments: unseal(past.arguments),
  given: past.given && mapGiven(past.given, unseal),
  requestLog: past.requestLog && unseal(past.requestLog),
  keyedRequests: past.keyedRequests && unseal(past.keyedRequests),
});

/**
 * For any other run that takes values from an earlier one.
 * @param isByNode whether its arguments are by node
 */
export function withoutCredentials(past: PastRun, isByNode = past.kind === 'dag'): PastRun {
  const mask = maskOfArguments(past.arguments, isByNode);
  const hide = (text: string): string => mask.inText(maskCredentials(text));
  return {
    ...past,
    arguments: mask.inJson(maskCredentials(past.arguments, { isByNode })),
    outcomes: mapGiven(past.outcomes, hide),
    given: past.given && mapGiven(past.given, hide),
    requestLog: past.requestLog && maskCredentials(past.requestLog),
    keyedRequests: past.keyedRequests && maskKeyedRequests(past.keyedRequests, maskSealed, true),
  };
}

const notKept = (node: NodeId | undefined, what: string): Failure => ({
  type: 'result-not-kept',
  node,
  detail: `The history lacks ${what}. It keeps up to 256 KB for a traced run with "keepResults": true.`,
});

/** @param mocks the mocked nodes, which need no outcome from the earlier run */
export function givenOfRerun(
  { only, from }: Rerun,
  past: PastRun,
  dag: DagShape,
  mocks: GivenOutcomes,
): Result<GivenOutcomes> {
  const named = only ?? from;
  if (named === undefined) return retried(past);
  const unknown = named.find((node) => dag.nodes.every(({ id }) => id !== node));
  if (unknown !== undefined) {
    const detail = `"rerun" names the node ${JSON.stringify(unknown.slice(0, 100))}, which the DAG does not have.`;
    return fail({ type: 'unknown-node', node: unknown, detail });
  }
  const running = only === undefined ? withAllBehind(named, dag) : new Set(only);
  const edgesFrom = Map.groupBy(dag.edges, (edge) => edge.from);
  const given = new Map<NodeId, Given>();
  for (const { id } of dag.nodes.filter((node) => !running.has(node.id) && !mocks.has(node.id))) {
    const edges = edgesFrom.get(id) ?? [];
    const isInput = edges.some(({ to }) => running.has(to));
    const outcome = past.outcomes.get(id);
    const isResult = only === undefined && edges.length === 0 && outcome !== undefined;
    if (!isInput && !isResult) given.set(id, SKIPPED);
    else if (outcome === undefined || outcome.status === 'waiting' || past.cut.includes(id))
      return fail(notKept(id, `the result of ${id}`));
    else if (outcome.status === 'returned') given.set(id, { ...outcome, ...MARKS });
    else {
      // Skip a failed node if no rerun node handles its failure, or that old failure would fail the new run.
      const taken = takenEdges(edges, outcome);
      const isHandled = !taken.ok || taken.value.keys().some(({ to }) => running.has(to));
      given.set(id, outcome.status === 'failed' && isHandled ? { ...outcome, ...MARKS } : SKIPPED);
    }
  }
  return succeed(given);
}

/**
 * The outcomes for a retry. Open waits start over. Skipped nodes are marked so that they appear in the new
 * trace, where they would otherwise look completed.
 */
function retried({ given, status, related, hasCommitted }: PastRun): Result<GivenOutcomes> {
  if (!hasRunFailed({ status })) {
    const detail = `Only a run that has failed can be retried, and this one is "${status}". Name "only" or "from".`;
    return fail({ type: 'invalid-request', detail });
  }
  if (hasCommitted === true) {
    const detail =
      'The run called cloud.commit(), so a retry could repeat committed work. Start a ' +
      'new run.';
    return fail({ type: 'retry-does-not-fit', detail });
  }
  if (related?.handledBy !== undefined) {
    const detail =
      `Its "onFailure" handler already started as the run ${related.handledBy}, which undoes ` +
      'its work. Start a new run.';
    return fail({ type: 'already-handled', detail });
  }
  if (given === undefined)
    return fail(notKept(undefined, 'the outcomes that the failed segment began with'));
  const outcomes = new Map<string, Given>();
  for (const [path, outcome] of given) {
    if (outcome.status === 'skipped' && !isNestedPath(path)) outcomes.set(path, SKIPPED);
    else if (outcome.status !== 'waiting') outcomes.set(path, outcome);
  }
  return succeed(outcomes);
}
