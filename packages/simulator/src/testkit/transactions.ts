/**
 * Programs whose results show a lost update, a double effect or write skew, and the means to play them.
 */
import { type Capsule, type ConsistencyLevel, type Key, valueOf } from '@stormglass/core';
import { runMachines } from '../run/run-machines.ts';
import { runSimulation, type SimulationOptions } from '../run/run-simulation.ts';
import {
  FAULT_FREE_SCENARIO,
  type ClientStep,
  type InvokeStep,
  type Scenario,
  type ScenarioFunction,
} from '../schedule/scenario.ts';
import { get, getAll, merge, put, putIfAbsent, update, work } from '../world/script.ts';

export const ACCOUNTS = ['ann', 'ben', 'cyd', 'dan'];

const keyed = (name: string, script: ScenarioFunction['script']): ScenarioFunction => ({
  name,
  parameters: ['a', 'b'],
  script,
});

const programs = [
  keyed('buy', function* (buyer) {
    const stock = Number(yield* get('stock'));
    yield* work(1);
    if (stock === 0) return false;
    yield* put('stock', stock - 1);
    yield* put(`order:${String(buyer)}`, true);
    yield* merge('sold', { kind: 'counter', add: 1 });
    return true;
  }),
  keyed('count', function* (key) {
    return yield* update(String(key), (count = 0) => Number(count) + 1);
  }),
  keyed('claim', function* (name, owner) {
    return yield* putIfAbsent(String(name), owner);
  }),
  keyed('transfer', function* (from, to) {
    yield* put(String(from), Number(yield* get(String(from))) - 1);
    yield* put(String(to), Number(yield* get(String(to))) + 1);
    return true;
  }),
  keyed('audit', function* () {
    return (yield* getAll(ACCOUNTS)).reduce((sum: number, one) => sum + Number(one), 0);
  }),
  // Write skew: one of the two must stay on call.
  keyed('leave', function* (self, other) {
    const mayLeave = (yield* get(String(other))) === undefined;
    yield* work(1);
    if (mayLeave) yield* put(String(self), 'away');
    return mayLeave;
  }),
];

/** A call of a function, which is also a DAG of that name. */
export const calling = (
  name: string,
  invocation: string,
  level: ConsistencyLevel,
  [a = null, b = null]: readonly unknown[] = [],
): InvokeStep => ({
  do: 'invoke',
  invocation,
  dag: name,
  level,
  arguments: new Map([[name, new Map(Object.entries({ a: { value: a }, b: { value: b } }))]]),
});

export const times = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** When the clients begin, in milliseconds. The keys are stored by then. */
export const BEGIN_MS = 500;

export interface Play extends Partial<Scenario> {
  readonly clients: Scenario['clients'];
  readonly stored?: Readonly<Record<Key, unknown>>;
  readonly scripts?: Readonly<Record<string, ScenarioFunction['script']>>;
  /** The scripts whose functions are not given `cloud`. */
  readonly withoutCloud?: readonly string[];
}

export async function playTransactions(
  { clients, stored = {}, scripts = {}, withoutCloud = [], dags = [], ...rest }: Play,
  { seed = '1', ...options }: SimulationOptions & { readonly seed?: string } = {},
) {
  const functions = [
    ...programs,
    ...Object.entries(scripts).map(([name, script]) => ({
      ...keyed(name, script),
      ...(withoutCloud.includes(name) && { usesCloud: false }),
    })),
  ];
  const begin: ClientStep = { do: 'wait', durationMs: BEGIN_MS, isFromStart: true };
  const scenario: Scenario = {
    ...FAULT_FREE_SCENARIO,
    storages: ['s1', 's2', 's3'],
    functions,
    dags: [
      ...functions.map(({ name }) => ({ name, nodes: [{ id: name, function: name }], edges: [] })),
      ...dags,
    ],
    clients: [
      Object.entries(stored).map(([key, value]) => ({ do: 'put', key, value })),
      ...clients.map((steps) => [begin, ...steps]),
    ],
    ...rest,
  };
  const run = scenario.machines === undefined ? runSimulation : runMachines;
  const { history, events, faults } = await run(seed, scenario, { isStrict: false, ...options });
  const parse = (text: string | undefined): unknown =>
    text === undefined ? text : JSON.parse(text);
  const lastAnswers = new Map(
    history.flatMap((one) => (one.kind === 'answer' ? [[one.invocation, one] as const] : [])),
  );
  const answers = Array.from(lastAnswers.values(), (answer) => ({
    ...answer,
    result: parse(answer.results[0]?.[1]),
  }));
  const capsuleOf = (key: Key): Capsule | undefined => {
    const last = history.findLast(
      (one) => one.kind === 'held' && one.place === 'storage' && one.key === key,
    );
    return last?.kind === 'held' && last.capsule !== 'absent' ? last.capsule : undefined;
  };
  const emitted = events.map(({ event }) => event);
  return {
    history,
    events: emitted,
    faults: Object.fromEntries(faults),
    answers,
    failures: answers.flatMap(({ failure }) => failure ?? []),
    refusals: emitted.filter((event) => event.kind === 'commit.refused'),
    resultsOf: (prefix: string): unknown[] =>
      answers
        .filter(({ invocation, failure }) => invocation.startsWith(prefix) && failure === undefined)
        .map(({ result }) => result),
    capsuleOf,
    valueOf(key: Key): unknown {
      const capsule = capsuleOf(key);
      return parse(capsule && valueOf(capsule));
    },
  };
}
