import { expect, test } from 'vitest';
import { TextArchive } from './text-archive.ts';

test('texts come back as they were, from full blocks and from the open one, and take less room', () => {
  const archive = new TextArchive();
  const texts = Array.from({ length: 200 }, (_, n) => `token ${n} é `.repeat(200 + n));
  const kept = texts.map((text) => archive.add(text)!);
  expect(kept.toReversed().map((one) => archive.read(one))).toEqual(texts.toReversed());
  const blocks = [...new Set(kept.map(({ block }) => block))];
  const room = blocks.reduce((sum, { content }) => sum + content.length, 0);
  expect(room).toBeLessThan(texts.join('').length / 4);
});
