import { expect, test } from 'vitest';
import { bytesOf, TextChunks } from './text-chunks.ts';

test.each([[[]], [[3]], [[5_000, 5_000, 1]], [[9_000, 400_000, 2]]])(
  'texts of %j characters come out in order, also from a used buffer',
  (lengths) => {
    for (const character of ['€', 'a']) {
      const texts = lengths.map((length, index) => character.repeat(length) + index);
      const chunks = new TextChunks('|');
      for (const text of texts) chunks.add(text);
      expect(bytesOf(structuredClone(chunks.end())).toString()).toBe(texts.join('|'));
      chunks.release();
    }
  },
);

test('a string in pieces keeps its place among the others', () => {
  const [long, short] = ['a'.repeat(9_000), 'b'];
  const chunks = new TextChunks('|');
  chunks.add(long);
  chunks.addPieces([short, long, '']);
  chunks.add(long);
  chunks.addPieces([short]);
  expect(bytesOf(chunks.end()).toString()).toBe([long, short + long, long, short].join('|'));
});
