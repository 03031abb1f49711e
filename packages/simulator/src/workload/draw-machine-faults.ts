/**
 * Draws the faults of a cluster of machines. They come in a few episodes, each of which the clients meet with
 * a burst of requests.
 */
import type { Random } from '@stormglass/runtime';
import { PROCESS_PAUSE_MS } from '../schedule/definitions.ts';
import {
  type EngineManner,
  type Host,
  hostsOf,
  type MachineFault,
  type Moment,
} from '../schedule/machines-plan.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';

export interface MachineTargets {
  readonly count: number;
  readonly workers: number;
  readonly leaseMs: number;
  /** When the clients' bursts begin, if nothing holds them up. */
  readonly burstsAtMs: readonly number[];
}

type Unplaced<Fault> = Fault extends unknown
  ? Omit<Fault, 'id' | 'host' | 'atMs' | 'afterMessages'>
  : never;
type Draw = (random: Random, targets: MachineTargets, host: Host) => Unplaced<MachineFault>;

/** A hiccup, or about as long as the lease, or well beyond it. */
const durationOf = (random: Random, { leaseMs }: MachineTargets): number =>
  drawInteger(
    random,
    drawOne(random, [
      { min: 5, max: 400 },
      { min: leaseMs / 2, max: leaseMs * 1.25 },
      { min: leaseMs * 1.25, max: leaseMs * 2 },
    ]),
  );

const restartOf = (random: Random, { leaseMs }: MachineTargets): number =>
  drawOne(random, [0, 200, leaseMs, 2 * leaseMs]);

const crash: Draw = (random, targets) => ({
  kind: 'crash',
  isSilent: drawChance(random, 0.5),
  restartAfterMs: restartOf(random, targets),
});

const drain: Draw = (random, targets) => ({
  kind: 'drain',
  restartAfterMs: restartOf(random, targets),
});

const join: Draw = (random, { count }) => ({
  kind: 'join',
  joiner: `h${count + drawInteger(random, { min: 1, max: 2 })}`,
});

const pause: Draw = (random, targets) => ({
  kind: 'pause',
  hasWorkers: drawChance(random, 0.7),
  durationMs: durationOf(random, targets),
});

const processPause: Draw = (random) => ({
  kind: 'pause',
  hasWorkers: drawChance(random, 0.6),
  durationMs: PROCESS_PAUSE_MS,
});

const partition: Draw = (random, targets, host) => {
  const others = hostsOf(targets.count + 1).filter((other) => other !== host);
  return {
    kind: 'partition',
    manner: drawOne(random, ['hold', 'cut'] as const),
    peers: drawChance(random, 0.5) ? others : [drawOne(random, others)],
    // The longest outlasts the time after which one of the two leaves.
    durationMs: drawChance(random, 0.1) ? 3 * targets.leaseMs : durationOf(random, targets),
  };
};

const engine =
  (manner: EngineManner): Draw =>
  (random, targets) => ({
    kind: 'engine',
    manner,
    hitsAll: manner === 'full' || drawChance(random, 0.4),
    share:
      manner === 'full' ? 1 : drawOne(random, manner === 'outage' ? [1, 1, 0.3] : [1, 0.5, 0.2]),
    lateMs: drawOne(random, [30, 300, manner === 'slow' ? 300 : 2 * targets.leaseMs]),
    durationMs: durationOf(random, targets),
  });

const workerCrash: Draw = (random, { workers }) => ({
  kind: 'worker crash',
  worker: drawInteger(random, { min: 0, max: workers - 1 }),
  restartAfterMs: drawOne(random, [0, 5, 50]),
});

/** For each kind of fault: the share of scenarios that have it, and the most per scenario. */
const kinds: readonly (readonly [name: string, draw: Draw, share: number, max: number])[] = [
  ['crash', crash, 0.5, 2],
  ['drain', drain, 0.25, 2],
  ['join', join, 0.2, 2],
  ['pause', pause, 0.25, 1],
  ['partition', partition, 0.3, 2],
  ['outage', engine('outage'), 0.2, 1],
  ['lost answer', engine('lost answer'), 0.15, 1],
  ['late statement', engine('late'), 0.25, 1],
  ['deposed primary', engine('deposed'), 0.15, 1],
  ['full engine', engine('full'), 0.05, 1],
  ['slow engine', engine('slow'), 0.15, 1],
  ['worker crash', workerCrash, 0.25, 2],
];

