/**
 * Draws budgets of the controller that a few runs use up.
 */
import type { Random } from '@stormglass/runtime';
import type { SmallBudgets } from '../schedule/scenario.ts';
import { drawChance, drawOne } from '../world/draws.ts';

export function drawBudgets(random: Random): SmallBudgets | undefined {
  const queue = {
    waitingMax: drawOne(random, [1, 2, 4, 100, 100]),
    charactersMax: Number.MAX_SAFE_INTEGER,
    wokenMax: drawOne(random, [1, 1, 2]),
    heldMax: drawOne(random, [1, 1, 2]),
  };
  const budgets = {
    ...(drawChance(random.fork('has queue'), 0.3) && {
      queue,
      capacity: drawOne(random, [2, 2, 4]),
    }),
    ...(drawChance(random.fork('has history'), 0.25) && {
      historyRuns: drawOne(random.fork('history'), [0, 1, 3]),
    }),
  };
  return Object.keys(budgets).length === 0 ? undefined : budgets;
}
