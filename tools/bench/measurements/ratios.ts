/**
 * `npm run bench -- ratios [words]`: the cost of several kinds of calls, each compared with its
 * baselines. The sides alternate, so background load affects all alike. CPU time, from Linux's
 * `/proc`, hardly depends on that; calls a second and waiting times do.
 *
 *     npm run bench -- ratios traced            only those whose name has the word
 *     npm run bench -- ratios workerd           only those with this baseline
 *     npm run bench -- ratios --against FOLDER  beside the same calls of another checkout
 *     npm run bench -- ratios --rounds 20 --seconds 1
 */
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { drive, jsonOf, type BenchRequest, type LoadResult } from '../harness/closed-loop.ts';
import { descendantsOf } from '../harness/process-tree.ts';
import { cpuNs } from '../harness/process-usage.ts';
import { refusalsSoFar } from '../harness/until-taken.ts';
import { type FirstCalls, shortened, WARM_UP_CALLS, warmUp } from '../harness/warm-up.ts';
import { fillStormglass, originFor, putTenKeys, requests } from '../harness/workloads.ts';
import type { ChildServer } from '../harness/child-server.ts';
import {
  contestants,
  missingFor,
  startContestant,
  startStormglass,
  type ContestantName,
} from '../harness/servers.ts';

/**
 * Stormglass closes a block of its history and applies its journal up to 100 ms after an answer. Without this
 * pause, that work would not count as its own, and would slow the next side down.
 */
const AFTER_ROUND_MS = 120;

type ServerName = ContestantName | 'stormglass' | 'history' | 'no history' | 'another checkout';

interface Side {
  readonly server: ServerName;
  readonly label: string;
  readonly request: BenchRequest;
}

interface Comparison {
  readonly name: string;
  readonly clients: number;
  readonly request: BenchRequest;
  /** A dedicated server, for comparisons in which both sides must have served the same calls before. */
  readonly server?: ServerName;
  /** They take turns with one measurement of the case, so that it has one figure. */
  readonly beside: readonly Side[];
  /** The result that Stormglass and workerd must give before they are measured. */
  readonly result?: number;
  /** The calls of each side's warm-up, where they are too heavy for those of small calls. */
  readonly warmUpCalls?: number;
  /** The minimum number of measured calls, for costs that may grow with use. */
  readonly callsMin?: number;
  /** Whether docs/results/evaluation.md does without it. */
  readonly isExtra?: boolean;
}

const besideContestant = (server: ContestantName, request: BenchRequest): Side => ({
  server,
  label: contestants[server],
  request,
});
const besideObjects = (request: BenchRequest): Side => ({
  server: 'workerd',
  label: `${contestants.workerd}, Durable Objects`,
  request,
});
const besideItself = (label: string, request: BenchRequest): Side => ({
  server: 'stormglass',
  label,
  request,
});

const withHistory = (name: string, request: BenchRequest): Comparison => ({
  name: `${name} with the history`,
  clients: 32,
  request,
  server: 'history',
  beside: [{ server: 'no history', label: 'HISTORY_MB=0', request }],
});

const causal = { consistency: 'causal' };
const lww = { consistency: 'lww' };
const untraced = { trace: 'off' } as const;
const { composition, storedComposition, countMany, replace, count, readTen, lengthOf } = requests;

/** The names of the three cases that workerd runs too. */
const PEER_CASES = {
  composition: 'f(g(x)), traced',
  reads: 'ten cached keys read',
  puts: 'two durable puts',
} as const;

