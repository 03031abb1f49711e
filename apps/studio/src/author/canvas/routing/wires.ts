/** Lines between boxes, in canvas pixels: their paths and heads, and which of them a box touches. Pure. */
import type { NodePlace } from '@stormglass/core';
import type { Rect } from '@xyflow/react';
import { distance, type Route, stretchesOf } from '../../../base/graph/route-path.ts';
import type { Wire } from './route-wires.ts';

const STUB = 16;

/** A route that minds no card: for a line that is dragged, and until the real one is found. */
export function plainRoute({ start, end, leaves, arrives }: Omit<Wire, 'id'>): Route {
  const step = ({ x, y }: NodePlace, heading: Wire['leaves'], by: number) =>
    heading === 'right' ? { x: x + by, y } : { x, y: y + by };
  const [a, b] = [step(start, leaves, STUB), step(end, arrives, -STUB)];
  const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2];
  const across = [
    { x, y: a.y },
    { x, y: b.y },
  ];
  const down = [
    { x: a.x, y },
    { x: b.x, y },
  ];
  if (leaves === 'right' && arrives === 'right')
    return end.x > start.x ? [start, ...across, end] : [start, a, ...down, b, end];
  if (leaves === 'down' && arrives === 'down')
    return end.y > start.y ? [start, ...down, end] : [start, a, ...across, b, end];
  const isAhead = b.x >= a.x && b.y >= a.y;
  const corner = isAhead === (leaves === 'right') ? { x: b.x, y: a.y } : { x: a.x, y: b.y };
  return [start, a, corner, b, end];
}

/** The head at a wire's end, as an SVG path. */
export const headOf = ({ end: { x, y }, arrives }: Pick<Wire, 'end' | 'arrives'>): string =>
  arrives === 'right' ? `M${x - 1} ${y}l-7-4.5v9z` : `M${x} ${y - 1}l-4.5-7h9z`;

const between = (value: number, a: number, b: number): number =>
  Math.max(Math.min(a, b), Math.min(Math.max(a, b), value));

/** The id of the route that runs through the box, nearest to its middle. */
export function wireThrough(box: Rect, routes: ReadonlyMap<string, Route>): string | undefined {
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const hits = [...routes].flatMap(([id, route]) =>
    stretchesOf(route).flatMap(({ from, to }) => {
      const near = { x: between(middle.x, from.x, to.x), y: between(middle.y, from.y, to.y) };
      const isIn =
        Math.abs(near.x - middle.x) < box.width / 2 && Math.abs(near.y - middle.y) < box.height / 2;
      return isIn ? { id, away: distance(near, middle) } : [];
    }),
  );
  return hits.toSorted((a, b) => a.away - b.away)[0]?.id;
}

/** A route that was found for other ends gives way to a plain one. */
export function routeOf(wire: Wire, found: Route = []): Route {
  const [first, last] = [found[0], found.at(-1)];
  const fits = first && last && distance(first, wire.start) + distance(last, wire.end) === 0;
  return fits === true ? found : plainRoute(wire);
}
