// The search over the real manual, with each task of its index as a query.
import { expect, test } from 'vitest';
import { pageTexts } from './manual-files.ts';
import { ManualSearch } from './manual-search.ts';
import { CONTENTS_PAGE, fileOfPage } from './parse-page.ts';
import { sectionsOf } from './sections.ts';

const pageOf = ({ address }: { readonly address: string }): string => address.replace(/#.*/u, '');

test('each task of the index has one of its pages among the first five results', () => {
  const manual = new ManualSearch(pageTexts);
  const file = fileOfPage(CONTENTS_PAGE);
  const tasks = sectionsOf(file, pageTexts.get(file) ?? '')
    .flatMap(({ passages }) => passages)
    .filter(({ kind, links }) => kind === 'row' && links.length > 0);
  expect(tasks.length).toBeGreaterThan(100);
  const missed = tasks.filter(({ cells: [task = ''], links }) => {
    const found = new Set(manual.search(task).hits.slice(0, 5).map(pageOf));
    return !links.some((link) => found.has(pageOf(link)));
  });
  expect(missed.map(({ text }) => text)).toEqual([]);
});
