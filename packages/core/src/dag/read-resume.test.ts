import { expect, test } from 'vitest';
import { readResume } from './read-resume.ts';
import { waitAnswersOf } from './wait-answers.ts';

/** @param whens the conditions of the wait's edges, separated by semicolons */
function read(whens: string, sent: unknown): unknown {
  const nodes = [
    { id: 'ask', wait: {} },
    { id: 'pay', function: 'pay' },
  ];
  const edges = whens.split('; ').map((when) => ({ from: 'ask', to: 'pay', when }));
  const dag = { name: 'flow', nodes, edges };
  const value = readResume(waitAnswersOf([dag], 'ask').answers, JSON.stringify(sent));
  return value.ok ? JSON.parse(value.value) : value.failure.detail;
}

test.each([
  ['result.ok', { ok: 'false', note: 'no' }, { ok: false, note: 'no' }],
  ['!result.a.rejected', { a: { rejected: ' Yes' } }, { a: { rejected: true } }],
  ['result.ok == true', { ok: 1 }, { ok: true }],
  ['result', 'off', false],
  ['result.count > 3', { count: '4' }, { count: 4 }],
  ['result.payment != null', { payment: 'declined' }, { payment: 'declined' }],
  ['result.error == null', 'OK', 'OK'],
  ['result.approved; result.rejected', { approved: true }, { approved: true }],
  ['result.a || result.b; else', { b: true }, { b: true }],
  ['!result.rejected || result.forced', { forced: true }, { forced: true }],
  ["result.ok; result.ok === 'later'", { ok: 'false' }, { ok: false }],
  ["result.ok; result.ok === 'later'", { ok: 'later' }, { ok: 'later' }],
  ['result.votes[1].ok', { votes: [7, { ok: 'false' }] }, { votes: [7, { ok: false }] }],
  ['result.votes.length', { votes: ['a', 'b'] }, { votes: ['a', 'b'] }],
  ['result.count && result.count > 3', { count: 5 }, { count: 5 }],
  ['result.deal; result.deal.amount != null', { deal: 'false' }, { deal: false }],
  ['result.deal && result.deal.amount < 9', { deal: { amount: 5 } }, { deal: { amount: 5 } }],
  ['!result', null, null],
])('behind %s, %j is read as %j', (when, sent, value) => {
  expect(read(when, sent)).toEqual(value);
});

test.each([
  ['result.ok', { ok: 'rejected' }, 'has to be true or false'],
  ['result.payment', { payment: { id: 1 } }, 'result.payment != null'],
  ['result', 'maybe', 'has to be true or false'],
  ['!result.rejected', { reject: true }, 'needs the field rejected'],
  ['!result.rejected', 'no', 'needs the field rejected'],
  ['!result.rejected', null, 'needs the field rejected'],
  ['result.count > 3', { count: 'many' }, 'has to be a number'],
  ["result.decision != 'reject'", {}, 'compares a missing value'],
  ['!result.rejected && result.amount < 500', { rejectd: true, amount: 5 }, 'field rejected'],
  ['!result.rejected; result.later', { rejectd: true, later: false }, 'field rejected'],
  ['result.rejected; result.later; else', { rejectd: true, later: false }, 'field rejected'],
  ["result.decision !== 'reject'", {}, 'needs the field decision'],
  ["result.decision !== 'reject'", { decision: ['reject'] }, 'has to be a string'],
  ["result !== 'no'", null, 'needs a value'],
  ['result.votes[0]', { votes: ['never'] }, 'has to be true or false'],
])('behind %s, %j is refused', (when, sent, reason) => {
  expect(read(when, sent)).toContain(reason);
});
