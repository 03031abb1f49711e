import { MAIN_SPACE } from '@stormglass/core';
import { expect, test } from 'vitest';
import { asRepeatableCall } from './as-delivery.ts';

const sourceOf = (key, digests, isAlone = false) => {
  const identity = { key, digests: new Map(Object.entries(digests)) };
  return asRepeatableCall({}, identity, { space: MAIN_SPACE, machines: { isAlone } }).firstRun;
};

test('in a cluster, only the repeats of a call share the source of cloud.invocation.key', () => {
  const source = sourceOf('k', { path: '1', arguments: '2' });
  expect(source).toMatch(/^e[0-9a-f]{24}$/u);
  expect(sourceOf('k', { arguments: '2', path: '1' })).toBe(source);
  expect(sourceOf('k', { path: '1', arguments: '3' })).not.toBe(source);
  expect(sourceOf('other', { path: '1', arguments: '2' })).not.toBe(source);
});

test("on a single server, the source is the first try's id", () => {
  expect(sourceOf('k', { path: '1' }, true)).toBeUndefined();
});
