/**
 * Gives a drawn scenario small transactions that contend for three keys and a counter: write skew, blind
 * merges, readers and runs that throw, with `cloud.update` and `cloud.putIfAbsent` among their steps.
 */
import type { ConsistencyLevel, Key } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { ClientStep, Scenario } from '../schedule/scenario.ts';
import { TRANSACTION } from '../schedule/tries.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { CROWD_DAG } from './workload.ts';

/** Only transactions add to this counter, since they also throw after adding. */
const TALLY: Key = 'tally';

/** The first set meets the other clients' plain puts, expiries and replicas. */
const KEY_SETS: readonly (readonly Key[])[] = [
  ['a', 'b', 'c'],
  ['a', 'x'],
  ['x', 'y', 'z'],
];

const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

function drawTransaction(random: Random, keys: readonly Key[], label: string): readonly unknown[] {
  const first = drawInteger(random, { min: 0, max: keys.length - 1 });
  const [x, y] = drawOne(random, [
    [keys[first], keys[(first + 1) % keys.length]],
    [keys[(first + 1) % keys.length], keys[first]],
  ]);
  const write = { value: label, ...(drawChance(random, 0.1) && { ttlMs: 20 }) };
  const plan = drawOne<readonly unknown[]>(random, [
    [{ get: x }, { put: y, ...write }],
    [{ get: x }, { put: y, ...write }],
    [{ get: x }, { add: TALLY }],
    [{ get: TALLY }, { put: x, ...write }],
    [{ add: TALLY }, { put: x, ...write }],
    [{ get: TALLY }, { add: TALLY }, { get: x }],
    [{ add: TALLY }, { update: x, ...write }],
    [{ update: x, ...write }],
    [{ update: x, ...write }, { update: y, value: `${label}.more` }],
    [{ claim: x, ...write }],
    [{ claim: x, ...write }, { remove: y }],
    [{ getAll: [...keys, TALLY] }],
  ]);
  return drawChance(random, 0.1) ? [...plan, { fail: 'Refused', calls: 1 }] : plan;
}

/** The clients begin in bursts, so that their commits cross while the faults last. */
export function withTransactions(seed: string, level: ConsistencyLevel, scenario: Scenario): Scenario {
  const random = seededRandom(`${seed}/transactions`);
  const keys = drawOne(random, KEY_SETS);
  const burstsAtMs =
    scenario.machines === undefined
      ? [110]
      : [0, drawInteger(random, { min: 0, max: 2.2 * scenario.machines.leaseMs })];
  const clients = times(4, (client) =>
    burstsAtMs.flatMap((durationMs, burst): readonly ClientStep[] => [
      { do: 'wait', durationMs, isFromStart: true },
      ...times(6 / burstsAtMs.length, (round): ClientStep => {
        const invocation = `${TRANSACTION}${client}-${burst}${round}`;
        const plan = { value: drawTransaction(random, keys, invocation) };
        return {
          do: 'invoke',
          invocation,
          dag: CROWD_DAG.name,
          arguments: new Map([['n1', new Map([['plan', plan]])]]),
          level,
          idempotencyKey: drawChance(random, 0.3) ? invocation : undefined,
        };
      }),
    ]),
  );
  return { ...scenario, clients: [...scenario.clients, ...clients] };
}
