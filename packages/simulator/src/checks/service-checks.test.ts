// Liveness, lists, `fetch` and limited spaces on histories written by hand: each accepted one beside its
// nearest neighbour that is refused.
import { describe, expect, test } from 'vitest';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { checkBills } from './check-bills.ts';
import { checkFetches } from './check-fetches.ts';
import { checkLedger } from './check-ledger.ts';
import { checkLists } from './check-lists.ts';
import { checkLiveness } from './check-liveness.ts';
import { checkOrders } from './check-orders.ts';
import { checkPayments } from './check-payments.ts';
import { checkSpace } from './check-space.ts';

const CLUSTER = { ...FAULT_FREE_SCENARIO, machines: { count: 3, leaseMs: 4_000, faults: [] } };

const kindsOf = (violations) => violations.map(({ kind }) => kind);
const fault = (fromS, untilS, more = {}) => ({
  kind: 'disturbance',
  atUs: fromS * 1e6,
  untilUs: untilS * 1e6,
  ...more,
});
const waited = (fromS, untilS, type?, { attempts = 1, invocation = 'i' } = {}) => ({
  kind: 'waited',
  sinceUs: fromS * 1e6,
  atUs: untilS * 1e6,
  invocation,
  isAnswered: true,
  failure: type && { type, detail: '' },
  run: { invocation, attempts },
});
const probe = (tookS, problem?) => ({ kind: 'probe', sinceUs: 0, atUs: tookS * 1e6, problem });
const ranOut = (invocation, timedOutAfterMs?) => ({
  ...waited(2, 3, 'unavailable'),
  invocation,
  run: { invocation, attempts: 1 },
  failure: { type: 'unavailable', detail: "The run's time ran out.", timedOutAfterMs },
});
const FULL = { isFull: true };

test.each([
  ['a wait through a fault and its recovery', [fault(1, 20), waited(0, 30)], []],
  ['a wait that outlasts the recovery', [fault(1, 9), waited(0, 30)], ['hang']],
  ['a wait that only a later fault ends', [fault(20, 21), waited(0, 21)], ['hang']],
  ['a 503 shortly after a fault', [fault(1, 9), waited(1, 16, 'unavailable')], []],
  [
    'a 503 long after a fault',
    [fault(1, 9), waited(25, 26, 'unavailable', { attempts: 6 })],
    ['needless-failure'],
  ],
  ['a 503 before a fault', [fault(9, 10), waited(0, 6, 'overloaded')], ['needless-failure']],
  [
    'a quick 503 of the last attempt',
    [fault(1, 9), waited(2, 3, 'unavailable', { attempts: 6 })],
    [],
  ],
  ['a quick 503 of the first attempt', [fault(1, 9), waited(2, 3, 'unavailable')], ['gave-up']],
  ['a quick 503 of a flow whose time ran out', [fault(1, 9), ranOut('flow-0-1', 1_000)], []],
  ['the same if only its words say so', [fault(1, 9), ranOut('flow-0-1')], ['gave-up']],
  ["a node's short timeout without a fault", [ranOut('flow-0-1', 150)], []],
  ["a node's long timeout without a fault", [ranOut('flow-0-1', 1_000)], ['needless-failure']],
  ['the same of a run that has far more time', [fault(1, 9), ranOut('c0-1', 1_000)], ['gave-up']],
  ['a quick 503 from a full engine', [fault(1, 9, FULL), waited(2, 3, 'unavailable')], []],
  ['a 507 from a full engine', [fault(1, 9, FULL), waited(2, 3, 'storage-full')], []],
  ['a 507 in another fault', [fault(1, 9), waited(2, 3, 'storage-full')], ['needless-failure']],
  ['a failure that no fault causes', [fault(1, 9), waited(2, 3, 'internal')], ['needless-failure']],
  [
    "a timeout of a limited space's run",
    [fault(1, 9), waited(2, 4, 'timeout', { invocation: 'space-1' })],
    [],
  ],
  ['a timeout of any other run', [fault(1, 30), waited(0, 30, 'timeout')], ['timeout']],
  ['an end in a fault', [fault(1, 9), { kind: 'machine-end', atUs: 10e6 }], []],
  ['an end long after it', [fault(1, 9), { kind: 'machine-end', atUs: 30e6 }], ['needless-end']],
  ['a call after healing', [probe(0.1)], []],
  ['a failed call after healing', [fault(0, 9), probe(0.1, 'unavailable')], ['not-healed']],
  ['a slow call after healing', [fault(0, 9), probe(6)], ['not-healed']],
])('[LIV1] [LIV2] [LIV3] [SIM15] liveness: %s', (_, history, kinds) => {
  expect(kindsOf(checkLiveness(history, CLUSTER))).toEqual(kinds);
});

