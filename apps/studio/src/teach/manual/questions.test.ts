// The search over the real manual.
import { expect, test } from 'vitest';
import { pageTexts } from './manual-files.ts';
import { ManualSearch } from './manual-search.ts';
import { CONTENTS_PAGE, fileOfPage } from './parse-page.ts';
import questions from './questions.txt?raw';
import { sectionsOf } from './sections.ts';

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

test('each task of the index has one of its pages among the first five results', () => {
  const file = fileOfPage(CONTENTS_PAGE);
  const pageOf = (address: string): string => address.replace(/#.*/u, '');
  const tasks = sectionsOf(file, pageTexts.get(file) ?? '')
    .flatMap(({ passages }) => passages)
    .filter(({ kind, links }) => kind === 'row' && links.length > 0);
  expect(tasks.length).toBeGreaterThan(100);
  const missed = tasks.filter(({ cells: [task = ''], links }) => {
    const found = firstFive(task).map(pageOf);
    return !links.some(({ address }) => found.includes(pageOf(address)));
  });
  expect(missed.map(({ text }) => text)).toEqual([]);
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
