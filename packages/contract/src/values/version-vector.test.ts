import { clockOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { toVersionVector } from './version-vector.ts';

test('a vector has its own counts with writers sorted, whatever is converted before or after it', () => {
  const texts = [
    '{"__proto__":1,"a":1,"b":1}',
    '{"__proto__":1,"a":2,"b":1}',
    '{"__proto__":3,"a":1,"b":1}',
    '{"__proto__":3,"a":1,"c":1}',
    '{"a":1,"c":1}',
    '{"a":1,"b":1,"c":1}',
  ];
  const vectors = texts.map((text) =>
    toVersionVector(clockOf(Object.entries<number>(JSON.parse(text)).toReversed())),
  );
  expect(vectors.map((vector) => JSON.stringify(vector))).toEqual(texts);
});
