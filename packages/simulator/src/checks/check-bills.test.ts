// The rule of a list's keys, on histories written by hand.
import { expect, test } from 'vitest';
import { checkBills } from './check-bills.ts';

const name = 'bills';
const bill = (customer, idempotencyKey) => ({ kind: 'bill', name, customer, idempotencyKey });
const REFUSED = { kind: 'billed', name, outcome: 'retry-does-not-fit' };

const brokenIn = (history, later = ['ben', 'ann'], hasEachKey = false) =>
  checkBills(history, {
    clients: [[{ do: 'bill', name, hasEachKey, runs: [{ lists: [['ann'], later] }] }]],
  }).map(({ sentence }) => sentence);

test('[EXIT4] a key goes to one item, an item has one key, and only a list that has moved is refused', () => {
  expect(brokenIn([bill('ann', 0), bill('ben', 1), bill('ann', 0), REFUSED])).toEqual([]);
  expect(brokenIn([bill('ann', 0), bill('ben', 0)])).toEqual([
    expect.stringContaining('several customers'),
  ]);
  expect(brokenIn([bill('ann', 0), bill('ann', 1)])).toEqual([
    expect.stringContaining('several keys'),
  ]);
  expect(brokenIn([REFUSED], ['ann', 'ben'])).toHaveLength(1);
  expect(brokenIn([REFUSED], ['ben', 'ann'], true)).toHaveLength(1);
});
