import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { importCircles } from './import-circles.ts';
import { importProblems } from './import-rules.ts';
import { moduleImports } from './module-imports.ts';
import { isCode, isTest, repositoryFiles } from './repository.ts';

const found = repositoryFiles()
  .filter(({ path }) => isCode(path) && !isTest(path))
  .map(({ path, text }) => [path, moduleImports(path, text)] as const);
const specifiers = (keeps: (one: { isType: boolean }) => boolean) =>
  new Map(found.map(([path, all]) => [path, all.filter(keeps).map((one) => one.specifier)]));
const imports = specifiers(() => true);
const loaded = specifiers(({ isType }) => !isType);

test('every import follows the rules', () => {
  expect(importProblems(imports, loaded)).toEqual([]);
});

test('no files or folders import each other in a circle', () => {
  expect(importCircles(imports)).toEqual([]);
});

test('no modules of the Python package import each other in a circle, not even inside a function', () => {
  const folder = new URL('../../packages/functions/src/python/stormglass/', import.meta.url);
  const modules = readdirSync(folder)
    .filter((path) => path.endsWith('.py'))
    .map((path) => {
      const text = readFileSync(new URL(path, folder), 'utf8');
      const lines = [...text.matchAll(/^ *from \.(\w*) import ([\w, ]+)/gmu)];
      const names = lines.flatMap(([, module, members = '']) => module || members.split(', '));
      return [path, names.map((name) => `./${name.trim()}.py`)] as const;
    });
  expect(modules.flatMap(([, names]) => names)).toContain('./pickles.py');
  expect(importCircles(new Map(modules))).toEqual([]);
});

test('no app or package imports from e2e, not even in its tests', () => {
  const importers = repositoryFiles().filter(
    ({ path, text }) => /^(?:apps|packages)\//u.test(path) && /from '[./]+\/e2e\//u.test(text),
  );
  expect(importers.map(({ path }) => path)).toEqual([]);
});

test.each([
  [
    'of files',
    { 'a.ts': ['./b.ts'], 'b.ts': ['./c.ts'], 'c.ts': ['./b.ts'] },
    [['b.ts imports c.ts', 'c.ts imports b.ts']],
  ],
  [
    'of folders, though no file is in one',
    { 'x/a.ts': ['../y/b.ts'], 'y/c.ts': ['../x/d.ts?worker'] },
    [['x/a.ts imports y/b.ts', 'y/c.ts imports x/d.ts']],
  ],
  ['not where two ways meet', { 'a.ts': ['./x/b.ts', './c.ts'], 'x/b.ts': ['../c.ts'] }, []],
])('circles are found: %s', (_title, files, circles) => {
  expect(importCircles(new Map(Object.entries(files)))).toEqual(circles);
});

test.each([
  ['packages/core/src/dag/dag.ts', 'node:fs', 'use no Node'],
  ['packages/control/src/runs/step.ts', '@stormglass/node', 'use no Node'],
  ['packages/runtime/src/cache/reader.ts', '../executor/executor.ts', 'no role'],
  ['packages/checker/src/index.ts', '@stormglass/core', 'no product code'],
  ['packages/checker/src/index.ts', '../../core/src/index.ts', 'no product code'],
  ['packages/runtime/src/storage/records/definitions.ts', '@stormglass/contract', 'the disk'],
  ['packages/runtime/src/storage/records/definitions.ts', '../../protocol/address.ts', 'the disk'],
  ['packages/runtime/src/schemas/notes.ts', '@stormglass/contract', 'the disk'],
  ['packages/migrations/src/index.ts', '@stormglass/contract', 'only core'],
  ['tools/launch/start.mjs', 'undici', 'only Node'],
  ['apps/cli/src/commands/command-call.mjs', 'smol-toml', 'before anything is installed'],
  ['apps/cli/src/base/toml.mjs', '../../../../packages/core/src/index.ts', 'without a build'],
  ['apps/cli/src/base/toml.mjs', 'zod', 'without a build'],
  ['apps/studio/src/teach/join/join-main.tsx', 'zod', 'no heavy library'],
  ['apps/studio/src/base/ui/polyfills.ts', 'react-aria-components', 'no heavy library'],
])('%s may not import %s', (path, specifier, rule) => {
  const planted = new Map(loaded).set(path, [specifier]);
  expect(importProblems(planted)).toEqual([expect.stringContaining(rule)]);
});

test('imports are found in every form', () => {
  const text = [
    "import a from './a.ts';",
    "import type { B } from './b.ts';",
    "export { c } from './c.ts';",
    "export * from './d.ts';",
    "const e = await import('./e.ts');",
    "// import './not.ts'",
  ].join('\n');
  expect(moduleImports('x.ts', text).map(({ specifier }) => specifier)).toEqual([
    './a.ts',
    './b.ts',
    './c.ts',
    './d.ts',
    './e.ts',
  ]);
});
