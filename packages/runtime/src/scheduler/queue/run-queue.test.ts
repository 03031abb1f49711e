import { expect, test } from 'vitest';
import { MAIN_RUN_LIMITS } from '../../limits.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { Backlog } from './backlog.ts';
import { FunctionQueue } from './function-queue.ts';
import { RunQueue } from './run-queue.ts';

// A real clock advances between a failed placement and the moment the queue's timer is set.
test.each(['arrives', 'is tried again'])(
  '[QUEUE3] a paced call begins if its turn comes just after it %s',
  (moment) => {
    const stage = new RoleStage();
    const nowMs = () => stage.ports.clock.nowUs() / 1_000;
    const plan = { label: 'f', limits: MAIN_RUN_LIMITS };
    const call = {
      plan,
      request: {},
      workers: [],
      contention: {},
      time: { waitingSinceUs: stage.ports.clock.nowUs() },
    };
    let hasRoom = false;
    const queue = new RunQueue({
      ports: stage.ports,
      queueMs: 1_000,
      hasRoom: () => hasRoom,
      rankOf: () => 0,
      mayOvertake: () => false,
      begin: () =>
        functionQueue.paced(nowMs()).size > 0 ? stage.advance(100) : queue.delete(call),
    });
    const functionQueue = queue.functionQueueOf(call);
    const pace = () => {
      functionQueue.onResult([45_000, 0, 0, 10_000, 45_000, 'f', 45_000], false);
      const schedule = new Map([['f', { worker: 'w1', executor: 'w1/e1' }]]);
      functionQueue.onBegun({}, { schedule, placedUs: stage.ports.clock.nowUs() });
    };
    if (moment === 'arrives') {
      pace();
      stage.advance(100);
    }
    queue.add(call);
    hasRoom = true;
    if (moment === 'is tried again') {
      pace();
      queue.dispatch();
    }
    stage.advance(1_000);
    expect(queue.size).toBe(0);
  },
);

test.each([false, true])(
  '[QUEUE2] one slow start does not refuse a burst of calls that all wait, with earlier results: %s',
  (hasResult) => {
    const functionQueue = new FunctionQueue({ limits: MAIN_RUN_LIMITS }, false, { usedMs: 0 });
    if (hasResult) functionQueue.onResult([0, 0, 0, 1_000_000, 100], false);
    functionQueue.backlog = new Backlog(1_000, 0);
    for (let count = 0; count < 700; count += 1)
      functionQueue.backlog.add({ workers: [], contention: {} });
    functionQueue.onComputing(60);
    expect(functionQueue.offer(1_500, 2)).toBe(false);
    for (let count = 0; count < 6; count += 1) functionQueue.onSuspended();
    expect(functionQueue.offer(1_500, 2)).toBe(true);
  },
);

test('[QUEUE2] while a lost worker is replaced, a few dozen callers wait and are not refused', () => {
  const stage = new RoleStage();
  const queue = new RunQueue({ ports: stage.ports, queueMs: 1_000 });
  const plan = { label: 'f', limits: MAIN_RUN_LIMITS };
  const functionQueue = queue.functionQueueOf({ plan, request: {} });
  const add = (calls) => {
    for (let count = 0; count < calls; count += 1)
      queue.add({ plan, request: {}, workers: [], contention: {}, time: { waitingSinceUs: 0 } });
  };
  add(32);
  stage.advance(5_000);
  expect(queue.offer(functionQueue, 2)).toBe(false);
  queue.noteWorkerLost();
  stage.advance(3_000);
  expect(queue.offer(functionQueue, 2)).toBe(true);
  stage.advance(2_000);
  expect(queue.offer(functionQueue, 2)).toBe(false);
  queue.noteWorkerLost();
  add(32);
  expect(queue.offer(functionQueue, 2)).toBe(false);
});

test('[POOL6] storage is still the limit of a function queue just after a group of commits has ended', () => {
  const functionQueue = new FunctionQueue({ limits: MAIN_RUN_LIMITS }, false, { usedMs: 0 });
  const attempts = Array.from({ length: 32 }, () => ({}));
  for (const attempt of attempts) functionQueue.enterStorage(attempt);
  for (const attempt of attempts.slice(16)) functionQueue.onEnded(attempt, 1_000);
  expect(functionQueue.isHeldByStorage(1_010)).toBe(false);
  expect([1_010, 1_300].map((nowMs) => functionQueue.isLimitedByStorage(nowMs))).toEqual([
    true,
    false,
  ]);
});
