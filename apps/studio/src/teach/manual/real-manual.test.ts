// The manual as the studio has it: its folders, its links and its earlier addresses.
import { expect, test } from 'vitest';
import flatAddresses from './flat-addresses.txt?raw';
import { folders, movedAddresses, pageTexts, pictureUrls } from './manual-files.ts';
import { MovedAddresses, type Place } from './moved-addresses.ts';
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

const exists = ({ page, hash }: Place): boolean =>
  htmlOfPage.get(page)?.includes(hash === '' ? '<h1' : ` id="${hash.slice(1)}"`) ?? false;

test('the eight folders have every page once', () => {
  expect(folders.map(({ name }) => name).join(' ')).toBe(
    'start guides studio operating teaching reference results internals',
  );
  const listed = folders.flatMap(({ pages }) => pages.map(({ page }) => page));
  const all = [...htmlOfPage.keys()].filter((page) => !/^(?:README|tasks)$|\/adr\/\d/u.test(page));
  expect(listed.toSorted()).toEqual(all.toSorted());
});

test('every link into the manual has its heading, and every picture its file', () => {
  const broken = [...htmlOfPage].flatMap(([from, html]) => [
    ...[...html.matchAll(/href="\/manual\/([^"#]*)([^"]*)"/gu)]
      .filter(([, page = '', hash = '']) => !exists({ page, hash }))
      .map(([link]) => `${from}: ${link}`),
    ...[...html.matchAll(/title="docs\/[^"]* in the repository"/gu)]
      .filter(([title]) => /\.(?:md|png|svg) /u.test(title))
      .map(([title]) => `${from}: ${title}`),
  ]);
  expect(broken).toEqual([]);
});

test('every address from before the folders leads to its section: else add a row to docs/moved.txt', () => {
  const places = flatAddresses
    .split('\n')
    .filter((line) => /^\w/u.test(line))
    .flatMap((line) => {
      const [page = '', ...hashes] = line.split(' ');
      return ['', ...hashes].map((hash) => ({ page, hash }));
    });
  expect(places).toContainEqual({ page: 'triggers', hash: '#api-keys' });
  const lost = places.filter((place) => !exists(movedAddresses.find(place) ?? place));
  expect(lost.map(({ page, hash }) => page + hash)).toEqual([]);
});

test('no page is hidden by a moved address', () => {
  expect([...htmlOfPage.keys()].filter((page) => movedAddresses.find({ page, hash: '' }))).toEqual(
    [],
  );
});

test.each([
  ['a page', 'ships', '', { page: 'sea/ships', hash: '' }],
  ['a heading that went with its page', 'ships', '#masts', { page: 'sea/ships', hash: '#masts' }],
  ['a heading that left its page', 'ships', '#ports', { page: 'land/towns', hash: '#harbours' }],
  ['a heading that became a page', 'ships', '#sails', { page: 'sea/sails', hash: '' }],
  ['a page that became a section', 'oars', '', { page: 'sea/ships', hash: '#oars' }],
  ['a heading of that page', 'oars', '#wood', { page: 'sea/ships', hash: '#wood' }],
  ['a page of a moved folder', 'logs/1', '#a', { page: 'sea/logs/1', hash: '#a' }],
  ['a present page', 'sea/ships', '#ports', undefined],
])('the table of moved addresses answers for %s', (_kind, page, hash, place) => {
  const rows = [
    '# ships elsewhere',
    'ships sea/ships.*',
    'ships#ports land/towns.*#harbours',
    'ships#sails sea/sails.*',
    'oars sea/ships.*#oars',
    'logs/ sea/logs/',
  ];
  const table = new MovedAddresses(rows.join('\r\n').replaceAll('*', 'md'));
  expect(table.find({ page, hash })).toEqual(place);
});
