/** An SVG path as evenly spaced points, so that drawing a frame needs no geometry from the browser. */

interface Point {
  readonly x: number;
  readonly y: number;
}

export interface RoutePoints {
  readonly length: number;
  /** From the start to the end. There are at least two. */
  readonly points: readonly Point[];
}

/** The largest distance in pixels between two points. Curves still look smooth with it. */
const STEP = 8;
const ROUTES_MAX = 500;

/** Measuring a path is slow, and a picture's marks take the same few routes again and again. */
const measured = new Map<string, RoutePoints>();

export function pointsOfPath(pathData: string): RoutePoints {
  const known = measured.get(pathData);
  if (known !== undefined) return known;
  const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
  path.setAttribute('d', pathData);
  const length = path.getTotalLength();
  const steps = Math.max(1, Math.ceil(length / STEP));
  const points = Array.from({ length: steps + 1 }, (_, index) => {
    const { x, y } = path.getPointAtLength((length * index) / steps);
    return { x, y };
  });
  if (measured.size >= ROUTES_MAX) measured.clear();
  const route = { length, points };
  measured.set(pathData, route);
  return route;
}

/** The position along the route, counted in points, of a distance from its start. */
const positionOf = ({ length, points }: RoutePoints, distance: number): number =>
  length === 0 ? 0 : (Math.min(length, Math.max(0, distance)) / length) * (points.length - 1);

export function pointAt(route: RoutePoints, distance: number): Point {
  const position = positionOf(route, distance);
  const from = route.points[Math.floor(position)] ?? { x: 0, y: 0 };
  const to = route.points[Math.ceil(position)] ?? from;
  const share = position % 1;
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** The part of the route between two distances, which may be in either order or beyond its ends. */
export function pointsBetween(route: RoutePoints, a: number, b: number): Point[] {
  const [from, to] = a < b ? [a, b] : [b, a];
  const inner = route.points.slice(
    Math.floor(positionOf(route, from)) + 1,
    Math.ceil(positionOf(route, to)),
  );
  return [pointAt(route, from), ...inner, pointAt(route, to)];
}
