/**
 * `/api/v1/invocations/{id}`: status, trace, effects, waits, program, pinning and cancellation.
 */
import {
  cancelInvocationRoute,
  changeInvocationRoute,
  getEffectsRoute,
  getInvocationRoute,
  getProgramRoute,
  getRecordedRequestRoute,
  getRecordedResponseRoute,
  getTraceRoute,
  getWaitsRoute,
  type invocationPatch,
} from '@stormglass/contract';
import {
  boundReached,
  boundsOf,
  effectsOf,
  hasRunEnded,
  memberOfConcern,
  membersOf,
  parseArchived,
  type RunRecord,
} from '@stormglass/control';
import { segmentIdOf } from '@stormglass/core';
import * as z from 'zod';
import {
  type HttpAnswer,
  jsonText,
  jsonWithList,
  refuse,
  refuseFailure,
} from '../../http/answer.ts';
import {
  bodyEndpoint,
  endpoint,
  type Endpoint,
  type EndpointInput,
  queryEndpoint,
} from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';
import { headOf, missingOfTrace, statusText } from './run-text.ts';
import { runWithContact } from '../../spaces/contact.ts';
import { CANCEL_WAIT_MS_MAX, cancelRunsRoute } from './cancel-runs.ts';
import { invocationListRoute } from './invocation-list.ts';
import { latestInvocationsRoute } from './latest-invocations.ts';
import { moveRunsRoute } from './move-runs.ts';
import { resumeByNameRoute } from './resume-by-name.ts';
import { resumeRoute } from './resume.ts';
import { runGroupRoutes } from './run-groups.ts';
import { loadFamily } from './run-family.ts';
import { loadGraph, loadSources } from './run-program.ts';
import { loadWaits } from './run-waits.ts';
import type { ServerContext } from './server-context.ts';
import { actorOf } from '../../access/sign-ins.ts';
import { loadWrittenSince } from './written-since.ts';
import { withResultFor } from './caller-result.ts';

const tag = 'Invocations';

const WAIT_MS_MAX = 60_000;

const statusQuery = z.object({
  /** Milliseconds to wait for the end. */
  wait: z.coerce.number().int().min(0).max(WAIT_MS_MAX).optional(),
});

const NO_HISTORY = 'This server records no history: HISTORY_MB is 0, or its log says why.';

async function whyUnknown({ history, cluster }: ServerContext): Promise<string> {
  const { bytesMax, forgottenUntil } = await history.status();
  const bounds = boundsOf(cluster);
  if (bytesMax === 0)
    return `${NO_HISTORY} It remembers only the ${bounds?.retainedRuns ?? '10,000'} that ended last.`;
  if (forgottenUntil === undefined) return 'GET /api/v1/invocations lists the runs that are kept.';
  const megabytes = bytesMax / 1024 / 1024;
  const limit = bounds === undefined ? `HISTORY_MB=${megabytes}` : `the ${megabytes} MB of a space`;
  return (
    `The history has dropped the runs up to ${forgottenUntil} to stay within ${limit}, or ` +
    'HISTORY_DAYS if that is set. Pinned runs are dropped last.'
  );
}

export async function withRun(
  context: ServerContext,
  input: Pick<EndpointInput, 'param'> | string,
  then: (run: RunRecord) => HttpAnswer | Promise<HttpAnswer>,
): Promise<HttpAnswer> {
  const id = typeof input === 'string' ? input : input.param('id');
  await context.runs.whenDelivered(id);
  const run = await context.runs.find(id);
  if (run !== undefined) return then(runWithContact(run, () => context.signIns.ownerName()));
  const detail = `No invocation ${id} is known here. ${await whyUnknown(context)}`;
  return refuse(problemFor('invocation-not-found', detail, { invocation: id }));
}

/** Answers with the status once the invocation ends, the delay passes or the client disconnects. */
async function statusAfter(
  context: ServerContext,
  input: EndpointInput,
  delayMs: number,
  isForCaller = false,
): Promise<HttpAnswer> {
  if (delayMs > 0) {
    await context.runs.whenDelivered(input.param('id'));
    const { promise, resolve } = Promise.withResolvers<void>();
    const onEnd = context.runs.onEnd(input.param('id'), resolve);
    const cancels = [onEnd, context.after(delayMs, resolve), input.onClose(resolve)];
    await promise;
    for (const cancel of cancels) cancel();
  }
  return withRun(context, input, async (found) => {
    const run = isForCaller ? withResultFor(context, found, input.caller) : found;
    const actors = await context.runs.actors.of(run);
    return jsonText(200, await statusText(context.catalog, run, Infinity, actors));
  });
}

