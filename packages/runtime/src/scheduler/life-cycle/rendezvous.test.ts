import { expect, onTestFinished, test, vi } from 'vitest';
import { Rendezvous } from './rendezvous.ts';

/** `a` has reached its commit, and `b` has not yet arrived at the scheduler. */
function afterFirst() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const after = (delayMs, task) => {
    const timer = setTimeout(() => void task(), delayMs);
    return () => clearTimeout(timer);
  };
  const isWorking = new Map([['a', false]]);
  const rendezvous = new Rendezvous(
    { after },
    (id) => isWorking.get(id) === true,
    (id) => isWorking.has(id),
  );
  const commit = vi.fn<() => void>();
  rendezvous.arrive(['a', 'b'], commit);
  return { rendezvous, isWorking, commit };
}

test('a run waits for one of its batch that is still on its way to the scheduler', () => {
  const { rendezvous, isWorking, commit } = afterFirst();
  isWorking.set('b', true);
  vi.advanceTimersByTime(1_000);
  expect(commit).not.toHaveBeenCalled();
  isWorking.set('b', false);
  rendezvous.check();
  expect(commit).toHaveBeenCalledOnce();
});

test('a run waits only briefly for another of its batch, which may have been refused', () => {
  const { commit } = afterFirst();
  expect(commit).not.toHaveBeenCalled();
  vi.advanceTimersByTime(500);
  expect([commit.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
});

test('a run does not wait for another run that is known to be refused', () => {
  const { rendezvous, commit } = afterFirst();
  rendezvous.onAbsent('b');
  expect([commit.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
  rendezvous.arrive(['a', 'b'], commit);
  expect(commit).toHaveBeenCalledTimes(2);
});
