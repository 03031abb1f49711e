/**
 * Draws a scenario whose clock jumps: ahead or back, briefly or for good, on a single server or in the
 * engine. The clocks of the engine and of machines also run fast or slow. Machines join and are replaced
 * meanwhile, the server restarts, and the engine fails over.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { BLIND_PUT } from '../schedule/clock-step.ts';
import { hostsOf, type MachineFault } from '../schedule/machines-plan.ts';
import type { PlannedFault } from '../schedule/planned-fault.ts';
import {
  FAULT_FREE_SCENARIO,
  CONTROL_MACHINE,
  type Scenario,
  type ScenarioFunction,
  SERVER_MACHINE,
} from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { put } from '../world/script.ts';
import { seededRandom } from '../world/seeded-random.ts';

/** In place of the minutes that a jump has to last. */
const WAIT_MS = 7_000;
const DURATION_MS = 14_000;
const [HOUR_MS, YEAR_MS] = [3_600_000, 365 * 24 * 3_600_000];
const JUMPS_MS = [300, 2_000, 40_000, HOUR_MS, HOUR_MS, YEAR_MS, YEAR_MS];
const GAINS = [0.002, 0.02, 1 / 12, 0.1, 0.1];

export const blindPut: ScenarioFunction = {
  name: BLIND_PUT,
  parameters: ['key', 'value', 'ttlMs'],
  script: (key, value, ttlMs) =>
    put(String(key), value, ttlMs === null ? undefined : Number(ttlMs)),
};

interface Jump {
  readonly atMs: number;
  readonly byMs: number;
  /** Absent if it is never reverted. */
  readonly durationMs?: number | undefined;
}

const drawJump = (random: Random): Jump => ({
  atMs: drawInteger(random, { min: 1_000, max: 2_000 }),
  byMs: drawOne(random, JUMPS_MS) * drawOne(random, [1, 1, -1]),
  durationMs: drawChance(random, 0.55) ? drawInteger(random, { min: 200, max: 3_500 }) : undefined,
});

function serverFaultsOf(random: Random, { atMs, byMs, durationMs }: Jump): readonly PlannedFault[] {
  const jump = { kind: 'clock-jump', machine: CONTROL_MACHINE } as const;
  const faults: PlannedFault[] = [{ ...jump, id: 'jump', atMs, byMs, durationMs }];
  // A server that is down when the clock jumps cannot tell that from a downtime.
  const when = { atMs: atMs + drawInteger(random, { min: 300, max: 9_000 }) };
  if (drawChance(random, 0.6))
    faults.push({
      kind: 'crash',
      id: 'restart',
      machine: SERVER_MACHINE,
      when,
      restartAfterMs: 200,
    });
  return faults;
}

function machineFaultsOf(random: Random, jump: Jump, count: number): readonly MachineFault[] {
  const host = drawOne(random, hostsOf(count));
  const anyTime = (): number => drawInteger(random, { min: 500, max: 11_000 });
  const restartAfterMs = drawInteger(random, { min: 50, max: 1_500 });
  const outage = { hitsAll: drawChance(random, 0.7), share: 1, lateMs: 100, durationMs: 1_200 };
  const manner = drawOne(random, ['outage', 'deposed'] as const);
  const others: readonly MachineFault[] = [
    { kind: 'join', id: 'join', host, atMs: anyTime(), joiner: `h${count + 1}` },
    drawChance(random, 0.6)
      ? { kind: 'drain', id: 'replace', host, atMs: anyTime(), restartAfterMs }
      : { kind: 'crash', id: 'replace', host, atMs: anyTime(), restartAfterMs, isSilent: false },
    // The new primary has the other clock.
    { kind: 'engine', id: 'failover', host, atMs: jump.atMs - 300, manner, ...outage },
  ];
  const drawn = others.filter(() => drawChance(random, 0.65));
  return [{ kind: 'engine clock', id: 'jump', host, ...jump }, ...drawn];
}

/** Up to a tenth, and each clock for a time of its own. */
function drawRates(random: Random, count: number): readonly MachineFault[] {
  const clocks = [
    { of: 'engine', host: 'h1' } as const,
    ...hostsOf(count).map((host) => ({ of: 'host', host }) as const),
  ];
  return clocks
    .filter(() => drawChance(random, 0.5))
    .map((clock) => ({
      ...clock,
      kind: 'clock rate',
      id: `rate of ${clock.of === 'engine' ? 'the engine' : clock.host}`,
      atMs: drawInteger(random, { min: 200, max: 8_000 }),
      gain: drawOne(random, GAINS) * drawOne(random, [1, -1]),
      durationMs: drawInteger(random, { min: 700, max: 12_000 }),
    }));
}

/** @param machines their number, 0 for a single server, or `undefined` for a few */
export function drawClockScenario(
  seed: string,
  level: ConsistencyLevel,
  machines: number | undefined,
): Scenario {
  const random = seededRandom(`${seed}/${level}/clocks`);
  const jump = drawJump(random.fork('jump'));
  const scenario: Scenario = {
    ...FAULT_FREE_SCENARIO,
    storages: ['s1', 's2', 's3', 's4'],
    functions: [blindPut],
    dags: [{ name: BLIND_PUT, nodes: [{ id: 'n', function: BLIND_PUT }], edges: [] }],
    clients: [[{ do: 'outlast-clocks', level, durationMs: DURATION_MS }]],
    clockWaitMs: WAIT_MS,
  };
  if (machines === 0)
    return { ...scenario, sharesMachine: true, faults: serverFaultsOf(random, jump) };
  const count = machines ?? drawOne(random, [2, 3]);
  const clocks = hostsOf(count + 1).map(() => ({
    skewMs: drawOne(random, [0, -HOUR_MS, YEAR_MS]),
    driftPpm: drawInteger(random, { min: -40, max: 40 }),
  }));
  const faults = [
    ...machineFaultsOf(random, jump, count),
    ...drawRates(random.fork('rates'), count),
  ];
  return { ...scenario, machines: { count, leaseMs: 4_000, faults, clocks } };
}
