/**
 * Computes how many machines a cluster should have, and why. The planner is pure: it reads no clock and
 * starts nothing. All history that it needs is in the snapshot, and Kubernetes or `cluster local` acts on the
 * result (docs/operating/scaling.md).
 */

/** The time between two plans. */
export const PLAN_PERIOD_MS = 15_000;
/** Machines are removed only if the peak load within this window did not need them. */
export const PEAK_WINDOW_MS = 600_000;

/** The highest target load of a thread. Above it, a small increase in load causes long queues. */
const LOAD_MAX = 0.7;
/** The lowest target load. An objective that needs a lower load would cost more than twice the machines. */
const LOAD_MIN = 0.3;
const LOAD_STEP = 0.01;
/** The fraction of an objective's slack (its limit minus its floor) that queueing may use. */
const WAITING_SHARE = 2 / 3;
/**
 * The recent peak is multiplied by this, so that a borderline load does not alternately add and remove
 * machines.
 */
const PEAK_MARGIN = 1.1;
const REMOVED_SHARE_MAX = 0.1;

/** All threads of one kind across the cluster: either the worker threads or the storage threads. */
export interface Pool {
  /** Seconds of work arriving per second, including calls that are still waiting or were refused. */
  readonly demand: number;
  /** The highest `demand` within {@link PEAK_WINDOW_MS}. */
  readonly peakDemand: number;
  /** The threads that one machine can run at a time. */
  readonly threadsPerMachine: number;
  /** The mean time for which one request occupies a thread. */
  readonly serviceMs: number;
}

export interface ObjectiveState {
  /** The objective's subject in a sentence, such as `the DAG orders`. */
  readonly subject: string;
  /** 95 or 99. */
  readonly percentile: number;
  readonly limitMs: number;
  readonly nowMs: number;
  /** The latency at this percentile without any wait for a thread. Adding machines cannot reduce it. */
  readonly floorMs: number;
  /** The largest part of `floorMs` as a clause, such as `compare computes for 17 of the 20 ms`. */
  readonly floorCause: string;
}

export interface ClusterSnapshot {
  /** The number of serving machines. */
  readonly machines: number;
  /** The result of the last plan; before the first, `machines`. */
  readonly wanted: number;
  /** The length of the period over which the peaks were measured. It restarts with each new controller. */
  readonly measuredMs: number;
  readonly workers: Pool;
  readonly storage: Pool;
  /** The objectives that have had calls recently. */
  readonly objectives: readonly ObjectiveState[];
}

export interface ScalingLimits {
  readonly machinesMin: number;
  readonly machinesMax: number;
  readonly isPaused: boolean;
}

export interface ClusterPlan {
  readonly wanted: number;
  /** A one-sentence explanation, present even if nothing changes. */
  readonly why: string;
  /** Empty, or the change of `wanted`. */
  readonly actions: readonly {
    readonly type: 'machines';
    readonly add: number;
    readonly why: string;
  }[];
  /** One sentence for each shortage or missed objective that remains. */
  readonly unmet: readonly string[];
}

/** The chance that a request waits at all in an M/M/c queue, by Sakasegawa's approximation. */
export const waitingChance = (load: number, threads: number): number =>
  load ** (Math.sqrt(2 * (threads + 1)) - 1);

/** The percentile of the wait for a thread of one machine. A call never moves to another machine. */
function waitMsOf(
  { threadsPerMachine, serviceMs }: Pool,
  load: number,
  percentile: number,
): number {
  const odds = waitingChance(load, threadsPerMachine) / (1 - percentile / 100);
  return odds <= 1 ? 0 : (Math.log(odds) * serviceMs) / (threadsPerMachine * (1 - load));
}

const isAttainable = ({ floorMs, limitMs }: ObjectiveState): boolean => floorMs < limitMs;

/** The highest load that satisfies all objectives, and the strictest objective. */
function targetOf({ workers, storage, objectives }: ClusterSnapshot) {
  let load = LOAD_MAX;
  let strictest: ObjectiveState | undefined;
  for (const objective of objectives.filter(isAttainable)) {
    const { percentile, limitMs, floorMs } = objective;
    const allowedMs = (limitMs - floorMs) * WAITING_SHARE;
    const waitMs = () => waitMsOf(workers, load, percentile) + waitMsOf(storage, load, percentile);
    while (load > LOAD_MIN + LOAD_STEP / 2 && waitMs() > allowedMs) {
      load -= LOAD_STEP;
      strictest = objective;
    }
  }
  return { load, strictest };
}

const percent = (share: number): string => `${Math.round(share * 100)} %`;
const counted = (machines: number): string => `${machines} machine${machines === 1 ? '' : 's'}`;
const msText = (ms: number): string => `${ms < 10 ? Number(ms.toFixed(1)) : Math.round(ms)} ms`;

