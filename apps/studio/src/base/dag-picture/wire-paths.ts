/** The lines between arranged nodes. A line passes the nodes between its ends on a lane of its own. Pure. */
import type { DagEdge, NodePlace } from '@stormglass/core';
import type { Placed } from './arrange.ts';

/** One line stands for all edges between two nodes that have the same condition. */
export interface WirePath {
  /** The first of those edges, and its position in the DAG. */
  readonly edge: DagEdge;
  readonly index: number;
  /** None of those edges brings a value. */
  readonly isOnlyAfter: boolean;
  /** SVG path data. */
  readonly path: string;
  readonly end: NodePlace;
  /** It arrives from above, and not from the left. */
  readonly endsDown?: boolean;
  /** In a DAG that runs downward, the label of its outcome. Of lines that share one, the first has it. */
  readonly outcomeLabel?: { readonly text: string; readonly place: NodePlace } | undefined;
  /** The best place for its label, and places all along it. */
  readonly middle: NodePlace;
  readonly points: readonly NodePlace[];
}

const CLEARANCE = 5;
/** The width of the curve by which a line changes its height. */
const BEND = { min: 12, max: 96 };
const PORT_DISTANCE = 18;
const LANE_DISTANCE = 7;
const POINT_DISTANCE = 10;

const curveTo = (from: NodePlace, to: NodePlace): string => {
  const x = (from.x + to.x) / 2;
  return `C${x} ${from.y} ${x} ${to.y} ${to.x} ${to.y}`;
};

const covers = (box: Placed, a: number, b = a): boolean =>
  Math.max(a, b) > box.y - CLEARANCE + 1 && Math.min(a, b) < box.y + box.height + CLEARANCE - 1;

/** A level part of a line. */
interface Stretch {
  readonly y: number;
  readonly left: number;
  readonly right: number;
  /** The ends of its line. */
  readonly ends: readonly NodePlace[];
}

type Way = Pick<WirePath, 'path' | 'middle' | 'points'> & { readonly stretch?: Stretch };

/** Two stretches would look like one line. Lines that fork from one port, or meet in it, may. */
const merges = (a: Stretch, b: Stretch): boolean =>
  Math.abs(a.y - b.y) < LANE_DISTANCE - 1 &&
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > BEND.min &&
  !a.ends.some(({ x, y }) => y === a.y && b.ends.some((end) => end.x === x && end.y === y));

/** The lanes beside the boxes and beside other lines at which no box stands, nearest to both ends first. */
const lanesOf = (boxes: readonly Placed[], taken: readonly Stretch[], start: number, end: number) =>
  [
    ...new Set([
      ...boxes.flatMap(({ y, height }) => [y - CLEARANCE, y + height + CLEARANCE]),
      ...taken.flatMap(({ y }) => [y - LANE_DISTANCE, y + LANE_DISTANCE]),
    ]),
  ]
    .filter((lane) => !boxes.some((box) => covers(box, lane)))
    .toSorted(
      (a, b) => Math.abs(a - start) + Math.abs(a - end) - Math.abs(b - start) - Math.abs(b - end),
    );

/** Places on the curve of {@link curveTo}, without its start. */
function pointsTo(from: NodePlace, to: NodePlace): NodePlace[] {
  const length = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / POINT_DISTANCE);
  return Array.from({ length }, (_, at) => {
    const t = (at + 1) / length;
    const [across, down] = [1.5 * t * (1 - t) + t ** 3, 3 * t * t - 2 * t ** 3];
    return { x: from.x + across * (to.x - from.x), y: from.y + down * (to.y - from.y) };
  });
}

interface RoutingContext {
  readonly boxes: readonly Placed[];
  /** The stretches of the lines that are drawn already. */
  readonly taken: readonly Stretch[];
}

const nearby = ({ boxes, taken }: RoutingContext, left: number, right: number): RoutingContext => ({
  boxes: boxes.filter(({ x, width }) => x + width > left && x < right),
  taken: taken.filter((one) => one.right > left && one.left < right),
});

