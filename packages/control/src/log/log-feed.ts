/**
 * Buffers one machine's events and sends them to the joint log. A batch is kept until a controller has logged
 * it, so a new controller receives whatever the previous one missed. Adding an event never blocks.
 */
import type { LogEntry } from '@stormglass/contract';
import { repeat, type Scope } from '../service/repeat.ts';
import type { InvocationId } from '@stormglass/core';
import type { Cancel, ReplacedValue } from '@stormglass/runtime';
import { isEntry, type LogItem } from '../protocol/log-items.ts';
import { MachineWorkers } from './machine-workers.ts';

const MEGABYTE = 1024 * 1024;
/** How long items wait to be batched with others in the same round. */
const ROUND_MS = 20;
/** How long to wait for a round's end. It queues behind earlier events, which a busy worker can delay. */
const OVERDUE_MS = 20;
/** Lengths are in characters. */
const BATCH_LENGTH_MAX = 256 * 1024;
const IN_FLIGHT_LENGTH_MAX = 2 * MEGABYTE;
const MARK_LENGTH = 32;
/** Above this backlog, traces are thinned until the backlog has halved. */
const THIN_LENGTH = 8 * MEGABYTE;
/** Multiples of `THIN_LENGTH`: at the first, new runs are dropped; at the second, nearly all events are. */
const [SKIP_RUNS_FACTOR, FULL_FACTOR] = [4, 6];

export interface LogBatch {
  /** Counts the batches of this incarnation, from 1. */
  readonly number: number;
  readonly items: LogItem[];
  readonly replaced: ReplacedValue[];
  /** Whether the batch must be sent uncompressed, because the controller has to read one of its items. */
  mustBeOpen: boolean;
}

/** The connection to one controller. Its promises never reject; `false` means that the feed must reopen. */
export interface FeedTarget {
  /** `summary` replaces the batches that were already logged. It has the live workers and the last mark. */
  readonly open: (summary: readonly LogItem[]) => Promise<boolean>;
  /** Resolves when the batch is in the log. */
  readonly offer: (batch: LogBatch) => Promise<boolean>;
}

export interface LogFeedOptions {
  readonly timers: Scope['timers'];
  /** Asks for a call of `endRound`, which may come later. */
  readonly onRoundDue: () => void;
  readonly onBehind: (isBehind: boolean) => void;
  /** Called with the number of runs that were left out, once the feed has caught up. */
  readonly onSkipped: (runs: number) => void;
  readonly thinLength?: number;
}

interface Kept extends LogBatch {
  readonly round: number;
  length: number;
  readonly waiters: (() => void)[];
}

/** One connection attempt, which lasts from an `open` to the first failure. */
interface Attempt {
  readonly target: FeedTarget;
  readonly end: (nothing: undefined) => void;
  isOpen: boolean;
  /** How many of the kept batches are in flight, and their length. */
  sent: number;
  sentLength: number;
}

export class LogFeed {
  readonly #options: LogFeedOptions;
  readonly #thinLength: number;
  readonly #kept: Kept[] = [];
  /** The newest batch, until it is sent or full. */
  #filling: Kept | undefined;
  #lastNumber = 0;
  #length = 0;
  #isBehind = false;
  /** Runs whose start was left out and that have not ended. */
  readonly #skipped = new Set<InvocationId>();
  #skippedCount = 0;
  readonly #loggedWorkers = new MachineWorkers();
  #loggedMark = 0;
  #attempt: Attempt | undefined;
  /** Aborts when the feed switches to another controller. */
  #feeding: AbortController | undefined;
  #round = 0;
  /** Started by the first item of a round. */
  #cancelTimer: Cancel | undefined;

  constructor(options: LogFeedOptions) {
    this.#options = options;
    this.#thinLength = options.thinLength ?? THIN_LENGTH;
  }

