/**
 * Places attempts by the policy that applies to them, and keeps the fleet's account of what they hold.
 */
import type { ExecutorId, InvocationId, Key, NodeId, WorkerId } from '@stormglass/core';
import { LONG_CALL_START_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { isUnderWay, scheduleOf } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';
import { type Placement, workersOf } from '../state/placement.ts';
import type { Fleet } from '../workers/fleet.ts';
import { BulkCalls } from './bulk-calls.ts';
import type { ComputeHistory } from './compute-history.ts';
import { type Expectation, type PlaceAttempt, type Placed, Placer } from './placer.ts';
import { SpacePlacer } from './space-placer.ts';

export interface PlacementsOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly computeHistory: ComputeHistory;
  readonly place: PlaceAttempt | undefined;
  /** How many workers there may be at a time. */
  readonly workersMax: number;
  readonly inFlight: () => readonly Invocation[];
  /** An executor of the worker has no placed nodes left. */
  readonly onIdle: (worker: WorkerId) => void;
  /** A worker may have become free for waiting invocations. */
  readonly onRoom: () => void;
}

const NO_WORKERS: readonly WorkerId[] = [];

export class Placements {
  readonly placer: Placer;
  /** Absent if the pool cannot have a second worker; spaces are then placed like `main`. */
  readonly spaces: SpacePlacer | undefined;
  readonly bulk: BulkCalls;
  readonly #options: PlacementsOptions;

  constructor(options: PlacementsOptions) {
    const { fleet, ports, workersMax } = options;
    this.#options = options;
    this.placer = new Placer(fleet, ports.clock, workersMax, () => this.#workersWithEffects());
    this.spaces = workersMax > 1 ? new SpacePlacer(fleet, ports.clock, workersMax) : undefined;
    this.bulk = new BulkCalls(fleet, ports.clock);
  }

  /** `undefined` if the attempt has to wait for a worker. */
  place(invocation: Invocation, isWaiting: boolean): Placement | undefined {
    const { computeHistory, fleet, ports } = this.#options;
    const isLong = this.#isLong(invocation, isWaiting);
    const isBulk = this.bulk.isExpected(invocation);
    const isUntried = computeHistory.isUntried(invocation.plan);
    // An untried function may well use the keys of the last bulk call.
    const placed = this.#choose(invocation, { isLong, isUntried, isBulk: isBulk || isUntried });
    if (placed === undefined) return undefined;
    const { schedule, sliceMs } = placed;
    const { id } = invocation;
    const placedUs = ports.clock.nowUs();
    for (const { executor } of schedule.values()) this.#addLoad(executor, 1);
    if (isBulk) this.bulk.onPlaced(invocation, schedule);
    const holds = sliceMs === undefined ? workersOf(schedule) : NO_WORKERS;
    for (const worker of holds) fleet.hold(worker, { id, isLong, placedUs });
    const cancelClaimTimer = isLong && holds.length > 0 ? this.#limitClaim(id, holds) : undefined;
    return { schedule, sliceMs, placedUs, isLong, isUntried, holds, cancelClaimTimer };
  }

  release(invocation: Invocation, { schedule, holds, cancelClaimTimer }: Placement): void {
    cancelClaimTimer?.();
    this.bulk.onEnded(invocation);
    this.spaces?.release(invocation);
    for (const { executor } of schedule.values()) this.#addLoad(executor, -1);
    for (const worker of holds) this.#options.fleet.release(worker, invocation.id);
  }

  /** Waiting invocations of a lower rank get a worker first. */
  rankOf(invocation: Invocation): number {
    const isUntried = this.#options.computeHistory.isUntried(invocation.plan);
    return this.spaces?.rankOf(invocation, isUntried) ?? 0;
  }

  #choose(invocation: Invocation, expected: Expectation): Placed | undefined {
    const { id, attempt, plan, request } = invocation;
    if (this.#options.place !== undefined) return this.#options.place(id, attempt.number);
    return plan.space === undefined || this.spaces === undefined
      ? this.placer.place(plan, refsOf(request), expected)
      : this.spaces.place(invocation, refsOf(request), expected.isLong);
  }

  /** Whether the attempt needs a worker of its own. Instead of waiting for one, it may get a trial. */
  #isLong(invocation: Invocation, isWaiting: boolean): boolean {
    if (invocation.wasCutOff) return true;
    const { fleet, computeHistory } = this.#options;
    const { plan, attempt } = invocation;
    const isLastWorker = fleet.untaken === 1;
    const isSliceable = this.placer.isSliceable(plan);
    // Those that wait must not all begin at once, and nothing would cut off one without a time slice.
    const isCautious = isWaiting || (isLastWorker && !isSliceable);
    if (!computeHistory.isLong(invocation, isCautious)) return false;
    const mayBeTried =
      isLastWorker &&
      isSliceable &&
      plan.space === undefined &&
      fleet.load > 0 &&
      (attempt.number === 1 || !this.placer.mayGrow);
    return !(mayBeTried && computeHistory.takeTrial(invocation));
  }

  /** A long attempt claims its workers until it computes, or is found not to. */
  #limitClaim(invocation: InvocationId, workers: readonly WorkerId[]): Cancel {
    const { ports, fleet, onRoom } = this.#options;
    return ports.timers.after(LONG_CALL_START_MS, () => {
      for (const worker of workers) fleet.endClaim(worker, invocation);
      onRoom();
    });
  }

  /** The workers with an attempt that cannot move, or may soon be unable to, if a long call joins it. */
  #workersWithEffects(): ReadonlySet<WorkerId> {
    const withEffects = this.#options
      .inFlight()
      .filter(({ attempt, plan }) => isUnderWay(attempt) && !this.placer.isSliceable(plan));
    return new Set(withEffects.flatMap(({ attempt }) => workersOf(scheduleOf(attempt))));
  }

  #addLoad(executor: ExecutorId, nodes: number): void {
    const { fleet, onIdle } = this.#options;
    const state = fleet.executor(executor);
    if (state === undefined) return;
    fleet.addLoad(state, nodes);
    if (state.load === 0) onIdle(state.worker);
  }
}

const NO_REFS: ReadonlyMap<NodeId, readonly Key[]> = new Map();

/** Node → the keys that its arguments name. */
function refsOf(request: MessageOf<'scheduler.invoke'>): ReadonlyMap<NodeId, readonly Key[]> {
  let refs: Map<NodeId, Key[]> | undefined;
  for (const [node, parameters] of request.arguments) {
    for (const argument of parameters.values()) {
      if (!('ref' in argument)) continue;
      refs ??= new Map();
      refs.set(node, [...(refs.get(node) ?? []), argument.ref]);
    }
  }
  return refs ?? NO_REFS;
}
