import { expect, test } from 'vitest';
import { cardPlaceOf } from './card-place.ts';

const node = { x: 496, y: 228, width: 142, height: 150 };
const card = { width: 420, height: 178 };

test('a card points to its node from below, or from above if another node stands there', () => {
  const room = { width: 1_200, height: 800 };
  const low = { ...node, y: 300 };
  expect(cardPlaceOf(low, [low], card, room)).toEqual({
    left: 496,
    top: 470,
    tip: { side: 'top', left: 71 },
  });
  expect(cardPlaceOf(low, [low, { ...low, y: 480 }], card, room).tip?.side).toBe('bottom');
});

test('in a low canvas it stays inside, and leaves the node’s name in sight', () => {
  const nodes = [node, { ...node, x: 262, y: 110 }, { ...node, x: 262, y: 318 }];
  expect(cardPlaceOf(node, nodes, card, { width: 900, height: 540 })).toEqual({
    left: 472,
    top: 354,
  });
});

test('it leaves the ends of its line in sight, although the room between them is free', () => {
  const [source, marked] = [
    { ...node, x: 40, y: 110 },
    { ...node, x: 600, y: 110 },
  ];
  const others = [
    { ...node, x: 600, y: 290 },
    { ...node, x: 330, y: 290 },
  ];
  const ends = [
    { x: 40, y: 190, width: 180, height: 32 },
    { x: 560, y: 150, width: 180, height: 32 },
  ];
  const topOf = (some: typeof ends) =>
    cardPlaceOf(marked, [source, marked, ...others], card, { width: 840, height: 480 }, some).top;
  expect(topOf([])).toBeLessThan(222);
  expect(topOf(ends)).toBeGreaterThanOrEqual(222);
});