interface Need {
  /** The number of machines needed for the current load. */
  readonly now: number;
  /** The number of machines needed for the recent peak, including its margin. */
  readonly atPeak: number;
  readonly why: string;
}

/** All machines are identical, so the busier pool determines how many are needed. */
function needOf(snapshot: ClusterSnapshot): Need {
  const { workers, storage, machines } = snapshot;
  const { load, strictest } = targetOf(snapshot);
  const filled = (demandOf: (pool: Pool) => number): number =>
    Math.max(...[workers, storage].map((pool) => demandOf(pool) / pool.threadsPerMachine));
  const now = filled(({ demand }) => demand);
  const busier = now > workers.demand / workers.threadsPerMachine ? 'Storage is' : 'Workers are';
  const reason =
    strictest === undefined
      ? 'leaves room for bursts'
      : `should keep p${strictest.percentile} of ${strictest.subject} under ${msText(strictest.limitMs)}`;
  return {
    now: Math.ceil(now / load),
    atPeak: Math.ceil(
      (PEAK_MARGIN * filled((pool) => Math.max(pool.peakDemand, pool.demand))) / load,
    ),
    why: `${busier} ${percent(now / Math.max(machines, 1))} busy; up to ${percent(load)} ${reason}.`,
  };
}

function decide(
  { wanted: before, machines, measuredMs }: ClusterSnapshot,
  { machinesMin, machinesMax, isPaused }: ScalingLimits,
  need: Need,
): Pick<ClusterPlan, 'wanted' | 'why'> {
  if (isPaused) return { wanted: before, why: 'Scaling is paused.' };
  if (before > machinesMax)
    return { wanted: machinesMax, why: `The maximum is ${counted(machinesMax)}.` };
  if (Math.max(before, need.now) < machinesMin)
    return { wanted: machinesMin, why: `The minimum is ${counted(machinesMin)}.` };
  if (need.now >= before) return { wanted: Math.min(need.now, machinesMax), why: need.why };
  if (before === machinesMin)
    return { wanted: before, why: `${need.why} The minimum is ${counted(machinesMin)}.` };
  if (measuredMs < PEAK_WINDOW_MS)
    return {
      wanted: before,
      why: `${need.why} No machine is removed until ten minutes of load have been measured.`,
    };
  const atPeak = Math.max(need.atPeak, 1);
  if (atPeak >= before)
    return {
      wanted: before,
      why: `${need.why} The peak of the last ten minutes needed all machines.`,
    };
  const kept = Math.max(atPeak, machinesMin, before - Math.ceil(before * REMOVED_SHARE_MAX));
  // Machines that were requested but never arrived need not be removed gradually.
  const wanted = Math.min(kept, Math.max(machines, atPeak, machinesMin));
  return {
    wanted,
    why: `The peak of the last ten minutes needed ${atPeak} of ${counted(before)}.`,
  };
}

function unmetOf(
  { objectives, machines }: ClusterSnapshot,
  { machinesMax, isPaused }: ScalingLimits,
  need: Need,
  wanted: number,
): string[] {
  const hindrance = isPaused ? 'scaling is paused' : `the maximum is ${machinesMax}`;
  const shortage =
    need.now > wanted ? [`The load needs ${counted(need.now)}, but ${hindrance}.`] : [];
  const missed = objectives.filter(({ nowMs, limitMs }) => nowMs > limitMs);
  const causeOf = (objective: ObjectiveState): string | undefined => {
    if (!isAttainable(objective)) return `${objective.floorCause}. More machines would not help`;
    if (wanted > machines) return `${counted(wanted - machines)} more should fix that`;
    if (shortage.length > 0) return undefined;
    return 'calls wait although the machines have room on average, as after a burst, a change of machines or an uneven spread';
  };
  return [
    ...shortage,
    ...missed.flatMap((objective) => {
      const { percentile, subject, nowMs, limitMs } = objective;
      const cause = causeOf(objective);
      const fact = `p${percentile} of ${subject} is ${msText(nowMs)}, not ${msText(limitMs)}`;
      return cause === undefined ? [] : `${fact}: ${cause}.`;
    }),
  ];
}

/**
 * Plans one round. It adds all the machines that the load needs in one step, but removes only a tenth of the
 * machines per round.
 */
export function planCluster(snapshot: ClusterSnapshot, limits: ScalingLimits): ClusterPlan {
  const need = needOf(snapshot);
  const { wanted, why } = decide(snapshot, limits, need);
  const add = wanted - snapshot.wanted;
  return {
    wanted,
    why,
    actions: add === 0 ? [] : [{ type: 'machines', add, why }],
    unmet: unmetOf(snapshot, limits, need, wanted),
  };
}
