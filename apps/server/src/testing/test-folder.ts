/**
 * `testFolder`: a folder on a server in memory, and the things that a test does with it.
 */
import { fileURLToPath } from 'node:url';
import type { Rerun, RuntimeEvent } from '@stormglass/contract';
import {
  hasWaitAt,
  type HoldScope,
  notFound,
  requestRun,
  type RunRecord,
  unknownWait,
} from '@stormglass/control';
import { type MemoryServer, startMemoryServer, TestClock } from '@stormglass/control/memory';
import { fail, type Result, valueOf, runNameOf } from '@stormglass/core';
import {
  createTestHost,
  decode,
  encode,
  type GivenSecrets,
  secretsOf,
  unguarded,
  writeOf,
} from '@stormglass/functions/testing';
import { systemRandom } from '@stormglass/node/system-ports';
import { connectOutbound } from '@stormglass/outbound/offline';
import { alreadyResumed, type FetchService } from '@stormglass/runtime';
import { splitTarget } from '../../../cli/src/commands/target.mjs';
import { statusText } from '../api/routes/run-text.ts';
import { BusyAdvance } from './busy-advance.ts';
import { type CodeOptions, FolderCode } from './folder-code.ts';
import { type MockFetch, mockOutbound, reportAssertion } from './mock-outbound.ts';
import { type RunOptions, submitRun, type Values } from './submit-run.ts';
import { TestEndpoints } from './test-endpoints.ts';
import { writtenPrefixesOf } from '@stormglass/functions/writes';

// A test may replace the global one.
const { setImmediate } = globalThis;

interface TestFolderOptions extends CodeOptions {
  readonly keys?: Values;
  readonly secrets?: GivenSecrets;
  readonly fetch?: MockFetch;
  readonly now?: Date | string | number;
  readonly log?: (level: string, text: string) => void;
}

const OPTIONS = ['keys', 'secrets', 'env', 'functions', 'fetch', 'now', 'triggers', 'log'];
const ALL = Number.MAX_SAFE_INTEGER;

/** The calls and the log lines of a run, of every attempt, and the keys of its `cloud.watch`. */
interface Seen {
  readonly calls: string[];
  readonly logs: string[];
  readonly watched?: readonly string[];
}

type TestRun = Values & Seen & { readonly id: string };
type RunOrId = string | { readonly id: string };

interface Address {
  readonly dag: string;
  readonly name: string | number;
}

/** A run has `dag` and `name` too. */
const isAddress = (run: RunOrId | Address): run is Address =>
  typeof run === 'object' && !('id' in run);

const idOf = (run: RunOrId): string => (typeof run === 'string' ? run : run.id);

/** A refusal becomes an error whose `code` is the problem's type. */
function accepted<Value>(result: Result<Value>): Value {
  if (result.ok) return result.value;
  throw Object.assign(new Error(result.failure.detail), { code: result.failure.type });
}

function refuseOthers(call: string, options: object, names: readonly string[]): void {
  const other = Object.keys(options).find((name) => !names.includes(name));
  if (other !== undefined)
    throw new TypeError(`${call} has no option ${other}. It has ${names.join(', ')}.`);
}

interface Parts {
  readonly server: MemoryServer;
  readonly clock: TestClock;
  readonly seen: ReadonlyMap<string, Seen>;
  readonly endpoints: TestEndpoints;
  readonly busy: BusyAdvance;
  readonly apiKey: string;
}

/** Each method resolves when every run has ended or is suspended. */
class TestFolder {
  /** The secret of an API key that lists every endpoint. */
  readonly apiKey: string;
  readonly #endpoints: TestEndpoints;
  readonly #busy: BusyAdvance;
  readonly #server: MemoryServer;
  readonly #clock: TestClock;
  readonly #seen: ReadonlyMap<string, Seen>;

  constructor({ server, clock, seen, endpoints, busy, apiKey }: Parts) {
    this.apiKey = apiKey;
    this.#endpoints = endpoints;
    this.#busy = busy;
    this.#server = server;
    this.#clock = clock;
    this.#seen = seen;
  }

