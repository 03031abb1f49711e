// Which claim a limit holds, and when it gets its place.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { LimitCounts } from './limit-counts.ts';

/** A claim's name is its keys, one letter for each limit, and a number. */
function makeCounts(limits, before?) {
  const timers = new Map<() => void, number>();
  const clock = before?.clock ?? { nowMs: 0 };
  const after = (inMs: number, wake: () => void) => {
    timers.set(wake, clock.nowMs + inMs);
    return () => void timers.delete(wake);
  };
  const scope = { timers: { after }, signal: new AbortController().signal };
  const counts = new LimitCounts({ scope, nowMs: () => clock.nowMs }, limits, before?.counts);
  counts.open();
  const placed: string[] = [];
  const claimOf = (id: string, isResumed = false) => ({
    ...{ id, isResumed, ordinal: Number(/\d+/u.exec(id)?.[0]), onPlaced: () => placed.push(id) },
    keys: limits.map(({ key }, at) => key && id[at]),
  });
  /** The claims that get their places. */
  const settled = () => {
    counts.settle();
    return placed.splice(0).join(' ');
  };
  return {
    ...{ timers, clock, counts, claimOf, settled },
    wait: (ids: string, isResumed = false) => {
      for (const id of ids.split(' ')) counts.wait(claimOf(id, isResumed));
      return settled();
    },
    leave: (id: string, how = 'ended') => {
      counts.leave(claimOf(id), how);
      return settled();
    },
    at: (nowMs: number) => {
      clock.nowMs = nowMs;
      for (const [wake, atMs] of [...timers]) if (atMs <= nowMs && timers.delete(wake)) wake();
      return placed.splice(0).join(' ');
    },
  };
}

test('a waiting run with one key does not delay runs with other keys, even at a shared limit', () => {
  const { wait, leave } = makeCounts([{ key: 'k', concurrent: 1 }, { concurrent: 2 }]);
  expect(wait('a1 a2 a3 b4 c5')).toBe('a1 b4');
  expect([leave('b4'), leave('a1'), leave('c5'), leave('a2')]).toEqual(['c5', 'a2', '', 'a3']);
});

test('a run that one limit holds is not overtaken by a later run that shares its key at another limit', () => {
  const byKey = { key: 'k', concurrent: 1 };
  const { wait, leave } = makeCounts([byKey, byKey]);
  expect(wait('ax1 bx2 by3 cz4')).toBe('ax1 cz4');
  expect([leave('ax1'), leave('bx2')]).toEqual(['bx2', 'by3']);
});

test('a resumed run goes before the runs that wait for the slot that it has kept', () => {
  const limits = [
    { key: 'k', concurrent: 1 },
    { concurrent: 1, whileSuspended: true },
  ];
  const { wait, leave } = makeCounts(limits);
  expect([wait('a5'), leave('a5', 'suspended'), wait('a1')]).toEqual(['a5', '', '']);
  expect(wait('a5', true)).toBe('a5');
  expect(leave('a5')).toBe('a1');
});

test('a rate is respected in every period, counts a run once, and has a timer only while a run waits', () => {
  const { wait, leave, at, timers } = makeCounts([{ runs: 2, perMs: 1_000 }]);
  expect([wait('a1'), at(900), wait('a2'), timers.size]).toEqual(['a1', '', 'a2', 0]);
  expect([wait('a3 a4 a5'), leave('a1', 'suspended'), wait('a1', true)]).toEqual(['', '', 'a1']);
  expect([at(999), at(1_000), at(1_899), at(1_900)]).toEqual(['', 'a3', '', 'a4']);
  expect([timers.size, leave('a5'), timers.size]).toEqual([1, '', 0]);
});

const EACH_SECOND = { runs: 1, perMs: 1_000 };

