// How an executor handles replies of its cache and the loss of other workers.
import {
  type Capsule,
  clockOf,
  type ConsistencyLevel,
  type Dependencies,
  emptySession,
  encodeSessionToken,
  NO_DEPENDENCIES,
  recordMismatch,
  recordRead,
  recordWrite,
  registerOf,
} from '@stormglass/core';
import { expect, test, vi } from 'vitest';
import { BULK_KEYS_MIN, FETCHES_AT_ONCE_MAX, SETTLE_MS_MAX, WAITED_PUTS_MAX } from '../limits.ts';
import type { CloudReply } from '../ports/function-host.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { ExecutorStage } from '../testkit/executor-stage.ts';

const version = (writer: string, dependencies: Dependencies = NO_DEPENDENCIES): Capsule =>
  registerOf({
    writer,
    counter: 1,
    timestamp: 1,
    context: new Map(),
    dependencies,
    value: JSON.stringify(writer),
  });

/** One function reads l and k concurrently. k depends on a newer version of l than the function gets. */
function readTogether(level: ConsistencyLevel) {
  const stage = new ExecutorStage('w1', level);
  stage.start();
  const replies: CloudReply[] = [];
  for (const key of ['l', 'k']) {
    stage.calls[0]!.request({ type: 'get', keys: [key] }, (reply) => replies.push(reply));
  }
  const [l, k] = stage.take('cache.get');
  const needs = new Map([['l', clockOf([['new', 1]])]]);
  stage.answer(l!, version('old'));
  stage.answer(k!, version('v', needs), needs);
  return { replies, restarts: stage.take('scheduler.restart') };
}

test('[EXEC1] overlapping reads that do not form a cut restart the attempt, and the later read gets no reply', () => {
  const { replies, restarts } = readTogether('causal-cut');
  expect(replies).toHaveLength(1);
  expect(restarts).toHaveLength(1);
  expect(restarts[0]!.reason).toMatchObject({
    conflicts: ['l'],
    minimumVersions: new Map([['l', clockOf([['new', 1]])]]),
  });
});

test('[EXEC1] at causal, overlapping reads that do not form a cut are both answered', () => {
  const { replies, restarts } = readTogether('causal');
  expect(replies).toHaveLength(2);
  expect(restarts).toEqual([]);
});

/** A function merges into k and returns without awaiting the merge. */
function returnEarly() {
  const stage = new ExecutorStage('w1', 'lww');
  stage.start();
  const operand = { kind: 'counter', add: 1 } as const;
  stage.calls[0]!.request({ type: 'merge', key: 'k', operand }, () => undefined);
  stage.calls[0]!.finished({ status: 'returned', value: '1' });
  const [sent] = stage.take('cache.write');
  return { stage, sent: sent! };
}

test('[EXEC4] a write takes effect even if the function returns before the write is acknowledged', () => {
  const { stage, sent } = returnEarly();
  expect(stage.take('executor.trigger')).toEqual([]);
  const session = recordWrite(sent.session, { key: 'k', capsule: version('v') });
  stage.executor.receive({ type: 'cache.write-result', request: sent.request, session });
  const [trigger] = stage.take('executor.trigger');
  expect([...(trigger?.session.writes.keys() ?? [])]).toEqual(['k']);
});

test('[EXEC4] a write that is refused after the function has returned fails it', () => {
  const { stage, sent } = returnEarly();
  const failure = { type: 'lattice-mismatch', detail: 'k holds a register.' } as const;
  const { request, session } = sent;
  stage.executor.receive({ type: 'cache.write-result', request, session, failure });
  expect(stage.take('executor.trigger')).toEqual([]);
  expect(stage.take('scheduler.failed')).toMatchObject([{ failure }]);
});

