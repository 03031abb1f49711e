import type { DagEdge } from '@stormglass/core';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { GRID, NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import { tidyLayout } from '../../../base/graph/tidy-layout.ts';

const nodes = (...ids: string[]) => ids.map((id) => ({ id, height: 76 }));
const edge = (from: string, to: string): DagEdge => ({ from, to, parameter: `from_${from}` });

describe('the tidy layout', () => {
  test('nothing has no places', () => {
    expect(tidyLayout({ nodes: [], edges: [] })).toStrictEqual([]);
  });

  test('every edge goes to the right, with room between the boxes', () => {
    const edges = [edge('a', 'b'), edge('a', 'c'), edge('b', 'd'), edge('c', 'd')];
    const places = new Map(tidyLayout({ nodes: nodes('a', 'b', 'c', 'd'), edges }));
    for (const { from, to } of edges) {
      expect(places.get(to)!.x - places.get(from)!.x).toBeGreaterThanOrEqual(NODE_WIDTH + 40);
    }
  });

  test('no two boxes overlap, and all are on the grid from 0, 0', () => {
    const ids = Array.from({ length: 12 }, (_, index) => `n${index}`);
    const edges = ids.slice(1).map((id, index) => edge(ids[Math.floor(index / 2)]!, id));
    const places = tidyLayout({ nodes: nodes(...ids), edges });
    for (const [id, { x, y }] of places) {
      expect([x % GRID, y % GRID]).toStrictEqual([0, 0]);
      for (const [other, place] of places) {
        if (id === other) continue;
        const isApart = Math.abs(x - place.x) >= NODE_WIDTH || Math.abs(y - place.y) >= 76;
        expect(isApart).toBe(true);
      }
    }
    expect(Math.min(...places.map(([, { x }]) => x))).toBe(0);
    expect(Math.min(...places.map(([, { y }]) => y))).toBe(0);
  });

  test('a chain of boxes of different heights keeps its tops level', () => {
    const chain = [
      { id: 'a', height: 200 },
      { id: 'b', height: 76 },
      { id: 'c', height: 140 },
    ];
    const places = tidyLayout({ nodes: chain, edges: [edge('a', 'b'), edge('b', 'c')] });
    expect(places.map(([, { y }]) => y)).toStrictEqual([0, 0, 0]);
  });

  test.each([
    ['b', 'c'],
    ['c', 'b'],
  ])('after a fork, %s on the upper port of a join stands above %s', (upper, lower) => {
    const edges = [edge('a', 'b'), edge('a', 'c'), edge(upper, 'd'), edge(lower, 'd')];
    const places = new Map(tidyLayout({ nodes: nodes('a', 'b', 'c', 'd'), edges }));
    expect(places.get(upper)!.y).toBeLessThan(places.get(lower)!.y);
  });

  test('in any tree of joins, the senders are in the order of the ports', () => {
    const trees = fc
      .array(fc.nat(), { minLength: 2, maxLength: 9 })
      .map((draws) => draws.map((draw, at) => edge(`n${at + 1}`, `n${draw % (at + 1)}`)))
      .chain((edges) => fc.shuffledSubarray(edges, { minLength: edges.length }));
    fc.assert(
      fc.property(trees, (edges) => {
        const ids = ['n0', ...edges.map(({ from }) => from).toSorted()];
        const places = new Map(tidyLayout({ nodes: nodes(...ids), edges }));
        for (const inputs of Map.groupBy(edges, ({ to }) => to).values()) {
          const tops = inputs.map(({ from }) => places.get(from)!.y);
          expect(tops).toStrictEqual(tops.toSorted((a, b) => a - b));
        }
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  test('__proto__ and constructor are ordinary node ids', () => {
    const places = new Map(
      tidyLayout({
        nodes: nodes('__proto__', 'constructor'),
        edges: [edge('__proto__', 'constructor')],
      }),
    );
    expect(places.get('__proto__')).toStrictEqual({ x: 0, y: 0 });
    expect(places.get('constructor')!.x).toBeGreaterThan(NODE_WIDTH);
  });
});

describe('a layout for a canvas', () => {
  const shape = { width: 1_050, height: 430 };
  const ids = Array.from({ length: 60 }, (_, at) => `n${at}`);
  const layers = ids.slice(6).flatMap((id, at) => {
    const first = at - (at % 6);
    return [edge(ids[at]!, id), edge(ids[first + ((at * 5 + 1) % 6)]!, id)];
  });

  test.each([
    ['10 layers of 6 nodes', layers],
    ['a chain', ids.slice(1).map((id, at) => edge(ids[at]!, id))],
    ['a fan', ids.slice(1).map((id) => edge('n0', id))],
  ])('%s fills it, and no nodes overlap', (_name, edges) => {
    const tall = ids.map((id) => ({ id, height: 140 }));
    const places = tidyLayout({ nodes: tall, edges, shape }).map(([, place]) => place);
    const width = Math.max(...places.map(({ x }) => x)) + NODE_WIDTH;
    const height = Math.max(...places.map(({ y }) => y)) + 140;
    const zoom = Math.min(shape.width / width, shape.height / height);
    expect(zoom).toBeGreaterThan(0.3);
    expect((width * zoom) / shape.width).toBeGreaterThan(0.85);
    expect((height * zoom) / shape.height).toBeGreaterThan(0.85);
    const overlapping = places.filter((a) =>
      places.some((b) => a !== b && Math.abs(a.x - b.x) < NODE_WIDTH && Math.abs(a.y - b.y) < 140),
    );
    expect(overlapping).toEqual([]);
  });

  test('a small DAG stays in one row, with room for the values on its edges', () => {
    const edges = [edge('a', 'b'), edge('b', 'c')];
    const places = tidyLayout({ nodes: nodes('a', 'b', 'c'), edges, shape });
    expect(places.map(([, { x, y }]) => [x, y])).toEqual([0, 344, 688].map((x) => [x, 0]));
  });
});
