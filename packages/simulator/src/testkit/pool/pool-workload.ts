/**
 * Draws the settings of a pool and a load for it from a seed: a storm of everything, or a steady load.
 */
import {
  allLevels,
  type ConsistencyLevel,
  consistencyLevels,
  type InvocationId,
} from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  FAULT_FREE_SCENARIO,
  type ClientStep,
  type InvokeStep,
  type Scenario,
  type ScenarioFunction,
} from '../../schedule/scenario.ts';
import { COUNTER, drawPlan, perform } from '../../workload/drawn-plan.ts';
import { NARROW } from '../../workload/workload-shapes.ts';
import { drawChance, drawInteger, drawOne, type Range } from '../../world/draws.ts';
import { callId, flush, put, send, work } from '../../world/script.ts';
import { seededRandom } from '../../world/seeded-random.ts';
import { EXACT_CLOCK } from '../../world/sim-clock.ts';
import type { PoolSettings } from './sim-supervisor.ts';
import { COMPUTE_MS } from './sim-thread.ts';

/** Something that a person does. Which worker it hits is drawn when it happens. */
export type Intervention =
  | { readonly kind: 'add' | 'drain' | 'kill'; readonly atMs: number }
  | { readonly kind: 'cancel'; readonly atMs: number; readonly invocation: InvocationId };

export interface PoolWorkload {
  readonly settings: PoolSettings;
  readonly scenario: Scenario;
  readonly interventions: readonly Intervention[];
}

export const isShort = (invocation: InvocationId): boolean => invocation.startsWith('short');

const STORM_MS = 8_000;
/** Several times as long as the pool remembers its need. */
const STEADY_MS = 60_000;
const ENDLESS_MS = 1e9;
const COMPUTING_FUNCTIONS = ['crunch', 'grind', 'spin'];
const SHORT_DAGS = [
  { name: 'alone', nodes: [{ id: 'n1', function: perform.name }], edges: [] },
  ...NARROW.dags,
];

/** Each has an effect and then waits, so that a long call may come to hold it up. */
const WITH_EFFECTS: readonly ScenarioFunction[] = [
  {
    name: 'flushes',
    parameters: [],
    *script() {
      yield* put('address', yield* callId());
      yield* flush();
      yield* work(400);
    },
  },
  {
    name: 'sends',
    parameters: [],
    *script() {
      yield* send(yield* callId(), 'to myself');
      yield* work(400);
    },
  },
];
/** Computes after a function with effects, in the same DAG. */
const SEQUEL = 'sum-up';

const listOf = <T>(random: Random, length: Range, draw: (index: number) => T): T[] =>
  Array.from({ length: drawInteger(random, length) }, (_, index) => draw(index));

function drawSettings(random: Random): PoolSettings {
  const workers = listOf(random, { min: 1, max: 3 }, (index) => ({
    id: `w${index + 1}`,
    executors: 2,
    clock: EXACT_CLOCK,
  }));
  return {
    workers,
    // A single worker cannot keep itself free for short calls.
    workersMax: Math.max(2, workers.length + drawOne(random, [0, 1, 2, 4, 8])),
    cores: drawOne(random, [1, 2, 8]),
    // A spare process is ready immediately, and a new one is slow.
    startMs: { min: 5, max: drawOne(random, [20, 800]) },
  };
}

const scenarioOf = ({ workers }: PoolSettings, clients: Scenario['clients']): Scenario => ({
  ...FAULT_FREE_SCENARIO,
  workers,
  clients,
  functions: [
    perform,
    ...WITH_EFFECTS,
    { ...perform, name: SEQUEL, parameters: [COMPUTE_MS, 'plan', 'left'] },
    ...COMPUTING_FUNCTIONS.map((name) => ({ ...perform, name, parameters: [COMPUTE_MS, 'plan'] })),
  ],
  dags: [
    ...SHORT_DAGS,
    ...WITH_EFFECTS.map(({ name }) => ({
      name,
      nodes: [
        { id: 'n0', function: name },
        { id: 'n1', function: SEQUEL },
      ],
      edges: [{ from: 'n0', to: 'n1', parameter: 'left' }],
    })),
    ...COMPUTING_FUNCTIONS.map((name) => ({
      name,
      nodes: [{ id: 'n1', function: name }],
      edges: [],
    })),
  ],
});

/** A client that calls DAGs of reads and writes, with pauses that add up to about `forMs`. */
function drawShortCalls(
  random: Random,
  { name, level, forMs }: { name: string; level: ConsistencyLevel; forMs: number },
): readonly ClientStep[] {
  const calls = 12;
  return Array.from({ length: calls }, (_, index): ClientStep[] => {
    const invocation = `short-${name}-${index}`;
    const { name: dag, nodes } = drawOne(random, SHORT_DAGS);
    const plans = nodes.map(({ id }) => {
      const value = drawPlan(random, { keys: ['a', 'b'], reuseShare: 0 }, `${invocation}.${id}`);
      return [id, new Map([['plan', { value }]])] as const;
    });
    const continuesSession = drawChance(random, 0.5);
    return [
      { do: 'wait', durationMs: drawInteger(random, { min: 0, max: (2 * forMs) / calls }) },
      { do: 'invoke', invocation, dag, arguments: new Map(plans), level, continuesSession },
    ];
  }).flat();
}

/** A call that computes and then counts, so that the judges notice a repeated or missing effect. */
const computingCall = (
  step: Pick<InvokeStep, 'invocation' | 'dag' | 'level'>,
  computeMs: number,
): InvokeStep => {
  const args = new Map<string, { value: unknown }>([
    [COMPUTE_MS, { value: computeMs }],
    ['plan', { value: [{ add: COUNTER }] }],
  ]);
  return { do: 'invoke', ...step, arguments: new Map([['n1', args]]) };
};