test('[SIM16] the random loss of messages excuses a wait, but no timeout', () => {
  const lossy = { ...CLUSTER, network: { ...CLUSTER.network, lossShare: 0.1 } };
  expect(checkLiveness([waited(0, 20)], lossy)).toEqual([]);
  expect(kindsOf(checkLiveness([waited(0, 20)], CLUSTER))).toEqual(['hang']);
  expect(kindsOf(checkLiveness([waited(0, 30, 'timeout')], lossy))).toEqual(['timeout']);
});

test('[SIM19] a run loses its validation for good only after six attempts, or in a fault', () => {
  const after = (attempts, ...faults) =>
    kindsOf(
      checkLiveness([...faults, waited(0, 10, 'serialization-failure', { attempts })], CLUSTER),
    );
  expect(after(6)).toEqual([]);
  expect(after(5, fault(1, 9))).toEqual([]);
  expect(after(5)).toEqual(['needless-failure']);
});

test.each([
  [{ kind: 'crash', machine: 's1' }, 2, []],
  [{ kind: 'crash', machine: 's1' }, 0, ['needless-failure']],
  [{ kind: 'crash', machine: 'w1' }, 2, ['needless-failure']],
  [{ kind: 'compaction' }, 2, ['needless-failure']],
])('[SIM43] a run stops at a different request after %j at %i s', (planned, atS, expected) => {
  const stopped = waited(1, 3, 'retry-does-not-fit', { attempts: 2, invocation: 'txn-queue0-0' });
  const scenario = { ...FAULT_FREE_SCENARIO, faults: [{ id: 'f', ...planned }] };
  const history = [fault(atS, atS + 0.1, { fault: 'f' }), stopped];
  expect(kindsOf(checkLiveness(history, scenario))).toEqual(expected);
});

test("[SIM44] each wait in a lock's queue has a time limit of its own", () => {
  const queued = (request, holder = 'i') => ({ kind: 'queued-for-locks', holder, request });
  const attempt = (atS) => ({ kind: 'attempt', invocation: 'i', atUs: atS * 1e6 });
  const judged = (...history) =>
    kindsOf(checkLiveness([attempt(0), ...history, waited(0, 15)], FAULT_FREE_SCENARIO));
  expect(judged(queued(1), attempt(5), queued(2), attempt(10))).toEqual([]);
  expect(judged(queued(1), attempt(5), queued(1), attempt(10))).toEqual(['hang']);
  expect(judged(queued(1, 'other'), attempt(7.5))).toEqual(['hang']);
  expect(judged(queued(1), attempt(9))).toEqual(['hang']);
});

describe('lists', () => {
  const call = 'w1/e1#lister.1.n1';
  const called = { kind: 'called', call };
  const wrote = (invocation, key, type = 'put') => ({
    kind: 'write-result',
    invocation,
    attempt: 1,
    key,
    write: { type },
  });
  const committed = (key) => [wrote(key, key), { kind: 'answer', invocation: key }];
  const deleted = (key) => [
    { kind: 'asked', write: { key, value: null } },
    { kind: 'put', key },
  ];
  const listed = (keys, limit = 10) => ({ kind: 'listed', call, prefix: 'k', limit, keys });

  test.each([
    ['a committed key', [...committed('k1'), called], ['k1'], []],
    ['a deleted key', [...committed('k1'), ...deleted('k1'), called], [], ['k1']],
    ["the call's own put", [called, wrote('lister', 'k1')], ['k1'], []],
    [
      "the call's own delete",
      [...committed('k1'), called, wrote('lister', 'k1', 'delete')],
      [],
      ['k1'],
    ],
    ['a key that nobody has put', [called], [], ['k1']],
    ['the order', [...committed('k1'), ...committed('k2'), called], ['k1', 'k2'], ['k2', 'k1']],
  ])('[LST1] %s', (_, before, right, wrong) => {
    expect(checkLists([...before, listed(right)])).toEqual([]);
    expect(kindsOf(checkLists([...before, listed(wrong)]))).toEqual(['wrong-list']);
  });

  test('a commit in progress may show or not, and a full page ends the list', () => {
    const before = [...committed('k2'), called, ...committed('k1')];
    expect(checkLists([...before, listed(['k2'])])).toEqual([]);
    expect(checkLists([...before, listed(['k1'], 1)])).toEqual([]);
    expect(checkLists([...before, listed(['k1'], 2)])).not.toEqual([]);
  });
});

