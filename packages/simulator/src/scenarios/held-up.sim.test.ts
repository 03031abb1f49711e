// Calls queued behind a call that blocks its worker's thread move elsewhere and take effect once.
// Simulated workers have no watchdog, so the test sends its report.
import { must, valueOf } from '@stormglass/core';
import { type InvocationAnswer, SCHEDULER } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { runSimulation, type SimulationHandle } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, CONTROL_MACHINE, type Scenario } from '../schedule/scenario.ts';
import { flush, merge, work } from '../world/script.ts';

const COUNT = { kind: 'counter', add: 1 } as const;

const calls: Scenario = {
  ...FAULT_FREE_SCENARIO,
  functions: [
    {
      name: 'slow',
      parameters: [],
      *script() {
        yield* work(1_500);
      },
    },
    {
      name: 'count',
      parameters: [],
      *script() {
        yield* merge('n', COUNT);
        yield* work(100);
      },
    },
    {
      name: 'flushes',
      parameters: [],
      *script() {
        yield* merge('n', COUNT);
        yield* flush();
        yield* work(100);
      },
    },
  ],
  dags: ['slow', 'count', 'flushes'].map((name) => ({
    name,
    nodes: [{ id: name, function: name }],
    edges: [],
  })),
};

const call = (
  { cluster }: SimulationHandle,
  dag: string,
  invocation = dag,
): Promise<InvocationAnswer> =>
  cluster.client.invoke({
    invocation,
    target: { dag },
    arguments: new Map(),
    consistency: 'causal',
    trace: true,
  });

/** Starts a slow call and three more, one on the same worker, then reports that worker as blocked. */
async function attemptsBehindSlow(dag: string): Promise<{ attempts: number[]; total: unknown }> {
  let attempts: number[] = [];
  let total: unknown;
  await runSimulation('1', calls, {
    steer: async (handle) => {
      const { cluster, wait } = handle;
      const slow = call(handle, 'slow');
      await wait(1);
      const others = ['a', 'b', 'c'].map((name) => call(handle, dag, name));
      await wait(20);
      cluster.network
        .transportOf('supervisor', cluster.lifetimeOf(CONTROL_MACHINE))
        .send(SCHEDULER, {
          type: 'scheduler.busy',
          worker: 'w1',
          computing: { invocation: 'slow', attempt: 1, node: 'slow', function: 'slow', forMs: 20 },
        });
      attempts = (await Promise.all([...others, slow])).map((answer) => answer.attempts);
      total = valueOf(must(await cluster.client.get('n'), 'all have counted'));
    },
  });
  return { attempts, total };
}

test('[POOL3] a call queued behind a blocking call moves elsewhere, with one effect', async () => {
  const { attempts, total } = await attemptsBehindSlow('count');
  expect(attempts.toSorted((a, b) => a - b)).toEqual([1, 1, 1, 2]);
  expect(attempts.at(-1)).toBe(1);
  expect(total).toBe('3');
});

test('[POOL3] an attempt that has flushed is not moved', async () => {
  expect((await attemptsBehindSlow('flushes')).attempts).toEqual([1, 1, 1, 1]);
});
