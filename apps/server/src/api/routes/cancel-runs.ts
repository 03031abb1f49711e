/**
 * `POST /api/v1/invocations/cancel`: cancels many runs in one step.
 */
import { cancelInvocationsRoute, type cancellationBody } from '@stormglass/contract';
import {
  hasRunEnded,
  isUnsettled,
  notFound,
  type RunFilter,
  type RunRecord,
} from '@stormglass/control';
import { fail, type InvocationId, type Result, succeed } from '@stormglass/core';
import type * as z from 'zod';
import { json, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../../http/endpoint.ts';
import { targetFilters } from './invocation-list.ts';
import type { ServerContext } from './server-context.ts';
import { actorOf } from '../../access/sign-ins.ts';

/** How long a cancellation waits for the invocation to end, so that the answer shows it ended. */
export const CANCEL_WAIT_MS_MAX = 2_000;
const FOUND_AT_ONCE_MAX = 200;

async function findAll(
  { runs }: ServerContext,
  ids: readonly InvocationId[],
): Promise<readonly (RunRecord | undefined)[]> {
  const found: (RunRecord | undefined)[] = [];
  for (let at = 0; at < ids.length; at += FOUND_AT_ONCE_MAX)
    found.push(
      ...(await Promise.all(ids.slice(at, at + FOUND_AT_ONCE_MAX).map((id) => runs.find(id)))),
    );
  return found;
}

async function namedRuns(context: ServerContext, ids: readonly InvocationId[]) {
  const found = await findAll(context, ids);
  const unknown = ids.filter((_id, at) => found[at] === undefined);
  const awaited = unknown.slice(0, FOUND_AT_ONCE_MAX);
  await Promise.all(awaited.map((id) => context.runs.whenDelivered(id)));
  return [...found, ...(await findAll(context, unknown))].filter((run) => run !== undefined);
}

async function failedRuns({ runs }: ServerContext, targets: RunFilter['targets']) {
  const found: RunRecord[] = [];
  for (let before: number | undefined; before !== 0;) {
    const page = await runs.list(
      { targets, status: ['failed'], retried: false, before },
      FOUND_AT_ONCE_MAX,
    );
    found.push(...page.runs);
    before = page.reached;
  }
  return found.toReversed();
}

/** The runs that the request is about, in any status. */
async function candidatesOf(
  context: ServerContext,
  { ids, dag, function: name }: z.infer<typeof cancellationBody>,
  withFailed: boolean,
): Promise<Result<readonly RunRecord[]>> {
  if (ids !== undefined) return succeed(await namedRuns(context, [...new Set(ids)]));
  const targets = await targetFilters(context, { dag, function: name });
  const [target] = targets;
  // An empty answer must not hide a mistyped name.
  if (target?.ids.length === 0) return fail(notFound(target.kind, dag ?? name ?? ''));
  const failed = withFailed ? await failedRuns(context, targets) : [];
  const found = [...failed, ...(await context.runs.inProgress(targets))];
  // Nothing would clean up in a handler's place.
  return succeed(found.filter(({ related }) => related?.handles === undefined));
}

/** Resolves with the runs that have not ended in another way meanwhile. */
async function cancelAll(
  context: ServerContext,
  ids: readonly InvocationId[],
): Promise<readonly InvocationId[]> {
  const { runs } = context;
  await runs.cancelTogether(ids);
  const { promise: waited, resolve } = Promise.withResolvers<void>();
  const cancelTimer = context.after(CANCEL_WAIT_MS_MAX, resolve);
  await Promise.race([waited, Promise.all(ids.flatMap((id) => runs.whenSettled(id) ?? []))]);
  cancelTimer();
  const found = await findAll(context, ids);
  return ids.filter((_id, at) => {
    const run = found[at];
    return run === undefined || run.status === 'cancelled' || !hasRunEnded(run);
  });
}

export const cancelRunsRoute = (context: ServerContext): Endpoint =>
  bodyEndpoint({
    ...cancelInvocationsRoute,
    tokenNeeds: 'operate',
    tag: 'Invocations',
    summary: 'Cancel many invocations in one step',
    description:
      'None of the runs starts while the request is processed. The run of an `onFailure` ' +
      'handler can be cancelled only through `ids`. With the `status` `failed`, a failed run ' +
      'that is neither retried nor handled starts its `onFailure`. An id that is unknown, or ' +
      'whose run has another `status`, is left out of the answer.',
    answers: {
      200: { description: 'The runs that were cancelled.' },
    },
    problems: ['dag-not-found', 'function-not-found'],
    handle: async ({ caller }, body) => {
      const statuses = new Set(body.status.split(',').map((one) => one.trim()));
      const withFailed = statuses.has('failed');
      const found = await candidatesOf(context, body, withFailed);
      if (!found.ok) return refuseFailure(found.failure);
      const taken = found.value.filter(({ status }) => statuses.has(status));
      const inProgress = taken.flatMap((run) => (hasRunEnded(run) ? [] : run.id));
      await context.runs.actors.addCancel(inProgress, actorOf(caller));
      const cancelled = [...(await cancelAll(context, inProgress))];
      for (const { id } of taken.filter(isUnsettled))
        if ((await context.runs.cancelFailed(id)) === undefined) cancelled.push(id);
      await context.runs.actors.addCancel(cancelled, actorOf(caller));
      return json(200, { cancelled });
    },
  });