/** A function has called `cloud.commit()`, and now merges into k, which holds another kind. */
function mergeAfterCommit() {
  const stage = new ExecutorStage('w1', 'serializable');
  stage.start({ nodes: [{ id: 'f', function: 'f' }], edges: [] });
  const [call] = stage.calls;
  const replies: CloudReply[] = [];
  call.request({ type: 'commit' }, () => undefined);
  const [{ invocation, attempt, node, flush }] = stage.take('scheduler.flush');
  stage.executor.receive({ type: 'executor.flushed', invocation, attempt, node, flush });
  const operand = { kind: 'counter', add: 1 };
  call.request({ type: 'merge', key: 'k', operand }, (reply) => replies.push(reply));
  const failure = { type: 'lattice-mismatch', detail: 'k holds a register.' };
  /** Without a writer, the run's own write has caused the refusal. */
  const refuse = (writer?) => {
    const [{ request, session: sent }] = stage.take('cache.write');
    const session = writer ? recordMismatch(sent, 'k', clockOf([[writer, 1]])) : sent;
    stage.executor.receive({ type: 'cache.write-result', request, session, failure });
  };
  const grantLock = () => {
    const [{ request, ask }] = stage.take('scheduler.outbound');
    expect(ask).toMatchObject({ type: 'lock', key: 'k' });
    stage.executor.receive({ type: 'executor.locked', request });
  };
  return { stage, call, replies, refuse, grantLock };
}

test('after cloud.commit(), a refused merge is tried again under the lock of its key', () => {
  const { stage, call, replies, refuse, grantLock } = mergeAfterCommit();
  refuse('before the lock');
  expect(replies).toEqual([]);
  grantLock();
  refuse('under the lock');
  expect(replies).toMatchObject([{ status: 'refused' }]);
  call.finished({ status: 'returned', value: '1' });
  const [{ session }] = stage.take('scheduler.sink');
  expect(session.validated.get('k')).toEqual(clockOf([['under the lock', 1]]));
});

test('a refused merge is also tried again if the run got the lock while the merge was in flight', () => {
  const { stage, call, replies, refuse, grantLock } = mergeAfterCommit();
  call.request({ type: 'get', keys: ['k'], isValidated: true }, () => undefined);
  grantLock();
  refuse('before the lock');
  expect(replies).toEqual([]);
  expect(stage.take('cache.write')).toHaveLength(1);
});

test("a merge that does not fit the run's own write takes no lock", () => {
  const { stage, replies, refuse } = mergeAfterCommit();
  refuse();
  expect(replies).toMatchObject([{ status: 'refused' }]);
  expect(stage.take('scheduler.outbound')).toEqual([]);
});

test('[EXEC2] a lost worker causes a restart only if one of its triggers is missing', () => {
  const before = new ExecutorStage('w2');
  before.start();
  before.lose();
  expect(before.take('scheduler.restart')).toMatchObject([
    { node: 'g', reason: { cause: 'The worker w1 was lost.', conflicts: [] } },
  ]);
  const after = new ExecutorStage('w2');
  after.start();
  after.trigger();
  after.lose();
  expect(after.take('scheduler.restart')).toEqual([]);
  after.calls[0]!.finished({ status: 'returned', value: '1' });
  after.lose();
  expect(after.take('scheduler.restart')).toEqual([]);
});

test('[EXEC2] a loss reported before the attempt has started here causes a restart', () => {
  const stage = new ExecutorStage('w2');
  stage.lose();
  expect(stage.take('scheduler.restart')).toHaveLength(1);
});

test('[EXEC7] the session sent by a sink does not grow with the number of reads', () => {
  const reportedReadsAfter = (reads: number): number | undefined => {
    const stage = new ExecutorStage('w2', 'causal');
    stage.start();
    let { session } = stage;
    for (let at = 0; at < reads; at += 1) {
      const read = { key: `k${at}`, capsule: 'absent', self: 'w1' } as const;
      session = recordRead(session, { ...read, closure: NO_DEPENDENCIES });
    }
    stage.trigger(session);
    stage.calls[0]!.finished({ status: 'returned', value: '1' });
    return stage.take('scheduler.sink')[0]?.session.reads.size;
  };
  expect(reportedReadsAfter(5_000)).toBe(reportedReadsAfter(200));
});

