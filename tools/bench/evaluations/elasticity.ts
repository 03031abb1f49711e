/**
 * Real machines of `cluster local` under a step in the load, and the policies on a model of a larger cluster.
 */
import { availableParallelism } from 'node:os';
import { comparePolicies, MINUTES, phases } from './simulated/policies/compare-policies.ts';
import { findPostgres, POSTGRES_ADVICE } from '../../launch/find-postgres.mjs';
import type { Context } from '../harness/context.ts';
import type { Evaluation, Result } from '../harness/evaluation.ts';
import { sources } from './sources.ts';
import { figure, listOf } from '../report/wording.ts';
import {
  CALL_MS,
  failuresOf,
  type LoadStep,
  OBJECTIVE_MS,
  RATES,
  runLoadStep,
  type Second,
  TIMEOUT_MS,
} from '../harness/load-step.ts';
import { startLocalCluster } from '../harness/servers.ts';

const SCALING = 'Stormglass, 1 to 2 machines';
const FIXED = 'held at 1 machine';
/** Fewer good seconds at the end of a run may be chance. */
const RECOVERED_SECONDS = 3;

async function measureStep(
  context: Context,
  machinesMax: number,
  earlier?: LoadStep,
): Promise<LoadStep> {
  const times = context.quick
    ? { calmSeconds: 4, busySeconds: 36 }
    : { calmSeconds: 10, busySeconds: 50 };
  context.progress(
    `A load step of ${times.busySeconds} s, with cluster local --min 1 --max ${machinesMax}`,
  );
  const cluster = await startLocalCluster(machinesMax, { WORKERS: '1', WORKERS_MAX: '1' });
  context.defer(() => cluster.dispose());
  const step = await runLoadStep(context.clientOf(cluster), times, earlier);
  await context.end();
  return step;
}

const worstOf = (seconds: readonly Second[]): string =>
  `the slowest call took ${figure(Math.max(...seconds.map(({ slowestMs }) => slowestMs)))} ms, and ` +
  `${figure(failuresOf(seconds))} calls failed`;

const joinOf = (seconds: readonly Second[]): number | undefined =>
  seconds.find(({ machines }) => machines > 1)?.at;

function findingOf(seconds: readonly Second[]): string {
  const joined = joinOf(seconds);
  if (joined === undefined)
    return `No second machine came, so this run shows nothing of scaling; ${worstOf(seconds)}.`;
  const scaled = `A second machine served ${Math.abs(joined)} s ${joined < 0 ? 'before' : 'after'} the step.`;
  const missed = seconds.filter(({ slowestMs, failed }) => slowestMs > OBJECTIVE_MS || failed > 0);
  const last = missed.at(-1)?.at;
  if (last === undefined) return `${scaled} The objective held throughout: ${worstOf(seconds)}.`;
  const hasRecovered = seconds.some(({ at }) => at >= last + RECOVERED_SECONDS);
  return (
    `${scaled} Stormglass missed the objective in ${missed.length} of ${seconds.length} seconds, and ` +
    `${hasRecovered ? `held it from second ${last + 1} on` : 'had not recovered by the end'}; ${worstOf(seconds)}.`
  );
}

/** A sentence if the workers got so little of the cores that the run says little about scaling. */
function shortageOf(seconds: readonly Second[]): string {
  const times = seconds.flatMap(({ computedMs }) => computedMs);
  const meanMs = times.reduce((sum, ms) => sum + ms, 0) / times.length;
  return meanMs > 1.5 * CALL_MS
    ? ` This computer was short of cores: ${CALL_MS} ms of computing took ${figure(meanMs)} ms on average.`
    : '';
}

