// A webhook's redelivery races the retries of its failed runs on three machines, even while one dies.
import { expect, test } from 'vitest';
import { checkRedeliveries } from '../checks/check-redeliveries.ts';
import { violationsIn } from '../checks/check-workload.ts';
import { runMachines } from '../run/run-machines.ts';
import type { MachineFault } from '../schedule/machines-plan.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { drawRedelivery } from '../workload/failing-orders.ts';
import { withNeedsOf } from '../workload/with-services.ts';
import { drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';

const EVENTS = 12;

test.each([
  ['without a fault', 2, false],
  ['while a machine is killed', 8, true],
])('[SVC20] each event ships once %s', async (_, seeds, hasCrash) => {
  const met = new Set<string>();
  for (let seed = 1; seed <= seeds; seed += 1) {
    const random = seededRandom(`${seed}/redeliveries`);
    const crash: MachineFault = {
      ...{ id: 'crash', kind: 'crash', isSilent: false, restartAfterMs: 1_000 },
      host: drawOne(random, ['h1', 'h1', 'h2', 'h3']),
      atMs: drawInteger(random, { min: 50, max: 1_000 }),
    };
    const scenario: Scenario = withNeedsOf({
      ...FAULT_FREE_SCENARIO,
      storages: ['s1', 's2', 's3', 's4', 's5', 's6'],
      clients: Array.from({ length: EVENTS }, (_unused, at) => [
        { do: 'wait', durationMs: at * 50 },
        drawRedelivery(random, `event${at}`, 'lww'),
      ]),
      machines: { count: 3, leaseMs: 4_000, faults: hasCrash ? [crash] : [], hasServices: true },
    });
    const { history, faults } = await runMachines(String(seed), scenario, { isStrict: seed === 1 });
    expect([seed, violationsIn(history, scenario)]).toEqual([seed, []]);
    expect(faults.get('machine crash') ?? 0).toBe(Number(hasCrash));
    checkRedeliveries(history, scenario, (promise, isMet) => void (isMet && met.add(promise)));
  }
  expect([...met].toSorted()).toEqual([
    'a redelivery gets the answer of a retry',
    'a retry finds its run superseded',
  ]);
});
