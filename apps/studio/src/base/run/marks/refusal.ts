/** A wait that got No, and the nodes that a No or a failure has kept from running. Pure. */
import type { NodeRun, NodeStatus } from '@stormglass/contract';
import type { DagEdge, DagNode, NodeId } from '@stormglass/core';
import { nodesText } from '../../text/wait-texts.ts';
import { conditionFieldsOf, oneValueOf } from './one-value.ts';

type Nodes = ReadonlyMap<NodeId, Pick<NodeRun, 'result' | 'skipped'>>;

interface Graph {
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
}

function isRefused(node: DagNode, edges: readonly DagEdge[], result?: string): boolean {
  if (node.wait === undefined || result === undefined) return false;
  const fields = conditionFieldsOf(node, edges);
  return oneValueOf(result, { room: Infinity, fields, isWait: true }).text === 'No';
}

/** The shape of a node's state. A wait that got No or no answer has ended, but it has no tick. */
export function shapeOf(
  node: DagNode,
  edges: readonly DagEdge[],
  { status, result, timedOut }: Pick<NodeRun, 'status' | 'result' | 'timedOut'>,
): NodeStatus {
  const isUnanswered = timedOut === true || (node.wait !== undefined && result === 'null');
  return status === 'succeeded' && (isUnanswered || isRefused(node, edges, result))
    ? 'cancelled'
    : status;
}

function lacks(skipped: NodeRun['skipped'], edge: DagEdge): boolean {
  if (skipped === undefined || skipped.because === 'not-rerun') return false;
  if (skipped.from !== undefined) return edge.from === skipped.from;
  return skipped.because === 'no-edge-taken' || edge.parameter === skipped.parameter;
}

/** The nodes that were skipped for want of an edge from `origin`, or from another of them. */
export function skippedBehind(origin: NodeId, edges: readonly DagEdge[], nodes: Nodes): NodeId[] {
  const edgesFrom = Map.groupBy(edges, ({ from }) => from);
  const reached = new Set([origin]);
  for (const node of reached)
    for (const edge of edgesFrom.get(node) ?? [])
      if (lacks(nodes.get(edge.to)?.skipped, edge)) reached.add(edge.to);
  return [...reached].slice(1);
}

/** The first refusal: `approve got No, so pay did not run`. A timeout leaves `null`. */
export function refusalOf(graph: Graph | undefined, nodes: Nodes) {
  const edges = graph?.edges ?? [];
  const refusals = (graph?.nodes ?? []).flatMap((node) => {
    if (node.wait === undefined) return [];
    const result = nodes.get(node.id)?.result;
    const skipped = skippedBehind(node.id, edges, nodes);
    const isNo = isRefused(node, edges, result);
    if (!isNo && (result !== 'null' || skipped.length === 0)) return [];
    const effect = skipped.length === 0 ? '' : `, so ${nodesText(skipped)} did not run`;
    return [{ text: `${node.id} got ${isNo ? 'No' : 'no answer'}${effect}`, skipped }];
  });
  return refusals.at(0);
}
