/** Places for the nodes of a DAG that is only shown: the saved ones, or tidy ones if any is missing. */
import type { DagEdge, DagNode, NodePlace } from '@stormglass/core';
import { requestLayout } from './request-layout.ts';

interface ShownDag {
  readonly nodes: readonly DagNode[];
  /** Those into one node are in the order of its ports. */
  readonly edges: readonly DagEdge[];
  readonly layout?: Readonly<Record<string, NodePlace>> | undefined;
}

export async function placeNodes(
  { nodes, edges, layout = {} }: ShownDag,
  height: number,
): Promise<readonly (DagNode & NodePlace)[]> {
  const saved = new Map(Object.entries(layout));
  const places =
    nodes.length === 1 || nodes.every(({ id }) => saved.has(id))
      ? saved
      : await requestLayout({ nodes: nodes.map(({ id }) => ({ id, height })), edges }).catch(
          () => saved,
        );
  return nodes.map((node, at) => ({
    ...node,
    ...(places.get(node.id) ?? { x: 0, y: at * 2 * height }),
  }));
}
