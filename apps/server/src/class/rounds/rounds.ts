/**
 * The rounds in which a class buys: takes the taps, starts their runs in batches, and records what became of
 * each. Only the newest round takes taps.
 */
import {
  type CommittedWrite,
  committedWritesOf,
  type PersonDetail,
  type RoundsState,
  type RoundState,
} from '@stormglass/contract';
import { type Round, Table, type TableCluster, TABLES, type TapRecord } from '@stormglass/control';
import { fail, oneAtATime, type Result, SPACE_LIMITS, succeed } from '@stormglass/core';
import { isPlatformFault } from '@stormglass/runtime';
import { newId } from '../../access/secrets.ts';
import type { SignIns } from '../../access/sign-ins.ts';
import { Throttle } from '../throttle.ts';
import { judgeTaps, roundFor, wayOf } from './round.ts';
import type { Receipt, Shop } from './shop.ts';

/** The stock at the start of a round, and so the most taps that it takes. */
export const STOCK = 500;
/** Taps rarely overlap by themselves. A lone tap waits this long for a second one. */
const ALONE_MS = 10_000;
/** Two taps wait this long for more. */
const GATHER_MS = 1_000;
/** A space has room for one more run. Each concurrent write also adds an entry to the stock's vector. */
export const BATCH_MAX = SPACE_LIMITS.waitingRuns;
/** How often an order is placed while the platform refuses it or fails. */
const TRIES_MAX = 3;
/** Beyond this many, the oldest round is forgotten. */
const ROUNDS_MAX = 20;
/** Every follower gets each state, and 200 people tap within seconds. */
const PUBLISH_INTERVAL_MS = 400;

export interface RoundDependencies {
  readonly cluster: TableCluster;
  /** Numbers a new state, and has it sent to the followers. */
  readonly publish: () => number;
  readonly signIns: SignIns;
  readonly shop: Shop;
}

type RoundPlan = Pick<Round, 'dag' | 'key' | 'consistency' | 'repair' | 'definitions' | 'draft'>;

interface QueuedTap {
  readonly tap: TapRecord;
  readonly queuedMs: number;
  readonly tries: number;
}

