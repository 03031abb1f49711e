/** The tables of docs/results/performance.md, from each bench's figures. A person writes their meaning. */
import { contestants } from '../harness/servers.ts';
import { FIRST_CALLS } from '../harness/warm-up.ts';
import type { ChatsFigures } from '../measurements/chats.ts';
import type { ClassFigures } from '../measurements/class.ts';
import type { ClusterFigures } from '../measurements/cluster.ts';
import type { CounterFigures } from '../measurements/counter.ts';
import type { NeighbourWaits } from '../measurements/neighbours.ts';
import type { OrdersFigures } from '../measurements/orders.ts';
import type { OverloadFigures } from '../measurements/overload.ts';
import type { PythonFigures } from '../measurements/python.ts';
import type { Ratio, Ratios } from '../measurements/ratios.ts';
import type { RelayFigures } from '../measurements/relay.ts';
import type { SpacesFigures } from '../measurements/spaces.ts';
import type { WatchesFigures } from '../measurements/watches.ts';
import { table } from '../report/markdown.ts';
import { figure, listOf, percent, ratio, REDIS_CAVEAT } from '../report/wording.ts';
import type { MetadataFigures } from './metadata.ts';

const whole = (value: number): string => Math.round(value).toLocaleString('en-US');

const ratioCells = ({ baseline, own, beside }: Ratio): string[] => [
  baseline,
  ratio(own.callsPerSecond, beside.callsPerSecond),
  ratio(own.cpuUs, beside.cpuUs),
];

/** The start of each case, beside its speed after the warm-up. */
function firstCallsText(ratios: readonly Ratio[]): string[] {
  const cells = ({ firstPerSecond, callsPerSecond }: Ratio['own']): string[] => [
    whole(firstPerSecond),
    ratio(firstPerSecond, callsPerSecond),
  ];
  return [
    `These are the rates in the first ${whole(FIRST_CALLS)} calls of each warm-up. The cases share their servers, so only the first case meets a new Stormglass:`,
    table(
      ['Case', 'Calls/s at first', '÷ warm', 'Baseline', 'Its calls/s at first', '÷ warm'],
      ratios.map(({ name, own, baseline, beside }, at) => [
        ...(ratios[at - 1]?.name === name ? ['', '', ''] : [name, ...cells(own)]),
        baseline,
        ...cells(beside),
      ]),
    ),
  ];
}

/** "Each side is warmed up with 20,000 calls for "a" and "b"; 4,000 calls for "c"." */
function warmUpText(
  who: string,
  cases: readonly (readonly [name: string, calls: number])[],
): string {
  const byCalls = [...Map.groupBy(new Map(cases), ([, calls]) => calls)].map(
    ([calls, some]) => `${whole(calls)} calls for ${listOf(some.map(([name]) => `"${name}"`))}`,
  );
  return `${who} is warmed up with ${byCalls.join('; ')}.`;
}

function featuresText(features: readonly Ratio[]): string[] {
  if (features.length === 0) return [];
  return [
    table(
      ['The cost of a feature', 'Clients', 'Beside', 'Calls/s ratio', 'CPU ratio'],
      features.map((feature) => [feature.name, whole(feature.clients), ...ratioCells(feature)]),
    ),
  ];
}

export function ratiosText({ ratios, leftOut }: Ratios): string[] {
  const besideOthers = ratios.filter(({ isBesideItself }) => !isBesideItself);
  const ownCells = ({ name, clients, own }: Ratio): string[] => [
    name,
    whole(clients),
    whole(own.callsPerSecond),
    figure(own.medianUs / 1_000),
    whole(own.cpuUs),
  ];
  return [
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
      besideOthers.map((other, at) => [
        ...ownCells(other).map((cell) => (besideOthers[at - 1]?.name === other.name ? '' : cell)),
        ...ratioCells(other),
      ]),
    ),
    ratios.some(({ server }) => server === 'redis') ? REDIS_CAVEAT : '',
    ...leftOut,
    ...featuresText(ratios.filter(({ isBesideItself }) => isBesideItself)),
    ...firstCallsText(besideOthers),
    warmUpText(
      'Each side',
      ratios.map(({ name, warmUpCalls }) => [name, warmUpCalls]),
    ),
  ];
}

