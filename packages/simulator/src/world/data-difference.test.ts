import { expect, test } from 'vitest';
import { differenceOf } from './data-difference.ts';

test.each([
  [{ a: [1, { b: 2 }] }, { a: [1, { b: 3 }] }, '.a.1.b'],
  [{ a: 1 }, {}, '.a'],
  [{ a: null }, { a: {} }, '.a'],
  [{ a: [] }, { a: new Map() }, '.a'],
  [[1], [1, 2], '.length'],
  [new Map([['k', new Set([1, 2])]]), new Map([['k', new Set([1, 3])]]), '.k'],
  [new Map([['k', new Set([1])]]), new Map([['k', new Set([1, 3])]]), '.k'],
  [new Map([['k', 1]]), new Map(), '.size'],
  [{ a: undefined, b: new Set([1, 2]) }, { b: new Set([2, 1]) }, undefined],
])('%o and %o differ at %s, both ways', (a, b, path) => {
  expect([differenceOf(a, b), differenceOf(b, a)]).toEqual([path, path]);
});