test('[OUT1] a run sends a request once, and every attempt gets its response', () => {
  const sent = (invocation, body) => ({ kind: 'outbound', invocation, url: 'u', body });
  const got = (attempt, body) => ({ kind: 'fetched', call: `e#i.${attempt}.n1`, url: 'u', body });
  const first = [sent('i', 'one'), got(1, 'one')];
  expect(checkFetches([...first, sent('i~2', 'two'), got(2, 'one')])).toEqual([]);
  expect(kindsOf(checkFetches([...first, sent('i', 'two'), got(2, 'two')]))).toEqual([
    'sent-twice',
    'wrong-response',
  ]);
});

describe('a limited space', () => {
  const run = (invocation, fromS, untilS, failure?) => [
    ...[fromS, untilS].map((atS) => ({
      kind: 'space-call',
      atUs: atS * 1e6,
      invocation,
      attempt: 1,
    })),
    waited(0, untilS, failure, { invocation }),
  ];
  const holds = (keys, counted = keys.length, reported = 6 + 8 * keys.length) => ({
    kind: 'space',
    values: [['added', `${counted}`], ...keys.map((key) => [key, '1'])],
    usage: { keys: keys.length + 1, bytes: reported },
  });
  const first = run('space-1', 0, 2);
  const both = ['space-1', 'space-2'];
  const sentencesOf = (history, space = {}) =>
    checkSpace(history, { ...FAULT_FREE_SCENARIO, space }).map(({ sentence }) => sentence);

  test('[QUO1] runs in turn, each counted once, pass', () => {
    expect(sentencesOf([...first, ...run('space-2', 2, 3), holds(both)])).toEqual([]);
  });

  test.each([
    [[...first, ...run('space-2', 1, 3), holds(both)], 'ran beside'],
    [[...first, holds([])], 'its key is missing'],
    [[...first, ...run('space-2', 2, 3, 'timeout'), holds(both)], 'no run has committed'],
    [[...first, holds(['space-1'], 2)], 'counted to 2'],
    [[...first, holds(['space-1'], 1, 6)], 'reports 2 of 6'],
    [[...first, ...run('space-2', 2, 3, 'space-full'), holds(['space-1'])], 'had room'],
  ])('history %# is refused', (history, sentence) => {
    expect(sentencesOf(history)).toEqual([expect.stringContaining(sentence)]);
  });

  test('more bytes than its room are refused', () => {
    expect(sentencesOf([...first, holds(['space-1'])], { roomBytes: 13 })[0]).toContain(
      'has room for 13',
    );
  });
});

test('[PAY1] a payment arrives once, or again with its key and a mark', () => {
  const paid = (run, body, idempotencyKey = run) => ({
    kind: 'payment',
    run,
    path: 'n',
    body,
    idempotencyKey,
  });
  const judged = (...history) => kindsOf(checkPayments(history, { network: {} }));
  const [run, late] = ['order-1', 'order-late-1'];
  const [marked, answer] = [
    { kind: 'marked', run: late },
    { kind: 'answer', invocation: late },
  ];
  const twice = [paid(late, '1'), paid(late, '2')];
  expect(judged(paid(run, '1'), ...twice, marked, answer)).toEqual([]);
  expect(judged(...twice, answer)).toEqual(['unmarked-repeat']);
  expect(judged(paid(late, '1'), marked, answer)).toEqual(['needless-mark']);
  const flow = [
    { kind: 'marked', run: 'flow-1' },
    { kind: 'answer', invocation: 'flow-1' },
  ];
  // A run that is no order may be marked for its requests to other services.
  expect(judged(paid(late, '1'), ...flow)).toEqual([]);
  expect(judged(paid('flow-1', '1'), ...flow)).toEqual(['needless-mark']);
  expect(judged(paid(late, '1'), paid(late, '1'))).toEqual(['paid-again']);
  expect(judged(paid(late, '1'), paid(late, '2', 'other'))).toEqual(['changed-key']);
  expect(judged(paid(late, '1'), paid(run, '2', late))).toEqual(['shared-key']);
  expect(judged(paid(run, '1'), paid(run, '2'))).toEqual(['paid-before-conflict']);
  expect(judged({ kind: 'disturbance' }, paid(run, '1'), paid(run, '2'))).toEqual([]);
});

