// The refusals of the launcher, as a process.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test.each([
  [['--prot', '5000'], {}, "Unknown option '--prot'"],
  [[], { npm_config_data_dir: 'd' }, "npm took '--data-dir'"],
])('npm start refuses %j with %j before it installs anything', (args, env, cause) => {
  const start = join(import.meta.dirname, '../start.mjs');
  const { status, stderr } = spawnSync(process.execPath, [start, ...args], { env });
  expect([status, String(stderr)]).toEqual([2, expect.stringContaining(cause)]);
});
