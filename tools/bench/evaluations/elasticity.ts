/**
 * Real machines of `cluster local` under a step in the load, and the policies on a model of a larger cluster.
 */
import { availableParallelism } from 'node:os';
import { comparePolicies, MINUTES, phases } from './simulated/policies/compare-policies.ts';
import { findPostgres, POSTGRES_ADVICE } from '../../launch/find-postgres.mjs';
import type { Context } from '../harness/context.ts';
import type { Benchmark, Result, Table } from '../harness/benchmark.ts';
import { sources } from './sources.ts';
import { figure } from '../report/wording.ts';
import {
  CALL_MS,
  type LoadStep,
  LOADS,
  OBJECTIVE_MS,
  runLoadStep,
  type Second,
  TIMEOUT_MS,
} from '../harness/load-step.ts';
import { quantile } from '../harness/measure.ts';
import type { LinesPlot } from '../harness/plot.ts';
import { startLocalCluster } from '../harness/servers.ts';

/** Enough for twice the capacity, at the 70 % to which the policy fills a machine. */
const MACHINES_MAX = 3;
/** The end of the high load, over which the grown cluster is judged. */
const SETTLED_SECONDS = 10;

const sumOf = (seconds: readonly Second[], count: (second: Second) => number): number =>
  seconds.reduce((sum, second) => sum + count(second), 0);
const goodputOf = ({ waitsMs }: Second): number => waitsMs.filter((ms) => ms <= TIMEOUT_MS).length;
const failuresOf = (seconds: readonly Second[]): number =>
  sumOf(seconds, (second) => second.offered - goodputOf(second));

/** Throws unless the cluster has grown under the high load. */
export function elasticityTable({ capacity, seconds }: LoadStep, busySeconds: number): Table {
  const busy = seconds.filter(({ at }) => at >= 0 && at < busySeconds);
  const counts = busy.flatMap(({ at, scaling }) => (scaling ? [{ at, ...scaling }] : []));
  const first = counts[0]?.machines ?? 1;
  const most = Math.max(first, ...counts.map(({ machines }) => machines));
  if (most === first) {
    throw new Error(
      `No machine came in ${busySeconds} s at ${LOADS.busy} times the capacity of ${figure(capacity)} calls a second. ` +
        `The cluster had ${first}, and wanted ${counts.at(-1)?.wanted ?? 'an unknown number'}.`,
    );
  }
  const reached = (count: number): string =>
    `${counts.find(({ machines }) => machines >= count)?.at} s`;
  const settled = busy.slice(-SETTLED_SECONDS);
  const waitsMs = settled.flatMap((second) => second.waitsMs).toSorted((a, b) => a - b);
  const p99 = quantile(waitsMs, 0.99);
  const shareOf = (some: readonly Second[]): string =>
    `${figure(failuresOf(some))} of ${figure(sumOf(some, ({ offered }) => offered))}`;
  return {
    head: ['Real machines', 'Figure'],
    rows: [
      ['Calls a second that one machine takes', figure(capacity)],
      ['Machines under the high load', `${first} to ${most}`],
      ['The first new one came after', reached(first + 1)],
      ['The last came after', reached(most)],
      [`Calls that were refused or took over ${TIMEOUT_MS / 1_000} s`, shareOf(busy)],
      [`The same in the last ${settled.length} s of the high load`, shareOf(settled)],
      ['p99 in those seconds', `${figure(p99)} ms`],
    ],
  };
}

function plotsOf({ capacity, seconds }: LoadStep): LinesPlot[] {
  const line = (name: string, valueOf: (second: Second) => number | undefined) => ({
    name,
    points: seconds.flatMap((second) => {
      const y = valueOf(second);
      return y === undefined ? [] : [{ x: second.at, y }];
    }),
  });
  const overTime = { kind: 'lines', x: { title: 'seconds from the step' } } as const;
  return [
    {
      ...overTime,
      title: 'Real machines: offered load and goodput',
      y: { title: 'calls a second' },
      lines: [line('Stormglass, goodput', goodputOf), line('offered', ({ offered }) => offered)],
      threshold: { y: capacity, label: 'one machine' },
    },
    {
      ...overTime,
      title: 'Real machines: the size of the cluster',
      y: { title: 'machines' },
      lines: [
        line('Stormglass, serving', ({ scaling }) => scaling?.machines),
        line('wanted', ({ scaling }) => scaling?.wanted),
      ],
    },
    {
      ...overTime,
      title: 'Real machines: the wait for an answer',
      y: { title: 'ms', scale: 'log' },
      lines: [
        line('Stormglass, median', ({ waitsMs }) => waitsMs[waitsMs.length >> 1]),
        line('Stormglass, slowest', ({ waitsMs }) => waitsMs.at(-1)),
      ],
      threshold: { y: OBJECTIVE_MS, label: 'objective' },
    },
  ];
}

async function measureMachines(context: Context): Promise<Result> {
  const times = context.quick
    ? { beforeSeconds: 5, busySeconds: 50, afterSeconds: 0 }
    : { beforeSeconds: 5, busySeconds: 55, afterSeconds: 5 };
  const cluster = await startLocalCluster(MACHINES_MAX, { WORKERS: '1', WORKERS_MAX: '1' });
  context.defer(() => cluster.dispose());
  context.progress(`The capacity of one machine, then twice that load for ${times.busySeconds} s`);
  const step = await runLoadStep(context.clientOf(cluster), times);
  await context.end();
  return {
    workload:
      `Real: cluster local with 1 to ${MACHINES_MAX} machines of one worker each. A call holds its worker for ${CALL_MS} ms, and adds to ` +
      `a durable counter. The load steps from ${LOADS.calm} to ${LOADS.busy} times the measured capacity of one machine, for ${times.busySeconds} s. ` +
      `The objective is a p99 of ${OBJECTIVE_MS} ms, and goodput is the calls that are answered within ${TIMEOUT_MS / 1_000} s, by the second in which they were sent.`,
    tables: [elasticityTable(step, times.busySeconds)],
    plots: plotsOf(step),
    differences: [
      `The machines, a PostgreSQL without a standby and the client share ${availableParallelism()} cores, so a call loops by the clock, as if its machine had a core of its own. That shows the decision, the start of machines and the hand-over of keys under load. It does not show that a cluster computes more.`,
      'The cluster plans every 15 s, so its reaction depends on when the step falls. It gives a machine back only after ten minutes, which is longer than this run.',
    ],
  };
}

function simulatePolicies(): Result {
  const runs = comparePolicies().map((policy) => ({
    ...policy,
    name: policy.policy === 'published' ? "the papers' rules" : policy.policy,
  }));
  const rows = runs
    .slice(0, 2)
    .map(({ name, held, machineHours }) => [name, `${figure(100 * held)} %`, figure(machineHours)]);
  return {
    workload: `Simulated: ${MINUTES} minutes of changing load, skew and failures, as in npm run simulate -- --policy.`,
    tables: [
      { head: ['Simulated policy', 'Time in which the objective holds', 'Machine hours'], rows },
    ],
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
    tables: parts.flatMap(({ tables = [] }) => tables),
    plots: parts.flatMap(({ plots = [] }) => plots),
    differences: parts.flatMap(({ differences = [] }) => differences),
  };
}

export const elasticity: Benchmark = {
  name: 'elasticity',
  title: 'Elasticity',
  published: {
    text: 'On AWS, Anna held its latency objective for 97 % of 32 minutes of changing load.',
    source: sources.annaAutoscaling,
  },
  run,
};
