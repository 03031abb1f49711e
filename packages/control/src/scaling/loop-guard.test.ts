import { expect, test } from 'vitest';
import { LoopGuard } from './loop-guard.ts';

/**
 * An event loop on which a call costs 1 ms. Returns a function that runs one turn and returns the admitted
 * calls.
 */
function startLoop() {
  let nowMs = 0;
  const atEnd = [];
  const guard = new LoopGuard(
    { nowMs: () => nowMs, atEndOfTurn: (then) => atEnd.push(then) },
    1_000,
  );
  return (calls: Record<string, number>, otherWorkMs = 0) => {
    const taken = Object.entries(calls).map(([target, length]) => {
      const count = Array.from({ length }).filter(() => guard.admit(target)).length;
      nowMs += count;
      return count;
    });
    nowMs += otherWorkMs;
    for (const then of atEnd.splice(0)) then();
    return taken;
  };
}

test('after a second of long event loop turns, only the target that causes them is refused, and only while it does', () => {
  const turn = startLoop();
  const turns = Array.from({ length: 5 }, () => turn({ busy: 495, other: 5 }));
  expect(turns.map(([busy]) => Math.round(busy / 10) * 10)).toEqual([500, 500, 260, 260, 260]);
  expect(turns.map(([, other]) => other)).toEqual([5, 5, 5, 5, 5]);
  turn({ busy: 20 });
  expect(turn({ busy: 495 })).toEqual([495]);
});

test('a burst of calls or a process pause causes no refusal', () => {
  const turn = startLoop();
  expect([turn({ f: 900 }), turn({}, 200), turn({ f: 900 })]).toEqual([[900], [], [900]]);
  turn({}, 200);
  expect([turn({ f: 1 }, 5_000), turn({ f: 200 })]).toEqual([[1], [200]]);
});
