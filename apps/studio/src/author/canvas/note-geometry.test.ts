import { expect, test } from 'vitest';
import { frameAround, noteBoxOf, stepsAside } from './note-geometry.ts';

const card = (x: number, y: number) => ({ x, y, width: 200, height: 48 });

test('a new frame pushes the cards of its column away, and leaves the next column alone', () => {
  const held = [card(0, 144)];
  const frame = noteBoxOf({ id: 1, text: 'Frame', ...frameAround(held) });
  const others = [card(0, 0), card(0, 72), card(0, 216), card(400, 72)];
  const [first, above = 0, below = 0, beside] = stepsAside(frame, held, others);
  expect(72 + 48 + above).toBeLessThan(frame.y);
  expect(216 + below).toBeGreaterThan(frame.y + frame.height);
  expect([first, beside]).toEqual([above, 0]);
});
