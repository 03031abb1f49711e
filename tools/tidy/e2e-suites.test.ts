import { expect, test } from 'vitest';
import { QUICK_STORIES, suiteOfSpec } from '../test/stages.mjs';
import { countStories } from './count-stories.ts';
import { fileText, repositoryFiles } from './repository.ts';
import { borderProblems } from './suite-border.ts';

/** Nobody raises this number: each story loads the studio, which costs seconds. */
const STORIES_MAX = 98;

const ALLOWED = [
  // It starts the shared server, and gives out no way to stop it.
  'e2e/fixtures/shared-server-fixture.ts',
  // Its timer only ends a wait that has failed.
  'e2e/drivers/raw-stream.ts',
];

const texts = new Map(repositoryFiles().map(({ path, text }) => [path, text]));
const specs = repositoryFiles().filter(({ path }) => /^e2e\/.*\.spec\.ts$/u.test(path));

test('a quick end-to-end test starts no server, cluster, command or PostgreSQL', () => {
  const quick = specs.map(({ path }) => path).filter((path) => suiteOfSpec(path) === 'quick');
  expect(quick.length).toBeGreaterThan(QUICK_STORIES.length);
  expect(
    borderProblems(quick, texts, ALLOWED),
    'Use e2e/fixtures/shared-server-fixture.ts, or move the test to a *.long.spec.ts or a long story',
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
  expect(borderProblems([path], new Map(texts).set(path, text), ALLOWED)).toHaveLength(1);
});

test('npm test has six stories', () => {
  const counts = QUICK_STORIES.map((path) => countStories({ path, text: fileText(path) }));
  expect(counts).toEqual([1, 1, 1, 1, 1, 1]);
});

test('the number of stories is fixed', () => {
  const stories = specs.filter(({ path }) => path.startsWith('e2e/stories/'));
  expect(
    stories.filter((file) => countStories(file) === Infinity).map(({ path }) => path),
    'Declare stories at the top level, and loop inside them',
  ).toEqual([]);
  expect(
    stories.reduce((sum, file) => sum + countStories(file), 0),
    'Make the new story a step of an old one, or replace an old one',
  ).toBeLessThanOrEqual(STORIES_MAX);
});

test.each([
  ["test('a', async () => { await test.step('b', () => {}) }); coldTest(`c`, () => {})", 2],
  ['for (const one of all) test(`a ${one}`, () => {})', Infinity],
  ["test.describe('a', () => { test('b', () => {}) })", Infinity],
])('stories are counted: %s', (text, count) => {
  expect(countStories({ path: 'a.spec.ts', text })).toBe(count);
});
