import { describe, expect, test } from 'vitest';
import { importCircles } from './import-circles.ts';
import { importProblems } from './import-table.ts';
import { moduleImports } from './module-imports.ts';
import { isCode, isTest, repositoryFiles } from './repository.ts';

const imports = repositoryFiles()
  .filter(({ path }) => isCode(path))
  .map(({ path, text }) => [path, moduleImports(path, text)] as const);

test('every import follows the import table', () => {
  expect(imports.flatMap(([path, specifiers]) => importProblems(path, specifiers))).toEqual([]);
});

test('no files or folders import each other in a circle', () => {
  expect(importCircles(new Map(imports.filter(([path]) => !isTest(path))))).toEqual([]);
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

describe('the table refuses', () => {
  const forbidden: readonly (readonly [path: string, specifier: string])[] = [
    ['packages/core/src/dag/dag.ts', 'node:fs'],
    ['packages/core/src/dag/dag.ts', 'zod'],
    ['packages/core/src/clock/vector-clock.ts', '../session/session.ts'],
    ['packages/contract/src/events/cache-events.ts', '@stormglass/runtime'],
    ['packages/core/src/dag/dag.ts', '@stormglass/runtime'],
    ['packages/core/src/dag/dag.test.ts', 'node:fs'],
    ['packages/checker/src/history.ts', '@stormglass/core'],
    ['packages/checker/src/history.ts', '@stormglass/simulator'],
    ['packages/checker/src/history.ts', 'zod'],
    ['packages/checker/src/history.test.ts', '@stormglass/core/testkit'],
    ['packages/runtime/src/cache/read.ts', '../executor/executor.ts'],
    ['packages/runtime/src/cache/read.ts', '../memory/memory-store.ts'],
    ['packages/runtime/src/executor/executor.ts', 'node:worker_threads'],
    ['packages/runtime/src/ports/store.ts', '../storage/storage-node.ts'],
    ['packages/node/src/system-ports.ts', '../../runtime/src/cache/cache.ts'],
    ['packages/node/src/links/server-hub.ts', '../processes/supervisor.ts'],
    ['packages/functions/src/javascript/source/analyze-source.ts', 'node:module'],
    ['packages/runtime/src/cache/cache.ts', '@stormglass/core/src/base/ids.ts'],
    ['packages/runtime/src/cache/cache.ts', '../../../core/src/base/ids.ts'],
    ['apps/server/src/main.ts', '../../studio/src/main.tsx'],
    ['apps/server/src/main.ts', 'react'],
    ['apps/server/src/main.ts', '@stormglass/runtime/src/cache/cache.ts'],
    ['apps/studio/src/main.tsx', '@stormglass/server'],
    ['apps/studio/src/main.tsx', '../../server/src/main.ts'],
    ['apps/studio/src/main.tsx', '@stormglass/node'],
    ['apps/studio/src/main.tsx', 'node:path'],
    ['apps/studio/src/app/App.tsx', '../base/backend/server/server-backend.ts'],
    ['apps/studio/src/author/canvas/Canvas.tsx', '../../app/App.tsx'],
    ['apps/studio/src/base/run/marks/Mark.tsx', '../../../inspect/inspector/NodeInspector.tsx'],
    [
      'apps/studio/src/inspect/inspector/WhyTab.tsx',
      '../../author/canvas/interactions/interaction-store.ts',
    ],
    ['e2e/stories/run-a-dag.spec.ts', '../../apps/studio/src/main.tsx'],
    ['tools/launch/start.mjs', 'undici'],
    ['somewhere/else.ts', './neighbour.ts'],
  ];
  test.each(forbidden)('%s importing %s', (path, specifier) => {
    expect(importProblems(path, [specifier])).toHaveLength(1);
  });
});

describe('the table allows', () => {
  const allowed: readonly (readonly [path: string, specifier: string])[] = [
    ['packages/core/src/session/session.ts', '../clock/vector-clock.ts'],
    ['packages/contract/src/live/up.ts', 'zod'],
    ['packages/runtime/src/cache/read.ts', './admit.ts'],
    ['packages/runtime/src/cache/read.ts', '../ports/store.ts'],
    ['packages/runtime/src/cache/read.test.ts', '../memory/memory-store.ts'],
    ['packages/node/src/file-store.ts', 'node:fs'],
    ['apps/server/src/main.ts', '@stormglass/node'],
    ['apps/studio/src/author/canvas/Canvas.tsx', '@xyflow/react'],
  ];
  test.each(allowed)('%s importing %s', (path, specifier) => {
    expect(importProblems(path, [specifier])).toEqual([]);
  });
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
  expect(moduleImports('x.ts', text)).toEqual(['./a.ts', './b.ts', './c.ts', './d.ts', './e.ts']);
});
