import { expect, test } from 'vitest';
import { wrongChanges } from './check-each-change.ts';

const touches = [
  { do: 'touch', name: 'each/cart', version: 1, how: 'expiry' },
  { do: 'touch', name: 'each/cart', version: 2 },
] as const;
const [made, expired, again] = [
  ['write', null, 1, 0],
  ['expiry', 1, null, 1],
  ['write', null, 2, 2],
] as const;
const judge = (...seen) => [
  ...wrongChanges({ name: 'cart', touches, value: 2, runs: seen.length, seen }),
];

test('[SVC7] the changes of a trigger with `on` form one chain, in whatever order they ran', () => {
  expect(judge(again, made, expired)).toEqual([]);
  expect(judge(made, ['write', 1, 2, 1])).toEqual([]);
  expect(judge(made, again)).not.toEqual([]);
  expect(judge(made, expired, expired, again)).not.toEqual([]);
  expect(judge(made, expired, made, expired, again)).toEqual([
    'cart has had two runs for one write',
  ]);
  expect(judge(made, ['delete', 1, null, 1], again)).toEqual([
    'cart has not gone from 1 to null by a delete',
  ]);
});

test('[SVC7] an updated value expires only if it has replaced one that expires', () => {
  const all = [touches[0], { ...touches[1], how: 'update' }] as const;
  const ending = (replaced, ...seen) => [
    ...wrongChanges({
      ...{ name: 'cart', touches: all, value: null, runs: seen.length, seen },
      replacedBy: () => replaced,
    }),
  ];
  const afterExpiry = [made, expired, again, ['expiry', 2, null, 3]];
  expect(ending(1, made, ['write', 1, 2, 1], ['expiry', 2, null, 2])).toEqual([]);
  expect(ending(1, ...afterExpiry)).toEqual([]);
  expect(ending(undefined, ...afterExpiry)).toEqual([
    'cart has not gone from 2 to null by a expiry',
  ]);
});
