/**
 * Draws a single server whose work comes through its services. It has the world and the faults of any other
 * scenario, but none of its clients, so that it costs no more.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Scenario } from '../schedule/scenario.ts';
import { drawChance, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { EXACT_CLOCK } from '../world/sim-clock.ts';
import { settleHomesOn, stayHomeDagOn } from './home-keys.ts';
import { withServices } from './with-services.ts';
import { CROWD_DAG, drawScenario } from './workload.ts';

export function drawServerScenario(seed: string, level: ConsistencyLevel): Scenario {
  const drawn = drawScenario(seed, level);
  const workers = drawn.workers.map(({ id }) => id);
  return withServices(seed, level, {
    ...drawn,
    dags: [stayHomeDagOn(workers), CROWD_DAG],
    clients: [settleHomesOn(workers)],
    // The rules of waits and expiries count in true time, and are the stricter the better the clocks are.
    workers: drawChance(seededRandom(`${seed}/exact clocks`), 0.7)
      ? drawn.workers.map((worker) => ({ ...worker, clock: EXACT_CLOCK }))
      : drawn.workers,
    faults: drawn.faults.filter(({ kind }) => kind !== 'clock-jump'),
    // A segment or a started run follows its commit at once, so only a late push leaves its cache behind.
    network: {
      ...drawn.network,
      refreshMs: drawOne(seededRandom(`${seed}/pushes`), [undefined, 100, 500]),
    },
    // Shorter intervals would take most of the turns of so long a run.
    pace: undefined,
    sharesMachine: drawChance(seededRandom(`${seed}/one batch`), 0.75),
  });
}
