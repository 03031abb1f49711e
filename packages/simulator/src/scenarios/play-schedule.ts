/**
 * Plays a scripted schedule as a full simulation: with random delays, schemas, a history and a final rest.
 */
import type { RunName } from '@stormglass/contract/notation';
import {
  type Capsule,
  type ConsistencyLevel,
  consistencyLevels,
  type Key,
  type WorkerId,
} from '@stormglass/core';
import type { RegistrationPace } from '@stormglass/runtime';
import type { Plant } from '../cluster/planted.ts';
import type { SimCluster } from '../cluster/sim-cluster.ts';
import { runSimulation } from '../run/run-simulation.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { SchedulePlayer } from '../scripted/schedule-player.ts';
import { scenarioOf } from '../scripted/scripted-scenario.ts';
import { parseLine, scheduleOf, sourceLines } from '../scripted/scripted-schedule.ts';
import { ringOf } from '../scripted/stage-steps.ts';
import { getAll } from '../world/script.ts';
import type { ClockError } from '../world/sim-clock.ts';
import { END_MARK, Outcome, type Mark } from './outcome.ts';

export interface PlayOptions {
  readonly level: ConsistencyLevel;
  /** Overrides `level` for individual runs. */
  readonly levels?: Readonly<Record<RunName, ConsistencyLevel>> | undefined;
  readonly clocks?: Readonly<Record<WorkerId, Partial<ClockError>>> | undefined;
  readonly seed?: string | undefined;
  /** Puts a defect in the place of a part that works. */
  readonly plant?: Plant | undefined;
  /** By `run.node`, keys that the node reads in one get before its steps. The notation has no such get. */
  readonly readsFirst?: Readonly<Record<string, readonly Key[]>> | undefined;
}

/**
 * A registration brings a cache the updates that it missed. This slow pace keeps updates from arriving
 * before their `push` step, unless the schedule waits.
 */
const PACE: RegistrationPace = { intervalMs: 1_000, leaseMs: 30_000 };

/** @param text in the notation of `packages/contract/src/notation/scripted-line.ts` */
export async function playSchedule(text: string, options: PlayOptions): Promise<Outcome> {
  const schedule = scheduleOf(sourceLines(text.split('\n')).map(parseLine));
  const marks = new Map<string, Mark>();
  const mark = async (name: string, cluster: SimCluster, keys: readonly Key[]): Promise<void> => {
    const stored = new Map<Key, Capsule | undefined>();
    for (const key of keys) stored.set(key, await cluster.client.get(key));
    const statistics = new Map(schedule.workers.map((id) => [id, cluster.statisticsOf(id)]));
    marks.set(name, { statistics, answered: new Set(player.answers.keys()), stored });
  };
  const player = new SchedulePlayer(schedule, {
    levelOf: (run) => options.levels?.[run] ?? options.level,
    isTraced: true,
    afterTurn: (step, cluster) =>
      step.kind === 'mark' ? mark(step.mark, cluster, schedule.keys) : undefined,
  });
  const scripted = scenarioOf(schedule, player, options.clocks);
  const functions = scripted.functions.map((fn) => withFirstGet(fn, options.readsFirst?.[fn.name]));
  const scenario = { ...scripted, functions, pace: PACE };
  const simulation = await runSimulation(options.seed ?? '1', scenario, {
    plant: options.plant,
    ring: ringOf(schedule),
    steering: { place: player.place },
    steer: async ({ cluster, queue }) => {
      await player.play(cluster, queue);
      await mark(END_MARK, cluster, []);
    },
  });
  const { answers, envelopes } = player;
  return new Outcome({ simulation, scenario, runs: schedule.runs, answers, envelopes, marks });
}

function withFirstGet(
  scripted: ScenarioFunction,
  keys: readonly Key[] | undefined,
): ScenarioFunction {
  if (keys === undefined) return scripted;
  return {
    ...scripted,
    *script(...values) {
      yield* getAll(keys);
      return yield* scripted.script(...values);
    },
  };
}

const SEEDS = ['1', '2', '3'];

/** An expected value for each level. */
export type AtEveryLevel<T> = Readonly<Record<(typeof consistencyLevels)[number], T>>;

/**
 * Plays a schedule with several seeds at every level but serializable. There the reads that a schedule
 * stages would lose their validation, so that level has schedules of its own in serializable.sim.test.ts.
 * @param check throws if the outcome is wrong
 */
export async function playAtEveryLevel(
  schedule: string,
  options: Omit<PlayOptions, 'level' | 'seed'>,
  check: (outcome: Outcome, level: ConsistencyLevel) => void,
): Promise<void> {
  for (const level of consistencyLevels) {
    for (const seed of SEEDS)
      check(await playSchedule(schedule, { ...options, level, seed }), level);
  }
}
