import { expect, test } from 'vitest';
import { Ledger } from './retwis-ledger.ts';

const ledger = new Ledger([[0, [1, 2]]]);
const post = ledger.draft(1, null);
const reply = { ...ledger.draft(2, post.id), original: post.text };
const ofStranger = ledger.draft(3, null);

test('a timeline as it was written passes', () => {
  expect(() => ledger.check(0, [reply, post])).not.toThrow();
});

test('a missing tweet is counted where the level allows a fractured read', () => {
  expect(ledger.check(0, [reply], true)).toBe('fractured');
});

test.each([
  ['too few tweets', [reply]],
  ['the oldest tweet first', [post, reply]],
  ['a tweet twice', [post, post]],
  ["a stranger's tweet", [ofStranger, post]],
  ['a changed text', [reply, { ...post, text: 'other' }]],
  ['a wrong original', [{ ...reply, original: 'other' }, post]],
])('a timeline with %s is wrong', (_, timeline) => {
  expect(() => ledger.check(0, timeline)).toThrow('The timeline of user 0 is wrong');
});
