/**
 * The durable queue of accepted invocations: those answered with 202.
 *
 * A request is durable before the 202, and its result before clients can see it. So the invocation runs,
 * takes effect once and can be looked up even if every process dies in between. It waits for capacity
 * instead of being refused. Its record stays until the history has the run, or the service evicts it.
 */
import { type InvocationId, MAIN_SPACE, segmentIdOf } from '@stormglass/core';
import {
  acceptedIdentity,
  type ArgumentMap,
  type Cancel,
  type Codec,
  failureOfRefusal,
  ignoreRefusal,
  type InvocationAnswer,
  type InvocationRequest,
  INVOCATIONS_MAX,
  lengthOfGiven,
  type Store,
  type StoreEntry,
  StoreRefusal,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { type AcceptedInvocation, acceptedInvocation } from '../protocol/accepted-records.ts';
import type { Program } from '../protocol/program.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { lengthOfArguments } from './invocation-record.ts';
import { userKeyOf } from './kept-programs.ts';
import { hasSuspended } from './suspended-store.ts';

const PREFIX = RECORDS.accepted.prefix;
/** The queue is full when this many invocations wait. */
const WAITING_MAX = 10_000;
/** The queue is also full when the waiting arguments and given outcomes have this many characters. */
const WAITING_CHARACTERS_MAX = 256 * 1024 * 1024;

type Accepted = Omit<AcceptedInvocation, 'request'>;

interface QueueEntry {
  readonly characters: number;
  readonly run: () => Promise<InvocationAnswer>;
  readonly resolve: (answer: Promise<InvocationAnswer> | undefined) => void;
}

/** Where the queue's invocations run. */
export interface Schedulers {
  readonly count: () => number;
  /** Whether one of them would take another invocation. */
  readonly hasRoom: () => boolean;
  /** Finds the invocations that an earlier controller has left running. */
  readonly findRunning: () => Promise<void>;
  /** Resolves when the invocation has ended. `requestNow` is called whenever it is sent anew. */
  readonly run: (
    id: InvocationId,
    requestNow: () => InvocationRequest,
  ) => Promise<InvocationAnswer>;
  /** Returns false if the invocation is left to this machine's gateway, or has not been sent. */
  readonly cancel: (id: InvocationId) => boolean;
}

/** The scheduler of this machine alone. @param capacity how many invocations it takes at a time */
export const localSchedulers = (
  cluster: Pick<ControlCluster, 'client' | 'gateway'>,
  capacity = INVOCATIONS_MAX,
): Schedulers => ({
  count: () => 1,
  hasRoom: () => cluster.client.unansweredInvocations < capacity,
  findRunning: () => Promise.resolve(),
  run: (_id, requestNow) => cluster.gateway.invokeUnlocked(requestNow()),
  cancel: () => false,
});

export class DurableQueue {
  readonly #cluster: ControlCluster;
  readonly #codec: Codec<AcceptedInvocation>;
  readonly #schedulers: Schedulers;
  /** For each scheduler. */
  readonly #runningMax: number;
  readonly #accepted = new Map<
    InvocationId,
    { readonly accepted: Accepted; readonly durable: Promise<void> }
  >();
  /** In order of acceptance. */
  readonly #waiting = new Map<InvocationId, QueueEntry>();
  /** They wait too, and join the others when their pause ends. */
  readonly #paused = new Map<InvocationId, QueueEntry & { readonly cancel: Cancel }>();
  readonly #scope: Scope;
  #waitingCharacters = 0;
  #running = 0;
  #isRetrying = false;

  /**
   * @param scope no pause ends after it. The next controller finds those invocations in the store.
   * @param capacity how many invocations a scheduler takes at a time
   */
  constructor(
    cluster: ControlCluster,
    scope: Scope,
    schedulers: Schedulers,
    capacity = INVOCATIONS_MAX,
  ) {
    const { space, ports } = cluster;
    this.#scope = scope;
    this.#codec = ports.codecOf((value) => acceptedInvocation.parse(value));
    this.#cluster = cluster;
    this.#schedulers = schedulers;
    this.#runningMax = space === MAIN_SPACE ? capacity / 2 : 1;
    scope.signal.addEventListener('abort', () => {
      for (const { cancel } of this.#paused.values()) cancel();
    });
  }

  static async hasRecords(store: Store): Promise<boolean> {
    return (await store.count(PREFIX)) > 0 || hasSuspended(store);
  }

  get scope(): Scope {
    return this.#scope;
  }

  get waiting(): number {
    return this.#waiting.size + this.#paused.size;
  }

  get isFull(): boolean {
    return this.waiting >= WAITING_MAX || this.#waitingCharacters >= WAITING_CHARACTERS_MAX;
  }

  /** Loads the records from before the restart, oldest first. */
  async load(): Promise<readonly AcceptedInvocation[]> {
    const range = { prefix: PREFIX, limit: Number.MAX_SAFE_INTEGER };
    const found = (await this.#store.scan(range)).map(({ bytes }) => this.#codec.decode(bytes));
    for (const accepted of found) this.#remember(accepted, Promise.resolve());
    return found.toSorted((a, b) => a.startedAtMs - b.startedAtMs || (a.id < b.id ? -1 : 1));
  }

  /** The stored record of an invocation that was accepted. */
  async find(id: InvocationId): Promise<AcceptedInvocation | undefined> {
    await this.#accepted.get(id)?.durable;
    const bytes = await this.#store.load(`${PREFIX}${id}`);
    return bytes && this.#codec.decode(bytes);
  }

  /**
   * Resolves when the record is durable; only then may the 202 be sent. An existing record is unchanged.
   * @param others are saved in the same write as a new record
   */
  accept(accepted: AcceptedInvocation, others?: readonly StoreEntry[]): Promise<void> {
    const known = this.#accepted.get(accepted.id);
    if (known !== undefined) return known.durable;
    const durable = this.#save(accepted, others);
    this.#remember(accepted, durable);
    durable.catch(() => this.#accepted.delete(accepted.id));
    return durable;
  }

  /** Saves a record in place of any earlier one, in one write with other changes of the store. */
  async replace(
    accepted: AcceptedInvocation,
    others?: readonly StoreEntry[],
    removed?: readonly string[],
  ): Promise<void> {
    await this.#save(accepted, others, removed);
    this.#remember(accepted, Promise.resolve());
  }

  /** Removes a record, in one write with the entries that take its place. */
  async moveOut(id: InvocationId, entries: readonly StoreEntry[]): Promise<void> {
    await this.#store.save(entries, [`${PREFIX}${id}`]);
    this.#accepted.delete(id);
  }

  /**
   * Calls `run` when the pause is over and the scheduler has room. Resolves with `undefined` if the entry is
   * withdrawn first.
   */
  enqueue(
    id: InvocationId,
    { arguments: args, given }: Pick<InvocationRequest, 'arguments' | 'given'>,
    run: QueueEntry['run'],
    pauseMs: number,
  ): Promise<InvocationAnswer | undefined> {
    return new Promise((resolve) => {
      const characters = lengthOfArguments(args) + (given === undefined ? 0 : lengthOfGiven(given));
      const entry = { characters, run, resolve };
      this.#waitingCharacters += entry.characters;
      const wake = (): void => {
        this.#paused.delete(id);
        this.#waiting.set(id, entry);
        this.dispatch();
      };
      if (pauseMs === 0) this.#waiting.set(id, entry);
      else this.#paused.set(id, { ...entry, cancel: this.#scope.timers.after(pauseMs, wake) });
      void Promise.resolve().then(() => this.dispatch());
    });
  }

  isWaiting(id: InvocationId): boolean {
    return this.#waiting.has(id) || this.#paused.has(id);
  }

  /** Returns whether the invocation was still waiting. */
  withdraw(id: InvocationId): boolean {
    const entry = this.#waiting.get(id) ?? this.#paused.get(id);
    if (entry === undefined) return false;
    this.#dequeue(id, entry);
    entry.resolve(undefined);
    return true;
  }

  /**
   * Starts waiting invocations while there is room; call it whenever any invocation ends. The queue takes at
   * most half of the capacity, so that synchronous callers are still served.
   */
  dispatch(): void {
    if (this.#startWaiting() || this.#isRetrying) return;
    // A full scheduler is asked again, because the runs of other spaces end unnoticed.
    void repeat(this.#scope, () => {
      this.#isRetrying = !this.#startWaiting();
      return this.#isRetrying ? undefined : true;
    });
  }

  /** Replaces the stored request by its answer. Resolves when that is durable, or the disk has refused. */
  async saveAnswer(answer: InvocationAnswer, args: ArgumentMap, program: Program): Promise<void> {
    const known = this.#accepted.get(answer.invocation);
    if (known === undefined) return;
    // The caller's credentials and unused values must not outlast the run.
    const waiting = known.accepted.waiting && {
      ...known.accepted.waiting,
      kept: new Map(),
      unrecorded: undefined,
    };
    const ended = { ...known.accepted, waiting, program: program.text, answer };
    // A full disk must not change the result. Without the arguments the record fits into the reserve.
    await this.#save({ ...ended, arguments: args })
      .catch((error: unknown) => ignoreRefusal(error) ?? this.#save(ended))
      .catch(ignoreRefusal);
  }

  has(id: InvocationId): boolean {
    return this.#accepted.has(id);
  }

  /** Removes the record once the history has the run, or the service has evicted it. */
  async forget(id: InvocationId): Promise<void> {
    const { segment = 1, programKey } = this.#accepted.get(id)?.accepted.waiting ?? {};
    if (!this.#accepted.delete(id)) return;
    const keys = [
      `${PREFIX}${id}`,
      ...(programKey === undefined ? [] : [userKeyOf(programKey, id)]),
    ];
    const refused = await this.#store.remove(keys).catch(failureOfRefusal);
    if (refused === undefined) this.discardAnswer(segmentIdOf(id, segment));
  }

  /** Call once no stored record leads to a run of the invocation or segment. */
  discardAnswer(id: InvocationId): void {
    // In a cluster, a second run may be under way on another machine.
    if (!this.#cluster.machines.isAlone) return;
    // Only now can no restart run the invocation again, which is all that its default identity prevents.
    this.#cluster.gateway.discardAnswer(acceptedIdentity(id).key);
  }

  get #store(): Store {
    return this.#cluster.ownStore;
  }

  /** Returns false if an invocation has to wait because no scheduler has room. */
  #startWaiting(): boolean {
    for (const [id, entry] of this.#waiting) {
      if (this.#running >= this.#runningMax * this.#schedulers.count()) return true;
      if (!this.#schedulers.hasRoom()) return false;
      this.#dequeue(id, entry);
      entry.resolve(this.#run(entry));
    }
    return true;
  }

  #dequeue(id: InvocationId, { characters }: QueueEntry): void {
    this.#waiting.delete(id);
    this.#paused.get(id)?.cancel();
    this.#paused.delete(id);
    this.#waitingCharacters -= characters;
  }

  async #run({ run }: QueueEntry): Promise<InvocationAnswer> {
    this.#running += 1;
    try {
      return await run();
    } finally {
      this.#running -= 1;
    }
  }

  #remember({ request: _request, ...accepted }: AcceptedInvocation, durable: Promise<void>): void {
    this.#accepted.set(accepted.id, { accepted, durable });
  }

  #save(
    accepted: AcceptedInvocation,
    others: readonly StoreEntry[] = [],
    removed?: readonly string[],
  ): Promise<void> {
    const bytes = this.#codec.encode(accepted);
    const length = others.reduce((sum, one) => sum + one.bytes.length, bytes.length);
    const refused = accepted.request && this.#store.reserve?.(length);
    if (refused !== undefined) return Promise.reject(new StoreRefusal(refused));
    return this.#store.save([{ key: `${PREFIX}${accepted.id}`, bytes }, ...others], removed);
  }
}
