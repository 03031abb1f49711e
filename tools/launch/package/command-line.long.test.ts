// The launcher, as a process.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

test.each([
  [['--prot', '5000'], {}, "Unknown option '--prot'"],
  [[], { npm_config_data_dir: 'd' }, "npm treated '--data-dir'"],
])('npm start refuses %j with %j before it installs anything', (args, env, cause) => {
  const start = join(import.meta.dirname, '../start.mjs');
  const { status, stderr } = spawnSync(process.execPath, [start, ...args], { env });
  expect([status, String(stderr)]).toEqual([2, expect.stringContaining(cause)]);
});

test.each([
  [['backup', 'saved.backup', '--data-dir', 'missing'], 'missing'],
  [['lesson', 'check', 'missing'], 'missing'],
])('in an installed checkout, stormglass %j installs no copy', (args, cause) => {
  const cwd = mkdtempSync(join(tmpdir(), 'stormglass-command-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const command = join(import.meta.dirname, 'stormglass.mjs');
  const env = { ...process.env, XDG_CACHE_HOME: join(cwd, 'cache') };
  const { stdout, stderr } = spawnSync(process.execPath, [command, ...args], { cwd, env });
  expect(`${String(stdout)}${String(stderr)}`).toContain(cause);
  expect(existsSync(join(cwd, 'cache/stormglass'))).toBe(false);
});

const hasBubblewrap = spawnSync('bwrap', ['--dev-bind', '/', '/', 'true']).status === 0;

test.skipIf(!hasBubblewrap)('in a read-only checkout, stormglass uses a copy in the cache', () => {
  const root = join(import.meta.dirname, '../../..');
  // Unlike a file's mode, a read-only mount also stops root.
  const readOnly = ['--dev-bind', '/', '/', '--ro-bind', root, root];
  const command = [process.execPath, join(import.meta.dirname, 'stormglass.mjs'), 'backup', 'b'];
  // The cache is read-only too, so that the command names it instead of installing for a minute.
  const env = { ...process.env, XDG_CACHE_HOME: join(root, '.cache/read-only') };
  const { stderr } = spawnSync('bwrap', [...readOnly, ...command], { cwd: tmpdir(), env });
  expect(String(stderr)).toContain('cannot install itself into');
});