test('[SIM22] a run that has waited in vain and given its locks back may pay again, with a mark', () => {
  const run = 'order-1';
  const paid = (body) => ({ kind: 'payment', atUs: 0, run, path: 'a', body, idempotencyKey: 'k' });
  const queued = (request, atMs, holder = run) => ({
    kind: 'queued-for-locks',
    atUs: atMs * 1e3,
    holder,
    request,
    keys: ['y'],
  });
  const judged = (between, after = [{ kind: 'marked', run }]) =>
    kindsOf(checkPayments([paid('1'), ...between, paid('2'), ...after], { network: {} }));
  const yielded = [queued(1, 5), queued(2, 255)];
  expect(judged(yielded)).toEqual([]);
  const refused = {
    'no mark': judged(yielded, []),
    'a third copy': judged(yielded, [paid('3'), { kind: 'marked', run }]),
    'a renewal': judged([queued(1, 5), queued(1, 1_005)]),
    'no patience': judged([queued(1, 5), queued(2, 100)]),
    'a later loss': judged([queued(1, 5), { kind: 'attempt', invocation: run }, queued(2, 255)]),
    'the rival has yielded': judged([queued(1, 5, 'order-2'), queued(2, 255, 'order-2')]),
  };
  for (const [name, kinds] of Object.entries(refused))
    expect(kinds, name).toEqual(['paid-before-conflict']);
});

const paidTwice = (run: string) =>
  ['1', '2'].map((body) => ({ kind: 'payment', run, path: 'a', body, idempotencyKey: 'k' }));

test('[SIM23] a try may pay once more if another try of its request has committed', () => {
  const run = 'order-1~2';
  const judged = (...more) =>
    kindsOf(checkPayments([...paidTwice(run), { kind: 'marked', run }, ...more], { network: {} }));
  const answer = { kind: 'answer', invocation: 'order-1' };
  expect(judged(answer)).toEqual([]);
  expect(judged({ ...answer, invocation: 'order-2' })).toEqual(['paid-before-conflict']);
  expect(judged({ ...answer, failure: 'timeout' })).toEqual(['paid-before-conflict']);
  expect(judged(answer, { ...paidTwice(run)[0], body: '3' })).toEqual(['paid-before-conflict']);
});

test('[SIM24] a run has no mark if its server has died before the answer', () => {
  const invocation = 'order-late-1';
  const judged = (...more) =>
    kindsOf(checkPayments([...paidTwice(invocation), ...more], { network: {} }));
  const [crash, answer] = [{ kind: 'crash' }, { kind: 'answer', invocation }];
  const lost = { kind: 'unanswered', invocation, why: 'server-lost' };
  expect(judged(crash, lost, answer)).toEqual([]);
  expect(judged(answer, crash, lost)).toEqual(['unmarked-repeat']);
  // A worker has crashed, or the client was impatient.
  expect([judged(crash, answer), judged(lost, answer)]).toEqual([
    ['unmarked-repeat'],
    ['unmarked-repeat'],
  ]);
});

test('[PAY2] the store has the tickets of the committed orders, and each has its payment', () => {
  const invocation = 'order-1';
  const site = { invocation, attempt: 1 };
  const scenario = {
    dags: [{ name: 'd', nodes: [{ id: 'n', arguments: { key: 'x' } }], edges: [] }],
    clients: [[{ do: 'invoke', invocation, dag: 'd' }]],
  };
  const judged = (paidFor: string, stored: string, ...answers) => {
    const history = [
      { kind: 'attempt', ...site },
      { kind: 'write-result', ...site, node: 'n', write: { type: 'put', value: '1' } },
      { kind: 'payment', run: invocation, path: 'n', body: paidFor, response: 'ok' },
      { kind: 'fetched', call: `e#${invocation}.1.n`, body: 'ok' },
      ...answers.map((answer) => ({ kind: 'answer', invocation, attempts: 1, ...answer })),
      { kind: 'final', key: 'x', value: stored },
    ];
    return kindsOf(checkLedger(history, scenario));
  };
  const [ok, failed] = [{}, { failure: 'timeout' }];
  expect([judged('1', '1', ok), judged('1', '0', failed)]).toEqual([[], []]);
  expect(judged('2', '1', ok)).toEqual(['unpaid', 'ledger']);
  expect([judged('1', '0', ok), judged('1', '1', failed)]).toEqual([['ledger'], ['ledger']]);
  // An unanswered order may have committed or not.
  expect([judged('1', '1'), judged('2', '0'), judged('2', '1')]).toEqual([[], [], ['ledger']]);
});

