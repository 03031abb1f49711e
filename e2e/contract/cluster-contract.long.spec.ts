/**
 * A single server is a cluster of one machine, so its quick contract holds through the port of `cluster local`
 * too. That port takes turns among the machines.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { LocalCommand } from '../cluster/local-command.ts';
import { withoutPostgres } from '../cluster/test-engine.ts';

const PLAYWRIGHT = createRequire(import.meta.url).resolve('@playwright/test/cli');
const QUICK_SPECS = readdirSync(import.meta.dirname)
  .filter((name) => /(?<!\.long)\.spec\.ts$/u.test(name))
  .map((name) => `contract/${name}`);

/** That worker must act within the watchdog's 100 ms, which the clusters of other tests can prevent. */
const LEFT_OUT = '--grep-invert=and keeps its worker';

test('the quick contract tests pass through the port of cluster local', async () => {
  test.skip(...withoutPostgres);
  test.setTimeout(600_000);
  const command = await LocalCommand.create();
  try {
    // Two are enough: the controller, and a machine that passes requests on to it.
    await command.start(['--machines=2'], { WORKERS: undefined, WORKERS_MAX: undefined });
    const options = ['--project=contract', '--workers=1', '--reporter=dot', LEFT_OUT];
    const output = `--output=${test.info().outputPath()}`;
    const run = spawn(process.execPath, [PLAYWRIGHT, 'test', ...options, output, ...QUICK_SPECS], {
      cwd: join(import.meta.dirname, '..'),
      env: { ...process.env, STORMGLASS_E2E_CLUSTER: command.url },
      stdio: 'inherit',
    });
    await once(run, 'exit');
    // Playwright also fails if it finds no test.
    expect(run.exitCode, 'The report above names the tests that have failed').toBe(0);
  } finally {
    await command.dispose();
  }
});
