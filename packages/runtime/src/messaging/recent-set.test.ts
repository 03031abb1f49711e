import { expect, test } from 'vitest';
import { RecentSet } from './recent-set.ts';

test('the oldest id is evicted first, and a repeated id takes only one slot', () => {
  const ids = new RecentSet(3);
  for (const id of ['a', 'b', 'b', 'c', 'd']) ids.add(id);
  expect(['a', 'b', 'c', 'd'].map((id) => ids.has(id))).toEqual([false, true, true, true]);
});
