/**
 * Draws orders that fail, and has their functions.
 */
import { isRecord } from '@stormglass/control';
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  type HandlerMark,
  ORDER_FUNCTION,
  ORDER_HANDLER,
  orderKeyOf,
  type OrderStep,
} from '../schedule/order-step.ts';
import type { RedeliveryStep } from '../schedule/redelivery-step.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { get, merge, put, work } from '../world/script.ts';

const orderPart: ScenarioFunction = {
  name: ORDER_FUNCTION,
  isOfServices: true,
  parameters: ['name', 'part', 'workMs', 'fails'],
  *script(name, part, workMs, fails) {
    yield* merge(orderKeyOf(String(name), String(part)), { kind: 'counter', add: 1 });
    yield* work(Number(workMs));
    if (fails === true) throw new Error('Planned.');
    return part;
  },
};

const giveBack: ScenarioFunction = {
  name: ORDER_HANDLER,
  isOfServices: true,
  parameters: ['arguments', 'results'],
  *script(args, results) {
    const { name, workMs } = isRecord(args) && isRecord(args['take']) ? args['take'] : {};
    const keyOf = (part: string): string => orderKeyOf(String(name), part);
    const mark: HandlerMark = {
      reserved: Number((yield* get(keyOf('reserve'))) ?? 0),
      results: Object.entries(isRecord(results) ? results : {}).flatMap(([node, value]) =>
        value === node ? node : [],
      ),
    };
    yield* work(Number(workMs));
    yield* put(keyOf('saw'), mark);
    yield* merge(keyOf(ORDER_HANDLER), { kind: 'counter', add: 1 });
  },
};

export const failingOrderFunctions = [orderPart, giveBack];

export function drawOrder(random: Random, name: string, level: ConsistencyLevel): OrderStep {
  const manner = drawOne(random, [
    'retried',
    'retried',
    'handled',
    'handled',
    'synchronous',
  ] as const);
  const workMs = drawOne(random, [1, 1, 20, 300]);
  // A cancellation meets the queue, the first segment, its commit or the wait.
  const cancelsAfterMs = drawInteger(random, { min: 0, max: 3 * workMs + 10 });
  return {
    ...{ do: 'order', name, level, manner, workMs },
    cancelsAfterMs: drawChance(random, 0.5) ? cancelsAfterMs : undefined,
    failingRetries: drawOne(random, [0, 0, 1]),
  };
}

export function drawRedelivery(
  random: Random,
  name: string,
  level: ConsistencyLevel,
): RedeliveryStep {
  const workMs = drawOne(random, [1, 20, 300]);
  return {
    ...{ do: 'redelivery', name, level, workMs },
    isAsync: drawChance(random, 0.2),
    failingDeliveries: drawOne(random, [1, 1, 2]),
    hasFailingRetry: drawChance(random, 0.3),
    // The two overlap, or one begins just after the other has committed.
    redeliversAfterMs: drawInteger(random, { min: -workMs - 20, max: workMs + 40 }),
  };
}
