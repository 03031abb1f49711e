/**
 * Overload: the answers that come in time, as the offered load grows beyond what a server can run. Each kind
 * of call has new servers. Calls that only compute also go to a thread pool behind Fastify.
 *
 *     npm run bench -- overload puts            only the calls whose name has these words
 *     npm run bench -- overload --times 4       the multiples of the capacity; default 0.9,4,10
 *     npm run bench -- overload --seconds 14    how long each overload lasts; default 7
 *     npm run bench -- overload --against DIR   also on the server of another checkout
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { churn } from '../contestants/functions/churn.ts';
import { waitUntil } from '../harness/child-server.ts';
import type { Context } from '../harness/context.ts';
import type { Benchmark, Result, Table } from '../harness/benchmark.ts';
import { quantile } from '../harness/measure.ts';
import {
  atRate,
  isRefused,
  isServed,
  OpenLoopClient,
  measurePeak,
  type Reply,
  type Send,
} from '../harness/open-loop.ts';
import type { Axis, LinesPlot } from '../harness/plot.ts';
import { startStormglass } from '../harness/servers.ts';
import { callBatch, shortened, WARM_UP_CALLS } from '../harness/warm-up.ts';
import { ABSENT, figure, percent } from '../report/wording.ts';

const OWN = 'Stormglass';
const PATIENT = 'Stormglass, QUEUE_MS of a minute';
const BOUNDED = 'Fastify, bounded queue';
const UNBOUNDED = 'Fastify, unbounded queue';

const WORKERS = 2;
const CALL = { seed: 1, steps: 4_000_000 };
/** Twice the default `QUEUE_MS`. A later answer is no goodput. */
const IN_TIME_MS = 2_000;
/** Only the end of a step counts, when the queues have had time to fill. */
const JUDGED_MS = 2_500;
const DRAIN_MS_MAX = 60_000;
const PROBES_PER_SECOND = 10;
/** A load below the capacity needs no time to settle. */
const CALM_SECONDS = 3;

interface Load {
  readonly name: string;
  readonly code: string;
  /** The closed-loop callers that reach the capacity. */
  readonly callers: number;
  readonly warmUpCalls: number;
  /** The arguments of a call, by its number. */
  readonly argumentsOf?: (call: number) => object;
  readonly sleepsMs?: number;
  /** Whether it runs only when it is named. */
  readonly isExtra?: boolean;
}

const compute = (millions: number): string => `const sum = (${String(churn)})(0, ${millions}e6);`;
const ownKey = (call: number): object => ({ key: `key-${call}` });

const COMPUTING: Load = {
  name: 'compute for long',
  code: String(churn),
  callers: 4 * WORKERS,
  warmUpCalls: 40,
  argumentsOf: () => CALL,
};

const loads: readonly Load[] = [
  COMPUTING,
  {
    name: 'compute for a short time',
    code: `() => { ${compute(1)} return sum }`,
    callers: 6,
    warmUpCalls: 150,
    isExtra: true,
  },
  {
    name: 'wait, and then compute',
    code: `async (cloud) => { await cloud.sleep(200); ${compute(2)} return sum }`,
    sleepsMs: 200,
    callers: 48,
    warmUpCalls: 300,
  },
  {
    name: 'only wait',
    code: 'async (cloud) => { await cloud.sleep(1000) }',
    sleepsMs: 1_000,
    callers: 1_000,
    warmUpCalls: 1_000,
    isExtra: true,
  },
  {
    name: 'make two puts',
    code: 'async (key, cloud) => { await cloud.put(key, 1); await cloud.put(`${key}/2`, 2) }',
    callers: 64,
    warmUpCalls: WARM_UP_CALLS.small,
    argumentsOf: ownKey,
  },
  {
    name: 'write shared counters',
    code: `async (key, cloud) => {
      await cloud.put(key, 1);
      for (const name of ['a', 'b', 'c']) await cloud.merge(name, cloud.lattice.counter(1));
    }`,
    callers: 16,
    warmUpCalls: WARM_UP_CALLS.heavy,
    argumentsOf: ownKey,
  },
];

interface Server {
  readonly name: string;
  readonly url: string;
  readonly load: Load;
}

