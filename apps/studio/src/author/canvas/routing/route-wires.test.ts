import type { Rect } from '@xyflow/react';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { middleOf, stretchesOf } from '../../../base/graph/route-path.ts';
import { routeOf, wireThrough } from './wires.ts';
import { crosses } from '../testkit/scenes.ts';
import { routeWires, type Wire } from './route-wires.ts';

const box = (x: number, y: number): Rect => ({ x, y, width: 208, height: 120 });

const wire = (from: Rect, to: Rect, id = 'edge', row = 0): Wire => ({
  id,
  start: { x: from.x + 208, y: from.y + 52 + 24 * row },
  end: { x: to.x, y: to.y + 52 + 24 * row },
  leaves: 'right',
  arrives: 'right',
});

const [a, b, c] = [box(0, 0), box(264, 0), box(528, 0)];
const boxes = [a, b, c];
const routesOf = (...wires: Wire[]) => new Map(routeWires({ boxes, wires }));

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
        expect(
          stretchesOf(route).filter(({ from: p, to: q }) => p.x !== q.x && p.y !== q.y),
        ).toEqual([]);
        expect(all.filter((one) => crosses(route, one))).toEqual([]);
      }
    }),
    { numRuns: 30 },
  );
});

test('the edges of two outputs take different lanes', () => {
  const routes = routesOf(wire(a, c, 'else', 0), wire(a, c, 'error', 1));
  const lanes = [...routes.values()].map((route) => middleOf(route).y);
  expect(new Set(lanes).size).toBe(2);
});

test('two lines that swap their rows cross, and share no stretch', () => {
  const [down, up] = [
    { ...wire(a, b, 'down'), end: wire(a, b, '', 1).end },
    { ...wire(a, b, 'up', 1), end: wire(a, b).end },
  ];
  const uprights = [...routesOf(down, up).values()].map((route) =>
    stretchesOf(route).flatMap(({ from, to }) => (from.y === to.y ? [] : from.x)),
  );
  expect(uprights[0]?.filter((x) => uprights[1]?.includes(x))).toEqual([]);
});

test('a port that another node covers still gets its edge', () => {
  const covered = routeWires({ boxes: [...boxes, box(400, 8)], wires: [wire(a, c)] });
  expect(covered[0]?.[1].at(-1)).toEqual(wire(a, c).end);
});

test('once an end has moved, the line takes a plain way until it has a new route', () => {
  const route = routesOf(wire(a, c)).get('edge');
  const moved = wire(a, box(528, 8));
  expect(routeOf(wire(a, c), route)).toBe(route);
  expect(routeOf(moved, route).at(-1)).toEqual(moved.end);
});

test('a drop hits a line where it is drawn', () => {
  const routes = routesOf(wire(a, c));
  const { y } = middleOf(routes.get('edge')!);
  const at = (top: number) => ({ x: 360, y: top - 10, width: 20, height: 20 });
  expect([wireThrough(at(y), routes), wireThrough(at(52), routes)]).toEqual(['edge', undefined]);
});
