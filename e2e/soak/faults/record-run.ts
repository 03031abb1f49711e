/**
 * Records the requests and responses of clients at every level while the cluster's processes are killed.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { InvocationResult, KeyDetail, Problem } from '@stormglass/client';
import { type ConsistencyLevel, levelTraits } from '@stormglass/core';
import { ApiDriver } from '../../drivers/api-driver.ts';
import { keyPath, type RawHttp } from '../../drivers/raw-http.ts';
import { signalAll, waitUntil, type ServerProcess } from '../../drivers/server-process.ts';
import { Dice } from '../fuzz/dice.ts';
import { SEED } from '../seed.ts';
import { counterOf, drawPlan, registersOf } from './draw.ts';
import {
  PERFORM,
  performSource,
  shapes,
  type Action,
  type Marks,
  type Performed,
  type TaggedValue,
} from './perform.ts';

const RETRY_DELAY_MS = 50;
const RETRY_TIMEOUT_MS = 30_000;
const PROGRESS_CALLS = 4;
const PROGRESS_MS_MAX = 60_000;

/** An invocation as its client knows it. */
export interface RecordedInvocation {
  readonly label: string;
  readonly level: ConsistencyLevel;
  readonly shape: string;
  readonly plans: Readonly<Record<string, readonly Action[]>>;
  /** The label of the invocation whose session it continues. */
  readonly continues: string | undefined;
  /** The number of times the request was sent. */
  readonly requests: number;
  readonly outcome:
    | { readonly status: 'ok'; readonly performed: readonly Performed[]; readonly attempts: number }
    | { readonly status: 'failed'; readonly problem: Problem }
    | { readonly status: 'unknown' };
}

/** The final contents of storage or of one cache. */
export interface AtRest {
  readonly place: string;
  readonly registers: ReadonlyMap<string, readonly TaggedValue[]>;
  /** Registers whose newest write is a delete. A plain get finds nothing, even if there are siblings. */
  readonly deleted: ReadonlySet<string>;
  readonly counters: ReadonlyMap<string, number | null>;
}

export interface RecordedRun {
  readonly invocations: readonly RecordedInvocation[];
  readonly atRest: readonly AtRest[];
  readonly faults: ReadonlyMap<Fault, number>;
}

export interface RunOptions {
  readonly seed: number;
  readonly levels: readonly ConsistencyLevel[];
  readonly clientsPerLevel: number;
  readonly durationMs: number;
  /** Extends the run while it returns false, by at most {@link EXTRA_TIME_MS}. For slow machines. */
  readonly isEnough?: ((soFar: Pick<RecordedRun, 'invocations' | 'faults'>) => boolean) | undefined;
  /** The mean time between faults. */
  readonly faultEveryMs: number;
  readonly nextFault: (dice: Dice) => Fault;
}

/** SIGKILL to a worker, SIGSTOP for a moment, or SIGKILL to all and a new start. */
export type Fault = 'worker killed' | 'worker paused' | 'everything killed';

const PAUSE_MS = 300;
const EXTRA_TIME_MS = 45_000;

const isPerformed = (value: unknown): value is Performed[] =>
  Array.isArray(value) &&
  value.every((entry: unknown) => typeof entry === 'object' && entry !== null && 'seen' in entry);

/** The calls of an invocation, deduplicated: several sinks may report the same call. */
function performedOf(answer: InvocationResult): readonly Performed[] {
  const results = answer.results === undefined ? [answer.result] : Object.values(answer.results);
  const calls = results.flatMap((result) => {
    if (!isPerformed(result)) throw new Error(`No record: ${JSON.stringify(answer)}`);
    return result;
  });
  return [...new Map(calls.map((call) => [call.by, call])).values()];
}

class RecordingClient {
  readonly #name: string;
  readonly #http: RawHttp;
  readonly #level: ConsistencyLevel;
  readonly #dice: Dice;
  #count = 0;
  #previous: { readonly label: string; readonly session: string } | undefined;
  readonly invocations: RecordedInvocation[] = [];

  constructor(name: string, http: RawHttp, level: ConsistencyLevel, seed: number) {
    this.#name = name;
    this.#dice = new Dice(`${seed} ${name}`);
    this.#http = http;
    this.#level = level;
  }

