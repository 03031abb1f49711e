/**
 * Draws the faults that are aimed at the steps of a single server: above all at those of its services.
 * A crash shows a wrong order of two saves only if their disks differ in speed.
 */
import type { Random } from '@stormglass/runtime';
import { PROCESS_PAUSE_MS } from '../schedule/definitions.ts';
import type { FaultOf, PlannedFault, ServerMoment } from '../schedule/planned-fault.ts';
import { CONTROL_MACHINE, type Scenario, SERVER_MACHINE } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';

/** The most moments of each kind that a burst of the clients brings. */
const MOMENTS_MAX: Readonly<Record<ServerMoment, number>> = {
  answered: 10,
  saved: 40,
  called: 12,
  committed: 10,
  synced: 30,
  removed: 5,
  overtook: 5,
  cancelled: 1,
  started: 1,
};
/** A save that has overtaken a removal must have the time to be answered. */
const AFTER_US_MAX: Partial<Record<ServerMoment, number>> = {
  removed: 0,
  overtook: 2_000,
  cancelled: 0,
};
/** Longer than the clients play. */
const ALWAYS_MS = 60_000;

function drawCrash(random: Random, id: string, moment: ServerMoment, atMs: number): PlannedFault {
  const isExact = moment === 'removed' || moment === 'overtook';
  const countMax = isExact ? drawOne(random, [1, MOMENTS_MAX[moment]]) : MOMENTS_MAX[moment];
  const count = drawInteger(random, { min: 1, max: countMax });
  const max = AFTER_US_MAX[moment] ?? drawOne(random, [0, 500, 5_000, 40_000]);
  const afterUs = drawInteger(random, { min: 0, max });
  const when = { atMs, aim: { moment, count, afterUs } };
  const restartAfterMs = drawOne(random, [0, 0, 20, 200, 2_500]);
  return { id, kind: 'crash', machine: SERVER_MACHINE, when, restartAfterMs };
}

export const drawSlowDisk = (random: Random, machine: string): PlannedFault => ({
  id: `slow disk of ${machine}`,
  kind: 'slow-disk',
  machine,
  atMs: 0,
  durationMs: ALWAYS_MS,
  extraUs: { min: 2_000, max: drawOne(random, [10_000, 40_000]) },
});

export function drawCrashes(
  random: Random,
  moments: readonly ServerMoment[],
  timesMs: readonly number[],
): readonly PlannedFault[] {
  return timesMs.flatMap((atMs, index) => {
    const id = `aimed crash ${index + 1}`;
    const own = random.fork(id);
    const first = drawCrash(own, id, drawOne(own, moments), atMs);
    return drawChance(own, 0.15)
      ? [first, drawCrash(own, `${id}, again in the start`, 'started', atMs)]
      : [first];
  });
}

/** @param burstsAtMs when the clients of the services act */
export function drawServiceFaults(
  random: Random,
  { storages }: Scenario,
  burstsAtMs: readonly number[],
): readonly PlannedFault[] {
  const timesMs = Array.from(
    { length: drawOne(random, [0, 2, 3, 4, 6, 8]) },
    () => drawOne(random, burstsAtMs) + drawOne(random, [0, 0, 0, 100, 300]),
  );
  const moments = [
    'answered',
    'saved',
    'called',
    'committed',
    'synced',
    'removed',
    'removed',
    'overtook',
  ] as const;
  const disk = drawOne(random, [CONTROL_MACHINE, CONTROL_MACHINE, drawOne(random, storages)]);
  const slow = drawChance(random, 0.6) ? [drawSlowDisk(random, disk)] : [];
  const processPause: PlannedFault = {
    ...{ id: 'standstill', kind: 'pause', machine: CONTROL_MACHINE, durationMs: PROCESS_PAUSE_MS },
    atMs: drawOne(random, burstsAtMs) + drawOne(random, [5, 20, 100]),
    hasWorkers: drawChance(random, 0.6),
  };
  const paused = drawChance(random, 0.2) ? [processPause] : [];
  const cancelled = drawChance(random, 0.5)
    ? [drawCrash(random, 'crash at a cancellation', 'cancelled', 0)]
    : [];
  return [...slow, ...paused, ...cancelled, ...drawCrashes(random, moments, timesMs)];
}

/** In some scenarios the server's clock is set back, or so far ahead that a schedule cannot catch up. */
export function drawClockJump(
  random: Random,
  burstsAtMs: readonly number[],
): FaultOf<'clock-jump'> | undefined {
  if (!drawChance(random, 0.14)) return undefined;
  const atMs = drawOne(random, burstsAtMs) + drawOne(random, [1_000, 3_000]);
  const byMs = drawOne(random, [-3_500, 400_000]);
  return { id: 'clock of the server', kind: 'clock-jump', machine: CONTROL_MACHINE, atMs, byMs };
}
