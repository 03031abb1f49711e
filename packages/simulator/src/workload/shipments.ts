/**
 * Draws shipments that are cancelled, and has their functions.
 */
import { isRecord } from '@stormglass/control';
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import {
  SHIP_FUNCTIONS,
  shipKeyOf,
  type ShipStep,
  type HandlerReport,
} from '../schedule/ship-step.ts';
import { bookUnlessBooked } from '../world/carrier.ts';
import { drawChance, drawOne } from '../world/draws.ts';
import { merge, put, work } from '../world/script.ts';

const fieldsOf = (value: unknown) => (isRecord(value) ? value : {});

export const shipFunctions: readonly ScenarioFunction[] = [
  {
    name: SHIP_FUNCTIONS.pack,
    isOfServices: true,
    parameters: ['workMs', 'fails'],
    *script(workMs, fails) {
      yield* work(Number(workMs));
      if (fails === true) throw new Error('Planned.');
    },
  },
  {
    name: SHIP_FUNCTIONS.book,
    isOfServices: true,
    parameters: ['name', 'workMs'],
    *script(name, workMs) {
      yield* bookUnlessBooked(String(name));
      yield* work(Number(workMs));
      yield* merge(shipKeyOf(String(name), 'booked'), { kind: 'counter', add: 1 });
      return name;
    },
  },
  {
    name: SHIP_FUNCTIONS.undo,
    isOfServices: true,
    parameters: ['arguments', 'results', 'requests'],
    *script(args, results, requests) {
      const name = String(fieldsOf(fieldsOf(args)['book'])['name']);
      const sent = (Array.isArray(requests) ? requests : []).map(fieldsOf);
      const report: HandlerReport = {
        isCommitted: fieldsOf(results)['book'] === name,
        requests: sent.reduce((sum, { count }) => sum + Number(count), 0),
        hasResult: sent.some(({ result }) => result === name),
      };
      yield* put(shipKeyOf(name, 'told'), report);
      yield* merge(shipKeyOf(name, 'handled'), { kind: 'counter', add: 1 });
    },
  },
];

export const drawShipments = (random: Random, name: string, level: ConsistencyLevel): ShipStep => ({
  ...{ do: 'ship', name, level },
  isShielded: drawChance(random, 0.6),
  hasCheckpoint: drawChance(random, 0.7),
  concurrent: drawOne(random, [undefined, undefined, 2]),
  cancelsAfterMs: drawOne(random, [0, 30, 100, 200, 400]),
  runs: [1, 40, 250].map((workMs) => ({ workMs, fails: drawChance(random, 0.3) })),
});
