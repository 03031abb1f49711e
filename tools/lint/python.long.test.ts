/** The checks of the Python source. Neither needs an interpreter. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { projectRoot } from '../launch/toolchain.mjs';
import { ruffProblems } from './ruff.ts';

/** Without a PATH, Pyright finds no interpreter, and so judges alike whatever packages a machine has. */
function run(...args: readonly string[]) {
  const options = { cwd: projectRoot, env: { PATH: '' }, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  return { status, printed: stdout + stderr };
}

test('Ruff finds an unused import, and a source that is not formatted', () => {
  expect(ruffProblems('a.py', 'import os\n')).toEqual([expect.stringContaining('a.py:1: F401')]);
  expect(ruffProblems('a.py', "a = 'b'\n")).toEqual([expect.stringContaining('not formatted')]);
});

test('Ruff accepts all Python', () => {
  expect(run('tools/lint/ruff-main.ts')).toEqual({ status: 0, printed: '' });
});

test('Pyright accepts the Python source', { timeout: 180_000 }, () => {
  const project = ['--project', 'tools/lint/pyrightconfig.json'];
  const { status, printed } = run('node_modules/pyright/index.js', ...project);
  expect(printed).toMatch(/^0 errors, 0 warnings/mu);
  expect(status).toBe(0);
});