  /** Switches to another controller, or to none. */
  feed(target: FeedTarget | undefined): void {
    this.#feeding?.abort();
    this.#attempt?.end(undefined);
    this.#attempt = undefined;
    if (target === undefined) return;
    this.#feeding = new AbortController();
    const scope = { timers: this.#options.timers, signal: this.#feeding.signal };
    void repeat(scope, () => this.#feedUntilFailure(target));
  }

  readonly add = (item: LogItem, mustBeOpen = false): void => {
    if (isEntry(item)) {
      if (!this.#takes(item)) return;
      const batch = this.#batchFor(item.length);
      batch.items.push(item);
      batch.mustBeOpen ||= mustBeOpen;
    } else if (!this.#isFull) this.#batchFor(MARK_LENGTH).items.push(item);
    else if (item.type === 'sent') {
      // Other feeds wait for this mark, so keep it. It implies all earlier marks, so it can replace the last
      // one.
      const items = this.#filling?.items ?? [];
      const last = items.at(-1);
      if (last !== undefined && !isEntry(last) && last.type === 'sent')
        items[items.length - 1] = item;
      else this.#batchFor(MARK_LENGTH).items.push(item);
    }
  };

  addReplaced(value: ReplacedValue, bytes: number): void {
    if (!this.#isBehind) this.#batchFor(bytes).replaced.push(value);
  }

  /** Sends what was added so far. Later items go into other batches. */
  endRound(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#filling = undefined;
    this.#round += 1;
    this.#send(true);
  }

  /** Resolves when all that was added so far is in the log. It has no timeout. */
  async whenLogged(): Promise<void> {
    const newest = this.#kept.at(-1);
    if (newest === undefined) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    newest.waiters.push(resolve);
    this.#send(true);
    await promise;
  }

  get #isFull(): boolean {
    return this.#length >= FULL_FACTOR * this.#thinLength;
  }

  /**
   * Whether to keep the event. Runs are dropped as a whole. If a run's start was logged, its end is kept too,
   * or images would show the run as running forever.
   */
  #takes(entry: LogEntry): boolean {
    const { kind, invocation } = entry;
    if (invocation === undefined) return kind === 'cluster.changed' || !this.#isFull;
    if (this.#skipped.size > 0 && this.#skipped.has(invocation)) {
      if (kind === 'invocation.finished') this.#skipped.delete(invocation);
      return false;
    }
    if (this.#length < SKIP_RUNS_FACTOR * this.#thinLength) return true;
    const event = kind === 'invocation.started' ? entry.event() : undefined;
    if (event?.kind !== 'invocation.started' || event.cause !== undefined)
      return kind === 'invocation.finished' || !this.#isFull;
    this.#skipped.add(invocation);
    this.#skippedCount += 1;
    return false;
  }

  #batchFor(length: number): Kept {
    if (this.#filling === undefined || this.#filling.length >= BATCH_LENGTH_MAX) {
      this.#lastNumber += 1;
      this.#filling = {
        ...{ number: this.#lastNumber, round: this.#round, mustBeOpen: false },
        ...{ items: [], replaced: [], length: 0, waiters: [] },
      };
      this.#kept.push(this.#filling);
      this.#cancelTimer ??= this.#options.timers.after(ROUND_MS, this.#onTimer);
    }
    this.#filling.length += length;
    this.#length += length;
    if (!this.#isBehind && this.#length >= this.#thinLength) this.#setBehind(true);
    return this.#filling;
  }

  readonly #onTimer = (): void => {
    this.#cancelTimer = this.#options.timers.after(OVERDUE_MS, () => {
      this.#cancelTimer = undefined;
      this.#send(true);
    });
    this.#options.onRoundDue();
  };

  #setBehind(isBehind: boolean): void {
    this.#isBehind = isBehind;
    this.#options.onBehind(isBehind);
    if (this.#skippedCount > 0) this.#options.onSkipped(this.#skippedCount);
    this.#skippedCount = 0;
  }

  async #feedUntilFailure(target: FeedTarget): Promise<undefined> {
    const { promise: ended, resolve: end } = Promise.withResolvers<undefined>();
    const attempt = { target, end, isOpen: false, sent: 0, sentLength: 0 };
    this.#attempt = attempt;
    const mark: LogItem = { type: 'sent', mark: this.#loggedMark };
    attempt.isOpen = await target.open([...this.#loggedWorkers.changes.values(), mark]);
    if (!attempt.isOpen) return undefined;
    this.#send(true);
    return ended;
  }

  #send(withFilling: boolean): void {
    const attempt = this.#attempt;
    if (attempt?.isOpen !== true) return;
    for (let batch; (batch = this.#kept[attempt.sent]) !== undefined;) {
      // The controller may need a whole round before it logs any of it.
      const beginsRound = batch.round !== this.#kept[attempt.sent - 1]?.round;
      if (beginsRound && attempt.sentLength >= IN_FLIGHT_LENGTH_MAX) return;
      if (batch === this.#filling && !withFilling) return;
      if (batch === this.#filling) this.#filling = undefined;
      attempt.sent += 1;
      attempt.sentLength += batch.length;
      void this.#offer(attempt, batch);
    }
  }

  async #offer(attempt: Attempt, batch: Kept): Promise<void> {
    const isLogged = await attempt.target.offer(batch);
    if (this.#attempt !== attempt) return;
    if (!isLogged || this.#kept[0] !== batch) {
      attempt.isOpen = false;
      attempt.end(undefined);
      return;
    }
    attempt.sent -= 1;
    attempt.sentLength -= batch.length;
    this.#release(batch);
    // If a timer is pending, leave the filling batch to it, which gives larger batches.
    this.#send(this.#cancelTimer === undefined);
  }

  #release(batch: Kept): void {
    this.#kept.shift();
    this.#length -= batch.length;
    for (const item of batch.items) {
      if (isEntry(item)) this.#loggedWorkers.follow(item);
      else if (item.type === 'sent') this.#loggedMark = item.mark;
    }
    for (const wake of batch.waiters) wake();
    if (this.#isBehind && this.#length <= this.#thinLength / 2) this.#setBehind(false);
  }
}
