// The search over the real manual.
import { expect, test } from 'vitest';
import { pageTexts } from './manual-files.ts';
import { ManualSearch } from './manual-search.ts';
import questions from './questions.txt?raw';

const manual = new ManualSearch(pageTexts);

const firstFive = (query: string): string[] =>
  manual
    .search(query)
    .hits.slice(0, 5)
    .map(({ address }) => address);

test.each([
  ['how do I undo a publish', 'a-publish-or-a-deploy-must-be-undone'],
  ['why is my function slow', 'a-function-is-slow-or-times-out'],
  ['my run is stuck', 'a-run-is-stuck'],
  ['what does concurrent mean', 'what-concurrent-means'],
  ['delete all keys', 'deleting-many-keys-or-all'],
])('"%s" leads from the symptom to its section', (question, anchor) => {
  expect(firstFive(question)).toContain(`guides/troubleshooting#${anchor}`);
});

// Pages change, and an edit of one need not keep every rank of the others.
test('nine of ten questions have their page among the first five results', () => {
  const rows = [...questions.matchAll(/^(.+) \| (.+)/gmu)];
  const missed = rows
    .filter(([, question = '', pages = '']) => {
      const found = firstFive(question).map((address) => address.replaceAll(/^.*\/|#.*/gu, ''));
      return !pages.split(' ').some((page) => found.includes(page));
    })
    .map(([row]) => row);
  expect(missed.length / rows.length, missed.join('\n')).toBeLessThanOrEqual(0.1);
});
