/** A run of `npm run faults -- cluster`, with the round's seed. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { withoutPostgres } from '../cluster/test-engine.ts';
import { withoutNamespaces } from '../cluster/test-network.ts';
import { SEED } from './seed.ts';

const MAIN = join(import.meta.dirname, 'faults/faults-main.ts');

test('accepted work takes effect once while three machines meet a mix of faults', async () => {
  test.skip(...withoutPostgres);
  test.skip(...withoutNamespaces());
  const options = [`--seed=${SEED}`, `--out=${test.info().outputPath('machines.log')}`];
  const run = spawn(process.execPath, [MAIN, 'cluster', ...options], { stdio: 'inherit' });
  await once(run, 'exit');
  expect(run.exitCode, 'The lines above name the faults and the violations').toBe(0);
});
