import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Move } from './move.ts';
import { formatMove, parseMove, scheduleLines } from './notation.ts';

test('any key survives a schedule', () => {
  const unit = fc.constantFrom('a', ' to ', '"', ',', '=', '\\', '\n', '\u2028', '#', ':', '1');
  fc.assert(
    fc.property(fc.string({ unit, minLength: 1 }), (key) => {
      const moves: Move[] = [
        { kind: 'node', run: 'main', node: 'a', worker: 'w1', operation: 'get', keys: [key, 'k'] },
        { kind: 'hold', message: { kind: 'push', keys: [key], worker: 'w1' } },
        { kind: 'write', key, value: key },
        { kind: 'write', key },
        { kind: 'resume', run: 'main', node: 'all[2]/settle[1]:pause', value: { key } },
        { kind: 'evict', worker: 'w1', keys: [key] },
      ];
      expect(scheduleLines(moves.map(formatMove).join('\n')).map(parseMove)).toEqual(moves);
    }),
  );
});

test.each(['main.a@w1 dance', 'hold crash w1', 'wait -1', 'push k'])('%s is no move', (line) => {
  expect(parseMove(line)).toBeUndefined();
});
