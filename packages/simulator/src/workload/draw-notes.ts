/**
 * Draws the clients that start runs, and that change the keys of key triggers.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { ClientStep } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';

type Client = readonly ClientStep[];

/** @param bursts the steps that wait until the client is to act */
export const drawStarts = (
  random: Random,
  level: ConsistencyLevel,
  bursts: Client,
): readonly Client[] => [
  bursts.flatMap((wait, burst) => [
    wait,
    ...[0, 1].map((index): ClientStep => ({
      do: 'start',
      name: `starter${burst}-${index}`,
      level,
      runs: drawInteger(random, { min: 1, max: 3 }),
      isAsync: drawChance(random, 0.5),
      fails: drawChance(random, 0.2),
      afterMs: drawChance(random, 0.25) ? drawOne(random, [50, 3_000]) : undefined,
    })),
  ]),
];

export function drawWatches(
  random: Random,
  level: ConsistencyLevel,
  bursts: Client,
): readonly Client[] {
  const name = 'watch';
  let version = 0;
  const touch = (): ClientStep => {
    version += 1;
    const key = drawOne(random, ['hot', 'hot', `once${version}`]);
    const isDelete = key === 'hot' && drawChance(random, 0.2);
    return { do: 'touch', name: `${name}/${key}`, version: isDelete ? null : version };
  };
  // The longest outlasts a change of controller.
  const watch = { do: 'watch', name, level, workMs: drawOne(random, [1, 20, 300, 6_000]) } as const;
  return [[watch, ...bursts.flatMap((wait) => [wait, touch(), touch(), touch()])]];
}