test('no more runs are concurrent than the limit allows, and the oldest waiting run that fits goes next', () => {
  const limits = [{ key: 'k', concurrent: 2 }, { concurrent: 3 }];
  const step = fc.oneof(fc.constantFrom('a', 'b', 'c'), fc.nat(9));
  const property = fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
    const { wait, leave } = makeCounts(limits);
    let [running, waiting] = [[], []];
    for (const [ordinal, action] of steps.entries()) {
      const all = [...running, ...waiting];
      const id = typeof action === 'string' ? action + ordinal : all[action % all.length];
      if (id === undefined) continue;
      if (typeof action === 'string') waiting.push(id);
      else [running, waiting] = [running, waiting].map((ids) => ids.filter((each) => each !== id));
      const expected = [];
      for (const next of waiting) {
        const ofKey = running.filter((other) => other[0] === next[0]);
        if (ofKey.length < 2 && running.length < 3)
          for (const ids of [running, expected]) ids.push(next);
      }
      waiting = waiting.filter((each) => !expected.includes(each));
      expect(typeof action === 'string' ? wait(id) : leave(id)).toBe(expected.join(' '));
    }
  });
  fc.assert(property);
});

test('a step that is repeated counts once', () => {
  const { wait, leave, counts, claimOf } = makeCounts([{ concurrent: 1, whileSuspended: true }]);
  expect([wait('a1'), wait('a1 a2 a2 a3')]).toEqual(['a1', '']);
  counts.occupy(claimOf('a1'));
  expect(counts.longestLine()).toBe(2);
  expect([leave('a1', 'suspended'), leave('a1', 'suspended'), wait('a1', true)]).toEqual([
    '',
    '',
    'a1',
  ]);
  expect([leave('a1'), leave('a1'), leave('a2'), leave('a3')]).toEqual(['a2', '', 'a3', '']);
});

test('resumed runs take turns at a limit, before those that have not begun', () => {
  const { wait, leave } = makeCounts([{ concurrent: 1 }]);
  expect([wait('a9'), wait('a1'), wait('a7 a5', true)]).toEqual(['a9', '', '']);
  expect([leave('a9'), leave('a5'), leave('a7', 'suspended')]).toEqual(['a5', 'a7', 'a1']);
});

test('a rate ignores a refused start, a run that began earlier, and the end of a run that only waited', () => {
  const { wait, leave, counts, claimOf } = makeCounts([EACH_SECOND]);
  counts.occupy(claimOf('a0'));
  expect([wait('a1 a2 a3 a4'), leave('a1', 'refused')]).toEqual(['a1', 'a2']);
  expect([leave('a3', 'refused'), leave('a2')]).toEqual(['', '']);
});

test('setting the clock back does not lengthen the wait for a rate', () => {
  const { wait, at } = makeCounts([{ runs: 2, perMs: 1_000 }]);
  expect([wait('a0'), at(9_000), wait('a1 a2'), at(2_000), wait('a3')]).toEqual([
    'a0',
    '',
    'a1 a2',
    '',
    '',
  ]);
  expect([at(2_999), at(3_000)]).toEqual(['', 'a3']);
});

test('new limits inherit the starts of the rate with the same key, preferably the one with the same period', () => {
  const old = makeCounts([
    { key: 'k', concurrent: 9 },
    { key: 'k', runs: 9, perMs: 10 },
    { key: 'k', runs: 9, perMs: 1_000 },
  ]);
  expect([old.wait('aaa1'), old.at(500), old.wait('aaa2')]).toEqual(['aaa1', '', 'aaa2']);
  const placedUnder = (limit) => makeCounts([limit], old).wait('a3 b4');
  expect(placedUnder({ key: 'k', runs: 2, perMs: 1_000 })).toBe('b4');
  expect(placedUnder({ key: 'k', runs: 1, perMs: 5_000 })).toBe('b4');
  expect(placedUnder({ key: 'other', runs: 1, perMs: 1_000 })).toBe('a3 b4');
});

