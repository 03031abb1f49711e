/**
 * The sentences and tables of docs/results/performance.md, from the figures of each bench. Each text begins
 * with their meaning for a user.
 */
import { contestants } from '../harness/servers.ts';
import { FIRST_CALLS } from '../harness/warm-up.ts';
import type { ChatsFigures } from '../measurements/chats.ts';
import type { ClassFigures } from '../measurements/class.ts';
import type { ClusterFigures } from '../measurements/cluster.ts';
import type { NeighbourWaits } from '../measurements/neighbours.ts';
import type { OrdersFigures } from '../measurements/orders.ts';
import type { OverloadFigures } from '../measurements/overload.ts';
import type { PythonFigures } from '../measurements/python.ts';
import { PEER_CASES, type Ratio, type Ratios } from '../measurements/ratios.ts';
import type { RelayFigures } from '../measurements/relay.ts';
import type { SpacesFigures } from '../measurements/spaces.ts';
import type { WatchesFigures } from '../measurements/watches.ts';
import { table } from '../report/markdown.ts';
import { figure, listOf, percent, ratio, REDIS_CAVEAT, whereas } from '../report/wording.ts';
import type { MetadataFigures } from './metadata.ts';

const whole = (value: number): string => Math.round(value).toLocaleString('en-US');

/** The highest of the figures that a table shows, as it shows them. */
const highest = (values: readonly number[]): string => whole(Math.max(...values));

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

const peerCalls = [
  [PEER_CASES.composition, 'calls of two chained functions'],
  [PEER_CASES.reads, 'calls that read ten cached keys'],
  [PEER_CASES.puts, 'calls that make two durable puts'],
] as const;

function capacityText(ratios: readonly Ratio[]): string {
  // workerd is a case's first baseline, unless it is left out.
  const cases = peerCalls.flatMap(([name, calls]) => {
    const first = ratios.find((one) => one.name === name);
    return first === undefined ? [] : [{ ...first, calls }];
  });
  const rates = cases.map(({ own, calls }) => `${whole(own.callsPerSecond)} ${calls}`);
  const ofPeer = cases
    .filter(({ baseline }) => baseline.startsWith(contestants.workerd))
    .map(({ beside }) => whole(beside.callsPerSecond));
  const peer =
    ofPeer.length === cases.length
      ? [`workerd, which also isolates functions, answers ${listOf(ofPeer)}`]
      : [];
  return `In a second, one server answers ${rates.join(', or ')}${whereas(peer)}.`;
}

