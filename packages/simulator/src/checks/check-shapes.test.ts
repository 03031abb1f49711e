// The rules of a run's keyed requests, on ledgers written by hand.
import { expect, test } from 'vitest';
import { committedPrefixOf } from '../schedule/shape-step.ts';
import { checkShapes } from './check-shapes.ts';

const name = 'x';
const ended = (run, outcome) => ({ kind: 'billed', name, run, outcome });
const marked = (run) => ({ kind: 'marked', run });
const RETRIED = [ended('first', 'function-failed'), ended('retry', 'succeeded')];
const charge = (run, customer, idempotencyKey, receipt, hasActed = true) => ({
  kind: 'charge',
  name,
  run,
  item: `https://bank/ ${customer}`,
  idempotencyKey,
  receipt,
  hasActed,
  status: 200,
});
const sent = (run, customer, key, receipt, call = 'pay') => ({
  run,
  call,
  item: `https://bank/ ${customer}`,
  key,
  receipt,
});

function kindsIn(history, committed, { later = ['ann', 'ben'], hosts = [], ...more } = {}) {
  const values = new Map(
    committed.map((one, at) => [committedPrefixOf(name) + at, JSON.stringify(one)]),
  );
  const runs = [['ben'], later].map((list) => ({ customers: [list], keys: 'call' }));
  const step = {
    do: 'shape',
    name,
    shape: { kind: 'pay', onFault: 'throw' },
    faults: [],
    runs,
    ...more,
  };
  const found = { kind: 'looked-up', name, run: 'retry', hosts };
  return checkShapes([...history, found, { kind: 'effects', values }], { clients: [[step]] }).map(
    ({ kind }) => kind,
  );
}

const REPORTED = { hosts: ['bank'] };
const CRASH = { kind: 'crash', machine: 'control' };
const BEN = charge('first', 'ben', 'first-0', 1);

test('[FIT1] a committed request was done once, unless the last run has an entry for its service', () => {
  const twice = [...RETRIED, BEN, charge('retry', 'ben', 'first-1', 2)];
  const committed = [sent('retry~2', 'ben', 'first-1', 2)];
  expect(kindsIn([...RETRIED, BEN], [sent('retry', 'ben', 'first-1', 1)])).toEqual([]);
  expect(kindsIn(twice, committed)).toEqual(['wrong-charge']);
  expect(kindsIn([...twice, marked('first')], committed)).toEqual(['wrong-charge']);
  expect(kindsIn(twice, committed, { hosts: ['tokens.example'] })).toEqual(['wrong-charge']);
  expect(kindsIn(twice, committed, REPORTED)).toEqual([]);
  expect(kindsIn(twice, [sent('first', 'ben', 'first-0', 1), ...committed])).toEqual([]);
});

test('[FIT1] a request has its own receipt, and nothing was done that is not committed', () => {
  const ann = sent('retry', 'ann', 'first-0', 1);
  expect(kindsIn([...RETRIED, BEN], [ann])).toEqual(['wrong-charge', 'stray-charge']);
  expect(kindsIn([...RETRIED, BEN], [], REPORTED)).toEqual([]);
  const both = [...RETRIED, BEN, charge('first', 'ann', 'first-1', 2)];
  expect(kindsIn(both, [ann, sent('retry', 'ben', 'first-1', 2)])).toEqual([
    'wrong-charge',
    'wrong-charge',
  ]);
});

test('[FIT1] of two committed requests with one key of the program, the service does one', () => {
  const history = [...RETRIED, charge('retry', 'ben 1', 'ben', 1)];
  const first = sent('retry', 'ben 1', 'ben', 1);
  expect(kindsIn(history, [first, sent('retry', 'ben 2', 'ben', 1)])).toEqual([]);
  expect(kindsIn(history, [first, sent('retry', 'ben 2', 'other', 1)])).toEqual(['wrong-charge']);
});

test('[FIT2] by default no key of a call leaves with a second request, even in a marked run', () => {
  const history = [...RETRIED, BEN, charge('retry', 'ann', 'first-0', 1, false)];
  expect(kindsIn(history, [], { ...REPORTED, onMismatch: 'send' })).toEqual([]);
  expect(kindsIn(history, [], { ...REPORTED, onMismatch: undefined })).toEqual(['misfit-sent']);
});

