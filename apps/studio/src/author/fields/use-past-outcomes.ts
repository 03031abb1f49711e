/** A node's outcomes in the newest runs of the open DAG, from their traces. */
import { type ApiResult, getTrace } from '@stormglass/client';
import type { InvocationTrace } from '@stormglass/contract';
import { type NodeId, parseJsonText } from '@stormglass/core';
import { listNewestRuns } from '../../base/backend/last-run.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useOpenDocument } from '../../base/document/document-store.ts';
import { idsOverTime } from '../../base/document/node-renames.ts';
import type { KnownSubject } from './fields.ts';

export interface PastOutcome {
  readonly invocation: string;
  readonly startedAtMs: number;
  /** The reason in words, if the outcome is not known. */
  readonly subject: KnownSubject | string;
}

const RUNS_MAX = 5;

function subjectOf({ events }: InvocationTrace, ids: readonly NodeId[]): PastOutcome['subject'] {
  const end = events
    .filter((event) => event.kind === 'function.finished')
    .findLast(({ node }) => ids.some((id) => id === node));
  if (end === undefined || end.status === 'cancelled') return 'did not run';
  if (end.error !== undefined) {
    const { name, message, code, type } = end.error;
    return { error: { name, message, code, type, node: end.node } };
  }
  if (end.result === undefined) return { result: undefined };
  const parsed = parseJsonText(end.result);
  return parsed.ok
    ? { result: parsed.value, ...(end.timedOut && { isTimedOut: true }) }
    : 'too long to keep';
}

async function loadOutcomes(
  backend: Backend,
  dag: string,
  ids: readonly NodeId[],
): Promise<ApiResult<readonly PastOutcome[]>> {
  const listed = await listNewestRuns(backend, { dag, limit: RUNS_MAX });
  if (!listed.ok) return listed;
  const outcomes = listed.value.invocations.map(async ({ invocation, startedAt }) => {
    const trace = await getTrace(backend, invocation);
    const subject = trace.ok ? subjectOf(trace.value, ids) : 'not recorded';
    return { invocation, startedAtMs: Date.parse(startedAt), subject };
  });
  return { ok: true, value: await Promise.all(outcomes) };
}

export function usePastOutcomes(node: NodeId) {
  const backend = useBackend();
  const dag = useOpenDocument(({ name }) => name);
  const ids = idsOverTime(
    useOpenDocument(({ history }) => history),
    node,
  );
  const ended = useRun((run) => (run.outcome === undefined ? undefined : run.invocation));
  return useRequest(['outcomes', dag, ids, ended], () => loadOutcomes(backend, dag, ids));
}
