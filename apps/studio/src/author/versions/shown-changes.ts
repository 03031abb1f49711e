/** The DAG that the picture of two versions shows. Pure. */
import type { DagChanges } from '../../base/diff/dag-changes.ts';
import type { ShownDag } from '../../base/dag-picture/use-drawing.ts';

/** It has the later version's places. A removed node has none, so a DAG with one is laid out again. */
export const shownDagOf = ({ nodes, edges, layout }: DagChanges): ShownDag => ({
  nodes: nodes.map(({ node }) => node),
  edges,
  layout,
});
