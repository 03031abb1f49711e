import { experiment } from '@stormglass/contract/lab';
import { expect, test } from 'vitest';
import { continuationOf } from './led-experiment.ts';

const make = (change = {}) =>
  experiment.parse({
    stormglass: 1,
    dag: { name: 'one', nodes: [{ id: 'a', function: 'a' }], edges: [] },
    functions: [{ name: 'a', source: 'export default () => 1' }],
    ...change,
  });
const open = { id: 7, isTrusted: true, experiment: make({ store: 'old' }) };

test('a step keeps the consent and the unchanged fields, and drops what the presenter dropped', () => {
  const led = make({ schedule: 'a', view: { step: 1 } });
  const next = continuationOf(open, led);
  expect(next).toEqual({ id: 7, isTrusted: true, experiment: led });
  expect(next.experiment.dag).toBe(open.experiment.dag);
});

test('no consent arises from following', () => {
  expect(continuationOf(undefined, make()).isTrusted).toBe(false);
  expect(continuationOf({ ...open, isTrusted: false }, make()).isTrusted).toBe(false);
});

test.each([
  { functions: [{ name: 'a', source: 'export default () => 2' }] },
  { rule: { title: 'New', source: 'export default () => true' } },
])('other code asks again: %j', (change) => {
  expect(continuationOf(open, make(change))).toEqual({
    experiment: make(change),
    isTrusted: false,
  });
});