test('[EXEC7] at single-key-causal the cache compacts the final session', () => {
  const stage = new ExecutorStage('w2', 'single-key-causal');
  stage.start();
  let { session } = stage;
  for (let at = 0; at < 200; at += 1) {
    const read = { key: `k${at}`, capsule: version('v'), self: 'w1' } as const;
    session = recordRead(session, { ...read, closure: NO_DEPENDENCIES });
  }
  stage.trigger(session);
  stage.calls[0]!.finished({ status: 'returned', value: '1' });
  const [sent] = stage.take('cache.end');
  expect(stage.take('scheduler.sink')).toEqual([]);
  const { invocation, attempt } = session;
  stage.executor.receive({ type: 'executor.probe', invocation, attempt });
  expect(stage.take('scheduler.progress')).toMatchObject([{ isBusy: true }]);
  const rest = {
    type: 'cache.write-result',
    request: sent!.request,
    session: stage.session,
  } as const;
  stage.executor.receive(rest);
  expect(stage.take('scheduler.sink')).toMatchObject([{ value: '1', session: stage.session }]);
});

/** A call whose puts have waited for storage often enough to be pipelined. */
function pipelinedCall() {
  const stage = new ExecutorStage('w1', 'causal');
  stage.start();
  const call = stage.calls[0]!;
  const replies: CloudReply[] = [];
  const put = (key: string) =>
    call.request({ type: 'put', key, value: '1' }, (reply) => replies.push(reply));
  /** Replies to the pending writes and returns their keys. */
  const write = (failure?: MessageOf<'cache.write-result'>['failure']) =>
    stage.take('cache.write').map(({ request, session, key }) => {
      stage.executor.receive({ type: 'cache.write-result', request, session, failure });
      return key;
    });
  for (let n = 0; n < WAITED_PUTS_MAX; n += 1) {
    put(`k${n}`);
    expect(replies).toHaveLength(n);
    write();
  }
  replies.length = 0;
  return { stage, call, replies, put, write };
}

test('[EXEC8] pipelined puts are answered immediately, and take effect before the read that follows', () => {
  const { stage, call, replies, put, write } = pipelinedCall();
  put('a');
  put('b');
  call.request({ type: 'get', keys: ['b'] }, () => undefined);
  expect(replies).toEqual([{ status: 'done' }, { status: 'done' }]);
  expect(stage.take('cache.prefetch').map(({ key }) => key)).toEqual(['a', 'b']);
  expect(write()).toEqual(['a']);
  expect(stage.take('cache.get')).toEqual([]);
  expect(write()).toEqual(['b']);
  expect(stage.take('cache.get')).toHaveLength(1);
});

test('[EXEC8] deletes are pipelined like puts', () => {
  const { stage, call, replies, write } = pipelinedCall();
  for (const key of ['a', 'b'])
    call.request({ type: 'delete', key }, (reply) => replies.push(reply));
  expect(replies).toHaveLength(2);
  expect(stage.take('cache.prefetch').map(({ key }) => key)).toEqual(['a', 'b']);
  expect([write(), write()]).toEqual([['a'], ['b']]);
});

test('[EXEC8] a function waits when its pipeline is full', () => {
  const { replies, put, write } = pipelinedCall();
  const count = FETCHES_AT_ONCE_MAX + 2;
  for (let n = 0; n < count; n += 1) put(`p${n}`);
  expect(replies).toHaveLength(count - 1);
  for (let n = 0; n < count; n += 1) write();
  expect(replies).toHaveLength(count);
});

test('[EXEC8] a refused pipelined put prevents a flush and fails a call that has returned', () => {
  const { stage, call, put, write } = pipelinedCall();
  put('a');
  call.request({ type: 'flush' }, () => undefined);
  call.finished({ status: 'returned', value: '1' });
  write({ type: 'lattice-mismatch', detail: 'a holds a counter.' });
  expect([...stage.take('scheduler.flush'), ...stage.take('executor.trigger')]).toEqual([]);
  expect(stage.take('scheduler.failed')).toMatchObject([{ failure: { type: 'lattice-mismatch' } }]);
});

