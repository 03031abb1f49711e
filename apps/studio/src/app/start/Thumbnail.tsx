/** A decorative sketch of a DAG above its two lower floors. */
import type { DagDetail } from '@stormglass/contract';
import type { NodePlace } from '@stormglass/core';
import styles from './StartScreen.module.css';

type Drawn = Pick<DagDetail, 'edges' | 'nodes'>;

const ROOM = { width: 128, height: 62 };
const PITCH_MAX = { x: 56, y: 24 };

/** The centres of the nodes, and their size. A node's column is its longest path from a source. */
function layoutOf({ nodes, edges }: Drawn) {
  const columnOf = new Map(nodes.map(({ id }) => [id, 0]));
  for (let round = 1; round < nodes.length; round += 1)
    for (const { from, to } of edges)
      columnOf.set(to, Math.max(columnOf.get(to) ?? 0, (columnOf.get(from) ?? 0) + 1));
  const columns = Map.groupBy(columnOf.keys(), (id) => columnOf.get(id) ?? 0);
  const rows = Math.max(...columns.values().map((ids) => ids.length));
  const across = Math.min(PITCH_MAX.x, (ROOM.width - 4) / columns.size);
  const down = Math.min(PITCH_MAX.y, (ROOM.height - 6) / rows);
  const places = new Map<string, NodePlace>();
  for (const [column, ids] of columns)
    for (const [row, id] of ids.entries())
      places.set(id, {
        x: ROOM.width / 2 + (column - (columns.size - 1) / 2) * across,
        y: ROOM.height / 2 + (row - (ids.length - 1) / 2) * down,
      });
  const width = Math.min(20, across / 2);
  return { places, width, height: Math.min(0.7 * width, 0.7 * down) };
}

export function Thumbnail({ dag }: { readonly dag: Drawn }) {
  const { places, width, height } = layoutOf(dag);
  const lines = new Map(dag.edges.map((edge) => [`${edge.from} ${edge.to}`, edge]));
  return (
    <svg className={styles['thumbnail']} viewBox={`0 0 ${ROOM.width} 88`} aria-hidden>
      {Array.from(lines, ([name, { from, to, when }]) => {
        const [start, end] = [places.get(from), places.get(to)];
        if (start === undefined || end === undefined) return null;
        const middle = (start.x + end.x) / 2;
        const path = `M${start.x} ${start.y}C${middle} ${start.y} ${middle} ${end.y} ${end.x} ${end.y}`;
        return <path key={name} d={path} data-conditional={when !== undefined} />;
      })}
      {Array.from(places, ([id, { x, y }]) => (
        <rect
          key={id}
          x={x - width / 2}
          y={y - height / 2}
          {...{ width, height }}
          rx={height / 3.5}
        />
      ))}
    </svg>
  );
}
