/** Two versions of a DAG in one picture, laid out anew: a new node may stand where a removed one stood. */
import { must } from '@stormglass/core';
import { useMemo } from 'react';
import { tidyLayout } from '../canvas/layout/tidy-layout.ts';
import { NODE_WIDTH } from '../canvas/node-geometry.ts';
import { type Change, type DagChanges, edgeText } from '../diff/dag-changes.ts';
import styles from '../diff/Diff.module.css';

const NODE_HEIGHT = 56;
const MARGIN = 20;
/** Text is unreadable below this scale, so a larger graph scrolls. */
const SCALE_MIN = 0.5;

const changeWords: Readonly<Record<Change, string>> = {
  same: '',
  added: '+ added',
  removed: '− removed',
  changed: 'changed',
};

export function GraphDiff({ changes: { nodes, edges } }: { readonly changes: DagChanges }) {
  const places = useMemo(
    () =>
      new Map(tidyLayout({ nodes: nodes.map(({ id }) => ({ id, height: NODE_HEIGHT })), edges })),
    [nodes, edges],
  );
  const placeOf = (id: string) => must(places.get(id), 'every node has a place');
  const width = Math.max(0, ...places.values().map(({ x }) => x)) + NODE_WIDTH + 2 * MARGIN;
  const height = Math.max(0, ...places.values().map(({ y }) => y)) + NODE_HEIGHT + 2 * MARGIN;
  return (
    <div className={styles['graph']} role="group" aria-label="Changes of the graph" tabIndex={0}>
      <svg
        viewBox={`${-MARGIN} ${-MARGIN} ${width} ${height}`}
        style={{ maxWidth: width, minWidth: width * SCALE_MIN }}
      >
        {edges.map((edge) => {
          const [from, to] = [placeOf(edge.from), placeOf(edge.to)];
          // Offset removed edges, so that one does not hide its replacement between the same nodes.
          const middle = NODE_HEIGHT / 2 + (edge.change === 'removed' ? 10 : 0);
          const [x, y, endY] = [from.x + NODE_WIDTH, from.y + middle, to.y + middle];
          return (
            <path
              key={edgeText(edge)}
              data-change={edge.change}
              d={`M${x} ${y}C${x + 40} ${y} ${to.x - 40} ${endY} ${to.x} ${endY}m-7 -4l7 4l-7 4`}
            >
              <title>{`${edgeText(edge)} ${changeWords[edge.change]}`}</title>
            </path>
          );
        })}
        {nodes.map(({ id, change, note }) => (
          <foreignObject key={id} {...placeOf(id)} width={NODE_WIDTH} height={NODE_HEIGHT}>
            <div
              className={styles['node']}
              data-change={change}
              data-testid={`change-${id}`}
              title={`${id}: ${note}`}
            >
              <strong>{id}</strong>
              <span>{changeWords[change]}</span>
              <code>{note}</code>
            </div>
          </foreignObject>
        ))}
      </svg>
    </div>
  );
}
