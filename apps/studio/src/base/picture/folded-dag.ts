/**
 * A DAG without the nodes and edges that only serve its blocks' chips, for the screens that show its runs.
 * Pure.
 */
import type { DagEdge, NodeId } from '@stormglass/core';
import { drawingOf } from '../blocks/drawing.ts';
import { storedFormOf } from '../document/forms.ts';
import type { ShownDag } from './use-drawing.ts';

/** Room for the sentence of a *For each* above the node of its items. */
const LIST_HEIGHT = 96;

interface FoldedDag {
  readonly shown: ShownDag;
  /** For each shown edge, its place among the DAG's own. */
  readonly indexes: readonly number[];
}

/** A *For each* keeps the two nodes that can fail: its list, and its items. */
export function foldedDagOf(dag: ShownDag): FoldedDag {
  if (dag.nodes.every((node) => storedFormOf(node) === undefined))
    return { shown: dag, indexes: dag.edges.map((_, at) => at) };
  const { cards, start, precedence, portChips } = drawingOf(dag);
  const boxes = cards.filter(({ kind }) => kind === 'each');
  const items = new Map(boxes.map(({ id, node }) => [id, node.id]));
  const isHidden = (id: NodeId) => items.has(id) || id === start.parts?.id;
  const lines = new Set(precedence.lines);
  const kept = [...dag.edges.entries()].filter(
    ([, edge]) => lines.has(edge) && !portChips.has(edge) && !isHidden(edge.to),
  );
  const edges = kept.map(([, edge]): DagEdge => ({
    ...edge,
    from: items.get(edge.from) ?? edge.from,
  }));
  const places = boxes.flatMap(({ id, entry, node }) => {
    const place = dag.layout?.[id];
    return place === undefined
      ? []
      : [
          [entry, place],
          [node.id, { x: place.x, y: place.y + LIST_HEIGHT }],
        ];
  });
  const layout = { ...dag.layout, ...Object.fromEntries(places) };
  const nodes = dag.nodes.filter(({ id }) => !isHidden(id));
  return { shown: { ...dag, nodes, edges, layout }, indexes: kept.map(([at]) => at) };
}
