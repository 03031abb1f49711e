// X6: acknowledged puts and deletes survive crashes. A write is acknowledged once its single owner has
// it on disk. S9c covers a disk that is rolled back.
import { allLevels, valueOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { runSimulation, type SimulationHandle } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { get, put, remove } from '../world/script.ts';
import { playAtEveryLevel } from './play-schedule.ts';

/** Disks take far longer than messages, so an answer that did not wait for one is early. */
const slowDisks: Scenario = {
  ...FAULT_FREE_SCENARIO,
  diskUs: { min: 5_000, max: 10_000 },
  functions: [
    {
      name: 'writeAndDelete',
      parameters: [],
      *script() {
        yield* put('a', 1);
        yield* put('b', 1);
        // A delete removes what it has seen.
        yield* get('c');
        yield* remove('c');
      },
    },
  ],
  dags: [{ name: 'write', nodes: [{ id: 'write', function: 'writeAndDelete' }], edges: [] }],
};

async function crashAll({ cluster, wait }: SimulationHandle): Promise<void> {
  for (const storage of slowDisks.storages) cluster.crashStorage(storage, 1);
  await wait(100);
}

test('X6 what was acknowledged survives a crash of every storage node at the same time', async () => {
  for (const level of allLevels) {
    for (const seed of ['1', '2', '3']) {
      const { history } = await runSimulation(seed, slowDisks, {
        steer: async (handle) => {
          const { client } = handle.cluster;
          await client.put('c', '1');
          await crashAll(handle);
          expect(valueOf((await client.get('c'))!)).toBe('1');
          const { failure } = await client.invoke({
            invocation: 'w',
            target: { dag: 'write' },
            arguments: new Map(),
            consistency: level,
            trace: true,
          });
          expect(failure).toBeUndefined();
          await crashAll(handle);
        },
      });
      const finals = history.flatMap((entry) =>
        entry.kind === 'final' ? [[entry.key, entry.value]] : [],
      );
      expect(finals, level).toEqual([
        ['a', '1'],
        ['b', '1'],
        ['c', undefined],
      ]);
    }
  }
});

test('X6 a deleted key is absent in every cache, and stays so over a crash', async () => {
  await playAtEveryLevel(
    `init k=1
     warm C1:k
     warm C2:k
     w@C1 get k
     w@C1 delete k
     stale@C2 get k
     push k
     r1@C1 get k
     r2@C2 get k
     r3@C3 get k
     crash store(k)
     r4@C4 get k`,
    {},
    (outcome, level) => {
      expect(outcome.saw('stale', 'k'), level).toEqual([1]);
      for (const run of ['r1', 'r2', 'r3', 'r4']) {
        expect(outcome.saw(run, 'k'), level).toEqual([null]);
      }
      expect(outcome.final('k')).toBeUndefined();
      expect(outcome.violations()).toEqual([]);
    },
  );
});
