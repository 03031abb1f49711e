// Tests how transmissions and saved records build up the repeat guard's state.
import { deliveryOfStatus } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { textOfKeyedRequests } from '../../protocol/values/keyed-requests.ts';
import { idOfRequest } from './earlier-request.ts';
import { KeyedRequests } from './keyed-requests.ts';
import { LaterTries } from './later-tries.ts';
import { PrecedingLookups } from './preceding-lookups.ts';
import { RequestAccount } from './request-account.ts';
import { isInDoubt } from './request-state.ts';

const requestOf = (key: string, more = {}) => ({
  ...{ call: 'pay', method: 'POST', url: 'https://pay.example/', host: 'pay.example' },
  ...{ key, idempotencyKey: key, digest: key, hasCallKey: false, ...more },
});
const answer = (status: number, more = {}) => ({
  type: 'response',
  status,
  url: '',
  statusText: '',
  headers: [],
  body: '',
  bytes: 0,
  isBase64Encoded: false,
  isRedirected: false,
  delivery: deliveryOfStatus(status),
  ...more,
});
const LOST = { type: 'error', code: 'fetch-failed', detail: '', delivery: 'unknown' };
const ACTED = { effect: { delivery: 'acted' } };
const ANN = requestOf('ann');
const ID = idOfRequest(ANN);

function sent(...outcomes: object[]) {
  const requests = new KeyedRequests(undefined);
  for (const [at, outcome] of outcomes.entries()) {
    requests.noteSending(at + 1, '1', ANN);
    requests.noteOutcome(at + 1, outcome);
  }
  return requests;
}

test('saved records give the same state in any order, and a request without a response stays unknown', () => {
  const intent = (ordinal: number, request: object) => ({
    ordinal,
    intent: { keyed: { attempt: '1', request } },
  });
  const records = [
    ...[
      intent(1, ANN),
      { ordinal: 1, outcome: answer(503) },
      intent(2, ANN),
      { ordinal: 2, outcome: answer(201) },
    ],
    intent(3, requestOf('ben')),
    { ordinal: 0, claim: { attempt: '2', of: ID, call: 'pay', how: 'repeated' } },
  ];
  for (const order of [records, records.toReversed()]) {
    const requests = new KeyedRequests(undefined);
    requests.noteSaved(order);
    expect(requests.all).toMatchObject([
      { key: 'ann', state: ACTED, status: 201, lastOrdinal: 2 },
      { key: 'ben', state: { effect: { delivery: 'unknown' }, reply: 'received' } },
    ]);
    expect(requests.all.map((one) => requests.statusOf(one, '2'))).toEqual(['repeated', 'open']);
  }
});

test('of two stored entries for one request, the one on which the service has acted counts', () => {
  const entries = [
    { ...ANN, outcome: 'refused', status: 402 },
    { ...ANN, outcome: 'acted', status: 201 },
  ];
  for (const requests of [entries, entries.toReversed()])
    expect(new KeyedRequests(textOfKeyedRequests({ requests })).all).toMatchObject([
      { state: ACTED, status: 201 },
    ]);
});

test('a dry run passes on only what it has sent itself', () => {
  const requests = new KeyedRequests(
    textOfKeyedRequests({ requests: [{ ...requestOf('ben'), outcome: 'acted' }] }),
  );
  requests.noteSending(1, '1', ANN);
  expect(new KeyedRequests(requests.textOfSent({})).all).toMatchObject([{ key: 'ann' }]);
});

test('a later response undoes neither a success nor its status, even for concurrent requests', () => {
  expect(sent(answer(201), answer(429)).get(ID)).toMatchObject({ state: ACTED, status: 201 });
  const requests = sent();
  for (const ordinal of [1, 2]) requests.noteSending(ordinal, '1', ANN);
  requests.noteOutcome(2, answer(201));
  requests.noteOutcome(1, LOST);
  expect(requests.get(ID)).toMatchObject({ state: ACTED, status: 201 });
});

test.each([
  [true, answer(201), true],
  [true, answer(201, { isStreamed: true }), false],
  [undefined, answer(201), false],
])('with keepsResponse %s, %j is kept for reuse: %s', (keepsResponse, outcome, isKept) => {
  const requests = sent();
  requests.noteSending(1, '1', { ...ANN, keepsResponse });
  requests.noteOutcome(1, outcome);
  expect(requests.get(ID).response !== undefined).toBe(isKept);
});

describe('a request is in doubt', () => {
  test('if its call has ended while it was in flight', () => {
    const requests = sent(answer(201));
    expect([1, 9].map((ordinal) => requests.noteCallEnded(ordinal))).toEqual([false, false]);
    expect(isInDoubt(requests.get(ID).state)).toBe(false);
    const { entry } = requests.noteSending(2, '1', requestOf('ben'));
    expect([isInDoubt(entry.state), requests.noteCallEnded(2), isInDoubt(entry.state)]).toEqual([
      false,
      true,
      true,
    ]);
  });

  test.each([
    [201, true],
    [402, false],
  ])('if the answer %i comes after that: %s', (status, expected) => {
    const requests = sent();
    const { entry } = requests.noteSending(1, '1', ANN);
    requests.noteOutcome(1, answer(status), true);
    expect(isInDoubt(entry.state)).toBe(expected);
  });
});