export interface Step {
  readonly name: string;
  /** The offered load, as a multiple of the capacity. */
  readonly times: number;
  /** Answers in time, a second. */
  readonly goodput: number;
  /** The median of all answers, also the late ones; absent if none came. */
  readonly medianMs: number | undefined;
  /** The slowest answer since the load began. */
  readonly slowestMs: number;
  readonly refusedPercent: number;
  /** Calls that got neither an answer nor a refusal, but an error. */
  readonly errors: number;
}

/** Judges the replies that came in the `JUDGED_MS` before `endMs`. */
export function judge(replies: readonly Reply[], endMs: number): Omit<Step, 'name' | 'times'> {
  const isJudged = (atMs: number): boolean => atMs > endMs - JUDGED_MS && atMs <= endMs;
  const ended = replies.filter(({ sentMs, tookMs }) => sentMs + tookMs <= endMs);
  const judged = ended.filter(({ sentMs, tookMs }) => isJudged(sentMs + tookMs));
  const offered = replies.filter(({ sentMs }) => isJudged(sentMs));
  const durations = judged
    .filter(isServed)
    .map(({ tookMs }) => tookMs)
    .toSorted((a, b) => a - b);
  return {
    goodput: (durations.filter((ms) => ms <= IN_TIME_MS).length * 1_000) / JUDGED_MS,
    medianMs: durations.length === 0 ? undefined : quantile(durations, 0.5),
    slowestMs: Math.max(0, ...ended.filter(isServed).map(({ tookMs }) => tookMs)),
    refusedPercent: (100 * offered.filter(isRefused).length) / offered.length,
    errors: ended.filter((reply) => !isServed(reply) && !isRefused(reply)).length,
  };
}

let callsSent = 0;

/** Runs `work` on connections of its own. Closing them makes a server drop the calls that still wait. */
async function connected<T>(
  { url, load }: Server,
  work: (send: Send, client: OpenLoopClient) => Promise<T>,
): Promise<T> {
  const client = new OpenLoopClient(url);
  try {
    return await work(
      client.sender('/api/v1/functions/churn/invocations', () => ({
        arguments: load.argumentsOf?.((callsSent += 1)),
      })),
      client,
    );
  } finally {
    await client.close();
  }
}

/** A step, with what the server's other callers notice of it. */
interface OfferedStep extends Step {
  /** The mean attempts of the served calls. */
  readonly attempts: number;
  /** The p95 of a small function's calls and of `/healthz` meanwhile. One without an answer counts as endless. */
  readonly probesMs: readonly number[];
  /** From the end of the load until a call is answered in time again. */
  readonly recoveryMs: number;
}

/** Resolves to the p95 of each kind of probe. */
async function probe({ url }: Server, seconds: number): Promise<number[]> {
  const client = new OpenLoopClient(url);
  const senders = [
    client.sender('/api/v1/functions/small/invocations', () => ({ arguments: { x: 1 } })),
    client.sender('/healthz'),
  ];
  const all = await Promise.all(senders.map((send) => atRate(send, PROBES_PER_SECOND, seconds)));
  await client.close();
  return all.map((replies) => {
    const waits = replies.map((reply) => (isServed(reply) ? reply.tookMs : Infinity));
    return quantile(
      waits.toSorted((a, b) => a - b),
      0.95,
    );
  });
}

async function offer(
  server: Server,
  perSecond: number,
  seconds: number,
): Promise<Omit<OfferedStep, 'name' | 'times'>> {
  let endMs = 0;
  const [replies, probesMs] = await Promise.all([
    connected(server, (send, client) =>
      atRate(send, perSecond, seconds, () => {
        endMs = performance.now();
        return client.close();
      }),
    ),
    probe(server, seconds),
  ]);
  // The next contestant must have the cores for itself.
  await connected(server, (send) =>
    waitUntil('the backlog is gone', DRAIN_MS_MAX, async () => {
      const reply = await send();
      return isServed(reply) && reply.tookMs < IN_TIME_MS / 4 + (server.load.sleepsMs ?? 0);
    }),
  );
  const recoveryMs = performance.now() - endMs;
  const answers = replies
    .filter(isServed)
    .map(({ text }): { result?: unknown; attempts?: number } => JSON.parse(text));
  if (server.load === COMPUTING) {
    const expected = churn(CALL.seed, CALL.steps);
    const wrong = answers.find(({ result }) => result !== expected);
    if (wrong !== undefined) throw new Error(`answered ${JSON.stringify(wrong)}`);
  }
  const attempts =
    answers.reduce((sum, answer) => sum + (answer.attempts ?? 1), 0) / answers.length;
  return { ...judge(replies, endMs), attempts, probesMs, recoveryMs };
}

