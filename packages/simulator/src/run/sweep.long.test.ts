// A sweep of `npm run simulate`, on fixed seeds, or on new ones in the soak. An alarm prints its replay
// command.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, inject, test } from 'vitest';

const MAIN = join(import.meta.dirname, '../../../../tools/simulate/simulate-main.ts');
/** Neighbouring seeds of the suite get different schedules. */
const SEEDS_APART = 100_000;
/** A count ends each level, so that a slow and a quick machine play the same schedules. */
const FIXED_SCHEDULES = process.env['STORMGLASS_ALL'] === 'no' ? 6 : 16;
const SCHEDULES_A_LEVEL = inject('suite') === 'soak' ? 40 : FIXED_SCHEDULES;
/** With `--minutes` each level gets seeds of its own. These never run out before the test's time does. */
const TIMED = ['--minutes', '600'];

test('the swept seeds break no rule', { timeout: 600_000 }, async ({ signal }) => {
  const seed = Math.abs(inject('seed')) * SEEDS_APART;
  const options = [...TIMED, `--schedules=${SCHEDULES_A_LEVEL}`, '--threads=1', `--seed=${seed}`];
  const sweep = spawn(process.execPath, [MAIN, ...options], { signal });
  const [output, errors, [status]] = await Promise.all([
    text(sweep.stdout),
    text(sweep.stderr),
    once(sweep, 'close'),
  ]);
  expect(output, output).toMatch(/^[1-9]\d* schedules from seed \d+ on; 0 broke a rule$/mu);
  expect({ status, errors }).toMatchObject({ status: 0 });
});
