// Tests the order of a call's accesses when the function does not await them.
import { type Failure, recordWrite, registerOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { CloudRequest } from '../../ports/function-host.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { ExecutorStage } from '../../testkit/executor-stage.ts';

const put = (key: string): CloudRequest => ({ type: 'put', key, value: '1' });
const capsule = registerOf({
  writer: 'w1',
  counter: 1,
  timestamp: 1,
  context: new Map(),
  dependencies: new Map(),
  value: '1',
});

const callThatAsks = (...requests: CloudRequest[]) => startedCall({}, requests);

function startedCall(start: Partial<MessageOf<'executor.start'>>, requests: CloudRequest[]) {
  const stage = new ExecutorStage('w1', 'causal');
  stage.start(start);
  const call = stage.calls[0]!;
  for (const request of requests) call.request(request, () => undefined);
  const answer = ({ request, session, key }: MessageOf<'cache.write'>) =>
    stage.executor.receive({
      type: 'cache.write-result',
      request,
      session: recordWrite(session, { key, capsule }),
    });
  return { stage, call, answer };
}

test('[EXEC10] a write waits for the preceding write of its key, and includes it', () => {
  const { stage, answer } = callThatAsks(put('k'), { type: 'delete', key: 'k' }, put('other'));
  const sent = stage.take('cache.write');
  expect(sent.map(({ key }) => key)).toEqual(['k', 'other']);
  answer(sent[0]!);
  const [deletion] = stage.take('cache.write');
  expect(deletion?.write).toEqual({ type: 'delete' });
  expect(deletion?.session.writes.has('k')).toBe(true);
});

test('[EXEC10] a read sees the writes that were requested before it, and not those after it', () => {
  const get = { type: 'get', keys: ['a', 'b', 'a'] } as const;
  const { stage, answer } = callThatAsks(put('a'), get, put('b'));
  const sent = stage.take('cache.write');
  expect(sent.map(({ key }) => key)).toEqual(['a']);
  expect(stage.take('cache.get')).toEqual([]);
  answer(sent[0]!);
  expect([...stage.take('cache.get')[0]!.session.writes.keys()]).toEqual(['a']);
  expect(stage.take('cache.write').map(({ key }) => key)).toEqual(['b']);
});

test('[EXEC10] a flush includes the writes before it, and none after it', () => {
  const flush = { type: 'flush' } as const;
  const { stage, answer } = callThatAsks(put('a'), put('b'), flush, put('c'), flush);
  const flushed = () =>
    stage.take('scheduler.flush').map(({ session }) => [...session.writes.keys()].toSorted());
  const [a, b, ...more] = stage.take('cache.write');
  expect(more).toEqual([]);
  answer(b!);
  expect(flushed()).toEqual([]);
  answer(a!);
  expect(flushed()).toEqual([['a', 'b']]);
  answer(stage.take('cache.write')[0]!);
  expect(flushed()).toEqual([['a', 'b', 'c']]);
});

test('[EXEC10] a function that has returned ends when its waiting writes are made', () => {
  const { stage, call, answer } = callThatAsks(put('k'), put('k'));
  call.finished({ status: 'returned', value: '1' });
  answer(stage.take('cache.write')[0]!);
  expect(stage.take('executor.trigger')).toEqual([]);
  answer(stage.take('cache.write')[0]!);
  expect(stage.take('executor.trigger')).toHaveLength(1);
});

test('[EXEC10] the waiting writes of a call that has failed are dropped', () => {
  const { stage, call, answer } = callThatAsks(put('k'), put('k'));
  call.finished({ status: 'failed', failure: { type: 'function-error', detail: 'It threw.' } });
  answer(stage.take('cache.write')[0]!);
  expect(stage.take('cache.write')).toEqual([]);
});

/** Helpers that drive the latest call. The test plays the cache and the scheduler. */
function writesAndFlushes(stage: ExecutorStage) {
  let counter = 0;
  const write = (key: string) => {
    stage.calls.at(-1)!.request(put(key), () => undefined);
    const { request, session } = stage.take('cache.write')[0]!;
    counter += 1;
    const made = { ...capsule, writes: [{ ...capsule.writes[0]!, counter }] };
    const next = recordWrite(session, { key, capsule: made });
    stage.executor.receive({ type: 'cache.write-result', request, session: next });
  };
  const flush = () => {
    stage.calls.at(-1)!.request({ type: 'flush' }, () => undefined);
    const { session, invocation, attempt, node, flush: number } = stage.take('scheduler.flush')[0]!;
    const flushed = { type: 'executor.flushed', invocation, attempt, node, flush: number } as const;
    return {
      keys: [...session.writes.keys()],
      answer: (failure?: Failure) => stage.executor.receive({ ...flushed, failure }),
    };
  };
  return { write, flush };
}

test('[EXEC11] a flush sends the writes that no earlier flush has made durable', () => {
  const { write, flush } = writesAndFlushes(callThatAsks().stage);
  write('a');
  write('b');
  const first = flush();
  write('b');
  write('c');
  const second = flush();
  expect(second.keys).toEqual(['a', 'b', 'c']);
  first.answer();
  second.answer({ type: 'storage-full', detail: 'The disk is full.' });
  expect(flush().keys).toEqual(['b', 'c']);
});

test('[EXEC11] a flush leaves out what an earlier call has flushed, unless it was written again', () => {
  const stage = new ExecutorStage('w1', 'causal');
  const here = { worker: 'w1', executor: 'w1/e1' };
  stage.start({ schedule: new Map(['f', 'g'].map((node) => [node, here])) });
  const { write, flush } = writesAndFlushes(stage);
  write('flushed');
  write('rewritten');
  flush().answer();
  write('refused');
  flush().answer({ type: 'storage-full', detail: 'The disk is full.' });
  stage.calls[0]!.finished({ status: 'returned', value: '1' });
  for (const trigger of stage.take('executor.trigger')) stage.executor.receive(trigger);
  expect(stage.calls).toHaveLength(2);
  write('rewritten');
  expect(flush().keys).toEqual(['rewritten', 'refused']);
});

test('an early response waits for a flush, which makes its attempt the last', () => {
  const onlySink = { edges: [], stream: 'early' } as const;
  const respond = { type: 'chunk', chunk: { kind: 'response', response: '1' } } as const;
  const { stage, answer } = startedCall(onlySink, [put('a'), respond]);
  answer(stage.take('cache.write')[0]!);
  expect(stage.take('scheduler.flush')).toMatchObject([{ isForResponse: true }]);
  expect(stage.take('scheduler.outbound')).toEqual([]);
});
