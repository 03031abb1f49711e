/** Loads the runs in which a function took part, and its part of one. */
import { type ApiResult, getTrace } from '@stormglass/client';
import {
  type InvocationStatus,
  type NodeRun,
  nodesAfter,
  type RecordOf,
  RunCursor,
} from '@stormglass/contract';
import {
  type DagName,
  type FunctionName,
  type InvocationId,
  type NodeId,
  outerPathsOf,
} from '@stormglass/core';
import { listNewestRuns } from '../../base/backend/last-run.ts';
import type { Backend } from '../../base/backend/backend.ts';
import { loadPastRun } from '../../base/backend/past-run.ts';
import { runOfCard } from '../../base/document/invoked-calls.ts';

export interface NodeOfRun {
  readonly record: InvocationStatus;
  readonly node: NodeId;
  /** Absent if the run has no trace, or has not reached the node. */
  readonly ran: NodeRun | undefined;
  /** The requests of the node and of its nested calls, in the last attempt. */
  readonly requests: readonly RecordOf<'fetch.finished'>[];
  /** The code that ran. */
  readonly source: string | undefined;
  /** Why the trace lacks events. */
  readonly missing: string | undefined;
}

/** @param wanted the node; without it, or if the run has none of that name, the first with this function */
export async function loadNodeOfRun(
  backend: Backend,
  invocation: InvocationId,
  name: FunctionName,
  wanted: NodeId | undefined,
): Promise<ApiResult<NodeOfRun>> {
  // The trace is asked for second, so that it is whole if the record says that the run has ended.
  const run = await loadPastRun(backend, invocation);
  if (!run.ok) return run;
  const trace = await getTrace(backend, invocation);
  if (!trace.ok) return trace;
  const { record, program } = run.value;
  const { nodes, events, missing } = trace.value;
  const code = program.functions.find((fn) => (fn.current?.name ?? fn.name) === name);
  const found =
    nodes.find(({ id }) => id === wanted) ??
    nodes.find((candidate) => candidate.function === (code?.name ?? name));
  const nested = events.find(
    (event) =>
      event.kind === 'function.started' &&
      event.function === (code?.name ?? name) &&
      (event.dag ?? event.items) === undefined,
  );
  const node =
    found?.id ?? (nested && 'node' in nested ? nested.node : undefined) ?? wanted ?? name;
  const ran = runOfCard(nodesAfter(record.status, new RunCursor().seek(events).nodes), node);
  const own = events
    .filter((event) => event.kind === 'fetch.finished')
    .filter((event) => [event.node, ...outerPathsOf(event.node ?? '')].includes(node));
  const requests = own.filter(({ attempt }) => attempt === own.at(-1)?.attempt);
  return { ok: true, value: { record, node, ran, requests, source: code?.source, missing } };
}

const NEWEST = 15;
/** Under traffic the newest runs are all of one second, so failed ones are asked for separately. */
const FAILED = 5;

/** The newest runs and the newest failed ones of DAGs or functions, newest first and without dry runs. */
export async function loadRunChoices(
  backend: Backend,
  subjects: readonly (
    | { readonly dag: DagName }
    | { readonly function: FunctionName }
    | { readonly calls: string }
  )[],
): Promise<ApiResult<readonly InvocationStatus[]>> {
  const pages = await Promise.all(
    subjects.flatMap((subject) => [
      listNewestRuns(backend, { ...subject, limit: NEWEST, with: 'marks' }),
      listNewestRuns(backend, { ...subject, limit: FAILED, status: 'failed' }),
    ]),
  );
  const runs = new Map<InvocationId, InvocationStatus>();
  for (const page of pages) {
    if (!page.ok) return page;
    for (const run of page.value.invocations)
      if (run.isDryRun !== true) runs.set(run.invocation, run);
  }
  const value = [...runs.values()].toSorted((a, b) => b.startedAt.localeCompare(a.startedAt));
  return { ok: true, value };
}
