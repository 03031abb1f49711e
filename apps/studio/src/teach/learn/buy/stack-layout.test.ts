import { expect, test } from 'vitest';
import { leadingOf, stacksOf } from './stack-layout.ts';
import { withShortNames } from './updates.ts';

test('the wall shows the runs that collided, even if a later one was in order', () => {
  const stacks = stacksOf([
    { status: 'counted', read: 500 },
    { status: 'lost', read: 500 },
    { status: 'counted', read: 499 },
  ]);
  expect(leadingOf(stacks)?.id).toBe('500');
});

test('names on the wall are short, and no two are equal', () => {
  const names = ['Christopher Miller', 'Priya Raghavan', 'Ada Byron', 'Ada King', 'Ada', 'Ada'];
  expect(
    withShortNames(names.map((name) => ({ name, status: 'lost' }))).map(({ name }) => name),
  ).toEqual(['Christoph…', 'Priya', 'Ada B.', 'Ada K.', 'Ada 1', 'Ada 2']);
});