test('[FIT3] a run over unchanged data is not stopped, and has no entry even after a crash', () => {
  const stopped = [ended('first', 'function-failed'), ended('retry', 'retry-does-not-fit')];
  const same = { later: ['ben'] };
  expect(kindsIn(stopped, [])).toEqual([]);
  expect(kindsIn(stopped, [], same)).toEqual(['needless-stop']);
  expect(kindsIn([CRASH, ...RETRIED], [], REPORTED)).toEqual([]);
  expect(kindsIn([CRASH, ...RETRIED], [], { ...same, ...REPORTED })).toEqual(['needless-mark']);
});

test('[FIT3] a generated key may stop a retry only if its response came after the failure', () => {
  const kindsOf = (outcomeAtUs) =>
    kindsIn(
      [
        {
          ...charge('first', 'ben', 'drawn-1', undefined, false),
          status: 400,
          atUs: 1,
          outcomeAtUs,
        },
        { kind: 'judged', run: 'first', atUs: 5 },
        ended('first', 'function-failed'),
        ended('retry', 'retry-does-not-fit'),
      ],
      [],
      { runs: [{ customers: [['ben']], keys: 'drawn' }], idempotencyKeys: 'drawn' },
    );
  expect([kindsOf(4), kindsOf(6)]).toEqual([['needless-stop'], []]);
});

test('[FIT3] an entry is no fault where a request is dropped, or its keys are not declared', () => {
  const pay = { kind: 'pay', onFault: 'throw' };
  const kindsOf = (run, more = {}) =>
    kindsIn([CRASH, ...RETRIED], [], {
      ...{ ...REPORTED, ...more },
      runs: [{ customers: [['ben']], keys: 'id', ...run }],
    });
  const handled = (by) => ({ shape: { kind: 'handled', by, inner: pay } });
  const caught = { shape: { kind: 'callees', size: 1, inner: pay, goesOn: true } };
  const [ONLY_IN_KEY, FAILS] = [{ keys: 'id only in key' }, { failsAt: 1 }];
  for (const [wrong, right] of [
    [kindsOf({}), kindsOf({ isRolledBack: true })],
    [kindsOf(ONLY_IN_KEY), kindsOf({ keys: 'drawn' })],
    [kindsOf({}, handled('edge')), kindsOf(FAILS, handled('edge'))],
    [kindsOf(FAILS, handled('round')), kindsOf({ ...FAILS, keys: 'call' }, handled('round'))],
    [kindsOf({}, caught), kindsOf(FAILS, caught)],
  ])
    expect([wrong, right]).toEqual([['needless-mark'], []]);
});

test('[FIT3] a retry may leave a rejected request open only if its outcome is lost', () => {
  const rejected = { ...charge('retry', 'ben', 'first-0', undefined, false), status: 400 };
  const kindsOf = (faults, more) =>
    kindsIn([...faults, ...RETRIED, BEN, rejected], [], {
      ...REPORTED,
      later: ['ben'],
      shape: { kind: 'pay', onFault: 'throw', hasRetry: true },
      ...more,
    });
  expect(kindsOf([CRASH], { correctsBody: true })).toEqual([]);
  expect(kindsOf([], { correctsBody: true })).toEqual(['needless-mark']);
  expect(kindsOf([CRASH], {})).toEqual(['needless-mark']);
});

test('[FIT3] a run times out only if a service never answers, and fails for no reason of the platform', () => {
  const kindsOf = (outcome, faults = []) => kindsIn([ended('first', outcome)], [], { faults });
  expect([kindsOf('timeout'), kindsOf('timeout', [[1, 'no answer']])]).toEqual([
    ['needless-failure'],
    [],
  ]);
  expect([kindsOf('unavailable'), kindsOf('too-many-rounds')]).toEqual([['needless-failure'], []]);
});

test('[FIT4] a green run with the mark is in To do, unless a crash has taken both', () => {
  const history = [...RETRIED, marked('retry')];
  expect(kindsIn([...history, BEN], [], REPORTED)).toEqual([]);
  expect(kindsIn(history, [])).toEqual(['unseen-mark']);
  expect(kindsIn([CRASH, ...history], [])).toEqual([]);
  expect(kindsIn([CRASH, ...history, BEN], [])).toEqual(['stray-charge']);
});

