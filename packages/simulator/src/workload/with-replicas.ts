/**
 * Gives a drawn scenario replicas: clients that promote and recall its keys, and more writes for them.
 */
import type { ConsistencyLevel, Key } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { ClientStep, InvokeStep, Scenario } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { drawTakeOvers } from './draw-faults.ts';
import { COUNTER, keysWrittenBy, plansOf } from './drawn-plan.ts';
import { CROWD_DAG } from './workload.ts';

const STORAGES_MIN = ['s1', 's2', 's3'];
/** Gets conditional puts beside those of functions. */
const TAGGED: Key = 'raced';

const pause = (random: Random, max: number): ClientStep => ({
  do: 'wait',
  durationMs: drawInteger(random, { min: 1, max }),
});

/** Draws from a stream of its own, so the rest of the scenario is that of the seed without replicas. */
export function withReplicas(seed: string, level: ConsistencyLevel, scenario: Scenario): Scenario {
  const random = seededRandom(`${seed}/replicas`);
  const written = scenario.clients.flat().flatMap(plansOf).flatMap(keysWrittenBy);
  const keys = [...new Set([COUNTER, TAGGED, ...written])];
  const storages =
    scenario.storages.length < STORAGES_MIN.length ? STORAGES_MIN : scenario.storages;
  // The faults of machines take seconds, those of a single server a tenth of that.
  const pauseMsMax = scenario.machines === undefined ? 120 : 1_500;
  const invoke = (invocation: string, plan: readonly unknown[]): InvokeStep => ({
    do: 'invoke',
    invocation,
    dag: CROWD_DAG.name,
    arguments: new Map([['n1', new Map([['plan', { value: plan }]])]]),
    level,
    continuesSession: drawChance(random, 0.5),
    idempotencyKey: drawChance(random, 0.5) ? invocation : undefined,
  });
  const operators = keys.map((key) =>
    Array.from({ length: 6 }, (_, round): readonly ClientStep[] => [
      pause(random, round === 0 ? 30 : pauseMsMax),
      {
        do: 'replicate',
        key,
        count: drawChance(random, 0.1) ? null : drawOne(random, [2, 3, 3, 3, 3, 3]),
      },
    ]).flat(),
  );
  const writers = [0, 1, 2].map((client) =>
    Array.from({ length: 8 }, (_, round): readonly ClientStep[] => {
      const name = `like${client}-${round}`;
      const put = { put: drawOne(random, ['a', 'b', TAGGED]), value: name };
      const add = { add: COUNTER };
      const plan = drawOne(random, [
        [add],
        [add],
        [put],
        [add, put],
        [{ get: put.put }, put],
        [{ get: COUNTER }, add],
      ]);
      return [invoke(name, plan), pause(random, pauseMsMax)];
    }).flat(),
  );
  const racer = [1, 2, 3].flatMap((round): readonly ClientStep[] => [
    pause(random, 3 * pauseMsMax),
    {
      do: 'race',
      key: TAGGED,
      values: ['left', 'right'].map((side) => `${side} ${round} of replicas`),
    },
  ]);
  const targets = { workers: scenario.workers.map(({ id }) => id), storages, keys };
  const mayTakeOver = storages !== scenario.storages && drawChance(random, 0.4);
  return {
    ...scenario,
    storages,
    clients: [...scenario.clients, ...operators, ...writers, racer],
    faults: [
      ...scenario.faults,
      ...(mayTakeOver ? drawTakeOvers(random.fork('crashes'), targets) : []),
    ],
  };
}
