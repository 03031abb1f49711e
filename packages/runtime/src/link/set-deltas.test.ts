import { type Capsule, EMPTY_CLOCK, NO_DEPENDENCIES } from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { LinkDecoder, LinkEncoder } from './link-codec.ts';

const setOf = (elements: readonly string[]): Capsule => ({
  ...{ kind: 'set', epoch: 0, clock: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES },
  elements: new Set(elements),
});
const range = (from: number, count: number) =>
  Array.from({ length: count }, (_, n) => `"user-${from + n}"`);
const update = (key: string, capsule: Capsule) =>
  ({
    type: 'message',
    to: 'cache/w1',
    message: { type: 'cache.update', from: 'storage/s1', key, capsule },
  }) as const;
const ping = { type: 'ping', number: 1 } as const;
const elementsIn = (frame): string =>
  Array.from<string>(frame.message.capsule.elements).toSorted().join();

test('every set arrives whole, whatever was sent, lost or forgotten before', () => {
  const step = fc.record({
    key: fc.constantFrom('a', 'a', 'b'),
    from: fc.constantFrom(0, 0, 0, 1),
    count: fc.oneof(fc.integer({ min: 498, max: 503 }), fc.integer({ min: 500, max: 560 })),
    heartbeats: fc.constantFrom(0, 0, 0, 1, 14),
    isLost: fc.nat(12).map((n) => n === 5),
  });
  const property = fc.property(fc.array(step, { maxLength: 80, size: 'max' }), (steps) => {
    const [encoder, decoder] = [new LinkEncoder('server'), new LinkDecoder('worker')];
    for (const { key, from, count, heartbeats, isLost } of steps) {
      const message = update(key, setOf(range(from, count)));
      const sent = encoder.encode(message);
      if (isLost) decoder.decode(encoder.reset());
      else expect(elementsIn(decoder.decode(sent))).toBe(elementsIn(message));
      for (let n = 0; n < heartbeats; n += 1) decoder.decode(encoder.encode(ping));
    }
  });
  fc.assert(property, { seed: 1, numRuns: 30 });
});

test('a set that has not crossed for thirty heartbeats is forgotten', () => {
  const encoder = new LinkEncoder('server');
  const message = update('k', setOf(range(0, 600)));
  const isWholeAfter = (heartbeats: number): boolean => {
    for (let n = 0; n < heartbeats; n += 1) encoder.encode(ping);
    return elementsIn(encoder.encode(message)) === elementsIn(message);
  };
  expect([0, 29, 29, 30].map(isWholeAfter)).toEqual([true, false, false, true]);
});
