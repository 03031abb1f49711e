/**
 * Runs the scenario's client steps against the gateway and records the results.
 */
import { toVersionVector } from '@stormglass/contract';
import {
  assert,
  type Capsule,
  type CapsuleOrAbsent,
  type EncodedValue,
  etagOfValue,
  type Failure,
  type InvocationId,
  type Key,
  type Precondition,
  valueOf,
  versionOf,
} from '@stormglass/core';
import {
  type Argument,
  type ArgumentMap,
  canonicalText,
  ignoreRefusal,
  INVOCATION_TIMEOUT_MS_DEFAULT,
  INVOCATION_TIMEOUT_MS_MAX,
  type InvocationAnswer,
  isFact,
  type Gateway,
  type KeyState,
  type RegistryChange,
  WATCH_RENEW_MS,
} from '@stormglass/runtime';
import type { SimCluster } from '../cluster/sim-cluster.ts';
import type {
  AnswerEntry,
  AskedEntry,
  GetEntry,
  SimHistory,
  HistoryEntry,
} from '../history/history.ts';
import type {
  ClientStep,
  InvokeStep,
  Scenario,
  ScenarioArgument,
  WriteStep,
} from '../schedule/scenario.ts';
import type { WaitedEntry } from '../history/service-entries.ts';
import { dagOf, definitionOf } from '../schedule/definitions.ts';
import type { QueryStep } from '../schedule/query-steps.ts';
import { isServiceKey, type ServiceStep } from '../schedule/service-steps.ts';
import { isFlowRun, tryOf } from '../schedule/tries.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { SimEventLog } from '../world/sim-event-sink.ts';
import { OpenSteps } from './open-steps.ts';
import { type QueryAccess, sendQueryStep } from './query-client.ts';
import { invokeInSpace, readSpace, registerSpace, type SpaceAccess } from './space-client.ts';
import { outlastClocks } from './clock-client.ts';
import type { ClockStep } from '../schedule/clock-step.ts';

/** Who asks, and for what. */
export interface RequestSubject {
  readonly client: number;
  readonly invocation?: InvocationId;
  readonly key?: Key;
}

export type ClientGateway = Pick<
  Gateway,
  | 'register'
  | 'get'
  | 'scan'
  | 'watchKeys'
  | 'put'
  | 'delete'
  | 'write'
  | 'replicas'
  | 'invoke'
  | 'invokeOnce'
  | 'ownerOf'
> &
  QueryAccess &
  SpaceAccess;

/** The part of a cluster that clients need, with or without machines. */
export interface ClientCluster extends Pick<SimCluster, 'leftovers' | 'probeCache'> {
  readonly crashWorker: (worker: string, restartAfterMs: number) => void;
  readonly crashStorage: (storage: string, restartAfterMs: number) => void;
  /** Resolves when a server is up. `lost` resolves when the client can expect no answer from it any more. */
  readonly connect: (
    subject?: RequestSubject,
  ) => Promise<{ readonly client: ClientGateway; readonly lost: Promise<'lost'> }>;
  /** A client of each machine that serves. */
  readonly entrances: () => readonly { readonly name: string; readonly client: ClientGateway }[];
  /** The user keys in the engine, if there is one. */
  readonly inEngine?: () => Promise<ReadonlyMap<Key, Capsule>>;
  readonly network: Pick<SimCluster['network'], 'hold' | 'cut' | 'heal'>;
}

export interface ClientScriptsOptions {
  readonly queue: EventQueue;
  readonly cluster: ClientCluster;
  /** Absent unless the cluster has the controller's services. */
  readonly serve: ((client: number, step: ServiceStep) => Promise<void>) | undefined;
  readonly log: SimEventLog;
  readonly scenario: Scenario;
  /** The history so far. */
  readonly history: SimHistory;
  readonly record: (entry: HistoryEntry) => void;
}

/**
 * A client waits longer than its run may take, for a run may spend all its time in the queue for a lock. That
 * time is long for a flow with a list, and on machines, where the timeouts of a DAG's functions add up.
 * `checkLiveness` judges whether a fault explains a wait.
 */
