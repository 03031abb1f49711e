/**
 * Gives a single server runs with read-only segments, and the faults that come between such a segment's
 * answer and the save of its checkpoint. No other client of the services expects a full disk.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  CHECKPOINT_FUNCTIONS,
  checkpointKeyOf,
  checkpointsDagOf,
  type CheckpointsStep,
  type Trail,
} from '../schedule/checkpoints-step.ts';
import type { PlannedFault } from '../schedule/planned-fault.ts';
import {
  type ClientStep,
  CONTROL_MACHINE,
  type Scenario,
  type ScenarioFunction,
} from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { flush, get, merge, nowUs, put, start, work } from '../world/script.ts';
import { mayFlush } from './draw-notes.ts';
import { drawCrashes, drawSlowDisk } from './draw-server-faults.ts';

const STARTS_AT_MS = 200;
/** Long enough for the started run to end, and for the history to forget it. */
const STARTER_WORK_MS = 3_000;

const trailOf = (value: unknown): Trail => JSON.parse(JSON.stringify(value));

export const checkpointFunctions: readonly ScenarioFunction[] = [
  {
    name: CHECKPOINT_FUNCTIONS.node,
    parameters: ['call', 'writes', 'workMs', 'trail'],
    *script(_call, writes, workMs, before) {
      const { name, timesUs } = trailOf(before);
      const key = checkpointKeyOf(name, timesUs.length);
      const atUs = yield* nowUs();
      const found = yield* get(key);
      yield* work(Number(workMs));
      // A try that follows a committed one is read-only, and must still not count.
      if (writes === true && typeof found !== 'number') yield* put(key, atUs);
      return { name, timesUs: [...timesUs, atUs] };
    },
  },
  {
    name: CHECKPOINT_FUNCTIONS.end,
    parameters: ['trail'],
    *script(trail) {
      const { name } = trailOf(trail);
      yield* put(checkpointKeyOf(name, 'trail'), trail);
      yield* merge(checkpointKeyOf(name, 'ends'), { kind: 'counter', add: 1 });
    },
  },
  {
    name: CHECKPOINT_FUNCTIONS.start,
    parameters: ['trail', 'flushes'],
    *script(trail, flushes) {
      yield* start(trailOf(trail).name, { trail });
      if (flushes !== true) return;
      yield* flush();
      yield* work(STARTER_WORK_MS);
    },
  },
];

/** @param isSteered whether it may meet a hold or a cancellation */
function drawStep(
  random: Random,
  { name, level }: Pick<CheckpointsStep, 'name' | 'level'>,
  isSteered: boolean,
): CheckpointsStep {
  const afterMs = (): number => drawInteger(random, { min: 0, max: 400 });
  const flushing = mayFlush(level) ? 'flush' : 'function';
  const ways = ['request', 'request with key', 'function', flushing, 'schedule'] as const;
  return {
    ...{ do: 'checkpoints', name, level },
    startedBy: drawOne(random, isSteered ? ways : [...ways, flushing, flushing]),
    nodes: Array.from({ length: drawInteger(random, { min: 2, max: 5 }) }, () => ({
      writes: drawChance(random, 0.3),
      workMs: drawOne(random, [1, 1, 20, 100]),
      waitMs: drawOne(random, [0, 0, 60, 300]),
    })),
    hold:
      isSteered && drawChance(random, 0.4)
        ? { afterMs: afterMs(), forMs: drawOne(random, [100, 1_500]) }
        : undefined,
    cancelsAfterMs: isSteered && drawChance(random, 0.3) ? afterMs() : undefined,
  };
}

function drawFaults(random: Random, { storages }: Scenario): readonly PlannedFault[] {
  const atMs = (): number => STARTS_AT_MS + drawInteger(random, { min: 0, max: 600 });
  const full = {
    kind: 'full-disk',
    atMs: atMs(),
    durationMs: drawOne(random, [200, 1_500]),
  } as const;
  const disks = drawOne(random, [[], [CONTROL_MACHINE], [CONTROL_MACHINE, ...storages]]);
  const timesMs = Array.from({ length: drawOne(random, [0, 1, 2, 4]) }, atMs);
  return [
    ...disks.map((machine) => ({ ...full, id: `full disk of ${machine}`, machine })),
    ...(drawChance(random, 0.6) ? [drawSlowDisk(random, CONTROL_MACHINE)] : []),
    ...drawCrashes(random, ['committed', 'committed', 'saved', 'called', 'synced'], timesMs),
    // A run whose block the history has lost to a full disk keeps its record until the next start.
    ...(disks.length > 0 || drawChance(random, 0.5) ? [lateCrash] : []),
  ];
}

/** The started runs have ended by then, and the starters that flush have not. */
const lateCrash: PlannedFault = {
  ...{ id: 'late crash', kind: 'crash', machine: CONTROL_MACHINE, restartAfterMs: 0 },
  when: { atMs: STARTER_WORK_MS },
};

export function withCheckpoints(
  random: Random,
  level: ConsistencyLevel,
  scenario: Scenario,
): Scenario {
  // A run that is cancelled before it begins has no record, so only the history knows it for a repeat.
  const forgetsRuns = drawChance(random, 0.35);
  const steps = ['steps0', 'steps1', 'steps2'].map((name) =>
    drawStep(random.fork(name), { name, level }, !forgetsRuns),
  );
  const clients = steps.map((step): readonly ClientStep[] => [
    { do: 'wait', durationMs: STARTS_AT_MS, isFromStart: true },
    step,
    // No fault begins after the last client has ended.
    { do: 'wait', durationMs: STARTER_WORK_MS + 1, isFromStart: true },
  ]);
  return {
    ...scenario,
    functions: [...scenario.functions, ...checkpointFunctions],
    dags: [...scenario.dags, ...steps.map(checkpointsDagOf)],
    clients: [...scenario.clients, ...clients],
    faults: [...scenario.faults, ...drawFaults(random.fork('faults'), scenario)],
    ...(forgetsRuns && { budgets: { historyRuns: 0 } }),
    hasServices: true,
  };
}
