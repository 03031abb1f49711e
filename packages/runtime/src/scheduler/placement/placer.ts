/**
 * Chooses an executor for every node of a plan. The schedule for an idle fleet is cached until the fleet
 * changes.
 *
 * One worker always stays responsive: if no other worker is sure to be free, functions get time slices, and
 * functions expected to compute for long wait for a dedicated worker.
 */
import {
  type DagEdge,
  type DagNode,
  type InvocationId,
  type Key,
  must,
  type NodeId,
  qualify,
  type Schedule,
  type SpaceId,
  type WorkerId,
} from '@stormglass/core';
import { SLICE_MS, UTILISATION_MAX, UTILISATION_PERIOD_MS } from '../../limits.ts';
import type { Clock } from '../../ports/clock.ts';
import { type ExecutorState, type Fleet, hasBulkWork, type WorkerState } from '../workers/fleet.ts';
import { workersOf } from '../state/placement.ts';
import type { Plan } from '../registry/plan.ts';

interface CachedSchedule {
  readonly revision: number;
  readonly schedule: Schedule;
}

export interface Placed {
  readonly schedule: Schedule;
  readonly sliceMs: number | undefined;
}

/** Places one attempt instead of the policy. Returns `undefined` to wait until a worker joins. */
export type PlaceAttempt = (invocation: InvocationId, attempt: number) => Placed | undefined;

/** The behaviour that earlier calls predict for an invocation. */
export interface Expectation {
  readonly isLong: boolean;
  readonly isBulk: boolean;
  /** One of its functions has never succeeded. */
  readonly isUntried: boolean;
}

/** A function that flushes or sends may have a visible effect before it is cut off. */
const hasEffects = /\b(?:flush|send)\b/u;

export class Placer {
  readonly #fleet: Fleet;
  readonly #clock: Clock;
  readonly #workersMax: number;
  readonly #withEffects: () => ReadonlySet<WorkerId>;
  readonly #idle = new WeakMap<Plan, CachedSchedule>();
  readonly #sliceable = new WeakMap<Plan, boolean>();

  /**
   * @param workersMax the limit of the worker pool; 0 without a pool
   * @param withEffects the workers whose attempts cannot move away from a long call
   */
  constructor(
    fleet: Fleet,
    clock: Clock,
    workersMax: number,
    withEffects: () => ReadonlySet<WorkerId> = () => new Set(),
  ) {
    this.#withEffects = withEffects;
    this.#fleet = fleet;
    this.#clock = clock;
    this.#workersMax = workersMax;
  }

