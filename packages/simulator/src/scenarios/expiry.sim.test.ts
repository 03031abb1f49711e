// An expiry deletes its own version and no other, at every level.
import { type ConsistencyLevel, allLevels, isCausal, siblingsOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { violationsIn } from '../checks/check-workload.ts';
import { runSimulation } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type ClientStep, CONTROL_MACHINE } from '../schedule/scenario.ts';
import { perform } from '../workload/drawn-plan.ts';
import { CROWD_DAG } from '../workload/workload.ts';

const expiring = { put: 'k', value: 'expiring', ttlMs: 100 };
const lasting = { put: 'k', value: 'lasting' };

/** Each plan runs at its time. Returns the distinct values of k in storage and the caches at rest. */
async function valuesAtRest(
  level: ConsistencyLevel,
  plans: readonly [number, ...unknown[]][],
  more = {},
) {
  const clients = plans.map(([durationMs, ...value], index): ClientStep[] => [
    { do: 'wait', durationMs },
    {
      do: 'invoke',
      invocation: `i${index}`,
      dag: CROWD_DAG.name,
      arguments: new Map([['n1', new Map([['plan', { value }]])]]),
      level,
    },
  ]);
  const scenario = {
    ...FAULT_FREE_SCENARIO,
    functions: [perform],
    dags: [CROWD_DAG],
    clients,
    ...more,
  };
  const { history } = await runSimulation('1', scenario);
  expect(violationsIn(history, scenario)).toEqual([]);
  const held = history.filter((entry) => entry.kind === 'held');
  expect(held.length).toBeGreaterThan(1);
  const values = held.flatMap(({ capsule }) => (capsule === 'absent' ? [] : siblingsOf(capsule)));
  return [...new Set(values.map(({ value }) => JSON.parse(value!)))];
}

test.each(allLevels)('[STO31] %s: only the version with ttlMs goes', async (level) => {
  const after = (...plans: [number, ...unknown[]][]) => valuesAtRest(level, plans);
  expect(await after([0, lasting], [50, expiring])).toEqual([]);
  expect(await after([0, expiring], [50, lasting])).toEqual(['lasting']);
  // At serializable the put loses its validation, and the next attempt makes it again.
  const late = level === 'serializable' ? 'lasting of i1.2' : 'lasting';
  // Written before the expiry, and committed after it.
  expect(await after([0, expiring], [50, lasting, { workMs: 200 }])).toEqual([late]);
  // Written before the expiring put, which at the LWW levels has replaced it.
  expect(await after([0, lasting, { workMs: 300 }], [50, expiring])).toEqual(
    level === 'serializable' ? ['lasting of i0.2'] : isCausal(level) ? ['lasting'] : [],
  );
});

test('[STO31] a value that is due once its owner’s clock is set ahead goes without a read', async () => {
  const jump = (machine: string, atMs: number) => ({
    id: machine,
    kind: 'clock-jump',
    machine,
    atMs,
    byMs: 3_600_000,
  });
  const faults = [jump('w1', 0), jump('w2', 0), jump(CONTROL_MACHINE, 50)];
  const plans: [number, ...unknown[]][] = [
    [10, expiring],
    [100, { get: 'other' }],
  ];
  expect(await valuesAtRest('causal', plans, { faults, sharesMachine: true })).toEqual([]);
});
