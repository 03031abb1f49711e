import { type MergeOperand, SPACE_LIMITS } from '@stormglass/core';
import { expect, test } from 'vitest';
import { WriteBudget } from './space-requests.ts';

const LARGE = 'x'.repeat(SPACE_LIMITS.bytes / 2);

test.each<[string, (name: string) => MergeOperand]>([
  ['map field', (name) => ({ kind: 'map', fields: [[name, LARGE]] })],
  ['set element', (name) => ({ kind: 'set', elements: [name + LARGE] })],
])('[SPACE3] a %s counts once, however often it is merged', (_part, operandOf) => {
  const budget = new WriteBudget();
  const merge = (name: string) =>
    budget.take({ type: 'merge', key: 'k', operand: operandOf(name) })?.limit;
  expect(['a', 'a', 'b', 'b'].map(merge)).toEqual([undefined, undefined, 'bytes', 'bytes']);
  budget.take({ type: 'delete', key: 'k' });
  expect(['b', 'a'].map(merge)).toEqual([undefined, 'bytes']);
});
