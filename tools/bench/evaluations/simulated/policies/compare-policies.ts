/**
 * Ninety minutes of changing load, once for each policy.
 */
import { PLAN_PERIOD_MS } from '@stormglass/runtime';
import { FluidCluster, type Load, type Measure, STEP_S } from './fluid-cluster.ts';
import {
  fixedPolicy,
  OBJECTIVE_MS,
  type Policy,
  publishedPolicy,
  stormglassPolicy,
} from './policies.ts';

export const MINUTES = 90;
const CALLS_PER_S = 1_500;
/** Enough for the first load, at 60 % of the workers' time. */
const MACHINES = 5;
const START_S_DEFAULT = 90;

interface Phase extends Load {
  readonly name: string;
  readonly minute: number;
  /** The share of the machines that dies at its beginning. */
  readonly killed?: number;
}

const CALM = { callsPerS: CALLS_PER_S, zipf: 1, hotSpot: 0 };
const BUSY = { callsPerS: 4 * CALLS_PER_S, zipf: 1, hotSpot: 1 };

export const phases: readonly Phase[] = [
  { ...CALM, minute: 0, name: 'steady' },
  { ...BUSY, minute: 8, name: 'load × 4', hotSpot: 0 },
  { ...BUSY, minute: 24, name: 'other keys' },
  { ...BUSY, minute: 32, name: 'zipf 2', zipf: 2 },
  { ...BUSY, minute: 42, name: 'zipf 0.5', zipf: 0.5 },
  { ...BUSY, minute: 50, name: '1 in 10 dies', hotSpot: 2, killed: 0.1 },
  { ...CALM, minute: 60, name: 'load × 1', hotSpot: 2 },
];

export interface PolicyPoint {
  readonly minute: number;
  readonly p99Ms: number;
  /** Those that start included, since they cost too. */
  readonly machines: number;
  /** Beyond the owners. */
  readonly replicas: number;
  readonly machineHours: number;
}

export interface PolicyRun {
  readonly policy: string;
  readonly points: readonly PolicyPoint[];
  /** The share of the time in which the objective held. */
  readonly held: number;
  readonly machineHours: number;
  readonly reasons: readonly { readonly minute: number; readonly text: string }[];
}

function play(name: string, policy: Policy, cluster: FluidCluster): PolicyRun {
  const past: Measure[] = [];
  const points: PolicyPoint[] = [];
  const reasons: PolicyRun['reasons'][number][] = [];
  let machineHours = 0;
  for (const [index, phase] of phases.entries()) {
    cluster.kill(phase.killed ?? 0);
    const endS = (phases[index + 1]?.minute ?? MINUTES) * 60;
    for (let atS = phase.minute * 60; atS < endS; atS += STEP_S) {
      const now = cluster.step(phase);
      const [minute, machines] = [now.atS / 60, now.machines + now.starting];
      const replicas = now.popularKeys.reduce((sum, key) => sum + key.replicas - 1, 0);
      machineHours += (machines * STEP_S) / 3_600;
      past.push(now);
      points.push({ minute, p99Ms: now.p99Ms, machines, replicas, machineHours });
      if ((now.atS * 1_000) % PLAN_PERIOD_MS !== 0) continue;
      const decision = policy(now, past, cluster.wanted);
      cluster.want(decision.wanted);
      for (const [key, count] of decision.replicas) cluster.replicate(key, count);
      reasons.push(...decision.reasons.map((text) => ({ minute, text })));
    }
  }
  const held = points.filter(({ p99Ms }) => p99Ms <= OBJECTIVE_MS).length / points.length;
  return { policy: name, points, held, machineHours, reasons };
}

/** Stormglass's run comes first, and the published policy's second. */
export const comparePolicies = (startS = START_S_DEFAULT): readonly PolicyRun[] => [
  play('Stormglass', stormglassPolicy, new FluidCluster(MACHINES, startS)),
  play('published', publishedPolicy, new FluidCluster(MACHINES, startS)),
  play('fixed for the peak', fixedPolicy, new FluidCluster(4 * MACHINES, startS)),
  play('fixed', fixedPolicy, new FluidCluster(MACHINES, startS)),
];