async function measureMachines(context: Context): Promise<Result> {
  const first = await measureStep(context, 2);
  const scaling = first.seconds;
  const fixed = context.quick ? undefined : (await measureStep(context, 1, first)).seconds;
  const joined = joinOf(scaling);
  const runs = [
    { name: SCALING, seconds: scaling },
    ...(fixed ? [{ name: FIXED, seconds: fixed }] : []),
  ];
  return {
    workload:
      `Real: cluster local on a PostgreSQL without a standby, with one worker a machine. A call is sized to compute for ${CALL_MS} ms, and adds to ` +
      `a durable counter. The load steps from ${RATES.calm} to ${RATES.busy} calls a second. ` +
      `The objective is a p99 of ${OBJECTIVE_MS} ms, and a call fails after ${TIMEOUT_MS / 1_000} s.`,
    finding:
      findingOf(scaling) +
      shortageOf(scaling) +
      (fixed ? ` Held at one machine, ${worstOf(fixed)}.` : ''),
    plots: [
      {
        kind: 'lines',
        title: 'Real machines: the slowest call of each second',
        x: { title: 'seconds from the step' },
        y: { title: 'ms', scale: 'log' },
        lines: runs.map(({ name, seconds }) => ({
          name,
          points: seconds.map(({ at, slowestMs }) => ({ x: at, y: slowestMs })),
        })),
        events: [
          { x: 0, label: `load × ${RATES.busy / RATES.calm}` },
          ...(joined === undefined ? [] : [{ x: joined, label: 'second machine' }]),
        ],
        threshold: { y: OBJECTIVE_MS, label: 'objective' },
      },
    ],
    differences: [
      `The machines, PostgreSQL and the client share this computer's ${availableParallelism()} cores. A second machine helps only because the first is kept to one worker. That shows the reaction and the hand-over of keys under load, and not how far a cluster scales.`,
      'The cluster plans every 15 s, so its reaction depends on when the step falls. It gives a machine back only after ten minutes, which is longer than this run.',
      fixed
        ? 'The two clusters run one after the other, since a step cannot be cut into turns. Their calls do the same work, but a drift in the speed of the computer decides whether one worker keeps up.'
        : 'A quick run has no cluster that is held at one machine to compare with.',
    ],
  };
}

function simulatePolicies(): Result {
  const runs = comparePolicies().map((one) => ({
    ...one,
    name: one.policy === 'published' ? "the papers' rules" : one.policy,
  }));
  const outcomes = runs
    .slice(0, 2)
    .map(
      ({ name, held, machineHours }) =>
        `${figure(100 * held)} % of the time with ${name} (${figure(machineHours)} machine hours)`,
    );
  return {
    workload: `Simulated: ${MINUTES} minutes of changing load, skew and failures, as in npm run simulate -- --policy.`,
    finding: `In the simulation, the objective holds for ${listOf(outcomes)}.`,
    plots: [
      {
        kind: 'lines',
        title: 'Simulated: the machines of four policies',
        x: { title: 'minutes' },
        y: { title: 'machines' },
        lines: runs.map(({ name, points }) => ({
          name,
          points: points
            .filter(({ minute }) => minute % 0.5 === 0)
            .map(({ minute, machines }) => ({ x: minute, y: machines })),
        })),
        events: phases
          .filter(({ name }) => name.startsWith('load'))
          .map(({ minute, name }) => ({ x: minute, label: name })),
      },
      {
        kind: 'counts',
        title: 'Simulated: the objective is missed',
        unit: '% of the time',
        counts: runs.map(({ name, held }) => ({ name, count: 100 * (1 - held) })),
      },
    ],
    differences: [
      "The simulation runs Stormglass's own policy, and our adaptation of the papers' rules, on a queueing model with assumed costs. Trust the order of the policies, and do not compare their figures with Anna's.",
      "Simulated machines start in 90 s, at which the papers' rules overshoot. With 5 s or 300 s the gap in machine hours is much smaller.",
    ],
  };
}

async function run(context: Context): Promise<Result> {
  const hasPostgres = findPostgres().length > 0;
  if (!hasPostgres)
    context.leaveOut('The cluster of real machines', `It needs PostgreSQL. ${POSTGRES_ADVICE}`);
  const parts = [...(hasPostgres ? [await measureMachines(context)] : []), simulatePolicies()];
  return {
    workload: parts.map(({ workload }) => workload).join(' '),
    finding: parts.map(({ finding }) => finding).join(' '),
    plots: parts.flatMap(({ plots }) => plots),
    differences: parts.flatMap(({ differences }) => differences),
  };
}

export const elasticity: Evaluation = {
  name: 'elasticity',
  title: 'Elasticity',
  published: {
    text: 'On AWS, Anna held its latency objective for 97 % of 32 minutes of changing load.',
    source: sources.annaAutoscaling,
  },
  run,
};
