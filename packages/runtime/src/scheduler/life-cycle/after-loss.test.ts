// An accepted invocation whose workers are lost again and again.
import { MAIN_SPACE } from '@stormglass/core';
import { expect, test } from 'vitest';
import { ATTEMPTS_MAX } from '../../limits.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

/** Sends the invocation as the server does after each fault. Returns the attempts and the failures. */
function loseWorkers(rounds: number, isCrash: boolean) {
  const { scheduler, stage, join, invoke, cancel } = startScheduler(1, 1);
  invoke(MAIN_SPACE, 'defines the DAG');
  cancel('defines the DAG');
  stage.take('invoked');
  const ends: [number, string | undefined][] = [];
  while (ends.length < rounds) {
    const [attempts] = ends.at(-1) ?? [];
    const request = {
      ...({ type: 'scheduler.invoke', request: ends.length, from: 'client' } as const),
      ...{ invocation: 'i', target: { dag: 'd' }, arguments: new Map(), trace: false },
      isAccepted: true,
      earlier: attempts === undefined ? undefined : { attempts, cause: 'A fault.' },
    };
    scheduler.receive(request);
    for (let lost = 0; lost < ATTEMPTS_MAX; lost += 1) {
      const worker = { worker: 'w1', executors: ['w1/e1'] };
      scheduler.receive({ type: 'scheduler.worker', ...worker, status: 'lost', isCrash });
      join('w1');
    }
    // A duplicate of the message starts nothing.
    scheduler.receive(request);
    const [answer] = stage.take('invoked');
    ends.push([answer!.attempts, answer!.failure?.type]);
  }
  return ends;
}

test('[SCHED30] an accepted invocation is blamed only for workers that keep crashing under it', () => {
  expect(loseWorkers(3, true)).toEqual([
    [6, 'unavailable'],
    [12, 'unavailable'],
    [18, 'function-failed'],
  ]);
  expect(loseWorkers(5, false).at(-1)).toEqual([30, 'unavailable']);
});

test('an invocation whose worker is lost counts as running again only when it has a new worker', () => {
  const { scheduler, join, invoke, cancel } = startScheduler(1, 1);
  invoke(MAIN_SPACE, 'i');
  const lose = { worker: 'w1', executors: ['w1/e1'], status: 'lost' } as const;
  expect(scheduler.isRunning('i')).toBe(true);
  scheduler.receive({ type: 'scheduler.worker', ...lose });
  expect(scheduler.isRunning('i')).toBe(false);
  join('w1');
  expect(scheduler.isRunning('i')).toBe(true);
  cancel('i');
  expect(scheduler.isRunning('i')).toBe(false);
});
