import { pino } from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Conditions } from '../../data/conditions.ts';
import { watchBacklog } from './backlog.ts';
import { whyAbsent } from './readiness.ts';

const machineWith = ({ engineMs = 0, storageMs = 0, isIsolated = false }) => ({
  isStopping: () => false,
  isIsolated: () => isIsolated,
  waits: () => ({ engineMs, storageMs }),
});

test('a machine stays ready while requests can wait for the engine, but not when it is isolated', () => {
  expect(whyAbsent(machineWith({ engineMs: 14_999, storageMs: 60_000 }))).toBeUndefined();
  expect(whyAbsent(machineWith({ engineMs: 15_000 }))).toContain('engine');
  expect(whyAbsent(machineWith({ isIsolated: true }))).toContain('none of the others');
});

test('a long wait for storage is a condition, unless a take-over explains it', () => {
  vi.useFakeTimers();
  const conditions = new Conditions(pino({ level: 'silent' }));
  let [storageMs, change] = [0, () => undefined];
  const onChange = (listener) => ((change = listener), () => undefined);
  const stop = watchBacklog({ waits: () => ({ storageMs }), onChange }, conditions);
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
  expect(typesAfter(500, 0)).toEqual([]);
});
