import { expect, test } from 'vitest';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { withNeedsOf } from '../workload/with-services.ts';
import { runMachines } from './run-machines.ts';

test('[CAP4] the look before a repeated request shows the run that its first request has started', async () => {
  const step = {
    ...{ do: 'limited', name: 'limited0', level: 'serializable', waitMs: 0 },
    limits: [{ key: 'first.key', concurrent: 1, whileSuspended: false }],
    runs: [{ key: 'ann', manner: 'keyed', workMs: 300, afterMs: 0, fails: false }],
  };
  const scenario = withNeedsOf({
    ...FAULT_FREE_SCENARIO,
    clients: [[step]],
    machines: { count: 2, leaseMs: 4_000, faults: [], hasServices: true },
  });
  const { history } = await runMachines('1', scenario, { isStrict: false });
  const looks = history.filter(({ kind, before }) => kind === 'held-runs' && before !== undefined);
  expect(looks.map(({ runs }) => runs.map(({ name }) => name))).toEqual([[], ['limited0/0']]);
});