test('[FIT5] an entry needs a request that is not accounted for, or a crash that may hide one', () => {
  const committed = [sent('retry', 'ben', 'first-0', 1)];
  const notDone = (status) => ({ ...charge('retry', 'ann', 'first-1', undefined, false), status });
  expect(kindsIn([...RETRIED, BEN], committed, REPORTED)).toEqual(['false-mark']);
  expect(kindsIn([CRASH, ...RETRIED, BEN], committed, REPORTED)).toEqual([]);
  expect(kindsIn([...RETRIED, BEN, notDone(500)], committed, REPORTED)).toEqual([]);
  for (const status of [402, 503])
    expect(kindsIn([...RETRIED, BEN, notDone(status)], committed, REPORTED)).toEqual([
      'false-mark',
    ]);
});

test('[FIT5] a rejection that comes after the end of its run cannot spare the entry', () => {
  const committed = [sent('retry', 'ben', 'first-0', 1)];
  const ann = charge('first', 'ann', 'first-1', undefined, false);
  const rejected = { ...ann, status: 402, atUs: 10, outcomeAtUs: 20 };
  const kindsAfterEnd = (run, atUs) =>
    kindsIn([...RETRIED, BEN, rejected, { kind: 'judged', run, atUs }], committed, REPORTED);
  expect(kindsAfterEnd('first', 15)).toEqual([]);
  expect(kindsAfterEnd('first', 25)).toEqual(['false-mark']);
  expect(kindsAfterEnd('retry', 15)).toEqual(['false-mark']);
});

test("[FIT1] a request that a node's retry commits again behind a checkpoint is one", () => {
  const kindsOf = (first, again) =>
    kindsIn(
      [...RETRIED, BEN],
      [sent('retry', 'ben', 'a', 1, first), sent('retry~2', 'ben', 'b', 1, again)],
    );
  expect(kindsOf('order/pay', 'order~1/pay')).toEqual([]);
  expect(kindsOf('order/pay~1', 'order~1/pay')).toEqual([]);
  expect(kindsOf('bill[0]/pay', 'bill~1[1]/pay')).toEqual([]);
  expect(kindsOf('order/pay', 'order/tip')).toEqual(['wrong-charge']);
  expect(kindsOf('bill[0]/pay', 'bill[1]~1/pay')).toEqual(['wrong-charge']);
});

test('[FIT1] a later try may give the receipt of a committed request to an equal one', () => {
  const history = [...RETRIED, BEN, charge('retry', 'ben', 'first-1', 2)];
  const first = sent('retry', 'ben', 'b', 1, 'work/b');
  const later = [
    sent('retry~2', 'ben', 'a', 1, 'work~1/a'),
    sent('retry~2', 'ben', 'b', 2, 'work~1/b'),
  ];
  expect(kindsIn(history, [first, ...later])).toEqual([]);
  expect(kindsIn(history, [first, later[1]])).toEqual(['wrong-charge']);
});

test('[FIT5] with random keys, a reused response is a reason for an entry only after --send', () => {
  const kindsOf = (sends) =>
    kindsIn([...RETRIED, BEN], [sent('retry', 'ben', 'other', 1)], {
      ...REPORTED,
      idempotencyKeys: 'drawn',
      runs: [['ben'], ['ann', 'ben']].map((list) => ({ customers: [list], keys: 'drawn', sends })),
    });
  expect([kindsOf(false), kindsOf(true)]).toEqual([['false-mark'], []]);
});

test('[SIM47] a run may stop at the content of an unanswered request whose retry is behind a wait', () => {
  const pay = { kind: 'pay', onFault: 'throw' };
  const kindsOf = ({ status = 503, list = ['ben', 'ben'], keys = 'call', hasRetry = true }) =>
    kindsIn(
      [
        { ...charge('first', '{"customer":"ben"}', 'first-0', undefined, false), status },
        ended('first', 'retry-does-not-fit'),
      ],
      [],
      {
        runs: [{ customers: [list], keys }],
        shape: { kind: 'list', concurrency: 2, inner: { kind: 'wait', hasRetry, inner: pay } },
      },
    );
  expect(kindsOf({})).toEqual([]);
  for (const change of [
    { status: 200 },
    { status: 402 },
    { list: ['ben', 'cy', 'cy'] },
    { keys: 'id' },
    { hasRetry: false },
  ])
    expect(kindsOf(change)).toEqual(['needless-stop']);
});