const comparisons: readonly Comparison[] = [
  {
    name: PEER_CASES.composition,
    clients: 32,
    request: composition(),
    beside: [
      besideContestant('workerd', composition()),
      besideContestant('bare', composition()),
      besideItself('trace off', composition(untraced)),
    ],
    result: 25,
  },
  // The evaluation of composition has the manual's figure for one client.
  {
    name: 'f(g(x)), traced, alone',
    clients: 1,
    request: composition(),
    beside: [besideContestant('bare', composition())],
    isExtra: true,
  },
  {
    name: 'f(g(x)), trace off',
    clients: 32,
    request: composition(untraced),
    beside: [besideContestant('bare', composition()), besideContestant('floor', composition())],
    isExtra: true,
  },
  {
    name: 'f(g(x)) at an endpoint',
    clients: 32,
    request: requests.compositionAtEndpoint(),
    beside: [besideItself('the API', composition())],
    isExtra: true,
  },
  {
    name: PEER_CASES.reads,
    clients: 32,
    request: readTen(),
    beside: [besideObjects(readTen()), besideContestant('bare', composition())],
    result: 10,
  },
  {
    name: 'one key read, one counted',
    clients: 32,
    request: count(),
    warmUpCalls: WARM_UP_CALLS.heavy,
    beside: [besideContestant('redis', count())],
  },
  {
    name: PEER_CASES.puts,
    clients: 32,
    request: storedComposition(),
    beside: [besideObjects(storedComposition()), besideItself('lww', storedComposition(lww))],
    result: 25,
  },
  {
    name: 'two durable puts, causal',
    clients: 1,
    request: storedComposition(causal),
    beside: [besideItself('lww', storedComposition(lww))],
    warmUpCalls: WARM_UP_CALLS.heavy,
    callsMin: 20_000,
  },
  {
    name: '100 counter merges, causal',
    clients: 1,
    request: countMany(causal),
    warmUpCalls: 200,
    beside: [besideItself('lww', countMany(lww))],
  },
  {
    name: 'all get and put one key, causal',
    clients: 50,
    request: replace(causal),
    warmUpCalls: WARM_UP_CALLS.heavy,
    beside: [besideItself('lww', replace(lww))],
  },
  {
    name: '8 MB of bytes read',
    clients: 1,
    request: lengthOf('large-bytes'),
    warmUpCalls: 200,
    beside: [besideItself('8 MB of text', lengthOf('large-text'))],
    isExtra: true,
  },
  // It leaves a record of each call behind, so it is the last on its server.
  {
    name: 'f(g(x)) with an Idempotency-Key',
    clients: 32,
    request: { ...composition(), hasIdempotencyKey: true },
    warmUpCalls: WARM_UP_CALLS.heavy,
    beside: [besideItself('no key', composition())],
  },
  withHistory('f(g(x))', composition()),
  { ...withHistory('ten keys read', readTen()), isExtra: true },
  { ...withHistory('two puts', storedComposition()), isExtra: true },
];

interface Round extends LoadResult {
  readonly serverUs: number;
  readonly workersUs: number;
  readonly refusals: number;
}

async function measureRound(
  { pid, url }: ChildServer,
  request: BenchRequest,
  until: { readonly clients: number; readonly seconds: number },
): Promise<Round> {
  const workers = descendantsOf(pid);
  const ofWorkers = (): number => workers.reduce((sum, worker) => sum + cpuNs(worker), 0);
  const origin = await originFor(url, request);
  const before = { server: cpuNs(pid), workers: ofWorkers(), refusals: refusalsSoFar() };
  const run = await drive(origin, request, until);
  await sleep(AFTER_ROUND_MS);
  return {
    ...run,
    serverUs: (cpuNs(pid) - before.server) / run.calls / 1_000,
    workersUs: (ofWorkers() - before.workers) / run.calls / 1_000,
    refusals: refusalsSoFar() - before.refusals,
  };
}

/** Background load only adds time, so the lower quartile is a better estimate than the mean. */
const lowerQuartile = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 2] ?? Number.NaN;

interface RatioFigures {
  readonly cpuUs: number;
  readonly serverUs: number;
  readonly callsPerSecond: number;
  /** The rate in the first calls of the warm-up. */
  readonly firstPerSecond: number;
  readonly medianUs: number;
  /** How much longer a call takes in the last quarter of the rounds than in the first. */
  readonly growth: number;
  /** The 503s that were repeated in the measured rounds. */
  readonly refusals: number;
}

