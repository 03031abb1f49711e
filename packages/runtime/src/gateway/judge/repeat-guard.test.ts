// A failed run and its retry, whose requests go to one URL.
import { deliveryOfStatus } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { KEYED_REQUESTS_LENGTH_MAX } from '../../limits.ts';
import { RepeatGuard } from './repeat-guard.ts';
import { RequestAccount } from './request-account.ts';

const url = 'https://pay.example/charges';

function runAfter(earlier?: string) {
  const judge = new RepeatGuard({ onMismatch: 'stop', earlier }, [], { after: () => () => {} });
  const sent: string[] = [];
  function post(
    text: string,
    { attempt = 1, body = 'amount=5', hasCallKey = false, status = 200, answer = text } = {},
  ) {
    const request = judge.describe({
      request: { method: 'POST', url, body, headers: [] },
      key: { text, hasCallKey, inContent: [], idempotencyKeys: 'drawn', call: 'bill' },
      host: 'pay.example',
      digestOf: (one) => one.body,
    });
    const decision = judge.decide(request, attempt);
    if (decision.type !== 'send') return decision;
    const ordinal = sent.push(text);
    judge.requests.noteSending(ordinal, judge.tagOf(attempt), decision.keyed.request);
    judge.requests.noteOutcome(ordinal, {
      type: 'response',
      status,
      statusText: '',
      url,
      headers: [],
      body: answer,
      bytes: answer.length,
      isBase64Encoded: false,
      isRedirected: false,
      delivery: deliveryOfStatus(status),
    });
    return decision;
  }
  const accountAt = (attempt: number, hasFailed: boolean) =>
    new RequestAccount(judge.requests, { attempt: judge.tagOf(attempt), hasFailed }, () => false);
  return {
    post,
    sent,
    textOfFailure: () => accountAt(1, true).textAfter(),
    findingsAt: (attempt: number) => {
      const { mismatches, unaccounted } = accountAt(attempt, false).findings();
      return [...mismatches, ...unaccounted];
    },
  };
}

const keysOf = (from: number, to: number): string[] =>
  Array.from({ length: to - from + 1 }, (_, at) => `k${from + at}`);

test.each([
  ['a new item comes first', keysOf(0, 12), 3, ['k0']],
  ['each item has moved to the key before its own', keysOf(0, 11), 2, []],
])('equal items need few restarts, and each acts once: %s', (_, keys, attempts, added) => {
  const failed = runAfter();
  for (const key of keysOf(1, 12)) failed.post(key);
  const { post, sent, findingsAt } = runAfter(failed.textOfFailure());
  const restarts = (attempt: number) =>
    keys.some((key) => post(key, { attempt }).type === 'restart');
  let attempt = 1;
  while (restarts(attempt)) attempt += 1;
  expect([attempt, findingsAt(attempt)]).toEqual([attempts, []]);
  expect(sent.filter((key) => !failed.sent.includes(key))).toEqual(added);
});

test('of responses that are too large together, only the largest are dropped', () => {
  const failed = runAfter();
  const shares = [0.3, 0.5, 0.4];
  for (const share of shares)
    failed.post(`old ${share}`, {
      body: `${share}`,
      answer: 'x'.repeat(share * KEYED_REQUESTS_LENGTH_MAX),
    });
  const { post } = runAfter(failed.textOfFailure());
  const decisions = shares.map((share) => post(`new ${share}`, { body: `${share}` }).type);
  expect(decisions).toEqual(['reuse', 'send', 'reuse']);
});

test('the remedy of a stop after a 503 names a time in the body', () => {
  const failed = runAfter();
  failed.post('first', { hasCallKey: true, body: 'at=1', status: 503 });
  const retry = runAfter(failed.textOfFailure());
  const { failure } = retry.post('first', { hasCallKey: true, body: 'at=2' });
  expect(failure.detail).toContain('the time or a random value');
});

