// `stormglass/testing` is the one build in the repository, since it runs on the user's Node from
// node_modules. After a change to its sources, run this file with `--update`.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'vite';
import { expect, onTestFinished, test } from 'vitest';

const COMMAND = join(import.meta.dirname, '../../../../tools/launch/package/stormglass.mjs');

test('the kit is the build of its sources', async () => {
  const entry = 'packages/functions/src/javascript/testing/test-cloud.ts';
  const { output } = await build({
    root: join(import.meta.dirname, '../../../..'),
    configFile: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      write: false,
      target: 'node20',
      rolldownOptions: {
        treeshake: { moduleSideEffects: false },
        experimental: { attachDebugInfo: 'none' },
        output: { comments: false },
      },
    },
  });
  const head = `// Built from ${entry} of Stormglass. Do not edit it.\n`;
  await expect(head + output[0].code).toMatchFileSnapshot('../../template/kit/testing.mjs');
});

test('the test that init writes passes with nothing installed, also after npm install', () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-kit-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const run = (program, ...args) =>
    execFileSync(program, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
  const tests = (node) => run(node, '--test', '--test-reporter=tap');
  run(process.execPath, COMMAND, 'init');
  expect(tests(process.execPath)).toMatch(/^# pass 2$/mu);
  run('npm', 'install', '--offline', '--no-audit');
  // The Node that ran `npm test`, which may be Node 20.
  expect(tests(process.env['npm_node_execpath'] ?? process.execPath)).toMatch(/^# pass [12]$/mu);
});