function figuresOf(rounds: readonly Round[], first: FirstCalls | undefined): RatioFigures {
  const quarter = Math.ceil(rounds.length / 4);
  const timeOf = (some: readonly Round[]): number =>
    lowerQuartile(some.map((round) => round.seconds / round.calls));
  return {
    cpuUs: lowerQuartile(rounds.map((round) => round.serverUs + round.workersUs)),
    serverUs: lowerQuartile(rounds.map((round) => round.serverUs)),
    callsPerSecond: 1 / timeOf(rounds),
    firstPerSecond: Number(first?.calls) / Number(first?.seconds),
    medianUs: lowerQuartile(rounds.map((round) => round.medianUs)),
    growth: timeOf(rounds.slice(-quarter)) / timeOf(rounds.slice(0, quarter)),
    refusals: rounds.reduce((sum, round) => sum + round.refusals, 0),
  };
}

function row(name: string, ...cells: readonly string[]): void {
  console.log(name.padEnd(42) + cells.map((cell) => cell.padStart(12)).join(''));
}

/** Prints the ratios of one case. */
function report(ratios: readonly Ratio[]): void {
  const absolute = (label: string, figures: RatioFigures): void =>
    row(
      label,
      figures.cpuUs.toFixed(0),
      figures.serverUs.toFixed(0),
      figures.callsPerSecond.toFixed(0),
      `${figures.medianUs.toFixed(0)} µs`,
      figures.growth.toFixed(2),
      String(figures.refusals),
      figures.firstPerSecond.toFixed(0),
    );
  for (const [at, { name, clients, baseline, own, beside }] of ratios.entries()) {
    if (at === 0) absolute(`${name}, ${clients} client${clients === 1 ? '' : 's'}`, own);
    absolute(`  beside ${baseline}`, beside);
    row(
      '  ratio',
      (own.cpuUs / beside.cpuUs).toFixed(2),
      '',
      (own.callsPerSecond / beside.callsPerSecond).toFixed(2),
      (own.medianUs / beside.medianUs).toFixed(2),
    );
  }
}

class Servers {
  readonly #running = new Map<ServerName, Promise<ChildServer>>();
  readonly #checkout: string | undefined;

  constructor(checkout: string | undefined) {
    this.#checkout = checkout;
  }

  get(name: ServerName): Promise<ChildServer> {
    const running = this.#running.get(name) ?? this.#start(name);
    this.#running.set(name, running);
    return running;
  }

  async end(): Promise<void> {
    for (const running of this.#running.values()) await (await running).dispose();
  }

  async #start(name: ServerName): Promise<ChildServer> {
    if (isContestant(name)) {
      const contestant = await startContestant(name);
      if (name === 'workerd') await putTenKeys(contestant.url);
      return contestant;
    }
    const server = await startStormglass(
      name === 'another checkout' ? this.#checkout : undefined,
      name === 'no history' ? { HISTORY_MB: '0' } : {},
    );
    await fillStormglass(server.url);
    return server;
  }
}

export interface Ratio {
  readonly name: string;
  readonly clients: number;
  readonly warmUpCalls: number;
  readonly baseline: string;
  /** The server of the baseline. */
  readonly server: ServerName;
  readonly isBesideItself: boolean;
  readonly own: RatioFigures;
  readonly beside: RatioFigures;
}

export interface Ratios {
  readonly ratios: readonly Ratio[];
  /** A sentence for each baseline that cannot run here. */
  readonly leftOut: readonly string[];
}

/** The closed loop reads only the status of an answer. */
async function checkResult({ url }: ChildServer, side: Side, expected: number): Promise<void> {
  const response = await fetch(url + side.request.path, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: jsonOf(side.request),
  });
  const text = await response.text();
  if (!response.ok || JSON.parse(text).result !== expected)
    throw new Error(`${side.label} answered ${text.slice(0, 300)}, not a result of ${expected}.`);
}

