import type { MessageOf } from '../protocol/role-message.ts';
import { SCHEDULER } from '../protocol/address.ts';
import { expect, test } from 'vitest';
import { OVERTIME_MS } from '../limits.ts';
import { RoleStage } from '../testkit/role-stage.ts';
import { Scheduler } from './scheduler.ts';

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
