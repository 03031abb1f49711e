/**
 * Stacks a small DAG with blocks downward, where its own places leave no room for their sentences. Pure.
 */
import { type DagEdge, must, topologicalOrder, withAllBehind } from '@stormglass/core';
import { type Arrangement, type Drawing, linesOf, type Placed, textWidthOf } from './arrange.ts';
import { labelBoxOf } from './label-places.ts';
import { type WirePath, wirePathsOf } from './wire-paths.ts';

const NODES_MAX = 12;
/** `NodeCard.module.css` has the same measures. `beside` is for the icon, the mark and the time. */
const ROW = { type: 14, beside: 148, widthMin: 240, widthMax: 460, height: 42, line: 20 };
const GAP = { plain: 22, labelled: 38 };
/** A line to the next row leaves below the icon. */
const BELOW_ICON = 24;
const LANE = 16;
const BEND = 8;

export interface Column extends Arrangement {
  readonly wires: readonly WirePath[];
}

/** Other lines say the same, and a chip shows the value that it brings. */
function isImplied(edge: DagEdge, { edges, items }: Drawing): boolean {
  const others = edges.filter(({ from, to }) => from !== edge.from || to !== edge.to);
  return (
    edge.when === undefined &&
    edge.required !== true &&
    items.some(({ id, sentence }) => id === edge.to && sentence !== undefined) &&
    withAllBehind([edge.from], { edges: others }).has(edge.to)
  );
}

/** `undefined` for a DAG without blocks, with notes, or with too many nodes. */
export function columnOf(drawing: Drawing, room: number): Column | undefined {
  const { items, edges, labelOf } = drawing;
  if (items.length > NODES_MAX || items.some(({ text }) => text !== undefined)) return undefined;
  if (items.every(({ sentence }) => sentence === undefined)) return undefined;
  const order = topologicalOrder({ nodes: items.map(({ id }) => ({ id, function: id })), edges });
  const spread = order.map((id, x) => ({ id, x: 2 * x, y: 0, width: 1, height: 1 }));
  const lines = wirePathsOf(spread, edges)
    .filter(({ edge }) => !isImplied(edge, drawing))
    .map((wire) => {
      const label = labelOf(wire.edge);
      const [from, to] = [order.indexOf(wire.edge.from), order.indexOf(wire.edge.to)];
      return { wire, from, to, label: label === undefined ? 0 : labelBoxOf(label, wire.end).width };
    });
  // A line that passes rows has a lane at the left, the shortest nearest.
  const lanes = new Map<unknown, number>();
  let left = 0;
  for (const line of lines.toSorted((a, b) => a.to - a.from - (b.to - b.from))) {
    if (line.to === line.from + 1) continue;
    lanes.set(line, left + Math.max(LANE, line.label / 2));
    left += Math.max(LANE, line.label);
  }
  const texts = order.map((id) => items.find((item) => item.id === id)?.sentence?.[0] ?? id);
  const wanted = Math.max(
    ROW.widthMin,
    ...texts.map((text) => textWidthOf(text, ROW.type) + ROW.beside),
  );
  const width = Math.max(ROW.widthMin, Math.min(wanted, ROW.widthMax, room - left));
  const boxes: Placed[] = [];
  let y = 0;
  for (const [at, id] of order.entries()) {
    const height =
      ROW.height + ROW.line * (linesOf(texts[at] ?? '', width - ROW.beside, ROW.type) - 1);
    boxes.push({ id, x: left, y, width, height });
    const isLabelled = lines.some(({ from, label }) => from === at && label > 0);
    y += height + (at === order.length - 1 ? 0 : GAP[isLabelled ? 'labelled' : 'plain']);
  }
  const used = new Map<number, number>();
  const wires = lines.map((line): WirePath => {
    const [from, to] = [must(boxes[line.from], 'a source'), must(boxes[line.to], 'a target')];
    const [bottom, lane] = [from.y + from.height, lanes.get(line)];
    if (lane === undefined) {
      const x = left + (used.get(line.from) ?? BELOW_ICON);
      used.set(line.from, x - left + line.label + 2 * LANE);
      const middle = { x: x + BEND + line.label / 2, y: (bottom + to.y) / 2 };
      const path = `M${x} ${bottom}V${to.y}`;
      return { ...line.wire, path, end: { x, y: to.y }, endsDown: true, middle, points: [middle] };
    }
    const [x, start, end] = [left - lane, from.y + from.height / 2, to.y + to.height / 2];
    const turns = `H${x + BEND}Q${x} ${start} ${x} ${start + BEND}V${end - BEND}Q${x} ${end} ${x + BEND} ${end}`;
    const middle = { x, y: bottom + GAP.labelled / 2 };
    const path = `M${left} ${start}${turns}H${left}`;
    return { ...line.wire, path, end: { x: left, y: end }, middle, points: [middle] };
  });
  return { form: 'row', zoom: 1, boxes, wires, width: left + width, height: y };
}
