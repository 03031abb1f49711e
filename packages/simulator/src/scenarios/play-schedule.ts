/**
 * Plays a scripted schedule on a simulated cluster, one step at a time. Pushes reach a cache only when
 * the schedule says so.
 */
import {
  assert,
  type Capsule,
  type ConsistencyLevel,
  type Key,
  must,
  type WorkerId,
  consistencyLevels,
} from '@stormglass/core';
import { HashRing, type InvocationAnswer, type Ownership } from '@stormglass/runtime';
import type { Plant } from '../cluster/planted.ts';
import { runSimulation, type SimulationHandle } from '../run/run-simulation.ts';
import { CALM_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { homeOf, stayHome } from '../workload/home-keys.ts';
import type { ClockError } from '../world/sim-clock.ts';
import type { Envelope } from '../world/sim-network.ts';
import type { SimDisk } from '../world/sim-store.ts';
import { END_MARK, Outcome, type Mark } from './outcome.ts';
import { parseSchedule } from './parse-schedule.ts';
import {
  argumentsOf,
  clusterFor,
  dagNameOf,
  runsOf,
  settlingOf,
  workersOf,
  type StepGate,
  type ScheduledRun,
} from './schedule-cluster.ts';
import type { RunLevels, RunName, ScriptedSchedule, StageStep } from './schedule.ts';

export interface PlayOptions {
  readonly level: ConsistencyLevel;
  /** Overrides `level` for individual runs. */
  readonly levels?: RunLevels | undefined;
  readonly clocks?: Readonly<Record<WorkerId, Partial<ClockError>>> | undefined;
  readonly seed?: string | undefined;
  /** Puts a defect in the place of a part that works. */
  readonly plant?: Plant | undefined;
}

/** Long enough for every message that is not kept back to arrive. */
const SETTLE_MS = 20;
/** A step that takes more virtual time than this fails as stuck. */
const STEP_TIMEOUT_MS = 120_000;

/** @param text in the notation of `schedule.ts` */
export async function playSchedule(text: string, options: PlayOptions): Promise<Outcome> {
  const player = new SchedulePlayer(parseSchedule(text), options);
  const simulation = await runSimulation(options.seed ?? '1', player.scenario, {
    plant: options.plant,
    ring: player.ring,
    steer: (handle) => player.play(handle),
  });
  return new Outcome({
    simulation,
    scenario: player.scenario,
    runs: player.runs,
    answers: player.answers,
    envelopes: player.envelopes,
    marks: player.marks,
  });
}

class SchedulePlayer implements StepGate {
  readonly scenario: Scenario;
  readonly runs: readonly ScheduledRun[];
  readonly answers = new Map<RunName, InvocationAnswer>();
  /** Every message between machines from the first step on. */
  readonly envelopes: Envelope[] = [];
  readonly marks = new Map<string, Mark>();
  readonly ring: Ownership;
  readonly #schedule: ScriptedSchedule;
  readonly #options: PlayOptions;
  readonly #begun = new Map<RunName, Promise<void>>();
  readonly #done = new Set<number>();
  readonly #disks = new Map<string, SimDisk>();
  /** The routes held by `keep` steps, as {@link routeOf} names them. */
  readonly #blockedRoutes = new Set<string>();
  #turn = -1;

  constructor(schedule: ScriptedSchedule, options: PlayOptions) {
    this.#schedule = schedule;
    this.#options = options;
    this.runs = runsOf(schedule);
    this.ring = ringOf(schedule);
    this.scenario = clusterFor(schedule, this, options.clocks);
  }

  isTurnOf(step: number): boolean {
    return this.#turn >= step;
  }

  done(step: number): void {
    this.#done.add(step);
  }

  async play(handle: SimulationHandle): Promise<void> {
    await this.#settleHomes(handle, stayHome.name);
    handle.cluster.network.setGate((envelope) => {
      this.envelopes.push(envelope);
      return (
        envelope.message.type.startsWith('cache.update') ||
        this.#blockedRoutes.has(routeOf(envelope))
      );
    });
    for (const [number, step] of this.#schedule.steps.entries()) {
      this.#turn = number;
      if (step.kind !== 'run') {
        await this.#stage(handle, step);
        continue;
      }
      const run = must(
        this.runs.find(({ name }) => name === step.run),
        step.run,
      );
      if (!this.#begun.has(run.name)) this.#begun.set(run.name, this.#invoke(handle, run));
      if (!step.isAwaited) continue;
      const isOver = (): boolean =>
        this.answers.has(run.name) || (number !== run.lastStep && this.#done.has(number));
      await waitUntil(handle, isOver, `step ${number + 1} of ${run.name}`);
      await handle.wait(SETTLE_MS);
    }
    await Promise.all(this.#begun.values());
    await handle.wait(SETTLE_MS);
    this.#mark(handle, END_MARK, new Map());
  }

  #mark({ cluster }: SimulationHandle, mark: string, stored: ReadonlyMap<Key, Capsule>): void {
    const workers = this.scenario.workers.map(({ id }) => id);
    const statistics = new Map(workers.map((id) => [id, cluster.statisticsOf(id)]));
    this.marks.set(mark, { statistics, answered: new Set(this.answers.keys()), stored });
  }

  async #stored({ cluster }: SimulationHandle): Promise<ReadonlyMap<Key, Capsule>> {
    const stored = new Map<Key, Capsule>();
    for (const key of keysOf(this.#schedule)) {
      const capsule = await cluster.client.get(key);
      if (capsule !== undefined) stored.set(key, capsule);
    }
    return stored;
  }

  /**
   * Caches one home key on each worker, so that referring to the key places a function there. The keys
   * stay absent, so reading them adds no dependency.
   */
  async #settleHomes({ cluster, wait }: SimulationHandle, dag: string): Promise<void> {
    const workers = workersOf(this.#schedule);
    const { failure } = await cluster.client.invoke({
      invocation: `${dag} at ${this.#turn}`,
      target: { dag },
      arguments: new Map(workers.map((id) => [id, new Map([['home', { ref: homeOf(id) }]])])),
      consistency: 'lww',
      trace: true,
    });
    assert(failure === undefined, `The stage could not be set: ${failure?.detail}`);
    await wait(100);
  }

  async #invoke({ cluster }: SimulationHandle, run: ScheduledRun): Promise<void> {
    const { level, levels } = this.#options;
    const before = this.#schedule.continues.get(run.name);
    const answer = await cluster.client.invoke({
      invocation: run.name,
      target: { dag: dagNameOf(run.name) },
      arguments: new Map(
        run.nodes.map((node) => [
          node.id,
          new Map([
            ['home', { ref: homeOf(node.cache) }],
            ...argumentsOf(node).map((key) => [key, { ref: key }] as const),
          ]),
        ]),
      ),
      consistency: levels?.[run.name] ?? level,
      sessionToken: before === undefined ? undefined : this.answers.get(before)?.sessionToken,
      trace: true,
    });
    this.answers.set(run.name, answer);
  }

  async #stage(handle: SimulationHandle, step: StageStep): Promise<void> {
    const { cluster, wait } = handle;
    switch (step.kind) {
      case 'init':
      case 'write':
        await cluster.client.put(step.key, JSON.stringify(step.value));
        break;
      case 'erase':
        await cluster.client.delete(step.key);
        break;
      case 'warm':
        await this.#warm(handle, step.cache, step.keys);
        break;
      case 'evict':
        for (const key of step.keys) cluster.evict(step.cache, key);
        break;
      case 'push':
        cluster.network.letPass(isUpdate(step.key, step.cache));
        break;
      case 'hold':
      case 'lose':
      case 'heal':
        this.#setLinks(handle, step);
        break;
      case 'keep':
        for (const machine of this.#machinesOf(step.machine)) {
          this.#blockedRoutes.add(`${step.type} to ${machine}`);
        }
        break;
      case 'pass':
        for (const machine of this.#machinesOf(step.machine)) {
          const kind = `${step.type} to ${machine}`;
          this.#blockedRoutes.delete(kind);
          cluster.network.letPass((envelope) => routeOf(envelope) === kind);
        }
        break;
      case 'crash':
        for (const machine of this.#machinesOf(step.machine)) {
          if (CALM_SCENARIO.storages.includes(machine)) cluster.crashStorage(machine, 1);
          else cluster.crashWorker(machine, 0);
        }
        await wait(100);
        break;
      case 'settle':
        await this.#settleHomes(handle, settlingOf(step.machine));
        break;
      case 'backup': {
        const [storage = ''] = this.#machinesOf(step.machine);
        this.#disks.set(storage, cluster.copyOfDisk(storage));
        break;
      }
      case 'restore': {
        const [storage = ''] = this.#machinesOf(step.machine);
        const disk = must(this.#disks.get(storage), `There is no backup of ${storage}`);
        cluster.crashStorage(storage, 1, disk);
        break;
      }
      case 'mark':
        this.#mark(handle, step.mark, await this.#stored(handle));
        break;
      case 'wait':
        await wait(step.durationMs);
        break;
    }
    await wait(SETTLE_MS);
  }

  #setLinks(
    { cluster }: SimulationHandle,
    { kind, from, to }: { kind: 'hold' | 'lose' | 'heal'; from: string; to: string },
  ): void {
    for (const sender of this.#machinesOf(from)) {
      for (const recipient of this.#machinesOf(to)) {
        if (kind === 'hold') cluster.network.hold(sender, recipient);
        else if (kind === 'lose') cluster.network.cut(sender, recipient);
        else cluster.network.heal(sender, recipient);
      }
    }
  }

  /** `store` is every storage node, `store(k)` the one that owns k. */
  #machinesOf(name: string): readonly string[] {
    if (name === 'store') return CALM_SCENARIO.storages;
    const owned = /^store\((?<key>.+)\)$/u.exec(name)?.groups?.['key'];
    return [owned === undefined ? name : this.ring.ownerOf('user', owned)];
  }

  async #warm(
    { cluster }: SimulationHandle,
    cache: WorkerId,
    keys: readonly string[],
  ): Promise<void> {
    const { failure } = await cluster.client.invoke({
      invocation: `warm ${cache} at ${this.#turn}`,
      target: { dag: 'warm' },
      arguments: new Map([
        [
          'warm',
          new Map<string, { ref: string } | { value: string }>([
            ['home', { ref: homeOf(cache) }],
            ['keys', { value: JSON.stringify(keys) }],
          ]),
        ],
      ]),
      consistency: 'lww',
      trace: true,
    });
    assert(failure === undefined, `${cache} could not be warmed: ${failure?.detail}`);
  }
}

