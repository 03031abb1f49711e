// A controller stands still, another follows it and dies, and the clients find the first one again.
import { expect, test } from 'vitest';
import { violationsIn } from '../checks/check-workload.ts';
import { runMachines } from '../run/run-machines.ts';
import { deployedDagOf, type DeployStep } from '../schedule/deploy-step.ts';
import type { MachineFault } from '../schedule/machines-plan.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { deployFunctions } from '../workload/deploys.ts';

test('a controller that was followed does not answer the end of a hold that it never had', async () => {
  const step: DeployStep = {
    ...{ do: 'deploy', name: 'deployed', level: 'lww' },
    ...{ timeoutMs: 8_000, deploysAfterMs: 300, isRenamed: false },
    hold: { afterMs: 0, forMs: 200 },
    runs: [{ workMs: 1, startsAfterMs: 300, resumesAfterMs: 0, fails: false }],
  };
  const faults: readonly MachineFault[] = [
    { id: 'pause', host: 'h1', atMs: 0, kind: 'pause', hasWorkers: true, durationMs: 9_000 },
    {
      ...{ id: 'crash', host: 'h2', atMs: 0, kind: 'crash', isSilent: true, restartAfterMs: 0 },
      // The first answer is for the failure trigger, and the second for the hold.
      aim: { moment: 'answered', count: 2, at: 'controller' },
    },
  ];
  const scenario: Scenario = {
    ...FAULT_FREE_SCENARIO,
    functions: deployFunctions,
    dags: [deployedDagOf(step, 1)],
    clients: [[{ do: 'wait', durationMs: 7_000 }, step]],
    machines: { count: 3, leaseMs: 4_000, faults, hasServices: true },
  };
  const { history } = await runMachines('1', scenario, { isStrict: false });
  expect(violationsIn(history, scenario)).toEqual([]);
  expect(
    history.flatMap((entry) =>
      entry.kind === 'requested' && entry.what === 'unhold' ? entry.outcome : [],
    ),
  ).toEqual(['unanswered', 'ok']);
});
