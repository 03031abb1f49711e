/**
 * A DAG without the nodes and edges that only serve its blocks' chips, for the screens that show its runs.
 * Pure.
 */
import type { DagEdge, NodeId } from '@stormglass/core';
import { type Card, type Drawing, drawingOf, START } from '../blocks/drawing.ts';
import { isBlockNode } from '../document/block-functions.ts';
import { storedFormOf } from '../document/forms.ts';
import { outputId } from '../document/outputs.ts';
import { automaticRowsOf, cutIntoColumns } from '../graph/automatic-places.ts';
import { cardGraphOf, cardPlacesOf, isDrawnDownward, type Places } from '../graph/card-graph.ts';
import { NODE_WIDTH } from '../graph/node-geometry.ts';
import { isCard, possibleCutsOf, type Rows, rowsOf } from '../graph/rows.ts';
import { shortLabel } from './arrange.ts';
import type { ShownLine, ShownRows } from './downward.ts';
import type { ShownDag } from './use-drawing.ts';

interface FoldedDag {
  readonly shown: ShownDag;
  /** For each shown edge, its place among the DAG's own. */
  readonly indexes: readonly number[];
  /** Each *For each* is shown as the node of its items. */
  readonly boxes: readonly Card[];
  /** Present if the DAG runs downward. */
  readonly downward?: ShownRows | undefined;
}

/** Returns the rows that the editor shows, or `undefined` if the DAG runs to the right there. */
function editorRowsOf(drawing: Drawing, places: Places): Rows | undefined {
  const graph = cardGraphOf(drawing);
  const isPlaced =
    places.size === drawing.cards.length + Number(drawing.start.receiver !== undefined);
  if (!isDrawnDownward(drawing, isPlaced ? places : new Map())) return undefined;
  if (!isPlaced) return cutIntoColumns(graph, rowsOf(graph));
  const automatic = automaticRowsOf(graph, places);
  if (automatic !== undefined) return automatic;
  const steps = graph.lines.flatMap(({ from, to }) => {
    const [start, end] = [places.get(from), places.get(to)];
    return start && end ? { to, right: end.x - start.x, down: end.y - start.y } : [];
  });
  if (steps.length > 0 && steps.every(({ right, down }) => right >= NODE_WIDTH && down < right))
    return undefined;
  const upward = steps.filter(({ down }) => down <= 0);
  if (upward.length === 0) return rowsOf(graph, places);
  // The drawing has several columns, and its heights say nothing about its rows.
  const rows = rowsOf(graph);
  const cuts = possibleCutsOf(rows).filter((at) =>
    upward.some(({ to }) => to === rows.rows[at]?.[0]),
  );
  return { ...rows, cuts };
}

/** A start without a node is not shown. */
function withoutStart({ rows, branches, cuts }: Rows): Rows {
  return {
    rows: rows.slice(1).map((row) => row.filter((cell) => isCard(cell) || cell.from !== START)),
    branches: new Map([...branches].filter(([card]) => card !== START)),
    cuts: cuts.map((at) => at - 1),
  };
}

function shownRowsOf(dag: ShownDag, drawing: Drawing): ShownRows | undefined {
  const { cards, start, cardById } = drawing;
  const rows = editorRowsOf(
    drawing,
    cardPlacesOf(drawing, new Map(Object.entries(dag.layout ?? {}))),
  );
  if (rows === undefined) return undefined;
  const nodeOf = new Map(cards.map(({ id, node }) => [id, node.id]));
  if (start.receiver !== undefined) nodeOf.set(START, start.receiver.id);
  const lines = drawing.lines.map(({ key, from, to, output, edges }): [string, ShownLine] => {
    const [first] = edges;
    const edge: DagEdge = { ...first, from: nodeOf.get(from) ?? from, to: nodeOf.get(to) ?? to };
    const outcome = cardById.get(from)?.outcomes.find(({ id }) => id === outputId(output));
    const index = first === undefined ? -1 : dag.edges.indexOf(first);
    return [key, { edge, index, isOnlyAfter: true, label: shortLabel(outcome?.label ?? '') }];
  });
  return { rows: start.receiver ? rows : withoutStart(rows), nodeOf, lines: new Map(lines) };
}

export function foldedDagOf(dag: ShownDag): FoldedDag {
  const whole = { shown: dag, indexes: dag.edges.map((_, at) => at), boxes: [] };
  if (!dag.nodes.some(isBlockNode)) return whole;
  const drawing = drawingOf(dag);
  const downward = shownRowsOf(dag, drawing);
  if (dag.nodes.every((node) => storedFormOf(node) === undefined)) return { ...whole, downward };
  const { cards, start, precedence, portChips } = drawing;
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
  const indexes = kept.map(({ at }) => at);
  return { shown: { ...dag, nodes, edges, layout }, indexes, boxes, downward };
}