const orderWith = (
  manner: string,
  runs: object[],
  counts: Record<string, number>,
  isHostLost = false,
  before: object[] = [],
) => {
  const values = new Map(
    Object.entries(counts).map(([part, count]) => [`~/order/x/${part}`, `${count}`]),
  );
  const history = [
    ...before,
    { kind: 'order', name: 'x', first: 'a', isHostLost, runs },
    { kind: 'effects', values },
  ];
  const scenario = { clients: [[{ do: 'order', name: 'x', manner }]] };
  return checkOrders(history, scenario).map(({ sentence }) => sentence);
};

test('[SVC20] a family ships once, and a failed run names its retry', () => {
  const first = { id: 'a', status: 'failed', retriedBy: 'b' };
  const retry = { id: 'b', status: 'succeeded', retryOf: 'a' };
  expect(orderWith('retried', [first, retry], { ship: 1 })).toEqual([]);
  expect(orderWith('retried', [first, retry, { ...retry, id: 'c' }], { ship: 2 })).toEqual([
    'x has shipped 2 times in 2 runs',
    'x names b as the retry of a, which has [b,c]',
  ]);
});

test('[SIM29] a link may go only once the history has forgotten both of its runs', () => {
  const runs = [
    { id: 'a', status: 'failed' },
    { id: 'b', status: 'succeeded', retryOf: 'a' },
  ];
  const judged = (areRunsForgotten: boolean) =>
    orderWith('retried', runs, { ship: 1 }, false, [
      { kind: 'link-removed', run: 'a', areRunsForgotten },
    ]);
  expect(judged(true)).toEqual([]);
  expect(judged(false)).toEqual(['x names undefined as the retry of a, which has [b]']);
});

test('[SVC21] a cancelled run is handled once', () => {
  const runs = [{ id: 'a', status: 'cancelled', handler: 'succeeded' }];
  expect([0, 1, 2].map((giveBack) => orderWith('handled', runs, { giveBack }))).toEqual([
    ['x was handled 0 times'],
    [],
    ['x was handled 2 times'],
  ]);
});

test('[SVC21] only the death of its machine excuses a synchronous run from its handler', () => {
  const runs = [{ id: 'a', status: 'failed', handler: 'succeeded' }];
  expect(orderWith('synchronous', runs, { giveBack: 0 }, true)).toEqual([]);
  expect(orderWith('synchronous', runs, { giveBack: 0 })).toEqual(['x was handled 0 times']);
  expect(orderWith('handled', runs, { giveBack: 0 }, true)).toEqual(['x was handled 0 times']);
  expect(orderWith('synchronous', runs, { giveBack: 2 }, true)).toEqual(['x was handled 2 times']);
});

test('[SIM26] only a run that commits may be refused its retry', () => {
  const refusalOf = (commits) => {
    const clients = [[{ do: 'exits', name: 'x', runs: [{ commits }] }]];
    const history = [{ ...waited(0, 1, 'retry-does-not-fit'), key: 'x/0' }];
    return kindsOf(checkLiveness(history, { ...CLUSTER, clients }));
  };
  expect([refusalOf(true), refusalOf(false)]).toEqual([[], ['needless-failure']]);
});

test('[SIM26] the refused retry of a list is excused only if its arguments move an item', () => {
  const refusalOf = (later, isGiven = true, name = 'bills') => {
    const runs = [{ lists: [['ann']] }, { lists: [later] }];
    const scenario = { ...CLUSTER, clients: [[{ do: 'bill', name: 'bills', isGiven, runs }]] };
    const history = [
      { ...waited(0, 1, 'retry-does-not-fit'), key: name },
      { kind: 'requested', name, outcome: 'retry-does-not-fit' },
    ];
    return kindsOf([...checkLiveness(history, scenario), ...checkBills(history, scenario)]);
  };
  expect(refusalOf(['ben', 'ann'])).toEqual([]);
  expect(refusalOf(['ann', 'ben'])).toEqual(['list-keys']);
  expect(refusalOf(['ben', 'ann'], false)).toEqual(['list-keys']);
  expect(refusalOf(['ben', 'ann'], true, 'other')).toEqual(['needless-failure']);
});
