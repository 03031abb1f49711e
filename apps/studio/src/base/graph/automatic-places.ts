/**
 * The places that the automatic layout stores with a DAG. They depend only on its cards and lines, and not on
 * texts, examples or the size of a window. Any browser can therefore tell whether somebody has moved a card:
 * the stored places then differ from these. Pure.
 */
import type { DagEdge, NodeId } from '@stormglass/core';
import { type Drawing, START } from '../blocks/drawing.ts';
import { isSameData } from '../ui/unchanged.ts';
import { type CardGraph, cardGraphOf, type Places } from './card-graph.ts';
import { type CardSize, downwardLayout, type Spacing } from './downward-layout.ts';
import { BOX_EXTRA_WIDTH, BRANCH_WIDTH, GRID, nodeHeight } from './node-geometry.ts';
import { possibleCutsOf, type Rows, rowsOf } from './rows.ts';
import type { LayoutRequest } from './tidy-layout.ts';

/** The canvas in a window of 1440 by 900 pixels, which a layout should fill. */
const CANVAS = { width: 1_180, height: 680 };
/** A DAG that fits at the first zoom is not cut. Beyond the second, a further column is not worth it. */
const ZOOM = { uncut: 0.62, readable: 0.85 };
const COLUMNS_MAX = 12;
/** The sizes of a typical card, of each card inside a *For each*, and of a label. */
const TYPICAL = { height: 72, held: 104, label: 64 };

export const EDITOR_SPACING: Spacing = {
  rail: 24,
  card: 24,
  lane: 24,
  label: 22,
  below: { plain: 8, labelled: 32, end: 32 },
  arrow: 24,
  channel: 16,
  grid: GRID,
};

function typicalLayoutOf({ cards, lines }: CardGraph, rows: Rows) {
  const held = new Map(cards.map((card) => [card.id, card.held]));
  const leaving = Map.groupBy(lines, ({ from }) => from);
  function sizeOf(id: string): CardSize {
    const count = held.get(id);
    return {
      width: BRANCH_WIDTH + (count === undefined ? 0 : BOX_EXTRA_WIDTH),
      height: TYPICAL.height + (count ?? 0) * TYPICAL.held,
      outcomes: (leaving.get(id) ?? []).map(({ outcome, isPlain }) => ({
        id: outcome,
        labelWidth: isPlain ? 0 : TYPICAL.label,
      })),
    };
  }
  return downwardLayout(rows, sizeOf, EDITOR_SPACING);
}

/**
 * Cuts a long DAG into as many columns of about the same height as fill the canvas best.
 * @param mayBegin whether a card may begin a column
 */
export function cutIntoColumns(
  graph: CardGraph,
  rows: Rows,
  mayBegin: (card: string) => boolean = () => true,
): Rows {
  const { boxes, height } = typicalLayoutOf(graph, rows);
  const candidates = possibleCutsOf(rows).flatMap((at) => {
    const card = rows.rows[at]?.[0];
    return typeof card === 'string' && mayBegin(card) ? { at, y: boxes.get(card)?.y ?? 0 } : [];
  });
  const nearest = (y: number) =>
    candidates.toSorted((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))[0]?.at ?? [];
  let best = { rows, zoom: 0 };
  for (let count = 1; count <= COLUMNS_MAX && best.zoom < ZOOM.readable; count += 1) {
    const even = Array.from({ length: count - 1 }, (_, at) => (height * (at + 1)) / count);
    const cut = { ...rows, cuts: [...new Set(even.flatMap(nearest))] };
    const size = typicalLayoutOf(graph, cut);
    const zoom = Math.min(CANVAS.width / size.width, CANVAS.height / size.height);
    if (count === 1 && zoom >= ZOOM.uncut) return rows;
    if (zoom > best.zoom) best = { rows: cut, zoom };
  }
  return best.rows;
}