function featuresText(features: readonly Ratio[]): string[] {
  const shareOf = ({ own, beside }: Ratio): number => own.callsPerSecond / beside.callsPerSecond;
  const [costliest] = features.toSorted((a, b) => shareOf(a) - shareOf(b));
  if (costliest === undefined) return [];
  return [
    `With any one of these features, a server keeps at least ${percent(shareOf(costliest))} of the rate that it has without it:`,
    table(
      ['Case', 'Clients', 'Beside', 'Calls/s ratio', 'CPU ratio'],
      features.map((one) => [one.name, whole(one.clients), ...ratioCells(one)]),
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
    capacityText(besideOthers),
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
      besideOthers.map((one, at) => [
        ...ownCells(one).map((cell) => (besideOthers[at - 1]?.name === one.name ? '' : cell)),
        ...ratioCells(one),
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
  const waits = loads.flatMap(({ call, write }) => [call, write]);
  return [
    `Beside somebody else's large or long calls, 19 of 20 small calls are answered within ${highest(waits.map(({ p95 }) => p95))} ms, ` +
      `but one may wait for ${highest(waits.map(({ longest }) => longest))} ms.`,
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
  const least = Math.min(...steps.map(({ goodput }) => goodput));
  const recoverySeconds = Math.max(...steps.map((step) => step.recoverySeconds));
  return [
    `At up to ${highest(steps.map(({ times }) => times))} times its peak rate, a server still answers at least ${percent(least)} of that peak in time, ` +
      `and has caught up ${recoverySeconds.toFixed(1)} s after the load ends.`,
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
  `Causal consistency adds a median of up to ${highest(sizes.map(({ median }) => median))} bytes to a version, ` +
    `and up to ${highest(sizes.map(({ median, p99 = median }) => p99))} bytes at the 99th percentile.`,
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
    ([single, ...others]) => (single ? others.map((one) => ({ ...one, single })) : []),
  );
  const costs = machines.map(({ cpuUs, single }) => cpuUs / single.cpuUs);
  return [
    `In a cluster a call takes ${ratio(Math.min(...costs), 1)} to ${ratio(Math.max(...costs), 1)} times the CPU that it takes on a single server, ` +
      `and the keys of a killed machine take puts again after ${figure(killSeconds)} s.`,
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
    warmUpText(
      'Each machine',
      setups.map(({ call, warmUpCalls }) => [call, warmUpCalls]),
    ),
    `While nobody watches, a call to another machine costs the controller's thread ${controller.threadRatio.toFixed(2)} of what ` +
      `it costs its own server's thread, and the controller's whole process ${controller.processRatio.toFixed(2)}.`,
    killRefusals === 0
      ? ''
      : `After the kill, the clients repeated ${whole(killRefusals)} of their puts because of a 503.`,
  ];
}

const gigabytes = (mb: number): string => `${(mb / 1_000).toFixed(1)} GB`;

export function spacesText({ spaces, emptyMb, filledMb, cases }: SpacesFigures): string[] {
  const waits = cases.flatMap(({ main, other }) => [main, other]);
  return [
    `While other spaces run endless loops, a small DAG is answered in a median of up to ${highest(waits.map(({ median }) => median))} ms, ` +
      `and at worst in ${highest(waits.map(({ longest }) => longest))} ms.`,
    table(
      ['Beside', 'In `main`, median ms', 'longest', 'In another space, median ms', 'longest'],
      cases.map(({ name, main, other }) => [
        name,
        ...[main.median, main.longest, other.median, other.longest].map(whole),
      ]),
    ),
    `All processes together take ${gigabytes(emptyMb)} without spaces, and ${gigabytes(filledMb)} with ${spaces} spaces of two functions each.`,
  ];
}

export const pythonText = ({ python, coldStart, hotGet }: PythonFigures): string[] => [
  `The first call of a Python function that was just saved takes ${figure(coldStart.python)} ms, ` +
    `where that of a JavaScript function takes ${figure(coldStart.javascript)} ms.`,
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
  `A model's token reaches its caller through a function in a median of ${figure(relayed.median)} ms, ` +
    `where it takes ${figure(straight.median)} ms straight from the model. ` +
    `The 95th percentiles are ${figure(relayed.p95)} and ${figure(straight.p95)} ms.`,
];

export function chatsText({ chats, tokens, tokenMs, warmUp, ways }: ChatsFigures): string[] {
  const costs = ways.map(({ own, node }) => own.warm.cpuMs / node.warm.cpuMs);
  const bursts = [
    ['first', 'the first'],
    ['warm', `after ${warmUp} others`],
  ] as const;
  return [
    `On a warm server, ${chats} chats at once take ${ratio(Math.min(...costs), 1)} to ${ratio(Math.max(...costs), 1)} times the CPU ` +
      `that the same code takes in one Node process. The model sends each chat ${tokens} tokens in ${whole(tokens * tokenMs)} ms.`,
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
    `A warm server answers ${orders} orders at once in ${own.warm.answeredSeconds.toFixed(1)} s, and has paid them after ${own.warm.paidSeconds.toFixed(1)} s, ` +
      `where one Node process takes ${node.warm.answeredSeconds.toFixed(1)} and ${node.warm.paidSeconds.toFixed(1)} s. A payment takes ${paymentMs} ms.`,
    table(
      ['On', 'Burst', 'All answered in s', 'All paid in s', 'CPU s'],
      [...rowsOf('Stormglass', own), ...rowsOf(contestants.shop, node)],
    ),
  ];
}

export const watchesText = ({ open, without, idle, change }: WatchesFigures): string[] => [
  `With ${whole(open)} watches open, a put reaches all ${whole(change.watches)} that follow its key in a median of ` +
    `${whole(change.medianMs)} ms, and at most ${whole(change.longestMs)}.`,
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
  `With ${followers} followers, a presenter's step reaches a follower in a median of ${whole(step.median)} ms, and at most ` +
    `${whole(step.longest)}. After a network failure, all show the right step within ${whole(afterCut.longest)} ms. ` +
    `In ${minutes} minutes of class, the server goes from ${whole(firstMb)} to ${whole(lastMb)} MB.`,
];
