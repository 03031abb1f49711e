// The scheduler with limited spaces, on a clock that the test advances.
import { must } from '@stormglass/core';
import { expect, test, vi } from 'vitest';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

/** `invokeAlone` invokes a new function that has an effect, so that it needs a worker of its own. */
function startPool(workers: number, workersMax?: number) {
  const pool = startScheduler(workers, workersMax);
  function invokeAlone(space: string, invocation = space, timeoutMs?: number) {
    expect(pool.invoke(space, invocation, '', timeoutMs)).toHaveLength(1);
    return pool.askToSend(invocation);
  }
  return { ...pool, invokeAlone };
}

test('[SPACE5] parallel loops get a slice, then one worker that nobody else is placed on', () => {
  const { invoke, cutOff } = startScheduler(2);
  expect(invoke('a')).toMatchObject([{ sliceMs: 75, workers: ['w1', 'w2'] }]);
  expect(cutOff('a')).toMatchObject([{ sliceMs: undefined, workers: ['w2'] }]);
  expect(invoke('b')).toMatchObject([{ sliceMs: 67, workers: ['w1'] }]);
  expect(cutOff('b')).toEqual([]);
});

test('[SPACE5] a function with effects waits for an idle worker, and the pool adds one', () => {
  const { invoke, invokeAlone, added, join, started } = startPool(2);
  invoke('a');
  expect(invokeAlone('b', 'b')).toEqual([]);
  expect(added).toHaveLength(1);
  join('w3');
  expect(started()).toEqual([{ invocation: 'b', sliceMs: undefined, workers: ['w3'] }]);
});

test('[SPACE5] spaces leave two workers free, and those that have timed out share two', () => {
  const { stage, invokeAlone, started } = startPool(6);
  const spaces = ['a', 'b', 'c', 'd', 'e'];
  expect(spaces.flatMap((space) => invokeAlone(space, space))).toHaveLength(4);
  stage.advance(2_000);
  expect(started()).toMatchObject([{ invocation: 'e' }]);
  stage.advance(2_000);
  expect(spaces.flatMap((space) => invokeAlone(space, `${space}2`))).toHaveLength(2);
  expect(invokeAlone('new', 'new')).toHaveLength(1);
});

test('[SPACE3] the runs of a space take turns, and each has its 2 s', () => {
  const { stage, invoke, started } = startScheduler(2);
  invoke('a', 'first');
  expect(invoke('a', 'second')).toEqual([]);
  stage.advance(2_000);
  expect(must(stage.take('invoked')[0], 'an answer').failure?.detail).toContain(
    '2000 ms, the limit',
  );
  expect(started()).toMatchObject([{ invocation: 'second' }]);
  stage.advance(1_999);
  expect(stage.take('invoked')).toEqual([]);
});

test('a run that times out blames no sink that may not have begun', () => {
  const { scheduler, stage, invoke, invokeAgain } = startScheduler(2);
  invoke('a', 'parallel');
  const nodes = ['a', 'b'].map((id) => ({ id, function: 'f' }));
  const edges = [{ from: 'a', to: 'b' }];
  scheduler.registryOf('a').putDag({ name: 'd', version: 2, nodes, edges });
  invokeAgain('a', 'chain');
  for (const named of ['a, b', 'b, or an earlier node,']) {
    stage.advance(2_000);
    expect(stage.take('invoked')[0]?.failure?.detail).toMatch(new RegExp(`^${named} did not`, 'u'));
  }
});

test('[SPACE3] consecutive runs with sharesTurn run together, and beside no other run', () => {
  const { invoke, invokeAgain, cancel, started } = startScheduler(2);
  const share = (id: string) => invokeAgain('a', id, undefined, true);
  const after = (id: string) => {
    cancel(id);
    return started().map(({ invocation }) => invocation);
  };
  invoke('a', 'first');
  expect([share('x'), share('y'), invokeAgain('a', 'alone'), share('z')].flat()).toEqual([]);
  expect(after('first')).toEqual(['x', 'y']);
  expect(after('x')).toEqual([]);
  expect(after('y')).toEqual(['alone']);
  expect(after('alone')).toEqual(['z']);
  expect(share('late')).toHaveLength(1);
});

