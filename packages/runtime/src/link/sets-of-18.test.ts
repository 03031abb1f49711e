import { EMPTY_CLOCK, NO_DEPENDENCIES } from '@stormglass/core';
import { expect, test } from 'vitest';
import { SetsOf18 } from './sets-of-18.ts';

const push = (...elements: string[]) =>
  ({
    type: 'message',
    to: 'cache/w1',
    message: {
      ...({ type: 'cache.update', from: 'storage/s1', key: 'k' } as const),
      capsule: {
        ...({ kind: 'set', epoch: 0, clock: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES } as const),
        elements: new Set(elements),
      },
    },
  }) as const;

test('a set from a machine of protocol 18 is added to the earlier one of the size that it names', () => {
  const sets = new SetsOf18();
  const decode = (size: number, ...elements: string[]) =>
    sets.decode({ ...push(...elements), setBases: new Map([[0, size]]) });
  expect(decode(0, '1', '2')).toEqual(push('1', '2'));
  expect(decode(2, '3')).toEqual(push('1', '2', '3'));
  expect(decode(2, '4')).toEqual(push('1', '2', '4'));
  expect(decode(3, '5')).toEqual(push('1', '2', '4', '5'));
  expect(() => decode(9, '6')).toThrow('before its deltas');
});
