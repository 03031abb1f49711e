/** The join page for somebody who is signed in. */
import { expect, test } from 'vitest';
import { nextStep } from './next-step.ts';

const me = { person: 'p', name: 'Tern', role: 'follow', space: 'class', until: '' } as const;
const offer = (fields: object) =>
  ({ ok: true, value: { role: 'follow', people: 1, ...fields } }) as const;
const refusal = (type: string, fields = {}) =>
  ({ ok: false, problem: { type, title: '', status: 400, detail: '', ...fields } }) as const;

test.each([
  ['no code', undefined, 'go-on'],
  ['a code that gives nothing', offer({ isSignedIn: true }), 'go-on'],
  ['a code for more time', offer({}), 'renew'],
  ['a code for Edit', offer({ role: 'edit' }), 'ask'],
  ['a personal link', offer({ isPersonal: true }), 'ask'],
  ['a full invitation', refusal('class-full'), 'ask'],
  ['a wrong code', refusal('wrong-secret'), 'ask'],
  ['an ended code for Edit', refusal('invitation-over', { role: 'edit' }), 'ask'],
  ['an ended code for Follow', refusal('invitation-over', { role: 'follow' }), 'go-on'],
])('a follower with %s', (_what, preview, step) => {
  expect(nextStep(me, preview)).toBe(step);
});
