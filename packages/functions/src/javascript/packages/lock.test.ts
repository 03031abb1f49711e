import { expect, test } from 'vitest';
import { fitsLock, findLockError, treeOf } from './lock.ts';

const lock = {
  'a@1.0.0': { dependencies: { b: 'b@1.0.0', c: 'c@1.0.0', other: 'c@2.0.0' } },
  'b@1.0.0': { dependencies: { a: 'a@1.0.0', c: 'c@2.0.0' } },
  'c@1.0.0': {},
  'c@2.0.0': { integrity: 'sha512-two' },
};
const locked = { id: 'a@1.0.0', lock };

test('each package of the tree finds its locked dependencies', () => {
  const tree = treeOf('a', locked)!;
  expect(tree).toMatchObject({
    'node_modules/a': { dependencies: { other: 'npm:c@2.0.0' } },
    'node_modules/c': { version: '1.0.0' },
    'node_modules/b/node_modules/c': { version: '2.0.0', integrity: 'sha512-two' },
    'node_modules/other': { name: 'c' },
  });
  expect(fitsLock(tree, 'a', locked)).toBe(true);
  for (const other of [{ version: '2.0.1', integrity: 'sha512-two' }, { version: '2.0.0' }])
    expect(fitsLock({ ...tree, 'node_modules/b/node_modules/c': other }, 'a', locked)).toBe(false);
});

test('versions that nest without end have no tree', () => {
  const ids = ['a@1.0.0', 'b@1.0.0', 'a@2.0.0', 'b@2.0.0', 'a@1.0.0'];
  const circle = ids.slice(1).map((next, at) => [ids[at], { dependencies: { [next[0]!]: next } }]);
  expect(treeOf('a', { id: 'a@1.0.0', lock: Object.fromEntries(circle) })).toBeUndefined();
});

test.each([
  [{ lock: { 'a@file:../x': {} } }, 'a@file:../x'],
  [{ lock: { '../a@1.0.0': {} } }, '../a@1.0.0'],
  [{ lock: { 'a@1.0.0': { dependencies: { '../b': 'a@1.0.0' } } } }, '../b'],
  [{ packages: { a: 'a@1.0.0' } }, 'a'],
  [{ packages: { a: 'a@1.0.0' }, lock }, undefined],
])('the lock %j has the error %s', (project, error) => {
  expect(findLockError(project)).toBe(error);
});
