/**
 * Merges the feeds of all machines on the controller. A batch is logged in one group with the batches that
 * sent the marks it received, so the merge reads only batch headers. The events within a group are ordered
 * when the group is opened.
 */
import { logEntry, type LogEntry } from '@stormglass/contract';
import type { ControlPorts } from '../ports/ports.ts';
import type { Scope } from '../service/repeat.ts';
import type { MachineId } from '@stormglass/core';
import type { Cancel, MachineView } from '@stormglass/runtime';
import type { ClosedEvents } from '../protocol/closed-batches.ts';
import { isEntry, type LogItem, readItems } from '../protocol/log-items.ts';
import { inCausalOrder } from './causal-order.ts';
import { type ClosedGroup, type EventPacker, groupOf, lastMarksOf } from './closed-group.ts';
import { MachineWorkers } from './machine-workers.ts';

/** How many events are logged before yielding to other work. */
const EVENTS_PER_STEP = 100;
/** How long to wait for the marks of a machine that sends nothing. */
const SILENCE_MS = 2_000;
/**
 * Silence is counted in timer ticks, so that a busy controller does not mistake its own delay for silence.
 */
const SILENT_TICKS = 8;

/** When the scope ends, partly logged batches are finished, and the rest are left for the next controller. */
export interface JointMergeOptions extends Scope {
  readonly turns: Pick<ControlPorts['turns'], 'add'>;
  readonly admit: (entry: LogEntry) => void;
  /** Returns false if somebody needs the individual events, which then go to `admit`. */
  readonly admitClosed: (group: ClosedGroup) => boolean;
  readonly decompress: EventPacker['decompress'];
  /** Microseconds since the cluster started. */
  readonly nowUs: () => number;
}

export type BatchContent = readonly LogItem[] | ClosedEvents;

interface Queued extends Pick<ClosedEvents, 'sent' | 'received'> {
  readonly machine: MachineId;
  readonly incarnation: number;
  readonly content: BatchContent;
  /** Whether this is a piece of an open batch other than the first. */
  readonly isRest: boolean;
  /** Set on the last piece. */
  readonly done: ((isLogged: boolean) => void) | undefined;
}

const isClosed = (content: BatchContent): content is ClosedEvents => 'bytes' in content;

/** Splits an open batch before each received mark, so that each piece can be logged as its own group. */
function piecesOf(items: readonly LogItem[]): readonly (readonly LogItem[])[] {
  const starts = items.flatMap((item, at) =>
    at === 0 || (!isEntry(item) && item.type === 'received') ? at : [],
  );
  return items.length === 0 ? [[]] : starts.map((start, at) => items.slice(start, starts[at + 1]));
}

/** The feed of one machine id, across its successive incarnations. */
class Feed {
  readonly queue: Queued[] = [];
  readonly workers = new MachineWorkers();
  /** The incarnation whose feed is currently open, and the number of its last batch. */
  open: { readonly incarnation: number; lastBatch: number } | undefined;
  passed = { incarnation: 0, mark: 0 };
  /** The feed whose mark this feed is waiting for. */
  awaited: Feed | undefined;
  /** For how many ticks other feeds have waited for this feed since it last advanced. */
  silentTicks = 0;

  /**
   * A feed that is itself waiting gets twice as long, because it continues once the merge gives up on its
   * sender.
   */
  get isSilent(): boolean {
    return this.silentTicks >= (this.queue.length === 0 ? SILENT_TICKS : 2 * SILENT_TICKS);
  }

  /** Removes the first batches, which are being logged. */
  take(count: number): readonly Queued[] {
    const taken = this.queue.splice(0, count);
    for (const { incarnation, sent } of taken)
      if (sent > 0) this.passed = { incarnation, mark: sent };
    this.silentTicks = 0;
    return taken;
  }
}

