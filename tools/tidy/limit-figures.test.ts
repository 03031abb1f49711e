import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withFigures } from './limit-figures.ts';
import { fileText, isTest, repositoryFiles } from './repository.ts';

const PAGE = 'docs/reference/all-limits.md';
const PRODUCT = /^(?:packages\/(?!simulator|checker)|apps\/(?:server|cli)\/src\/).*\.(?:ts|mjs)$/u;
const FORK_SERVER = '../../packages/functions/src/python/stormglass/fork_server.py';

test('the page of limits has the values of the constants; --update writes them', async () => {
  const files = repositoryFiles().filter(({ path }) => PRODUCT.test(path) && !isTest(path));
  const python = {
    path: FORK_SERVER,
    text: readFileSync(new URL(FORK_SERVER, import.meta.url), 'utf8'),
  };
  await expect(withFigures(fileText(PAGE), [...files, python])).toMatchFileSnapshot(
    `../../${PAGE}`,
  );
});

const files = [
  {
    path: 'x/a.ts',
    text: 'const KB = 2 ** 10;\nexport const BODY_MAX = 2_048 * KB;\nconst N = 3;',
  },
  {
    path: 'x/b.ts',
    text: 'const N = 5 - 1;\nconst RUN: Limits = {\n  timeMs: 120_000,\n  heapMb: 1024,\n};',
  },
];
const rowOf = (limit: string, names: string) => `| Up to 9 | ${limit} | 413 | <!-- ${names} -->`;

test.each([
  ['1 MB', 'BODY_MAX', '2 MB'],
  ['1 KB, of 1 kinds', 'BODY_MAX, b.ts: N', '2,048 KB, of 4 kinds'],
  [
    '`p99`: 5 minutes and [7 GB](#v1)',
    'RUN.timeMs, RUN.heapMb',
    '`p99`: 2 minutes and [1 GB](#v1)',
  ],
])('%s becomes the value of %s', (limit, names, written) => {
  expect(withFigures(rowOf(limit, names), files)).toBe(rowOf(written, names));
});

test.each([
  ['| Body | 2 MB | 413 |', 'No constant is named for 2'],
  [rowOf('2 MB', 'BODY_MAX, a.ts: N'), 'No figure is left for a.ts: N'],
  [rowOf('2 MB', 'GONE'), 'No constant is called GONE'],
  [rowOf('3', 'N'), 'N is 3 in x/a.ts, and 4 in x/b.ts'],
])('a figure without one value is refused: %s', (page, message) => {
  expect(() => withFigures(page, files)).toThrow(message);
});
