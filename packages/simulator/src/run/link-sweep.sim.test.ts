// The link's codec in drawn scenarios with all faults. They have no sets, so two more clients grow one.
import { expect, inject, test } from 'vitest';
import type { ClientStep, Scenario } from '../schedule/scenario.ts';
import { drawScenario } from '../workload/workload.ts';
import { callId, get, merge } from '../world/script.ts';
import { runSchedule } from './run-schedule.ts';

const SCHEDULES = inject('suite') === 'long' ? 40 : 6;

const enrol = {
  name: 'enrol',
  parameters: [],
  *script() {
    yield* get('members');
    yield* merge('members', { kind: 'set', elements: [JSON.stringify(yield* callId())] });
  },
};

const enrolling = (client: string): readonly ClientStep[] =>
  [1, 2, 3].flatMap((number) => [
    { do: 'wait', durationMs: number === 1 ? 110 : 20 },
    { do: 'invoke', invocation: `${client}${number}`, dag: 'enrol', level: 'causal' },
  ]);

const withSet = (drawn: Scenario): Scenario => ({
  ...drawn,
  functions: [...drawn.functions, enrol],
  dags: [...drawn.dags, { name: 'enrol', nodes: [{ id: 'it', function: 'enrol' }], edges: [] }],
  clients: [...drawn.clients, enrolling('ann'), enrolling('bob')],
});

const isDelta = (wire) => wire.setBases?.values().some((size) => size > 0);
const encodings = {
  'a new plan': (wire) => wire.plan !== undefined,
  'a known plan': (wire) => wire.type === 'start' && wire.plan === undefined,
  'interned dependencies': (wire) => wire.dependencyNumbers !== undefined,
  'a set delta to a worker': (wire) => isDelta(wire) && wire.to !== 'scheduler',
  'a set delta to the server': (wire) => isDelta(wire) && wire.to === 'scheduler',
  'packed writes': (wire) => wire.message?.session?.writes?.growths !== undefined,
  'a part with writes': (wire) => wire.type === 'session-part' && wire.writes !== undefined,
  'a part with reads': (wire) => wire.type === 'session-part' && wire.session.reads.size > 0,
  'a short result': (wire) => wire.type === 'result',
  'a heartbeat': (wire) => wire.type === 'ping',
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
    const schedule = { seed: `${seed}`, scenario: withSet(drawScenario(`${seed}`, 'causal')) };
    const { violations, simulation } = await runSchedule(schedule, { onWireFrame });
    broken.push(...violations.map(({ sentence }) => `seed ${seed}: ${sentence}`));
    for (const [fault, count] of simulation?.faults ?? []) if (count > 0) faults.add(fault);
  }
  expect(broken).toEqual([]);
  expect([...unmet.keys()]).toEqual([]);
  expect([...faults]).toEqual(expect.arrayContaining(['worker crash', 'partition']));
});