function traceRoute(context: ServerContext): Endpoint {
  const { catalog, cluster, runs } = context;
  return queryEndpoint({
    ...getTraceRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'Every event of an invocation, in causal order',
    description:
      '`with=keys` adds what other runs wrote to its keys, the pushes, and what each place held before.',
    query: z.object({ with: z.literal('keys').optional() }),
    isCompressed: true,
    answers: { 200: { description: 'The trace.' } },
    problems: ['invocation-not-found'],
    handle: (input, query) =>
      withRun(context, input, async (run) => {
        await context.noteRuns.signals.whenDeliveredFrom(run.id);
        const { events, kinds, epochMs, ...ofKeys } = await runs.trace(run, query.with === 'keys');
        const { nodes, edges } = await loadGraph(catalog, run);
        const isOfThisStart = (epochMs ?? 0) >= cluster.startedAtMs;
        // A retry has no events of the nodes that its earlier run has ended.
        const hasGiven = events.some((piece) => piece.includes('"given":true'));
        const head = JSON.stringify({
          ...headOf(catalog, run),
          missing: missingOfTrace(run, {
            kinds,
            nodes: hasGiven ? 0 : nodes.length,
            isOfThisStart,
          }),
          clusterStartedAt: epochMs === undefined ? undefined : new Date(epochMs).toISOString(),
          nodes,
          edges,
          ...ofKeys,
        });
        return jsonText(200, [`${head.slice(0, -1)},"events":`, ...events, '}']);
      }),
  });
}

const NO_REQUEST =
  'The history does not have this request. It keeps only recent ones, from traced runs, and ' +
  'none with PREVIEWS=off.';

function requestRoute(context: ServerContext): Endpoint {
  return queryEndpoint({
    ...getRecordedRequestRoute,
    tokenNeeds: 'operate',
    tag,
    summary: 'What a `fetch` of an invocation sent',
    description:
      '`request` and `segment` come from the event `fetch.finished`. For a request that a ' +
      'dry run has held, `request` is its `sendAs`.',
    query: z.object({ segment: z.coerce.number().int().min(1).optional() }),
    isForEditors: true,
    isCompressed: true,
    answers: { 200: { description: 'The request.' } },
    problems: ['invocation-not-found', 'not-found'],
    handle: (input, { segment = 1 }) =>
      withRun(context, input, async ({ id }) => {
        const text = await context.history.request(
          segmentIdOf(id, segment),
          input.param('request'),
        );
        return text === undefined
          ? refuse(problemFor('not-found', NO_REQUEST))
          : jsonText(200, [text]);
      }),
  });
}

const NO_RESPONSE =
  'The history does not have this response. It keeps only recent ones, from traced runs, up ' +
  'to 256 KB each.';

function responseRoute(context: ServerContext): Endpoint {
  return queryEndpoint({
    ...getRecordedResponseRoute,
    tokenNeeds: 'operate',
    tag,
    summary: 'What a `fetch` of an invocation received',
    description: '`request` and `segment` come from the event `fetch.finished`.',
    query: z.object({ segment: z.coerce.number().int().min(1).optional() }),
    isForEditors: true,
    isCompressed: true,
    answers: { 200: { description: 'The response, or the error.' } },
    problems: ['invocation-not-found', 'not-found'],
    handle: (input, { segment = 1 }) =>
      withRun(context, input, async ({ id }) => {
        const text = await context.history.response(
          segmentIdOf(id, segment),
          input.param('request'),
        );
        if (text === undefined) return refuse(problemFor('not-found', NO_RESPONSE));
        const { digest, ...response } = parseArchived(text) ?? {};
        return jsonText(200, [digest === undefined ? text : JSON.stringify(response)]);
      }),
  });
}

async function changeRun(
  { catalog, history, runs }: ServerContext,
  run: RunRecord,
  { pinned, dismissed, group }: z.infer<typeof invocationPatch>,
): Promise<HttpAnswer> {
  if (dismissed === true && run.status !== 'failed' && run.concerns === undefined) {
    const detail =
      'Only a run that has failed, or that has "needsPerson", can be dismissed, but this run ' +
      `is "${run.status}".`;
    return refuse(problemFor('invalid-request', detail));
  }
  const own = [
    ...(run.status === 'failed' ? membersOf(run) : []),
    ...(run.concerns ?? []).map((concern) => memberOfConcern(run, concern)),
  ];
  if (group !== undefined && own.every((member) => member.group.id !== group)) {
    const detail =
      'The run has no entry in this "group". Its "group" and its "needsPerson" name the ' +
      'groups that it is in.';
    return refuse(problemFor('invalid-request', detail));
  }
  if (pinned !== undefined) {
    if (!history.isRecording) return refuse(problemFor('invalid-request', NO_HISTORY));
    if (!pinned) await runs.pin(run.id, false);
    else if (!(await runs.pinIfRoom(run.id))) return refuseFailure(boundReached('pins'));
  }
  if (dismissed !== undefined) await runs.dismiss(run, dismissed, group);
  const settled = dismissed === undefined ? run : ((await runs.find(run.id)) ?? run);
  const changed = { ...settled, isPinned: pinned ?? run.isPinned };
  return jsonText(200, await statusText(catalog, changed, Infinity, await runs.actors.of(run)));
}

