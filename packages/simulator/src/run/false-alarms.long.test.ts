// Seeds of the sweep with replicas in which the simulator, not the product, was once wrong.
import { expect, test } from 'vitest';
import { drawSweptScenario } from '../workload/machines-workload.ts';
import { violationsOf } from './run-schedule.ts';

test.each([
  ['a node takes over during a start, with a value that is due', 'multi-key-causal', '201'],
  ['the last answer to a client ends a long chain of promises', 'lww', '322'],
  ['nothing else happens during a start', 'lww', '5688'],
  ['an ended machine gets a copy of a put after a compaction', 'multi-key-causal', '4487'],
  ['a get is answered during a compaction', 'multi-key-causal', '4511'],
  ['the workers of an ended machine run on after a compaction', 'lww', '18751'],
  ['a third try gets the 503 of the first, and the second commits', 'causal', '19255'],
] as const)('no false alarm when %s', async (_, level, seed) => {
  const schedule = { seed, scenario: drawSweptScenario(seed, level, undefined, true) };
  expect(await violationsOf(schedule, { isStrict: false, keepsEvents: false })).toEqual([]);
});
