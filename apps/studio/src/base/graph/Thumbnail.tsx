/** A decorative sketch of a DAG. */
import type { DagDetail } from '@stormglass/contract';
import type { NodePlace } from '@stormglass/core';
import { useCallback } from 'react';
import type { Box } from '../ui/use-box.ts';
import { fitSketch } from './fit-graph.ts';
import { graphModelOf, NODE_WIDTH } from './graph-model.ts';
import { GraphPicture } from './GraphPicture.tsx';

type Drawn = Pick<DagDetail, 'layout' | 'edges' | 'nodes'>;

/** A node's share of the sketch's room. Six columns and three rows fit. */
const NODE_SHARE: Box = { width: 0.125, height: 0.2 };

/** A rough layout without the layout library: a node's column is its longest path from a source. */
function columnsOf({ nodes, edges }: Drawn): ReadonlyMap<string, NodePlace> {
  const column = new Map(nodes.map(({ id }) => [id, 0]));
  for (let round = 1; round < nodes.length; round += 1) {
    for (const { from, to } of edges) {
      column.set(to, Math.max(column.get(to) ?? 0, (column.get(from) ?? 0) + 1));
    }
  }
  return new Map(
    Map.groupBy(column, ([, at]) => at)
      .values()
      .flatMap((ids) =>
        ids.map(([id, at], row) => [
          id,
          { x: at * NODE_WIDTH, y: (row - ids.length / 2) * NODE_WIDTH },
        ]),
      ),
  );
}

interface ThumbnailProps {
  readonly dag: Drawn;
  /** Gives the sketch its room. */
  readonly className: string | undefined;
}

export function Thumbnail({ dag, className }: ThumbnailProps) {
  const fit = useCallback(
    (room: Box) => {
      const saved = new Map(Object.entries(dag.layout ?? {}));
      const places = dag.nodes.every(({ id }) => saved.has(id)) ? saved : columnsOf(dag);
      const model = graphModelOf(dag, ({ id }) => places.get(id));
      return fitSketch(model, room, {
        width: Math.round(room.width * NODE_SHARE.width),
        height: Math.round(room.height * NODE_SHARE.height),
      });
    },
    [dag],
  );
  return <GraphPicture fit={fit} className={className} />;
}
