/**
 * Decides where an attempt runs, using one policy for all spaces
 * (docs/internals/adr/0022-one-isolation-policy.md):
 *
 * - By default, an attempt shares workers with others, and its functions are time-sliced.
 * - An attempt that was cut off, or whose function is known to compute for a long time, gets its own workers.
 *   It waits rather than take the last free worker.
 * - An attempt whose function is known to have effects is not time-sliced, since a cut-off would repeat them.
 *
 * Nodes that need another machine's labels go to lent workers (`remote-nodes.ts`).
 *
 * Spaces differ only in their `RunLimits`. If the limits allow sharing workers without time slicing, an
 * attempt is not time-sliced as long as it cannot delay other runs.
 */
import type { ExecutorId, InvocationId, Key, NodeId, Schedule, WorkerId } from '@stormglass/core';
import { MAIN_RUN_LIMITS, type RunLimits, SLICE_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { FunctionQueue } from '../queue/function-queue.ts';
import type { Plan } from '../registry/plan.ts';
import { isInProgress, scheduleOf } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';
import { type Placement, workersOf } from '../state/placement.ts';
import type { Fleet, WorkerState } from '../workers/fleet.ts';
import { BulkCalls, hasBulkWork } from './bulk-calls.ts';
import type { FunctionHistory } from './function-history.ts';
import { withShares } from './list-shares.ts';
import { placeByLocality, type PlacementRequest } from './locality.ts';
import type { RemoteNodes } from './remote-nodes.ts';
import { SpaceShares } from './space-shares.ts';
import type { WarmWorkers } from './warm-workers.ts';

/** How long a Python call holds its worker's thread. */
const PYTHON_THREAD_MS = 0.2;

type Placed = Pick<Placement, 'schedule' | 'sliceMs'>;

/** Overrides the placement policy for one attempt. Returns `undefined` to wait until a worker joins. */
export type PlaceAttempt = (invocation: InvocationId, attempt: number) => Placed | undefined;

export interface PlacerOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly history: FunctionHistory;
  readonly remote: RemoteNodes;
  /** If absent, Python functions are placed like JavaScript functions. */
  readonly warm?: WarmWorkers | undefined;
  readonly place: PlaceAttempt | undefined;
  /** The maximum size of the worker pool; 0 without a pool. */
  readonly workersMax: number;
  readonly inFlight: () => readonly Invocation[];
  /** Called when an executor of the worker has no placed nodes left. */
  readonly onIdle: (worker: WorkerId) => void;
}

/** An attempt's expected behaviour, and the limits of its space. */
interface Needs {
  readonly limits: RunLimits;
  /** Whether the attempt gets its own workers. */
  readonly isAlone: boolean;
  readonly hasEffects: boolean;
  readonly isBulk: boolean;
  readonly isUntried: boolean;
  readonly paced: PlacementRequest['paced'];
}

interface Taking {
  readonly needs: Needs;
  readonly functionQueue: Pick<FunctionQueue, 'workMs'>;
  readonly placedUs: number;
}

/** Time slices shrink as the load grows, so that the slices of all placed work add up to about this much. */
const ROUND_MS = 200;

export class Placer {
  readonly shares: SpaceShares;
  readonly bulk: BulkCalls;
  readonly remote: RemoteNodes;
  readonly #options: PlacerOptions;
  readonly #fleet: Fleet;
  /** The schedule on an idle fleet, valid until the fleet changes. */
  readonly #idle = new WeakMap<Plan, { readonly revision: number; readonly schedule: Schedule }>();
  /** The requests that had to wait, so that the last free worker stays available to other calls. */
  readonly #keptOffLastWorker = new WeakSet<Invocation['request']>();

  constructor(options: PlacerOptions) {
    this.#options = options;
    this.#fleet = options.fleet;
    this.remote = options.remote;
    this.shares = new SpaceShares(options.workersMax);
    this.bulk = new BulkCalls(options.fleet, options.ports.clock);
  }

  /** Whether the pool may add a worker. */
  get mayGrow(): boolean {
    return this.#fleet.size < this.#options.workersMax;
  }

