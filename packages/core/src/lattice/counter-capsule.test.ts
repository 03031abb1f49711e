import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { addToShare, amountOfShares, joinShares, NO_SHARE } from './counter-capsule.ts';

const shareAfter = (...amounts: number[]) => amounts.reduce(addToShare, NO_SHARE);

test('a total is exact however its amounts are spread over writers, and its negative resets it', () => {
  const additions = fc.array(fc.tuple(fc.nat(2), fc.integer({ min: -2e9, max: 2e9 })));
  fc.assert(
    fc.property(additions, (all) => {
      const shares = [0, 1, 2].map((writer) =>
        shareAfter(...all.flatMap(([by, millionths]) => (by === writer ? millionths / 1e6 : []))),
      );
      const total = amountOfShares(shares);
      expect(total).toBe(all.reduce((sum, [, millionths]) => sum + millionths, 0) / 1e6);
      expect(amountOfShares([...shares, shareAfter(-total)])).toBe(0);
    }),
  );
});

test('a small amount survives beside sums that no number can hold', () => {
  const large = Number.MAX_SAFE_INTEGER;
  const before = shareAfter(large, large, -large, -large);
  const after = addToShare(before, 0.000_001);
  expect(amountOfShares([joinShares(before, after)])).toBe(0.000_001);
  expect(joinShares(after, before)).toBe(after);
});

test('a stored sum loses its drift, and keeps a fraction that is finer than a millionth', () => {
  expect(amountOfShares([{ up: 47.339_999_999_999_996, down: 0 }])).toBe(47.34);
  expect(amountOfShares([{ up: 1 / 3, down: 0 }])).toBe(1 / 3);
  expect(amountOfShares([addToShare({ up: 2e-9, down: 0 }, 1)])).toBe(1 + 2e-9);
});
