/**
 * Gives a drawn scenario clients that call one DAG at the same moments, so that their calls are grouped.
 */
import type { ClientStep } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { GROUP_DAG, groupFunctions, MEMBER } from './group-functions.ts';
import type { Feature } from './with-features.ts';

/** So many that each worker gets several calls of a round. */
const CLIENTS = 8;
const ROUNDS = 3;

export const withGroups: Feature = (random, level, scenario) => {
  // The faults of a single server come within half a second, and those of machines within ten.
  const periodMs = drawInteger(random, { min: 10, max: scenario.machines ? 4_000 : 200 });
  const clients = Array.from({ length: CLIENTS }, (_, client) =>
    Array.from({ length: ROUNDS }, (__, round): readonly ClientStep[] => {
      const invocation = `${MEMBER}${client}-${round}`;
      const mark = drawChance(random, 0.15) ? drawOne(random, ['X', 'Y', 'X!', 'Y!']) : '';
      const text = new Map([['text', { value: `${invocation}${mark}` }]]);
      return [
        { do: 'wait', durationMs: periodMs * round, isFromStart: true },
        {
          do: 'invoke',
          invocation,
          dag: GROUP_DAG.name,
          arguments: new Map([['x', text]]),
          level,
          ...(drawChance(random, 0.5) && { idempotencyKey: invocation }),
        },
      ];
    }).flat(),
  );
  return {
    ...scenario,
    functions: [...scenario.functions, ...groupFunctions],
    dags: [...scenario.dags, GROUP_DAG],
    clients: [...scenario.clients, ...clients],
  };
};