describe('two concurrent calls', () => {
  /** The failed run sent `ann` under `k0`. That request is still in flight, or has received a redirect. */
  function start(onMismatch = 'stop', status?: number) {
    const timers = new Set<() => void>();
    const after = (_ms: number, due: () => void) => (timers.add(due), () => timers.delete(due));
    const judge = new RepeatGuard({ onMismatch }, [], { after });
    const requestOf = (text: string, body: string, key = {}, more = {}) =>
      judge.describe({
        request: { method: 'POST', url: `${url}?${body}`, body, headers: [], ...more },
        key: { text, hasCallKey: true, inContent: [], call: text, ...key },
        host: 'pay.example',
        digestOf: (one) => `${one.url} ${one.body}`,
      });
    const first = requestOf('k0', 'ann');
    judge.requests.noteSending(1, judge.tagOf(1), first);
    if (status !== undefined)
      judge.requests.noteOutcome(1, {
        type: 'response',
        status,
        delivery: deliveryOfStatus(status),
      });
    const pass = () => [...timers].forEach((due) => (timers.delete(due), due()));
    const stateOf = (waiting?: Promise<void>) =>
      Promise.race([
        waiting?.then(() => 'settled'),
        Promise.resolve()
          .then()
          .then(() => 'waits'),
      ]);
    return { judge, first, requestOf, timers, pass, stateOf };
  }

  test('a request that would stop the run waits until the request that it collides with has arrived', async () => {
    const { judge, first, requestOf, timers, stateOf } = start('stop', 303);
    const waiting = judge.whenSettled(requestOf('k1', 'ann'), 2, () => false);
    judge.lookAgain();
    expect(await stateOf(waiting)).toBe('waits');
    judge.decideReplay(1, first, 2);
    judge.lookAgain();
    expect([await stateOf(waiting), timers.size]).toEqual(['settled', 0]);
  });

  test('the request waits only for a limited time, unless the other request is still in flight', async () => {
    for (const [status, body, key, state] of [
      [303, 'ann', 'k1', 'settled'],
      [undefined, 'ben', 'k0', 'settled'],
      [undefined, 'ann', 'k1', 'waits'],
    ]) {
      const { judge, requestOf, pass, stateOf } = start('stop', status);
      const waiting = judge.whenSettled(requestOf(key, body), 2, () => false);
      pass();
      expect([status, body, await stateOf(waiting)]).toEqual([status, body, state]);
    }
  });

  test('the request does not wait if its call is gone, if it can reuse a response, or with "send"', async () => {
    const { judge, requestOf, stateOf } = start();
    const waiting = judge.whenSettled(requestOf('k1', 'ann'), 2, () => true);
    judge.lookAgain();
    expect(await stateOf(waiting)).toBe('settled');
    for (const other of [start('stop', 201), start('send')])
      expect(other.judge.whenSettled(requestOf('k1', 'ann'), 2, () => false)).toBeUndefined();
  });

  test('the first stop of an attempt is the one that is reported', () => {
    const { judge, requestOf } = start();
    for (const key of ['k1', 'k2']) judge.decide(requestOf(key, 'ann'), 2);
    expect(judge.stoppedIn(2).request.idempotencyKey).toBe('k1');
  });

  test('a call that reaches the recorded outcome of a reused request restarts the attempt', () => {
    const { judge, first, requestOf } = start('stop', 201);
    expect(judge.decide(requestOf('k1', 'ann'), 2).type).toBe('reuse');
    expect([judge.decideReplay(1, first, 2).type, judge.decideReplay(9, first, 2).type]).toEqual([
      'restart',
      'replay',
    ]);
  });

  test('a key inside the content is left out of its digest, and only a run that may stop keeps a text body', () => {
    const [{ requestOf }, sending] = [start(), start('send')];
    const [a, b, other] = [
      ['k1', 'ann k1'],
      ['k2', 'ann k2'],
      ['k3', 'ben k3'],
    ].map(([key, body]) => requestOf(key, body, { inContent: [key] }));
    expect([
      a.digest === b.digest,
      a.digest === other.digest,
      a.exactDigest === b.exactDigest,
    ]).toEqual([true, false, false]);
    const bytes = requestOf('k1', 'YW5u', {}, { isBase64Encoded: true });
    expect([a.body, bytes.body, sending.first.body, sending.first.keepsResponse]).toEqual([
      'ann k1',
      undefined,
      undefined,
      true,
    ]);
  });

  test('two own keys of one call have separate recorded responses, and two generated keys do not', () => {
    const { judge, requestOf } = start();
    const placesOf = (idempotencyKeys: string) =>
      new Set(
        ['a', 'b'].map((key) =>
          judge.placeOf('pay', requestOf(key, 'ann', { hasCallKey: false, idempotencyKeys })),
        ),
      );
    expect([placesOf('own').size, placesOf('drawn').size]).toEqual([2, 1]);
  });
});
