/** The lines between arranged nodes. A line passes the nodes between its ends on a free lane. Pure. */
import type { DagEdge, NodePlace } from '@stormglass/core';
import type { Placed } from './arrange.ts';

/** One line stands for all edges between two nodes that have the same condition. */
export interface WirePath {
  /** The first of those edges, and its position in the DAG. */
  readonly edge: DagEdge;
  readonly index: number;
  /** SVG path data. */
  readonly path: string;
  readonly end: NodePlace;
  /** A place for its label. */
  readonly middle: NodePlace;
}

const CLEARANCE = 5;
/** The width of the curve by which a line changes its height. */
const BEND = { min: 12, max: 96 };
const PORT_DISTANCE = 18;

const curveTo = (from: NodePlace, to: NodePlace): string => {
  const x = (from.x + to.x) / 2;
  return `C${x} ${from.y} ${x} ${to.y} ${to.x} ${to.y}`;
};

const covers = (box: Placed, a: number, b = a): boolean =>
  Math.max(a, b) > box.y - CLEARANCE + 1 && Math.min(a, b) < box.y + box.height + CLEARANCE - 1;

/** The heights beside the boxes at which none of them stands, nearest to both ends first. */
const lanesOf = (boxes: readonly Placed[], start: number, end: number): number[] =>
  [...new Set(boxes.flatMap(({ y, height }) => [y - CLEARANCE, y + height + CLEARANCE]))]
    .filter((lane) => !boxes.some((box) => covers(box, lane)))
    .toSorted(
      (a, b) => Math.abs(a - start) + Math.abs(a - end) - Math.abs(b - start) - Math.abs(b - end),
    );

type Way = Pick<WirePath, 'path' | 'middle'>;

function forward(start: NodePlace, end: NodePlace, boxes: readonly Placed[], isFork: boolean): Way {
  const begin = `M${start.x} ${start.y}`;
  const direct = {
    path: begin + curveTo(start, end),
    middle: { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 },
  };
  const between = boxes.filter(({ x, width }) => x + width > start.x && x < end.x);
  if (end.x - start.x < 1.5 * BEND.max && !between.some((box) => covers(box, start.y, end.y)))
    return direct;
  const own = isFork ? [end.y, start.y] : [start.y, end.y];
  for (const y of [...own, ...lanesOf(between, start.y, end.y)]) {
    const edgesAt = (port: number, side: (box: Placed) => number) =>
      between.filter((box) => covers(box, port, y)).map(side);
    const bend = Math.min(BEND.max, (end.x - start.x) / 2);
    const from = { x: Math.min(start.x + bend, ...edgesAt(start.y, ({ x }) => x)), y };
    const to = { x: Math.max(end.x - bend, ...edgesAt(end.y, ({ x, width }) => x + width)), y };
    const isFree = !between.some((box) => covers(box, y));
    if (isFree && from.x - start.x >= BEND.min && end.x - to.x >= BEND.min) {
      // Near the end, the labels of a fork's lines are furthest apart.
      const middle = { x: Math.max((from.x + to.x) / 2, to.x - (y === end.y ? 0 : 40)), y };
      return { path: `${begin}${curveTo(start, from)}H${to.x}${curveTo(to, end)}`, middle };
    }
  }
  return direct;
}

/** In a DAG that is wrapped into rows. */
function backward(start: NodePlace, end: NodePlace, boxes: readonly Placed[]): Way {
  const between = boxes.filter(({ x, width }) => x + width > end.x && x < start.x);
  const [y = end.y] = lanesOf(between, start.y, end.y);
  const [right, left] = [start.x + BEND.min * 1.5, end.x - BEND.min * 1.5];
  return {
    path: `M${start.x} ${start.y}C${right} ${start.y} ${right} ${y} ${start.x} ${y}H${end.x}C${left} ${y} ${left} ${end.y} ${end.x} ${end.y}`,
    middle: { x: (start.x + end.x) / 2, y },
  };
}

export function wirePathsOf(boxes: readonly Placed[], edges: readonly DagEdge[]): WirePath[] {
  const byId = new Map(boxes.map((box) => [box.id, box]));
  const alike = Map.groupBy(edges.entries(), ([, { from, to, when }]) => `${from} ${to} ${when}`);
  const wires = [...alike.values()]
    .flatMap((group) => group.slice(0, 1))
    .flatMap(([index, edge]) => {
      const [source, target] = [byId.get(edge.from), byId.get(edge.to)];
      return source && target ? { index, edge, source, target } : [];
    });
  type Wire = (typeof wires)[number];
  const leaving = Map.groupBy(
    wires.toSorted((a, b) => a.target.y - b.target.y),
    ({ source }) => source,
  );
  const arriving = Map.groupBy(
    wires.toSorted((a, b) => a.source.y - b.source.y),
    ({ target }) => target,
  );
  /** The lines without a condition meet in one point. Each other line has its own. */
  const portOf = (box: Placed, all: readonly Wire[] = [], wire: Wire): number => {
    const portName = (one: Wire) => (one.edge.when === undefined ? undefined : one);
    const ports = [...new Set(all.map(portName))];
    const pitch = Math.min(PORT_DISTANCE, (0.75 * box.height) / ports.length);
    return (
      box.y + box.height / 2 + (ports.indexOf(portName(wire)) - (ports.length - 1) / 2) * pitch
    );
  };
  return wires.map((wire) => {
    const { edge, index, source, target } = wire;
    const start = { x: source.x + source.width, y: portOf(source, leaving.get(source), wire) };
    const end = { x: target.x, y: portOf(target, arriving.get(target), wire) };
    const isFork = (leaving.get(source)?.length ?? 0) > (arriving.get(target)?.length ?? 0);
    const way = end.x > start.x ? forward(start, end, boxes, isFork) : backward(start, end, boxes);
    return { edge, index, end, ...way };
  });
}
