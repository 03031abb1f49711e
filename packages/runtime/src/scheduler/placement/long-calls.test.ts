// Who gets the last free worker while long calls run.
import { startSession } from '@stormglass/core';
import { expect, test } from 'vitest';
import { SLICE_MS } from '../../limits.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

function poolOfTwo(workersMax = 6, workers = Math.min(2, workersMax)) {
  const { scheduler, stage, started, askToSend, added, join } = startScheduler(workers, workersMax);
  const registry = scheduler.registryOf('main');
  for (const name of ['work', 'loop', 'sending']) {
    const parameters = [{ name: 'ms', required: true }];
    const limits = { timeoutMs: 10_000, memoryMb: 32 };
    const code = { language: 'javascript', source: '', javascript: '' } as const;
    registry.putFunction({ name, version: 1, parameters, ...code, ...limits });
  }
  /** Invokes a function, and returns the attempts that have begun since the last check. */
  function call(invocation: string, name: string, ms = 0) {
    scheduler.receive({
      type: 'scheduler.invoke',
      request: 1,
      from: 'client',
      invocation,
      target: { function: name },
      arguments: new Map([[name, new Map([['ms', { value: String(ms) }]])]]),
      trace: false,
    });
    return started();
  }
  function computes(invocation: string, name: string, worker: string) {
    const computing = { invocation, attempt: 1, node: name, function: name, forMs: 500 };
    scheduler.receive({ type: 'scheduler.busy', worker, computing });
    return started();
  }
  function succeed(invocation: string, node: string) {
    const session = startSession({ invocation, attempt: 1, level: 'lww' });
    scheduler.receive({ type: 'scheduler.sink', invocation, attempt: 1, node, session });
    return started();
  }
  /** Starts a call that blocks its worker, and returns that worker. */
  function block(invocation: string, name: string, ms = 0) {
    const worker = call(invocation, name, ms)[0]!.workers[0]!;
    computes(invocation, name, worker);
    return worker;
  }
  return { scheduler, stage, call, computes, succeed, block, started, askToSend, added, join };
}

test('[POOL9] a call with different arguments than a long call is tried, and similar calls then run immediately', () => {
  const { call, succeed, block } = poolOfTwo();
  block('long', 'work', 5_000);
  expect(call('same', 'work', 5_000)).toEqual([]);
  expect(call('short', 'work', 0)).toMatchObject([{ invocation: 'short', sliceMs: SLICE_MS }]);
  expect(succeed('short', 'work')).toEqual([]);
  expect([...call('second', 'work', 1), ...call('third', 'work', 2)]).toHaveLength(2);
});

test('[POOL9] of many calls that may be long, one per second is tried', () => {
  const { stage, call, computes, block } = poolOfTwo();
  const worker = block('long', 'work', 5_000);
  expect([1, 2, 3].flatMap((n) => call(`call ${n}`, 'work', n))).toHaveLength(1);
  expect(computes('long', 'work', worker)).toEqual([]);
  stage.advance(1_000);
  expect(computes('long', 'work', worker)).toMatchObject([{ invocation: 'call 2' }]);
});

test('[POOL4] a function with effects gets the last free worker once it has succeeded', () => {
  const untried = poolOfTwo();
  untried.block('long', 'loop');
  expect(untried.call('first', 'sending')).toMatchObject([{ sliceMs: SLICE_MS }]);
  expect(untried.askToSend('first', 1, 'sending')).toEqual([]);
  expect(untried.scheduler.statistics().waiting).toBe(1);
  const { call, succeed, block, askToSend } = poolOfTwo();
  call('first', 'sending');
  askToSend('first', 1, 'sending');
  succeed('first', 'sending');
  block('long', 'loop');
  expect(call('second', 'sending')).toMatchObject([{ sliceMs: undefined }]);
});

test.each([
  ['the only worker', 1],
  ['the last free worker', 2],
])(
  '[POOL6] the pool grows for a short call that has sent and failed, and so must stay off %s',
  (_, workers) => {
    const { scheduler, stage, call, block, askToSend, added, join, started } = poolOfTwo(
      6,
      workers,
    );
    call('first', 'sending');
    askToSend('first', 1, 'sending');
    scheduler.receive({
      type: 'scheduler.failed',
      invocation: 'first',
      attempt: 1,
      node: 'sending',
      failure: { type: 'function-failed', detail: 'It has thrown.' },
      time: [500, 0, 0, 0, 500, 'sending', 500],
      participants: [],
    });
    if (workers === 2) block('long', 'loop');
    expect(call('second', 'sending')).toEqual([]);
    stage.advance(200);
    expect(added).toHaveLength(1);
    join('extra');
    expect(started()).toMatchObject([{ invocation: 'second' }]);
  },
);

