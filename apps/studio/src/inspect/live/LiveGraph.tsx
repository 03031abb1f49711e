/** The DAG with its traffic on nodes and edges. Places and sizes depend on the DAG and the window only. */
import type { DagTraffic } from '@stormglass/contract';
import type { DagEdge, DagNode, NodePlace } from '@stormglass/core';
import { useCallback, useMemo } from 'react';
import { withDetours } from '../../base/graph/detours.ts';
import { fitEnlarged, fitGraph, type NodeSize } from '../../base/graph/fit-graph.ts';
import { type GraphNode, graphModelOf } from '../../base/graph/graph-model.ts';
import { GraphPicture, type NodeLook } from '../../base/graph/GraphPicture.tsx';
import type { Box } from '../../base/ui/use-box.ts';
import { FigureLink } from './FigureLink.tsx';
import { NodeRows } from './NodeRows.tsx';
import { nodeFiguresOf, suspendedOf, wireWidthsOf } from './node-figures.ts';
import styles from './LiveGraph.module.css';

export interface PlacedDag {
  readonly nodes: readonly (DagNode & NodePlace)[];
  readonly edges: readonly DagEdge[];
}

export const FULL_NODE: NodeSize = { width: 160, height: 116, form: 'full' };
/** It has no row for errors, which then take the place of the p95. */
const LOW_NODE: NodeSize = { ...FULL_NODE, height: 88 };
const NODE_SIZES: readonly NodeSize[] = [
  FULL_NODE,
  LOW_NODE,
  { width: 122, height: 66, form: 'compact' },
];
/** A graph that needs more pixels gets compact nodes, so that the page shows something below it. */
const HEIGHT_MAX = 480;

interface LiveGraphProps {
  readonly dag: PlacedDag;
  /** Absent until the first figures have come. */
  readonly traffic: DagTraffic | undefined;
  /** The node that no longer loses updates. */
  readonly repaired: string | undefined;
  readonly isPresenting: boolean;
}

export function LiveGraph({ dag, traffic, repaired, isPresenting }: LiveGraphProps) {
  const model = useMemo(() => graphModelOf(dag, (node) => node), [dag]);
  const fit = useCallback(
    (room: Box) => withDetours((isPresenting ? fitEnlarged : fitGraph)(model, room, NODE_SIZES)),
    [model, isPresenting],
  );
  const height = useMemo(
    () => fitGraph(model, { width: 0, height: 0 }, [LOW_NODE]).height,
    [model],
  );
  const nodeLook = ({ node: { id } }: GraphNode<DagNode>, size: NodeSize): NodeLook => {
    const figures = traffic && nodeFiguresOf(traffic, id);
    const suspended = traffic && suspendedOf(traffic, id);
    const isFailing =
      figures?.status === 'called' && (figures.lost ?? figures.errors.href) !== undefined;
    return {
      status: isFailing ? 'failed' : undefined,
      testId: `live-node-${id}`,
      rows: figures && (
        <>
          <NodeRows
            figures={figures}
            isCompact={size.form === 'compact'}
            hasErrorRow={size.height === FULL_NODE.height}
          />
          {id === repaired && <span data-part="repaired">0 lost</span>}
          {suspended && (
            <FigureLink
              figure={suspended}
              part="suspended"
              title="Runs that are suspended here now"
            />
          )}
        </>
      ),
    };
  };
  const widthOf = traffic && wireWidthsOf(traffic);
  return (
    <div className={styles['room']} data-region>
      <div className={styles['canvas']} style={{ minHeight: Math.min(HEIGHT_MAX, height + 1) }}>
        <GraphPicture
          fit={fit}
          label="The traffic of each node"
          className={styles['graph']}
          nodeLook={nodeLook}
          wireLook={(edge) => ({ width: widthOf?.(edge.from, edge.to, dag.edges.indexOf(edge)) })}
        />
      </div>
      <p className={styles['legend']} aria-hidden>
        <span data-part="hit">hit</span>
        <span data-part="miss">miss</span>
        <span data-part="stale">stale read</span>
        <span data-part="wire">calls a second</span>
      </p>
    </div>
  );
}
