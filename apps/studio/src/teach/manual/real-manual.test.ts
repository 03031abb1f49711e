// The manual as the studio has it: its folders and its links.
import { expect, test } from 'vitest';
import { folders, pageTexts, pictureUrls } from './manual-files.ts';
import { pageOfFile } from './parse-page.ts';
import { renderPage } from './render-page.ts';

const htmlOfPage = new Map(
  Array.from(pageTexts, ([file, text]) => [
    pageOfFile(file),
    renderPage(file, text, {
      hasPage: (other) => pageTexts.has(other),
      pictureUrl: (picture) => pictureUrls.get(picture),
      hrefOf: (page) => `/manual/${page}`,
    }).html,
  ]),
);

const exists = (page: string, hash: string): boolean =>
  htmlOfPage.get(page)?.includes(hash === '' ? '<h1' : ` id="${hash.slice(1)}"`) ?? false;

test('the seven folders have every page once', () => {
  expect(folders.map(({ name }) => name).join(' ')).toBe(
    'start guides studio operating teaching reference results',
  );
  const listed = folders.flatMap(({ pages }) => pages.map(({ page }) => page));
  const all = [...htmlOfPage.keys()].filter((page) => !/^(?:README|tasks)$/u.test(page));
  expect(listed.toSorted()).toEqual(all.toSorted());
});

test('every link into the manual has its heading, and every picture its file', () => {
  const broken = [...htmlOfPage].flatMap(([from, html]) => [
    ...[...html.matchAll(/href="\/manual\/([^"#]*)([^"]*)"/gu)]
      .filter(([, page = '', hash = '']) => !exists(page, hash))
      .map(([link]) => `${from}: ${link}`),
    ...[...html.matchAll(/title="docs\/(?!internals\/)[^"]* in the repository"/gu)]
      .filter(([title]) => /\.(?:md|png|svg) /u.test(title))
      .map(([title]) => `${from}: ${title}`),
  ]);
  expect(broken).toEqual([]);
});
