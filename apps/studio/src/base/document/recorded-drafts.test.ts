// The browser's storage as the studio of 1.4.0 has left it: a new DAG with an endpoint, which was never
// published, and an opened DAG without an edition.
import { expect, test } from 'vitest';
import { parseStored, printStored } from './stored-document.ts';
import recorded from './testkit/recorded-drafts.json' with { type: 'json' };
import { currentDocument } from './undo-history.ts';

test('an unpublished DAG keeps its blocks, its trigger and its undo history', () => {
  const stored = parseStored(recorded['stormglass.document.untitled'])!;
  expect(stored.history.gestures).toHaveLength(2);
  expect(currentDocument(stored.history)).toMatchObject({
    nodes: [{ function: 'blockStart' }],
    triggers: [{ name: 'orders', body: { http: { auth: 'none', rollbackOn4xx: true }, open: [] } }],
  });
  expect(parseStored(printStored(stored))).toEqual(stored);
});

test('a DAG that was only opened keeps the version that it was read from', () => {
  expect(parseStored(recorded['stormglass.document.list-plain'])?.saved).toMatchObject({
    version: 1,
    document: { nodes: [{ arguments: { price: 900 } }] },
  });
});
