import { encodedEntry, entriesOf, type LogEntry, packReads } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { readItems, writeItems } from './log-items.ts';

test('packed reads reach the controller as one entry, with their space', () => {
  const texts = ['a', 'b\tc'].map((key) => JSON.stringify({ key }));
  const head = {
    at: 1,
    kind: 'cache.read',
    invocation: 'i',
    outcome: 'hit',
    space: 'ann',
  } as const;
  const sent = encodedEntry({ ...head, text: packReads(texts) }, 'w1');
  const fed = readItems(writeItems([sent])) as LogEntry[];
  expect(fed).toMatchObject([{ count: 2, space: 'ann', read: { worker: 'w1', outcome: 'hit' } }]);
  expect(fed.flatMap(entriesOf).map((entry) => entry.rawText())).toEqual(texts);
});
