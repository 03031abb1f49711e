/** A line's route as a list of corners, and as an SVG path. Pure. */
import type { NodePlace } from '@stormglass/core';

/** A line's start, its corners and its end. Every stretch is horizontal or vertical. */
export type Route = readonly NodePlace[];

export const distance = (a: NodePlace, b: NodePlace): number => Math.hypot(b.x - a.x, b.y - a.y);

export const stretchesOf = (route: Route) =>
  route.slice(1).map((to, at) => ({ from: route[at] ?? to, to }));

const CORNER = 12;

function towards(from: NodePlace, to: NodePlace): string {
  const share = Math.min(0.5, CORNER / distance(from, to));
  return `${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
}

/** A route with rounded corners, as an SVG path. */
export function pathOf(route: Route): string {
  const stretches = stretchesOf(route).filter(({ from, to }) => distance(from, to) > 0);
  const corners = stretches.slice(1).map(({ from: corner, to }, at) => {
    const before = stretches[at]?.from ?? corner;
    return `L${towards(corner, before)}Q${corner.x} ${corner.y} ${towards(corner, to)}`;
  });
  const [first, last] = [route[0], route.at(-1)];
  return first && last ? `M${first.x} ${first.y}${corners.join('')}L${last.x} ${last.y}` : '';
}

/** The middle of a route's longest stretch, where a button has room. */
export function middleOf(route: Route): NodePlace {
  const [{ from, to } = { from: { x: 0, y: 0 }, to: { x: 0, y: 0 } }] = stretchesOf(route).toSorted(
    (a, b) => distance(b.from, b.to) - distance(a.from, a.to),
  );
  return { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
}