export class JointMerge {
  readonly #options: JointMergeOptions;
  readonly #feeds = new Map<MachineId, Feed>();
  #members: readonly MachineView[] = [];
  #cancelTick: Cancel | undefined;
  #isWorking = false;
  /** The steps of the group that is being logged. */
  #logging: Generator<undefined> | undefined;

  constructor(options: JointMergeOptions) {
    this.#options = options;
    options.signal.addEventListener('abort', () => this.#close());
  }

  /** Ends the feeds and the workers of the machines that are not among these. */
  setMembers(members: readonly MachineView[]): void {
    const before = this.#members;
    this.#members = members;
    for (const { id, incarnation, state } of before)
      if (!this.#isMember(id, incarnation)) this.#end(id, state === 'draining');
    this.#wake();
  }

  /** Stops waiting for this machine's marks until it sends again. */
  onUnreachable(machine: MachineId): void {
    const feed = this.#feedOf(machine);
    feed.silentTicks = Math.max(feed.silentTicks, SILENT_TICKS);
    this.#wake();
  }

  /** Opens a machine's feed. Returns false if it is not a member. Only the first call's summary is logged. */
  open(machine: MachineId, summary: readonly LogItem[]): boolean {
    const member = this.#members.find(({ id }) => id === machine);
    if (member === undefined || this.#options.signal.aborted) return false;
    const feed = this.#feedOf(machine);
    feed.silentTicks = 0;
    if (feed.open !== undefined) return true;
    feed.open = { incarnation: member.incarnation, lastBatch: 0 };
    void this.#enqueue(machine, member.incarnation, summary);
    return true;
  }

  /** Resolves with whether the batch is in the log. A duplicate batch is logged only once. */
  offer(machine: MachineId, number: number, read: () => BatchContent): Promise<boolean> {
    const { open } = this.#feedOf(machine);
    if (open === undefined || this.#options.signal.aborted) return Promise.resolve(false);
    const isNew = number > open.lastBatch;
    if (isNew) open.lastBatch = number;
    return this.#enqueue(machine, open.incarnation, isNew ? read() : []);
  }

  #close(): void {
    this.#cancelTick?.();
    void this.#logging?.toArray();
    for (const { queue } of this.#feeds.values()) {
      const firstWhole = queue.findIndex(({ isRest }) => !isRest);
      void this.#log(queue.splice(0, firstWhole < 0 ? queue.length : firstWhole)).toArray();
      for (const { done } of queue.splice(0)) done?.(false);
    }
  }

  #isMember(machine: MachineId, incarnation: number): boolean {
    return this.#members.some(
      (member) => member.id === machine && member.incarnation === incarnation,
    );
  }

  #feedOf(machine: MachineId): Feed {
    let feed = this.#feeds.get(machine);
    if (feed === undefined) this.#feeds.set(machine, (feed = new Feed()));
    return feed;
  }

  #end(machine: MachineId, hasLeft: boolean): void {
    const feed = this.#feedOf(machine);
    if (feed.open === undefined || this.#options.signal.aborted) return;
    const change = hasLeft ? 'worker-left' : 'worker-crashed';
    const detail = `Its machine ${machine} ${hasLeft ? 'has left' : 'was lost'}`;
    const ends = Array.from(feed.workers.changes.keys(), (id) =>
      logEntry(this.#options.nowUs(), { kind: 'cluster.changed', change, id, detail }),
    );
    void this.#enqueue(machine, feed.open.incarnation, ends);
    feed.open = undefined;
  }

  #enqueue(machine: MachineId, incarnation: number, batch: BatchContent): Promise<boolean> {
    const { queue, workers } = this.#feedOf(machine);
    const { promise, resolve } = Promise.withResolvers<boolean>();
    if (!isClosed(batch)) for (const item of batch) if (isEntry(item)) workers.follow(item);
    const pieces = isClosed(batch) ? [batch] : piecesOf(batch);
    for (const [at, content] of pieces.entries()) {
      const { sent, received } = isClosed(content) ? content : lastMarksOf(content);
      const done = at === pieces.length - 1 ? resolve : undefined;
      queue.push({ machine, incarnation, content, sent, received, isRest: at > 0, done });
    }
    this.#wake();
    return promise;
  }

