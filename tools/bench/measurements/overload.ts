/**
 * `npm run bench -- overload [words]`: what a server does at several times its capacity. Each load has a new
 * server. Closed-loop callers first find the peak. Then calls come at a fixed multiple of it, beside a small
 * function and `/healthz`, and at last 200 come at the same time.
 *
 *     npm run bench -- overload long            only the loads whose name has these words
 *     npm run bench -- overload --times 4       the multiples of the peak; default 4,10
 *     npm run bench -- overload --seconds 14    how long each lasts; default 10
 *     npm run bench -- overload --against DIR   each load also on the server of another checkout
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { churn } from '../contestants/functions/churn.ts';
import { ApiClient } from '../harness/api-client.ts';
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
import { startStormglass } from '../harness/servers.ts';
import { callBatch, WARM_UP_CALLS } from '../harness/warm-up.ts';

/** An answer that takes longer is of no use. */
const IN_TIME_MS = 5_000;
const PEAK_SECONDS = 3;
const BURST = 200;
const PROBES_PER_SECOND = 10;
const DEFAULTS = { multiples: [4, 10], seconds: 10 };

const compute = (millions: number): string => `const sum = (${String(churn)})(0, ${millions}e6);`;

interface Load {
  readonly name: string;
  readonly code: string;
  /** The closed-loop callers that reach the peak. */
  readonly callers: number;
  readonly warmUpCalls: number;
  readonly consistency?: string;
  /** Its name in docs/results/performance.md. Calls that only compute are in the evaluation of overload. */
  readonly quotedAs?: string;
}

const loads: readonly Load[] = [
  { name: 'short', code: `() => { ${compute(3)} return sum }`, callers: 6, warmUpCalls: 150 },
  { name: 'long', code: `() => { ${compute(20)} return sum }`, callers: 4, warmUpCalls: 30 },
  {
    name: 'waits, then computes',
    code: `async (cloud) => { await cloud.sleep(200); ${compute(2)} return sum }`,
    callers: 48,
    warmUpCalls: 300,
    quotedAs: 'wait, and then compute',
  },
  {
    name: 'only waits',
    code: 'async (cloud) => { await cloud.sleep(2000) }',
    callers: 1_000,
    warmUpCalls: 1_000,
  },
  {
    name: 'two puts',
    code: 'async (key, cloud) => { await cloud.put(key, 1); await cloud.put(`${key}/2`, 2) }',
    callers: 64,
    warmUpCalls: WARM_UP_CALLS.small,
    consistency: 'lww',
    quotedAs: 'put two keys of their own',
  },
  {
    name: 'shared counters',
    code: `async (key, cloud) => {
      await cloud.put(key, 1);
      for (const name of ['a', 'b', 'c']) await cloud.merge(name, cloud.lattice.counter(1));
    }`,
    callers: 16,
    warmUpCalls: WARM_UP_CALLS.heavy,
    consistency: 'causal',
    quotedAs: 'write shared counters',
  },
];

const attemptsOf = ({ text }: Reply): number =>
  Number(/"attempts":(?<count>\d+)/u.exec(text)?.groups?.['count'] ?? 0);

function p95(replies: readonly Reply[]): string {
  const sorted = replies.map(({ tookMs }) => tookMs).toSorted((a, b) => a - b);
  return sorted.length === 0 ? '-' : (quantile(sorted, 0.95) / 1_000).toFixed(2);
}

function row(name: string, ...cells: readonly string[]): void {
  console.log(name.padEnd(38) + cells.map((cell) => cell.padStart(10)).join(''));
}

interface Senders {
  readonly busy: Send;
  readonly small: Send;
  readonly health: Send;
}

export interface OverloadFigures {
  readonly name: string;
  /** The offered load, as a multiple of the peak. */
  readonly times: number;
  /** The answers in time, as a share of the peak. */
  readonly goodput: number;
  /** The mean of the served calls. */
  readonly attempts: number;
  /** From the end of the load to its last answer. */
  readonly recoverySeconds: number;
  /** Calls that were neither served nor refused, and probes that were not served. */
  readonly errors: number;
}

