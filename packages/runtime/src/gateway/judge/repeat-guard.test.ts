// A failed run and its retry, whose requests go to one URL.
import { expect, test } from 'vitest';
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
  expect(decisions).toEqual(['reuse', 'stop', 'reuse']);
});

test.each([
  ['a time in the body', true, 'first', 'at=2', 'the time or a random value'],
  ['a drawn key', false, 'second', 'at=1', 'If a package draws the key'],
])('the remedy of a stop after a 503 names %s', (_, hasCallKey, key, body, words) => {
  const failed = runAfter();
  failed.post('first', { hasCallKey, body: 'at=1', status: 503 });
  const { failure } = runAfter(failed.textOfFailure()).post(key, { hasCallKey, body });
  expect(failure.detail).toContain(words);
});
