import { expect, test } from 'vitest';
import { EMPTY_CLOCK, NO_DEPENDENCIES } from '@stormglass/core';
import type { Capsule } from '@stormglass/core';
import { siblingCountOf, siblingPreviewsOf, valuePreviewOf } from './value-preview.ts';

const register = (...values: (string | null)[]): Capsule => ({
  kind: 'register',
  writes: values.map((value, index) => ({
    writer: `w${index}`,
    counter: 1,
    timestamp: 100 - index,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value,
  })),
});

test('a long value is cut, but not inside a character', () => {
  expect(valuePreviewOf(register(`"${'x'.repeat(300)}"`))).toBe(`"${'x'.repeat(199)}`);
  expect(valuePreviewOf(register(`"${'😀'.repeat(300)}"`))).toBe(`"${'😀'.repeat(99)}`);
});

test('a delete has no preview and is no sibling', () => {
  expect(valuePreviewOf(register(null))).toBeUndefined();
  expect(siblingCountOf(register(null, '1'))).toBe(1);
  expect(siblingPreviewsOf(register(null, '1'))).toBeUndefined();
});

test('the first 16 siblings are listed, with or without their values', () => {
  const many = register(...Array.from({ length: 20 }, (_, index) => `${index}`));
  const second = { writer: 'w1', timestamp: 99, version: { w1: 1 }, bytes: 1 };
  expect(siblingPreviewsOf(many)).toHaveLength(16);
  expect(siblingPreviewsOf(many)?.[1]).toEqual({ ...second, preview: '1' });
  expect(siblingPreviewsOf(many, false)?.[1]).toEqual(second);
});