const keysOf = ({ steps }: ScriptedSchedule): readonly Key[] => {
  const keys = steps.flatMap((step) => {
    if (step.kind === 'run') return 'key' in step.operation ? [step.operation.key] : [];
    return step.kind === 'init' || step.kind === 'write' ? [step.key] : [];
  });
  return [...new Set(keys)].toSorted();
};

const routeOf = ({ message, toMachine }: Envelope): string => `${message.type} to ${toMachine}`;

const isUpdate =
  (key: string | undefined, cache: WorkerId | undefined) =>
  ({ message, toMachine }: Envelope): boolean =>
    ((message.type === 'cache.update' && (key === undefined || message.key === key)) ||
      (message.type === 'cache.updates' &&
        (key === undefined || message.writes.some(([one]) => one === key)))) &&
    (cache === undefined || toMachine === cache);

/** Keys belong where the schedule says, all others where the hash ring puts them. */
function ringOf({ owners }: ScriptedSchedule): Ownership {
  const ring = new HashRing(CALM_SCENARIO.storages);
  return {
    nodes: ring.nodes,
    ownerOf: (space, key) =>
      (space === 'user' ? owners.get(key) : undefined) ?? ring.ownerOf(space, key),
  };
}

async function waitUntil(
  handle: SimulationHandle,
  isTrue: () => boolean,
  label: string,
): Promise<void> {
  const untilUs = handle.queue.nowUs + STEP_TIMEOUT_MS * 1_000;
  while (!isTrue()) {
    assert(handle.queue.nowUs < untilUs, `This never ended: ${label}`);
    await handle.wait(1);
  }
}

const SEEDS = ['1', '2', '3'];

/** An expected value for each level. */
export type AtEveryLevel<T> = Readonly<Record<ConsistencyLevel, T>>;

/**
 * Plays a schedule at every level with several seeds.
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
