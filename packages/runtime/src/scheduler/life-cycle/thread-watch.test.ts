import { startSession } from '@stormglass/core';
import type { MessageOf } from '../../protocol/role-message.ts';
import { SCHEDULER } from '../../protocol/address.ts';
import { expect, test } from 'vitest';
import { OVERTIME_MS } from '../../limits.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';
import { Scheduler } from '../scheduler.ts';

type Computing = MessageOf<'scheduler.busy'>['computing'];

test('[POOL7] a worker is ended only if the same call outlives its attempt by a second', () => {
  const stage = new RoleStage();
  const ended: string[] = [];
  const scheduler = new Scheduler({
    ports: stage.ports,
    ring: { nodes: ['s1'], ownerOf: () => 's1' },
    incarnation: 1,
    onOvertime: (worker, call) => ended.push(`${worker} ${call.function} of ${call.invocation}`),
  });
  expect(scheduler.address).toBe(SCHEDULER);
  const say = (computing: Computing): void =>
    scheduler.receive({ type: 'scheduler.busy', worker: 'w1', computing });
  const loop = (invocation: string): Computing => ({
    ...{ invocation, attempt: 1, node: 'loop', function: 'loop' },
    forMs: 5_000,
  });
  scheduler.receive({
    type: 'scheduler.worker',
    worker: 'w1',
    executors: ['w1/e1'],
    status: 'joined',
  });
  // Both calls belong to attempts that have ended.
  say(loop('cancelled'));
  stage.advance(OVERTIME_MS / 2);
  say(undefined);
  say(loop('other'));
  stage.advance(OVERTIME_MS / 2);
  say(loop('other'));
  expect(ended).toEqual([]);
  stage.advance(OVERTIME_MS / 2);
  say(loop('other'));
  expect(ended).toEqual(['w1 loop of other']);
  scheduler.close();
});

/** The first attempt of `moved` is replaced, and then computes on w1 for two seconds. */
function computeAfterMove(before: (scene: ReturnType<typeof startScheduler>) => void) {
  const scene = startScheduler(3);
  scene.invoke('main', 'moved');
  scene.cutOff('moved');
  before(scene);
  const computing = { invocation: 'moved', attempt: 1, node: 'b', function: 'f', forMs: 500 };
  for (let report = 0; report < 3; report += 1) {
    scene.scheduler.receive({ type: 'scheduler.busy', worker: 'w1', computing });
    scene.stage.advance(OVERTIME_MS);
  }
  return new Set(scene.ended);
}

test('[POOL7] an attempt that has moved may finish, unless it is cancelled or no worker is free', () => {
  expect(computeAfterMove(() => {})).toEqual(new Set());
  expect(computeAfterMove(({ cancel }) => cancel('moved'))).toEqual(new Set(['w1']));
  const alone = computeAfterMove(({ scheduler }) => {
    for (const worker of ['w2', 'w3'])
      scheduler.receive({ type: 'scheduler.worker', worker, executors: [], status: 'lost' });
  });
  expect(alone).toEqual(new Set(['w1']));
});

test('[POOL4] a slow call that only waits ends the belief that its function computes', () => {
  const { scheduler, stage, invoke, invokeAgain } = startScheduler(2);
  const succeedSlowly = (invocation: string) => {
    stage.advance(500);
    const session = startSession({ invocation, attempt: 1, level: 'lww' });
    for (const node of ['a', 'b'])
      scheduler.receive({ type: 'scheduler.sink', invocation, attempt: 1, node, session });
  };
  invoke('main', 'computes');
  const computing = { invocation: 'computes', attempt: 1, node: 'a', function: 'f', forMs: 500 };
  scheduler.receive({ type: 'scheduler.busy', worker: 'w1', computing });
  succeedSlowly('computes');
  const startedOf = (...ids: string[]) => ids.flatMap((id) => invokeAgain('main', id)).length;
  expect(startedOf('sleeps', 'second')).toBe(1);
  succeedSlowly('sleeps');
  expect(startedOf('a', 'b', 'c')).toBe(4);
});

test('an attempt that had to wait for a worker still says why it was restarted', () => {
  const { stage, invoke, cutOff, join } = startScheduler(1);
  invoke('main', 'long');
  expect(cutOff('long')).toEqual([]);
  join('w2');
  expect(stage.emitted.findLast(({ kind }) => kind === 'invocation.started')).toMatchObject({
    attempt: 2,
    cause: 'secret is long',
    heardFrom: ['a'],
  });
});
