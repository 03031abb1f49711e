/** Function composition: how long one client waits for square(increment(x)). */
import { Pool } from 'undici';
import type { BenchRequest } from '../harness/closed-loop.ts';
import type { Context } from '../harness/context.ts';
import type { Benchmark, Table } from '../harness/benchmark.ts';
import { isStormglass, type Bar, type BarsPlot, P99_SAMPLES_MIN } from '../harness/plot.ts';
import { sources } from './sources.ts';
import { comparisonTable } from '../report/comparison.ts';
import { ABSENT, figure, REDIS_CAVEAT } from '../report/wording.ts';
import type { Contestant } from '../harness/measure.ts';
import { checkedPost } from '../harness/one-client.ts';
import { freePort } from '../../../packages/node/src/free-port.ts';
import type { ContestantName } from '../harness/servers.ts';
import {
  addPythonComposition,
  fillStormglass,
  requests,
  STORED_KEYS,
} from '../harness/workloads.ts';
import { WARM_UP_CALLS } from '../harness/warm-up.ts';

const IN_MEMORY = 'Nothing synced to disk';
const ON_DISK = 'Results on disk before the answer';
const OWN = 'Stormglass';
const OWN_PYTHON = 'Stormglass, Python';
const OWN_DURABLE = 'Stormglass, two puts';
const BARE = 'Fastify alone';
const WORKERD = 'workerd';
const OBJECTS = 'Durable Objects';
const DASK = 'Dask';

/** The warm-up of the two in Python, which compiles nothing while it runs. */
const PYTHON_CALLS = 200;

export async function measureCompositions(context: Context): Promise<BarsPlot> {
  const entrants: (Contestant & { readonly group: string })[] = [];
  const enter = (group: string, name: string, url: string, request: BenchRequest): void => {
    const client = new Pool(url);
    context.defer(() => client.destroy());
    entrants.push({ group, ...checkedPost(client, { name, request }) });
  };
  const start = async (
    group: string,
    name: string,
    file: ContestantName,
    request = requests.composition(),
    env = {},
  ): Promise<void> => {
    const server = await context.contestant(name, file, env);
    if (server) enter(group, name, server.url, request);
  };

  const stored = requests.storedComposition();
  const own = await context.stormglass();
  const { url } = own;
  await fillStormglass(url);
  const inPython = await context.attempt('Python', () =>
    addPythonComposition(context.clientOf(own)),
  );
  await start(IN_MEMORY, BARE, 'bare');
  enter(IN_MEMORY, OWN, url, requests.composition());
  enter(IN_MEMORY, 'Stormglass, one function', url, requests.square());
  if (inPython) enter(IN_MEMORY, OWN_PYTHON, url, inPython);
  await start(IN_MEMORY, WORKERD, 'workerd');
  await start(IN_MEMORY, 'Fastify with Redis', 'redis', stored, { REDIS_FSYNC: 'false' });
  await start(IN_MEMORY, DASK, 'dask');
  enter(ON_DISK, OWN_DURABLE, url, stored);
  await start(ON_DISK, 'Fastify with Redis (fsync)', 'redis', stored);
  await start(ON_DISK, OBJECTS, 'workerd', stored);
  await start(ON_DISK, 'BullMQ', 'bullmq');
  const port = await freePort();
  if (await context.contestant('Restate', 'restate', { INGRESS_PORT: String(port) })) {
    enter(ON_DISK, 'Restate', `http://127.0.0.1:${port}`, {
      path: '/composition/run',
      body: { x: 4 },
    });
  }

  const isPython = ({ name }: Contestant): boolean => name === OWN_PYTHON || name === DASK;
  const small = entrants.filter((entrant) => entrant.group === IN_MEMORY && !isPython(entrant));
  const durable = entrants.filter(({ group }) => group === ON_DISK);
  await context.warmUp(small, { of: 'calls in memory', calls: WARM_UP_CALLS.small, clients: 1 });
  await context.warmUp(durable, { of: 'durable calls', calls: WARM_UP_CALLS.heavy, clients: 1 });
  await context.warmUp(entrants.filter(isPython), {
    of: 'calls in Python',
    calls: PYTHON_CALLS,
    clients: 1,
  });
  context.progress(`Timing ${entrants.length} contestants in turns`);
  const bars = await context.latencies(
    entrants,
    context.quick ? { rounds: 2, turnMs: 300 } : { rounds: 4, turnMs: 500 },
  );
  return {
    kind: 'bars',
    title: 'Two chained functions, one client',
    unit: 'ms',
    scale: 'log',
    bars: entrants.flatMap(({ name, group }) => {
      const bar = bars.find((candidate) => candidate.name === name);
      return bar === undefined ? [] : [{ ...bar, group }];
    }),
  };
}