function clientTimeoutMs({ invocation }: RequestSubject, { machines }: Scenario): number {
  const isLong = isFlowRun(invocation) || (invocation !== undefined && machines !== undefined);
  return (isLong ? INVOCATION_TIMEOUT_MS_MAX : INVOCATION_TIMEOUT_MS_DEFAULT) + 30_000;
}
/** The most tries per invocation, including the first. */
const TRIES_MAX = 5;
/** The pauses between the gets that a watch must catch up with. They outlast many lost renewals. */
const CATCH_UP_PAUSES_MS = [20, 100, 500, ...Array.from({ length: 30 }, () => WATCH_RENEW_MS)];
const UNANSWERED = Symbol('unanswered');

const isUnanswered = (answer: unknown): answer is typeof UNANSWERED => answer === UNANSWERED;

export class ClientScripts {
  readonly open = new OpenSteps(() => this.#options.queue.nowUs);
  readonly #options: ClientScriptsOptions;
  /** The calls with an idempotency key that have succeeded. */
  readonly #succeeded: { client: number; step: InvokeStep; first: InvocationId }[] = [];
  #startedUs = 0;
  #lastRequest = 0;

  constructor(options: ClientScriptsOptions) {
    this.#options = options;
  }

  /** Registers the scenario's functions and DAGs. */
  async register(): Promise<void> {
    const { cluster, scenario } = this.#options;
    // Faults of machines add up to more than a function's usual timeout, which accepted runs must outlast.
    const patient = scenario.machines && { timeoutMs: INVOCATION_TIMEOUT_MS_DEFAULT };
    const changes: readonly RegistryChange[] = [
      ...scenario.functions.map((declared) => ({
        type: 'put-function' as const,
        definition: { ...definitionOf(declared), ...(declared.isOfServices !== true && patient) },
      })),
      ...scenario.dags.map((declared) => ({
        type: 'put-dag' as const,
        dag: dagOf(declared),
      })),
    ];
    for (const change of changes) {
      const { client } = await cluster.connect();
      const { failure } = await client.register(change);
      assert(failure === undefined, `Refused: ${failure?.detail}`);
    }
    if (scenario.space !== undefined)
      await registerSpace((await cluster.connect()).client, scenario);
  }

  /** Resolves when every client has done its last step. */
  async runAll(): Promise<void> {
    const { scenario, queue } = this.#options;
    this.#startedUs = queue.nowUs;
    await Promise.all(scenario.clients.map((steps, client) => this.#runClient(client, steps)));
    if (scenario.answerBudgets !== undefined) await this.#repeatAll();
  }

  async #repeatAll(): Promise<void> {
    const { queue, record } = this.#options;
    for (const { client, step, first } of this.#succeeded) {
      const invocation = tryOf(step.invocation, TRIES_MAX + 1);
      const repeat = await this.#request({ client }, async (role) => ({
        answer: await invokeAs(role, { invocation, step }),
      }));
      if (isUnanswered(repeat)) continue;
      const { invocation: answeredAs, failure } = repeat.answer;
      record({ kind: 'repeat', atUs: queue.nowUs, first, answeredAs, failure: failure?.type });
    }
  }

  /** Records each worker's leftovers, and the state of these keys in storage and in every cache. */
  async recordRest(keys: readonly Key[]): Promise<void> {
    const { cluster, queue, record } = this.#options;
    const leftovers = cluster.leftovers();
    for (const leftover of leftovers) record({ kind: 'leftover', atUs: queue.nowUs, ...leftover });
    await this.#recordReplicas(keys);
    await this.#recordSpace();
    await this.#recordIndexes();
    const inEngine = cluster.inEngine && (await cluster.inEngine());
    for (const key of keys) {
      const stored = await this.#get('final', 0, key);
      if (stored)
        record({ kind: 'held', atUs: queue.nowUs, place: 'storage', key, capsule: stored });
      const capsule = inEngine && (inEngine.get(key) ?? 'absent');
      if (capsule) record({ kind: 'held', atUs: queue.nowUs, place: 'the engine', key, capsule });
      for (const { worker } of leftovers) {
        const served = await cluster.probeCache(worker, key);
        const version = served === 'absent' ? {} : toVersionVector(versionOf(served));
        record({ kind: 'served', atUs: queue.nowUs, worker, key, version });
        record({ kind: 'held', atUs: queue.nowUs, place: `cache ${worker}`, key, capsule: served });
      }
    }
  }

  wait(durationMs: number): Promise<void> {
    return this.#options.queue.wait(durationMs);
  }

  /** Comes before the last reads, which collect. */
  async #recordReplicas(written: readonly Key[]): Promise<void> {
    const { scenario, queue, record } = this.#options;
    const keys = scenario.clients
      .flat()
      .flatMap((step) => (step.do === 'replicate' ? [step.key] : []));
    for (const key of new Set(scenario.hotKeyWrites === undefined ? keys : [...keys, ...written])) {
      const found = await this.#request({ client: 0, key }, (role) => role.replicas(key));
      if (found !== undefined && !isUnanswered(found))
        record({ kind: 'replicas', atUs: queue.nowUs, key, holders: found.holders });
    }
  }

  async #recordSpace(): Promise<void> {
    const { scenario, queue, record } = this.#options;
    if (scenario.space === undefined) return;
    const { client } = await this.#options.cluster.connect();
    const found = await readSpace(client);
    record({ kind: 'space', atUs: queue.nowUs, ...found });
  }

  async #recordIndexes(): Promise<void> {
    const { scenario } = this.#options;
    if (scenario.clients.flat().every((step) => step.do !== 'put-index')) return;
    const listed = await this.#request({ client: 0 }, (role) => role.indexes.list());
    for (const { name: index, status } of isUnanswered(listed) ? [] : listed) {
      assert(status === 'ready', `At rest the index ${index} is ready`);
      const options = JSON.stringify({ index, limit: 100 });
      for (const query of ['query', 'count'] as const)
        await this.#query(0, { do: 'query', query, options }, true);
    }
  }

  async #query(client: number, step: QueryStep, isAtRest = false): Promise<void> {
    const { queue, record } = this.#options;
    const sinceUs = queue.nowUs;
    const answer = await this.#request({ client }, (role) => sendQueryStep(role, step));
    if (step.do !== 'query' || isUnanswered(answer) || answer.page === undefined) return;
    const { query: method, options } = step;
    record({
      kind: 'queried',
      atUs: queue.nowUs,
      sinceUs,
      isAtRest,
      method,
      options,
      ...answer.page,
    });
  }

  #playedMs(): number {
    return (this.#options.queue.nowUs - this.#startedUs) / 1000;
  }

  async #runClient(client: number, steps: readonly ClientStep[]): Promise<void> {
    let sessionToken: string | undefined;
    for (const step of steps) {
      this.open.begin(client, step);
      if (step.do === 'invoke') {
        const continued = step.continuesSession === true ? sessionToken : undefined;
        sessionToken = (await this.#invoke(client, step, continued)) ?? sessionToken;
      } else await this.#do(client, step);
      this.open.end(client);
    }
  }

  /** Resolves with the session token on success. The cluster records the answer on delivery. */
  async #invoke(
    client: number,
    step: InvokeStep,
    sessionToken: string | undefined,
  ): Promise<string | undefined> {
    for (let number = 1; number <= TRIES_MAX; number += 1) {
      const invocation = tryOf(step.invocation, number);
      const answer = await this.#request({ client, invocation }, (role) =>
        invokeAs(role, { invocation, step, sessionToken }),
      );
      if (!isUnanswered(answer)) {
        // The outcome stays as open as the earlier try has left it.
        if (isFact(answer)) return undefined;
        if (answer.invocation !== invocation) this.#recordReplayedAnswer(answer);
        else if (answer.openMarks !== undefined) this.#recordMark(invocation);
        if (answer.failure === undefined && step.idempotencyKey !== undefined)
          this.#succeeded.push({ client, step, first: answer.invocation });
        return answer.failure === undefined ? answer.sessionToken : undefined;
      }
      if (step.idempotencyKey === undefined) return undefined;
    }
    return undefined;
  }

  /** A server marks a call that fails with open requests. These clients reach the gateway without one. */
  #recordMark(run: InvocationId): void {
    const { queue, record } = this.#options;
    record({ kind: 'marked', atUs: queue.nowUs, run });
  }

  /**
   * Records the stored answer of an earlier try, unless the same answer was recorded before the server
   * died. A different answer is recorded, so that the checker reports it.
   */
  #recordReplayedAnswer({ invocation, attempts, results, failure }: InvocationAnswer): void {
    const { queue, record, history } = this.#options;
    const replayed: AnswerEntry = {
      kind: 'answer',
      atUs: queue.nowUs,
      invocation,
      attempts,
      results: [...results],
      failure: failure?.type,
    };
    const isKnown = history.some(
      (entry) =>
        entry.kind === 'answer' &&
        canonicalText({ ...entry, atUs: replayed.atUs }) === canonicalText(replayed),
    );
    if (!isKnown) record(replayed);
  }

  /** Sends a request once a server is up. Resolves with `UNANSWERED` if the server dies or stays silent. */
  async #request<Result>(
    subject: RequestSubject,
    send: (client: ClientGateway) => Promise<Result>,
  ): Promise<Result | typeof UNANSWERED> {
    const { cluster, queue, record, scenario } = this.#options;
    const sinceUs = queue.nowUs;
    const { client, lost } = await cluster.connect(subject);
    const silence = Promise.withResolvers<'silence'>();
    const cancel = queue.after(clientTimeoutMs(subject, scenario) * 1000, () => {
      silence.resolve('silence');
    });
    const outcome = await Promise.race([
      send(client).then((answer) => ({ answer })),
      lost.then(() => 'server-lost' as const),
      silence.promise,
    ]);
    cancel();
    const isAnswered = typeof outcome === 'object';
    const ending = isAnswered ? endingOf(outcome.answer) : {};
    record({ kind: 'waited', atUs: queue.nowUs, sinceUs, ...subject, isAnswered, ...ending });
    if (isAnswered) return outcome.answer;
    record({ kind: 'unanswered', atUs: queue.nowUs, ...subject, why: outcome });
    return UNANSWERED;
  }

  async #do(client: number, step: Exclude<ClientStep, InvokeStep>): Promise<void> {
    const { network } = this.#options.cluster;
    switch (step.do) {
      case 'put':
        await this.#write(client, step, JSON.stringify(step.value));
        break;
      case 'delete':
        await this.#write(client, step, null);
        break;
      case 'invoke-in-space':
        for (let number = 1; number <= TRIES_MAX; number += 1) {
          const invocation = tryOf(step.invocation, number);
          const send = (role: ClientGateway) => invokeInSpace(role, step, invocation);
          if (!isUnanswered(await this.#request({ client, invocation }, send))) break;
        }
        break;
      case 'race':
        await this.#race(client, step);
        break;
      case 'replicate':
        // A full engine refuses to save the number.
        await this.#request({ client, key: step.key }, (role) =>
          role.replicas(step.key, step.count).catch(ignoreRefusal),
        );
        break;
      case 'get':
        await this.#get('get', client, step.key);
        break;
      case 'scan':
        await this.#scan(client, step.limit);
        break;
      case 'put-index':
      case 'delete-index':
      case 'query':
        await this.#query(client, step);
        break;
      case 'outlast-clocks':
        await this.#outlastClocks(client, step);
        break;
      case 'watch-key':
        await this.#watch(client, step.key, step.durationMs);
        break;
      case 'wait':
        await this.wait(step.durationMs - (step.isFromStart === true ? this.#playedMs() : 0));
        break;
      case 'await-event':
        await this.#awaitEvent(step);
        break;
      case 'hold':
        network.hold(step.from, step.to);
        break;
      case 'cut':
        network.cut(step.from, step.to);
        break;
      case 'heal':
        network.heal(step.from, step.to);
        break;
      case 'crash-worker':
        this.#options.cluster.crashWorker(step.worker, step.restartAfterMs);
        break;
      case 'crash-storage':
        this.#options.cluster.crashStorage(step.storage, step.restartAfterMs);
        break;
      default:
        assert(this.#options.serve !== undefined, 'The cluster has services');
        await this.#options.serve(client, step);
    }
  }

  #outlastClocks(client: number, step: ClockStep): Promise<void> {
    return outlastClocks(step, {
      ...this.#options,
      invoke: async ({ invocation, ...invokeStep }) => {
        const first = { ...invokeStep, invocation: invokeStep.idempotencyKey ?? invocation };
        const answer = await this.#request({ client, invocation }, (role) =>
          invokeAs(role, { invocation, step: first }),
        );
        return isUnanswered(answer) ? undefined : answer;
      },
      get: (key) => this.#get('get', client, key),
    });
  }

  /** Sends a request for keys, and records the moment at which a server gets it. */
  async #ask<Result>(
    subject: RequestSubject,
    send: (role: ClientGateway, request: number) => Promise<Result>,
    write?: AskedEntry['write'],
  ): Promise<{ readonly request: number; readonly answer: Result } | undefined> {
    const { queue, record } = this.#options;
    this.#lastRequest += 1;
    const request = this.#lastRequest;
    const answer = await this.#request(subject, (role) => {
      record({ kind: 'asked', atUs: queue.nowUs, request, write });
      return send(role, request);
    });
    return isUnanswered(answer) ? undefined : { request, answer };
  }

  /** Resolves with `undefined` if no answer comes. */
  async #get(
    kind: GetEntry['kind'],
    client: number,
    key: Key,
  ): Promise<CapsuleOrAbsent | undefined> {
    const { queue, record } = this.#options;
    const asked = await this.#ask({ client, key }, (role) => role.get(key));
    if (asked === undefined) return undefined;
    const { request, answer: capsule } = asked;
    const common = { atUs: queue.nowUs, client, key };
    const version = toVersionVector(versionOf(capsule));
    record({ kind, ...common, version, value: capsule && valueOf(capsule) });
    record({ kind: 'found', ...common, request, capsules: new Map(capsule && [[key, capsule]]) });
    return capsule ?? 'absent';
  }

  async #scan(client: number, limit: number): Promise<void> {
    const { queue, record } = this.#options;
    const scanning = this.#ask({ client }, async (role) => {
      const found: (readonly [Key, Capsule])[] = [];
      for (;;) {
        const { entries, complete } = await role.scan({
          prefix: '',
          after: found.at(-1)?.[0],
          limit,
        });
        const own = entries.filter(([key]) => !isServiceKey(key));
        found.push(...own);
        if (complete || own.length < entries.length) return new Map(found);
      }
    });
    const asked = await scanning;
    if (asked === undefined) return;
    const { request, answer: capsules } = asked;
    record({ kind: 'found', atUs: queue.nowUs, request, client, capsules });
  }

  /**
   * Records each state as a get that began when the state before it came. So the rules for gets judge that
   * states are committed and never go back. A watch that does not catch up counts as unanswered.
   */
  async #watch(client: number, key: Key, durationMs: number): Promise<void> {
    const { cluster, queue, record } = this.#options;
    const { client: role, lost } = await cluster.connect({ client, key });
    const ask = (): number => {
      this.#lastRequest += 1;
      record({ kind: 'asked', atUs: queue.nowUs, request: this.#lastRequest });
      return this.#lastRequest;
    };
    let request = ask();
    const watch: { shown?: KeyState; isOver?: true } = {};
    const end = (): void => void (watch.isOver = true);
    void lost.then(end);
    const stop = role.watchKeys([key], {
      onFailure: end,
      onState: (state) => {
        const capsules = new Map(state.capsule && [[key, state.capsule]]);
        record({ kind: 'found', atUs: queue.nowUs, request, client, key, capsules });
        request = ask();
        watch.shown = state;
      },
    });
    await this.wait(durationMs);
    for (const pauseMs of CATCH_UP_PAUSES_MS) {
      const found = await this.#get('get', client, key);
      await this.wait(pauseMs);
      const value = found === undefined || found === 'absent' ? undefined : valueOf(found);
      if (found !== undefined && watch.shown !== undefined && watch.shown.value === value) end();
      if (watch.isOver === true) break;
    }
    stop();
    if (watch.isOver !== true)
      record({ kind: 'unanswered', atUs: queue.nowUs, client, key, why: 'silence' });
  }

  async #race(client: number, step: Extract<ClientStep, { do: 'race' }>): Promise<void> {
    const held = await this.#get('get', client, step.key);
    if (held === undefined) return;
    const ifTag = etagOfValue(held === 'absent' ? undefined : held) ?? '';
    await Promise.all(
      step.values.map((value) => this.#write(client, step, JSON.stringify(value), ifTag)),
    );
  }

  /** @param ifTag the tag that the key must have; empty if it must be absent */
  async #write(
    client: number,
    { key, isIdempotent = false }: WriteStep,
    value: EncodedValue | null,
    ifTag?: string,
  ): Promise<void> {
    const { queue, record } = this.#options;
    const write = { key, value, precondition: preconditionOf(ifTag) };
    const asked = await this.#ask(
      { client, key },
      (role, request) =>
        role.write(write, isIdempotent ? identityOf(`write ${request}`) : undefined),
      { key, value },
    );
    if (asked === undefined) return;
    const { request, answer: written } = asked;
    record({
      kind: 'put',
      atUs: queue.nowUs,
      request,
      client,
      key,
      version: written.ok ? written.value.version : {},
      ...(ifTag !== undefined && { ifTag }),
      failure: written.ok ? undefined : written.failure.type,
    });
  }

  #awaitEvent(step: Extract<ClientStep, { do: 'await-event' }>): Promise<void> {
    return new Promise((resolve) => {
      const stop = this.#options.log.watch((event) => {
        if (event.kind !== step.kind) return;
        if (step.node !== undefined && !('node' in event && event.node === step.node)) return;
        stop();
        resolve();
      });
    });
  }
}