test('[POOL8] a call that accesses very many keys is reported to the scheduler once', () => {
  const stage = new ExecutorStage('w1');
  stage.start();
  const keys = Array.from({ length: BULK_KEYS_MIN / 2 }, (_, n) => `k${n}`);
  const reports = [1, 2, 3].map(() => {
    stage.calls[0]?.request({ type: 'get', keys }, () => undefined);
    return stage.take('scheduler.bulk').length;
  });
  expect(reports).toEqual([0, 1, 0]);
});

test.each([
  ['a', { leftMs: 100 }],
  [undefined, undefined],
])('[SPACE5] in the space %s, the calls of an attempt share the CPU budget %o', (space, budget) => {
  const stage = new ExecutorStage('w1');
  const schedule = new Map(['f', 'g'].map((node) => [node, { worker: 'w1', executor: 'w1/e1' }]));
  stage.start({ space, sliceMs: 75, edges: [], schedule });
  expect(stage.cpuBudgets).toEqual([budget, budget]);
  expect(stage.cpuBudgets[0]).toBe(stage.cpuBudgets[1]);
});

/**
 * Starts a source node with `k` pinned at `writer`'s version, and a token that requires the version of `new`.
 */
function startPinned(writer: string): ExecutorStage {
  const stage = new ExecutorStage('w1');
  const read = (capsule: Capsule, isAhead: boolean) =>
    recordRead(stage.session, { key: 'k', capsule, self: 'w1', closure: NO_DEPENDENCIES, isAhead });
  stage.start({
    session: read(version(writer), true),
    sessionToken: encodeSessionToken(read(version('new'), false)),
  });
  return stage;
}

test('[SCHED9] a source continues the token with the versions that were pinned without it', () => {
  const stage = startPinned('new');
  stage.calls[0]!.request({ type: 'get', keys: ['k'] }, () => undefined);
  const { reads, inheritedContext } = stage.take('cache.get')[0]!.session;
  expect(reads.get('k')).toMatchObject({ holders: ['w1'], isAhead: true });
  expect(inheritedContext.get('k')).toEqual(clockOf([['new', 1]]));
});

test('[SCHED9] a pinned version that is older than the token requires restarts the attempt', () => {
  const stage = startPinned('old');
  expect(stage.calls).toEqual([]);
  expect(stage.take('scheduler.restart')).toMatchObject([
    { reason: { conflicts: ['k'], minimumVersions: new Map([['k', clockOf([['new', 1]])]]) } },
  ]);
});

test('an attempt counts as busy while a large trigger may be on its way to another worker', () => {
  const stage = new ExecutorStage('w1');
  stage.start();
  stage.calls[0]!.finished({ status: 'returned', value: '1' });
  const probe = { type: 'executor.probe', invocation: 'i1', attempt: 1 } as const;
  stage.executor.receive(probe);
  stage.backlogs.set('executor/w2/e1', 5_000_000);
  stage.executor.receive(probe);
  expect(stage.take('scheduler.progress').map(({ isBusy }) => isBusy)).toEqual([false, true]);
});

test('a get of a large set is answered in a later turn, and other gets pass it', () => {
  const stage = new ExecutorStage('w1', 'lww');
  stage.start();
  const replies: CloudReply[] = [];
  for (const key of ['large', 'small']) {
    stage.calls[0]!.request({ type: 'get', keys: [key] }, (reply) => replies.push(reply));
  }
  const [large, small] = stage.take('cache.get');
  const elements = new Set(Array.from({ length: 10_000 }, (_, n) => `${n}`));
  const clock = clockOf([['w', 1]]);
  stage.answer(large!, { kind: 'set', epoch: 0, clock, dependencies: NO_DEPENDENCIES, elements });
  stage.answer(small!, version('v'));
  for (let turn = 0; turn < 100; turn += 1) stage.advance(0);
  expect(replies).toEqual([
    { status: 'values', values: ['"v"'] },
    { status: 'values', values: [`[${[...elements].toSorted().join(',')}]`] },
  ]);
});

