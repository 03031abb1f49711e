import { hash } from 'node:crypto';
import { expect, test } from 'vitest';
import { areSameDigests, base64Of, base64UrlOf, sha256Of } from './digests.ts';

test.each(['', 'plain', 'größer 🌩', 'half of a pair \uD83C'])(
  'the digest of %j is the one that stored records have',
  (text) => {
    const digest = sha256Of(text);
    expect(base64Of(digest)).toBe(hash('sha256', text, 'base64'));
    expect(base64UrlOf(digest)).toBe(hash('sha256', text, 'base64url'));
  },
);

test('two digests are equal only if all their bytes are', () => {
  const digest = sha256Of('a');
  const others = [sha256Of('a'), digest.with(31, 0), digest.subarray(0, 31)];
  expect(others.map((other) => areSameDigests(other, digest))).toEqual([true, false, false]);
});
