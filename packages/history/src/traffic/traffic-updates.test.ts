import { expect, test } from 'vitest';
import { BlockStore } from '../store/block-store.ts';
import { Database } from '../store/database.ts';
import { CommitReader } from '../marks/key-commits.ts';
import { UpdateCounts } from './traffic-updates.ts';

const SHOP = { dag: 'shop', program: '' };

/** The number of seconds that each of a viewer's answers judges, while the traffic is steady. */
function judgedSeconds(traced: number, answers: number): readonly number[] {
  const reader = new CommitReader(new BlockStore(new Database(':memory:', 2 ** 20)));
  const counts = new UpdateCounts(SHOP, 'stock');
  return Array.from({ length: answers }, (_, first) => {
    const window = Array.from({ length: 60 }, (_one, at) => ({ second: first + at, traced }));
    const [from, last] = [counts.dueFrom(window), first + 59];
    counts.judge(reader, { from, last }, () => false);
    return Math.max(0, last - from + 1);
  });
}

test('light traffic is judged whole each time, more only at its end, and sampled traffic in turns', () => {
  expect(judgedSeconds(20, 3)).toEqual([60, 60, 60]);
  expect(judgedSeconds(150, 3)).toEqual([60, 4, 4]);
  expect(judgedSeconds(300, 7)).toEqual([1, 0, 0, 1, 0, 0, 1]);
});

test('seconds that are not judged make the count a lower bound', () => {
  const window = [{ second: 1, traced: 5 }];
  expect(new UpdateCounts(SHOP, 'stock').figuresOf(window).isIncomplete).toBe(true);
});
