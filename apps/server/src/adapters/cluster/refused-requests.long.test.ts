import { expect, test } from 'vitest';
import { refusalsOf, RefusedRequests } from './refused-requests.ts';

const NO_KEY = { type: 'unauthorized', status: 401 };
const NO_ROOM = { type: 'missing-argument', status: 400, parameter: 'room' };

test('refusals are counted by space, trigger and reason, and added up over the machines', () => {
  const [first, second] = [new RefusedRequests(), new RefusedRequests()];
  first.add('main', 'book', NO_KEY, 1_000);
  first.add('main', 'book', NO_KEY, 5_000);
  first.add('main', 'book', NO_ROOM, 5_000);
  first.add('main', 'pay', NO_ROOM, 5_000);
  first.add('class', 'book', NO_ROOM, 5_000);
  second.add('main', 'book', NO_ROOM, 6_000);
  const all = [first, second].flatMap((machine) => machine.since('main', 2_000));
  expect(refusalsOf('book', all)).toEqual([
    { ...NO_ROOM, requests: 2 },
    { ...NO_KEY, requests: 1 },
  ]);
});

test('counts that no window can reach are forgotten', () => {
  const counts = new RefusedRequests();
  counts.add('main', 'book', NO_KEY, 0);
  counts.add('main', 'pay', NO_KEY, 3_600_000);
  expect(counts.since('main', 0)).toEqual([{ trigger: 'pay', ...NO_KEY, requests: 1 }]);
});
