import { expect, test } from 'vitest';
import { referenceProblems } from './references.ts';
import { exists, fileText, repositoryFiles } from './repository.ts';

const pages = new Map(
  repositoryFiles()
    .filter(({ path }) => path.endsWith('.md'))
    .map(({ path, text }) => [path, text]),
);
const problemsOf = (path: string, text: string) =>
  referenceProblems({ path, text }, { exists, pages });

/** The pages to which an index has no link. `link` finds the link to a page in that page's path. */
const unlistedPages = (index: string, link: RegExp): string[] =>
  [...pages.keys()]
    .flatMap((path) => link.exec(path) ?? [])
    .filter((name) => !fileText(index).includes(`(${name})`));

test('every reference has a target', () => {
  // The tests in this folder make up files on purpose.
  const files = repositoryFiles().filter(({ path }) => !/^tools\/tidy\/.*\.test\.ts$/u.test(path));
  expect(files.flatMap(({ path, text }) => problemsOf(path, text))).toEqual([]);
});

test('the README links to the manual, that to its index, and that to every page of the manual', () => {
  expect(fileText('README.md')).toContain('(docs/README.md)');
  expect(fileText('docs/README.md')).toContain('(tasks.md)');
  expect(unlistedPages('docs/tasks.md', /(?<=^docs\/)(?!internals\/).*/u)).toEqual([
    'README.md',
    'tasks.md',
  ]);
});

test('the pages for contributors have an index of their own', () => {
  const index = 'docs/internals/README.md';
  expect(fileText('CONTRIBUTING.md')).toContain(`(${index})`);
  expect(unlistedPages(index, /(?<=^docs\/internals\/)[^/]+$/u)).toEqual(['README.md']);
});

test.each([
  ['docs/reference/http.md', '[x](errors.md)', 'errors'],
  ['docs/reference/http.md', '[x](errors.md#timeout)', 'timeout'],
  ['docs/reference/http.md', '[x](#bodies)', 'bodies'],
  ['README.md', '<img src="docs/images/run-light.png">', 'light'],
  ['README.md', 'See `tools/tidy`.', 'tidy'],
  ['apps/server/src/main.ts', '// As in (docs/internals/protocol.md).', 'protocol'],
  ['apps/server/src/main.ts', '// docs/internals/protocol.md#read-rules', 'rules'],
  ['apps/server/src/main.ts', '// ADR 7', '7'],
])('in %s, %s is accepted until its target is misspelt', (path, text, word) => {
  expect(problemsOf(path, text)).toEqual([]);
  expect(problemsOf(path, text.replace(word, `${word}00`))).toHaveLength(1);
});
