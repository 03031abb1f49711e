import { expect, test } from 'vitest';
import { fileText, isCode, repositoryFiles } from './repository.ts';
import {
  adrProblems,
  commentProblems,
  LINE_LENGTH_MAX,
  nameProblems,
  statementProblems,
  textProblems,
} from './text-rules.ts';

test('no line is too long and nothing is marked as unfinished', () => {
  expect(repositoryFiles().flatMap((file) => textProblems(file.path, file.text))).toEqual([]);
});

test('file names say what is in the file', () => {
  const code = repositoryFiles().filter((file) => isCode(file.path));
  expect(code.flatMap((file) => nameProblems(file.path))).toEqual([]);
});

test('doc comments name their subject', () => {
  const code = repositoryFiles().filter((file) => isCode(file.path));
  expect(code.flatMap((file) => commentProblems(file.path, file.text))).toEqual([]);
  const problemsOf = (comment: string) => commentProblems('a.ts', `/**\n * ${comment}\n */`);
  expect(problemsOf('Of these there is no end.')).toHaveLength(1);
  expect(problemsOf('Offset in bytes.')).toEqual([]);
});

test('exports are named, and zod is imported as a namespace', () => {
  const isOurs = (path: string) =>
    isCode(path) && !/^(?:examples|apps\/cli\/template)\//u.test(path);
  const code = repositoryFiles().filter((file) => isOurs(file.path));
  expect(code.flatMap((file) => statementProblems(file.path, file.text))).toEqual([]);
  const refused = [
    "export * from './a.ts';",
    "export type * as a from './a.ts';",
    "import z from 'zod';",
    "import {\n  z,\n} from 'zod';",
  ];
  expect(statementProblems('a.ts', refused.join('\n'))).toHaveLength(refused.length);
  const allowed = [
    "import { a } from './a.ts';",
    "import * as z from 'zod';",
    "import type { ZodType } from 'zod';",
  ];
  expect(statementProblems('a.ts', allowed.join('\n'))).toEqual([]);
});

test('decision records have numbers of their own and the four parts', () => {
  const records = repositoryFiles().filter(
    ({ path }) => path.startsWith('docs/internals/adr/') && path !== 'docs/internals/adr/README.md',
  );
  expect(records.length).toBeGreaterThan(0);
  expect(adrProblems(records)).toEqual([]);
  const index = fileText('docs/internals/adr/README.md');
  const names = records.map(({ path }) => path.slice('docs/internals/adr/'.length));
  expect(names.filter((name) => !index.includes(`(${name})`))).toEqual([]);
});

test('a long line and an unfinished mark are found', () => {
  const long = 'x'.repeat(LINE_LENGTH_MAX + 1);
  expect(textProblems('a.ts', `${long}\n// ${['TO', 'DO'].join('')} later`)).toHaveLength(2);
  expect(textProblems('a.md', long)).toEqual([]);
  expect(textProblems('a.ts', `detail: '${long}',`)).toEqual([]);
  expect(textProblems('a.ts', `// ${long}`)).toHaveLength(1);
  expect(textProblems('a.ts', 'x'.repeat(LINE_LENGTH_MAX))).toEqual([]);
});

test('names that say nothing and names in the wrong case are found', () => {
  for (const path of [
    'a/utils.ts',
    'a/types.ts',
    'a/session-manager.ts',
    'a/myFile.ts',
    'a/Cache.ts',
    'a/useTidy.ts',
  ]) {
    expect(nameProblems(path), path).toHaveLength(1);
  }
  for (const path of [
    'a/read-decision.ts',
    'a/cut.laws.test.ts',
    'apps/studio/src/Canvas.tsx',
    'apps/studio/src/useTidy.ts',
  ]) {
    expect(nameProblems(path), path).toEqual([]);
  }
});

test('a repeated number, a wrong title and a missing part are found', () => {
  const body = ['Context', 'Decision', 'Consequences', 'What would change our mind']
    .map((heading) => `\n## ${heading}\n`)
    .join('');
  expect(adrProblems([{ path: 'docs/internals/adr/0001-a.md', text: `# 1. A\n${body}` }])).toEqual(
    [],
  );
  const records = [
    { path: 'docs/internals/adr/0002-a.md', text: `# 2. A\n${body}` },
    { path: 'docs/internals/adr/0002-b.md', text: '# 3. B\n\n## Context\n\n## Decision\n' },
  ];
  expect(adrProblems(records)).toEqual([
    'docs/internals/adr/0002-b.md: another record has the number 2',
    "docs/internals/adr/0002-b.md: the title is '# 2. …'",
    "docs/internals/adr/0002-b.md: no heading 'Consequences'",
    "docs/internals/adr/0002-b.md: no heading 'What would change our mind'",
  ]);
});
