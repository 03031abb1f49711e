/** The tables and sentences of docs/performance.md, from the figures of each bench. */
import type { ClassFigures } from '../measurements/class.ts';
import type { ClusterFigures } from '../measurements/cluster.ts';
import type { NeighbourWaits } from '../measurements/neighbours.ts';
import type { Ratio, Ratios } from '../measurements/ratios.ts';
import type { SpacesFigures } from '../measurements/spaces.ts';
import { table } from '../report/markdown.ts';
import { figure } from '../report/wording.ts';
import type { MetadataFigures } from './metadata.ts';

const whole = (value: number): string => Math.round(value).toLocaleString('en-US');
const ratio = (own: number, other: number): string => (own / other).toFixed(2);

const ratioCells = ({ baseline, own, beside }: Ratio): string[] => [
  baseline,
  ratio(own.callsPerSecond, beside.callsPerSecond),
  ratio(own.cpuUs, beside.cpuUs),
];

export const ratiosText = ({ ratios, leftOut }: Ratios): string[] => [
  table(
    [
      'Case',
      'Clients',
      'Calls/s',
      'Median ms',
      'CPU µs a call',
      'Baseline',
      'Calls/s ratio',
      'CPU ratio',
    ],
    ratios
      .filter(({ isBesideItself }) => !isBesideItself)
      .map((one) => [
        one.name,
        whole(one.clients),
        whole(one.own.callsPerSecond),
        figure(one.own.medianUs / 1_000),
        whole(one.own.cpuUs),
        ...ratioCells(one),
      ]),
  ),
  ...leftOut,
  'The cost of a feature, beside the same calls without it:',
  table(
    ['Case', 'Clients', 'Beside', 'Calls/s ratio', 'CPU ratio'],
    ratios
      .filter(({ isBesideItself }) => isBesideItself)
      .map((one) => [one.name, whole(one.clients), ...ratioCells(one)]),
  ),
];

export const neighboursText = (loads: readonly NeighbourWaits[]): string[] => [
  table(
    ['While', '`square`, p95', 'longest', 'A get and a put, p95', 'longest'],
    loads.map(({ name, call, write }) => [
      name,
      ...[call.p95, call.longest, write.p95, write.longest].map(whole),
    ]),
  ),
];

export const metadataText = ({ executions, sizes }: MetadataFigures): string[] => [
  table(
    [`Bytes of a version, in ${whole(executions)} DAGs`, 'Zipf', 'Median', 'p99'],
    sizes.map(({ name, zipf, median, p99 = median }) => [
      name,
      zipf.toFixed(1),
      whole(median),
      whole(p99),
    ]),
  ),
];

export const clusterText = ({ setups, controller, killSeconds }: ClusterFigures): string[] => [
  table(
    ['Case', 'On', 'Calls/s', 'CPU µs a call', "PostgreSQL's µs", 'Its requests in 1,000 calls'],
    setups.map(({ call, setup, callUs, cpuUs, engineCpuUs, engineRequests }) => [
      call,
      setup,
      ...[1e6 / callUs, cpuUs, engineCpuUs, 1_000 * engineRequests].map(whole),
    ]),
  ),
  `While nobody watches, a call to another machine costs the controller's thread ${controller.threadRatio.toFixed(2)} of what ` +
    `it costs its own server's thread, and the controller's whole process ${controller.processRatio.toFixed(2)}.`,
  `After \`kill -9\` of one of three machines, its keys took puts again in ${figure(killSeconds)} s.`,
];

const gigabytes = (mb: number): string => `${(mb / 1_000).toFixed(1)} GB`;

export const spacesText = ({ spaces, emptyMb, filledMb, cases }: SpacesFigures): string[] => [
  `All processes together take ${gigabytes(emptyMb)} without spaces, and ${gigabytes(filledMb)} with ${spaces} spaces of two ` +
    'functions each. Beside endless loops in other spaces, a small DAG takes this many milliseconds:',
  table(
    ['Beside', 'In `main`, median', 'longest', 'In another space, median', 'longest'],
    cases.map(({ name, main, other }) => [
      name,
      ...[main.median, main.longest, other.median, other.longest].map(whole),
    ]),
  ),
];

export const classText = ({
  followers,
  minutes,
  step,
  afterCut,
  firstMb,
  lastMb,
}: ClassFigures): string[] => [
  `With ${followers} followers, a presenter's step reaches a follower in a median of ${whole(step.median)} ms, and at most ` +
    `${whole(step.longest)}. After a network failure, all show the right step within ${whole(afterCut.longest)} ms. ` +
    `In ${minutes} minutes of class, the server goes from ${whole(firstMb)} to ${whole(lastMb)} MB.`,
];
