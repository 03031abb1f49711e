import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { projectRoot } from '../launch/toolchain.mjs';
import { vitestResults } from './reports.mjs';

const TESTS = `
  import { execFileSync, spawn } from 'node:child_process';
  import { once } from 'node:events';
  import { Worker } from 'node:worker_threads';
  test('process', () => once(spawn('true'), 'exit'));
  test('blocking process', () => void execFileSync('true'));
  test('thread', () => once(new Worker('', { eval: true }), 'exit'));
  test('nothing', () => {});
`;

test('a quick test that starts a process or a thread fails, and a long one does not', () => {
  const root = mkdtempSync(join(tmpdir(), 'guard-test-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  // As in most projects of this repository, the files share a process.
  const settings = {
    globals: true,
    isolate: false,
    maxWorkers: 1,
    experimental: { viteModuleRunner: false, nodeLoader: false },
    setupFiles: [join(import.meta.dirname, 'guard-quick-tests.ts')],
  };
  writeFileSync(
    join(root, 'vitest.config.mjs'),
    `export default { test: ${JSON.stringify(settings)} }`,
  );
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }');
  for (const name of ['a', 'b.long', 'c']) writeFileSync(join(root, `${name}.test.ts`), TESTS);

  const vitest = join(projectRoot, 'node_modules/vitest/vitest.mjs');
  spawnSync(process.execPath, [vitest, 'run', '--reporter=json', '--outputFile=report.json'], {
    cwd: root,
  });

  const results = vitestResults(JSON.parse(readFileSync(join(root, 'report.json'), 'utf8')));
  const failed = results.filter(({ status }) => status !== 'passed');
  expect(results).toHaveLength(12);
  expect(failed.map(({ file, title }) => `${basename(file)}: ${title}`).toSorted()).toEqual(
    ['a', 'c'].flatMap((name) =>
      ['blocking process', 'process', 'thread'].map((title) => `${name}.test.ts: ${title}`),
    ),
  );
  expect(failed[0].message).toMatch(/started a process\. .* move it to [ac]\.long\.test\.ts/u);
});
