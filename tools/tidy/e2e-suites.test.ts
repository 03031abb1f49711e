import { expect, test } from 'vitest';
import { QUICK_STORIES, suiteOfSpec } from '../test/stages.mjs';
import { countStories, wayToProcess } from './e2e-suites.ts';
import { fileText, repositoryFiles } from './repository.ts';

const specs = repositoryFiles().filter(({ path }) => /^e2e\/.*\.spec\.ts$/u.test(path));

test('a quick end-to-end test starts no server, cluster, command or PostgreSQL', () => {
  const quick = specs.filter(({ path }) => suiteOfSpec(path) === 'quick');
  expect(quick.length).toBeGreaterThan(QUICK_STORIES.length);
  expect(
    quick.flatMap(({ path }) => wayToProcess(path, repositoryFiles()) ?? []),
    'Use e2e/shared-server-fixture.ts, or move the test to a *.long.spec.ts or a long story',
  ).toEqual([]);
});

test.each([
  "import { test } from '../contract-fixture.ts';",
  "import { coldTest } from '../cold-fixture.ts';",
  "import { ServerProcess } from '../server-process.ts';",
  "import { shareCluster } from '../cluster-fixture.ts';",
  "import { startCommand } from '../command-process.ts';",
  "import { LocalPostgres } from '../../packages/node/src/stores/local-postgres.ts';",
  "const { spawn } = await import('node:child_process');",
])('a way to a process is found: %s', (text) => {
  const path = 'e2e/contract/planted.spec.ts';
  expect(wayToProcess(path, [...repositoryFiles(), { path, text }])).toMatch(/child_process$/u);
});

test('npm test has six stories', () => {
  const counts = QUICK_STORIES.map((path) => countStories({ path, text: fileText(path) }));
  expect(counts).toEqual([1, 1, 1, 1, 1, 1]);
});

test.each([
  ["test('a', async () => { await test.step('b', () => {}) }); coldTest(`c`, () => {})", 2],
  ['for (const one of all) test(`a ${one}`, () => {})', Infinity],
  ["test.describe('a', () => { test('b', () => {}) })", Infinity],
])('stories are counted: %s', (text, count) => {
  expect(countStories({ path: 'a.spec.ts', text })).toBe(count);
});
