import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY_CLOCK, NO_DEPENDENCIES, valueOf } from '@stormglass/core';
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

const metadata = { epoch: 0, clock: new Map([['w', 1]]), dependencies: NO_DEPENDENCIES };
const setOf = (values: readonly unknown[]): Capsule => ({
  ...metadata,
  kind: 'set',
  elements: new Set(values.map((value) => JSON.stringify(value))),
});
const mapOf = (fields: readonly (readonly [string, unknown])[]): Capsule => ({
  ...metadata,
  kind: 'map',
  fields: new Map(
    fields.map(([name, value]) => [
      name,
      { timestamp: 1, writer: 'w', value: JSON.stringify(value) },
    ]),
  ),
});

test('the preview of a set or map is the start of its whole text', () => {
  const text = fc
    .tuple(
      fc.constantFrom(0, 1, 90, 190, 196, 197, 198, 199, 200),
      fc.constantFrom('', 'a', '"', '😀😀'),
    )
    .map(([length, end]) => 'x'.repeat(length) + end);
  const value = fc.oneof(
    text,
    fc.nat(),
    text.map((a) => ({ a, b: 1 })),
    text.map((a) => ({ b: 1, a })),
  );
  const collection = fc.oneof(
    fc.array(value).map(setOf),
    fc.array(fc.tuple(text, value)).map(mapOf),
  );
  fc.assert(
    fc.property(collection, (capsule) => {
      expect(valuePreviewOf(capsule)).toBe(valuePreviewOf(register(valueOf(capsule) ?? null)));
    }),
    { numRuns: 300 },
  );
});

test('a long element of a set is not read beyond the preview', () => {
  // The last brace is one too many, so whatever reads that far throws.
  const element = `{"text":"${'x'.repeat(300)}"}}`;
  const set: Capsule = { ...metadata, kind: 'set', elements: new Set([element]) };
  expect(() => valueOf(set)).toThrow('an element is JSON');
  expect(valuePreviewOf(set)).toBe(`[${element.slice(0, 199)}`);
});
