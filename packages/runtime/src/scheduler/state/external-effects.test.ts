import { expect, test } from 'vitest';
import { afterExternalEffect, NO_EXTERNAL_EFFECTS, sendersInOrder } from './external-effects.ts';

const orderAfter = (...attempts: string[][]) =>
  sendersInOrder(
    attempts
      .flatMap((paths, attempt) => paths.map((path) => [path, attempt] as const))
      .reduce(
        (externalEffects, [path, attempt]) =>
          afterExternalEffect(externalEffects, { kind: 'request', path, attempt }),
        NO_EXTERNAL_EFFECTS,
      ),
  );

test('a sequential attempt begins with the calls that sent requests most recently, in their order', () => {
  expect(orderAfter(['all[2]'], ['all[3]'])).toEqual(['all[3]', 'all[2]']);
  expect(orderAfter(['a', 'b', 'a'])).toEqual(['a', 'b']);
  expect(orderAfter(['a', 'b', 'c'], ['c', 'b'])).toEqual(['c', 'b', 'a']);
});
