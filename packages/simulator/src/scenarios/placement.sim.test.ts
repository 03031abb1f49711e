// X2: utilisation reports reach the placement policy. The simulated supervisor sends none, so the test
// does.
import { SCHEDULER, UTILISATION_PERIOD_MS } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { runSimulation, type SimulationHandle } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, CONTROL_MACHINE, type Scenario } from '../schedule/scenario.ts';
import { work } from '../world/script.ts';

const calls: Scenario = {
  ...FAULT_FREE_SCENARIO,
  functions: [
    {
      name: 'look',
      parameters: ['hot'],
      *script() {
        yield* work(4 * UTILISATION_PERIOD_MS);
      },
    },
  ],
  dags: [{ name: 'look', nodes: [{ id: 'look', function: 'look' }], edges: [] }],
};

const call = ({ cluster }: SimulationHandle, invocation: string): Promise<unknown> =>
  cluster.client.invoke({
    invocation,
    target: { dag: 'look' },
    arguments: new Map([['look', new Map([['hot', { ref: 'hot' }]])]]),
    consistency: 'lww',
    trace: true,
  });

/** The workers chosen for three overlapping calls on a key that w1 caches first. */
async function placesAfterReport(utilisation: number): Promise<readonly string[]> {
  const { history } = await runSimulation('1', calls, {
    steer: async (handle) => {
      const { cluster, wait } = handle;
      const first = call(handle, 'first');
      // Wait until the cache has reported its keys.
      await wait(UTILISATION_PERIOD_MS);
      cluster.network
        .transportOf('supervisor', cluster.lifetimeOf(CONTROL_MACHINE))
        .send(SCHEDULER, {
          type: 'scheduler.utilisation',
          executors: [['w1/e1', utilisation]],
        });
      await wait(1);
      const second = call(handle, 'second');
      await wait(2 * UTILISATION_PERIOD_MS);
      await Promise.all([first, second, call(handle, 'third')]);
    },
  });
  return history.flatMap((entry) => (entry.kind === 'read' ? [entry.worker] : []));
}

test('[SCHED2] a busy executor gets no call by its key, until its report is two periods old (X2)', async () => {
  expect(await placesAfterReport(0.7)).toEqual(['w1', 'w1', 'w1']);
  expect(await placesAfterReport(0.71)).toEqual(['w1', 'w2', 'w1']);
});
