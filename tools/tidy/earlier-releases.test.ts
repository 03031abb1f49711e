import { expect, test } from 'vitest';
import { earlierVersionsIn, mayNameReleases, releaseProblems } from './earlier-releases.ts';
import { fileText, isCode, repositoryFiles } from './repository.ts';

const { version } = JSON.parse(fileText('package.json'));
const versions = earlierVersionsIn(fileText('CHANGELOG.md'), version);

test('only migrations and the tests of recorded data name an earlier release', () => {
  const code = repositoryFiles().filter(({ path }) => isCode(path) && !mayNameReleases(path));
  expect(code.flatMap(({ path, text }) => releaseProblems(path, text, versions))).toEqual([]);
});

test.each([
  '// Absent up to 1.2.0.',
  "test('a draft of 1.4.0 opens', () => {});",
  '/**\n * It is absent in the data of\n * 1.3.0.\n */',
  '/**\n * A record of an earlier\n * release lacks it.\n */',
  "const detail = 'Older releases wrote this.';",
  '// Sets from before storage format 6.',
])('%j names an earlier release', (text) => {
  expect(releaseProblems('a.ts', text, versions)).toHaveLength(1);
});

test.each([
  '// A record without an id.',
  '// A machine of the last release drops the field.',
  "const packages = { left: '1.2.0', right: '^1.3.0' };",
  '// Older releases of npm know only one setting.',
  "// API Gateway's events, up to format 2.0.",
  '// Listens on 10.1.0.0.',
  `// This is ${version}.`,
])('%j names none', (text) => {
  expect(releaseProblems('a.ts', text, versions)).toEqual([]);
});

test('source code is not exempt because of its name', () => {
  expect(mayNameReleases('packages/lab/src/play/recorded-clocks.ts')).toBe(false);
  expect(mayNameReleases('apps/server/src/api/routes/recorded-bodies.test.ts')).toBe(true);
});
