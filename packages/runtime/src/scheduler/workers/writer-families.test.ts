import { emptySession, must, registerOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

/** A cluster whose only worker runs the invocation `i`. */
function running() {
  const cluster = startScheduler(1);
  const { scheduler } = cluster;
  expect(scheduler.takeFamily('w1')).toBe(1);
  cluster.invoke('main', 'i');
  const lose = () =>
    scheduler.receive({ type: 'scheduler.worker', worker: 'w1', executors: [], status: 'lost' });
  return { ...cluster, lose };
}

test('[SCHED15] an invocation that continues elsewhere does not hold a family of writer ids', () => {
  const { scheduler, join, lose, started } = running();
  join('w2');
  lose();
  expect(started()).toMatchObject([{ invocation: 'i', workers: ['w2'] }]);
  expect(scheduler.takeFamily('w1')).toBe(1);
});

test('[SCHED15] a flush that storage has not acknowledged holds the writer ids of its worker', () => {
  const { scheduler, stage, lose } = running();
  const write = { writer: 'w1.1', counter: 1, timestamp: 1, value: '1' };
  const capsule = registerOf({ ...write, context: new Map(), dependencies: new Map() });
  const session = { ...emptySession('i', 1, 'causal'), writes: new Map([['k', capsule]]) };
  const flush = { type: 'scheduler.flush', invocation: 'i', attempt: 1, flush: 1 } as const;
  scheduler.receive({ ...flush, node: 'a', from: 'executor/w1/e1', session });
  lose();
  expect(scheduler.takeFamily('w1')).toBe(2);
  const { request } = must(stage.take('storage.commit')[0], 'the flush was sent');
  scheduler.receive({ type: 'storage.write-result', request, from: 'storage/s1', versions: [] });
  expect(scheduler.takeFamily('w1')).toBe(1);
});

test('[SCHED15] a loss that is reported after the next start frees the writer ids of the lost process', () => {
  const { scheduler, join, lose } = running();
  join('w2');
  expect(scheduler.takeFamily('w1')).toBe(2);
  lose();
  expect(scheduler.takeFamily('w1')).toBe(1);
});