/** Quotes the load at which Stormglass fares worst. */
export function overloadTables(steps: readonly Step[], capacity: number): Table[] {
  const [worst] = steps
    .filter(({ name, times }) => name === OWN && times > 1)
    .toSorted((a, b) => a.goodput - b.goodput);
  if (worst === undefined) throw new Error(`${OWN} was not measured`);
  const overAllLoads = [...Map.groupBy(steps, ({ name }) => name)]
    .map(([name, own]) => ({
      name,
      slowestMs: Math.max(...own.map(({ slowestMs }) => slowestMs)),
      errors: own.reduce((sum, { errors }) => sum + errors, 0),
    }))
    // An unbounded queue makes calls wait for as long as the load lasts.
    .filter(({ name, errors }) => name === OWN || name === BOUNDED || errors > 0)
    .map(({ name, slowestMs, errors }) => [name, figure(slowestMs / 1_000), figure(errors)]);
  const head = [
    `At ${worst.times} times the capacity of ${figure(capacity)} calls a second, Stormglass's worst load`,
    'Goodput ÷ capacity',
    'Median s',
    'Refused',
  ];
  const rows = steps
    .filter(({ times }) => times === worst.times)
    .map(({ name, goodput, medianMs, refusedPercent }) => [
      name,
      percent(goodput / capacity),
      medianMs === undefined ? ABSENT : figure(medianMs / 1_000),
      percent(refusedPercent / 100),
    ]);
  return [
    { head, rows },
    { head: ['Over all loads', 'Slowest answer, s', 'Errors'], rows: overAllLoads },
  ];
}

function plotOf(
  steps: readonly Step[],
  title: string,
  y: Axis,
  valueOf: (step: Step) => number | undefined,
): LinesPlot {
  const lines = [...Map.groupBy(steps, ({ name }) => name)].map(([name, own]) => ({
    name,
    points: own.flatMap((step) => {
      const value = valueOf(step);
      return value === undefined ? [] : [{ x: step.times, y: value }];
    }),
  }));
  const x: Axis = { title: "Offered load, as a multiple of Stormglass's capacity", scale: 'log' };
  return { kind: 'lines', title, x, y, lines };
}

function settingsOf(args: readonly string[], quick: boolean) {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      times: { type: 'string', default: quick ? '0.5,4' : '0.9,4,10' },
      // An overload settles within 4.5 s: Stormglass has run its first calls, and unbounded queues are late.
      seconds: { type: 'string', default: '7' },
      against: { type: 'string' },
    },
  });
  const words = positionals.join(' ').toLowerCase();
  const chosen = loads.filter(({ name, isExtra }) =>
    words === '' ? !isExtra : name.includes(words),
  );
  if (chosen.length === 0)
    throw new Error(`The calls can: ${loads.map(({ name }) => name).join('; ')}.`);
  return {
    chosen,
    multiples: values.times.split(',').map(Number),
    seconds: Number(values.seconds),
    against: values.against,
  };
}

interface Measured {
  readonly load: Load;
  /** The calls a second that closed-loop callers get from Stormglass. */
  readonly capacity: number;
  readonly steps: readonly OfferedStep[];
}

