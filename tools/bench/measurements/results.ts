/** The figures of the benchmarks that also print their own, as results for the page. */
import type { Result, Table } from '../harness/benchmark.ts';
import { contestants } from '../harness/servers.ts';
import { FIRST_CALLS } from '../harness/warm-up.ts';
import type { ChatsFigures } from './chats.ts';
import type { ClassFigures } from './class.ts';
import type { ClusterFigures } from './cluster.ts';
import type { CounterFigures } from './counter.ts';
import type { NeighbourWaits } from './neighbours.ts';
import type { OrdersFigures } from './orders.ts';
import type { PythonFigures } from './python.ts';
import type { Ratio, Ratios } from './ratios.ts';
import type { RelayFigures } from './relay.ts';
import type { SpacesFigures } from './spaces.ts';
import type { WatchesFigures } from './watches.ts';
import { figure, listOf, ratio, REDIS_CAVEAT } from '../report/wording.ts';

const table = (head: Table['head'], rows: Table['rows']): Table => ({ head, rows });

const whole = (value: number): string => Math.round(value).toLocaleString('en-US');

const ratioCells = ({ baseline, own, beside }: Ratio): string[] => [
  baseline,
  ratio(own.callsPerSecond, beside.callsPerSecond),
  ratio(own.cpuUs, beside.cpuUs),
];