  async call(): Promise<void> {
    this.#count += 1;
    const label = `${this.#name}-${this.#count}`;
    const shape = this.#dice.oneOf(Object.keys(shapes));
    const nodes = shapes[shape]?.nodes ?? [];
    const plans = Object.fromEntries(
      nodes.map(({ id }) => [id, drawPlan(this.#dice, this.#level, `${label}.${id}`)]),
    );
    const before = this.#dice.chance(50) ? this.#previous : undefined;
    const known = {
      label,
      level: this.#level,
      shape,
      plans,
      continues: before?.label,
    };
    const { requests, outcome, session } = await this.#send(label, shape, plans, before?.session);
    this.invocations.push({ ...known, requests, outcome });
    if (session !== undefined) this.#previous = { label, session };
  }

  /** Waits until several more calls have succeeded. The caller must keep calling meanwhile. */
  async progress(): Promise<void> {
    const from = this.invocations.length;
    const succeeded = (): number =>
      this.invocations.slice(from).filter(({ outcome }) => outcome.status === 'ok').length;
    await waitUntil(
      `${PROGRESS_CALLS} more calls at ${this.#level} succeed`,
      PROGRESS_MS_MAX,
      () => succeeded() >= PROGRESS_CALLS,
    );
  }

  /** Retries under one idempotency key until the server answers or the retry timeout passes. */
  async #send(
    label: string,
    shape: string,
    plans: Readonly<Record<string, readonly Action[]>>,
    session: string | undefined,
  ): Promise<Pick<RecordedInvocation, 'requests' | 'outcome'> & { readonly session?: string }> {
    const keys = Object.keys(plans).map((node) => `ran/${label}.${node}`);
    const marksAt = (at: number): Marks | undefined =>
      levelTraits[this.#level].validatesAll
        ? { own: keys[at]!, previous: keys[at - 1] }
        : undefined;
    const args = Object.fromEntries(
      Object.entries(plans).map(([node, plan], at) => [node, { node, plan, marks: marksAt(at) }]),
    );
    const untilMs = performance.now() + RETRY_TIMEOUT_MS;
    for (let requests = 1; ; requests += 1) {
      const answer = await this.#http
        .send<InvocationResult | Problem>(
          'POST',
          `/api/v1/dags/${shape}/invocations`,
          { arguments: args, consistency: this.#level, session, timeoutMs: 10_000 },
          { 'idempotency-key': label },
        )
        .catch(() => undefined);
      if (answer === undefined && performance.now() < untilMs) {
        await delay(RETRY_DELAY_MS);
        continue;
      }
      if (answer === undefined) return { requests, outcome: { status: 'unknown' } };
      const { body } = answer;
      if ('type' in body) return { requests, outcome: { status: 'failed', problem: body } };
      const { attempts } = body;
      const performed = performedOf(body);
      return { requests, outcome: { status: 'ok', performed, attempts }, session: body.session };
    }
  }
}

/** Returns false if there was no worker process to inject the fault into. */
async function injectFault(
  server: ServerProcess,
  api: ApiDriver,
  fault: Fault,
  dice: Dice,
): Promise<boolean> {
  if (fault === 'everything killed') {
    await server.killEverything();
    await server.start();
    return true;
  }
  // A worker that is being replaced has no process.
  const running = (await api.cluster()).workers.filter(({ pid }) => pid > 0);
  if (running.length === 0) return false;
  const worker = dice.oneOf(running);
  if (fault === 'worker paused') {
    signalAll([worker.pid], 'SIGSTOP');
    await delay(PAUSE_MS);
    signalAll([worker.pid], 'SIGCONT');
  } else await api.http.send('POST', `/api/v1/cluster/workers/${worker.id}/kill`);
  return true;
}

async function installShapes(api: ApiDriver): Promise<void> {
  await api.putFunction(PERFORM, performSource);
  for (const [name, dag] of Object.entries(shapes)) await api.putDag(name, dag);
}

/**
 * Records one client for each level, which sends through `http`, for as long as `disturb` takes. `progress`
 * waits until several more calls have succeeded at every level, and throws if a level stands still.
 */
export async function recordDuring(
  api: ApiDriver,
  http: RawHttp,
  levels: readonly ConsistencyLevel[],
  disturb: (progress: () => Promise<unknown>) => Promise<void>,
): Promise<RecordedRun> {
  await installShapes(api);
  const clients = levels.map((level) => new RecordingClient(level, http, level, SEED));
  const disturbing = { isOver: false };
  const work = clients.map(async (client) => {
    while (!disturbing.isOver) await client.call();
  });
  const progress = (): Promise<unknown> => Promise.all(clients.map((client) => client.progress()));
  await Promise.all([...work, disturb(progress).finally(() => (disturbing.isOver = true))]);
  const invocations = clients.flatMap((client) => client.invocations);
  return { invocations, atRest: await lookAtRest(api, levels, http), faults: new Map() };
}

/** Needs exclusive use of the server. */
export async function recordRun(server: ServerProcess, options: RunOptions): Promise<RecordedRun> {
  const api = new ApiDriver(server.url);
  await installShapes(api);
  const clients = options.levels.flatMap((level) =>
    Array.from(
      { length: options.clientsPerLevel },
      (_, index) => new RecordingClient(`${level}-${index}`, api.http, level, options.seed),
    ),
  );
  const faults = new Map<Fault, number>();
  const dice = new Dice(String(options.seed));
  const untilMs = performance.now() + options.durationMs;
  const invocationsSoFar = (): readonly RecordedInvocation[] =>
    clients.flatMap((client) => client.invocations);
  const isOver = (): boolean => {
    const overMs = performance.now() - untilMs;
    if (overMs < 0 || overMs > EXTRA_TIME_MS) return overMs > 0;
    return options.isEnough?.({ invocations: invocationsSoFar(), faults }) ?? true;
  };
  const work = clients.map(async (client) => {
    while (!isOver()) await client.call();
  });
  const injectFaults = async (): Promise<void> => {
    while (!isOver()) {
      const pauseMs = options.faultEveryMs * (0.5 + dice.below(100) / 100);
      const leftMs = untilMs - performance.now();
      // In the extra time faults get rarer, so that a slow machine answers between them.
      await delay(leftMs > 0 ? Math.min(pauseMs, leftMs) : pauseMs - leftMs / 4);
      if (isOver()) return;
      const fault = options.nextFault(dice);
      if (await injectFault(server, api, fault, dice))
        faults.set(fault, (faults.get(fault) ?? 0) + 1);
    }
  };
  await Promise.all([...work, injectFaults()]);
  return { invocations: invocationsSoFar(), atRest: await lookAtRest(api, options.levels), faults };
}

const isTaggedValue = (value: unknown): value is TaggedValue =>
  typeof value === 'object' && value !== null && 'write' in value && 'by' in value;

/** Reads storage through the API, and each cache through functions that run on its worker. */
async function lookAtRest(
  api: ApiDriver,
  levels: readonly ConsistencyLevel[],
  http = api.http,
): Promise<readonly AtRest[]> {
  const registers = new Map<string, readonly TaggedValue[]>();
  const deleted = new Set<string>();
  const counters = new Map<string, number | null>();
  for (const level of levels) {
    for (const key of registersOf(level)) {
      const { status, body } = await api.http.get<KeyDetail>(keyPath(key));
      if (status === 404) deleted.add(key);
      else registers.set(key, body.siblings.map(({ value }) => value).filter(isTaggedValue));
    }
    const value = (await api.findKey(counterOf(level)))?.value;
    counters.set(counterOf(level), typeof value === 'number' ? value : null);
  }
  const storage: AtRest = { place: 'storage', registers, deleted, counters };
  const places = new Map<string, AtRest>();
  // Workers that were added under load leave again, some without ever having held a key.
  await waitUntil('every cache was looked at', 40_000, async () => {
    const seen = await lookThroughACache(http, levels);
    for (const place of seen) places.set(place.place, place);
    const { workers } = await api.cluster();
    return workers.every(({ id, cache }) => cache.keys === 0 || places.has(id));
  });
  return [storage, ...places.values()];
}

async function lookThroughACache(
  http: RawHttp,
  levels: readonly ConsistencyLevel[],
): Promise<readonly AtRest[]> {
  const plan = levels.flatMap((level): readonly Action[] => [
    ...registersOf(level).map((key): Action => ({ kind: 'siblings', key })),
    { kind: 'count', key: counterOf(level) },
  ]);
  const args = Object.fromEntries(
    (shapes['fan-out']?.nodes ?? []).map(({ id }) => [id, { node: id, plan }]),
  );
  const { status, body } = await http.invokeDag('fan-out', args, {
    consistency: 'lww',
    trace: 'full',
  });
  // The caller retries until it has seen every cache.
  if (status !== 200) return [];
  const trace = await http.trace(body.invocation);
  const workerOf = new Map(
    trace.flatMap(({ kind, node, worker }) =>
      kind === 'function.started' && node !== undefined && worker !== undefined
        ? [[node, worker] as const]
        : [],
    ),
  );
  return performedOf(body).map(({ node, seen }) => ({
    place: workerOf.get(node) ?? `node ${node}`,
    registers: new Map(seen.flatMap(({ action, found }) => (found ? [[action.key, found]] : []))),
    counters: new Map(
      seen.flatMap(({ action, state }) => (state === undefined ? [] : [[action.key, state]])),
    ),
    deleted: new Set<string>(),
  }));
}