function preconditionOf(ifTag: string | undefined): Precondition | undefined {
  if (ifTag === undefined) return undefined;
  return ifTag === '' ? { ifNoneMatch: '*' } : { ifMatch: [ifTag] };
}

const identityOf = (key: string, step = key) => ({ key, digests: new Map([['step', step]]) });

/** The failure in the answer to any request. */
export function failureIn(answer: unknown): Failure | undefined {
  const isFailed = (value: unknown): value is { readonly failure: Failure | undefined } =>
    typeof value === 'object' && value !== null && 'failure' in value;
  return isFailed(answer) ? answer.failure : undefined;
}

const isOfRun = (answer: unknown): answer is InvocationAnswer =>
  typeof answer === 'object' && answer !== null && 'attempts' in answer;

/** A fact leaves the outcome as open as the earlier try has. */
const endingOf = (answer: unknown): Partial<Pick<WaitedEntry, 'failure' | 'run' | 'isAnswered'>> =>
  isOfRun(answer) && isFact(answer)
    ? { isAnswered: false }
    : {
        failure: failureIn(answer),
        run: isOfRun(answer)
          ? { invocation: answer.invocation, attempts: answer.attempts }
          : undefined,
      };

export async function invokeAs(
  role: ClientGateway,
  request: {
    readonly invocation: InvocationId;
    readonly step: InvokeStep;
    readonly sessionToken?: string | undefined;
  },
): Promise<InvocationAnswer> {
  const { invocation, step, sessionToken } = request;
  const { idempotencyKey: key } = step;
  const whole = {
    invocation,
    target: { dag: step.dag },
    arguments: argumentsOf(step),
    consistency: step.level,
    ...(step.streams === true && { stream: 'live' as const }),
    sessionToken,
    trace: true,
  };
  if (key === undefined) return role.invoke(whole);
  const identity = identityOf(key, step.invocation);
  const answer = await role.invokeOnce({ ...whole, identity });
  assert(answer.ok, `The key ${key} belongs to one step`);
  return answer.value;
}

/** The host finds the script by the name; there is no source. */
const argumentsOf = (step: InvokeStep): ArgumentMap =>
  new Map(
    [...(step.arguments ?? [])].map(([node, parameters]) => [
      node,
      new Map([...parameters].map(([name, argument]) => [name, encoded(argument)])),
    ]),
  );

const encoded = (argument: ScenarioArgument): Argument =>
  'ref' in argument ? { ref: argument.ref } : { value: JSON.stringify(argument.value) };
