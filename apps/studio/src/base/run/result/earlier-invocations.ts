/**
 * The runs of one DAG, newest first: the fetched list merged with the stream's view. Pure.
 */
import type { ClusterView, InvocationStatus, InvocationView } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';

export interface EarlierInvocation {
  readonly invocation: InvocationId;
  readonly status: InvocationStatus['status'];
  readonly consistency: InvocationStatus['consistency'];
  /** Wall time, milliseconds since 1970. */
  readonly startedAtMs: number | undefined;
  readonly durationUs: number | undefined;
  /** Absent until the server's list has it. */
  readonly record?: InvocationStatus;
  /** Absent when the stream does not know this run any more. */
  readonly reads:
    | { readonly hits: number; readonly misses: number; readonly upstream: number }
    | undefined;
}

/** `clusterStartMs` is the wall time of the cluster's start as this page reckons it. */
export function earlierInvocationsOf(
  dag: string,
  listed: readonly InvocationStatus[],
  view: ClusterView,
  clusterStartMs: number | undefined,
): readonly EarlierInvocation[] {
  const streamed = new Map(
    view.invocations.filter((known) => known.dag === dag).map((known) => [known.invocation, known]),
  );
  const own = listed.filter((status) => status.dag === dag && status.isDryRun !== true);
  const isListed = new Set(own.map((status) => status.invocation));
  const newer = [...streamed.values()]
    .filter((known) => !isListed.has(known.invocation))
    .toReversed()
    .map((known) => fromStream(known, clusterStartMs));
  const older = own.map((status) => fromList(status, streamed.get(status.invocation)));
  return [...newer, ...older].toSorted((a, b) => (b.startedAtMs ?? 0) - (a.startedAtMs ?? 0));
}

const statusOf = ({ status, waitsAt }: InvocationView) =>
  waitsAt === undefined ? status : 'suspended';

function fromStream(known: InvocationView, clusterStartMs: number | undefined): EarlierInvocation {
  return {
    invocation: known.invocation,
    status: statusOf(known),
    consistency: known.consistency,
    startedAtMs:
      clusterStartMs === undefined ? undefined : clusterStartMs + known.startedAt / 1_000,
    durationUs: known.durationUs,
    reads: readsOf(known),
  };
}

/** The stream is ahead of a list that was fetched a moment ago. */
export function fromList(status: InvocationStatus, known?: InvocationView): EarlierInvocation {
  const listedUs = status.durationMs === undefined ? undefined : status.durationMs * 1_000;
  return {
    invocation: status.invocation,
    record: status,
    status: known === undefined ? status.status : statusOf(known),
    consistency: status.consistency,
    startedAtMs: Date.parse(status.startedAt),
    // The events of a run that has waited time only its last segment.
    durationUs: (known?.status === status.status ? listedUs : known?.durationUs) ?? listedUs,
    reads: known === undefined ? undefined : readsOf(known),
  };
}

/** `undefined` for a run of which the view has only a summary, without nodes. */
function readsOf(known: InvocationView): EarlierInvocation['reads'] {
  if (Object.keys(known.nodes).length === 0) return undefined;
  const sum = { hits: 0, misses: 0, upstream: 0 };
  for (const node of Object.values(known.nodes)) {
    sum.hits += node.hits;
    sum.misses += node.misses;
    sum.upstream += node.upstream;
  }
  return sum;
}
