import { expect, test } from 'vitest';
import { readResume } from './read-resume.ts';
import { waitAnswersOf } from './wait-answers.ts';

function read(when: string, sent: unknown): unknown {
  const nodes = [
    { id: 'ask', wait: {} },
    { id: 'pay', function: 'pay' },
  ];
  const dag = { name: 'flow', nodes, edges: [{ from: 'ask', to: 'pay', when }] };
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
])('behind %s, %j is refused', (when, sent, reason) => {
  expect(read(when, sent)).toContain(reason);
});
