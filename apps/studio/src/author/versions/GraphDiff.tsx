/** Two versions of a DAG in one picture, laid out anew: a new node may stand where a removed one stood. */
import { useMemo } from 'react';
import { tidyLayout } from '../../base/graph/tidy-layout.ts';
import { type Change, type DagChanges, edgeText } from '../../base/diff/dag-changes.ts';
import { fitGraph, type NodeSize } from '../../base/graph/fit-graph.ts';
import { graphModelOf, NODE_WIDTH } from '../../base/graph/graph-model.ts';
import { GraphPicture } from '../../base/graph/GraphPicture.tsx';
import type { Box } from '../../base/ui/use-box.ts';
import styles from '../../base/diff/Diff.module.css';

const NODE_HEIGHT = 56;
const NODE_SIZES: readonly NodeSize[] = [1.25 * NODE_WIDTH, NODE_WIDTH, 176].map((width) => ({
  form: 'compact',
  width,
  height: NODE_HEIGHT,
}));
/** Above and below the nodes, with room for a scroll bar. */
const MARGINS = 56;

const changeWords: Readonly<Record<Change, string>> = {
  same: '',
  added: '+ added',
  removed: '− removed',
  changed: 'changed',
};

export function GraphDiff({ changes }: { readonly changes: DagChanges }) {
  const { nodes, edges } = changes;
  const { fit, height } = useMemo(() => {
    const places = new Map(
      tidyLayout({ nodes: nodes.map(({ id }) => ({ id, height: NODE_HEIGHT })), edges }),
    );
    const model = graphModelOf({ nodes, edges }, ({ id }) => places.get(id));
    return {
      fit: (room: Box) => fitGraph(model, room, NODE_SIZES),
      height: Math.max(0, ...places.values().map(({ y }) => y)) + NODE_HEIGHT + MARGINS,
    };
  }, [nodes, edges]);
  return (
    <div className={styles['frame']} style={{ height }}>
      <GraphPicture
        fit={fit}
        label="Changes of the graph"
        className={styles['graph']}
        nodeLook={({ node: { id, change, note } }) => ({
          change,
          testId: `change-${id}`,
          rows: (
            <p className={styles['note']}>
              <b>{changeWords[change]}</b>
              <code className="ellipsis" title={note}>
                {note}
              </code>
            </p>
          ),
        })}
        wireLook={(edge) => ({
          change: edge.change,
          title: `${edgeText(edge)} ${changeWords[edge.change]}`,
        })}
      />
    </div>
  );
}