async function compare(
  servers: Servers,
  {
    name,
    clients,
    request,
    server = 'stormglass',
    beside,
    result,
    callsMin = 0,
    ...rest
  }: Comparison,
  { rounds, seconds, quick = false }: Turns,
): Promise<Ratio[]> {
  const enter = async (side: Side) => {
    const running = await servers.get(side.server);
    if (result !== undefined && (side.server === server || side.server === 'workerd'))
      await checkResult(running, side, result);
    return { ...side, running, taken: new Array<Round>() };
  };
  const own = await enter({ server, label: 'Stormglass', request });
  const sides = [own];
  for (const side of beside) sides.push(await enter(side));
  const warmUpCalls = shortened(rest.warmUpCalls ?? WARM_UP_CALLS.small, quick);
  const first = await warmUp(sides, { calls: warmUpCalls, clients }, async (side, batch) =>
    drive(await originFor(side.running.url, side.request), side.request, batch),
  );
  const callsOf = (taken: readonly Round[]): number =>
    taken.reduce((sum, round) => sum + round.calls, 0);
  for (let round = 0; round < rounds || callsOf(own.taken) < callsMin; round += 1) {
    for (const side of round % 2 === 0 ? sides : sides.toReversed()) {
      side.taken.push(await measureRound(side.running, side.request, { clients, seconds }));
    }
  }
  return sides.slice(1).map((side) => ({
    name,
    clients,
    warmUpCalls,
    baseline: side.label,
    server: side.server,
    isBesideItself: !isContestant(side.server),
    own: figuresOf(own.taken, first.get(own)),
    beside: figuresOf(side.taken, first.get(side)),
  }));
}

interface Turns {
  readonly rounds: number;
  readonly seconds: number;
  /** Whether to shorten the warm-ups. */
  readonly quick?: boolean;
}

async function compareAll(
  chosen: readonly Comparison[],
  turns: Turns,
  checkout?: string,
): Promise<Ratios> {
  const servers = new Servers(checkout);
  const ratios: Ratio[] = [];
  const leftOut = new Set<string>();
  try {
    row('', 'CPU µs', 'of server', 'calls/s', 'median', 'last/first', '503s', 'first 1,000');
    for (const comparison of chosen) {
      const beside: Side[] = [];
      for (const side of comparison.beside) {
        const missing = isContestant(side.server) ? await missingFor(side.server) : undefined;
        if (missing === undefined) beside.push(side);
        else {
          console.log(`${comparison.name}: ${missing}`);
          leftOut.add(missing);
        }
      }
      if (beside.length === 0) continue;
      const ofCase = await compare(servers, { ...comparison, beside }, turns);
      report(ofCase);
      ratios.push(...ofCase);
    }
  } finally {
    await servers.end();
  }
  return { ratios, leftOut: [...leftOut] };
}

/** The comparisons of docs/results/evaluation.md, each for the same short time. */
export const measureQuotedRatios = (quick: boolean): Promise<Ratios> =>
  compareAll(
    comparisons
      .filter(({ isExtra }) => !isExtra)
      .map((comparison) => ({ ...comparison, callsMin: 0 })),
    { rounds: quick ? 1 : 6, seconds: 0.5, quick },
  );

export async function measureRatios(args: readonly string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      rounds: { type: 'string', default: '12' },
      seconds: { type: 'string', default: '0.5' },
      against: { type: 'string' },
    },
  });
  const [rounds, seconds] = [Number(values.rounds), Number(values.seconds)];
  if (!(rounds >= 1 && seconds > 0))
    throw new Error('--rounds and --seconds take numbers above 0.');
  const words = positionals.join(' ').toLowerCase();
  const hasWords = (text: string): boolean => text.toLowerCase().includes(words);
  const named = comparisons.filter(({ name }) => hasWords(name));
  const chosen =
    named.length > 0
      ? named
      : comparisons
          .map((comparison) => ({
            ...comparison,
            beside: comparison.beside.filter(({ label }) => hasWords(label)),
          }))
          .filter(({ beside }) => beside.length > 0);
  if (chosen.length === 0) {
    const names = comparisons.map(({ name }) => `  ${name}`).join('\n');
    throw new Error(`No comparison has ${JSON.stringify(words)} in its name. There are:\n${names}`);
  }
  const { against } = values;
  if (against === undefined) await compareAll(chosen, { rounds, seconds });
  else {
    const besideCheckout = (comparison: Comparison): Comparison => ({
      ...comparison,
      beside: [{ server: 'another checkout', label: against, request: comparison.request }],
    });
    await compareAll(chosen.map(besideCheckout), { rounds, seconds }, resolve(against));
  }
}

const isContestant = (name: ServerName): name is ContestantName => name in contestants;