export function invocationRoutes(context: ServerContext): readonly Endpoint[] {
  const { catalog, runs, cluster } = context;
  const isHarmless = (host: string): boolean =>
    cluster.client.outbound.isHarmless(cluster.space, host);
  return [
    invocationListRoute(context),
    latestInvocationsRoute(context),
    ...runGroupRoutes(context),
    cancelRunsRoute(context),
    moveRunsRoute(context),
    queryEndpoint({
      ...getInvocationRoute,
      tokenNeeds: 'read',
      tag,
      summary: 'One invocation; `wait` is a long poll for its end',
      description:
        'With `wait`, the caller who has started an accepted run gets its result unmasked.',
      query: statusQuery,
      answers: {
        200: { description: "The invocation's current state." },
      },
      problems: ['invocation-not-found'],
      handle: (input, { wait }) => statusAfter(context, input, wait ?? 0, wait !== undefined),
    }),
    traceRoute(context),
    requestRoute(context),
    responseRoute(context),
    resumeRoute(context, (input, then) => withRun(context, input, then)),
    resumeByNameRoute(context),
    endpoint({
      ...getEffectsRoute,
      tokenNeeds: 'read',
      tag,
      summary:
        'The writes that an invocation has committed and dropped, and the requests that it has sent',
      description:
        'Requests are counted over all attempts and retries. If `unknown` gives a reason, an ' +
        'empty list does not mean that nothing happened.',
      isCompressed: true,
      answers: { 200: { description: 'The writes and requests, as far as the traces show them.' } },
      problems: ['invocation-not-found'],
      handle: (input) =>
        withRun(context, input, async (run) => {
          const family = await loadFamily(context, run, true);
          const { events = [] } = family.runs.find((one) => one.run.id === run.id) ?? {};
          const writtenSince = await loadWrittenSince(context, run, events);
          const effects = { ...effectsOf(run.id, family, isHarmless), writtenSince };
          return jsonText(200, JSON.stringify(effects));
        }),
    }),
    endpoint({
      ...getWaitsRoute,
      tokenNeeds: 'read',
      tag,
      summary: 'The open waits of an invocation with their answers, and how the others have ended',
      answers: { 200: { description: "The invocation's current waits." } },
      problems: ['invocation-not-found'],
      handle: (input) =>
        withRun(context, input, async (run) =>
          jsonText(200, JSON.stringify(await loadWaits(context, run, input.caller))),
        ),
    }),
    endpoint({
      ...getProgramRoute,
      tokenNeeds: 'read',
      tag,
      summary: 'The graph and the sources that an invocation ran',
      isCompressed: true,
      answers: { 200: { description: 'The graph and the sources as they were when it ran.' } },
      problems: ['invocation-not-found'],
      handle: (input) =>
        withRun(context, input, async (run) => {
          const { functions, ...dags } = await loadSources(catalog, run);
          return jsonWithList(200, dags, 'functions', functions);
        }),
    }),
    bodyEndpoint({
      ...changeInvocationRoute,
      tokenNeeds: 'operate',
      tag,
      summary: 'Pin an invocation, so that the history forgets it last, or dismiss it from To do',
      answers: {
        200: { description: "The invocation's state after the change." },
      },
      problems: ['invocation-not-found'],
      handle: (input, patch) => withRun(context, input, (run) => changeRun(context, run, patch)),
    }),
    endpoint({
      ...cancelInvocationRoute,
      tokenNeeds: 'operate',
      tag,
      summary: 'Cancel an invocation',
      description: 'An invocation that has already ended is not changed.',
      answers: {
        200: { description: "The invocation's state after the change." },
      },
      problems: ['invocation-not-found'],
      handle: async (input) => {
        await runs.whenDelivered(input.param('id'));
        const actor = actorOf(input.caller);
        const run = actor === undefined ? undefined : await runs.find(input.param('id'));
        if (run !== undefined && !hasRunEnded(run)) await runs.actors.addCancel([run.id], actor);
        await runs.cancel(input.param('id'));
        return statusAfter(context, input, CANCEL_WAIT_MS_MAX);
      },
    }),
  ];
}
