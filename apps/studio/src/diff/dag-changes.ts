/** The differences between two versions of a DAG. Pure. */
import type { DagDetail } from '@stormglass/contract';
import { compareTexts, type DagEdge, type FunctionName, type NodeId } from '@stormglass/core';

export type Change = 'same' | 'added' | 'removed' | 'changed';

interface NodeChange {
  readonly id: NodeId;
  readonly change: Change;
  /** The node's function, or `old → new` if it was replaced. */
  readonly note: string;
}

/** The nodes and edges of both versions. */
export interface DagChanges {
  readonly nodes: readonly NodeChange[];
  readonly edges: readonly (DagEdge & { readonly change: Change })[];
}

export const edgeText = ({ from, to, parameter }: DagEdge): string =>
  `${from} → ${to}.${parameter}`;

/** `edited` names the functions whose code has changed. */
export function dagChangesOf(
  before: DagDetail,
  after: DagDetail,
  edited: readonly FunctionName[],
): DagChanges {
  const earlier = new Set(before.nodes.map(({ id }) => id));
  const later = new Map(after.nodes.map((node) => [node.id, node.function]));
  const earlierEdges = new Set(before.edges.map(edgeText));
  const laterEdges = new Set(after.edges.map(edgeText));
  return {
    nodes: [
      ...before.nodes.map(({ id, function: name }): NodeChange => {
        const next = later.get(id);
        if (next === undefined) return { id, change: 'removed', note: name };
        if (next !== name) return { id, change: 'changed', note: `${name} → ${next}` };
        return { id, change: edited.includes(name) ? 'changed' : 'same', note: name };
      }),
      ...after.nodes
        .filter(({ id }) => !earlier.has(id))
        .map(({ id, function: note }): NodeChange => ({ id, change: 'added', note })),
    ],
    edges: [
      ...before.edges.map(
        (edge) =>
          ({ ...edge, change: laterEdges.has(edgeText(edge)) ? 'same' : 'removed' }) as const,
      ),
      ...after.edges
        .filter((edge) => !earlierEdges.has(edgeText(edge)))
        .map((edge) => ({ ...edge, change: 'added' }) as const),
    ],
  };
}

/** One fact a line, sorted, so that a diff shows no change where only the order differs. */
export function dagText(dag: DagDetail): string {
  const { nodes, edges, consistency, timeoutMs, objective, layout = {} } = dag;
  return [
    consistency === undefined ? [] : [`level ${consistency}`],
    timeoutMs === undefined ? [] : [`time-out ${timeoutMs} ms`],
    objective === undefined ? [] : [`objective ${JSON.stringify(objective)}`],
    nodes.map((node) => `node ${node.id} calls ${node.function}`),
    edges.map((edge) => `edge ${edgeText(edge)}`),
    Object.entries(layout).map(([id, { x, y }]) => `place ${id} at ${x}, ${y}`),
  ]
    .flatMap((lines) => lines.toSorted(compareTexts))
    .join('\n');
}