function forward(start: NodePlace, end: NodePlace, around: RoutingContext, isFork: boolean): Way {
  const begin = `M${start.x} ${start.y}`;
  const direct = (): Way => ({
    path: begin + curveTo(start, end),
    middle: { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 },
    points: pointsTo(start, end),
  });
  const { boxes, taken } = nearby(around, start.x, end.x);
  if (end.x - start.x < 1.5 * BEND.max && !boxes.some((box) => covers(box, start.y, end.y)))
    return direct();
  const own = isFork ? [end.y, start.y] : [start.y, end.y];
  const bend = Math.min(BEND.max, (end.x - start.x) / 2);
  const passable = [...own, ...lanesOf(boxes, taken, start.y, end.y)].flatMap((y): Stretch[] => {
    const edgesAt = (port: number, side: (box: Placed) => number) =>
      boxes.filter((box) => covers(box, port, y)).map(side);
    const left = Math.min(start.x + bend, ...edgesAt(start.y, ({ x }) => x));
    const right = Math.max(end.x - bend, ...edgesAt(end.y, ({ x, width }) => x + width));
    const isFree = !boxes.some((box) => covers(box, y));
    return isFree && left - start.x >= BEND.min && end.x - right >= BEND.min
      ? [{ y, left, right, ends: [start, end] }]
      : [];
  });
  const stretch = passable.find((one) => !taken.some((other) => merges(one, other))) ?? passable[0];
  if (stretch === undefined) return direct();
  const { y, left, right } = stretch;
  const [from, to] = [
    { x: left, y },
    { x: right, y },
  ];
  return {
    path: `${begin}${curveTo(start, from)}H${right}${curveTo(to, end)}`,
    // Near the end, the labels of a fork's lines are furthest apart.
    middle: { x: Math.max((left + right) / 2, right - (y === end.y ? 0 : 40)), y },
    points: [...pointsTo(start, from), ...pointsTo(from, to), ...pointsTo(to, end)],
    stretch,
  };
}

/** In a DAG that is wrapped into rows. */
function backward(start: NodePlace, end: NodePlace, around: RoutingContext): Way {
  const { boxes, taken } = nearby(around, end.x, start.x);
  const stretchAt = (y: number): Stretch => ({ y, left: end.x, right: start.x, ends: [] });
  const lanes = lanesOf(boxes, taken, start.y, end.y);
  const y =
    lanes.find((lane) => !taken.some((other) => merges(stretchAt(lane), other))) ??
    lanes[0] ??
    end.y;
  const [right, left] = [start.x + BEND.min * 1.5, end.x - BEND.min * 1.5];
  return {
    path: `M${start.x} ${start.y}C${right} ${start.y} ${right} ${y} ${start.x} ${y}H${end.x}C${left} ${y} ${left} ${end.y} ${end.x} ${end.y}`,
    middle: { x: (start.x + end.x) / 2, y },
    points: pointsTo({ x: start.x, y }, { x: end.x, y }),
    stretch: stretchAt(y),
  };
}

const keyOf = ({ from, to, when }: DagEdge): string => `${from} ${to} ${when}`;

export function wirePathsOf(boxes: readonly Placed[], edges: readonly DagEdge[]): WirePath[] {
  const byId = new Map(boxes.map((box) => [box.id, box]));
  const alike = Map.groupBy(edges.entries(), ([, edge]) => keyOf(edge));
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
  const ported = wires.map((wire) => {
    const { source, target } = wire;
    const start = { x: source.x + source.width, y: portOf(source, leaving.get(source), wire) };
    const end = { x: target.x, y: portOf(target, arriving.get(target), wire) };
    return { ...wire, start, end, offCentre: Math.abs(start.y - source.y - source.height / 2) };
  });
  const taken: Stretch[] = [];
  // The inner lanes go to short lines and to those from inner ports, so that few lines cross.
  return ported
    .toSorted((a, b) => a.end.x - a.start.x - (b.end.x - b.start.x) || a.offCentre - b.offCentre)
    .map(({ edge, index, source, target, start, end }) => {
      const isFork = (leaving.get(source)?.length ?? 0) > (arriving.get(target)?.length ?? 0);
      const around = { boxes, taken };
      const { stretch, ...way }: Way =
        end.x > start.x ? forward(start, end, around, isFork) : backward(start, end, around);
      if (stretch !== undefined) taken.push(stretch);
      const group = alike.get(keyOf(edge)) ?? [];
      const isOnlyAfter = group.every(([, { parameter }]) => parameter === undefined);
      return { edge, index, isOnlyAfter, end, ...way };
    })
    .toSorted((a, b) => a.index - b.index);
}