/** The start of each case, beside its speed after the warm-up. */
function firstCallsTable(ratios: readonly Ratio[]): Table {
  const cells = ({ firstPerSecond, callsPerSecond }: Ratio['own']): string[] => [
    whole(firstPerSecond),
    ratio(firstPerSecond, callsPerSecond),
  ];
  return table(
    [
      `The first ${whole(FIRST_CALLS)} calls`,
      'Calls/s',
      '÷ warm',
      'Baseline',
      'Its calls/s',
      '÷ warm',
    ],
    ratios.map(({ name, own, baseline, beside }, at) => [
      ...(ratios[at - 1]?.name === name ? ['', '', ''] : [name, ...cells(own)]),
      baseline,
      ...cells(beside),
    ]),
  );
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

function featuresTables(features: readonly Ratio[]): Table[] {
  if (features.length === 0) return [];
  return [
    table(
      ['The cost of a feature', 'Clients', 'Beside', 'Calls/s ratio', 'CPU ratio'],
      features.map((feature) => [feature.name, whole(feature.clients), ...ratioCells(feature)]),
    ),
  ];
}

export function ratiosResult({ ratios, leftOut }: Ratios): Result {
  const besideOthers = ratios.filter(({ isBesideItself }) => !isBesideItself);
  const ownCells = ({ name, clients, own }: Ratio): string[] => [
    name,
    whole(clients),
    whole(own.callsPerSecond),
    figure(own.medianUs / 1_000),
    whole(own.cpuUs),
  ];
  return {
    tables: [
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
      ...featuresTables(ratios.filter(({ isBesideItself }) => isBesideItself)),
      firstCallsTable(besideOthers),
    ],
    ...(ratios.some(({ server }) => server === 'redis') && { caveat: REDIS_CAVEAT }),
    differences: [
      ...leftOut,
      'The cases share their servers, so only the first case meets a new Stormglass.',
      warmUpText(
        'Each side',
        ratios.map(({ name, warmUpCalls }) => [name, warmUpCalls]),
      ),
    ],
  };
}

export function neighboursResult(loads: readonly NeighbourWaits[]): Result {
  return {
    tables: [
      table(
        ['While', 'A small call, p95 ms', 'longest', 'A get and a put, p95 ms', 'longest'],
        loads.map(({ name, call, write }) => [
          name,
          ...[call.p95, call.longest, write.p95, write.longest].map(whole),
        ]),
      ),
    ],
  };
}

/** The table has only ratios to the single server, whose own figures are those of `ratiosResult`. */
export function clusterResult(figures: ClusterFigures): Result {
  const { setups, controller, killSeconds, killRefusals = 0 } = figures;
  const machines = [...Map.groupBy(setups, ({ call }) => call).values()].flatMap(
    ([single, ...others]) => (single ? others.map((other) => ({ ...other, single })) : []),
  );
  return {
    tables: [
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
    ],
    differences: [
      warmUpText(
        'Each machine',
        setups.map(({ call, warmUpCalls }) => [call, warmUpCalls]),
      ),
    ],
  };
}

const gigabytes = (mb: number): string => `${(mb / 1_000).toFixed(1)} GB`;

export function spacesResult({ spaces, emptyMb, filledMb, cases }: SpacesFigures): Result {
  return {
    differences: ['The loops run at lww, since one of them flushes.'],
    tables: [
      table(
        ['Beside', 'In main, median ms', 'longest', 'In another space, median ms', 'longest'],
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
    ],
  };
}

export const pythonResult = ({ python, coldStart, hotGet }: PythonFigures): Result => ({
  tables: [
    table(
      ['Median ms, one client', python, 'JavaScript', 'Ratio'],
      Object.entries({ 'cold start': coldStart, 'hot get of 8 MB': hotGet }).map(([name, ms]) => [
        name,
        figure(ms.python),
        figure(ms.javascript),
        ratio(ms.python, ms.javascript),
      ]),
    ),
  ],
});

export const relayResult = ({ straight, relayed }: RelayFigures): Result => ({
  tables: [
    table(
      ['A token reaches its caller', 'Median ms', 'p95 ms'],
      Object.entries({ 'through a function': relayed, 'straight from the model': straight }).map(
        ([name, { median, p95 }]) => [name, figure(median), figure(p95)],
      ),
    ),
  ],
});

export function counterResult({ loads, warmUpCalls, leftOut }: CounterFigures): Result {
  const peerNames = loads[0]?.peers.flatMap(({ name }) => [`${name}, calls/s`, 'Ratio']) ?? [];
  return {
    tables: [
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
    ],
    differences: [`Each side is warmed up with ${whole(warmUpCalls)} calls.`, ...leftOut],
  };
}

export function chatsResult({ chats, tokens, tokenMs, warmUp, ways }: ChatsFigures): Result {
  const bursts = [
    ['first', 'the first'],
    ['warm', `after ${warmUp} others`],
  ] as const;
  return {
    workload: `${chats} chats begin at the same time. The model sends each ${tokens} tokens in ${whole(tokens * tokenMs)} ms.`,
    tables: [
      table(
        ['Through', 'Burst', 'CPU ms', 'in Node', 'Ratio', 'All answered in ms', 'in Node'],
        ways.flatMap(({ way, own, node }) =>
          bursts.map(([burst, name]) => [
            way === 'plain' ? 'fetch alone' : way,
            name,
            whole(own[burst].cpuMs),
            whole(node[burst].cpuMs),
            ratio(own[burst].cpuMs, node[burst].cpuMs),
            whole(own[burst].ms),
            whole(node[burst].ms),
          ]),
        ),
      ),
    ],
  };
}

export function ordersResult({ orders, paymentMs, own, node }: OrdersFigures): Result {
  const rowsOf = (name: string, side: OrdersFigures['own']): string[][] =>
    (['first', 'warm'] as const).map((burst) => {
      const { answeredSeconds, paidSeconds, cpuSeconds } = side[burst];
      const seconds = [answeredSeconds, paidSeconds, cpuSeconds].map((one) => one.toFixed(2));
      return [name, burst, ...seconds];
    });
  return {
    workload: `${orders} orders come at the same time. A payment takes ${paymentMs} ms.`,
    tables: [
      table(
        ['On', 'Burst', 'All answered in s', 'All paid in s', 'CPU s'],
        [...rowsOf('Stormglass', own), ...rowsOf(contestants.shop, node)],
      ),
    ],
  };
}

export const watchesResult = ({ open, without, idle, change }: WatchesFigures): Result => ({
  tables: [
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
  ],
});

export const classResult = ({
  followers,
  minutes,
  step,
  afterCut,
  firstMb,
  lastMb,
}: ClassFigures): Result => ({
  tables: [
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
  ],
});