export class Rounds {
  readonly #deps: RoundDependencies;
  readonly #records: Table<Round>;
  readonly #inTurn = oneAtATime();
  readonly #publishing = new Throttle(PUBLISH_INTERVAL_MS, () => {
    this.#number = this.#deps.publish();
  });
  #number = 0;
  /** The waiting taps of the newest round that are in no batch yet, oldest first. */
  #queue: QueuedTap[] = [];
  /**
   * The newest round's writes since the server started. Earlier verdicts are final: the caches that could
   * have served an older stock are gone.
   */
  #writes: CommittedWrite[] = [];
  /** Resolves when the queue is empty and its runs have ended. */
  #draining: Promise<void> | undefined;
  /** Ends the wait for a batch, so that its start is decided again. */
  #wake: () => void = () => undefined;
  #isStopped = false;

  constructor(deps: RoundDependencies) {
    this.#deps = deps;
    this.#records = new Table(deps.cluster, TABLES.rounds);
  }

  /** The number of the newest state; 0 until there is one. */
  get number(): number {
    return this.#number;
  }

  async load(term: AbortSignal): Promise<void> {
    await this.#records.lead(term);
    this.republish();
  }

  /** Queues the taps that a restart has interrupted. Call it once the spaces are loaded. */
  resume(): void {
    const round = this.all().at(-1);
    if (round === undefined) return;
    for (const tap of round.taps) if (tap.status === 'waiting') this.#enqueue(round, tap, 0);
  }

  all(): readonly Round[] {
    return this.#records.values();
  }

  get(round: string): Round | undefined {
    return this.#records.get(round);
  }

  viewOf(viewer: PersonDetail, round: Round): RoundState {
    return roundFor(viewer, round, (person) => this.#deps.signIns.find(person)?.name);
  }

  stateFor(viewer: PersonDetail): RoundsState {
    const [current, before] = this.all().toReversed();
    return {
      number: this.#number,
      current: current && this.viewOf(viewer, current),
      before: before && this.viewOf(viewer, before),
    };
  }

  /** Ends the round before, and fills the stock again. */
  open(plan: RoundPlan): Promise<Result<Round>> {
    return this.#inTurn(async () => {
      const last = this.all().at(-1);
      if (last !== undefined) await this.close(last);
      if (this.#isStopped) return fail({ type: 'unavailable', detail: 'The server is stopping.' });
      const round: Round = {
        ...plan,
        id: newId(),
        round: (last?.round ?? 0) + 1,
        status: 'open',
        stockBefore: STOCK,
        stock: STOCK,
        taps: [],
      };
      const restocked = await this.#deps.shop.restock(round);
      if (!restocked.ok) return restocked;
      this.#writes = [];
      const old = this.all().slice(0, 1 - ROUNDS_MAX);
      void this.#records.delete(old.map((one) => String(one.round)));
      await this.#save(round);
      this.#publishing.runNow();
      return succeed(round);
    });
  }

  /** Resolves when the taps that the round has taken have run. */
  async close(round: Round): Promise<void> {
    round.status = 'closed';
    this.#wake();
    await this.#save(round);
    await this.#draining;
  }

  /** A person's second tap changes nothing, unless the run of the first has failed. */
  async tap(round: Round, person: string): Promise<Result<Round>> {
    const earlier = round.taps.find((candidate) => candidate.person === person);
    if (earlier !== undefined && earlier.status !== 'failed') {
      await this.#records.whenWritten();
      return succeed(round);
    }
    if (round.status !== 'open')
      return fail({ type: 'round-closed', detail: 'This round is over. Nothing was bought.' });
    if (earlier === undefined && round.taps.length >= round.stockBefore) {
      const detail = `The tea is sold out: a round takes ${round.stockBefore} taps.`;
      return fail({ type: 'round-closed', detail });
    }
    const tap: TapRecord = { person, failures: earlier?.failures ?? 0, status: 'waiting' };
    round.taps[earlier === undefined ? round.taps.length : round.taps.indexOf(earlier)] = tap;
    this.#enqueue(round, tap, 0);
    await this.#save(round);
    return succeed(round);
  }

  /** Sends the state again, after a name or a role has changed. */
  republish(): void {
    if (this.#records.size > 0) this.#publishing.request();
  }

  /** Deletes all rounds. Their waiting taps start no runs. */
  clear(): Promise<void> {
    this.#queue = [];
    this.#wake();
    return this.#inTurn(async () => {
      this.#queue = [];
      this.#wake();
      await this.#draining;
      this.republish();
      await this.#records.delete(this.all().map(({ round }) => String(round)));
    });
  }

  /** Waits for the running batch and the disk. The other taps run after the next start. */
  async shutDown(): Promise<void> {
    this.#isStopped = true;
    this.#wake();
    await this.#draining;
    this.#publishing.cancel();
    await this.#records.flush();
  }

  #save(round: Round): Promise<void> {
    this.#publishing.request();
    return this.#records.set(String(round.round), round);
  }

  #enqueue(round: Round, tap: TapRecord, tries: number): void {
    this.#queue.push({ tap, tries, queuedMs: performance.now() });
    this.#wake();
    this.#draining ??= this.#drain(round);
  }

  /** The time until the next batch starts. Nobody can join a lone tap of a closed round. */
  #waitMs({ status }: Round): number {
    const [first, second] = this.#queue;
    if (first === undefined || this.#isStopped) return 0;
    const mayGetCompany = second === undefined && first.tries === 0 && status === 'open';
    return (second ?? first).queuedMs + (mayGetCompany ? ALONE_MS : GATHER_MS) - performance.now();
  }

  async #gather(round: Round): Promise<void> {
    for (let waitMs = this.#waitMs(round); waitMs > 0; waitMs = this.#waitMs(round)) {
      const { promise, resolve } = Promise.withResolvers<void>();
      const timer = setTimeout(resolve, waitMs);
      this.#wake = resolve;
      await promise;
      clearTimeout(timer);
    }
  }

  /** One batch at a time, so that the store is read while none of the round's runs is in progress. */
  async #drain(round: Round): Promise<void> {
    try {
      do {
        await this.#gather(round);
        if (!this.#isStopped) await this.#run(round, this.#queue.splice(0, BATCH_MAX));
      } while (this.#queue.length > 0 && !this.#isStopped);
    } catch (error) {
      this.#deps.cluster.ports.onBug(error);
    } finally {
      this.#draining = undefined;
    }
  }

  async #run(round: Round, batch: readonly QueuedTap[]): Promise<void> {
    if (batch.length === 0) return;
    const { shop } = this.#deps;
    // After a crash, no run may have taken effect whose tap is forgotten.
    await this.#records.whenWritten();
    const orders = batch.map(({ tap }) => {
      const index = round.taps.indexOf(tap);
      return { index, idempotencyKey: `round-${round.id}-${index}-${tap.failures}` };
    });
    const receipts = await shop.order(round, orders);
    round.stock = await shop.stockOf(round.key);
    round.code = receipts.find(({ code }) => code !== undefined)?.code ?? round.code;
    for (const [index, queued] of batch.entries()) {
      queued.tap.isAlone = batch.length === 1;
      this.#settle(round, queued, receipts[index]);
    }
    const events = receipts.flatMap((receipt) => receipt.events).toSorted((a, b) => a.seq - b.seq);
    this.#writes.push(...(committedWritesOf(events).get(round.key) ?? []));
    judgeTaps(round.taps, this.#writes);
    await this.#save(round);
  }

  #settle(round: Round, { tap, tries }: QueuedTap, receipt: Receipt | undefined): void {
    if (receipt === undefined) return;
    const { invocation, attempts, failure } = receipt;
    const mayPass = isPlatformFault(failure);
    if (mayPass && (this.#isStopped || tries + 1 < TRIES_MAX)) {
      this.#enqueue(round, tap, tries + 1);
      return;
    }
    Object.assign(
      tap,
      { invocation, attempts, detail: failure?.detail },
      wayOf(receipt.events, round.key),
    );
    tap.status = failure === undefined ? 'unjudged' : 'failed';
    // After a fault of the platform the run may have committed, which only its own key finds out.
    if (failure !== undefined && !mayPass) tap.failures += 1;
  }
}
