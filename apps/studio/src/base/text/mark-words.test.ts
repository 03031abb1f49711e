import { expect, test } from 'vitest';
import { markWordsOf } from './mark-words.ts';

test.each([
  ['serializable', 'succeeded', ['1 restart']],
  ['serializable', 'failed', ['stale', '1 restart']],
  ['causal', 'succeeded', ['stale', '1 restart']],
] as const)('the marks of a stale read at %s in a run that %s', (consistency, status, words) => {
  const marks = { stale: ['jar'], siblings: [], 'lost-update': [] };
  expect(markWordsOf({ marks, attempts: 2, consistency, status }).map(({ text }) => text)).toEqual(
    words,
  );
});
