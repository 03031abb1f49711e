/** Two versions of a DAG in one picture. */
import { useMemo } from 'react';
import { type Change, type DagChanges, edgeText } from '../../base/diff/dag-changes.ts';
import { DagGraph } from '../../base/dag-picture/DagGraph.tsx';
import { isBlockNode } from '../../base/document/block-functions.ts';
import { shownDagOf } from './shown-changes.ts';
import styles from '../../base/diff/Diff.module.css';

const LOOKS = {
  same: {},
  added: { words: '+ added', tone: 'good' },
  removed: { words: '− removed', tone: 'bad' },
  changed: { words: 'changed', tone: 'warn' },
} as const;

const lookOf = (change: Change = 'same') => ({
  words: undefined,
  tone: undefined,
  ...LOOKS[change],
});

export function GraphDiff({ changes }: { readonly changes: DagChanges }) {
  const { nodes, edges } = changes;
  const dag = useMemo(() => shownDagOf(changes), [changes]);
  const byId = new Map(nodes.map((node) => [node.node.id, node]));
  // A DAG with blocks runs downward, and needs a row for nearly each node.
  const height = dag.nodes.some(isBlockNode)
    ? Math.min(680, 100 + 56 * nodes.length)
    : Math.min(420, 140 + 30 * nodes.length);
  return (
    <div className={styles['graph']} style={{ height }}>
      <DagGraph
        dag={dag}
        label="Changes of the graph"
        rowsHeight={nodes.every(({ node }) => node.wait ?? isBlockNode(node)) ? 8 : 34}
        focus={nodes.find(({ change }) => change !== 'same')?.node.id}
        nodeLook={(node) => {
          const { id } = node;
          const { change, note } = byId.get(id) ?? {};
          const { words, tone } = lookOf(change);
          return {
            tone,
            testId: `change-${id}`,
            badge: words && <span>{words}</span>,
            rows: node.wait === undefined && !isBlockNode(node) && (
              <code className={`${styles['note']} ellipsis`} title={note}>
                {note}
              </code>
            ),
          };
        }}
        wireLook={(edge, index) => {
          const { words = '', tone } = lookOf(edges[index]?.change);
          // The badge of a node that comes or goes says the same of its edges.
          const isSaid = [edge.from, edge.to].some(
            (id) => byId.get(id)?.change === edges[index]?.change,
          );
          return {
            tone,
            label: isSaid && words !== 'changed' ? undefined : words || undefined,
            title: `${edgeText(edge)} ${words}`,
          };
        }}
      />
    </div>
  );
}
