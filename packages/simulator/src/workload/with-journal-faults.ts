/**
 * Gives a single server crashes aimed at its journal, and a client whose writes meet the checkpoints.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { PlannedFault } from '../schedule/planned-fault.ts';
import { type ClientStep, type Scenario, SERVER_MACHINE } from '../schedule/scenario.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { drawCrashes, drawSlowDisk } from './draw-server-faults.ts';
import { CROWD_DAG } from './workload.ts';

/** So many keys nearly always have several storage nodes. */
const KEYS = ['j1', 'j2', 'j3', 'j4'];
const CHECKPOINT_MS = 100;
/** By then most other clients are done. */
const ALONE_FROM_MS = 700;

const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

const wait = (durationMs: number): ClientStep => ({ do: 'wait', durationMs });

function commitOf(level: ConsistencyLevel, round: number, keys: readonly string[]): ClientStep {
  const invocation = `journaled${round}`;
  const plan = keys.map((put) => ({ put, value: `${invocation} ${put}` }));
  const args = new Map([['n1', new Map([['plan', { value: plan }]])]]);
  return { do: 'invoke', invocation, dag: CROWD_DAG.name, arguments: args, level };
}

/**
 * Commits continue while a checkpoint is in progress. Each has a key of its own, which no later one repairs.
 */
const steadily = (level: ConsistencyLevel): readonly ClientStep[] =>
  times(14, (round) => [
    commitOf(level, round, [`j${round + 5}`, ...KEYS.slice(2)]),
    wait(12),
  ]).flat();

/** Right after a checkpoint, puts replace what the journal still has. */
const afterCheckpoints = (random: Random, level: ConsistencyLevel): readonly ClientStep[] =>
  times(3, (round) => [
    commitOf(level, round, KEYS),
    wait(CHECKPOINT_MS + drawInteger(random, { min: 1, max: 4 })),
    ...KEYS.slice(round % 2, 2 + (round % 2)).map((key): ClientStep => ({
      do: 'put',
      key,
      value: `after checkpoint ${round}`,
    })),
    wait(2 * CHECKPOINT_MS),
  ]).flat();

/** The journal changes between one batch and two phases at the beginning and the end of each. */
const drawTightDisks = (random: Random, storages: readonly string[]): readonly PlannedFault[] =>
  times(drawOne(random, [0, 0, 3]), (index) => ({
    id: `tight disk ${index + 1}`,
    kind: 'tight-disk',
    machine: drawOne(random, storages),
    atMs: 100 + 150 * index + drawInteger(random, { min: 10, max: 80 }),
    durationMs: drawInteger(random, { min: 5, max: 60 }),
  }));

const drawCrashBetweenCheckpoints = (random: Random): PlannedFault => ({
  ...{ id: 'crash between checkpoints', kind: 'crash', machine: SERVER_MACHINE, restartAfterMs: 0 },
  when: { atMs: ALONE_FROM_MS + CHECKPOINT_MS + drawInteger(random, { min: 30, max: 110 }) },
});

export function withJournalFaults(
  random: Random,
  level: ConsistencyLevel,
  scenario: Scenario,
): Scenario {
  const { storages, clients, faults } = scenario;
  // The first disk has the journal. If it is the faster its records may go too early, and otherwise too late.
  const [first = '', ...followers] = storages;
  const isFirstSlow = drawChance(random, 0.5);
  const slow = drawSlowDisk(random, isFirstSlow ? first : drawOne(random, followers));
  const timesMs = [
    ...times(drawInteger(random, { min: 0, max: 2 }), () =>
      drawInteger(random, { min: 100, max: 500 }),
    ),
    ...times(2, (index) => ALONE_FROM_MS + CHECKPOINT_MS * (1 + 1.5 * index)),
  ];
  const moment = isFirstSlow ? 'overtook' : 'removed';
  const steps = isFirstSlow ? afterCheckpoints(random, level) : steadily(level);
  return {
    ...scenario,
    clients: [...clients, [wait(ALONE_FROM_MS), ...steps, wait(CHECKPOINT_MS)]],
    faults: [
      ...faults,
      slow,
      ...(isFirstSlow ? [] : [drawCrashBetweenCheckpoints(random)]),
      ...drawTightDisks(random, storages),
      ...drawCrashes(random, ['synced', moment, moment], timesMs),
    ],
  };
}
