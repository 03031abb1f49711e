/**
 * `npm run bench -- cluster`: what the engine and further machines cost. A single server, one machine on
 * PostgreSQL and three machines take turns, with 32 clients for each machine. All share this computer's
 * cores, so the bench shows costs and not scaling.
 *
 *     npm run bench -- cluster --rounds 12 --seconds 1
 *     npm run bench -- cluster --warm-up-calls 4000         for each machine and each kind of call
 *     npm run bench -- cluster --warm-up 5 --no-snapshot    at most 5 s of warm-up each, and no long snapshot
 */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { must } from '@stormglass/core';
import { LocalPostgres } from '../../../packages/node/src/stores/local-postgres.ts';
import { findPostgres, POSTGRES_ADVICE } from '../../launch/find-postgres.mjs';
import { type BenchRequest, drive, put } from '../harness/closed-loop.ts';
import { quantile } from '../harness/measure.ts';
import { descendantsOf } from '../harness/process-tree.ts';
import { cpuNs } from '../harness/process-usage.ts';
import { type ChildServer, waitUntil } from '../harness/child-server.ts';
import { startStormglass } from '../harness/servers.ts';
import { type FirstCalls, WARM_UP_CALLS, warmUp } from '../harness/warm-up.ts';
import { fillStormglass, requests } from '../harness/workloads.ts';
import { type ControllerCost, measureControllerCost } from './controller-cost.ts';

/** For each machine: with fewer, it would batch less and cost more a call. */
const CLIENTS = 32;
/** Enough for every storage node to own some. */
const PROBED_KEYS = 200;
const KILL_WAIT_MS_MAX = 60_000;
const SNAPSHOT_SECONDS = 20;

/** Each with its share of the warm-up's calls: three machines on two cores take 200 of the puts a second. */
const calls: readonly (readonly [name: string, request: BenchRequest, warmUpShare: number])[] = [
  ['f(g(x)), traced', requests.composition(), 1],
  ['one cached read', requests.lookup(), 1],
  ['two durable puts', requests.storedComposition(), 1 / 4],
];

interface Setup {
  readonly name: string;
  readonly servers: readonly ChildServer[];
}

interface Round {
  readonly callUs: number;
  readonly cpuUs: number;
  readonly engineCpuUs: number;
  readonly engineRequests: number;
}

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const familyOf = (pid: number): number[] => [pid, ...descendantsOf(pid)];

/** Returns a function that gives the CPU time since this call. */
function watchCpuUs(pids: readonly number[]): () => number {
  const before = new Map(pids.map((pid) => [pid, cpuNs(pid)]));
  return () => sumOf([...before].map(([pid, ns]) => cpuNs(pid) - ns)) / 1_000;
}

/** The save statements of these machines so far, and the records that they have loaded. */
async function engineRequestsOf({ servers }: Setup): Promise<number> {
  const texts = await Promise.all(
    servers.map(async ({ url }) => (await fetch(`${url}/metrics`)).text()),
  );
  const counts = texts
    .join('')
    .matchAll(/^stormglass_engine_(?:loads_total|save_duration_seconds_count) (\d+)/gmu);
  return sumOf([...counts].map(([, count]) => Number(count)));
}

async function measureRound(
  setup: Setup,
  enginePid: number,
  request: BenchRequest,
  seconds: number,
): Promise<Round> {
  const { servers } = setup;
  const [own, engine] = [servers.flatMap(({ pid }) => familyOf(pid)), familyOf(enginePid)];
  const requestsBefore = await engineRequestsOf(setup);
  const [ownUs, engineUs] = [watchCpuUs(own), watchCpuUs(engine)];
  const runs = await Promise.all(
    servers.map(({ url }) => drive(url, request, { clients: CLIENTS, seconds })),
  );
  const count = sumOf(runs.map((run) => run.calls));
  return {
    callUs: 1e6 / sumOf(runs.map((run) => run.calls / run.seconds)),
    cpuUs: ownUs() / count,
    engineCpuUs: engineUs() / count,
    engineRequests: ((await engineRequestsOf(setup)) - requestsBefore) / count,
  };
}

function row(name: string, ...cells: readonly string[]): void {
  console.log(name.padEnd(28) + cells.map((cell) => cell.padStart(16)).join(''));
}

interface Warmed {
  readonly call: string;
  /** For each machine. */
  readonly warmUpCalls: number;
}