/**
 * Short calls and calls with effects beside bursts of long and endless ones, while a person cancels, kills,
 * adds and drains.
 */
export function drawStorm(seed: string): PoolWorkload {
  const random = seededRandom(`${seed}/storm`);
  const settings = drawSettings(random);
  // Some of a storm's calls flush, which is refused at serializable.
  const level = drawOne(random, consistencyLevels);
  const drawMs = (max: number): number => drawInteger(random, { min: 0, max });
  const interventions = listOf(random, { min: 0, max: 5 }, (): Intervention => {
    return { kind: drawOne(random, ['add', 'drain', 'kill'] as const), atMs: drawMs(STORM_MS) };
  });
  const burstsMs = listOf(random, { min: 1, max: 3 }, () => drawMs(STORM_MS / 2));
  const long = listOf(random, { min: 1, max: 10 }, (index): ClientStep[] => {
    const invocation = `long-${index}`;
    const atMs = drawOne(random, burstsMs) + drawMs(drawOne(random, [0, 300]));
    if (drawChance(random, 0.3)) {
      interventions.push({ kind: 'cancel', atMs: atMs + drawMs(2_000), invocation });
    }
    const dag = drawOne(random, COMPUTING_FUNCTIONS);
    const computeMs = drawOne(random, [5, 60, 150, 600, 3_000, 3_000, ENDLESS_MS, ENDLESS_MS]);
    return [{ do: 'wait', durationMs: atMs }, computingCall({ invocation, dag, level }, computeMs)];
  });
  const short = ['a', 'b'].map((name) => drawShortCalls(random, { name, level, forMs: STORM_MS }));
  const withEffects = listOf(random, { min: 2, max: 5 }, (index): ClientStep[] => {
    const step = { invocation: `effect-${index}`, dag: drawOne(random, WITH_EFFECTS).name, level };
    const durationMs = Math.max(0, drawOne(random, burstsMs) - 200 + drawMs(400));
    return [{ do: 'wait', durationMs }, computingCall(step, drawOne(random, [0, 0, 150]))];
  });
  const scenario = scenarioOf(settings, [...short, ...long, ...withEffects]);
  return { settings, scenario, interventions };
}

export interface SteadyLoad extends PoolWorkload {
  readonly callers: number;
  /** How long a caller waits between two calls. */
  readonly pauseMs: number;
}

/** Short calls beside callers that each repeat one long call for a minute. */
export function drawSteadyLoad(seed: string): SteadyLoad {
  const random = seededRandom(`${seed}/steady`);
  const settings = drawSettings(random);
  const level = drawOne(random, allLevels);
  const pauseMs = drawOne(random, [0, 0, 300, 3_000]);
  const long = listOf(random, { min: 1, max: 6 }, (caller) => {
    const dag = drawOne(random, COMPUTING_FUNCTIONS);
    const computeMs = drawInteger(random, { min: 1_000, max: 4_000 });
    const length = Math.ceil(STEADY_MS / (computeMs + pauseMs));
    return Array.from({ length }, (_, index): ClientStep[] => [
      computingCall({ invocation: `long-${caller}-${index}`, dag, level }, computeMs),
      { do: 'wait', durationMs: pauseMs },
    ]).flat();
  });
  const short = drawShortCalls(random, { name: 'a', level, forMs: STEADY_MS });
  const scenario = scenarioOf(settings, [short, ...long]);
  return { settings, scenario, interventions: [], callers: long.length, pauseMs };
}

/** Small calls of a function whose long calls hold all but one worker of a pool that cannot grow. */
export function drawMixedFunction(seed: string): PoolWorkload {
  const random = seededRandom(`${seed}/mixed`);
  const settings = drawSettings(random);
  const callOf = (invocation: string, computeMs: number): InvokeStep =>
    computingCall({ invocation, dag: 'crunch', level: 'lww' }, computeMs);
  const long = Array.from({ length: settings.workersMax + 1 }, (_, caller) => {
    const computeMs = drawInteger(random, { min: 2_000, max: 4_000 });
    return [1, 2, 3].map((index) => callOf(`long-${caller}-${index}`, computeMs));
  });
  // Each has its own client, so a call that waits does not put off the next.
  const short = Array.from({ length: 30 }, (_, index): ClientStep[] => [
    { do: 'wait', durationMs: 3_000 + index * 100 },
    callOf(`short-${index}`, 0),
  ]);
  return { settings, scenario: scenarioOf(settings, [...short, ...long]), interventions: [] };
}

/** Four times the calls that two workers can run, each from a client of its own, beside short calls. */
export function drawOverload(seed: string, computeMs: number, forMs: number): PoolWorkload {
  const random = seededRandom(`${seed}/overload`);
  const drawn = drawSettings(random);
  const settings = { ...drawn, workersMax: 3, cores: 2 };
  const level = drawOne(random, allLevels);
  const gapMs = computeMs / 8;
  const long = Array.from({ length: forMs / gapMs }, (_, index): ClientStep[] => [
    { do: 'wait', durationMs: Math.round(index * gapMs) },
    computingCall({ invocation: `long-${index}`, dag: 'crunch', level }, computeMs),
  ]);
  const short = drawShortCalls(random, { name: 'a', level, forMs });
  return { settings, scenario: scenarioOf(settings, [short, ...long]), interventions: [] };
}
