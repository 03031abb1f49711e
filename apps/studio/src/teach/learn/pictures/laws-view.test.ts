import fc from 'fast-check';
import { expect, it } from 'vitest';
import { lawsOfJoin, lawsOfOperation } from './laws-view.ts';

const copies = { x: [1, 0, 10], y: [0, 1, 10], z: [1, 0, 11] };

it("finds no copies for which the store's join breaks a law", () => {
  expect(lawsOfJoin(copies).map(({ totals }) => totals.join())).toEqual([
    '12,12',
    '13,13',
    '11,11',
  ]);
  const shares = fc.array(fc.nat(99), { minLength: 3, maxLength: 3 });
  fc.assert(
    fc.property(fc.record({ x: shares, y: shares, z: shares }), (drawn) =>
      lawsOfJoin(drawn).every(({ holds }) => holds),
    ),
    { seed: 1 },
  );
});

it('compares whole states, so two different elevens break a law', () => {
  expect(lawsOfJoin(copies, (_, last) => last)[0]).toEqual({ totals: [11, 11], holds: false });
});

it.each([
  ['add', copies, [true, true, false]],
  ['average', copies, [true, false, true]],
  ['overwrite', copies, [true, true, true]],
  ['overwrite', { ...copies, x: [2, 0, 10] }, [false, true, true]],
] as const)('%s of %j holds as %j', (operation, drawn, expected) => {
  expect(lawsOfOperation(drawn, operation).map(({ holds }) => holds)).toEqual(expected);
});
