import { expect, test } from 'vitest';
import { renamedNames } from './renamed-names.ts';

test.each([
  ['x y', 'a y', { x: 'a' }],
  ['x y', 'a b c', { x: 'a', y: 'b' }],
  ['x y', 'y x', {}],
  ['x y', 'y', {}],
  ['x y', 'y z', {}],
  ['x', 'a x', {}],
])('from (%s) to (%s) renames %j', (before, after, renames) => {
  expect(Object.fromEntries(renamedNames(before.split(' '), after.split(' ')))).toEqual(renames);
});
