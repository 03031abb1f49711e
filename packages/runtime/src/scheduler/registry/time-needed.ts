/**
 * Computes the default timeout of a run, for when neither its DAG nor its request sets a timeout.
 */
import {
  type Dag,
  type DagPlan,
  longestWithRetriesMs,
  type NodeId,
  type PlannedNode,
  topologicalOrder,
} from '@stormglass/core';
import { INVOCATION_TIMEOUT_MS_DEFAULT, INVOCATION_TIMEOUT_MS_MAX } from '../../limits.ts';

/** Extra time on top of the functions' timeouts, so that a function's own timeout fires before the run's. */
const TIMEOUT_MARGIN_MS = 5_000;

/** The time in which every call on the longest path can use all of its `timeoutMs` and retries. */
export function timeNeeded(dag: Dag, plan: DagPlan): number {
  const neededMs = longestPathMs(dag, plan, new Map()) + TIMEOUT_MARGIN_MS;
  return Math.min(Math.max(INVOCATION_TIMEOUT_MS_DEFAULT, neededMs), INVOCATION_TIMEOUT_MS_MAX);
}

/** @param known memoizes the times of sub-DAGs, since many nodes may run the same sub-DAG */
function longestPathMs(dag: Dag, plan: DagPlan, known: Map<Dag, number>): number {
  const edgesInto = Map.groupBy(dag.edges, ({ to }) => to);
  const endsMs = new Map<NodeId, number>();
  for (const id of topologicalOrder(dag)) {
    const before = (edgesInto.get(id) ?? []).map(({ from }) => endsMs.get(from) ?? 0);
    const planned = plan.get(id);
    endsMs.set(id, Math.max(0, ...before) + (planned === undefined ? 0 : nodeMs(planned, known)));
  }
  const longestMs = Math.max(0, ...endsMs.values());
  known.set(dag, longestMs);
  return longestMs;
}

function nodeMs({ node, definition, subDag }: PlannedNode, known: Map<Dag, number>): number {
  if (node.each !== undefined || node.repeat !== undefined) return INVOCATION_TIMEOUT_MS_MAX;
  const callMs =
    node.timeoutMs ??
    (subDag === undefined
      ? (definition?.timeoutMs ?? 0)
      : (known.get(subDag.dag) ?? longestPathMs(subDag.dag, subDag.plan, known)));
  return longestWithRetriesMs(node.retry, callMs);
}
