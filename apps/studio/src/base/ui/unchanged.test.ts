import { expect, test } from 'vitest';
import { isSameData } from './unchanged.ts';

const shared = new Map([[1, 2]]);

test.for<[unknown, unknown, boolean]>([
  [{ a: [1, { b: Number.NaN }], shared }, { shared, a: [1, { b: Number.NaN }] }, true],
  [{ a: [1, { b: 2 }] }, { a: [1, { b: 3 }] }, false],
  [[1], [1, 2], false],
  [{ a: undefined }, { b: undefined }, false],
  [{}, { a: 1 }, false],
  [[], {}, false],
  [null, {}, false],
  [new Map([[1, 2]]), new Map([[1, 3]]), false],
  [new Date(0), new Date(1), false],
])('%j and %j are the same data: %s', ([a, b, isSame]) => {
  expect([isSameData(a, b), isSameData(b, a)]).toEqual([isSame, isSame]);
});
