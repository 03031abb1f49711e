import { attemptIdOf, emptySession } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { lostReason } from '../../protocol/values/restart-reason.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

function ask(
  { scheduler, stage }: ReturnType<typeof startScheduler>,
  invocation: string,
  {
    method = 'GET',
    attempt = 1,
    commitsAfter,
  }: Partial<{ method: string; attempt: number; commitsAfter: string[] }>,
) {
  const fetch = {
    method,
    url: '',
    headers: [],
    isBase64Encoded: false,
    redirect: 'follow' as const,
  };
  scheduler.receive({
    type: 'scheduler.outbound',
    request: 1,
    from: 'executor',
    invocation,
    attempt,
    node: 'a',
    ask: { type: 'fetch', fetch, timeoutMs: 1_000 },
    commitsAfter,
  });
  return stage.take('outbound');
}

describe('[FETCH4] a request', () => {
  test('waits for a write that was read early, and is not sent if that is lost', () => {
    const pool = startScheduler(2);
    pool.invoke('main', 'writer');
    pool.invokeAgain('main', 'reader');
    expect(
      ask(pool, 'reader', { commitsAfter: [attemptIdOf({ invocation: 'writer', attempt: 1 })] }),
    ).toEqual([]);
    pool.cancel('writer');
    expect(pool.stage.take('outbound')).toEqual([]);
    expect(ask(pool, 'reader', { attempt: 1 })).toEqual([]);
    expect(ask(pool, 'reader', { attempt: 2 })).toMatchObject([{ invocation: 'reader' }]);
    pool.cancel('reader');
    expect(pool.stage.take('outbound-end')).toMatchObject([
      { invocation: 'reader', isCutShort: true },
    ]);
  });

  test('that may change something is sent only from an attempt without a time slice', () => {
    const pool = startScheduler(3);
    expect(pool.invoke('ann')).toMatchObject([{ sliceMs: expect.any(Number) }]);
    expect(ask(pool, 'ann', { method: 'GET' })).toMatchObject([{ space: 'ann' }]);
    expect(ask(pool, 'ann', { method: 'POST' })).toEqual([]);
    expect(pool.started()).toMatchObject([{ sliceMs: undefined }]);
    expect(ask(pool, 'ann', { method: 'POST', attempt: 2 })).toHaveLength(1);
  });
});

test('a chunk is an effect, and the attempt that has sent one is the last', () => {
  const pool = startScheduler(3);
  const { scheduler, stage } = pool;
  const call = (attempt: number) => ({ invocation: 'ann', attempt, node: 'a' });
  const send = (attempt: number) => {
    const asked = { type: 'chunk', chunk: { kind: 'event', value: '1' } } as const;
    scheduler.receive({
      type: 'scheduler.outbound',
      request: 1,
      from: 'executor',
      ...call(attempt),
      ask: asked,
    });
    return stage.take('outbound');
  };
  const lose = (attempt: number) => {
    scheduler.receive({
      type: 'scheduler.restart',
      ...call(attempt),
      reason: lostReason('Lost.'),
      participants: [],
    });
    return pool.started();
  };
  pool.invoke('ann');
  expect(send(1)).toEqual([]);
  expect(pool.started()).toMatchObject([{ sliceMs: undefined }]);
  expect(lose(2)).toHaveLength(1);
  expect([send(2).length, send(3).length]).toEqual([0, 1]);
  expect(lose(3)).toEqual([]);
  expect(stage.take('invoked')).toMatchObject([
    { attempts: 3, failure: { type: 'stream-broken' } },
  ]);
  expect(send(3)).toEqual([]);
});

test.each([
  [undefined, 1],
  [true, 0],
])('after a flush with isForResponse %s, %i new attempts repeat it', (isForResponse, attempts) => {
  const pool = startScheduler(3);
  pool.invoke('ann');
  pool.started();
  const call = { invocation: 'ann', attempt: 1, node: 'a' };
  const flush = { from: 'executor', flush: 1, session: emptySession('ann', 1, 'causal') };
  pool.scheduler.receive({ type: 'scheduler.flush', ...call, ...flush, isForResponse });
  const lost = { reason: lostReason('Lost.'), participants: [] };
  pool.scheduler.receive({ type: 'scheduler.restart', ...call, ...lost });
  expect(pool.started()).toHaveLength(attempts);
});
