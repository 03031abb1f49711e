/** Asks the history for a run's lost updates, and for the runs with which it may form a skew. */
import {
  type ApiResult,
  type Client,
  getInvocation,
  getTrace,
  type InvocationQuery,
  ProblemError,
  unwrap,
} from '@stormglass/client';
import {
  type InvocationStatus,
  type InvocationTrace,
  isScan,
  type RunMarks,
} from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { listNewestRuns } from '../../base/backend/last-run.ts';
import { findMarkedRun } from '../../base/backend/search-runs.ts';
import { type Finding, lostUpdateOf, skewsOf, type TracedRun } from './findings.ts';

const COMPARED_RUNS_MAX = 20;
/** Each key costs a search. */
const SEARCHED_KEYS_MAX = 5;
/** A cache can miss the write of a run that has ended shortly before. */
const STALE_MS = 1_000;

export interface RunFindings {
  readonly run: InvocationStatus;
  readonly findings: readonly Finding[];
  /** The runs that it was compared with; `undefined` if it has not succeeded or its trace has gaps. */
  readonly compared: number | undefined;
}

const isWhole = ({ status, missing, events }: InvocationTrace): boolean =>
  status === 'succeeded' &&
  missing === undefined &&
  events.length > 0 &&
  events.every(({ kind }) => kind !== 'events.omitted');

async function tracedRun(client: Client, id: InvocationId): Promise<TracedRun | undefined> {
  const [status, trace] = await Promise.all([getInvocation(client, id), getTrace(client, id)]);
  return status.ok && trace.ok ? { status: status.value, trace: trace.value } : undefined;
}

const startOf = ({ startedAt }: InvocationStatus): number => Date.parse(startedAt);
const endOf = (run: InvocationStatus): number => startOf(run) + (run.durationMs ?? 0);

/** The overlapping runs that wrote a key that this one read, the nearest first. */
async function rivalsOf(client: Client, { status, trace }: TracedRun): Promise<TracedRun[]> {
  const keys = new Set(
    trace.events.flatMap((event) => (event.kind === 'cache.read' ? event.key : [])),
  );
  const filters: InvocationQuery[] = [...keys]
    .slice(0, SEARCHED_KEYS_MAX)
    .map((wrote) => ({ wrote }));
  // No filter finds the writers of a prefix.
  if (trace.events.some(isScan)) filters.push({});
  const to = new Date(endOf(status) + 1).toISOString();
  const pages = await Promise.all(
    filters.map((filter) =>
      unwrap(listNewestRuns(client, { ...filter, to, status: 'succeeded', limit: 100 })),
    ),
  );
  const listed = new Map(
    pages.flatMap(({ invocations }) => invocations).map((one) => [one.invocation, one]),
  );
  listed.delete(status.invocation);
  const distance = (one: InvocationStatus): number => Math.abs(startOf(one) - startOf(status));
  const nearest = [...listed.values()]
    .filter((one) => endOf(one) + STALE_MS >= startOf(status))
    .toSorted((a, b) => distance(a) - distance(b))
    .slice(0, COMPARED_RUNS_MAX);
  const traced = await Promise.all(
    nearest.map(async (run) => {
      const answer = await getTrace(client, run.invocation);
      return answer.ok && isWhole(answer.value) ? [{ status: run, trace: answer.value }] : [];
    }),
  );
  return traced.flat().filter((one) => one.trace.clusterStartedAt === trace.clusterStartedAt);
}

async function marksOf(client: Client, run: TracedRun): Promise<RunMarks | undefined> {
  return (await unwrap(findMarkedRun(client, run.status)))?.marks;
}

async function markedFindingsOf(client: Client, run: TracedRun, marks: RunMarks | undefined) {
  const lostUpdates = (marks?.['lost-update'] ?? []).map(async ({ key, other }) =>
    lostUpdateOf(run, key, other === undefined ? undefined : await tracedRun(client, other)),
  );
  const skews = [...(marks?.['write-skew'] ?? []), ...(marks?.['read-skew'] ?? [])].map(
    async ({ other }) => {
      const rival = await tracedRun(client, other);
      return (rival && skewsOf(run, rival)) ?? [];
    },
  );
  return [...(await Promise.all(lostUpdates)), ...(await Promise.all(skews)).flat()];
}

async function findingsOf(client: Client, id: InvocationId): Promise<RunFindings> {
  const [status, trace] = await Promise.all([
    unwrap(getInvocation(client, id)),
    unwrap(getTrace(client, id)),
  ]);
  if (!isWhole(trace)) return { run: status, findings: [], compared: undefined };
  const run = { status, trace };
  const [marks, rivals] = await Promise.all([marksOf(client, run), rivalsOf(client, run)]);
  const marked = await markedFindingsOf(client, run, marks);
  const skews = rivals.map((other) => skewsOf(run, other)).filter((found) => found !== undefined);
  // One story for each anomaly and key. The mark's comes first, and then that of the nearest run.
  const all = Map.groupBy([...marked, ...skews.flat()], ({ name, key }) => `${name} ${key}`);
  const findings = [...all.values()].flatMap((same) => same.slice(0, 1));
  return { run: { ...status, marks }, findings, compared: skews.length };
}

export async function loadFindings(
  client: Client,
  id: InvocationId,
): Promise<ApiResult<RunFindings>> {
  try {
    return { ok: true, value: await findingsOf(client, id) };
  } catch (error) {
    if (error instanceof ProblemError) return { ok: false, problem: error.problem };
    throw error;
  }
}
