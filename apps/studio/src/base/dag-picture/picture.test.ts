import type { SampledEvent } from '@stormglass/contract';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { keepApart } from '../graph/keep-apart.ts';
import { nodeHeight } from '../graph/node-geometry.ts';
import { arrange, type Drawing, type Placed } from './arrange.ts';
import { cardTitleOf, sharedCardsOf } from './floors.ts';
import { labelBoxOf, labelPlacesOf } from './label-places.ts';
import { slowestOf } from './slowest.ts';
import { strideOf, tripsOf } from './trips.ts';
import { wayDown } from './way-down.ts';
import { wirePathsOf } from './wire-paths.ts';

const drawingOf = (items: Drawing['items'], edges: Drawing['edges'] = []): Drawing => ({
  ...{ items, edges, rowsHeight: 42 },
  labelOf: ({ when }) => when,
});

const overlap = (a: Omit<Placed, 'id'>, b: Omit<Placed, 'id'>): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

test('in any room no node covers another, and the nodes keep their order on both axes', () => {
  const step = fc.integer({ min: -40, max: 40 }).map((steps) => 24 * steps);
  const node = fc.record({ x: step, y: step, length: fc.integer({ min: 0, max: 60 }) });
  const room = fc.record({
    width: fc.integer({ min: 200, max: 2_000 }),
    height: fc.integer({ min: 100, max: 1_000 }),
  });
  fc.assert(
    fc.property(fc.array(node, { minLength: 1, maxLength: 20 }), room, (nodes, box) => {
      const drawn = nodes.map(({ length, ...place }, at) => ({
        ...place,
        id: `n${at}${'w'.repeat(length)}`,
        height: nodeHeight(1),
      }));
      const apart = keepApart(drawn);
      const items = drawn.map((item) => ({ ...item, ...apart.get(item.id) }));
      const { boxes } = arrange(drawingOf(items), box, 1.6);
      for (const [a, rect] of boxes.entries())
        for (const [b, other] of boxes.entries()) {
          expect(a !== b && overlap(rect, other)).toBe(false);
          const isLeft = rect.x + rect.width / 2 <= other.x + other.width / 2 + 1;
          const isAbove = rect.y + rect.height / 2 <= other.y + other.height / 2 + 1;
          expect([
            isLeft || items[a]!.x > items[b]!.x,
            isAbove || items[a]!.y > items[b]!.y,
          ]).toEqual([true, true]);
        }
    }),
    { numRuns: 50 },
  );
});

const BRANCHES = ['customer', 'price', 'reserve'];
const SHOP = drawingOf(
  [
    { id: 'order', x: 0, y: 184 },
    ...BRANCHES.map((id, at) => ({ id, x: 264 + 208 * at, y: 184 * at })),
    { id: 'charge', x: 944, y: 184 },
  ],
  BRANCHES.flatMap((id) => [
    { from: 'order', to: id },
    { from: id, to: 'charge' },
  ]),
);

test.each([
  [1_700, 700, 'full', 1.6],
  [976, 320, 'full', 1],
  [860, 260, 'compact', 1],
  [860, 150, 'line', 1],
  [342, 300, 'stack', 1],
])('in %i by %i pixels the shop has %s nodes, and fits', (width, height, form, zoom) => {
  const arranged = arrange(SHOP, { width, height }, 1.6);
  expect(arranged).toMatchObject({ form, zoom });
  expect([arranged.width * zoom <= width, arranged.height * zoom <= height]).toEqual([true, true]);
});

test('a line passes the node between its ends, and edges with one condition share a line', () => {
  const boxes = ['a', 'b', 'c'].map((id, at) => ({
    id,
    x: 200 * at,
    y: 0,
    width: 100,
    height: 40,
  }));
  const edges = [{ parameter: 'x' }, { parameter: 'y' }, { when: 'else' }].map((edge) => ({
    from: 'a',
    to: 'c',
    ...edge,
  }));
  const wires = wirePathsOf(boxes, edges);
  expect(wires.map(({ index }) => index)).toEqual([0, 2]);
  expect(wires.filter(({ middle: { y } }) => y >= 0 && y <= 40)).toEqual([]);
  expect(Math.abs(wires[0]!.middle.y - wires[1]!.middle.y)).toBeGreaterThanOrEqual(7);
});

const TICKETS = drawingOf(
  [
    ...['basket', 'holdSeat', 'pay', 'mail'].map((id, at) => ({ id, x: 320 * at, y: 0 })),
    ...['approve', 'close'].map((id, at) => ({ id, x: 320 + 320 * at, y: 200 })),
  ],
  [
    { from: 'basket', to: 'approve', when: 'total > 500' },
    ...['else', 'urgent', undefined].map((when) => ({ from: 'basket', to: 'pay', when })),
    { from: 'basket', to: 'holdSeat' },
    { from: 'holdSeat', to: 'pay' },
    { from: 'approve', to: 'pay', when: 'ok' },
    ...['timeout', 'else'].map((when) => ({ from: 'approve', to: 'close', when })),
    { from: 'pay', to: 'mail' },
  ],
);