test('[SPACE3] a deadline whose timer fires early does not give the attempt another 2 s', () => {
  const { stage, invoke, started } = startScheduler(2);
  const { timers } = stage.ports;
  const { after } = timers;
  vi.spyOn(timers, 'after').mockImplementation((delayMs, wake) => after(delayMs * 0.99, wake));
  invoke('a');
  for (const ms of [1_990, 9.95, 1]) stage.advance(ms);
  expect(started()).toEqual([]);
  expect(stage.take('invoked')).toMatchObject([{ attempts: 1, failure: { type: 'timeout' } }]);
});

test('[SPACE5] a crowd of runs waits in the scheduler until the workers have reached the earlier attempts', () => {
  const { scheduler, invoke, started, added } = startScheduler(2, 6, { isSilent: true });
  expect(['a', 'b', 'c', 'd', 'e', 'f'].flatMap((space) => invoke(space))).toHaveLength(4);
  scheduler.receive({ type: 'scheduler.started', invocation: 'a', attempt: 1, executor: 'w1/e1' });
  expect(started()).toMatchObject([{ invocation: 'e' }]);
  expect(added).toEqual([]);
});

test('[SPACE5] a function needs no worker for an effect that it only mentions', () => {
  const source = 'if (false) cloud.flush(); // send';
  expect(startScheduler(2).invoke('a', 'a', source)).toMatchObject([{ sliceMs: 75 }]);
});

/** A pool with two reservations. The spaces a and b have timed out, and a loops again. */
function startWithRunaways() {
  const pool = startPool(4, 4);
  for (const space of ['a', 'b']) pool.invokeAlone(space, space);
  pool.stage.advance(2_000);
  expect(pool.invokeAlone('a', 'a2')).toHaveLength(1);
  return pool;
}

test('[SPACE5] a space that has timed out does not take the last reserved worker, even after a cancel', () => {
  const { invoke, invokeAlone, cancel } = startWithRunaways();
  expect(invoke('b', 'short')).toHaveLength(1);
  cancel('short');
  expect(invokeAlone('b', 'b2')).toEqual([]);
  expect(invokeAlone('c', 'c')).toHaveLength(1);
});

test('[SPACE5] a timeout while waiting does not count against a space', () => {
  const { stage, invokeAlone, cancel } = startWithRunaways();
  invokeAlone('c', 'c');
  expect(invokeAlone('d', 'd', 100)).toEqual([]);
  stage.advance(100);
  cancel('c');
  expect(invokeAlone('d', 'd2')).toHaveLength(1);
});

test('[SPACE4] a cleared space no longer counts as having timed out', () => {
  const { scheduler, invokeAlone } = startWithRunaways();
  scheduler.receive({ type: 'scheduler.cancel-space', request: 1, from: 'client', space: 'b' });
  expect(invokeAlone('b', 'b2')).toHaveLength(1);
});

test('[SPACE2] the cause of a cut-off stays in its space', () => {
  const { scheduler, stage, invoke, cutOff } = startScheduler(6);
  invoke('a');
  invoke('b');
  const computing = { invocation: 'b', attempt: 1, node: 'a', function: '', forMs: 200 };
  scheduler.receive({ type: 'scheduler.busy', worker: 'w3', computing });
  scheduler.receive({ type: 'scheduler.busy', worker: 'w3' });
  cutOff('a');
  expect(
    stage.emitted.filter((one) => one.kind === 'invocation.started' && one.attempt === 2),
  ).toMatchObject([
    { invocation: 'a', cause: 'secret is long' },
    {
      invocation: 'b',
      cause: 'A function computes for a long time, so it gets a worker of its own.',
    },
  ]);
});