test('replaced limits grant no more slots, and leave no timer', () => {
  const { wait, leave, counts, timers } = makeCounts([
    { concurrent: 1 },
    { key: 'k', ...EACH_SECOND },
  ]);
  expect([wait('_a1 _a2 _b3'), timers.size]).toEqual(['_a1', 1]);
  counts.close();
  expect([leave('_a1'), timers.size]).toEqual(['', 0]);
});

test('a caller learns which limit blocks it, how many runs are ahead, and for how long', () => {
  const { wait, at, counts, claimOf } = makeCounts([
    { key: 'k', runs: 2, perMs: 1_000 },
    { concurrent: 9 },
  ]);
  const blockingLimitsOf = (id: string) => counts.blockingLimitsOf(claimOf(id));
  expect(counts.nextDueMs()).toBe(Infinity);
  expect([wait('a1'), at(300), wait('a2 b3 b4 a5 a6 a7 b8'), at(400)].join('')).toBe('a1a2 b3 b4');
  expect(blockingLimitsOf('a99')).toMatchObject([
    { index: 0, key: 'a', waiting: 3, waitMs: 1_600 },
  ]);
  expect([blockingLimitsOf('c99'), counts.nextDueMs(), counts.longestLine()]).toEqual([
    [],
    1_000,
    3,
  ]);
});

test('a run that waits at one limit blocks later runs at its other limit', () => {
  const byKey = { key: 'k', concurrent: 1 };
  const { wait, counts, claimOf } = makeCounts([byKey, byKey]);
  expect(wait('ax1 bx2')).toBe('ax1');
  const indexesOf = (id: string) => counts.blockingLimitsOf(claimOf(id)).map(({ index }) => index);
  expect(['bx2', 'by3', 'bx3'].map(indexesOf)).toEqual([[1], [0], [1, 0]]);
});

test('thousands of keys are forgotten only when their rates and slots are free', () => {
  const { wait, leave, at, counts, settled } = makeCounts([
    { key: 'k', ...EACH_SECOND },
    { key: 'k', concurrent: 1, whileSuspended: true },
  ]);
  const passMany = (from: number) => {
    for (let ordinal = from; ordinal < from + 1_200; ordinal += 1) {
      const claim = {
        id: String(ordinal),
        ordinal,
        isResumed: false,
        keys: [`${ordinal}`, `${ordinal}`],
      };
      counts.start(claim);
      counts.leave(claim, 'ended');
    }
    settled();
  };
  expect(
    [wait('aa1'), leave('aa1', 'suspended'), at(5_000), wait('bb2'), leave('bb2')].join(''),
  ).toBe('aa1bb2');
  expect(wait('bb4')).toBe('');
  passMany(10);
  expect([wait('aa3'), at(6_000), leave('aa1')]).toEqual(['', 'bb4', 'aa3']);
});

test('after a restart no run gets a slot until the suspended and resumed runs are counted', () => {
  const { claimOf } = makeCounts([{}]);
  const limits = [{ concurrent: 2, whileSuspended: true }];
  const counts = new LimitCounts({ scope: {}, nowMs: () => 0 }, limits);
  const running = () => ['a1', 'a2', 'a3', 'a4'].filter((id) => counts.isRunning(id));
  for (const id of ['a2', 'a3']) counts.wait(claimOf(id));
  counts.settle();
  counts.leave(claimOf('a1'), 'suspended');
  expect(running()).toEqual([]);
  counts.open();
  expect(running()).toEqual(['a2']);
});

test('a suspended run counts only at a limit with whileSuspended, where it also counts while it waits to resume', () => {
  const { wait, leave } = makeCounts([
    { key: 'k', concurrent: 1 },
    { concurrent: 2, whileSuspended: true },
  ]);
  expect([wait('a1'), leave('a1', 'suspended'), wait('a2')]).toEqual(['a1', '', 'a2']);
  expect([leave('a1'), wait('a3', true), wait('b4'), leave('a2')]).toEqual(['', '', '', 'a3 b4']);
});
