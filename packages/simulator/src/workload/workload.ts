/**
 * Draws a scenario from a seed: DAGs over two or three workers, clients that invoke them with plans of
 * reads and writes, and a random subset of the faults.
 */
import type { ConsistencyLevel, StorageId } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type {
  ClientStep,
  InvokeStep,
  Scenario,
  ScenarioArgument,
  ScenarioDag,
  ScenarioFunction,
} from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { drawCacheBudget, drawFaults, drawNetwork, drawTakeOvers } from './draw-faults.ts';
import {
  drawExpires,
  drawKeys,
  drawMergedKinds,
  drawPlan,
  drawTurn,
  perform,
  performOnLabelled,
  performWithLeft,
  type PlanStyle,
} from './drawn-plan.ts';
import { homeOf, settleHomesOn, stayHome, stayHomeDagOn } from './home-keys.ts';
import { appendingFunctions } from './appending-functions.ts';
import { leaveEffect } from './leave-effect.ts';
import { exitFunctions } from './exit-runs.ts';
import { limitedFunctions } from './limited-runs.ts';
import { noteFunctions } from './note-functions.ts';
import { signalFunctions } from './signal-functions.ts';
import { failingOrderFunctions } from './failing-orders.ts';
import { stageFunctions } from './stage-functions.ts';
import { appendLabel } from './with-hot-queues.ts';
import { orderFunctions } from './with-orders.ts';
import { NARROW, type WorkloadShape } from './workload-shapes.ts';
import { billFunctions } from './changing-lists.ts';
import { chatFunctions } from './chats.ts';
import { checkpointFunctions } from './with-checkpoints.ts';
import { deployFunctions } from './deploys.ts';
import { shapeFunctions } from './shape-functions.ts';
import { shipFunctions } from './shipments.ts';
import { blindPut } from './clock-workload.ts';
import { bankFunctions } from './bank-runs.ts';

/** The storage nodes of most drawn scenarios. */
const DRAWN_STORAGES: readonly StorageId[] = ['s1', 's2'];

/**
 * Some scenarios are about take-overs. With a third node, one that reopens has promises to two coordinators,
 * and the reuse of a key tests those promises.
 */
const TAKE_OVERS = { share: 0.125, storages: [...DRAWN_STORAGES, 's3'], reuseShare: 0.6 };

/** Some scenarios are about sets, maps and maxima. Their sizes make a few members take the paths of many. */
const DELTAS = {
  share: 0.25,
  sizes: [
    { pushedBytesMin: 0, layeredBytesMin: 0, headBytesMax: 0 },
    { pushedBytesMin: 0, layeredBytesMin: 60, headBytesMax: 60 },
    { pushedBytesMin: 100, layeredBytesMin: 0, headBytesMax: 30 },
  ],
};

/** The kinds that the plans of a seed merge into beside the counter, if any. */
export function mergedKindsOf(seed: string): PlanStyle['mergedKinds'] {
  const random = seededRandom(`${seed}/deltas`);
  return drawChance(random, DELTAS.share) ? drawMergedKinds(random) : undefined;
}

/** The functions of drawn scenarios, needed to load a schedule file. */
export const workloadFunctions: readonly ScenarioFunction[] = [
  stayHome,
  perform,
  performOnLabelled,
  performWithLeft,
  leaveEffect,
  ...noteFunctions,
  ...signalFunctions,
  ...stageFunctions,
  ...orderFunctions,
  blindPut,
  appendLabel,
  ...failingOrderFunctions,
  ...limitedFunctions,
  ...exitFunctions,
  ...bankFunctions,
  ...billFunctions,
  ...shapeFunctions,
  ...shipFunctions,
  ...deployFunctions,
  ...chatFunctions,
  ...checkpointFunctions,
  ...appendingFunctions,
];

