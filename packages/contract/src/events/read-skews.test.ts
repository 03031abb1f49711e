import { expect, test } from 'vitest';
import { isReadOf, lastReadsOf, missedKeyOf } from './read-skews.ts';

const [OLD, NEW] = [{ w1: 1 }, { w1: 2 }];
const read = (key, version, more = {}) => ({
  ...{ kind: 'cache.read', at: 1, attempt: 1, key, version, siblings: 1, preview: 'old' },
  ...more,
});
const mergeOf = (key) => ({ key, at: 2, before: OLD, incoming: NEW, after: NEW, preview: 'new' });
const COMMIT = [mergeOf('price'), mergeOf('discount')];
const missedBy = (...reads) =>
  missedKeyOf(lastReadsOf([...reads, read('discount', NEW)], 1), COMMIT);

test('a run that reads one write of a commit and misses another has read skew', () => {
  expect([NEW, OLD, { w1: 3 }].map((seen) => isReadOf(read('discount', seen), COMMIT[1]))).toEqual([
    true,
    false,
    false,
  ]);
  expect(missedBy(read('price', OLD))).toBe('price');
});

test.each([
  ['saw both writes', [read('price', NEW)]],
  ['read the key again', [read('price', OLD), read('price', NEW)]],
  ['missed it in an abandoned attempt', [read('price', OLD, { attempt: 0 })]],
  ['missed a write of the same value', [read('price', OLD, { preview: 'new' })]],
])('a run that %s has none', (_, reads) => {
  expect(missedBy(...reads)).toBeUndefined();
});
