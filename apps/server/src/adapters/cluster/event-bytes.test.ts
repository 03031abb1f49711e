import fc from 'fast-check';
import { expect, test } from 'vitest';
import { EventBytes } from './event-bytes.ts';

const CAPACITY = 64;

test('texts of any length come back while they are kept, however often the ring grows and wraps', () => {
  const text = fc.tuple(fc.string({ unit: 'grapheme', minLength: 1 }), fc.nat(60_000));
  const step = fc.oneof(text, fc.constant('drop' as const));
  fc.assert(
    fc.property(fc.array(step, { minLength: 200, maxLength: 400 }), (steps) => {
      const bytes = new EventBytes(CAPACITY);
      const kept: string[] = [];
      let oldest = 1;
      const drop = (): void => {
        bytes.dropOldest();
        kept.shift();
        oldest += 1;
      };
      for (const next of steps) {
        if (next === 'drop') {
          if (kept.length > 0) drop();
          continue;
        }
        if (kept.length === CAPACITY) drop();
        const whole = next[0].padEnd(next[1], 'x');
        bytes.push(whole);
        kept.push(whole);
      }
      expect(kept.map((_, index) => bytes.at(oldest + index) === kept[index])).not.toContain(false);
    }),
    { numRuns: 40 },
  );
});
