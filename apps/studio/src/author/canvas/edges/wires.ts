/**
 * Edges as lines between boxes, in canvas pixels: where they run, and which boxes they touch. Pure.
 */
import type { NodePlace } from '@stormglass/core';
import { getBezierPath, Position, type Rect } from '@xyflow/react';
import type { Route, Wire } from '../layout/route-wires.ts';
import type { FlowEdge, FlowNode } from '../flow-model.ts';
import { NODE_WIDTH, PORT_SIZE } from '../../../base/graph/node-geometry.ts';

export const boxOf = ({ position, measured }: FlowNode): Rect => ({
  ...position,
  width: NODE_WIDTH,
  height: measured?.height ?? 0,
});

function portOf(node: FlowNode | undefined, type: 'source' | 'target', id: unknown) {
  const handle = node?.handles?.find((one) => one.type === type && one.id === id);
  return (
    node &&
    handle && {
      x: node.position.x + handle.x + (type === 'source' ? PORT_SIZE : 0),
      y: node.position.y + handle.y + PORT_SIZE / 2,
    }
  );
}

export function wiresOf(nodes: readonly FlowNode[], edges: readonly FlowEdge[]): Wire[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  return edges.flatMap(({ id, source, sourceHandle, target, targetHandle }) => {
    const start = portOf(byId.get(source), 'source', sourceHandle);
    const end = portOf(byId.get(target), 'target', targetHandle);
    return start && end ? { id, start, end } : [];
  });
}

/** The curve of an edge without a route, as an SVG path. */
export const curveOf = (start: NodePlace, end: NodePlace): string =>
  getBezierPath({
    ...{ sourceX: start.x, sourceY: start.y, sourcePosition: Position.Right },
    ...{ targetX: end.x, targetY: end.y, targetPosition: Position.Left },
  })[0];

/** The head of a dashed line that ends at this point, as an SVG path. */
export const arrowAt = ({ x, y }: NodePlace): string => `M${x + 3} ${y}l-8-4.5v9z`;

const SAMPLE_STEP = 12;

function samplesBetween(from: NodePlace, to: NodePlace, at: (share: number) => NodePlace) {
  const steps = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / SAMPLE_STEP) + 4;
  const count = Math.min(steps, 400);
  return Array.from({ length: count + 1 }, (_, step) => at(step / count));
}

/** Points along a wire: on its route, or else on the curve that `curveOf` draws. */
function samplesOf({ start, end }: Wire, route?: Route): NodePlace[] {
  if (route !== undefined)
    return route.slice(1).flatMap((to, at) => {
      const from = route[at] ?? to;
      return samplesBetween(from, to, (t) => ({
        x: from.x + (to.x - from.x) * t,
        y: from.y + (to.y - from.y) * t,
      }));
    });
  const across = end.x - start.x;
  const reach = across >= 0 ? across / 2 : 6.25 * Math.sqrt(-across);
  return samplesBetween(start, end, (t) => {
    const eased = t * t * (3 - 2 * t);
    return {
      x: start.x + across * eased + 3 * reach * t * (1 - t) * (1 - 2 * t),
      y: start.y + (end.y - start.y) * eased,
    };
  });
}

const isIn = ({ x, y }: NodePlace, box: Rect, margin = 0): boolean =>
  x > box.x - margin &&
  x < box.x + box.width + margin &&
  y > box.y - margin &&
  y < box.y + box.height + margin;

/** A curve that comes this close to a node could be taken for one of its edges. Ports reach further. */
const CLEARANCE = 4;

export function passesABox(wire: Wire, boxes: readonly Rect[]): boolean {
  const { start, end } = wire;
  const [top, bottom] = [Math.min(start.y, end.y), Math.max(start.y, end.y)];
  const near = boxes.filter(
    ({ x, y, width, height }) =>
      y - CLEARANCE < bottom &&
      y + height + CLEARANCE > top &&
      (end.x < start.x || (x + width + CLEARANCE > start.x && x - CLEARANCE < end.x)),
  );
  return (
    near.length > 0 &&
    samplesOf(wire).some((point) => near.some((box) => isIn(point, box, CLEARANCE)))
  );
}

/** The id of the wire that runs through the box, nearest to its middle. */
export function wireThrough(
  box: Rect,
  wires: readonly Wire[],
  routes: ReadonlyMap<string, Route>,
): string | undefined {
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  let nearest: { readonly id: string; readonly distance: number } | undefined;
  for (const wire of wires) {
    for (const point of samplesOf(wire, routes.get(wire.id))) {
      if (!isIn(point, box)) continue;
      const distance = Math.hypot(point.x - middle.x, point.y - middle.y);
      if (distance < (nearest?.distance ?? Infinity)) nearest = { id: wire.id, distance };
    }
  }
  return nearest?.id;
}

const CORNER = 12;
/** React Flow measures ports, which a border shifts. */
const TOLERANCE = 5;

const isNear = (a: NodePlace | undefined, b: NodePlace): boolean =>
  a !== undefined && Math.hypot(a.x - b.x, a.y - b.y) < TOLERANCE;

function towards(from: NodePlace, to: NodePlace): string {
  const share = Math.min(0.5, CORNER / Math.hypot(to.x - from.x, to.y - from.y));
  return `${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
}

/** An edge's SVG path, and the stretch that has room for a label. A route for other ends is ignored. */
export function lineOf(start: NodePlace, end: NodePlace, route: Route = []) {
  if (!isNear(route[0], start) || !isNear(route.at(-1), end))
    return { path: curveOf(start, end), from: start, to: end };
  const stretches = route.slice(1).map((to, at) => ({ from: route[at] ?? to, to }));
  const corners = stretches.slice(1).map(({ from: corner, to }, at) => {
    const before = route[at] ?? corner;
    return `L${towards(corner, before)}Q${corner.x} ${corner.y} ${towards(corner, to)}`;
  });
  const [longest = { from: start, to: end }] = stretches.toSorted(
    (a, b) => Math.abs(b.to.x - b.from.x) - Math.abs(a.to.x - a.from.x),
  );
  const [from = start, to = end] = [longest.from, longest.to].toSorted((a, b) => a.x - b.x);
  return { path: `M${start.x} ${route[0]?.y}${corners.join('')}H${end.x}`, from, to };
}
