/**
 * Turns `hold` into the settings of a dry run that sends no unsafe request: its mocks, and the keys and
 * recorded responses of an earlier run. Only the controller accepts such a request.
 */
import type { HoldOptions } from '@stormglass/contract';
import { fail, hasMask, movedPath, type Result, segmentIdOf, succeed } from '@stormglass/core';
import {
  type FetchOutcome,
  type Hold,
  isSafeRequest,
  outcomeOfMock,
  parseFamilyKeys,
} from '@stormglass/runtime';
import type { Family, TracedRun } from '../effects/traced-run.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import { parseArchived } from '../responses/kept-responses.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import { shown } from '../service/json-values.ts';
import type { RequestServices } from './request-services.ts';
import { keySourceOf, nominalStartOf } from '../protocol/run-record.ts';
import { withoutCredentials } from '../directory/rerun.ts';

/** The traces and the archived responses of earlier runs, which only a server keeps. */
export interface PastTraces {
  readonly familyOf: (run: RunRecord) => Promise<Family>;
  readonly response: (segment: string, request: string) => Promise<string | undefined>;
}

/**
 * Limits the responses, which travel with the request. A response beyond the limit counts as not recorded.
 */
const RECORDED_LENGTH_MAX = 4 * 2 ** 20;
const RECORDED_MAX = 1_000;

const invalid = (detail: string) => fail({ type: 'invalid-request', detail });

/** By the digest of each unsafe request, the responses of the newest run that has sent it. */
async function recordedIn(
  traces: PastTraces,
  { runs, dryRuns }: Family,
): Promise<Hold['recorded']> {
  const recorded: Hold['recorded'] = new Map();
  let [count, length] = [0, 0];
  for (const { run, events } of [...runs, ...dryRuns].toSorted(
    (a, b) => b.run.ordinal - a.run.ordinal,
  )) {
    const own = new Map<string, FetchOutcome[]>();
    for (const { segment, request } of unsafeRequestsIn(events).slice(0, RECORDED_MAX - count)) {
      count += 1;
      const text = await traces.response(segmentIdOf(run.id, segment), String(request));
      const { digest, ...response } = parseArchived(text) ?? {};
      if (digest === undefined || recorded.has(digest) || hasMask(response.body ?? '')) continue;
      length += text?.length ?? 0;
      if (length <= RECORDED_LENGTH_MAX)
        own.set(digest, [...(own.get(digest) ?? []), outcomeOfMock(response, '')]);
    }
    for (const [digest, outcomes] of own) recorded.set(digest, outcomes);
  }
  return recorded;
}

/** The unsafe requests, each listed once even if several attempts received its response. */
function unsafeRequestsIn(events: TracedRun['events']) {
  const requests = events.flatMap((event) => {
    if (event.kind !== 'fetch.finished' || isSafeRequest(event) || event.notSent !== undefined)
      return [];
    const { segment = 1, request } = event;
    return request === undefined ? [] : [[`${segment} ${request}`, { segment, request }] as const];
  });
  return [...new Map(requests).values()];
}

/** The path of the run's only node, if it has only one. */
function onlyNodeOf({ target }: BoundRequest): string | undefined {
  if (target.kind === 'function') return target.name;
  return target.dag.nodes.length === 1 ? target.dag.nodes[0]?.id : undefined;
}

/** The request fields that give its calls the same idempotency keys as in the earlier run. */
function keysOf(request: BoundRequest, { run, events }: TracedRun, { node, send }: HoldOptions) {
  const end = events.findLast((event) => event.kind === 'invocation.finished');
  const family = parseFamilyKeys(request.family ?? end?.family);
  const own = onlyNodeOf(request);
  const keyNames: typeof family.keyNames =
    node === undefined || own === undefined
      ? family.keyNames
      : [[own, movedPath(node, new Map(family.keyNames))]];
  // A list may have different items, as long as no request is sent with their keys.
  const lists = send === undefined ? [] : family.lists;
  const { firstRun = run.id, keySource } = run.related ?? {};
  return {
    firstRun: keySourceOf(run),
    nominalStartMs: nominalStartOf(run),
    related: { firstRun, ...(keySource !== undefined && { keySource }) },
    family: JSON.stringify({ ...family, lists, keyNames }),
  };
}

export async function bindHold(
  { runs }: RequestServices,
  traces: PastTraces,
  request: BoundRequest,
  options: HoldOptions,
): Promise<Result<BoundRequest>> {
  const { invocation, node, mockResponses = [], send } = options;
  if (send !== undefined && !request.trace)
    return invalid('"hold.send" needs a trace, from which the request is counted.');
  if (node !== undefined && (invocation === undefined || onlyNodeOf(request) === undefined))
    return invalid('"hold.node" needs "hold.invocation", and a function or a DAG of one node.');
  const mocks = mockResponses.map(({ url, method, node: requester, ...response }) => ({
    ...{ url, method, node: requester },
    outcome: outcomeOfMock(response, url),
  }));
  if (invocation === undefined)
    return succeed({ ...request, hold: { mocks, recorded: new Map(), send } });
  const earlier = await runs.find(invocation);
  if (earlier === undefined)
    return fail({
      type: 'invocation-not-found',
      detail: `No invocation ${shown(invocation)} is known here.`,
    });
  const own = await traces.familyOf(earlier);
  // If the earlier run was a dry run, use the family whose keys it borrowed.
  const lender = earlier.isDryRun === true && earlier.related?.firstRun;
  const first = lender ? await runs.find(lender) : undefined;
  const family = first === undefined ? own : await traces.familyOf(first);
  const traced = own.runs.find(({ run }) => run.id === invocation);
  const newest = send === undefined ? undefined : family.runs.at(-1)?.run;
  const past = newest && (await runs.findPast(newest.id));
  return succeed({
    ...request,
    ...(traced && keysOf(request, traced, options)),
    // Set only with `send`, because only the request that is really sent goes through the repeat guard.
    keyedRequests: past ? withoutCredentials(past).keyedRequests : undefined,
    hold: { mocks, recorded: await recordedIn(traces, family), send },
  });
}