test('sorting a large set stops when its call has ended', () => {
  const stage = new ExecutorStage('w1', 'lww');
  stage.start();
  stage.calls[0]!.request({ type: 'get', keys: ['large'] }, () => undefined);
  const elements = new Set(Array.from({ length: 100_000 }, (_, n) => `${n}`));
  const clock = clockOf([['w', 1]]);
  const set = { kind: 'set', epoch: 0, clock, dependencies: NO_DEPENDENCIES, elements } as const;
  stage.answer(stage.take('cache.get')[0]!, set);
  stage.calls[0]!.finished({ status: 'returned', value: '1' });
  const inLaterTurn = vi.spyOn(stage.ports.timers, 'inLaterTurn');
  for (let turn = 0; turn < 10; turn += 1) stage.advance(0);
  expect(inLaterTurn).not.toHaveBeenCalled();
});

test('a failed call whose cache never replies asks for a new attempt, and is not retained', () => {
  const stage = new ExecutorStage('w1');
  const nodes = [
    { id: 'f', function: 'f', retry: { maxRetries: 1 } },
    { id: 'g', function: 'g' },
  ];
  stage.start({ nodes, timeoutMs: 2 * SETTLE_MS_MAX });
  stage.calls[0]!.request({ type: 'get', keys: ['k'] }, () => undefined);
  stage.calls[0]!.finished({ status: 'failed', failure: { type: 'function-error', detail: 'no' } });
  stage.advance(SETTLE_MS_MAX - 1);
  expect(stage.executor.statistics().calls).toBe(1);
  stage.advance(1);
  expect(stage.take('scheduler.restart')).toHaveLength(1);
  expect(stage.executor.statistics().calls).toBe(0);
});

const HERE = { worker: 'w1', executor: 'w1/e1' };
const THROWN = { status: 'failed', failure: { type: 'function-failed', detail: 'no' } } as const;
const argumentsOf = (value: string) => new Map([['f', new Map([['x', { value }]])]]);

/** Both nodes run on this executor, are traced, and return synchronously. */
function startHere(x: string, more: Parameters<ExecutorStage['start']>[0] = {}): ExecutorStage {
  const stage = new ExecutorStage('w1', 'lww');
  const schedule = new Map(['f', 'g'].map((node) => [node, HERE]));
  stage.returnsAtOnce = true;
  stage.start({ schedule, arguments: argumentsOf(x), trace: true, ...more }, ['x']);
  return stage;
}

/** Plays a host whose functions double their argument, until no call is left. */
function doubleAll(stage: ExecutorStage, { from = 0, handsOver = true } = {}): void {
  stage.advance(0);
  for (let at = from; at < stage.started.length; at += 1) {
    const { arguments: first, next } = stage.started[at]!;
    let value = '';
    for (let values: typeof first | undefined = first; values !== undefined;) {
      value = `${2 * Number(values[0])}`;
      stage.calls[at]!.log('info', `gives ${value}`);
      values = handsOver ? next?.(value)?.arguments : undefined;
    }
    stage.calls[at]!.finished({ status: 'returned', value });
    for (const trigger of stage.take('executor.trigger')) stage.executor.receive(trigger);
  }
}

const traceOf = ({ emitted }: ExecutorStage, run: string) =>
  emitted.filter((event) => 'invocation' in event && event.invocation === run);
const endsOf = (stage: ExecutorStage, run: string): string[] =>
  traceOf(stage, run).flatMap((event) =>
    event.kind === 'function.finished' ? `${event.node} ${event.status}` : [],
  );
const resultsOf = (stage: ExecutorStage): string[] =>
  [
    ...stage.take('scheduler.results').flatMap(({ results }) => results),
    ...stage.take('scheduler.sink'),
  ]
    .map(({ invocation, value }) => `${invocation} ${value}`)
    .toSorted();

const LIST = { nodes: [{ id: 'f', function: 'f', each: 'x' }], edges: [] };

test('[ENT1] items that share an entry have the same events and results as items that do not', () => {
  const [shared, apart] = [true, false].map((handsOver) => {
    const stage = startHere('[1,2,3]', LIST);
    doubleAll(stage, { handsOver });
    return stage;
  });
  expect([shared!.started.length, apart!.started.length]).toEqual([1, 3]);
  expect(shared!.emitted).toEqual(apart!.emitted);
  expect(resultsOf(shared!)).toEqual(['i1 [2,4,6]']);
});

