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
import { LocalCommand } from './local-command.ts';
import { withoutPostgres } from './test-engine.ts';

const PLAYWRIGHT = createRequire(import.meta.url).resolve('@playwright/test/cli');
/** The folder is named, so that `--changed` counts the helpers of the specs that run here as inputs. */
const E2E = join(import.meta.dirname, '../../e2e');

const specOf = (name: string): string => `${name}.spec.ts`;

/** The specs whose subject stays on one machine: parsers, isolates, or the controller's spaces and marks. */
export const OF_ONE_MACHINE = [
  'bad-input',
  'first-script',
  'manual',
  'run-marks',
  'spaces',
  'values',
].map(specOf);

/** Every other quick spec, and so each new one. */
export const ACROSS_MACHINES = readdirSync(join(E2E, 'contract')).filter(
  (name) => /(?<!\.long)\.spec\.ts$/u.test(name) && !OF_ONE_MACHINE.includes(name),
);

/** That worker must act within the watchdog's 100 ms, which the clusters of other tests can prevent. */
const LEFT_OUT = '--grep-invert=and keeps its worker';

/** The body of a test. */
export async function passOnCluster(specs: readonly string[]): Promise<void> {
  test.skip(...withoutPostgres);
  test.setTimeout(600_000);
  const command = await LocalCommand.create();
  try {
    // Two are enough: the controller, and a machine that passes requests on to it.
    await command.start(['--machines=2'], { WORKERS: undefined, WORKERS_MAX: undefined });
    const options = ['--project=contract', '--workers=1', '--reporter=dot', LEFT_OUT];
    const output = `--output=${test.info().outputPath()}`;
    const files = specs.map((name) => `contract/${name}`);
    const run = spawn(process.execPath, [PLAYWRIGHT, 'test', ...options, output, ...files], {
      cwd: E2E,
      env: { ...process.env, STORMGLASS_E2E_CLUSTER: command.url },
      stdio: 'inherit',
    });
    await once(run, 'exit');
    // Playwright also fails if it finds no test.
    expect(run.exitCode, 'The report above names the tests that have failed').toBe(0);
  } finally {
    await command.dispose();
  }
}