test.each([860, 976, 1_300])('in %i pixels no label touches a node or another label', (width) => {
  const { boxes } = arrange(TICKETS, { width, height: 260 });
  const wires = wirePathsOf(boxes, TICKETS.edges);
  const texts = wires.map(({ edge }) => edge.when ?? '');
  const labels = labelPlacesOf(wires, texts, boxes).flatMap((place, at) =>
    texts[at] === '' ? [] : labelBoxOf(texts[at]!, place),
  );
  expect(labels).toHaveLength(6);
  for (const label of labels)
    expect([...boxes, ...labels].filter((one) => one !== label && overlap(one, label))).toEqual([]);
});

test('nodes grow wider where there is room, so that they cut fewer values', () => {
  const widthIn = (width: number) => arrange(SHOP, { width, height: 320 }).boxes[0]!.width;
  expect([widthIn(1_300), widthIn(640)]).toEqual([216, 168]);
});

test('a mark leaves its node at the side if another node stands below', () => {
  const upper = { left: 100, right: 200, top: 0, bottom: 50 };
  const lower = { ...upper, top: 70, bottom: 120 };
  const end = { x: 400, y: 200 };
  expect(wayDown(lower, [upper, lower], end)).toMatch(/^M150 120V120C/u);
  expect(wayDown(upper, [upper, lower], end)).toMatch(/^M200 36Q208 36 208 50V50C/u);
  expect(wayDown(upper, [upper, lower], { x: 20, y: 200 })).toMatch(/^M100 36Q92 36 92 50/u);
  const beside = { left: 260, right: 360, top: 70, bottom: 140 };
  expect(wayDown(upper, [upper, beside], end)).toMatch(/^M150 50V140C/u);
});

const titles = (workers: readonly number[], machineOf?: (worker: number) => string) =>
  sharedCardsOf(workers.map((n) => ({ worker: `w${n}`, machine: machineOf?.(n) }))).map(
    cardTitleOf,
  );

test('beyond four, caches share a card, on a cluster by machine', () => {
  expect(titles([10, 2])).toEqual(['Cache of w2', 'Cache of w10']);
  expect(titles([1, 2, 3, 4, 5])).toEqual([
    'Caches of w1 and w2',
    'Cache of w3',
    'Cache of w4',
    'Cache of w5',
  ]);
  expect(titles([1, 2, 3, 101, 102], (n) => (n > 100 ? 'm2' : 'm1'))).toEqual([
    'Caches of m1',
    'Caches of m2',
  ]);
});

test('the slowest node is named if it is slow and leads, or stands among many', () => {
  const lists = [
    [10, 2_580, 60],
    [10, 90, 20],
    [900, 800],
    [1, 2, 3, 9, 4, 5, 6, 7],
  ];
  expect(lists.map((times) => slowestOf(times, (ms) => 1_000 * ms))).toEqual([
    2_580,
    undefined,
    undefined,
    9,
  ]);
});

const read = (node: string, outcome: 'hit' | 'miss' | 'upstream'): SampledEvent => ({
  kind: 'cache.read',
  seq: 0,
  node,
  worker: 'w1',
  key: 'k',
  outcome,
});
const sent = (from: string, to: string): SampledEvent => ({
  kind: 'function.triggered',
  seq: 0,
  from,
  to,
});

test('a hit is a short trip, a miss continues to the store, and a commit waits for every branch', () => {
  const events: SampledEvent[] = [
    ...[sent('a', 'b'), sent('a', 'c'), read('b', 'hit'), read('c', 'miss')],
    { kind: 'cache.write', seq: 0, node: 'b', worker: 'w2', key: 'k' },
    ...[sent('c', 'd'), sent('b', 'd'), read('d', 'upstream')],
    { kind: 'storage.merged', seq: 0, key: 'k' },
  ];
  const trips = tripsOf({ invocation: 'r', events });
  expect(
    trips.map(({ atMs, mark, way, isBack }) => `${atMs} ${mark} ${isBack ? 'from' : 'to'} ${way}`),
  ).toEqual([
    ...['0 run to line', '0 run to line', '600 hit to cache', '950 hit from cache'],
    ...['600 miss to cache', '950 miss to store', '1300 miss from store', '1650 miss from cache'],
    ...['1300 uncommitted to cache', '2000 run to line', '1650 run to line'],
    ...['2600 miss to cache', '2950 miss from cache', '3300 write to store'],
  ]);
  expect(trips.at(-1)?.worker).toBe('w2');
});

function strideAt(traced: number, edges: number): number {
  const run = { invocation: 'r', events: Array.from({ length: edges }, () => sent('a', 'b')) };
  return strideOf([{ at: '', traced, runs: [run, run].slice(0, traced) }]);
}

test('the legend counts the runs that are left out, by the server and for lack of marks', () => {
  expect([
    strideAt(0, 1),
    strideAt(2, 1),
    strideAt(3, 1),
    strideAt(6, 1),
    strideAt(2, 100),
  ]).toEqual([1, 1, 2, 3, 4]);
});