export type SetupFigures = Round &
  Warmed & {
    readonly setup: string;
    /** As `callUs`, in each machine's first calls of the warm-up. */
    readonly firstCallUs: number;
  };

/** Each setup's ratios are to the one before it. */
function report(
  warmed: Warmed,
  taken: ReadonlyMap<Setup, readonly Round[]>,
  first: ReadonlyMap<Setup, FirstCalls>,
): SetupFigures[] {
  const all: SetupFigures[] = [];
  console.log(warmed.call);
  for (const [setup, rounds] of taken) {
    const { name, servers } = setup;
    const { seconds = Number.NaN, calls: count = 0 } = first.get(setup) ?? {};
    const firstCallUs = (1e6 * seconds) / count / servers.length;
    // Background load only adds time, so the lower quartile is a better estimate than the mean.
    const figureOf = (field: keyof Round): number =>
      quantile(
        rounds.map((round) => round[field]).toSorted((a, b) => a - b),
        0.25,
      );
    const [callUs, cpuUs] = [figureOf('callUs'), figureOf('cpuUs')];
    const [engineCpuUs, engineRequests] = [figureOf('engineCpuUs'), figureOf('engineRequests')];
    const before = all.at(-1);
    row(
      `  ${name}`,
      `${(1e6 / callUs).toFixed(0)}${before ? ` (${(before.callUs / callUs).toFixed(2)})` : ''}`,
      `${cpuUs.toFixed(0)}${before ? ` (${(cpuUs / before.cpuUs).toFixed(2)})` : ''}`,
      engineCpuUs.toFixed(0),
      (1_000 * engineRequests).toFixed(1),
      first.has(setup) ? (1e6 / firstCallUs).toFixed(0) : '',
    );
    all.push({ ...warmed, setup: name, callUs, firstCallUs, cpuUs, engineCpuUs, engineRequests });
  }
  return all;
}

/** The first machine of a cluster is its controller. Only the second gets calls. */
async function measureController(
  [first, second]: readonly ChildServer[],
  rounds: number,
  seconds: number,
): Promise<ControllerCost> {
  const machines = {
    controller: must(first, 'three machines'),
    other: must(second, 'three machines'),
  };
  const load = { rounds, seconds, clients: CLIENTS };
  const cost = await measureControllerCost(machines, requests.composition(), load);
  row('', 'own server µs', 'its thread', 'its process');
  row(
    "the controller's share",
    cost.ownUs.toFixed(0),
    cost.threadRatio.toFixed(3),
    cost.processRatio.toFixed(3),
  );
  return cost;
}

interface KillFigures {
  /** The time until all keys take puts again. */
  readonly killSeconds: number;
  /** The 503s that were repeated meanwhile. */
  readonly killRefusals?: number;
}

async function measureKill([first, , last]: readonly ChildServer[]): Promise<KillFigures> {
  let killRefusals = 0;
  last?.signal('SIGKILL');
  const killedMs = performance.now();
  // A put that waits too long for the hand-over gets 503.
  const isTaken = (n: number): Promise<boolean> =>
    put(first?.url ?? '', { path: `/api/v1/keys/probe-${n}`, body: { value: n } }).then(
      () => true,
      (error: unknown) => {
        if (!String(error).includes('HTTP/1.1 503')) throw error;
        killRefusals += 1;
        return false;
      },
    );
  await Promise.all(
    Array.from({ length: PROBED_KEYS }, (_, n) =>
      waitUntil('a put after the kill', KILL_WAIT_MS_MAX, () => isTaken(n)),
    ),
  );
  const seconds = ((performance.now() - killedMs) / 1_000).toFixed(1);
  console.log(
    `After kill -9 of a machine, the last of ${PROBED_KEYS} puts took ${seconds} s. Repeated after a 503: ${killRefusals}.`,
  );
  return { killSeconds: Number(seconds), killRefusals };
}

/** `pg_dump` holds one snapshot for its whole length, so PostgreSQL keeps every version of the rows that are saved. */
async function measureSnapshot(
  postgres: LocalPostgres,
  setup: Setup,
  enginePid: number,
  seconds: number,
): Promise<void> {
  const round = (): Promise<Round> =>
    measureRound(setup, enginePid, requests.storedComposition(), seconds);
  const before = await round();
  const holding = `SELECT pg_sleep(${SNAPSHOT_SECONDS + 2 * seconds})`;
  const held = postgres.query(holding, 'machines_1');
  await measureRound(setup, enginePid, requests.storedComposition(), SNAPSHOT_SECONDS);
  const beside = await round();
  await held;
  console.log(
    `After ${SNAPSHOT_SECONDS} s of writes beside an open snapshot, as during pg_dump, a call costs PostgreSQL ` +
      `${(beside.engineCpuUs / before.engineCpuUs).toFixed(2)} times the CPU.`,
  );
}

