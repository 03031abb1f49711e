/**
 * Places the attempts of limited spaces, whose code may be anything. Such an attempt either shares workers
 * under a time slice, or has one worker to itself. So it blocks others only briefly.
 */
import type { ExecutorId, Failure, Key, NodeId, SpaceId } from '@stormglass/core';
import { SLICE_MS } from '../../limits.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Fleet, WorkerState } from '../workers/fleet.ts';
import type { Invocation } from '../state/invocation.ts';
import { executorsOf, workersOf } from '../state/placement.ts';
import { placeByLocality, type Placed } from './placer.ts';
import type { Plan } from '../registry/plan.ts';

/** Slices shrink with the load, so that those of all placed work add up to about this. */
const ROUND_MS = 200;
const SLICE_MS_MIN = 25;
/** Workers that spaces cannot reserve: one for short calls, one for a long call of `main`. */
const UNRESERVED_WORKERS = 2;
/** Workers for all the spaces together whose last invocation ran out of time. */
const RUNAWAY_WORKERS_MAX = 2;

/**
 * Attempts that may queue at the workers. Further ones wait in the scheduler, where they use up no running
 * time and stand in nobody's way.
 */
const STARTING_MAX = 4;

const flushingPlans = new WeakMap<Plan, boolean>();

const COMMENTS = /\/\/.*|\/\*[^]*?(?:\*\/|$)/gu;

/**
 * A flush must not be repeated after a cut-off. Mail may be: in a space it stays within the attempt. This
 * guess only saves an attempt, since executors stop a time-sliced one before it flushes.
 */
function mayFlush(plan: Plan): boolean {
  const known =
    flushingPlans.get(plan) ??
    [...plan.definitions.values()].some(({ source }) =>
      /\bflush\(/u.test(source.replaceAll(COMMENTS, '')),
    );
  flushingPlans.set(plan, known);
  return known;
}

export class SpacePlacer {
  readonly #fleet: Fleet;
  readonly #clock: Clock;
  readonly #workersMax: number;
  /** Invocation → ends the reservation of its worker. */
  readonly #reservations = new Map<Invocation, () => void>();
  /** Invocation → the executors that have not yet got to its time-sliced attempt. */
  readonly #starting = new Map<Invocation, Set<ExecutorId>>();
  readonly #needingOwnWorker = new WeakSet<Invocation>();
  readonly #runaways = new Set<SpaceId | undefined>();

  /** @param workersMax the limit of the worker pool, at least 2 */
  constructor(fleet: Fleet, clock: Clock, workersMax: number) {
    this.#fleet = fleet;
    this.#clock = clock;
    this.#workersMax = workersMax;
  }

  /** `undefined` if the invocation has to wait for a worker. */
  place(
    invocation: Invocation,
    refs: ReadonlyMap<NodeId, readonly Key[]>,
    isLong: boolean,
  ): Placed | undefined {
    const { plan } = invocation;
    if (isLong || mayFlush(plan)) return this.#placeAlone(invocation);
    if (this.#starting.size >= STARTING_MAX) return undefined;
    const { nodes, edges } = plan.dag;
    const keysOf = (node: NodeId): readonly Key[] => refs.get(node) ?? [];
    const schedule = placeByLocality(
      { space: plan.space, nodes, edges, order: plan.order, keysOf, nowUs: this.#clock.nowUs() },
      this.#fleet,
    );
    if (schedule === undefined) return undefined;
    this.#starting.set(invocation, new Set(executorsOf(schedule)));
    const shareMs = Math.round(ROUND_MS / (this.#fleet.load + workersOf(schedule).length));
    return { schedule, sliceMs: Math.max(SLICE_MS_MIN, Math.min(SLICE_MS, shareMs)) };
  }

  onStarted(invocation: Invocation, executor: ExecutorId): void {
    const executors = this.#starting.get(invocation);
    executors?.delete(executor);
    if (executors?.size === 0) this.#starting.delete(invocation);
  }

  /** Whether one more worker would let a waiting invocation begin. */
  wantsWorker(invocation: Invocation): boolean {
    return this.#needingOwnWorker.has(invocation) && this.#mayReserve(invocation);
  }

  /** Whether the spaces' share of the pool has room for the invocation. */
  #mayReserve(invocation: Invocation): boolean {
    const isRunaway = this.#isRunaway(invocation);
    // A runaway never takes the last of several reservations.
    const reservationsMax = this.#workersMax - UNRESERVED_WORKERS - (isRunaway ? 1 : 0);
    if (this.#reservations.size >= Math.max(1, reservationsMax)) return false;
    if (!isRunaway) return true;
    return (
      [...this.#reservations.keys()].filter((one) => this.#isRunaway(one)).length <
      RUNAWAY_WORKERS_MAX
    );
  }

  /** Waiting invocations of a lower rank get a worker first. */
  rankOf(invocation: Invocation, isUntried: boolean): number {
    if (invocation.plan.space === undefined) return 0;
    if (this.#isRunaway(invocation)) return 4;
    if (!isUntried) return 1;
    return invocation.wasCutOff ? 3 : 2;
  }

  /** Call when an attempt has ended. */
  release(invocation: Invocation): void {
    this.#starting.delete(invocation);
    this.#reservations.get(invocation)?.();
    this.#reservations.delete(invocation);
  }

  /** An invocation that is cancelled, or that ends while it waits, shows nothing about the space's code. */
  onOutcome({ plan: { space }, attempt }: Invocation, failure: Failure | undefined): void {
    if (space === undefined || attempt.state.status === 'waiting' || failure?.type === 'cancelled')
      return;
    if (failure?.type === 'timeout') this.#runaways.add(space);
    else this.#runaways.delete(space);
  }

  forget(space: SpaceId): void {
    this.#runaways.delete(space);
  }

  #isRunaway({ plan }: Invocation): boolean {
    return this.#runaways.has(plan.space);
  }

  /** All nodes go to one executor, so parallel loops share one thread and one deadline. */
  #placeAlone(invocation: Invocation): Placed | undefined {
    this.#needingOwnWorker.add(invocation);
    const worker = this.#mayReserve(invocation) ? this.#workerToReserve() : undefined;
    const executor = worker?.executors[0];
    if (worker === undefined || executor === undefined) return undefined;
    this.#reservations.set(invocation, this.#fleet.reserve(worker, this.#clock.nowUs()));
    const place = { worker: worker.id, executor: executor.id };
    return {
      schedule: new Map(invocation.plan.order.map((node) => [node, place])),
      sliceMs: undefined,
    };
  }

  /** The newest idle worker, since the oldest have the warm functions. A full pool gives the least loaded. */
  #workerToReserve(): WorkerState | undefined {
    const fleet = this.#fleet;
    if (fleet.untaken < 2) return undefined;
    const least = fleet
      .freeWorkers()
      .toSorted((a, b) => fleet.loadOf(b) - fleet.loadOf(a))
      .at(-1);
    return least && (fleet.isIdle(least.id) || fleet.size >= this.#workersMax) ? least : undefined;
  }
}