export function drawMachineFaults(
  random: Random,
  targets: MachineTargets,
): readonly MachineFault[] {
  // Faults that meet on one host find more than faults apart.
  const unlucky = drawOne(random.fork('unlucky'), hostsOf(targets.count));
  return kinds.flatMap(([name, draw, share, max]) => {
    const draws = random.fork(name);
    if (!drawChance(draws, share)) return [];
    return Array.from({ length: drawInteger(draws, { min: 1, max }) }, (_, index) => {
      const id = `${name} ${index + 1}`;
      const own = random.fork(id);
      const host = drawChance(own, 0.4) ? unlucky : drawOne(own, hostsOf(targets.count));
      const atMs = drawOne(own, targets.burstsAtMs) + drawOne(own, [0, 0, 0, 20, 200]);
      const afterMessages = drawChance(own, 0.8)
        ? drawInteger(own, { min: 1, max: 100 })
        : undefined;
      return { id, host, atMs, afterMessages, ...draw(own, targets, host) };
    });
  });
}

/** The most moments of each kind that a burst of the services' clients brings. */
const MOMENTS_MAX: Readonly<Record<Moment, number>> = {
  answered: 6,
  saved: 12,
  called: 4,
  committed: 8,
};

/** Most are crashes, since only those make the services continue from what is durable. */
export function drawAimedFaults(random: Random, targets: MachineTargets): readonly MachineFault[] {
  const others = [
    drain,
    pause,
    processPause,
    partition,
    engine('lost answer'),
    engine('late'),
    engine('full'),
  ];
  return Array.from({ length: drawOne(random, [0, 1, 1, 1, 2]) }, (_, index) => {
    const id = `aimed fault ${index + 1}`;
    const own = random.fork(id);
    const host = drawOne(own, hostsOf(targets.count));
    const moment = drawOne<Moment>(own, ['answered', 'saved', 'saved', 'called', 'committed']);
    const count = drawInteger(own, { min: 1, max: MOMENTS_MAX[moment] });
    const isOfRun = moment === 'called' || moment === 'committed';
    const at = isOfRun && drawChance(own, 0.5) ? 'runner' : 'controller';
    const draw = drawChance(own, 0.6) ? crash : drawOne(own, others);
    const atMs = drawOne(own, targets.burstsAtMs);
    const name = draw === processPause ? `standstill ${index + 1}` : id;
    return { id: name, host, atMs, aim: { moment, count, at }, ...draw(own, targets, host) };
  });
}

/** The controller is stopped in order, at one of the first answers from that time on. */
export const drawHandOver = (
  random: Random,
  targets: MachineTargets,
  atMs: number,
): MachineFault => ({
  ...{ id: 'hand-over', host: 'h1', atMs },
  aim: { moment: 'answered', count: drawInteger(random, { min: 1, max: 3 }), at: 'controller' },
  ...drain(random, targets, 'h1'),
});

/**
 * Two machines lose their link, which holds up the commits of a third. That one dies, and its host comes back
 * just after the others have ended it. Independent draws hardly ever come together like this.
 */
export function drawStrandedCommits(
  random: Random,
  { count, leaseMs }: MachineTargets,
): readonly MachineFault[] {
  const first = drawInteger(random, { min: 0, max: count - 1 });
  const hostAt = (offset: number): Host => `h${((first + offset) % count) + 1}`;
  const manner = drawOne(random, ['hold', 'cut'] as const);
  const link = {
    kind: 'partition',
    manner,
    peers: [hostAt(1)],
    durationMs: 2.2 * leaseMs,
  } as const;
  const death = { kind: 'crash', isSilent: false, restartAfterMs: 1.1 * leaseMs } as const;
  return [
    { id: 'stranding partition', host: hostAt(0), atMs: 0, ...link },
    {
      id: 'stranding crash',
      host: hostAt(2),
      atMs: drawInteger(random, { min: 50, max: 400 }),
      ...death,
    },
  ];
}
