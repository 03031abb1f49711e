// `stormglass/testing` is the one build in the repository, since it runs on the user's Node from
// node_modules. It has a server's roles and services: after a change to those, run this file with `--update`.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'vite';
import { expect, onTestFinished, test } from 'vitest';

const ROOT = join(import.meta.dirname, '../../../..');
const COMMAND = join(ROOT, 'tools/launch/package/stormglass.mjs');

test('the kit is the build of its sources', async () => {
  const entry = 'apps/server/src/testing/kit.ts';
  const { output } = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      write: false,
      target: 'node20',
      rolldownOptions: {
        treeshake: { moduleSideEffects: (id) => id.includes('/core-js/') },
        experimental: { attachDebugInfo: 'none' },
        output: { comments: false, codeSplitting: false },
      },
    },
  });
  const head = `// Built from ${entry} of Stormglass. Do not edit it.\n`;
  await expect(head + output[0].code)
    .toMatchFileSnapshot('../../template/kit/testing.mjs')
    .catch(() => {
      // The difference would fill screens.
      throw new Error('The kit is out of date. Run this file with --update.');
    });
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

test.for([
  'apps/cli/kit-tests/folder.test.mjs',
  'examples/order-approval/test/shop.test.mjs',
  'examples/chat-agent/test/chat.test.mjs',
])('%s passes on the Node that ran npm test, which may be Node 20', (file) => {
  const node = process.env['npm_node_execpath'] ?? process.execPath;
  const args = ['--test', '--test-reporter=tap', join(ROOT, file)];
  const { stdout } = spawnSync(node, args, { encoding: 'utf8' });
  expect(stdout).toMatch(/^# pass [1-9]\d*\n# fail 0\n# cancelled 0$/mu);
});