async function measureLoad(
  context: Context,
  load: Load,
  { multiples, seconds, against }: ReturnType<typeof settingsOf>,
): Promise<Measured> {
  const workers =
    load === COMPUTING ? { WORKERS: String(WORKERS), WORKERS_MAX: String(WORKERS) } : {};
  const stormglass = async (name: string, env = {}, checkout?: string): Promise<Server> => {
    const server = await startStormglass(checkout, { ...workers, ...env });
    context.defer(() => server.dispose());
    await context.clientOf(server).register({ churn: load.code, small: '(x) => x + 1' });
    return { name, url: server.url, load };
  };
  const fastify = async (name: string, env = {}): Promise<Server[]> => {
    const server = await context.contestant(name, 'thread-pool', { ...workers, ...env });
    return server ? [{ name, url: server.url, load }] : [];
  };
  const calls = Math.max(load.callers, shortened(load.warmUpCalls, context.quick));
  const warmUp = (servers: readonly Server[]): Promise<unknown> =>
    context.inTurns(servers, 1, (server) =>
      connected(server, (send) => callBatch({ calls, clients: load.callers }, () => send())),
    );

  const own = await stormglass(OWN);
  await warmUp([own]);
  const peaks = await context.inTurns([own], 3, (server) =>
    connected(server, (send) => measurePeak(send, load.callers, context.quick ? 0.5 : 1)),
  );
  const capacity = Math.max(...(peaks.get(own) ?? []));
  const others = against === undefined ? [] : [await stormglass(against, {}, resolve(against))];
  if (load === COMPUTING)
    others.push(
      await stormglass(PATIENT, { QUEUE_MS: '60000' }),
      ...(await fastify(BOUNDED, { QUEUE_LENGTH: String(Math.ceil(capacity)) })),
      ...(await fastify(UNBOUNDED)),
    );
  await warmUp(others);

  const isIn = ({ name }: { readonly name: string }): boolean => !context.isLeftOut(name);
  const steps: OfferedStep[] = [];
  for (const times of multiples) {
    context.progress(`Calls that ${load.name}, at ${times} times the capacity`);
    for (const server of [own, ...others].filter(isIn)) {
      const step = await context.attempt(server.name, () =>
        offer(server, capacity * times, times < 1 ? CALM_SECONDS : seconds),
      );
      if (step) steps.push({ name: server.name, times, ...step });
    }
  }
  await context.end();
  return { load, capacity, steps: steps.filter(isIn) };
}

const secondsOf = (ms: number): string => (Number.isFinite(ms) ? figure(ms / 1_000) : ABSENT);

/** Stormglass's overloads, and those of another checkout. */
const loadsTable = (all: readonly Measured[], against: string | undefined): Table => ({
  head: [
    'Calls that',
    'Times the capacity',
    'Goodput ÷ capacity',
    'Attempts a call',
    'A small call, p95 s',
    '/healthz, p95 s',
    'Caught up in s',
    'Errors',
  ],
  rows: all.flatMap(({ load, capacity, steps }) =>
    steps
      .filter(({ name, times }) => times > 1 && (name === OWN || name === against))
      .map(({ name, times, goodput, attempts, probesMs, recoveryMs, errors }) => [
        name === OWN ? load.name : `The same in ${name}`,
        figure(times),
        percent(goodput / capacity),
        attempts.toFixed(2),
        ...[...probesMs, recoveryMs].map(secondsOf),
        figure(errors),
      ]),
  ),
});

async function run(context: Context, args: readonly string[]): Promise<Result> {
  const settings = settingsOf(args, context.quick);
  const all: Measured[] = [];
  for (const load of settings.chosen) all.push(await measureLoad(context, load, settings));
  const ofLoads = loadsTable(all, settings.against);
  const { capacity, steps } = all.find(({ load }) => load === COMPUTING) ?? {};
  if (capacity === undefined || steps === undefined) return { tables: [ofLoads] };
  return {
    workload:
      `Calls arrive at a fixed rate, whatever the answers do. Goodput counts the answers that take at most ${IN_TIME_MS / 1_000} s. ` +
      `Each load begins with empty queues, and its last ${JUDGED_MS / 1_000} s are measured. ` +
      `The later tables and the plots have the calls that compute for long, about ${Math.round((WORKERS * 1_000) / capacity)} ms, on ${WORKERS} workers.`,
    tables: [ofLoads, ...overloadTables(steps, capacity)],
    plots: [
      plotOf(
        steps,
        'Goodput',
        { title: `Answers within ${IN_TIME_MS / 1_000} s, a second` },
        (step) => step.goodput,
      ),
      plotOf(
        steps,
        'Latency of the answered calls',
        { title: 'Median, in ms', scale: 'log' },
        (step) => step.medianMs,
      ),
      plotOf(
        steps,
        'Refused calls',
        { title: 'Per cent of the offered' },
        (step) => step.refusedPercent,
      ),
    ],
    differences: [
      'Fastify runs the same function on threads, without isolation or traces. The clients share the cores with the servers, so every refusal takes from goodput.',
      `Fastify's bounded queue was given the measured capacity: it holds ${Math.ceil(capacity)} calls, a second of work. Stormglass has its default QUEUE_MS of a second, and is told no capacity.`,
      `An unbounded queue grows as long as the overload lasts, here for ${settings.seconds} s. With a large QUEUE_MS, Stormglass still refuses beyond 2,000 concurrent calls.`,
    ],
  };
}

export const overload: Benchmark = { name: 'overload', title: 'Overload', run };
