/**
 * Draws deploys under waiting runs, and has their functions.
 */
import { isRecord } from '@stormglass/control';
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  DEPLOY_FUNCTIONS,
  deployKeyOf,
  type DeployStep,
  type SeenByLast,
} from '../schedule/deploy-step.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { drawChance, drawOne } from '../world/draws.ts';
import { merge, put, work } from '../world/script.ts';

export const deployFunctions: readonly ScenarioFunction[] = [
  {
    name: DEPLOY_FUNCTIONS.part,
    isOfServices: true,
    parameters: ['call', 'name', 'workMs', 'fails', 'version', 'answer'],
    *script(_call, name, workMs, fails, version, answer = null) {
      yield* work(Number(workMs));
      if (fails === true) throw new Error('Planned.');
      const isLast = version !== undefined;
      yield* merge(deployKeyOf(String(name), isLast ? 'last' : 'first'), {
        kind: 'counter',
        add: 1,
      });
      const seen: SeenByLast = { version: Number(version), answer };
      if (isLast) yield* put(deployKeyOf(String(name), 'seen'), seen);
    },
  },
  {
    name: DEPLOY_FUNCTIONS.alert,
    isOfServices: true,
    parameters: ['name', 'failure'],
    *script(name, failure) {
      const add = Number(isRecord(failure) ? failure['count'] : 0);
      yield* merge(deployKeyOf(String(name), 'told'), { kind: 'counter', add });
    },
  },
];

export function drawDeploy(random: Random, name: string, level: ConsistencyLevel): DeployStep {
  const hasHold = drawChance(random, 0.7);
  // A second failure is reported a minute later, which a sweep has to sit out.
  const failures = drawOne(random, [0, 1, 1, 1, 3]);
  const failing = drawOne(random, [0, 1, 2, 3]);
  return {
    ...{ do: 'deploy', name, level },
    timeoutMs: drawOne(random, [300, 2_000, 8_000]),
    deploysAfterMs: drawOne(random, [0, 60, 150, 400]),
    isRenamed: drawChance(random, 0.6),
    hold: hasHold
      ? { afterMs: drawOne(random, [0, 50, 150]), forMs: drawOne(random, [200, 1_000, 4_000]) }
      : undefined,
    runs: [1, 1, 100, 1].map((workMs, index) => ({
      workMs,
      startsAfterMs: index === 3 ? drawOne(random, [100, 300]) : undefined,
      resumesAfterMs: drawOne(random, [0, 60, 150, 400, 900]),
      fails: (index + failing) % 4 < failures,
    })),
  };
}