/** Each case stands beside the others of its durability, and Python beside the other Python. */
export function compositionTable(bars: readonly Bar[]): Table {
  const cases = bars
    .filter(({ name }) => [OWN, OWN_PYTHON, OWN_DURABLE].includes(name))
    .map((own) => ({
      name: own.name,
      value: own.median,
      beside: bars
        .filter(({ name, group }) => group === own.group && !isStormglass(name))
        .filter(({ name }) => own.name !== OWN_PYTHON || name === DASK)
        .toSorted((a, b) => a.median - b.median)
        .map(({ name, median }) => ({ name, value: median })),
    }));
  return comparisonTable('Median ms', cases);
}

/** The lessons' picture `composition` reads these tables from the manual, by their first cell. */
const latencyTable = (title: string, bars: readonly Bar[]): Table => ({
  head: [title, 'Median ms', 'p99 ms'],
  rows: bars.map(({ name, median, p99, samples = Infinity }) => [
    name,
    figure(median),
    p99 === undefined || samples < P99_SAMPLES_MIN ? ABSENT : figure(p99),
  ]),
});

const PUBLISHED_BARS: readonly Bar[] = [
  { group: 'Cloudburst and Dask', name: 'Cloudburst, one function', median: 3.5, p99: 6.2 },
  { group: 'Cloudburst and Dask', name: 'Cloudburst', median: 3.6, p99: 6.4 },
  { group: 'Cloudburst and Dask', name: 'Dask', median: 5.3, p99: 12 },
  { group: 'Other platforms', name: 'AWS Lambda', median: 34, p99: 92 },
  { group: 'Other platforms', name: 'SAND', median: 36, p99: 55 },
  { group: 'Other platforms', name: 'AWS Step Functions', median: 296, p99: 1_167 },
];

export const composition: Benchmark = {
  name: 'composition',
  title: 'Function composition',
  published: {
    text: 'On AWS, Cloudburst was 1.5 times faster than Dask, and the second function added almost nothing.',
    source: sources.cloudburstPlot,
    table: latencyTable('Published', PUBLISHED_BARS),
    plot: {
      kind: 'bars',
      title: 'Two chained functions',
      unit: 'ms',
      bars: PUBLISHED_BARS,
    },
  },
  run: async (context) => {
    const plot = await measureCompositions(context);
    return {
      workload: 'One client calls square(increment(x)) over HTTP, and waits for each answer.',
      tables: [
        compositionTable(plot.bars),
        latencyTable(
          IN_MEMORY,
          plot.bars.filter(({ group }) => group === IN_MEMORY),
        ),
      ],
      caveat: REDIS_CAVEAT,
      plots: [plot],
      differences: [
        `Stormglass runs each function in an isolate of a worker process, and traces every call. Its two puts are one commit, at keys drawn at random from ${figure(STORED_KEYS)}. Its cases share one server, so only the first meets a new one.`,
        "Cloudburst's functions are Python. Stormglass runs each Python function in a process and a jail of its own. Its other rows are JavaScript.",
        'Fastify runs both functions inside its route, without isolation. With Redis it stores both results at such keys, in one MSET, also without fsync, where Stormglass stores nothing.',
        'workerd isolates too: each function is a Worker of its own, which the route calls by RPC. It has one process, and traces nothing.',
        'Dask runs Python on two workers. Its time includes a Tornado route, which submits both tasks concurrently.',
        'Durable Objects are two objects in a local workerd. Each commits its result to the row of such a key in its own SQLite.',
        'BullMQ (two jobs behind a Fastify route, on Redis with fsync) and Restate (two steps of one handler, one partition) do more: they also save the request, and resume it after a crash. Stormglass would need the client to repeat these calls.',
      ],
    };
  },
};
