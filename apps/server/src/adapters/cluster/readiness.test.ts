import { pino } from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Conditions } from '../../data/conditions.ts';
import { watchBacklog } from './backlog.ts';
import { whyAbsent } from './readiness.ts';

const machineWith = ({ engineMs = 0, storageMs = 0, isIsolated = false, hasShare = true }) => ({
  hasShare: () => hasShare,
  isStopping: () => false,
  isIsolated: () => isIsolated,
  waits: () => ({ engineMs, storageMs }),
});

test('a machine stays ready while requests can wait for the engine, but not when it is isolated', () => {
  expect(whyAbsent(machineWith({ engineMs: 14_999, storageMs: 60_000 }))).toBeUndefined();
  expect(whyAbsent(machineWith({ engineMs: 15_000 }))).toContain('database');
  expect(whyAbsent(machineWith({ hasShare: false }))).toContain('taking over');
  expect(whyAbsent(machineWith({ isIsolated: true }))).toContain('any other machine');
});

test('a long wait for storage is a condition that names its cause, unless a take-over explains it', () => {
  vi.useFakeTimers();
  const conditions = new Conditions(pino({ level: 'silent' }));
  let [storageMs, change] = [0, () => undefined];
  const onChange = (listener) => ((change = listener), () => undefined);
  let [m2, isQuiet] = [{}, false];
  const holders = new Map([
    ['s1', { machine: 'm1' }],
    ['s2', { machine: 'm2' }],
    ['controller', { machine: 'm2' }],
  ]);
  const stop = watchBacklog(
    {
      ...{ self: 'm1', onChange, isLinked: () => true, isQuiet: () => isQuiet },
      view: () => ({ machines: [{ id: 'm1' }, { id: 'm2', ...m2 }], holders }),
      waits: () => ({ engineMs: 0, storageMs }),
    },
    conditions,
  );
  onTestFinished(() => {
    stop();
    vi.useRealTimers();
  });
  const typesAfter = (ms, waitMs) => {
    storageMs = waitMs;
    vi.advanceTimersByTime(ms);
    return conditions.all().map(({ type }) => type);
  };
  expect(typesAfter(1_000, 4_999)).toEqual([]);
  change();
  expect(typesAfter(4_500, 6_000)).toEqual([]);
  expect(typesAfter(500, 6_000)).toEqual(['storage-backlog']);
  change();
  expect(typesAfter(500, 6_000)).toEqual(['storage-backlog']);
  const cause = () => typesAfter(500, 6_000) && conditions.all()[0].detail.split('node. ')[1];
  expect(cause()).toContain('more writes than it can save');
  m2 = { takingOver: ['s2'] };
  expect(cause()).toBe('m2 is still taking over s2.');
  m2 = { trouble: 'stalled' };
  expect(cause()).toContain('The database does not answer m2');
  [m2, isQuiet] = [{}, true];
  expect(cause()).toBe('m2 does not answer, and holds s2 until its lease expires.');
  expect(typesAfter(500, 0)).toEqual([]);
});
