// The rules of the bank workload, on histories written by hand.
import { expect, test } from 'vitest';
import { bankKeyOf } from '../schedule/bank-step.ts';
import { checkBanks } from './check-banks.ts';

const [NONE, BOTH] = [{ accounts: [[], []] }, { accounts: [['bank/0'], ['bank/0']] }];

/** A transfer has succeeded, and a second run then shows these statements. */
function judged(manner, statements, { sinceUs = 0, outcome = 'ok', more = [] } = {}) {
  const values = new Map(
    ['debits', 'credits'].map((part) => [bankKeyOf('bank', part), '["bank/0"]']),
  );
  const chunkOf = (name, atUs, shown) => ({
    kind: 'chunk',
    name,
    atUs,
    value: JSON.stringify(shown),
  });
  const history = [
    chunkOf('bank/0', 10, BOTH),
    { kind: 'requested', name: 'bank/0', sinceUs: 0, atUs: 10, outcome: 'ok' },
    { kind: 'requested', name: 'bank', sinceUs: 0, atUs: 10, outcome: 'ok' },
    ...statements.map((shown) => chunkOf('bank/1', 30, shown)),
    { kind: 'requested', name: 'bank/1', run: 'r1', sinceUs, atUs: 30, outcome },
    { kind: 'effects', values },
    ...more,
  ];
  const clients = [[{ do: 'bank', name: 'bank', runs: [{ manner: 'transfers' }, { manner }] }]];
  return checkBanks(history, { clients, network: {} }).map(({ sentence }) =>
    sentence.replace(`bank/1, which ${manner}, `, ''),
  );
}

test('[BANK1] a statement is a point of the serial order, and goes back behind no other', () => {
  const backwards = ['has shown 0 transfers after 1 were shown'];
  expect(judged('streams both accounts', [NONE, BOTH])).toEqual([]);
  expect(judged('streams both accounts', [BOTH, NONE])).toEqual(backwards);
  expect(judged('audits', [NONE], { sinceUs: 20 })).toEqual(backwards);
  expect(judged('audits', [{ accounts: [[], ['bank/0']] }])).toEqual([
    'has shown [[],["bank/0"]], which the accounts never held',
  ]);
});

test('[BANK2] a run pays once, and a success leaves its transfer', () => {
  const parcel = { kind: 'parcel', name: 'bank/1' };
  expect(judged('pays under shared locks', [BOTH], { more: [parcel, parcel] })).toEqual([
    'has paid 2 times',
  ]);
  expect(judged('transfers', [])).toEqual(['has succeeded without its transfer']);
  expect(judged('flushes', [], { outcome: 'not-serializable' })).toEqual([]);
});

test('[BANK3] only a fault breaks a stream or keeps a change from a polling run', () => {
  const more = [{ kind: 'disturbance', atUs: 5, untilUs: 6 }];
  const unseen = [{ ...BOTH, isClosed: false }];
  expect(judged('polls', unseen)).toEqual(['has not seen the change that it waited for']);
  expect(judged('polls', unseen, { more })).toEqual([]);
  expect(judged('streams one account', [], { outcome: 'stream-broken' })).toHaveLength(1);
  expect(judged('streams one account', [], { outcome: 'stream-broken', more })).toEqual([]);
});

test('[BANK4] a reader takes no lock before its fourth attempt', () => {
  const more = [{ kind: 'queued-for-locks', holder: 'r1' }];
  expect(judged('audits', [{ ...BOTH, attempts: 3 }], { more })).toEqual([
    'has taken a lock in its first 3 attempts',
  ]);
  expect(judged('audits', [{ ...BOTH, attempts: 4 }], { more })).toEqual([]);
});