  #wake(): void {
    if (this.#isWorking || this.#options.signal.aborted) return;
    this.#isWorking = true;
    this.#options.turns.add(this.#work());
  }

  *#work(): Generator<undefined> {
    try {
      for (let hasMoved = true; hasMoved;) {
        hasMoved = false;
        for (const feed of this.#feeds.values()) {
          const counts = this.#groupFrom(feed);
          if (counts === undefined) continue;
          hasMoved = true;
          this.#logging = this.#log([...counts].flatMap(([one, count]) => one.take(count)));
          yield* this.#logging;
        }
        if (hasMoved) yield;
      }
    } finally {
      this.#isWorking = false;
      this.#logging = undefined;
    }
    if (this.#options.signal.aborted || !this.#feeds.values().some(({ queue }) => queue.length > 0))
      return;
    this.#cancelTick ??= this.#options.timers.after(SILENCE_MS / SILENT_TICKS, () =>
      this.#onTick(),
    );
  }

  #onTick(): void {
    this.#cancelTick = undefined;
    for (const feed of new Set(this.#feeds.values().map(({ awaited }) => awaited)))
      if (feed !== undefined) feed.silentTicks += 1;
    this.#wake();
  }

  /**
   * The smallest group that contains the feed's first batch, as a count of batches from each feed;
   * `undefined` if one of those batches has not arrived yet.
   */
  #groupFrom(start: Feed): ReadonlyMap<Feed, number> | undefined {
    start.awaited = undefined;
    if (start.queue.length === 0) return undefined;
    const counts = new Map([[start, 1]]);
    const batches = start.queue.slice(0, 1);
    // The loop also visits the batches that it adds.
    for (const { received } of batches) {
      for (const mark of received) {
        const sender = this.#feedOf(mark.machine);
        const [needed, taken] = [this.#batchesUpTo(sender, mark), counts.get(sender) ?? 0];
        if (needed === undefined) {
          start.awaited = sender;
          return undefined;
        }
        if (needed <= taken) continue;
        counts.set(sender, needed);
        for (const batch of sender.queue.slice(taken, needed)) batches.push(batch);
      }
    }
    return counts;
  }

  /**
   * How many of the sender's batches must be logged before the mark's receiver; `undefined` if more must
   * arrive.
   */
  #batchesUpTo(
    { passed, queue, isSilent }: Feed,
    { machine, incarnation, mark }: Queued['received'][number],
  ): number | undefined {
    if (passed.incarnation > incarnation) return 0;
    if (passed.incarnation === incarnation && passed.mark >= mark) return 0;
    const at = queue.findIndex((one) => one.incarnation === incarnation && one.sent >= mark);
    if (at >= 0) return at + 1;
    if (!isSilent && this.#isMember(machine, incarnation)) return undefined;
    return queue.findLastIndex((one) => one.incarnation <= incarnation) + 1;
  }

  *#log(batches: readonly Queued[]): Generator<undefined> {
    const { admit, admitClosed, decompress } = this.#options;
    const closed = batches.flatMap(({ machine, incarnation, content }) =>
      isClosed(content) ? { machine, incarnation, closed: content } : [],
    );
    const group = closed.length === batches.length ? groupOf(closed, decompress) : undefined;
    if (group === undefined || (group.count > 0 && !admitClosed(group))) {
      const read = batches.map(({ machine, incarnation, content }) => {
        const items = isClosed(content) ? readItems(decompress(content.bytes)) : content;
        return { machine, incarnation, items };
      });
      let events = 0;
      for (const entry of inCausalOrder(read)) {
        admit(entry);
        events += entry.count;
        if (events < EVENTS_PER_STEP) continue;
        events = 0;
        yield;
      }
    }
    for (const { done } of batches) done?.(true);
  }
}