test('a claim is new, and is therefore saved, only once', () => {
  const requests = sent(answer(201));
  const claim = { attempt: '2', of: ID, call: 'pay', how: 'repeated' };
  const claims = [claim, { ...claim, how: 'lent' }, { ...claim, how: 'asked' }];
  expect(claims.flatMap((noted) => [requests.noteClaim(noted), requests.noteClaim(noted)])).toEqual(
    claims.flatMap(() => [true, false]),
  );
  expect(requests.noteClaim({ ...claim, of: 'none' })).toBe(false);
});

test('a retry replaces the calls inside its own node, and no others', () => {
  const tries = new LaterTries();
  for (const name of ['order~2/pay', 'order~1/pay', 'ship/label~1']) tries.note(name);
  const names = ['order/pay', 'order~1/pay', 'order~2/pay', 'ship/label', 'back/label', 'ship/pay'];
  expect(names.filter((name) => tries.hasReplaced(name))).toEqual([
    'order/pay',
    'order~1/pay',
    'ship/label',
  ]);
});

test('the lookup before a request is the last one of its own call to that host, or else of any call', () => {
  const lookups = new PrecedingLookups();
  for (const [node, url] of [
    ['a', 'pay.example/1'],
    ['a', 'pay.example/2'],
    ['b', 'pay.example/3'],
    ['a', 'mail.example/4'],
  ])
    lookups.note(node, `https://${url}`);
  expect(['a', 'b', 'c'].map((node) => lookups.before(node, 'pay.example')?.at(-1))).toEqual([
    '2',
    '3',
    '3',
  ]);
  expect(lookups.before('a', 'other.example')).toBeUndefined();
});

test.each([
  ['has asked and succeeded', true, false, []],
  ['has asked and failed', true, true, ['unanswered']],
  ['has not asked', false, false, ['open']],
])('without receipts, a retry that %s', (_, hasAsked, hasFailed, kinds) => {
  const requests = sent(LOST);
  if (hasAsked) requests.noteClaim({ attempt: '2', of: ID, call: '', how: 'asked' });
  const { unaccounted } = new RequestAccount(
    requests,
    { attempt: '2', hasFailed },
    () => false,
  ).findings();
  expect(unaccounted.map(({ kind }) => kind)).toEqual(kinds);
});

test('a mismatch stays with its request when the request is sent again, and is reported once per host', () => {
  const requests = sent();
  const mismatch = { kind: 'unknown' };
  const all = [requestOf('a'), requestOf('b'), requestOf('c', { host: 'mail.example' })];
  for (const [at, request] of all.entries())
    requests.noteSending(at + 1, '1', { ...request, mismatch });
  requests.noteSending(4, '1', all[2]);
  for (const ordinal of [1, 2, 3, 4]) requests.noteOutcome(ordinal, answer(201));
  const end = { attempt: '1', hasFailed: false, checkpoint: new Map() };
  const next = new KeyedRequests(new RequestAccount(requests, end, () => false).textAfter());
  expect(new RequestAccount(next, end, () => false).findings().mismatches).toMatchObject([
    { key: 'a', isTold: true },
    { key: 'c', isTold: true },
  ]);
});

test('a lookup applies only to the requests that were sent before it and are still open', () => {
  const requests = sent();
  for (const [ordinal, key] of [
    [2, 'ann'],
    [5, 'ben'],
  ])
    requests.noteSending(ordinal, key === 'ann' ? '1' : '2', requestOf(key, { question: 'list' }));
  expect([1, 3, 6].map((ordinal) => requests.lastSendingAfter('list', ordinal))).toEqual([
    undefined,
    2,
    5,
  ]);
  expect(requests.openAfter('list', '2')).toMatchObject([{ key: 'ann' }]);
  expect(requests.onlyOneAfter('other')).toBeUndefined();
});

test.each([
  ['repeated', []],
  [undefined, ['open']],
])(
  'a stored request without isAccountedFor and with committed: %s is marked as %j',
  (committed, kinds) => {
    const requests = new KeyedRequests(
      textOfKeyedRequests({ requests: [{ ...ANN, outcome: 'acted', committed }] }),
    );
    const { unaccounted } = new RequestAccount(
      requests,
      { attempt: '1', hasFailed: false, receipts: [] },
      () => false,
    ).findings();
    expect(unaccounted.map(({ kind }) => kind)).toEqual(kinds);
  },
);

test('a final rejection of a repeat stands, whatever the earlier request receives afterwards', () => {
  const requests = sent();
  for (const ordinal of [1, 2]) requests.noteSending(ordinal, '1', ANN);
  requests.noteOutcome(2, answer(402));
  requests.noteOutcome(1, LOST);
  expect(requests.get(ID).state.effect.denial).toBe('rejected');
});
