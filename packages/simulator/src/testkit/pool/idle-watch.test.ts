import { expect, test } from 'vitest';
import { IdleWatch } from './idle-watch.ts';

/** The calls that count as waiting after two seconds, in a pool of at most two workers. */
function waitingBeside(statuses: readonly string[], runningOnFirst?: string): string[] {
  const watch = new IdleWatch(2);
  const workers = statuses.map((status, at) => ({ declared: { id: `w${at + 1}` }, status }));
  const host = watch.hostOf({ machine: 'w1', isAlive: true }, { start: () => undefined });
  if (runningOnFirst !== undefined) host.start({ id: `w1/e1#${runningOnFirst}.1.n` }, {});
  watch.onDelivery({ type: 'scheduler.invoke', invocation: 'call' }, 0);
  for (const nowMs of [1_000, 2_000]) watch.look(workers, nowMs);
  return [...watch.waiting];
}

test('a call may wait only without an idle worker, at the bound of the pool, or for a start', () => {
  expect(waitingBeside(['up'])).toEqual(['call']);
  expect(waitingBeside(['up'], 'call')).toEqual([]);
  expect(waitingBeside(['up'], 'other')).toEqual([]);
  expect(waitingBeside(['up', 'up'])).toEqual([]);
  expect(waitingBeside(['starting'])).toEqual([]);
});
