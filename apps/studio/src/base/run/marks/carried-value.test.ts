import type { NodeRun } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { valueWithin } from '../../text/short-value.ts';
import { carriedBy } from './carried-value.ts';

const edge = { from: 'a', to: 'b', parameter: 'x' };
const source = { node: 'a', result: '{"id":7}' } as NodeRun;
const target = (trigger: object = {}) =>
  ({ arguments: { x: '7' }, triggeredBy: [{ from: 'a', ...trigger }] }) as unknown as NodeRun;

test('an edge carried the result, or the part of it that became the argument', () => {
  expect(carriedBy(edge, 0, source, target())).toBe('{"id":7}');
  expect(carriedBy({ ...edge, value: 'result.id' }, 0, source, target())).toBe('7');
});

test('an edge carried nothing if it was not taken, has no parameter, or is still waiting', () => {
  expect(carriedBy(edge, 0, source, target({ taken: true, edges: [1] }))).toBeUndefined();
  expect(carriedBy({ from: 'a', to: 'b' }, 0, source, target())).toBeUndefined();
  expect(carriedBy(edge, 0, source, undefined)).toBeUndefined();
});

test.each([
  ['13.92', '13.92'],
  ['{"id":"o7","items":[1]}', '{id:"o7",…}'],
  [`"${'🌧'.repeat(30)}"`, `"${'🌧'.repeat(8)}…"`],
])('in 11 characters, %s is %s', (json, text) => {
  expect(valueWithin(json, 11)).toBe(text);
});
