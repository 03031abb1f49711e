/**
 * Draws a scenario for several machines: the programs and settings of a single server's scenario, in
 * bursts that are spread over the time in which machines fail and are replaced.
 */
import type { ConsistencyLevel, Key } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { ClientStep, Scenario } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { drawMachineFaults, drawStrandedCommits } from './draw-machine-faults.ts';
import { COUNTER, drawExpires, drawKeys } from './drawn-plan.ts';
import { homeOf } from './home-keys.ts';
import { NARROW } from './workload-shapes.ts';
import { CROWD_DAG, drawClient, drawCrowd, drawScenario, mergedKindsOf } from './workload.ts';

const LEASE_MS = 4_000;

/** Equal arguments give equal scenarios. */
export function drawMachinesScenario(
  seed: string,
  level: ConsistencyLevel,
  machines?: number,
): Scenario {
  const random = seededRandom(`${seed}/machines`);
  const world = random.fork('world');
  const count = machines ?? drawOne(random.fork('count'), [2, 3, 3, 3, 4]);
  const single = drawScenario(seed, level);
  const keys = drawKeys(random.fork('keys'));
  const style = {
    level,
    keys,
    shape: NARROW,
    expires: drawExpires(random),
    mergedKinds: mergedKindsOf(seed),
  };
  // The second burst meets the take-overs that the first one's faults lead to, or what follows them.
  const secondAtMs = drawInteger(world, { min: LEASE_MS * 0.9, max: LEASE_MS * 1.4 });
  const burstsAtMs = [
    0,
    secondAtMs,
    secondAtMs + drawInteger(world, { min: 300, max: LEASE_MS * 1.5 }),
  ];
  const vary = (steps: readonly ClientStep[], label: string): readonly ClientStep[] =>
    withVariations(random.fork(`variations ${label}`), steps, keys);
  // The first burst has clients of its own, since a fault may hold them up for as long as the others last.
  const clients = [[0], [0, 1], [1, 2], [2]].map((bursts, client) =>
    bursts.flatMap((burst): readonly ClientStep[] => {
      const label = 10 * burst + client;
      const steps = drawClient(random.fork(`client ${label}`), label, style);
      return [waitUntil(burstsAtMs[burst] ?? 0), ...vary(steps, `${label}`)];
    }),
  );
  const crowdAtMs = drawOne(world, burstsAtMs);
  const crowd = drawCrowd(random.fork('crowd'), style);
  const racers = drawChance(random.fork('races'), 0.3) ? [racesAt(burstsAtMs)] : [];
  const { workers } = single;
  const targets = { count, workers: workers.length, leaseMs: LEASE_MS, burstsAtMs };
  const isStranding = count > 2 && drawChance(random.fork('stranding'), 0.1);
  const drawFaults = isStranding ? drawStrandedCommits : drawMachineFaults;
  const visitors = drawVisitors(random.fork('visitors'), { level, keys }, isStranding ? 9 : 2);
  return {
    ...single,
    storages: Array.from({ length: drawInteger(world, { min: 3, max: 6 }) }, (_, n) => `s${n + 1}`),
    clients: [
      ...clients,
      ...crowd.map((steps) => [waitUntil(crowdAtMs), ...steps]),
      ...visitors,
      ...racers,
    ],
    faults: [],
    // Shorter intervals would take most of the turns of so long a run.
    pace: single.pace && { intervalMs: 250, leaseMs: single.pace.leaseMs + 1_000 },
    machines: {
      count,
      leaseMs: LEASE_MS,
      faults: drawFaults(random.fork('faults'), targets),
      patienceMs: drawChance(world, 0.75) ? drawOne(world, [20, 300, 2_000]) : undefined,
      storageBytesMax: drawChance(world, 0.3) ? 1 : undefined,
      homes: workers.map(({ id }) => homeOf(id)),
    },
  };
}

const waitUntil = (durationMs: number): ClientStep => ({
  do: 'wait',
  durationMs,
  isFromStart: true,
});

/** Pairs of conditional puts, each put through another machine. */
const racesAt = (burstsAtMs: readonly number[]): readonly ClientStep[] =>
  burstsAtMs.flatMap((atMs) => [
    waitUntil(atMs),
    ...[1, 2, 3].map((round): ClientStep => {
      const values = ['left', 'right'].map((side) => `${side} ${round} at ${atMs}`);
      return { do: 'race', key: 'tagged', values };
    }),
  ]);

/** Adds what only several machines can get wrong: reads through another machine. */
function withVariations(
  random: Random,
  steps: readonly ClientStep[],
  keys: readonly Key[],
): readonly ClientStep[] {
  return steps.flatMap((step): readonly ClientStep[] =>
    drawChance(random, 0.3) ? [step, { do: 'get', key: drawOne(random, keys) }] : [step],
  );
}

/**
 * Clients with one errand each, which no earlier request holds up. `count` of them add to the counter at first, as
 * many later, and two write a key and read it through the next machines.
 */
function drawVisitors(
  random: Random,
  { level, keys }: { readonly level: ConsistencyLevel; readonly keys: readonly Key[] },
  count: number,
): readonly (readonly ClientStep[])[] {
  const later = (): ClientStep =>
    waitUntil(drawInteger(random, { min: 1.2 * LEASE_MS, max: 2.2 * LEASE_MS }));
  const add = (invocation: string, ...more: readonly unknown[]): ClientStep => ({
    do: 'invoke',
    invocation,
    dag: CROWD_DAG.name,
    arguments: new Map([['n1', new Map([['plan', { value: [{ add: COUNTER }, ...more] }]])]]),
    level,
    idempotencyKey: invocation,
  });
  const adders = Array.from({ length: count }, (_, index) => [
    [add(`early${index}`, { put: drawOne(random, keys), value: `early${index}` })],
    [later(), add(`late${index}`)],
  ]);
  const readers = [0, 1].map((index): readonly ClientStep[] => {
    const key = drawOne(random, keys);
    const get = { do: 'get', key } as const;
    return [later(), { do: 'put', key, value: `visitor ${index}` }, get, get, get];
  });
  return [...adders.flat(), ...readers];
}