/** Equal seeds and levels give equal scenarios. */
export function drawScenario(
  seed: string,
  level: ConsistencyLevel,
  shape: WorkloadShape = NARROW,
): Scenario {
  const { workers, dags } = shape;
  const random = seededRandom(`${seed}/scenario`);
  const world = random.fork('world');
  const keys = drawKeys(random.fork('keys'));
  const takeOvers = drawChance(random.fork('take-overs'), TAKE_OVERS.share)
    ? TAKE_OVERS
    : undefined;
  const storages = takeOvers?.storages ?? DRAWN_STORAGES;
  const targets = { workers, storages, keys: [...new Set(keys)] };
  const faults = [
    ...drawFaults(random.fork('faults'), targets),
    ...(takeOvers === undefined ? [] : drawTakeOvers(random.fork('crashes'), targets)),
  ];
  const mergedKinds = mergedKindsOf(seed);
  const style = {
    level,
    keys,
    shape,
    reuseShare: takeOvers?.reuseShare,
    expires: drawExpires(random),
    mergedKinds,
  };
  const clients = Array.from({ length: drawInteger(world, { min: 2, max: 3 }) }, (_, client) =>
    drawClient(random.fork(`client ${client}`), client, style),
  );
  clients.push(...drawCrowd(random.fork('crowd'), style));
  const [first = [], ...others] = clients;
  return {
    workers: workers.map((id) => ({
      id,
      executors: 1,
      cacheBytesMax: drawCacheBudget(random.fork(`cache of ${id}`)),
      clock: {
        skewMs: drawInteger(world, { min: -300, max: 300 }),
        driftPpm: drawInteger(world, { min: -500, max: 500 }),
      },
    })),
    storages,
    functions: [stayHome, perform],
    dags: [stayHomeDagOn(workers), ...dags, CROWD_DAG],
    clients: [
      [...settleHomesOn(workers), ...first],
      ...others.map((steps): readonly ClientStep[] => [{ do: 'wait', durationMs: 110 }, ...steps]),
    ],
    network: drawNetwork(random.fork('network')),
    diskUs: drawOne(world, [
      { min: 10, max: 100 },
      { min: 100, max: 20_000 },
    ]),
    functionStartUs: drawOne(world, [
      { min: 0, max: 0 },
      { min: 0, max: 2_000 },
    ]),
    crashDetectionUs: { min: 100, max: 10_000 },
    faults,
    ...drawOne(random.fork('pace'), paces),
    ...drawOne(random.fork('parts'), partSizes),
    ...(mergedKinds && { deltaSizes: drawOne(random.fork('deltas'), DELTAS.sizes) }),
    attemptLeaseMs: ATTEMPT_LEASE_MS,
  };
}

interface Style extends PlanStyle {
  readonly level: ConsistencyLevel;
  readonly shape: WorkloadShape;
}

/** Longer than an invocation's timeout, but short enough to wait out cheaply. */
const ATTEMPT_LEASE_MS = 35_000;

/** Mostly the production pace; sometimes leases short enough to expire during a partition. */
const paces: readonly Pick<Scenario, 'pace'>[] = [
  {},
  {},
  {},
  { pace: { intervalMs: 50, leaseMs: 2_000 } },
  { pace: { intervalMs: 20, leaseMs: 400 } },
];

export function drawClient(random: Random, client: number, style: Style): readonly ClientStep[] {
  const count = drawInteger(random, { min: 3, max: 6 });
  return Array.from({ length: count }, (_, index): ClientStep => {
    if (drawChance(random, 0.15)) {
      return {
        do: 'put',
        key: drawOne(random, style.keys),
        value: `client ${client} step ${index}`,
      };
    }
    if (drawChance(random, 0.1)) {
      return { do: 'wait', durationMs: drawInteger(random, { min: 1, max: 100 }) };
    }
    return drawInvocation(random, `c${client}-${index}`, style);
  });
}

function drawInvocation(random: Random, invocation: string, style: Style): InvokeStep {
  const { level, keys, shape } = style;
  const drawn = shape.nodes.map((node) => {
    const args = new Map<string, ScenarioArgument>([
      ['home', { ref: homeOf(drawOne(random, shape.workers)) }],
      ['plan', { value: drawPlan(random, style, `${invocation}.${node}`) }],
    ]);
    if (shape.givesReferences && drawChance(random, 0.4)) {
      args.set('given', { ref: drawOne(random, keys) });
    }
    return [node, args] as const;
  });
  const dag = drawOne(random, shape.dags);
  return {
    do: 'invoke',
    invocation,
    dag: dag.name,
    arguments: new Map(drawn.filter(([node]) => dag.nodes.some(({ id }) => id === node))),
    level,
    continuesSession: drawChance(random, 0.5),
    idempotencyKey: drawChance(random.fork(`${invocation} again`), 0.6) ? invocation : undefined,
  };
}

/** A DAG of one function, whose writes can be read before they are durable. */
export const CROWD_DAG: ScenarioDag = {
  name: 'alone',
  nodes: [{ id: 'n1', function: 'perform' }],
  edges: [],
};

/** Clients that contend for one key with read-modify-write. */
export function drawCrowd(
  random: Random,
  { level, keys, expires }: Style,
): readonly (readonly ClientStep[])[] {
  if (!drawChance(random, 0.2)) return [];
  const key = drawOne(random, keys);
  return Array.from({ length: drawInteger(random, { min: 3, max: 5 }) }, (_, client) =>
    Array.from({ length: drawInteger(random, { min: 2, max: 4 }) }, (__, index): InvokeStep => {
      const invocation = `crowd${client}-${index}`;
      return {
        do: 'invoke',
        invocation,
        dag: CROWD_DAG.name,
        arguments: new Map([
          [
            'n1',
            new Map([['plan', { value: drawTurn(random, { key, keys, expires }, invocation) }]]),
          ],
        ]),
        level,
        continuesSession: drawChance(random, 0.3),
        idempotencyKey: drawChance(random, 0.2) ? invocation : undefined,
      };
    }),
  );
}

const partSizes: readonly Pick<Scenario, 'writesPerPartMax'>[] = [{}, {}, { writesPerPartMax: 1 }];
