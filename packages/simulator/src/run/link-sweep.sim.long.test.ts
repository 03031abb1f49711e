// The link's codec in drawn scenarios with all faults.
import { expect, test } from 'vitest';
import { drawScenario } from '../workload/workload.ts';
import { runSchedule } from './run-schedule.ts';

const SCHEDULES = 40;

const encodings = {
  'a new plan': (wire) => wire.plan !== undefined,
  'a known plan': (wire) => wire.type === 'start' && wire.plan === undefined,
  'interned dependencies': (wire) => wire.dependencyNumbers !== undefined,
  'packed writes': (wire) => wire.message?.session?.writes?.growths !== undefined,
  'a part with writes': (wire) => wire.type === 'session-part' && wire.writes !== undefined,
  'a part with reads': (wire) => wire.type === 'session-part' && wire.session.reads.size > 0,
  'a short result': (wire) => wire.type === 'result',
  'a reset': (wire) => wire.type === 'reset',
};

test(`[WIRE5] seeds 1 to ${SCHEDULES} meet every encoding, and crashes, and break no rule`, async () => {
  const unmet = new Map(Object.entries(encodings));
  const onWireFrame = (wire: object) => {
    for (const [name, isMet] of unmet) if (isMet(wire)) unmet.delete(name);
  };
  const broken: string[] = [];
  const faults = new Set<string>();
  for (let seed = 1; seed <= SCHEDULES; seed += 1) {
    const schedule = { seed: `${seed}`, scenario: drawScenario(`${seed}`, 'causal') };
    const { violations, simulation } = await runSchedule(schedule, { onWireFrame });
    broken.push(...violations.map(({ sentence }) => `seed ${seed}: ${sentence}`));
    for (const [fault, count] of simulation?.faults ?? []) if (count > 0) faults.add(fault);
  }
  expect(broken).toEqual([]);
  expect([...unmet.keys()]).toEqual([]);
  expect([...faults]).toEqual(expect.arrayContaining(['worker crash', 'partition']));
});
