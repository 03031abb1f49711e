import type { Rect } from '@xyflow/react';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { lineOf, passesABox, wireThrough } from '../edges/wires.ts';
import { type Route, routeWires, type Wire } from './route-wires.ts';

const box = (x: number, y: number): Rect => ({ x, y, width: 208, height: 120 });

const wire = (from: Rect, to: Rect, id = 'edge', row = 0): Wire => ({
  id,
  start: { x: from.x + 214, y: from.y + 52 + 24 * row },
  end: { x: to.x - 6, y: to.y + 52 + 24 * row },
});

const stretchesOf = (route: Route) => route.slice(1).map((to, at) => [route[at]!, to] as const);

const crosses = (route: Route, { x, y, width, height }: Rect): boolean =>
  stretchesOf(route).some(
    ([a, b]) =>
      Math.max(a.x, b.x) > x &&
      Math.min(a.x, b.x) < x + width &&
      Math.max(a.y, b.y) > y &&
      Math.min(a.y, b.y) < y + height,
  );

const [a, b, c] = [box(0, 0), box(264, 0), box(528, 0)];
const boxes = [a, b, c];
const routesOf = (...wires: Wire[]) => new Map(routeWires({ boxes, wires }));

test('only an edge whose curve would pass a node needs a route, also one that leads back', () => {
  const wires = [wire(a, b), wire(a, box(264, 600)), wire(a, c), wire(b, a)];
  expect(wires.map((one) => passesABox(one, boxes))).toEqual([false, false, true, true]);
});

test('wherever the nodes stand, a route joins its ports and crosses no node', () => {
  const cell = fc.tuple(fc.nat(4), fc.nat(3), fc.nat(6), fc.nat(6));
  const cells = fc.uniqueArray(cell, { minLength: 3, selector: ([x, y]) => `${x} ${y}` });
  fc.assert(
    fc.property(cells, (drawn) => {
      const all = drawn.map(([x, y, dx, dy]) => box(x * 312 + dx * 8, y * 200 + dy * 8));
      const wires = all.slice(1).map((to, at) => wire(all[at]!, to, String(at)));
      const routes = new Map(routeWires({ boxes: all, wires }));
      for (const { id, start, end } of wires) {
        const route = routes.get(id)!;
        expect([route[0], route.at(-1)]).toEqual([start, end]);
        expect(stretchesOf(route).filter(([p, q]) => p.x !== q.x && p.y !== q.y)).toEqual([]);
        expect(all.filter((one) => crosses(route, one))).toEqual([]);
      }
    }),
    { numRuns: 30 },
  );
});

test('the edges of two outputs take different lanes', () => {
  const routes = routesOf(wire(a, c, 'else', 0), wire(a, c, 'error', 1));
  const lanes = [...routes.values()].map((route) => lineOf(route[0]!, route.at(-1)!, route).from.y);
  expect(new Set(lanes).size).toBe(2);
});

test('a port that another node covers still gets its edge', () => {
  const covered = routeWires({ boxes: [...boxes, box(400, 8)], wires: [wire(a, c)] });
  expect(covered[0]?.[1].at(-1)).toEqual(wire(a, c).end);
});

test('once an end has moved, the edge is a curve until it has a new route', () => {
  const { start, end } = wire(a, c);
  const route = routesOf(wire(a, c)).get('edge');
  expect(lineOf(start, end, route).path).not.toContain('C');
  expect(lineOf(start, { x: end.x + 3, y: end.y + 1 }, route).path).not.toContain('C');
  expect(lineOf(start, { ...end, y: end.y + 8 }, route).path).toContain('C');
});

test('a drop hits an edge where it is drawn', () => {
  const wires = [wire(a, c)];
  const routes = routesOf(...wires);
  const { y } = lineOf(wires[0]!.start, wires[0]!.end, routes.get('edge')).from;
  const at = (top: number) => ({ x: 360, y: top - 10, width: 20, height: 20 });
  expect([wireThrough(at(y), wires, routes), wireThrough(at(52), wires, routes)]).toEqual([
    'edge',
    undefined,
  ]);
});
