// What a failure says about a `cloud.commit()` that storage has confirmed, refused, or left open.
import { emptySession, MAIN_SPACE } from '@stormglass/core';
import { expect, test } from 'vitest';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

/** Sends a request, commits with its receipt, and cancels the run unless storage's reply has ended it. */
function endAfterCommit(failure?) {
  const { scheduler, stage, invoke, cancel } = startScheduler(1, 1);
  invoke(MAIN_SPACE, 'i');
  const call = { from: 'executor', invocation: 'i', attempt: 1, node: 'a' };
  const fetch = {
    method: 'POST',
    url: '',
    headers: [],
    isBase64Encoded: false,
    redirect: 'follow',
  };
  const ask = { type: 'fetch', fetch, timeoutMs: 1_000 };
  scheduler.receive({ type: 'scheduler.outbound', request: 1, ...call, ask });
  const session = {
    ...emptySession('i', 1, 'lww'),
    writes: new Map([['k', { kind: 'register' }]]),
    receipts: new Map([['paid', true]]),
  };
  scheduler.receive({ type: 'scheduler.flush', ...call, flush: 1, session, isCommit: true });
  const [{ request }] = stage.take('storage.commit');
  scheduler.receive({ type: 'storage.write-result', request, from: 's1', versions: [], failure });
  cancel('i');
  const [{ judged }] = stage.take('outbound-end');
  scheduler.receive({ type: 'scheduler.outbound-ended', invocation: 'i' });
  return { receipts: judged.receipts, failure: stage.take('invoked')[0]?.failure };
}

test('[EXIT3] a confirmed commit accounts for the requests before it', () => {
  expect(endAfterCommit()).toMatchObject({ receipts: ['paid'], failure: { hasCommitted: true } });
});

test('[EXIT3] a refused commit leaves the run free to be sent again', () => {
  const failure = { type: 'storage-full', detail: 'The disk is full.' };
  expect(endAfterCommit(failure)).toEqual({ receipts: [], failure });
});

test('[SIM37] a commit with an unknown outcome is reported as unknown, and accounts for no request', () => {
  expect(endAfterCommit({ type: 'unavailable', detail: 'The store has failed.' })).toEqual({
    receipts: [],
    failure: {
      type: 'stream-broken',
      detail: expect.stringContaining('may or may not have taken effect'),
      hasCommitted: true,
    },
  });
});