/** Returns the places to store for a DAG that runs downward, by card. */
const downwardPlacesOf = (graph: CardGraph, rows: Rows): Places =>
  new Map([...typicalLayoutOf(graph, rows).boxes].map(([id, { x, y }]) => [id, { x, y }]));

export const isPlacedAt = (stored: Places, wanted: Places): boolean =>
  [...stored].every(([id, { x, y }]) => wanted.get(id)?.x === x && wanted.get(id)?.y === y);

interface AutomaticLayout {
  readonly rows: Rows;
  readonly places: Places;
}

const layoutOf = (graph: CardGraph, rows: Rows): AutomaticLayout => ({
  rows,
  places: downwardPlacesOf(graph, rows),
});

let last:
  | { readonly graph: CardGraph; readonly whole: AutomaticLayout; cut?: AutomaticLayout }
  | undefined;

/** In one column, or cut into several. Most edits leave the graph as it is, so the last layouts are kept. */
export function downwardLayoutOf(graph: CardGraph, isCut: boolean): AutomaticLayout {
  if (last === undefined || !isSameData(last.graph, graph))
    last = { graph, whole: layoutOf(graph, rowsOf(graph)) };
  if (!isCut) return last.whole;
  return (last.cut ??= layoutOf(graph, cutIntoColumns(graph, last.whole.rows)));
}

/** Returns the rows that the stored places stand for, or `undefined` if somebody has moved a card. */
export const automaticRowsOf = (graph: CardGraph, stored: Places): Rows | undefined =>
  [false, true]
    .values()
    .map((isCut) => downwardLayoutOf(graph, isCut))
    .find(({ places }) => isPlacedAt(stored, places))?.rows;

/**
 * Returns what Dagre lays out for a DAG of functions. Each node has room for its lines and for a run.
 * @param edges those into one node in the order of its ports
 */
export function rightwardRequestOf(drawing: Drawing, edges: readonly DagEdge[]): LayoutRequest {
  const { cards, lines } = cardGraphOf(drawing);
  const { receiver } = drawing.start;
  const nodeOf = (card: string): NodeId => (card === START ? (receiver?.id ?? START) : card);
  const positions = new Map(edges.map((edge, at) => [edge, at]));
  const stored = new Map(drawing.lines.map(({ key, edges: [edge] }) => [key, edge]));
  const leaving = Map.groupBy(lines, ({ from }) => from);
  const arriving = Map.groupBy(edges, ({ to }) => to);
  // The cards from which a join can be reached.
  const sources = Map.groupBy(lines, ({ to }) => to);
  const joining = new Set([...sources].flatMap(([id, own]) => (own.length > 1 ? id : [])));
  for (const id of joining) for (const { from } of sources.get(id) ?? []) joining.add(from);
  const outcomesOf = (card: string) => [
    ...new Set(leaving.get(card)?.map(({ outcome }) => outcome)),
  ];
  const portsOf = (card: string) =>
    new Set(arriving.get(card)?.flatMap(({ parameter }) => parameter ?? []));
  const labelledOf = (card: string) =>
    new Set(leaving.get(card)?.flatMap(({ outcome, isPlain }) => (isPlain ? [] : outcome)));
  return {
    nodes: cards.slice(receiver ? 0 : 1).map(({ id }) => ({
      id: nodeOf(id),
      height: nodeHeight(portsOf(id).size + labelledOf(id).size),
    })),
    edges: lines
      .flatMap(({ key, from, to, outcome }, at) => {
        const edge = stored.get(key);
        // Parallel branches keep the order in which they were added, until a join's ports decide it.
        const added = joining.has(from) ? 0 : at / lines.length;
        const line = { from: nodeOf(from), to, rank: outcomesOf(from).indexOf(outcome) + added };
        return edge ? { line, position: positions.get(edge) ?? 0 } : [];
      })
      .toSorted((a, b) => a.position - b.position)
      .map(({ line }) => line),
    shape: CANVAS,
  };
}
