import { expect, test } from 'vitest';
import { wirePathsOf } from './wire-paths.ts';

const BOXES = ['a', 'b', 'c'].map((id, at) => ({ id, x: 0, y: at * 80, width: 200, height: 40 }));

test('in a stack, a line goes straight down to the next node, and past the others on their left', () => {
  const [next, past] = wirePathsOf(
    BOXES,
    ['b', 'c'].map((to) => ({ from: 'a', to })),
    true,
  );
  expect(next).toMatchObject({ path: 'M24 40V80', endsDown: true });
  expect(past.end).toEqual({ x: 0, y: 180 });
  expect(past.points.filter(({ x }) => x >= 0)).toEqual([]);
});