  /**
   * Chooses the attempt's executors and occupies them until {@link release}. Returns `undefined` if the
   * attempt has to wait.
   * @param isWaiting whether an earlier placement of this attempt failed
   */
  place(
    invocation: Invocation,
    isWaiting: boolean,
    functionQueue: Pick<FunctionQueue, 'workMs' | 'paced'>,
  ): Placement | undefined {
    if (this.#mustWait(invocation.plan)) return undefined;
    const placedUs = this.#options.ports.clock.nowUs();
    const needs = this.#needsOf(invocation, isWaiting, functionQueue.paced(placedUs / 1_000));
    const placed = this.#choose(invocation, needs);
    return placed && this.#take(invocation, placed, { needs, functionQueue, placedUs });
  }

  /** Like {@link place}, but uses the executor of the attempt's predecessor in a convoy. */
  placeBehind(
    invocation: Invocation,
    { schedule, isAlone }: Placement,
    functionQueue: Pick<FunctionQueue, 'workMs'>,
  ): Placement | undefined {
    if (isAlone || this.#options.place !== undefined) return undefined;
    const [id] = workersOf(schedule);
    const worker = this.#fleet.freeWorkers().find((candidate) => candidate.id === id);
    if (worker?.window.hasRoom !== true) return undefined;
    const needs = this.#needsOf(invocation, true, undefined);
    if (needs.isAlone || needs.hasEffects || needs.isBulk || needs.limits.isLimited)
      return undefined;
    const placed = { schedule, sliceMs: this.#sliceFor(schedule, needs) };
    const placedUs = this.#options.ports.clock.nowUs();
    return this.#take(invocation, placed, { needs, functionQueue, placedUs });
  }

  #take(
    invocation: Invocation,
    { schedule, sliceMs }: Placed,
    { needs, functionQueue, placedUs }: Taking,
  ): Placement {
    const { isAlone, isUntried } = needs;
    const { slicedStops } = this.#fleet;
    const threadMs = invocation.plan.python === 'all' ? PYTHON_THREAD_MS : functionQueue.workMs;
    const reportsStart = this.#addToWindows(invocation, schedule, threadMs);
    const placement = {
      schedule,
      sliceMs,
      placedUs,
      isAlone,
      isUntried,
      reportsStart,
      slicedStops,
    };
    this.#occupy(invocation, placement, needs);
    return placement;
  }

  release(invocation: Invocation, { schedule, sliceMs }: Placement): void {
    const { id } = invocation;
    this.bulk.onEnded(invocation);
    this.shares.onEnded(invocation);
    for (const { executor, worker } of schedule.values()) {
      this.#fleet.worker(worker)?.window.remove(invocation.attempt);
      this.#addLoad(executor, -1);
    }
    if (sliceMs !== undefined || invocation.plan.python === 'all') return;
    for (const worker of workersOf(schedule)) {
      this.#fleet.addUnsliced(worker, -1);
      this.#fleet.endReservation(worker, id);
    }
  }

  /** Among the limited spaces, waiting invocations of a lower rank get a worker first. */
  rankOf(invocation: Invocation): number {
    return this.shares.rankOf(invocation, this.#options.history.isUntried(invocation.plan));
  }

  /** A call that may be short can overtake a call that is waiting for its own workers. */
  mayOvertake(invocation: Invocation, first: Invocation): boolean {
    const { history } = this.#options;
    const isLong = invocation.isolation.wasCutOff || history.wasLong(invocation);
    return !isLong && this.wantsOwnWorkers(first);
  }

  /** Whether a waiting invocation needs its own workers, and so must leave the last free worker to others. */
  wantsOwnWorkers(invocation: Invocation): boolean {
    return invocation.isolation.wasCutOff || this.#options.history.isLong(invocation, true);
  }

  /**
   * Whether a waiting invocation was refused the only free worker. The pool has to grow for it even if its
   * calls are short, or it would wait beside an idle worker until its timeout.
   */
  waitsForAnotherWorker({ request }: Invocation): boolean {
    return this.#isLastWorkerKept && this.#keptOffLastWorker.has(request);
  }

  /**
   * The limits that apply to placement. If the pool cannot have a second worker, there is nothing to ration,
   * so the limits of `main` apply.
   */
  limitsOf({ limits }: Plan): RunLimits {
    return this.#options.workersMax > 1 ? limits : MAIN_RUN_LIMITS;
  }

  /** Checked before anything else, so that a call does not use up a trial when there is no room for it. */
  #mustWait(plan: Plan): boolean {
    if (this.#fleet.hasRoom || this.#options.place !== undefined) return false;
    return !plan.limits.isLimited && !this.remote.has(plan);
  }

  #needsOf(invocation: Invocation, isWaiting: boolean, paced: Needs['paced']): Needs {
    const { history } = this.#options;
    const { plan, attempt } = invocation;
    const { wasCutOff } = invocation.isolation;
    const limits = this.limitsOf(plan);
    // Python blocks no worker, so it needs neither a time slice nor a worker of its own.
    const mayBlock = plan.python !== 'all';
    const hasEffects = mayBlock && history.hasEffects(plan);
    const isLastWorker = this.#fleet.untaken === 1;
    // Be cautious in two cases: waiting calls must not all start at the same time, and a call without a time
    // slice could not be cut off on the last worker.
    const isSuspect = history.isLong(invocation, isWaiting || (isLastWorker && hasEffects));
    // Instead of waiting for a worker, a call that is expected to be long may get one time slice to prove
    // that it is short.
    const mayBeTried =
      isLastWorker &&
      !hasEffects &&
      !limits.isLimited &&
      this.#fleet.load > 0 &&
      (attempt.number === 1 || !this.mayGrow);
    const isLong = wasCutOff || (isSuspect && !(mayBeTried && history.takeTrial(invocation)));
    return {
      limits,
      isAlone: (mayBlock && isLong) || (hasEffects && !limits.mayShareUnsliced),
      hasEffects,
      isBulk: this.bulk.isExpected(invocation),
      isUntried: history.isUntried(plan),
      paced,
    };
  }

  #choose(invocation: Invocation, needs: Needs): Placed | undefined {
    const { place } = this.#options;
    if (place !== undefined) return place(invocation.id, invocation.attempt.number);
    if (needs.limits.isLimited && needs.isAlone && !this.shares.askToReserve(invocation))
      return undefined;
    const { plan, request } = invocation;
    const ofNodes = this.remote.has(plan)
      ? this.remote.place(plan, {
          local: (part) => this.#onThisMachine(part, request, needs),
          remote: (part, among) =>
            this.#byLocality(part, refsOf(request), { among, paced: needs.paced }),
        })
      : this.#onThisMachine(plan, request, needs);
    if (ofNodes === undefined) return undefined;
    // Do not redirect an attempt with its own workers, or it might take the worker that must stay free.
    const warm = plan.python === 'none' || needs.isAlone ? undefined : this.#options.warm;
    const redirected = warm?.redirect(ofNodes, plan, request.secrets, ({ id }) =>
      this.#workersFor(plan, id),
    );
    const schedule = this.#withShares(redirected ?? ofNodes, invocation, needs, warm);
    return {
      schedule,
      sliceMs: plan.python === 'all' ? undefined : this.#sliceFor(schedule, needs),
    };
  }

  /** Spreads lists over more workers. A limited space has only short lists, which do not justify that. */
  #withShares(
    schedule: Schedule,
    { plan, request }: Invocation,
    { isAlone }: Needs,
    warm: WarmWorkers | undefined,
  ): Schedule {
    if (plan.lists.length === 0 || plan.limits.isLimited) return schedule;
    return withShares(schedule, plan.lists, {
      workersFor: (node, home) => {
        const workers = this.#workersFor(plan, node.id);
        return warm?.sharersOf(workers, { plan, node, home }, request.secrets) ?? workers;
      },
      spared: isAlone ? this.#sparedWorker() : undefined,
      nowUs: this.#options.ports.clock.nowUs(),
    });
  }

