/** Overload: the answers that come in time, as the offered load grows beyond what a server can run. */
import { churn } from '../contestants/functions/churn.ts';
import { waitUntil } from '../harness/child-server.ts';
import type { Context } from '../harness/context.ts';
import type { Evaluation, Result, Table } from '../harness/evaluation.ts';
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
import { callBatch } from '../harness/warm-up.ts';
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
/** Each keeps a worker busy for tens of milliseconds, in one loop. */
const WARM_UP_CALLS = 40;

/** An overload settles within 4.5 s: Stormglass has run its first calls, and unbounded queues are late. */
const plans = {
  quick: {
    peakSeconds: 1,
    loads: [
      { times: 0.5, seconds: 3 },
      { times: 4, seconds: 7 },
    ],
  },
  whole: {
    peakSeconds: 2,
    loads: [
      { times: 0.9, seconds: 3 },
      { times: 4, seconds: 7 },
      { times: 8, seconds: 7 },
    ],
  },
};

interface Server {
  readonly name: string;
  readonly url: string;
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

/** Runs `work` on connections of its own. Closing them makes a server drop the calls that still wait. */
async function connected<T>(
  { url }: Server,
  work: (send: Send, client: OpenLoopClient) => Promise<T>,
): Promise<T> {
  const client = new OpenLoopClient(url);
  try {
    return await work(
      client.sender('/api/v1/functions/churn/invocations', () => ({ arguments: CALL })),
      client,
    );
  } finally {
    await client.close();
  }
}

async function offer(
  server: Server,
  perSecond: number,
  seconds: number,
): Promise<ReturnType<typeof judge>> {
  let endMs = 0;
  const replies = await connected(server, (send, client) =>
    atRate(send, perSecond, seconds, () => {
      endMs = performance.now();
      return client.close();
    }),
  );
  const expected = churn(CALL.seed, CALL.steps);
  const wrong = replies.filter(isServed).find(({ text }) => JSON.parse(text).result !== expected);
  if (wrong !== undefined) throw new Error(`answered ${wrong.text}`);
  // The next contestant must have the cores for itself.
  await connected(server, (send) =>
    waitUntil('the backlog is gone', DRAIN_MS_MAX, async () => {
      const reply = await send();
      return isServed(reply) && reply.tookMs < IN_TIME_MS / 4;
    }),
  );
  return judge(replies, endMs);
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

async function run(context: Context): Promise<Result> {
  const { peakSeconds, loads } = context.quick ? plans.quick : plans.whole;
  const workers = { WORKERS: String(WORKERS), WORKERS_MAX: String(WORKERS) };
  const stormglass = async (name: string, env = {}): Promise<Server> => {
    const server = await context.stormglass({ ...workers, ...env });
    await context.clientOf(server).register({ churn: String(churn) });
    return { name, url: server.url };
  };
  const fastify = async (name: string, env = {}): Promise<Server[]> => {
    const server = await context.contestant(name, 'thread-pool', { ...workers, ...env });
    return server ? [{ name, url: server.url }] : [];
  };
  const peak = (server: Server, seconds: number): Promise<number> =>
    connected(server, (send) => measurePeak(send, 4 * WORKERS, seconds));

  const own = await stormglass(OWN);
  const patient = await stormglass(PATIENT, { QUEUE_MS: '60000' });
  const warmUp = (servers: readonly Server[]): Promise<unknown> =>
    context.inTurns(servers, 1, (server) =>
      connected(server, (send) =>
        callBatch({ calls: WARM_UP_CALLS, clients: 4 * WORKERS }, () => send()),
      ),
    );
  await warmUp([own]);
  context.progress('Measuring the capacity');
  const peaks = await context.inTurns([own], 3, (server) => peak(server, peakSeconds / 2));
  const capacity = Math.max(...(peaks.get(own) ?? []));
  const queueLength = Math.ceil(capacity);
  const others = [
    patient,
    ...(await fastify(BOUNDED, { QUEUE_LENGTH: String(queueLength) })),
    ...(await fastify(UNBOUNDED)),
  ];
  await warmUp(others);

  const isIn = ({ name }: { readonly name: string }): boolean => !context.isLeftOut(name);
  const taken: Step[] = [];
  for (const { times, seconds } of loads) {
    context.progress(`${times} times the capacity`);
    for (const server of [own, ...others].filter(isIn)) {
      const step = await context.attempt(server.name, () =>
        offer(server, capacity * times, seconds),
      );
      if (step) taken.push({ name: server.name, times, ...step });
    }
  }
  const steps = taken.filter(isIn);
  return {
    workload:
      `Calls of a function that computes for about ${Math.round((WORKERS * 1_000) / capacity)} ms arrive at a fixed rate, whatever the answers do. Each server has ${WORKERS} workers, and a warm-up of ${WARM_UP_CALLS} calls. ` +
      `Goodput counts the answers that take at most ${IN_TIME_MS / 1_000} s. Each load begins with empty queues, and its last ${JUDGED_MS / 1_000} s are measured.`,
    tables: overloadTables(steps, capacity),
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
      `Fastify's bounded queue was given the measured capacity: it holds ${queueLength} calls, a second of work. Stormglass has its default QUEUE_MS of a second, and is told no capacity.`,
      `An unbounded queue grows as long as the overload lasts, here for ${Math.max(...loads.map(({ seconds }) => seconds))} s at most. With a large QUEUE_MS, Stormglass still refuses beyond 2,000 concurrent calls.`,
    ],
  };
}

export const overload: Evaluation = { name: 'overload', title: 'Overload', run };