test('[POOL6] the pool grows for a call that is expected to be long, although its function is mostly short', () => {
  const { stage, call, succeed, block, added } = poolOfTwo();
  block('long', 'work', 5_000);
  for (let count = 0; count < 20; count += 1) {
    call(`short ${count}`, 'work', 0);
    succeed(`short ${count}`, 'work');
  }
  expect(call('same', 'work', 5_000)).toEqual([]);
  stage.advance(200);
  expect(added).toHaveLength(1);
});

test('[POOL6] the pool grows for a short bulk call that leaves the last free worker to small calls', () => {
  const { scheduler, stage, call, succeed, block, added } = poolOfTwo();
  block('long', 'loop');
  const [worker] = call('first', 'work')[0]!.workers;
  scheduler.receive({ type: 'scheduler.bulk', invocation: 'first', attempt: 1, worker });
  succeed('first', 'work');
  call('small', 'sending');
  succeed('small', 'sending');
  expect(call('second', 'work')).toEqual([]);
  stage.advance(200);
  expect(added).toHaveLength(1);
});

test('[POOL9] a long call stays off the worker of a call that has had an effect', () => {
  const { stage, call, succeed, block, askToSend } = poolOfTwo();
  block('first', 'loop');
  stage.advance(500);
  succeed('first', 'loop');
  const [neighbour] = call('neighbour', 'sending');
  askToSend('neighbour', 1, 'sending');
  const [long] = call('second', 'loop');
  expect(new Set([...neighbour!.workers, ...long!.workers]).size).toBe(2);
});

test('[POOL3] a short call leaves a worker as soon as a long one begins to compute there', () => {
  const { stage, call, computes, succeed, block } = poolOfTwo();
  block('first', 'loop');
  stage.advance(500);
  succeed('first', 'loop');
  const [worker = ''] = call('second', 'loop')[0]!.workers;
  const beside = ['a', 'b', 'c']
    .flatMap((id) => call(id, 'work'))
    .filter(({ workers }) => workers.includes(worker));
  expect(beside).not.toEqual([]);
  const moved = computes('second', 'loop', worker);
  expect(moved.map(({ invocation }) => invocation)).toEqual(beside.map((one) => one.invocation));
  expect(moved.flatMap(({ workers }) => workers)).not.toContain(worker);
});

test('[POOL3] calls stay queued behind a computing call if no other worker can be added', () => {
  const { call, computes, succeed } = poolOfTwo(1);
  expect(['a', 'b', 'c'].flatMap((id) => call(id, 'work'))).toHaveLength(3);
  computes('a', 'work', 'w1');
  expect(succeed('a', 'work')).toEqual([]);
});

test('[POOL9] a quick call does not let the long calls that wait all begin at the same time', () => {
  const { call, succeed, block } = poolOfTwo();
  block('long', 'work', 5_000);
  call('short', 'work', 0);
  for (const n of [1, 2, 3]) call(`waits ${n}`, 'work', 5_000 + n);
  expect(succeed('short', 'work')).toMatchObject([{ invocation: 'waits 1' }]);
  call('short again', 'work', 0);
  expect(succeed('short again', 'work')).toEqual([]);
});

test('[POOL4] a call that is expected to be long and only waits holds no worker', () => {
  const { stage, call, succeed, block } = poolOfTwo();
  block('first', 'loop');
  stage.advance(500);
  succeed('first', 'loop');
  call('waits', 'loop');
  expect(call('next', 'loop')).toMatchObject([{ invocation: 'next' }]);
});

test('[POOL4] a loop that yields also gives way to a later call that has no time slice', () => {
  const { scheduler, stage, call, computes } = poolOfTwo(2);
  const [unsliced] = call('sleeps first', 'work');
  const [sliced] = call('yielding', 'loop');
  stage.advance(2_000);
  computes('sleeps first', 'work', unsliced!.workers[0]!);
  stage.take('executor.cancel');
  const computing = {
    invocation: 'yielding',
    attempt: 1,
    node: 'loop',
    function: 'loop',
    forMs: 2_000,
  };
  scheduler.receive({ type: 'scheduler.busy', worker: sliced!.workers[0]!, computing });
  expect(stage.take('executor.cancel')).toMatchObject([{ invocation: 'yielding' }]);
});

test.each([
  [2, ['executor.cancel']],
  [3, []],
])(
  '[POOL4] a loop that yields keeps the last worker only if the pool can grow (at most %i)',
  (max, sent) => {
    const { stage, call, computes, block } = poolOfTwo(max);
    block('long', 'work');
    stage.advance(1_000);
    const [sliced] = call('yielding', 'loop');
    computes('yielding', 'loop', sliced!.workers[0]!);
    expect(stage.take('executor.cancel').map(({ type }) => type)).toEqual(sent);
  },
);