  #workersFor(plan: Plan, node: NodeId): readonly WorkerState[] {
    return this.remote.lentWorkersFor(plan, node) ?? this.#fleet.freeWorkers();
  }

  #onThisMachine(plan: Plan, request: Invocation['request'], needs: Needs): Schedule | undefined {
    return needs.isAlone
      ? this.#ownWorkers(plan, request, needs)
      : this.#sharedWorkers(plan, request, needs);
  }

  #sharedWorkers(plan: Plan, request: Invocation['request'], needs: Needs): Schedule | undefined {
    const fleet = this.#fleet;
    // An untried function might never return, and without a time slice nothing would cut it off.
    if (needs.hasEffects && needs.isUntried && this.#isLastWorkerKept)
      return this.#keepOffLastWorker(request);
    const refs = refsOf(request);
    const preferred = this.#preferred(needs);
    // A bulk call leaves the last free worker unused, and waits, only while the pool is adding another
    // worker.
    const isGrowing = this.#isLastWorkerKept && fleet.isTaken && this.mayGrow;
    if (needs.isBulk && (fleet.freeWorkers().length > 1 || isGrowing)) {
      const spared = this.bulk.sparedWorker(plan);
      if (spared !== undefined && isGrowing) return this.#keepOffLastWorker(request);
      return this.#byLocality(plan, refs, { preferred, spared, paced: needs.paced });
    }
    const isIdle =
      fleet.load === 0 && refs.size === 0 && preferred === undefined && !needs.paced?.size;
    const known = isIdle ? this.#idle.get(plan) : undefined;
    if (known?.revision === fleet.revision) return known.schedule;
    const schedule = this.#byLocality(plan, refs, { preferred, paced: needs.paced });
    if (isIdle && schedule !== undefined)
      this.#idle.set(plan, { revision: fleet.revision, schedule });
    return schedule;
  }

  #ownWorkers(plan: Plan, request: Invocation['request'], needs: Needs): Schedule | undefined {
    if (this.#isLastWorkerKept) return this.#keepOffLastWorker(request);
    if (needs.limits.mayShareUnsliced) {
      const among = {
        preferred: this.#preferred(needs),
        spared: this.#sparedWorker(),
        paced: needs.paced,
      };
      return this.#byLocality(plan, refsOf(request), among);
    }
    // All nodes go to one executor, so parallel loops share one thread and one deadline.
    const executor = this.#idleWorker()?.executors[0];
    if (executor === undefined) return undefined;
    const place = { worker: executor.worker, executor: executor.id };
    return new Map(plan.order.map((node) => [node, place]));
  }

  #sliceFor(schedule: Schedule, { limits, isAlone, hasEffects }: Needs): number | undefined {
    if (isAlone || hasEffects) return undefined;
    if (limits.mayShareUnsliced && this.#delaysNobody(schedule)) return undefined;
    const shareMs = Math.round(ROUND_MS / (this.#fleet.load + workersOf(schedule).length));
    return Math.max(limits.sliceMsMin, Math.min(SLICE_MS, shareMs));
  }

  /** Whether short calls would have a worker even if this attempt never yielded. */
  #delaysNobody(schedule: Schedule): boolean {
    // On an idle fleet, a spare process stands by for new arrivals.
    if (!this.#mayHaveTwoWorkers || this.#fleet.load === 0) return true;
    return this.#fleet
      .freeWorkers()
      .some(({ id, unsliced }) => unsliced === 0 && !workersOf(schedule).includes(id));
  }

  get #mayHaveTwoWorkers(): boolean {
    const { workersMax } = this.#options;
    return workersMax > 0 && Math.max(this.#fleet.size, workersMax) > 1;
  }

  /** Whether only one worker is free and must be kept for short calls. */
  get #isLastWorkerKept(): boolean {
    return this.#fleet.untaken === 1 && this.#mayHaveTwoWorkers;
  }

  /** Records the reason for {@link waitsForAnotherWorker}, and returns no schedule. */
  #keepOffLastWorker(request: Invocation['request']): undefined {
    this.#keptOffLastWorker.add(request);
  }

  /** An untried function may well use the keys of the last bulk call. */
  #preferred({ isBulk, isUntried }: Needs): ReadonlySet<WorkerId> | undefined {
    return this.bulk.preferredWorkers(isBulk || isUntried);
  }

  #byLocality(
    { space, dag: { nodes, edges }, order }: Plan,
    refs: Refs,
    {
      preferred,
      spared,
      among,
      paced,
    }: Pick<PlacementRequest, 'preferred' | 'spared' | 'among' | 'paced'>,
  ): Schedule | undefined {
    const keysOf = (node: NodeId): readonly Key[] => refs.get(node) ?? [];
    const nowUs = this.#options.ports.clock.nowUs();
    return placeByLocality(
      { space, nodes, edges, order, keysOf, nowUs, preferred, spared, among, paced },
      this.#fleet,
    );
  }

  /**
   * Chooses the worker to keep free for short calls. It is the most loaded of the workers whose attempts
   * cannot move, or else of the workers that are sure to stay free.
   *
   * Ties go to the last permanent worker, because in a quiet cluster DAGs land on the first worker and have
   * their keys there. Among extra workers, ties go to the worker with the most warm functions, so that short
   * calls do not start cold whenever a worker joins.
   */
  #sparedWorker(): WorkerId | undefined {
    const { fleet, history, inFlight, ports } = this.#options;
    const free = fleet.freeWorkers();
    if (free.length < 2) return undefined;
    const withEffects = new Set(
      inFlight()
        .filter(({ attempt, plan }) => isInProgress(attempt) && history.hasEffects(plan))
        .flatMap(({ attempt }) => workersOf(scheduleOf(attempt))),
    );
    const nowUs = ports.clock.nowUs();
    const tied = free.filter(({ id }) => withEffects.has(id));
    const sure = free.filter((worker) => worker.unsliced === 0 && !hasBulkWork(worker, nowUs));
    const all = [tied, sure].find(({ length }) => length > 0) ?? free;
    return all
      .toReversed()
      .toSorted((a, b) => fleet.loadOf(b) - fleet.loadOf(a) || warmthOf(b) - warmthOf(a))[0]?.id;
  }

  /**
   * Returns the newest idle worker, since the oldest workers have the warm functions. If the pool cannot
   * grow, falls back to the least loaded worker.
   */
  #idleWorker(): WorkerState | undefined {
    const fleet = this.#fleet;
    const least = fleet
      .freeWorkers()
      .toSorted((a, b) => fleet.loadOf(b) - fleet.loadOf(a))
      .at(-1);
    return least && (fleet.isIdle(least.id) || !this.mayGrow) ? least : undefined;
  }

  /**
   * Adds the attempt to its workers' send windows, and returns whether any of them is now full. Placements
   * that override the policy ignore the windows.
   */
  #addToWindows({ attempt }: Invocation, schedule: Schedule, workMs: number): boolean {
    if (this.#options.place !== undefined) return false;
    const workers = workersOf(schedule);
    let isFull = false;
    for (const worker of workers) {
      const window = this.#fleet.worker(worker)?.window;
      window?.add(attempt, workMs / workers.length);
      isFull ||= window?.hasRoom === false;
    }
    return isFull;
  }

  #occupy(invocation: Invocation, placement: Placement, needs: Needs): void {
    const { schedule, sliceMs, placedUs } = placement;
    const { limits, isAlone } = needs;
    for (const { executor } of schedule.values()) this.#addLoad(executor, 1);
    if (needs.isBulk) this.bulk.onPlaced(invocation, schedule);
    if (limits.isLimited && isAlone) this.shares.onReserved(invocation);
    if (sliceMs !== undefined || invocation.plan.python === 'all') return;
    const workers = workersOf(schedule);
    for (const worker of workers) this.#fleet.addUnsliced(worker, 1);
    if (!isAlone || limits.mayShareUnsliced) return;
    const reservation = { invocation: invocation.id, sinceUs: placedUs };
    for (const worker of workers) this.#fleet.reserve(worker, reservation);
  }

  #addLoad(executor: ExecutorId, nodes: number): void {
    const state = this.#fleet.executor(executor);
    if (state === undefined) return;
    this.#fleet.addLoad(state, nodes);
    if (state.load === 0) this.#options.onIdle(state.worker);
  }
}

const warmthOf = ({ isExtra, executors }: WorkerState): number =>
  isExtra ? executors.reduce((sum, { warm }) => sum + warm.size, 0) : Number.MAX_SAFE_INTEGER;

/** Node → the keys that its arguments name. */
type Refs = ReadonlyMap<NodeId, readonly Key[]>;

const NO_REFS: Refs = new Map();

function refsOf(request: MessageOf<'scheduler.invoke'>): Refs {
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
