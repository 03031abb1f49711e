import { expect, test } from 'vitest';
import { cellsOf } from './cells.ts';

const move = {
  kind: 'node',
  run: 'run2',
  node: 'reserve',
  worker: 'w2',
  operation: 'call',
  keys: [],
};
const play = {
  records: [],
  steps: [{ move, worker: 'w2', status: 'played' }],
  accesses: [
    { step: 1, operation: 'get', key: 'seats', value: 1, siblings: [1] },
    { step: 1, operation: 'put', key: 'seats', value: 0, siblings: [] },
    { step: 1, operation: 'merge', key: 'sold', value: 1, siblings: [] },
  ],
};

test('a step has one name, and shows the values of the followed key first', () => {
  const [seats, sold] = ['seats', 'sold'].map((followed) => cellsOf(play, followed)[0]!);
  expect([seats.label, sold.label]).toEqual(
    Array.from({ length: 2 }, () => 'run2.reserve writes seats and merges into sold'),
  );
  expect(seats.values!.map(({ key, text }) => `${key} ${text}`)).toEqual([
    'seats → 1',
    'seats ← 0',
  ]);
  expect(sold.values![0]).toEqual({ key: 'sold', text: '← +1' });
});
