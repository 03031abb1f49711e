/**
 * Gives a drawn scenario small transactions that contend for three keys and a counter: write skew, blind
 * merges, readers and runs that throw, with `cloud.update` and `cloud.putIfAbsent` among their steps.
 */
import type { ConsistencyLevel, Key } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { PlannedFault } from '../schedule/planned-fault.ts';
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
  ['x', 'a'],
  ['x', 'y', 'z'],
];

const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

/** Most transactions of a scenario are of one mix, since each fault of a commit needs a certain pair. */
const MIXES = ['skews', 'merges', 'all', 'all'] as const;
type Mix = (typeof MIXES)[number];

/** Runs in which one reads what another writes as often as not. */
const MIRRORED = { keys: ['x', 'y'], mix: 'skews' } as const;

function drawTransaction(
  random: Random,
  { keys, mix }: { readonly keys: readonly Key[]; readonly mix: Mix },
  label: string,
): readonly unknown[] {
  const first = drawInteger(random, { min: 0, max: keys.length - 1 });
  const [x, y] = drawOne(random, [
    [keys[first], keys[(first + 1) % keys.length]],
    [keys[(first + 1) % keys.length], keys[first]],
  ]);
  const write = { value: label, ...(drawChance(random, 0.1) && { ttlMs: 20 }) };
  const [put, add] = [{ put: y, ...write }, { add: TALLY }];
  const plans: Readonly<Record<Mix, readonly (readonly unknown[])[]>> = {
    skews: [[{ get: x }, put]],
    merges: [
      [{ get: keys.at(-1) }, add],
      [{ get: TALLY }, add, { ...put, put: keys.at(-1) }],
    ],
    all: [
      [{ get: x }, put],
      [{ get: x }, add],
      [{ get: TALLY }, put],
      [add, put],
      [{ get: TALLY }, add, { get: x }],
      [add, { update: x, ...write }],
      [{ update: x, ...write }],
      [
        { update: x, ...write },
        { update: y, value: `${label}.more` },
      ],
      [{ claim: x, ...write }],
      [{ claim: x, ...write }, { remove: y }],
      [{ getAll: [...keys, TALLY] }],
    ],
  };
  const plan = drawOne(random, plans[drawChance(random, 0.8) ? mix : 'all']);
  return drawChance(random, 0.1) ? [...plan, { fail: 'Refused', calls: 1 }] : plan;
}

/** The clients begin each round together, so that their commits cross while the faults last. */
export function withTransactions(
  seed: string,
  level: ConsistencyLevel,
  scenario: Scenario,
): Scenario {
  const random = seededRandom(`${seed}/transactions`);
  const { machines, faults } = scenario;
  // Links keep their order, so a commit needs a third node to overtake another's prepare.
  const storages = [...new Set([...scenario.storages, 's3'])];
  const laterMs = drawInteger(random, { min: 200, max: 2.2 * (machines?.leaseMs ?? 100) });
  const roundsAtMs = times(6, (round) =>
    machines === undefined ? 110 + 70 * round : 70 * (round % 3) + (round < 3 ? 0 : laterMs),
  );
  const hasCrashes = machines === undefined && drawChance(random, 0.4);
  const drawn = { keys: drawOne(random, KEY_SETS), mix: drawOne(random, MIXES) };
  const style = hasCrashes && drawChance(random, 0.6) ? MIRRORED : drawn;
  // Runs that conflict would all wait for locks at a crashed node, so with crashes the clients take turns.
  const turnMs = hasCrashes ? 23 : 0;
  const clients = times(3, (client) =>
    roundsAtMs.flatMap((atMs, round): readonly ClientStep[] => {
      const invocation = `${TRANSACTION}${client}-${round}`;
      const plan = { value: drawTransaction(random, style, invocation) };
      return [
        { do: 'wait', durationMs: atMs + turnMs * client, isFromStart: true },
        {
          do: 'invoke',
          invocation,
          dag: CROWD_DAG.name,
          arguments: new Map([['n1', new Map([['plan', plan]])]]),
          level,
          idempotencyKey: drawChance(random, 0.3) ? invocation : undefined,
        },
      ];
    }),
  );
  // Some crashes meet a commit between its prepare and its merge, and last into the next round.
  const takeOvers = (hasCrashes ? roundsAtMs : []).map((_, round): PlannedFault => ({
    id: `crash among transactions ${round + 1}`,
    kind: 'crash',
    machine: drawOne(random, storages),
    when: { atDelivery: drawInteger(random, { min: 5, max: 60 }) },
    restartAfterMs: drawOne(random, [0, 60, 60, 200]),
  }));
  return {
    ...scenario,
    storages,
    clients: [...scenario.clients, ...clients],
    faults: [...faults, ...takeOvers],
  };
}
