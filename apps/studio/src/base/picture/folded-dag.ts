/**
 * A DAG without the nodes and edges that only serve its blocks' chips, for the screens that show its runs.
 * Pure.
 */
import type { NodeId } from '@stormglass/core';
import { type Card, drawingOf } from '../blocks/drawing.ts';
import { storedFormOf } from '../document/forms.ts';
import type { ShownDag } from './use-drawing.ts';

interface FoldedDag {
  readonly shown: ShownDag;
  /** For each shown edge, its place among the DAG's own. */
  readonly indexes: readonly number[];
  /** Each *For each* is shown as the node of its items. */
  readonly boxes: readonly Card[];
}

export function foldedDagOf(dag: ShownDag): FoldedDag {
  if (dag.nodes.every((node) => storedFormOf(node) === undefined))
    return { shown: dag, indexes: dag.edges.map((_, at) => at), boxes: [] };
  const { cards, start, precedence, portChips } = drawingOf(dag);
  const boxes = cards.filter(({ kind }) => kind === 'each');
  const shownIdOf = (id: NodeId) => boxes.find(({ nodes }) => nodes.includes(id))?.node.id ?? id;
  const lines = new Set(precedence.lines);
  const kept = [...dag.edges.entries()]
    .filter(([, edge]) => lines.has(edge) && !portChips.has(edge))
    .map(([at, edge]) => ({
      at,
      edge: { ...edge, from: shownIdOf(edge.from), to: shownIdOf(edge.to) },
    }))
    .filter(({ edge }) => edge.from !== edge.to);
  const places = boxes.flatMap(({ id, node }) => {
    const place = dag.layout?.[id];
    return place === undefined ? [] : [[node.id, place]];
  });
  const layout = { ...dag.layout, ...Object.fromEntries(places) };
  const nodes = dag.nodes.filter(({ id }) => shownIdOf(id) === id && id !== start.parts?.id);
  const edges = kept.map(({ edge }) => edge);
  return { shown: { ...dag, nodes, edges, layout }, indexes: kept.map(({ at }) => at), boxes };
}