export function neighboursText(loads: readonly NeighbourWaits[]): string[] {
  return [
    table(
      ['While', '`square`, p95 ms', 'longest', 'A get and a put, p95 ms', 'longest'],
      loads.map(({ name, call, write }) => [
        name,
        ...[call.p95, call.longest, write.p95, write.longest].map(whole),
      ]),
    ),
  ];
}

export function overloadText(steps: readonly OverloadFigures[]): string[] {
  return [
    table(
      ['Calls that', 'Times the peak', 'Goodput', 'Attempts a call', 'Caught up in s', 'Errors'],
      steps.map((step) => [
        step.name,
        whole(step.times),
        percent(step.goodput),
        step.attempts.toFixed(2),
        step.recoverySeconds.toFixed(1),
        whole(step.errors),
      ]),
    ),
  ];
}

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

/** The table has only ratios to the single server, whose own figures are those of `ratiosText`. */
export function clusterText(figures: ClusterFigures): string[] {
  const { setups, controller, killSeconds, killRefusals = 0 } = figures;
  const machines = [...Map.groupBy(setups, ({ call }) => call).values()].flatMap(
    ([single, ...others]) => (single ? others.map((other) => ({ ...other, single })) : []),
  );
  return [
    table(
      [
        'Case',
        'On',
        'Calls/s ÷ single server',
        'Calls/s at first ÷ warm',
        'CPU ÷ single server',
        "PostgreSQL's µs a call",
        'Its requests in 1,000 calls',
      ],
      machines.map(
        ({ call, setup, callUs, firstCallUs, cpuUs, engineCpuUs, engineRequests, single }) => [
          call,
          setup,
          ratio(single.callUs, callUs),
          ratio(callUs, firstCallUs),
          ratio(cpuUs, single.cpuUs),
          whole(engineCpuUs),
          whole(1_000 * engineRequests),
        ],
      ),
    ),
    table(
      ['Three machines', 'Figure'],
      [
        ["Seconds until a killed machine's keys take puts again", figure(killSeconds)],
        ['Puts that were repeated after that kill, because of a 503', whole(killRefusals)],
        [
          "An unwatched call to another machine: the controller's thread ÷ that machine's",
          controller.threadRatio.toFixed(2),
        ],
        ["The same for the controller's whole process", controller.processRatio.toFixed(2)],
      ],
    ),
    warmUpText(
      'Each machine',
      setups.map(({ call, warmUpCalls }) => [call, warmUpCalls]),
    ),
  ];
}

const gigabytes = (mb: number): string => `${(mb / 1_000).toFixed(1)} GB`;

export function spacesText({ spaces, emptyMb, filledMb, cases }: SpacesFigures): string[] {
  return [
    table(
      ['Beside', 'In `main`, median ms', 'longest', 'In another space, median ms', 'longest'],
      cases.map(({ name, main, other }) => [
        name,
        ...[main.median, main.longest, other.median, other.longest].map(whole),
      ]),
    ),
    table(
      ['Spaces of two functions each', 'Memory of all processes'],
      [
        ['0', gigabytes(emptyMb)],
        [whole(spaces), gigabytes(filledMb)],
      ],
    ),
  ];
}

export const pythonText = ({ python, coldStart, hotGet }: PythonFigures): string[] => [
  table(
    ['Median ms, one client', python, 'JavaScript', 'Ratio'],
    Object.entries({ 'cold start': coldStart, 'hot get of 8 MB': hotGet }).map(([name, ms]) => [
      name,
      figure(ms.python),
      figure(ms.javascript),
      ratio(ms.python, ms.javascript),
    ]),
  ),
];

