// Merges of one key queue to keep its clock small. That must cost no call more than a moment.
import { must, versionOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { runSimulation, type SimulationHandle } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { merge } from '../world/script.ts';

const counting: Scenario = {
  ...FAULT_FREE_SCENARIO,
  workers: FAULT_FREE_SCENARIO.workers.slice(0, 1),
  functions: [
    {
      name: 'count',
      parameters: [],
      *script() {
        yield* merge('likes', { kind: 'counter', add: 1 });
      },
    },
  ],
  dags: [{ name: 'count', nodes: [{ id: 'count', function: 'count' }], edges: [] }],
  sharesMachine: true,
};

interface Call {
  readonly invocation: string;
  readonly afterMs: number;
  readonly startedWith?: readonly string[];
}

/** Sends each call at its time, whether or not the earlier ones are answered. All must succeed. */
async function play(diskMs: number, calls: readonly Call[]) {
  let slowestMs = 0;
  let writers = 0;
  const steer = async ({ cluster, queue, wait }: SimulationHandle): Promise<void> => {
    const send = async ({ afterMs, ...call }: Call): Promise<void> => {
      await wait(afterMs);
      const sentUs = queue.nowUs;
      const answer = await cluster.client.invoke({
        ...call,
        target: { dag: 'count' },
        arguments: new Map(),
        consistency: 'causal',
        trace: false,
      });
      expect([answer.failure, answer.attempts]).toEqual([undefined, 1]);
      slowestMs = Math.max(slowestMs, (queue.nowUs - sentUs) / 1_000);
    };
    await send({ invocation: 'warm-up', afterMs: 0 });
    slowestMs = 0;
    await Promise.all(calls.map(send));
    writers = versionOf(must(await cluster.client.get('likes'), 'it was counted')).size;
  };
  const diskUs = { min: diskMs * 1_000, max: diskMs * 1_000 };
  await runSimulation('1', { ...counting, diskUs }, { steer, isStrict: false, keepsEvents: false });
  return { slowestMs, writers };
}

const callsOf = (count: number, gapMs: number): readonly Call[] =>
  Array.from({ length: count }, (_, index) => ({ invocation: `${index}`, afterMs: index * gapMs }));

test('[CACHE49] a counter keeps up with 200 calls a second while a save takes 100 ms', async () => {
  const { slowestMs } = await play(100, callsOf(400, 5));
  // A commit waits for the save in progress, and then for its own.
  expect(slowestMs).toBeLessThan(300);
});

test('[CACHE49] a burst on a fast disk leaves few writers in the clock of a counter', async () => {
  const { writers } = await play(2, callsOf(64, 0));
  expect(writers).toBeLessThanOrEqual(13);
});

test.each([
  [1, 2, 10],
  [1, 8, 10],
  [2, 8, 70],
  [5, 8, 70],
])(
  '[CACHE49] %i groups of %i runs that commit only together count within %i ms',
  async (groups, size, limitMs) => {
    const calls = callsOf(groups * size, 0);
    const groupOf = (index: number): readonly string[] =>
      calls.filter((_, other) => other % groups === index % groups).map((call) => call.invocation);
    const together = calls.map((call, index) => ({ ...call, startedWith: groupOf(index) }));
    expect((await play(1, together)).slowestMs).toBeLessThan(limitMs);
  },
);
