/**
 * Replaces a scenario's clients by many that update the same keys, so that their runs queue for the locks
 * and read early (docs/internals/commits.md#hot-keys). Full disks, crashes and take-overs come while they do.
 */
import { type ConsistencyLevel, type Key, parseCallAddress } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { hostsOf, type MachineFault, type MachinesPlan } from '../schedule/machines-plan.ts';
import type { PlannedFault } from '../schedule/planned-fault.ts';
import {
  type ClientStep,
  isSingleServer,
  type Scenario,
  type ScenarioFunction,
  SERVER_MACHINE,
} from '../schedule/scenario.ts';
import { TRANSACTION } from '../schedule/tries.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { callId, fetchUrl, get, put, update } from '../world/script.ts';
import { seededRandom } from '../world/seeded-random.ts';

/** The keys hold lists of labels, each of which names a try and its attempt. */
const KEY_SETS: readonly (readonly Key[])[] = [['queue'], ['queue'], ['queue', 'x'], ['y', 'z']];
/** A key that runs read and put beside their updates. */
const BESIDE: Key = 'a';
const ENDINGS = ['returns', 'throws', 'posts', 'puts', 'reads on', 'only looks'] as const;
/** Precedes the labels that a run has read, in its result, its error and its request. */
export const HAS_READ = 'has-read:';

const BEGIN_MS = 100;

const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Appends its label to each key, and tells the label that it has found last in each. */
export const appendLabel: ScenarioFunction = {
  name: 'appendLabel',
  parameters: ['keys', 'ending'],
  *script(keys, ending) {
    const { invocation, attempt } = parseCallAddress(yield* callId()) ?? {};
    const label = `${invocation}.${attempt}`;
    const found: unknown[] = [];
    for (const key of listOf(keys).map(String)) {
      if (ending === 'only looks') found.push(listOf(yield* get(key)).at(-1));
      else found.push(listOf(yield* update(key, (list) => [...listOf(list), label])).at(-2));
    }
    const output = `${HAS_READ}${found.join(',')};`;
    if (ending === 'throws') throw new Error(output);
    if (ending === 'posts') yield* fetchUrl(0, 'POST', `https://example.com/${output}`);
    if (ending === 'reads on') yield* get(BESIDE);
    if (ending === 'puts') yield* put(BESIDE, label);
    return output;
  },
};

function drawClients(random: Random, level: ConsistencyLevel): Scenario['clients'] {
  const keys = drawOne(random, KEY_SETS);
  // A request or a run that updates nothing ends a convoy, so some schedules have none.
  const endings = ENDINGS.filter(() => drawChance(random, 0.5));
  const keyedShare = drawOne(random, [0, 0, 0.3, 1]);
  return times(drawInteger(random, { min: 5, max: 10 }), (client) => [
    { do: 'wait', durationMs: BEGIN_MS, isFromStart: true },
    ...times(4, (round): ClientStep => {
      const invocation = `${TRANSACTION}queue${client}-${round}`;
      const ending = drawChance(random, 0.3) ? drawOne(random, ['returns', ...endings]) : 'returns';
      const values = new Map(Object.entries({ keys: { value: keys }, ending: { value: ending } }));
      return {
        do: 'invoke',
        invocation,
        dag: appendLabel.name,
        arguments: new Map([[appendLabel.name, values]]),
        level,
        continuesSession: drawChance(random, 0.3),
        idempotencyKey: drawChance(random, keyedShare) ? invocation : undefined,
      };
    }),
  ]);
}

/** With the slow disks below, the queue lasts for about this long. */
const drawAtMs = (random: Random): number => BEGIN_MS + drawInteger(random, { min: 5, max: 80 });

function drawFault(random: Random, scenario: Scenario, id: string): readonly PlannedFault[] {
  const { storages, workers } = scenario;
  const atMs = drawAtMs(random);
  const kind = drawOne(random, ['full', 'full', 'storage', 'storage', 'worker'] as const);
  if (kind === 'full') {
    const durationMs = drawInteger(random, { min: 2, max: 15 });
    const full = { kind: 'full-disk', atMs, durationMs } as const;
    return storages.map((machine) => ({ ...full, id: `${id} at ${machine}`, machine }));
  }
  const storage = isSingleServer(scenario) ? SERVER_MACHINE : drawOne(random, storages);
  const machine = kind === 'worker' ? drawOne(random, workers).id : storage;
  const restartAfterMs = drawOne(random, [0, 20]);
  return [{ id, kind: 'crash', machine, when: { atMs }, restartAfterMs }];
}

function drawMachineFault(random: Random, plan: MachinesPlan, id: string): MachineFault {
  const placed = { id, host: drawOne(random, hostsOf(plan.count)), atMs: drawAtMs(random) };
  const durationMs = drawInteger(random, { min: 2, max: 30 });
  const engine = { kind: 'engine', hitsAll: true, share: 1, lateMs: 0, durationMs } as const;
  return drawOne<MachineFault>(random, [
    { ...placed, ...engine, manner: 'full' },
    { ...placed, ...engine, manner: 'full', share: 0.5 },
    { ...placed, ...engine, manner: 'lost answer' },
    { ...placed, kind: 'crash', isSilent: drawChance(random, 0.5), restartAfterMs: 200 },
    { ...placed, kind: 'drain', restartAfterMs: 200 },
  ]);
}

export function withHotQueues(seed: string, level: ConsistencyLevel, drawn: Scenario): Scenario {
  const random = seededRandom(`${seed}/hot queues`);
  const { name } = appendLabel;
  const { machines } = drawn;
  const ids = times(drawInteger(random, { min: 1, max: 3 }), (n) => `fault in the queue ${n + 1}`);
  const scenario = {
    ...drawn,
    functions: [...drawn.functions, appendLabel],
    dags: [...drawn.dags, { name, nodes: [{ id: name, function: name }], edges: [] }],
    clients: drawClients(random.fork('clients'), level),
    // Several turns fit into one save.
    diskUs: { min: 1_000, max: drawOne(random, [2_000, 8_000]) },
  };
  if (machines === undefined) {
    const faults = ids.flatMap((id) => drawFault(random.fork(id), scenario, id));
    return { ...scenario, faults: [...scenario.faults, ...faults] };
  }
  const faults = ids.map((id) => drawMachineFault(random.fork(id), machines, id));
  return { ...scenario, machines: { ...machines, faults } };
}