async function startSetups(postgres: LocalPostgres, started: ChildServer[]): Promise<Setup[]> {
  const setups: Setup[] = [];
  for (const [name, machines] of [
    ['single server', 0],
    ['one machine', 1],
    ['three machines', 3],
  ] as const) {
    const database = `machines_${machines}`;
    await postgres.query(`CREATE DATABASE ${database}`);
    const env = { ENGINE: machines === 0 ? '' : postgres.url(database), CLUSTER_PORT: '0' };
    const from = started.length;
    do started.push(await startStormglass(undefined, env));
    while (started.length - from < machines);
    await fillStormglass(started[from]?.url ?? '');
    setups.push({ name, servers: started.slice(from) });
  }
  return setups;
}

export interface ClusterFigures extends KillFigures {
  /** For each call, the single server comes first. */
  readonly setups: readonly SetupFigures[];
  /** The cost for f(g(x)), which asks nothing of the controller's storage nodes. */
  readonly controller: ControllerCost;
}

export async function measureCluster(args: readonly string[]): Promise<ClusterFigures> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      rounds: { type: 'string', default: '8' },
      seconds: { type: 'string', default: '1' },
      'warm-up': { type: 'string', default: 'Infinity' },
      'warm-up-calls': { type: 'string', default: String(WARM_UP_CALLS.small) },
      'no-snapshot': { type: 'boolean', default: false },
    },
  });
  const [rounds, seconds] = [Number(values.rounds), Number(values.seconds)];
  const [warmUpSeconds, callsMax] = [Number(values['warm-up']), Number(values['warm-up-calls'])];
  if (!(rounds >= 1 && seconds > 0 && warmUpSeconds > 0 && callsMax > 0))
    throw new Error('--rounds, --seconds, --warm-up and --warm-up-calls take numbers above 0.');
  const programs = findPostgres();
  if (programs.length === 0) throw new Error(POSTGRES_ADVICE);
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-bench-'));
  const postgres = await LocalPostgres.start({ folder, programs });
  const started: ChildServer[] = [];
  try {
    const [pid] = (await readFile(join(folder, 'data/postmaster.pid'), 'utf8')).split('\n');
    const setups = await startSetups(postgres, started);
    row('', 'calls/s', 'CPU µs', 'PostgreSQL µs', 'engine/1,000', 'at first');
    const figures: SetupFigures[] = [];
    // All warm-ups come first, or the first call would be measured on colder servers than the last.
    const warmed = [];
    for (const [call, request, warmUpShare] of calls) {
      const warmUpCalls = Math.ceil(warmUpShare * callsMax);
      const first = await warmUp(
        setups,
        { calls: warmUpCalls, clients: CLIENTS },
        ({ servers }, batch) => {
          const until = { ...batch, seconds: (warmUpSeconds * batch.calls) / warmUpCalls };
          return Promise.all(servers.map(({ url }) => drive(url, request, until)));
        },
      );
      warmed.push({ call, request, warmUpCalls, first });
    }
    for (const { call, request, warmUpCalls, first } of warmed) {
      const taken = new Map(setups.map((setup): [Setup, Round[]] => [setup, []]));
      for (let round = 0; round < rounds; round += 1) {
        for (const setup of round % 2 === 0 ? setups : setups.toReversed()) {
          const measured = await measureRound(setup, Number(pid), request, seconds);
          taken.get(setup)?.push(measured);
        }
      }
      // A warm-up that the clock may have ended has no known number of first calls.
      figures.push(
        ...report({ call, warmUpCalls }, taken, warmUpSeconds === Infinity ? first : new Map()),
      );
    }
    const controller = await measureController(setups.at(-1)?.servers ?? [], rounds, seconds);
    const [, oneMachine] = setups;
    if (oneMachine !== undefined && !values['no-snapshot'])
      await measureSnapshot(postgres, oneMachine, Number(pid), seconds);
    return {
      setups: figures,
      controller,
      ...(await measureKill(setups.at(-1)?.servers ?? [])),
    };
  } finally {
    await Promise.all(started.map((server) => server.dispose()));
    await postgres.stop('SIGQUIT');
    await rm(folder, { recursive: true, force: true });
  }
}
