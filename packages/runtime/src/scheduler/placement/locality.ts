/**
 * Chooses an executor for every node of a DAG, near its keys and its upstream node. A pure function of what
 * the fleet knows.
 */
import {
  calleeOf,
  type DagEdge,
  type DagNode,
  type Key,
  must,
  type NodeId,
  qualify,
  type Schedule,
  type SpaceId,
  type WorkerId,
} from '@stormglass/core';
import { UTILISATION_MAX, UTILISATION_PERIOD_MS } from '../../limits.ts';
import { type ExecutorState, type Fleet, hasRoom } from '../workers/fleet.ts';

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
  /** Workers to exclude, because they already have as much work from this DAG as they can handle. */
  readonly paced?: Pick<ReadonlySet<WorkerId>, 'has' | 'size'> | undefined;
  /**
   * The candidates, by default this machine's free executors. Executors with a full send window are skipped.
   */
  readonly among?: readonly ExecutorState[] | undefined;
}

/** With this many nodes an executor is full, and its cached keys no longer attract more. */
const BUSY_LOAD = 4;
/**
 * A worker has memory for a few hundred warm functions. Once it has this many, a call prefers a worker where
 * its function is warm over an idle executor. A cold function goes to the worker with the fewest warm
 * functions, counted in steps of this size.
 */
const WARM_STEP = 32;

/**
 * Returns `undefined` if no executor is available (docs/internals/scheduling.md#scheduling).
 *
 * Executors are ranked by: preferred worker; not busy; most argument keys cached; memory ({@link WARM_STEP});
 * lowest load; known utilisation; lowest load of the worker, whose executors share a thread; nearness to the
 * upstream result; warm isolate. Ties go to the first candidate, so a repeated DAG lands on the same caches.
 *
 * An executor without load is never busy, because the scheduler's count is newer than any report.
 */
export const placeByLocality = (request: PlacementRequest, fleet: Fleet): Schedule | undefined => {
  const candidates = candidatesOf(request, fleet);
  if (candidates.length === 0) return undefined;
  const schedule = new Map<NodeId, { worker: string; executor: string }>();
  /** Indexed like `candidates`. */
  const loads = candidates.map(({ load }) => load);
  const continued = new Set<NodeId>();
  const edgesInto = Map.groupBy(request.edges, ({ to }) => to);
  const functions = new Map(request.nodes.map((node) => [node.id, calleeOf(node)]));
  let rank: number[] = [];
  let highest: number[] = [];
  for (const node of request.order) {
    const upstream = edgesInto.get(node)?.find(({ from }) => !continued.has(from))?.from;
    const placed = upstream === undefined ? undefined : schedule.get(upstream);
    const keys = request.keysOf(node);
    const name = qualify(request.space, must(functions.get(node), `${node} is a node of the DAG`));
    let chosenAt = 0;
    for (let at = 0; at < candidates.length; at += 1) {
      const candidate = must(candidates[at], 'a candidate');
      const isInherited = candidate.id === placed?.executor;
      const load = loads[at] ?? 0;
      // The upstream function will have returned when this node starts, so it does not count as load.
      const ahead = isInherited ? Math.max(0, load - 1) : load;
      const utilisation = ahead === 0 ? 0 : utilisationOf(candidate, request.nowUs);
      const isFull = ahead >= BUSY_LOAD;
      rank[0] = !isFull && request.preferred?.has(candidate.worker) === true ? 1 : 0;
      rank[1] = isFull || (utilisation ?? 0) > UTILISATION_MAX ? 0 : 1;
      rank[2] = isFull || keys.length === 0 ? 0 : cachedKeys(candidate, keys, fleet);
      const isWarm = candidate.warm.has(name);
      // This applies only to the first node. Later nodes follow it, or spread out to run in parallel.
      rank[3] = isWarm || schedule.size > 0 ? 0 : -Math.floor(candidate.warm.size / WARM_STEP);
      rank[4] = -ahead;
      rank[5] = utilisation === undefined ? 0 : 1;
      rank[6] = -workerLoad(candidates, loads, candidate.worker, placed?.executor);
      rank[7] = isInherited ? 1 : 0;
      rank[8] = placed?.worker === candidate.worker ? 1 : 0;
      rank[9] = isWarm ? 1 : 0;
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

function candidatesOf(
  { among, spared, paced }: PlacementRequest,
  fleet: Fleet,
): readonly ExecutorState[] {
  const all = among ?? fleet.candidates();
  if (spared === undefined && !paced?.size && all.every(hasRoom)) return all;
  return all.filter(
    (executor) => executor.worker !== spared && !paced?.has(executor.worker) && hasRoom(executor),
  );
}

/** Whether the executor is full, or has work and reports that it is mostly in use. */
export const isBusy = (executor: ExecutorState, nowUs: number): boolean =>
  executor.load >= BUSY_LOAD ||
  (executor.load > 0 && (utilisationOf(executor, nowUs) ?? 0) > UTILISATION_MAX);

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
