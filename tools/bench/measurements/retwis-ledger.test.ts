import { expect, test } from 'vitest';
import { Ledger } from './retwis-ledger.ts';

const ledger = new Ledger([[0, [1, 2]]]);
const post = ledger.draft(1, null);
const reply = { ...ledger.draft(2, post.id), original: post.text };
const ofUnfollowed = ledger.draft(3, null);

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
  ["an unfollowed user's tweet", [ofUnfollowed, post]],
  ['a changed text', [reply, { ...post, text: 'other' }]],
  ['a wrong original', [{ ...reply, original: 'other' }, post]],
])('a timeline with %s is wrong', (_, timeline) => {
  expect(() => ledger.check(0, timeline)).toThrow('The timeline of user 0 is wrong');
});

test('every acknowledged tweet must be in the store as it was written, and no other', async () => {
  const written = new Ledger([]);
  const tweets = Array.from({ length: 600 }, (_, user) => written.draft(user, null));
  const store = new Map();
  for (const { now: _, ...tweet } of tweets.slice(1)) {
    written.acknowledge(tweet, tweet.id);
    store.set(`tweet:${tweet.id}`, tweet);
  }
  const readBack = () => written.readBack(async (keys) => keys.map((key) => store.get(key)));
  expect(await readBack()).toBe(599);
  const last = `tweet:${tweets[599].id}`;
  store.set(last, { ...store.get(last), text: 'other' });
  await expect(readBack()).rejects.toThrow('"text":"other"');
  store.delete(last);
  await expect(readBack()).rejects.toThrow('was acknowledged, but the store has null');
});
