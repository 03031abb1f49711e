import { expect, test } from 'vitest';
import { pointAt, pointsBetween } from './route-points.ts';

const corner = {
  length: 20,
  points: [
    { x: 0, y: 0 },
    { x: 10, y: 0 },
    { x: 10, y: 10 },
  ],
};

test('a mark lies between the two nearest points, and never beyond the ends of its route', () => {
  expect([-5, 5, 15, 99].map((distance) => pointAt(corner, distance))).toEqual([
    { x: 0, y: 0 },
    { x: 5, y: 0 },
    { x: 10, y: 5 },
    { x: 10, y: 10 },
  ]);
});

test('a trail follows the corner behind its mark, in either direction', () => {
  const trail = [
    { x: 5, y: 0 },
    { x: 10, y: 0 },
    { x: 10, y: 5 },
  ];
  expect([pointsBetween(corner, 5, 15), pointsBetween(corner, 15, 5)]).toEqual([trail, trail]);
});