  /** `undefined` if the invocation has to wait for a worker. */
  place(
    plan: Plan,
    refs: ReadonlyMap<NodeId, readonly Key[]>,
    { isLong, isBulk, isUntried }: Expectation,
  ): Placed | undefined {
    const fleet = this.#fleet;
    const free = fleet.freeWorkers();
    const nowUs = this.#clock.nowUs();
    const preferred = preferredOf(free, isBulk, nowUs);
    const isIdle = fleet.load === 0 && refs.size === 0 && !isLong && preferred === undefined;
    const known = isIdle ? this.#idle.get(plan) : undefined;
    if (known?.revision === fleet.revision) {
      return { schedule: known.schedule, sliceMs: this.#sliceFor(plan, known.schedule) };
    }
    const needsAnother = isLong || (isUntried && !this.isSliceable(plan));
    if (needsAnother && fleet.untaken === 1 && this.#isShared) return undefined;
    const { nodes, edges } = plan.dag;
    const schedule = placeByLocality(
      {
        nodes,
        edges,
        order: plan.order,
        keysOf: (node) => refs.get(node) ?? [],
        nowUs,
        preferred,
        spared:
          isLong && free.length > 1 ? sparedOf(free, this.#withEffects(), fleet, nowUs) : undefined,
      },
      fleet,
    );
    if (schedule === undefined) return undefined;
    if (isIdle) this.#idle.set(plan, { revision: fleet.revision, schedule });
    return { schedule, sliceMs: isLong ? undefined : this.#sliceFor(plan, schedule) };
  }

  /** Whether the pool may add a worker. */
  get mayGrow(): boolean {
    return this.#fleet.size < this.#workersMax;
  }

  /** Whether there is a pool, and it has or can add a second worker. */
  get #isShared(): boolean {
    return Math.max(this.#fleet.size, this.#workersMax) > 1 && this.#workersMax > 0;
  }

  #sliceFor(plan: Plan, schedule: Schedule): number | undefined {
    // On an idle fleet the call delays nobody, and a spare process stands by for new arrivals.
    if (!this.#isShared || this.#fleet.load === 0) return undefined;
    const isOtherSure = this.#fleet
      .freeWorkers()
      .some(({ id, holders }) => holders === 0 && !workersOf(schedule).includes(id));
    return isOtherSure || !this.isSliceable(plan) ? undefined : SLICE_MS;
  }

  /** Whether an attempt can be cut off without having had an effect. */
  isSliceable(plan: Plan): boolean {
    const known = this.#sliceable.get(plan);
    if (known !== undefined) return known;
    const isSliceable = ![...plan.definitions.values()].some(({ source }) =>
      hasEffects.test(source),
    );
    this.#sliceable.set(plan, isSliceable);
    return isSliceable;
  }
}

/**
 * Small calls avoid workers with bulk work. A bulk call prefers the worker of the previous bulk call, which
 * has its keys cached, unless that call still runs. `undefined` where no worker has bulk work.
 */
function preferredOf(
  free: readonly WorkerState[],
  isBulk: boolean,
  nowUs: number,
): ReadonlySet<WorkerId> | undefined {
  if (!free.some((worker) => hasBulkWork(worker, nowUs))) return undefined;
  const available = free.filter(({ bulkAttempts }) => bulkAttempts === 0);
  const fitting = available.filter((worker) => hasBulkWork(worker, nowUs) === isBulk);
  return new Set((fitting.length > 0 ? fitting : available).map(({ id }) => id));
}

/**
 * The worker to spare for short calls: the most loaded of those whose attempts cannot move, or else of
 * those sure to stay free. Ties go to the last permanent worker, because DAGs land on the first in a quiet
 * cluster and have their keys there; then to the worker with most warm functions, so that short calls do
 * not start cold whenever a worker joins.
 */
const sparedOf = (
  free: readonly WorkerState[],
  withEffects: ReadonlySet<WorkerId>,
  fleet: Fleet,
  nowUs: number,
): WorkerId | undefined => {
  const tied = free.filter(({ id }) => withEffects.has(id));
  const sure = free.filter((worker) => worker.holders === 0 && !hasBulkWork(worker, nowUs));
  const all = [tied, sure].find(({ length }) => length > 0) ?? free;
  return all
    .toReversed()
    .toSorted((a, b) => fleet.loadOf(b) - fleet.loadOf(a) || warmthOf(b) - warmthOf(a))[0]?.id;
};

const warmthOf = ({ isExtra, executors }: WorkerState): number =>
  isExtra ? executors.reduce((sum, { warm }) => sum + warm.size, 0) : Number.MAX_SAFE_INTEGER;

export interface PlacementRequest {
  readonly space?: SpaceId | undefined;
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
  /** The nodes in topological order. */
  readonly order: readonly NodeId[];
  /** Keys that the arguments of a node name, as `{"$ref": key}`. */
  readonly keysOf: (node: NodeId) => readonly Key[];
  /** Microseconds since the cluster started. */
  readonly nowUs: number;
  /** Workers that rank first, unless their executors are full. */
  readonly preferred?: ReadonlySet<WorkerId> | undefined;
  /** A worker to exclude. */
  readonly spared?: WorkerId | undefined;
}

/** With this many nodes an executor is full, and its cached keys no longer attract more. */
const BUSY_LOAD = 4;

/**
 * The placement policy (docs/protocol.md#scheduling). Returns `undefined` if no executor is available.
 *
 * Executors are ranked by: preferred worker; not busy; most argument keys cached; lowest load; known
 * utilisation; lowest load of the worker, whose executors share a thread; nearness to the upstream result;
 * warm isolate. The first of equals wins, so a repeated DAG lands on the same caches.
 *
 * An executor without load is never busy, because the scheduler's count is newer than any report.
 */
export const placeByLocality = (request: PlacementRequest, fleet: Fleet): Schedule | undefined => {
  const { spared } = request;
  const candidates =
    spared === undefined
      ? fleet.candidates()
      : fleet.candidates().filter(({ worker }) => worker !== spared);
  if (candidates.length === 0) return undefined;
  const schedule = new Map<NodeId, { worker: string; executor: string }>();
  /** Indexed like `candidates`. */
  const loads = candidates.map(({ load }) => load);
  const continued = new Set<NodeId>();
  const edgesInto = Map.groupBy(request.edges, ({ to }) => to);
  const functions = new Map(request.nodes.map((node) => [node.id, node.function]));
  let rank: number[] = [];
  let highest: number[] = [];
  for (const node of request.order) {
    const upstream = edgesInto.get(node)?.find(({ from }) => !continued.has(from))?.from;
    const placed = upstream === undefined ? undefined : schedule.get(upstream);
    const keys = request.keysOf(node);
    const name = must(functions.get(node), `${node} is a node of the DAG`);
    let chosenAt = 0;
    for (let at = 0; at < candidates.length; at += 1) {
      const candidate = must(candidates[at], 'a candidate');
      const isInherited = candidate.id === placed?.executor;
      const load = loads[at] ?? 0;
      // The upstream function has returned when this one starts, so its place counts as free.
      const ahead = isInherited ? Math.max(0, load - 1) : load;
      const utilisation = ahead === 0 ? 0 : utilisationOf(candidate, request.nowUs);
      const isFull = ahead >= BUSY_LOAD;
      rank[0] = !isFull && request.preferred?.has(candidate.worker) === true ? 1 : 0;
      rank[1] = isFull || (utilisation ?? 0) > UTILISATION_MAX ? 0 : 1;
      rank[2] = isFull || keys.length === 0 ? 0 : cachedKeys(candidate, keys, fleet);
      rank[3] = -ahead;
      rank[4] = utilisation === undefined ? 0 : 1;
      rank[5] = -workerLoad(candidates, loads, candidate.worker, placed?.executor);
      rank[6] = isInherited ? 1 : 0;
      rank[7] = placed?.worker === candidate.worker ? 1 : 0;
      rank[8] = candidate.warm.has(qualify(request.space, name)) ? 1 : 0;
      if (at > 0 && !isHigher(rank, highest)) continue;
      chosenAt = at;
      [rank, highest] = [highest, rank];
    }
    const chosen = must(candidates[chosenAt], 'there is a candidate');
    schedule.set(node, { worker: chosen.worker, executor: chosen.id });
    if (chosen.id === placed?.executor && upstream !== undefined) continued.add(upstream);
    else loads[chosenAt] = (loads[chosenAt] ?? 0) + 1;
  }
  return schedule;
};

/** `undefined` without a recent report: the executor then counts as neither busy nor idle. */
const utilisationOf = ({ report }: ExecutorState, nowUs: number): number | undefined =>
  report !== undefined && nowUs - report.atUs <= 2 * UTILISATION_PERIOD_MS * 1_000
    ? report.utilisation
    : undefined;

const workerLoad = (
  candidates: readonly ExecutorState[],
  loads: readonly number[],
  worker: string,
  inherited: string | undefined,
): number => {
  let load = 0;
  for (let at = 0; at < candidates.length; at += 1) {
    const candidate = candidates[at];
    if (candidate?.worker !== worker) continue;
    const count = loads[at] ?? 0;
    load += candidate.id === inherited ? Math.max(0, count - 1) : count;
  }
  return load;
};

const cachedKeys = (candidate: ExecutorState, keys: readonly Key[], fleet: Fleet): number => {
  const cached = fleet.worker(candidate.worker)?.keys;
  return cached === undefined ? 0 : keys.filter((key) => cached.has(key)).length;
};

const isHigher = (a: readonly number[], b: readonly number[]): boolean => {
  for (let at = 0; at < a.length; at += 1) {
    const difference = (a[at] ?? 0) - (b[at] ?? 0);
    if (difference !== 0) return difference > 0;
  }
  return false;
};
