import { expect, test } from 'vitest';
import { pagingOf, turnedIn } from './turned-pages.ts';

const [FIRST, SECOND] = [{ rows: ['a', 'b'], cursor: 'b' }, { rows: ['c'] }];
const fresh = turnedIn(undefined, 'all');
const { next: onSecond } = pagingOf(fresh, FIRST, false);

test('a page stays until the next has come, and its buttons wait', () => {
  expect(onSecond.starts).toEqual([{ cursor: 'b', rowsBefore: 2 }]);
  const loading = pagingOf(onSecond, undefined, false);
  expect(loading).toEqual({ page: FIRST, rowsBefore: 0, next: onSecond, previous: onSecond });
  expect(pagingOf(onSecond, SECOND, false)).toMatchObject({
    ...{ page: SECOND, rowsBefore: 2, next: undefined },
    previous: { starts: [] },
  });
});

test('a page that fails to load does not leave the one before in its place', () => {
  expect(pagingOf(onSecond, undefined, true).page).toBeUndefined();
});

test('another view is as a fresh one, and the same view keeps its page', () => {
  expect(turnedIn(onSecond, 'users')).toEqual(turnedIn(undefined, 'users'));
  expect(turnedIn(onSecond, 'all')).toBe(onSecond);
});
