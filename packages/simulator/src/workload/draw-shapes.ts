/**
 * Draws a scenario that only bills customers through nested shapes, while workers, servers and machines die.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { hostsOf, type MachineFault } from '../schedule/machines-plan.ts';
import type { PlannedFault } from '../schedule/planned-fault.ts';
import { FAULT_FREE_SCENARIO, type Scenario, SERVER_MACHINE } from '../schedule/scenario.ts';
import { allShapesIn, type Shape, shapeDagsOf, type ShapeStep } from '../schedule/shape-step.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import type { KeyManner, ServiceFault, ShapeRun } from '../world/shop.ts';
import { drawAimedFaults } from './draw-machine-faults.ts';
import { drawCrashes } from './draw-server-faults.ts';
import { shapeFunctions } from './shape-functions.ts';

const STEPS = 4;
/** A level of lists or callees nests calls once, and one of rounds twice. */
const DEPTHS = [1, 1, 2, 2, 2, 3];
const KEYS: readonly KeyManner[] = [
  'call',
  'call',
  'call',
  'call in body',
  'call and id',
  'id',
  'id',
  'id only in key',
  'drawn',
];
const FAULTS: readonly ServiceFault[] = [
  'lost request',
  'lost answer',
  'lost answer',
  '429',
  '500',
  '503',
  'no connection',
  'no answer',
  'kept 402',
  'kept 500',
  'redirect',
  'redirect to 404',
  'redirect away',
];
/** The setting that a careful author gives the function that pays. */
const SETTINGS: Partial<Record<KeyManner, 'own' | 'drawn'>> = {
  id: 'own',
  'id only in key': 'own',
  drawn: 'drawn',
};
/** The runs of a step take about this long. */
const BUSY_MS = 1_200;

const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

/** @param mayWait false inside a callee, which cannot be suspended */
function drawShape(random: Random, depth: number, mayWait: boolean): Shape {
  const common = { readsAnew: drawChance(random, 0.35), hasRetry: drawChance(random, 0.15) };
  if (depth === 0)
    return {
      ...common,
      kind: 'pay',
      onFault: drawOne(random, ['throw', 'throw', 'again', 'round'] as const),
    };
  const kinds = [
    'callees',
    'callees',
    'list',
    'list',
    'rounds',
    'rounds',
    'branches',
    'handled',
    'handled',
  ] as const;
  const kind = drawOne(random, mayWait ? [...kinds, 'wait' as const] : kinds);
  const inner = drawShape(random, depth - 1, mayWait && kind !== 'callees');
  const size = drawOne(random, depth > 1 ? [1, 2, 3] : [1, 1, 1, 2]);
  const isSo = drawChance(random, 0.5);
  const goesOn = drawChance(random, 0.3);
  switch (kind) {
    case 'handled':
      return {
        ...common,
        kind,
        by: isSo
          ? 'edge'
          : drawOne(
              random,
              mayWait ? (['round', 'pause and round'] as const) : (['round'] as const),
            ),
        inner,
      };
    case 'callees':
      return { ...common, kind, isParallel: isSo, goesOn, size, inner };
    case 'list':
      return {
        ...common,
        kind,
        hasEachKey: isSo,
        goesOn,
        concurrency: drawOne(random, [1, 2, 8]),
        size,
        inner,
      };
    case 'rounds':
      return { ...common, kind, waits: isSo && mayWait, size, inner };
    case 'wait':
      return { ...common, kind, isFirst: isSo, inner };
    case 'branches': {
      const other = drawShape(random, drawInteger(random, { min: 0, max: depth - 1 }), mayWait);
      return { ...common, kind, isParallel: isSo, inners: [inner, other] };
    }
  }
}

const changed = (random: Random, list: readonly string[]): readonly string[] =>
  drawOne(random, [
    list,
    ['ann', ...list],
    ['ann', ...list],
    [...list, 'fay'],
    list.slice(1),
    list.slice(0, -1),
    list.toReversed(),
    list.with(1, 'gus'),
  ]);

