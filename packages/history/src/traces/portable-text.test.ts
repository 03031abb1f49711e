import { expect, test } from 'vitest';
import { buffersOf, portableText } from './portable-text.ts';
import { decodeInPieces } from './text-pieces.ts';

test('a long text is transferred, and arrives in pieces of whole characters', async () => {
  const text = 'a€🌩'.repeat(400_000);
  const result = { events: portableText(text) };
  const transfer = buffersOf(result);
  const pieces = await decodeInPieces(structuredClone(result, { transfer }).events);
  expect(transfer.map(({ detached }) => detached)).toEqual([true]);
  expect(pieces.length).toBeGreaterThan(1);
  expect(pieces.join('') === text).toBe(true);
});