  get now(): Date {
    return new Date(this.#clock.nowMs());
  }

  async run(name: string, values: Values = {}, options: RunOptions = {}): Promise<TestRun> {
    refuseOthers('run', options, ['mockResults', 'consistency']);
    return this.#runOf(submitRun(this.#server, name, values, options));
  }

  request(input: string | URL | Request, init?: RequestInit): Promise<Response> {
    return this.#clock.settle(this.#endpoints.request(input, init));
  }

  async resume(run: RunOrId | Address, node: string, value?: unknown): Promise<TestRun> {
    const { invocations, runs } = this.#server;
    const { id } = await this.#record(isAddress(run) ? await this.#runAt(run) : run);
    const resume = { value: encode('The value', value) ?? 'null', by: 'request' } as const;
    const resumed = await this.#clock.settle(invocations.waits.resume(id, node, resume));
    if (resumed === undefined) {
      const isLate = hasWaitAt({ dags: [...((await runs.dagsOf(id)) ?? [])] }, node);
      accepted(fail(isLate ? alreadyResumed(node, 'its run has ended') : unknownWait(node)));
    } else accepted(resumed);
    // The resume has led on to the newest run of the family.
    let newest = await this.#record(id);
    while (newest.retriedBy !== undefined) newest = await this.#record(newest.retriedBy);
    return this.#shown(newest);
  }

  async cancel(run: RunOrId): Promise<TestRun> {
    const { id } = await this.#record(run);
    await this.#clock.settle(this.#server.runs.cancel(id));
    return this.find(id);
  }

  async retry(run: RunOrId, { renamed }: Pick<Rerun, 'renamed'> = {}): Promise<TestRun> {
    const { id, program } = await this.#record(run);
    const { catalog } = this.#server;
    const rerun = { invocation: id, renamed };
    const found = catalog.of(program.kind).named(program.name);
    if (found === undefined) return accepted(fail(notFound(program.kind, program.name)));
    const target = { kind: program.kind, name: found.name };
    return this.#runOf(requestRun(this.#server, target, { raw: {}, options: { rerun } }));
  }

  /** @param name of a function, a DAG or both; without one, the whole folder is put on hold */
  async hold(name?: string): Promise<void> {
    for (const scope of this.#scopesOf(name))
      accepted(await this.#clock.settle(this.#server.holds.put(scope)));
  }

  async unhold(name?: string): Promise<void> {
    for (const scope of this.#scopesOf(name))
      accepted(await this.#clock.settle(this.#server.holds.remove(scope)));
  }

  async advance(ms: number): Promise<void> {
    if (!Number.isFinite(ms) || ms < 0)
      throw new TypeError('advance takes a number of milliseconds, 0 or more.');
    await this.#busy.during(ms, this.#clock.settle(Promise.resolve(), ms));
  }

  async find(run: RunOrId): Promise<TestRun> {
    return this.#shown(await this.#record(run));
  }

  /** Oldest first. */
  async runs(name?: string): Promise<TestRun[]> {
    const { runs } = await this.#clock.settle(this.#server.runs.list({ targets: [] }, ALL));
    const named = runs.filter(({ program }) => name === undefined || program.name === name);
    // A list has only the beginnings of large values.
    return Promise.all(named.toReversed().map(({ id }) => this.find(id)));
  }

  async get(key: string): Promise<unknown> {
    const capsule = await this.#clock.settle(this.#server.cluster.gateway.get(key));
    const text = capsule && valueOf(capsule);
    return text === undefined ? undefined : decode(text);
  }

  async put(key: string, value: unknown): Promise<void> {
    await this.#clock.settle(writeKey(this.#server, key, value));
  }

  async list(prefix = ''): Promise<string[]> {
    const keys: string[] = [];
    for (let isComplete = false; !isComplete;) {
      const range = { prefix, after: keys.at(-1), limit: 1_000 };
      const page = await this.#clock.settle(this.#server.cluster.gateway.scan(range));
      keys.push(...page.entries.map(([key]) => key));
      isComplete = page.complete;
    }
    return keys;
  }

  /** A name that means nothing is left to the server, which refuses it. */
  #scopesOf(argument: string | undefined): HoldScope[] {
    if (argument === undefined) return ['all'];
    const { kinds, name } = splitTarget(argument);
    const found = (['function', 'dag'] as const).filter(
      (kind) => kinds.includes(kind) && this.#server.catalog.of(kind).named(name) !== undefined,
    );
    return found.length === 0 ? [{ kind: 'dag', name }] : found.map((kind) => ({ kind, name }));
  }

  async #runOf(submitted: ReturnType<typeof submitRun>): Promise<TestRun> {
    const made = accepted(await this.#clock.settle(submitted));
    if (made.status === 'joined') return this.find(made.run);
    return this.find(made.status === 'accepted' ? made.invocation : made.answer.invocation);
  }

  async #runAt({ dag, name: given }: Address): Promise<string> {
    const name = runNameOf(given);
    if (name === undefined) throw new TypeError('resume: name is a string or a number.');
    const found = this.#server.noteRuns.signals.runToResume({ dag, name }, undefined);
    return accepted(await this.#clock.settle(found));
  }

  async #record(run: RunOrId): Promise<RunRecord> {
    // A test is the caller of its runs, and so gets their results whole.
    const found = await this.#clock.settle(this.#server.runs.findStored(idOf(run)));
    const detail = `This test has no run ${idOf(run)}.`;
    return found ?? accepted(fail({ type: 'invocation-not-found', detail }));
  }

  /** The run as the API shows it, less what differs on a real server. */
  async #shown(run: RunRecord): Promise<TestRun> {
    const text = (await statusText(this.#server.catalog, run)).join('');
    const { calls = [], logs = [], watched } = this.#seen.get(run.id) ?? {};
    const { invocation: _id, session: _token, workers: _workers, ...status } = Object(decode(text));
    return {
      id: run.id,
      ...status,
      calls: [...calls],
      logs: [...logs],
      ...(watched && { watched }),
    };
  }
}

/** Replaces the key's value, of whatever kind. `undefined` deletes it. */
async function writeKey({ cluster: { gateway } }: MemoryServer, key: string, given: unknown) {
  const write = writeOf(key, given);
  const held = await gateway.get(key);
  if (held !== undefined && (held.kind !== 'register' || write?.type !== 'put'))
    accepted(await gateway.delete(key));
  if (write?.type === 'put') accepted(await gateway.put(key, write.value));
  else if (write) accepted(await gateway.write({ key, value: 'null', operand: write.operand }));
}

/** The time of the next wait, schedule, expiry, alert or turn under a rate. */
async function nextDueMs(
  { invocations, triggers, failureTriggers, holds }: MemoryServer,
  expiries: Set<number>,
  nowMs: number,
) {
  for (const atMs of expiries) if (atMs < nowMs) expiries.delete(atMs);
  const waitMs = await invocations.accepted.timer.nextDueMs();
  const scheduled = triggers
    .all()
    .filter(({ target }) => !holds.isOn(target))
    .flatMap((one) => triggers.detailOf(one, () => '').nextRunAt ?? []);
  return [...expiries, ...scheduled.map((time) => Date.parse(time))].reduce(
    (first, atMs) => Math.min(first, atMs),
    Math.min(waitMs, failureTriggers.nextDueMs(), invocations.accepted.limits.nextDueMs()),
  );
}

async function start(folder: string, options: TestFolderOptions, clock: TestClock) {
  const code = new FolderCode(folder, options, (error) => reportAssertion(error, clock));
  const secrets = secretsOf(options.secrets, false);
  const [seen, expiries] = [new Map<string, Seen>(), new Set<number>()];
  const busy = new BusyAdvance(clock.nowMs);
  const onEvent = (event: RuntimeEvent): void => {
    const begun = event.kind === 'invocation.started' && server.invocations.find(event.invocation);
    if (begun) busy.onStarted(begun);
    if (event.kind === 'invocation.finished' && event.watched !== undefined) {
      const { invocation, watched } = event;
      seen.set(invocation, { calls: [], logs: [], ...seen.get(invocation), watched });
    }
    if (event.kind !== 'function.started' && event.kind !== 'log') return;
    const own = seen.get(event.invocation) ?? { calls: [], logs: [] };
    seen.set(event.invocation, own);
    if (event.kind === 'function.started') own.calls.push(event.node ?? event.function);
    else {
      own.logs.push(event.text);
      options.log?.(event.level, event.text);
    }
  };
  const host = createTestHost({
    time: clock,
    entryOf: code.entryOf,
    onExpiry: (atMs) => expiries.add(atMs),
    onBug: clock.fail,
  });
  const readable = new Map(
    [...secrets].flatMap(([name, { value, isReadable }]) => (isReadable ? [[name, value]] : [])),
  );
  const server: MemoryServer = await startMemoryServer({
    clock,
    host,
    random: systemRandom(),
    writtenPrefixesOf,
    readable,
    onEvent,
  });
  const connect = (service: FetchService): void =>
    server.cluster.client.outbound.connect({
      ...service,
      digest: (...values) => unguarded(() => service.digest(...values)),
    });
  connectOutbound(
    { client: { outbound: { connect } } },
    mockOutbound(options.fetch, secrets, clock),
    undefined,
    async (_space, run, path) => ({
      url: `http://localhost/resume/${run}/${encodeURIComponent(path)}`,
    }),
  );
  clock.activity = {
    isBusy: () =>
      server.invocations
        .all()
        .some(({ answer, heldBy, isOnHold }) => (answer ?? heldBy ?? isOnHold) === undefined),
    nextDueMs: () => nextDueMs(server, expiries, clock.nowMs()),
  };
  // Before the triggers, which would take them for changes.
  for (const [key, value] of Object.entries(options.keys ?? {})) await writeKey(server, key, value);
  await code.saveIn(server);
  const triggers = server.triggers.all().flatMap(({ name, http }) => (http ? name : []));
  const { secret: apiKey } = accepted(await server.apiKeys.create({ triggers }));
  const endpoints = new TestEndpoints(server, clock, secrets);
  return new TestFolder({ server, clock, seen, endpoints, busy, apiKey });
}

export async function testFolder(
  folder: string | URL | TestFolderOptions = '.',
  options: TestFolderOptions = {},
): Promise<TestFolder> {
  if (folder instanceof URL) return testFolder(fileURLToPath(folder), options);
  if (typeof folder !== 'string') return testFolder('.', folder);
  refuseOthers('testFolder', options, OPTIONS);
  const startMs = new Date(options.now ?? Date.now()).getTime();
  if (Number.isNaN(startMs))
    throw new TypeError('testFolder: now is a Date, or a time in ISO 8601.');
  const clock = new TestClock(startMs, setImmediate);
  return clock.settle(start(folder, options, clock));
}
