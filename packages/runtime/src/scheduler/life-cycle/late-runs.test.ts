// What the timeout of a run says when the run has reached its space's limit of two seconds.
import { expect, test } from 'vitest';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

const LATE = 'a, b did not finish within 2000 ms, the limit in this space.';

/** A run in a space, 100 ms before its limit. */
function startRun(id = 'i') {
  const { scheduler, stage, invoke, cutOff } = startScheduler(1, 1);
  invoke('s', id, '', 30_000);
  // The second attempt has no time slice.
  cutOff(id);
  stage.advance(1_900);
  const blockWorker = (invocation: string, forMs: number, attempt = 2) =>
    scheduler.receive({
      type: 'scheduler.busy',
      worker: 'w1',
      computing: { invocation, attempt, node: 'a', function: '', forMs },
    });
  function detailAtLimit() {
    stage.advance(100);
    if (stage.take('outbound-end').length > 0)
      scheduler.receive({ type: 'scheduler.outbound-ended', invocation: 'i' });
    const [answer] = stage.take('invoked');
    expect(answer?.failure?.type).toBe('timeout');
    return answer?.failure?.detail;
  }
  const sendPost = () => {
    const fetch = {
      method: 'POST',
      url: '',
      headers: [],
      isBase64Encoded: false,
      redirect: 'follow',
    };
    scheduler.receive({
      ...{ type: 'scheduler.outbound', request: 1, from: 'executor' },
      ...{
        invocation: 'i',
        attempt: 2,
        node: 'a',
        ask: { type: 'fetch', fetch, timeoutMs: 1_000 },
      },
    });
  };
  return { scheduler, blockWorker, sendPost, detailAtLimit };
}

test('a run that was not seen computing is told of its cold start, and not of a loop', () => {
  const detail = startRun().detailAtLimit();
  expect(detail).toContain(`${LATE} That time includes cold starts and all waits.`);
  expect(detail).not.toContain('loop');
});

test.each([
  ['only briefly', 300, 2],
  ['in an earlier attempt', 1_800, 1],
])('a run whose call has computed %s is not told of a loop', (_, forMs, attempt) => {
  const { blockWorker, detailAtLimit } = startRun();
  blockWorker('i', forMs, attempt);
  expect(detailAtLimit()).not.toContain('loop');
});

test('a run that has waited for an instance is told for how long', () => {
  const { scheduler, detailAtLimit } = startRun();
  scheduler.receive({
    ...{ type: 'scheduler.progress', invocation: 'i', attempt: 2, executor: 'w1/e1' },
    ...{ isBusy: true, finished: 0, stalledUs: 950_000, totalStalledUs: 950_000 },
  });
  expect(detailAtLimit()).toBe(
    `${LATE} It waited at least 950 ms for storage or for an instance of a function. Try again.`,
  );
});

test('a run whose worker was blocked by another run is told so', () => {
  const { blockWorker, detailAtLimit } = startRun();
  blockWorker('other', 1_700);
  expect(detailAtLimit()).toBe(`${LATE} Another run blocked its worker for 1800 ms. Try again.`);
});

test('a run whose call has computed for most of the time is told of both possible causes', () => {
  const { blockWorker, detailAtLimit } = startRun();
  blockWorker('i', 1_700);
  expect(detailAtLimit()).toMatch(
    /For the last 1800 ms, a was computing or loading code\..*cold start.*every time, look for a loop/u,
  );
});

test.each([
  ['no known cause', undefined],
  ['a call of its own', 'i'],
  ['another run', 'other'],
])('a run that has sent a POST is not told to try again after %s', (_, blocker) => {
  const { blockWorker, sendPost, detailAtLimit } = startRun();
  sendPost();
  if (blocker !== undefined) blockWorker(blocker, 1_700);
  const detail = detailAtLimit();
  expect(detail).not.toMatch(/try again/iu);
  expect(detail).toContain('a new request would repeat');
});

test('a run that has continued after a wait is not told to try again', () => {
  expect(startRun('i~2').detailAtLimit()).toContain('a new request would repeat');
});
