import { expect, test } from 'vitest';
import { summaryOf } from './run-summary.ts';

/** The events of a call that does all that the first node of a *For each* can do. */
const eventsOf = (name: string) =>
  [
    { kind: 'function.started', function: name },
    { kind: 'log', text: 'Stopped at the limit of 3 new items.' },
    { kind: 'log', text: 'The filter cannot test an item, which has thus failed.' },
    { kind: 'cache.write', key: 'seen:a:1', operation: 'put' },
    { kind: 'function.finished', function: name, result: '{"listed":4,"untested":2,"fai' },
    { kind: 'storage.merged', key: 'seen:a:1' },
  ].map((event) => ({ ...event, node: 'all-list', attempt: 1 }));

test('a box reports its failed items and its limit, but not the keys that remember its items', () => {
  expect(summaryOf(eventsOf('blockList2'))).toMatchObject({
    items: { failed: 2, total: 2 },
    stoppedAt: '3 new items',
    write: undefined,
    keys: 0,
  });
});

test('a user’s function with the same log and result is not taken for a block', () => {
  const { items, stoppedAt, keys } = summaryOf(eventsOf('sync'));
  expect({ items, stoppedAt, keys }).toEqual({ items: undefined, stoppedAt: undefined, keys: 1 });
});
