// Installs the toolchain into a temporary project, from the real registry.
import { execFile } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { isOlder, requirePlatform } from './platform.mjs';
import { projectRoot } from './toolchain.mjs';

function newProject(): string {
  const root = mkdtempSync(join(tmpdir(), 'stormglass-toolchain-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  cpSync(import.meta.dirname, join(root, 'tools/launch'), { recursive: true });
  return root;
}

function ensureToolchainIn(cwd: string, before = '', options = '') {
  const program = `${before}; import('./tools/launch/toolchain.mjs').then((it) => it.ensureToolchain(${options}))`;
  return promisify(execFile)(process.execPath, ['-e', program], { cwd });
}

test('another platform is refused in one line, before anything is installed', async () => {
  const root = newProject();
  const refused = ensureToolchainIn(
    root,
    `Object.defineProperty(process, 'arch', { value: 'arm' })`,
  );
  const stderr = expect.stringMatching(/^Stormglass does not run on .*\n$/u);
  await expect(refused).rejects.toMatchObject({ code: 1, stderr });
  expect(readdirSync(root)).toEqual(['tools']);
});

test('an image keeps its own Node, unless that is too old', { timeout: 600_000 }, async () => {
  const root = newProject();
  const options = '{ usesThisNode: true }';
  const old = `Object.defineProperty(process.versions, 'node', { value: '24.9.0' })`;
  const stderr = expect.stringContaining('This is Node 24.9.0');
  await expect(ensureToolchainIn(root, old, options)).rejects.toMatchObject({ code: 1, stderr });
  await ensureToolchainIn(root, '', options);
  expect(realpathSync(join(root, '.toolchain/bin/node'))).toBe(process.execPath);
  expect(readdirSync(join(root, '.toolchain/node_modules'))).not.toContain(
    requirePlatform().nodePackage,
  );
});

test('Node is kept until it is older than the lowest version', { timeout: 600_000 }, async () => {
  const root = newProject();
  const { nodePackage, nodeMin } = requirePlatform();
  // An old toolchain needs no programs that run, and installing one would double the test's time.
  const toolchain = join(root, '.toolchain');
  const manifest = join(toolchain, 'node_modules', nodePackage, 'package.json');
  for (const folder of [dirname(manifest), join(toolchain, 'bin')])
    mkdirSync(folder, { recursive: true });
  for (const program of ['node', 'pnpm']) writeFileSync(join(toolchain, 'bin', program), '');
  cpSync(join(projectRoot, '.toolchain/stamp'), join(toolchain, 'stamp'));
  writeFileSync(manifest, JSON.stringify({ name: nodePackage, version: '24.9.0' }));

  expect((await ensureToolchainIn(root)).stdout).toContain('Node 24.9.0 in .toolchain lacks');
  expect(isOlder(JSON.parse(readFileSync(manifest, 'utf8')).version, nodeMin)).toBe(false);
  expect((await ensureToolchainIn(root)).stdout).toBe('');
});