function drawStep(random: Random, name: string, level: ConsistencyLevel): ShapeStep {
  const shape = drawShape(random.fork('shape'), drawOne(random, DEPTHS), true);
  const usual = drawOne(random, [
    ['ben', 'cy', 'dan'],
    ['ben', 'cy', 'dan', 'eve'],
    ['ben', 'cy', 'dan', 'eve'],
    ['ben', 'cy', 'cy', 'ben'],
  ]);
  const changes = drawChance(random, 0.65);
  const keys = drawOne(random, KEYS);
  const count = drawOne(random, [1, 2, 2, 2, 3]);
  const idempotencyKeys = drawChance(random, 0.6) ? SETTINGS[keys] : undefined;
  const runs = times(count, (at): ShapeRun => {
    const isLast = at === count - 1;
    const customers = times(3, (tries) =>
      changes && at + tries > 0 ? changed(random, usual) : usual,
    );
    return {
      customers,
      // The author follows the advice of a run that was stopped.
      keys:
        at === 2 && changes && keys !== 'id only in key' && drawChance(random, 0.5) ? 'id' : keys,
      sends: at > 0 && drawChance(random.fork(`sends ${at}`), 0.1),
      failsAt: isLast ? 0 : drawOne(random, [1, 2, 3, 4, 6, 100]),
      throwsAt: drawChance(random, 0.4) ? drawOne(random, [1, 1, 2, 3]) : undefined,
      isRolledBack: count === 1 && drawChance(random, 0.2),
      cancelsAfterMs: drawChance(random, isLast ? 0.08 : 0.15)
        ? drawOne(random, [20, 60, 200])
        : undefined,
    };
  });
  const faults = times(drawOne(random, [0, 0, 0, 1, 1, 2]), () => {
    const arrival = drawInteger(random, { min: 1, max: 6 });
    return [arrival, drawOne(random, FAULTS)] as const;
  });
  return {
    do: 'shape',
    name,
    level,
    shape,
    runs,
    faults,
    idempotencyKeys,
    onMismatch: drawChance(random, 0.6) ? undefined : 'send',
    top: drawOne(random, shape.kind === 'callees' ? ['node', 'function'] : ['node', 'nodes']),
    workMs: drawOne(random, [1, 10, 40]),
    takesNumbers: drawChance(random, allShapesIn(shape).length > 3 ? 0.1 : 0.25),
    correctsBody: drawChance(random, 0.2),
    hasOtherServices: drawChance(random, 0.15),
    isServiceStrict: drawChance(random, 0.3),
  };
}

/** A calm single server on which each step has a client of its own. */
export const scenarioOfShapes = (steps: readonly ShapeStep[]): Scenario => ({
  ...FAULT_FREE_SCENARIO,
  functions: shapeFunctions,
  dags: steps.flatMap(shapeDagsOf),
  clients: steps.map((step) => [step]),
  sharesMachine: true,
  hasServices: true,
});

/** @param machines their number, 0 for a single server, or `undefined` for a few */
export function drawShapeScenario(
  seed: string,
  level: ConsistencyLevel,
  machines: number | undefined,
): Scenario {
  const random = seededRandom(`${seed}/${level}/shapes`);
  const steps = times(STEPS, (at) => drawStep(random.fork(`step ${at}`), `shape${at}`, level));
  const { sharesMachine, hasServices, ...scenario } = scenarioOfShapes(steps);
  const own = random.fork('faults');
  const anyTime = (): number => drawInteger(own, { min: 5, max: drawOne(own, [200, BUSY_MS]) });
  const deaths = times(drawOne(own, [0, 1, 2, 4]), (at) => ({
    id: `death of a worker ${at + 1}`,
    atMs: anyTime(),
    worker: drawOne(own, [0, 1]),
    restartAfterMs: drawOne(own, [0, 50]),
  }));
  const crashesAtMs = times(drawOne(own, [0, 0, 1, 2]), anyTime);
  if (machines === 0) {
    const faults: PlannedFault[] = [
      ...deaths.map(({ id, atMs, worker, restartAfterMs }): PlannedFault => {
        return { id, kind: 'crash', machine: `w${worker + 1}`, when: { atMs }, restartAfterMs };
      }),
      ...(drawChance(own, 0.5)
        ? drawCrashes(own, ['saved', 'committed', 'synced'], crashesAtMs)
        : crashesAtMs.map((atMs, at): PlannedFault => {
            const id = `server crash ${at + 1}`;
            return {
              id,
              kind: 'crash',
              machine: SERVER_MACHINE,
              when: { atMs },
              restartAfterMs: 20,
            };
          })),
    ];
    return { ...scenario, sharesMachine, hasServices, faults };
  }
  const plan = { count: machines ?? drawOne(own, [2, 3]), leaseMs: 4_000 };
  const targets = { ...plan, workers: scenario.workers.length, burstsAtMs: [0, ...crashesAtMs] };
  const faults: MachineFault[] = [
    ...deaths.map((death): MachineFault => {
      const host = drawOne(own, hostsOf(plan.count));
      return Object.assign({ kind: 'worker crash' as const, host }, death);
    }),
    ...drawAimedFaults(own, targets),
  ];
  const storages = ['s1', 's2', 's3', 's4'];
  return { ...scenario, storages, machines: { ...plan, faults, hasServices } };
}