async function measureStep(
  name: string,
  { busy, small, health }: Senders,
  { peak, times, seconds }: { peak: number; times: number; seconds: number },
): Promise<OverloadFigures> {
  const endMs = performance.now() + seconds * 1_000;
  const [replies, ofSmall, ofHealth] = await Promise.all([
    atRate(busy, peak * times, seconds),
    atRate(small, PROBES_PER_SECOND, seconds),
    atRate(health, PROBES_PER_SECOND, seconds),
  ]);
  const recoverySeconds = (performance.now() - endMs) / 1_000;
  const served = replies.filter(isServed);
  const refused = replies.filter(isRefused);
  const good = served.filter(
    ({ sentMs, tookMs }) => tookMs <= IN_TIME_MS && sentMs + tookMs <= endMs,
  );
  const unserved = [...ofSmall, ...ofHealth].filter((reply) => !isServed(reply));
  const goodput = good.length / seconds / peak;
  const attempts =
    served.reduce((sum, reply) => sum + attemptsOf(reply), 0) / Math.max(1, served.length);
  const errors = replies.length - served.length - refused.length + unserved.length;
  row(
    `${name}, ${times} × ${peak.toFixed(0)}/s`,
    goodput.toFixed(2),
    attempts.toFixed(2),
    ...[served, refused, ofSmall, ofHealth].map(p95),
    recoverySeconds.toFixed(1),
    String(errors),
  );
  return { name, times, goodput, attempts, recoverySeconds, errors };
}

async function measureLoad(
  { name, code, callers, warmUpCalls, consistency }: Load,
  { multiples, seconds }: { multiples: readonly number[]; seconds: number },
  checkout?: string,
): Promise<OverloadFigures[]> {
  const server = await startStormglass(checkout);
  const api = new ApiClient(server.url);
  const ofBusy = new OpenLoopClient(server.url);
  const ofSmall = new OpenLoopClient(server.url);
  const ofHealth = new OpenLoopClient(server.url);
  try {
    await api.register({ busy: code, small: '(x) => x + 1' });
    let calls = 0;
    const bodyOf = (): object =>
      consistency === undefined ? {} : { consistency, arguments: { key: `key-${(calls += 1)}` } };
    const senders = {
      busy: ofBusy.sender('/api/v1/functions/busy/invocations', bodyOf),
      small: ofSmall.sender('/api/v1/functions/small/invocations', () => ({ arguments: { x: 1 } })),
      health: ofHealth.sender('/healthz'),
    };
    await senders.small();
    await callBatch({ calls: warmUpCalls, clients: callers }, () => senders.busy());
    const peak = await measurePeak(senders.busy, callers, PEAK_SECONDS);
    const steps: OverloadFigures[] = [];
    for (const times of multiples)
      steps.push(await measureStep(name, senders, { peak, times, seconds }));
    const burst = await Promise.all(Array.from({ length: BURST }, () => senders.busy()));
    console.log(`  of ${BURST} at the same time, ${burst.filter(isServed).length} were served`);
    return steps;
  } finally {
    await Promise.all([api, ofBusy, ofSmall, ofHealth].map((client) => client.close()));
    await server.dispose();
  }
}

function printHead(): void {
  console.log('Goodput: answers within 5 s, as a share of the peak. Times are p95, in seconds.');
  row('', 'goodput', 'attempts', 'served', 'refused', 'small', '/healthz', 'recovery', 'errors');
}

export async function measureQuotedOverload(): Promise<OverloadFigures[]> {
  const all: OverloadFigures[] = [];
  printHead();
  for (const load of loads) {
    if (load.quotedAs !== undefined)
      all.push(...(await measureLoad({ ...load, name: load.quotedAs }, DEFAULTS)));
  }
  return all;
}

export async function measureOverload(args: readonly string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      times: { type: 'string', default: DEFAULTS.multiples.join() },
      seconds: { type: 'string', default: String(DEFAULTS.seconds) },
      against: { type: 'string' },
    },
  });
  const options = {
    multiples: values.times.split(',').map(Number),
    seconds: Number(values.seconds),
  };
  const words = positionals.join(' ').toLowerCase();
  printHead();
  for (const load of loads.filter(({ name }) => name.includes(words))) {
    await measureLoad(load, options);
    if (values.against !== undefined)
      await measureLoad({ ...load, name: `  ${values.against}` }, options, resolve(values.against));
  }
}