test('[ENT1] the items of a later attempt share no entry', () => {
  const session = emptySession('i1', 2, 'lww');
  const stage = startHere('[1,2,3]', { ...LIST, session });
  doubleAll(stage);
  expect([stage.started.length, resultsOf(stage)]).toEqual([3, ['i1 [2,4,6]']]);
});

test('[ENT1] a failure and a cancellation name the item that the entry has reached', () => {
  const [failed, cancelled] = [0, 1].map(() => {
    const stage = startHere('[1,2,3]', LIST);
    stage.started[0]!.next!('2');
    return stage;
  });
  failed!.calls[0]!.finished(THROWN);
  expect(failed!.take('scheduler.failed')).toMatchObject([{ failure: { node: 'f[1]' } }]);
  cancelled!.executor.receive({ type: 'executor.cancel', invocation: 'i1', attempt: 1 });
  expect(cancelled!.cancelled).toEqual(['w1/e1#i1.1.f[1]']);
  expect(endsOf(cancelled!, 'i1').slice(0, 2)).toEqual(['f[0] succeeded', 'f[1] cancelled']);
});

test('the event of an access has its line of source code', () => {
  const stage = new ExecutorStage('w1', 'lww');
  stage.start({ trace: true });
  stage.calls[0]!.request({ type: 'get', keys: ['k'] }, () => undefined, 7);
  stage.calls[0]!.request({ type: 'put', key: 'l', value: '1' }, () => undefined, 7);
  const accesses = [...stage.take('cache.get'), ...stage.take('cache.write')];
  expect(accesses.map((access) => access.line)).toEqual([7, 7]);
});

/** Runs a function on its own, which reads `k` and returns. */
function readAlone(level: ConsistencyLevel, { isAwaited = true, node = {} } = {}) {
  const stage = new ExecutorStage('w1', level);
  stage.start({ nodes: [{ id: 'f', function: 'f', ...node }], edges: [], clusterStart: 1 });
  stage.calls[0]!.request({ type: 'get', keys: ['k'] }, () => undefined);
  stage.answer(stage.take('cache.get')[0]!, version('v'));
  if (!isAwaited) stage.calls[0]!.request({ type: 'get', keys: ['cold'] }, () => undefined);
  stage.calls[0]!.finished({ status: 'returned', value: '1' });
  const [sink] = stage.take('scheduler.sink');
  return { toNotify: sink!.session.participants, released: stage.take('cache.finish').length };
}

test('[EXEC15] a serializable call that has only read releases its pins itself', () => {
  expect(readAlone('serializable')).toEqual({ toNotify: [], released: 1 });
});

test('[EXEC15] the scheduler ends the attempt at a weaker level, with retries, or with a read in flight', () => {
  for (const outcome of [
    readAlone('causal-cut'),
    readAlone('serializable', { node: { retry: { attempts: 2 } } }),
    readAlone('serializable', { isAwaited: false }),
  ])
    expect(outcome).toEqual({ toNotify: ['w1'], released: 0 });
});

test('a sleep of zero needs no timer, and ends with its call', () => {
  const stage = new ExecutorStage('w1', 'lww');
  const wakes = new Set<() => void>();
  const immediately = (wake) => {
    wakes.add(wake);
    return () => void wakes.delete(wake);
  };
  Object.assign(stage.ports.timers, { immediately });
  stage.start();
  const [call] = stage.calls;
  const woken: number[] = [];
  for (const delayMs of [0, 1]) call.request({ type: 'sleep', delayMs }, () => woken.push(delayMs));
  for (const wake of wakes) wake();
  expect(woken).toEqual([0]);
  wakes.clear();
  call.request({ type: 'sleep', delayMs: 0 }, () => woken.push(-1));
  call.finished({ status: 'returned', value: '1' });
  expect(wakes.size).toBe(0);
});