export const relayText = ({ straight, relayed }: RelayFigures): string[] => [
  table(
    ['A token reaches its caller', 'Median ms', 'p95 ms'],
    Object.entries({ 'through a function': relayed, 'straight from the model': straight }).map(
      ([name, { median, p95 }]) => [name, figure(median), figure(p95)],
    ),
  ),
];

export function counterText({ loads, warmUpCalls, leftOut }: CounterFigures): string[] {
  const peerNames = loads[0]?.peers.flatMap(({ name }) => [`${name}, calls/s`, 'Ratio']) ?? [];
  return [
    table(
      ['Clients', 'Calls/s', 'Attempts a call', ...peerNames],
      loads.map(({ clients, own, peers }) => [
        whole(clients),
        whole(own.callsPerSecond),
        own.attempts.toFixed(2),
        ...peers.flatMap(({ callsPerSecond }) => [
          whole(callsPerSecond),
          ratio(own.callsPerSecond, callsPerSecond),
        ]),
      ]),
    ),
    [`Each side is warmed up with ${whole(warmUpCalls)} calls.`, ...leftOut].join(' '),
  ];
}

export function chatsText({ chats, tokens, tokenMs, warmUp, ways }: ChatsFigures): string[] {
  const bursts = [
    ['first', 'the first'],
    ['warm', `after ${warmUp} others`],
  ] as const;
  return [
    `${chats} chats begin at the same time. The model sends each ${tokens} tokens in ${whole(tokens * tokenMs)} ms.`,
    table(
      ['Through', 'Burst', 'CPU ms', 'in Node', 'Ratio', 'All answered in ms', 'in Node'],
      ways.flatMap(({ way, own, node }) =>
        bursts.map(([burst, name]) => [
          way === 'plain' ? '`fetch` alone' : `\`${way}\``,
          name,
          whole(own[burst].cpuMs),
          whole(node[burst].cpuMs),
          ratio(own[burst].cpuMs, node[burst].cpuMs),
          whole(own[burst].ms),
          whole(node[burst].ms),
        ]),
      ),
    ),
  ];
}

export function ordersText({ orders, paymentMs, own, node }: OrdersFigures): string[] {
  const rowsOf = (name: string, side: OrdersFigures['own']): string[][] =>
    (['first', 'warm'] as const).map((burst) => {
      const { answeredSeconds, paidSeconds, cpuSeconds } = side[burst];
      const seconds = [answeredSeconds, paidSeconds, cpuSeconds].map((one) => one.toFixed(2));
      return [name, burst, ...seconds];
    });
  return [
    `${orders} orders come at the same time. A payment takes ${paymentMs} ms.`,
    table(
      ['On', 'Burst', 'All answered in s', 'All paid in s', 'CPU s'],
      [...rowsOf('Stormglass', own), ...rowsOf(contestants.shop, node)],
    ),
  ];
}

export const watchesText = ({ open, without, idle, change }: WatchesFigures): string[] => [
  table(
    ['Open watches', 'Those that a put reaches', 'Median ms', 'longest'],
    [[open, change.watches, change.medianMs, change.longestMs].map(whole)],
  ),
  table(
    ['While nothing changes', "The server's process, % of a core", 'MB'],
    Object.entries({ 'no watch': without, 'all watches open': idle }).map(([name, cost]) => [
      name,
      cost.cpuPercent.toFixed(1),
      whole(cost.mb),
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
  table(
    [`${followers} followers`, 'Figure'],
    [
      ["A presenter's step reaches a follower, median ms", whole(step.median)],
      ['The same, longest', whole(step.longest)],
      ['After a network failure, ms until all show the right step', whole(afterCut.longest)],
      ["The server's MB at the start", whole(firstMb)],
      [`The same after ${minutes} minutes of class`, whole(lastMb)],
    ],
  ),
];
