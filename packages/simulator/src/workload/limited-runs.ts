/**
 * Draws runs that meet limits, and has their function.
 */
import type { ConsistencyLevel, RunLimit } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { LIMITED_FUNCTION, LIMITED_KEY, type LimitedStep } from '../schedule/limited-step.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { drawChance, drawOne } from '../world/draws.ts';
import { work } from '../world/script.ts';

export const takeTurn: ScenarioFunction = {
  name: LIMITED_FUNCTION,
  isOfServices: true,
  parameters: ['name', 'workMs', 'key'],
  *script(_name, workMs) {
    yield* work(Number(workMs));
  },
};

const MANNERS = ['accepted', 'accepted', 'accepted', 'cancelled', 'synchronous'] as const;
const LONG_WAIT_MS = 6_000;

export function drawLimited(random: Random, name: string, level: ConsistencyLevel): LimitedStep {
  // The longest outlasts a change of controller.
  const waitMs = drawOne(random, [undefined, 100, 1_000, LONG_WAIT_MS]);
  const whileSuspended = waitMs !== undefined && drawChance(random, 0.7);
  const concurrent = drawOne(random, [1, 1, 1, 2]);
  const more: readonly RunLimit[][] = [[], [], [{ concurrent: 2 }], [{ runs: 2, perMs: 500 }]];
  const limits = [{ key: LIMITED_KEY, concurrent, whileSuspended }, ...drawOne(random, more)];
  const runs = Array.from({ length: waitMs === LONG_WAIT_MS ? 3 : 6 }, () => ({
    key: drawOne(random, ['ann', 'ann', 'ann', 'bob']),
    workMs: drawOne(random, [1, 20, 300]),
    afterMs: drawOne(random, [0, 0, 10, 200]),
    manner: drawOne(random, MANNERS),
  }));
  return { do: 'limited', name, level, limits, waitMs, runs };
}
