/**
 * The policies that are compared: the product's own functions, and the rules that Cloudburst and Anna
 * published.
 */
import { MACHINES_MAX } from '@stormglass/core';
import { CALM_MS, PEAK_WINDOW_MS, planCluster, planReplicas } from '@stormglass/runtime';
import {
  CALL_FLOOR_MS,
  CALL_MS,
  type Measure,
  STEP_S,
  STORAGE_REQUEST_MS,
  WORKERS_PER_MACHINE,
} from './fluid-cluster.ts';

/** The p99 that calls are to keep. */
export const OBJECTIVE_MS = 60;
const MACHINES_MIN = 3;
const HOT_KEY_WRITES = 500;

export interface Decision {
  readonly wanted: number;
  readonly replicas: readonly (readonly [key: string, replicas: number])[];
  /** One sentence for each change. */
  readonly reasons: readonly string[];
}

/** @param past all measures so far, which end with `now` */
export type Policy = (now: Measure, past: readonly Measure[], wanted: number) => Decision;

export const stormglassPolicy: Policy = (now, past, wanted) => {
  const peakOf = (windowMs: number, valueOf: (measure: Measure) => number): number =>
    Math.max(...past.slice(-windowMs / 1_000 / STEP_S).map(valueOf));
  const poolOf = (field: 'workersDemand' | 'storageDemand') => ({
    demand: now[field],
    peakDemand: peakOf(PEAK_WINDOW_MS, (measure) => measure[field]),
  });
  const objective = { subject: 'all calls', percentile: 99, limitMs: OBJECTIVE_MS };
  const plan = planCluster(
    {
      machines: now.machines,
      wanted,
      measuredMs: now.atS * 1_000,
      workers: {
        ...poolOf('workersDemand'),
        threadsPerMachine: WORKERS_PER_MACHINE,
        serviceMs: CALL_MS,
      },
      storage: { ...poolOf('storageDemand'), threadsPerMachine: 1, serviceMs: STORAGE_REQUEST_MS },
      objectives: [
        { ...objective, nowMs: now.p99Ms, floorMs: CALL_FLOOR_MS, floorCause: 'calls compute' },
      ],
    },
    { machinesMin: MACHINES_MIN, machinesMax: MACHINES_MAX, isPaused: false },
  );
  const changes = now.popularKeys.flatMap(({ key, writes, replicas }, rank) => {
    const peakWrites = peakOf(CALM_MS, ({ popularKeys }) => popularKeys[rank]?.writes ?? 0);
    const limits = { hotKeyWrites: HOT_KEY_WRITES, replicasMax: now.machines };
    const change = planReplicas({ writes, peakWrites, replicas }, limits);
    return change === undefined ? [] : { key, ...change };
  });
  return {
    wanted: plan.wanted,
    replicas: changes.map(({ key, replicas }) => [key, replicas]),
    reasons: [
      ...plan.actions.map(({ why }) => `${plan.wanted} machines. ${why}`),
      ...changes.map(({ key, replicas, why }) => `Replicas of key ${key}: ${replicas}. ${why}`),
      ...plan.unmet,
    ],
  };
};

/** Anna's objective is a mean. These are a request's time when idle, and the mean that goes with a p99 of 5 ms. */
const STORAGE_FLOOR_MS = 0.5;
const STORAGE_OBJECTIVE_MS = 1.5;

/**
 * Cloudburst's rule for workers and Anna's for storage and hot keys. Both have pools of their own, so here
 * either adds machines, and both must agree to remove one. The papers (VLDB 2020 and 2019) have some
 * absolute steps; here all steps are shares of the pool, so this is an adaptation.
 */
export const publishedPolicy: Policy = (now, _past, wanted) => {
  const { machines, accesses } = now;
  const ratio = (STORAGE_FLOOR_MS + now.storageWaitMs) / STORAGE_OBJECTIVE_MS;
  const isSlow = ratio > 0.75;
  const workersLoad = now.workersDemand / (machines * WORKERS_PER_MACHINE);
  const storageLoad = now.storageDemand / machines;
  const growth = Math.max(
    workersLoad > 0.7 ? 4 / 3 : 1,
    isSlow && storageLoad > 0.2 ? Math.min(Math.max(ratio, 1.05), 1.5) : 1,
  );
  const isIdle = workersLoad < 0.2 && storageLoad < 0.2 && ratio < 0.5;
  const next = isIdle ? Math.max(wanted - 1, MACHINES_MIN) : Math.ceil(machines * growth);
  return {
    wanted: now.starting > 0 ? wanted : next,
    replicas: now.popularKeys.flatMap(({ key, replicas, accesses: own }): Decision['replicas'] => {
      if (isSlow && own > accesses.mean + 3 * accesses.deviation)
        return [[key, Math.min(Math.ceil(replicas * Math.max(ratio, 1.01)), machines)]];
      return own < accesses.mean ? [[key, 1]] : [];
    }),
    reasons: [],
  };
};

export const fixedPolicy: Policy = (_now, _past, wanted) => ({ wanted, replicas: [], reasons: [] });
