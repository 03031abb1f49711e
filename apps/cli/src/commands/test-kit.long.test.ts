// `stormglass/testing`, freshly built from this checkout's sources.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { BUILT_KIT, ensureKitBuilt } from '../../../../tools/launch/workspace.mjs';

const ROOT = join(import.meta.dirname, '../../../..');
const COMMAND = join(ROOT, 'tools/launch/package/stormglass.mjs');

beforeAll(ensureKitBuilt);

test('the built kit has the licence notices of the libraries in it', () => {
  const notices = readFileSync(join(ROOT, BUILT_KIT), 'utf8').split('\n// ===== ').slice(1);
  const named = notices
    .filter((notice) => /copyright/iu.test(notice))
    .map((notice) => notice.split(' ')[0]);
  expect(named).toEqual(expect.arrayContaining(['acorn', 'core-js', 'sucrase', 'zod']));
});

test.for(['testing.mjs', 'testing-sync.mjs'])(
  'the loader %s has every export of the built kit',
  (loader) => {
    const exportsOf = (file) =>
      execFileSync(
        process.execPath,
        [
          '-e',
          'import(process.argv[1]).then((kit) => console.log(Object.keys(kit)))',
          join(ROOT, file),
        ],
        { encoding: 'utf8' },
      );
    expect(exportsOf(`apps/cli/template/kit/${loader}`)).toBe(exportsOf(BUILT_KIT));
  },
);

test('a CommonJS test can require the kit', () => {
  const args = ['-p', 'typeof require("stormglass/testing").testCloud'];
  expect(execFileSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' })).toBe('function\n');
});

test('the test that init writes passes with nothing installed, even after npm install', () => {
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

test.each([
  [[], 'cloud.putIfAbsent', 'node --test'],
  [['--python'], 'cloud.put_if_absent', 'python3 -m unittest'],
])(
  'new %j writes notes for coding assistants in the language of the project',
  (flags, ...names) => {
    const folder = mkdtempSync(join(tmpdir(), 'stormglass-kit-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    execFileSync(process.execPath, [COMMAND, 'new', folder, ...flags], { stdio: 'pipe' });
    const notes = readFileSync(join(folder, 'AGENTS.md'), 'utf8');
    expect([names.filter((name) => !notes.includes(name)), notes.includes('$')]).toEqual([
      [],
      false,
    ]);
  },
);

test.for([
  'apps/cli/kit-tests/folder.test.mjs',
  'apps/cli/kit-tests/requests.test.mjs',
  'examples/order-approval/test/shop.test.mjs',
  'examples/chat-agent/test/chat.test.mjs',
  'examples/quiz/test/quiz.test.mjs',
])('%s passes on the Node that ran npm test, which may be Node 20', (file) => {
  const node = process.env['npm_node_execpath'] ?? process.execPath;
  const args = ['--test', '--test-reporter=tap', join(ROOT, file)];
  const { stdout } = spawnSync(node, args, { encoding: 'utf8' });
  expect(stdout).toMatch(/^# pass [1-9]\d*\n# fail 0\n# cancelled 0$/mu);
});
