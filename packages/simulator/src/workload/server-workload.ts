/**
 * Draws a single server whose work comes through its services. It has the world and the faults of any other
 * scenario, but none of its clients, so that it costs no more.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { type ClientStep, type Scenario, SERVER_MACHINE } from '../schedule/scenario.ts';
import { drawChance, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { EXACT_CLOCK } from '../world/sim-clock.ts';
import { drawWaitingRun } from './draw-waiting-runs.ts';
import { settleHomesOn, stayHomeDagOn } from './home-keys.ts';
import { withCheckpoints } from './with-checkpoints.ts';
import { withNeedsOf, withServices } from './with-services.ts';
import { CROWD_DAG, drawScenario } from './workload.ts';

const CHECKPOINTS_SHARE = 0.12;
const LULL_SHARE = 0.02;
const LULL_MS = 11 * 60_000;

export function drawServerScenario(seed: string, level: ConsistencyLevel): Scenario {
  const drawn = drawScenario(seed, level);
  const workers = drawn.workers.map(({ id }) => id);
  const world: Scenario = {
    ...drawn,
    dags: [stayHomeDagOn(workers), CROWD_DAG],
    clients: [settleHomesOn(workers)],
    // The rules of waits and expiries count in true time, and are the stricter the better the clocks are.
    workers: drawChance(seededRandom(`${seed}/exact clocks`), 0.7)
      ? drawn.workers.map((worker) => ({ ...worker, clock: EXACT_CLOCK }))
      : drawn.workers,
    faults: drawn.faults.filter(({ kind }) => kind !== 'clock-jump'),
    // A segment or a started run follows its commit immediately, so only a late push leaves its cache behind.
    network: {
      ...drawn.network,
      refreshMs: drawOne(seededRandom(`${seed}/pushes`), [undefined, 100, 500]),
    },
    // Shorter intervals would take most of the turns of so long a run.
    pace: undefined,
    sharesMachine: drawChance(seededRandom(`${seed}/one batch`), 0.75),
  };
  const checkpoints = seededRandom(`${seed}/${level}/checkpoints`);
  if (drawChance(checkpoints, CHECKPOINTS_SHARE)) return withCheckpoints(checkpoints, level, world);
  const lull = seededRandom(`${seed}/${level}/lull`);
  return drawChance(lull, LULL_SHARE)
    ? withLull(lull, level, world)
    : withServices(seed, level, world);
}

/** Runs stay suspended until the controller has swept the unused definitions, and over a restart. */
function withLull(random: Random, level: ConsistencyLevel, scenario: Scenario): Scenario {
  const clients = [true, false].map((isDeleted, index): readonly ClientStep[] => [
    { do: 'wait', durationMs: 1_000 },
    {
      ...drawWaitingRun(random, { name: `waiting${index}`, level }, false),
      ...{ isDeleted, timeoutsMs: [null, null], requests: [] },
      ...{ untilInMs: undefined, failsBehind: undefined, againAfterMs: undefined },
    },
    { do: 'wait', durationMs: LULL_MS + 1_000, isFromStart: true },
  ]);
  const crash = {
    kind: 'crash',
    machine: SERVER_MACHINE,
    when: { atMs: LULL_MS },
    restartAfterMs: 0,
  } as const;
  return withNeedsOf({
    ...scenario,
    clients: [...scenario.clients, ...clients],
    faults: [...scenario.faults, { id: 'crash after the lull', ...crash }],
    hasServices: true,
  });
}
