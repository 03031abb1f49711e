// Ordinary programs at `serializable` read, poll, stream, pay and send beside transfers.
import { expect, test } from 'vitest';
import { PROMISES } from '../checks/promises.ts';
import { runSchedule } from '../run/run-schedule.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { drawBank } from '../workload/bank-runs.ts';
import { withNeedsOf } from '../workload/with-services.ts';
import { seededRandom } from '../world/seeded-random.ts';

const BANKS = 12;
/** Drawn banks rarely have two such runs at the same time. */
const PAYERS = {
  do: 'bank',
  name: 'payers',
  closesAfterMs: 300,
  runs: Array.from({ length: 4 }, () => ({
    manner: 'pays and cannot write',
    afterMs: 0,
    workMs: 60,
  })),
};

test.each<[string, Partial<Scenario>]>([
  ['one server', { hasServices: true, sharesMachine: true }],
  ['three machines', { machines: { count: 3, leaseMs: 4_000, faults: [], hasServices: true } }],
])(
  '[BANK1] [BANK2] [BANK3] the runs of a bank are strictly serializable on %s',
  async (_, layout) => {
    const allMet = new Set<string>();
    for (const seed of ['1', '2', '3']) {
      const random = seededRandom(`${seed}/banks`);
      const scenario = withNeedsOf({
        ...FAULT_FREE_SCENARIO,
        ...layout,
        storages: ['s1', 's2', 's3', 's4'],
        clients: Array.from({ length: BANKS }, (_unused, at) => [
          { do: 'wait', durationMs: at * 50 },
          at === 0 ? PAYERS : drawBank(random, `bank${at}`),
        ]),
      });
      const { violations, met } = await runSchedule({ seed, scenario }, { isStrict: seed === '1' });
      expect([seed, violations]).toEqual([seed, []]);
      for (const promise of met) allMet.add(promise);
    }
    const promises = Object.entries(PROMISES).filter(([, rule]) => rule.startsWith('BANK'));
    expect(promises.filter(([promise]) => !allMet.has(promise))).toEqual([]);
  },
);
