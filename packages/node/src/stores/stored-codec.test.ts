import { type Capsule, joinCapsules, versionOf } from '@stormglass/core';
import { historyArbitrary, playHistory } from '@stormglass/core/testkit';
import { capsule } from '@stormglass/runtime';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { storedCodec } from './stored-codec.ts';

const kinds = ['register', 'counter', 'set', 'map', 'max'] as const;
const codec = storedCodec<Capsule>((value) => capsule.parse(value));

test('every capsule survives a round trip', () => {
  fc.assert(
    fc.property(fc.constantFrom(...kinds), historyArbitrary, (kind, history) => {
      for (const written of playHistory(kind, history).capsules) {
        expect(codec.decode(codec.encode(written))).toEqual(written);
      }
    }),
  );
});

test('a writer, key and field named __proto__ survive', () => {
  const odd: Capsule = {
    kind: 'map',
    epoch: 0,
    clock: new Map([['__proto__', 3]]),
    dependencies: new Map([['__proto__', new Map([['__proto__', 1]])]]),
    fields: new Map([['__proto__', { timestamp: 1, writer: '__proto__', value: '1' }]]),
  };
  const read = codec.decode(codec.encode(odd));
  expect(read).toEqual(odd);
  expect(versionOf(read).get('__proto__')).toBe(3);
  expect(joinCapsules(read, odd)).toBe(read);
});

test('bytes that are no capsule are an error', () => {
  expect(() => codec.decode(Uint8Array.of(3, 0))).toThrow(/format 3/u);
  const other = storedCodec<unknown>((value) => value);
  expect(() => codec.decode(other.encode({ kind: 'register', writes: 'none' }))).toThrow();
});

test.each([3, 24_001, 48_020, 70_000])(
  'a set of %i has the same bytes when encoded in steps',
  (size) => {
    const set: Capsule = {
      kind: 'set',
      epoch: 0,
      clock: new Map([['w', 1]]),
      elements: new Set(Array.from({ length: size }, (_, n) => `"${n % 5 === 0 ? '😀' : ''}${n}"`)),
      dependencies: new Map(),
      tombstones: [
        { kind: 'max', epoch: 1, clock: new Map(), dependencies: new Map(), max: undefined },
      ],
    };
    const steps = codec.encodeInSteps!(set);
    let [next, turns] = [steps.next(), 1];
    for (; next.done !== true; turns += 1) next = steps.next();
    expect(Buffer.compare(next.value, codec.encode(set))).toBe(0);
    expect(turns > 1).toBe(size > 3);
  },
);
