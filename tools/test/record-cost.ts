/**
 * Set-up of every test file while `measure-costs.mjs` runs: notes the CPU time that its process has used so
 * far.
 */
import { appendFileSync } from 'node:fs';
import { afterAll, expect } from 'vitest';

const { testPath } = expect.getState();

afterAll(() => {
  const { user, system } = process.cpuUsage();
  const note = { path: testPath, pid: process.pid, usedS: (user + system) / 1e6 };
  appendFileSync(process.env['STORMGLASS_COST_NOTES'] ?? '', `${JSON.stringify(note)}\n`);
});
