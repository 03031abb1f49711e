/**
 * Merges the feeds of all machines into one causal order, on the controller. Each feed keeps its order,
 * and stops at a received mark until the sender's feed has passed that mark.
 */
import { logEntry, type LogEntry } from '@stormglass/contract';
import type { ControlPorts } from '../ports/ports.ts';
import type { Scope } from '../service/repeat.ts';
import type { MachineId } from '@stormglass/core';
import type { Cancel, MachineView } from '@stormglass/runtime';
import { isEntry, type LogItem, type ReceivedMark } from '../protocol/log-items.ts';
import { MachineWorkers } from './machine-workers.ts';

/** The items of one feed that are logged before the next feed has its turn. */
const ITEMS_PER_STEP = 100;
/** How long the marks of a machine that sends nothing are waited for. */
const SILENCE_MS = 2_000;
/** The silence is counted in ticks, so that a controller that was busy blames nobody. */
const SILENT_TICKS = 8;

/** At the scope's end the batches that are partly logged are finished, and the others left to the next. */
export interface JointMergeOptions extends Scope {
  readonly turns: Pick<ControlPorts['turns'], 'add'>;
  readonly admit: (entry: LogEntry) => void;
  /** Microseconds since the cluster started. */
  readonly nowUs: () => number;
}

interface Queued {
  readonly incarnation: number;
  /** Called when its turn has come. */
  readonly read: () => readonly LogItem[];
  items?: readonly LogItem[];
  next: number;
  readonly done: (isLogged: boolean) => void;
}

/** The feeds of all machines that have had one id, one after the other. */
class Feed {
  readonly queue: Queued[] = [];
  readonly workers = new MachineWorkers();
  /** The incarnation that has opened and not ended, and the number of its last batch. */
  open: { readonly incarnation: number; lastBatch: number } | undefined;
  passed = { incarnation: 0, mark: 0 };
  /** The feed whose mark this one has stopped at. */
  awaited: Feed | undefined;
  /** Ticks at which others waited for this feed, since it last moved. */
  silentTicks = 0;

  /** A feed that waits itself will go on when the one that it waits for is given up. */
  get isSilent(): boolean {
    return this.silentTicks >= (this.queue.length === 0 ? SILENT_TICKS : 2 * SILENT_TICKS);
  }
}

export class JointMerge {
  readonly #options: JointMergeOptions;
  readonly #feeds = new Map<MachineId, Feed>();
  #members: readonly MachineView[] = [];
  #cancelTick: Cancel | undefined;
  #isWorking = false;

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

  /** Nobody waits for this machine's marks until it sends again. */
  onUnreachable(machine: MachineId): void {
    const feed = this.#feedOf(machine);
    feed.silentTicks = Math.max(feed.silentTicks, SILENT_TICKS);
    this.#wake();
  }

  /** Returns false if the machine is no member. The summary counts only the first time. */
  open(machine: MachineId, summary: readonly LogItem[]): boolean {
    const member = this.#members.find(({ id }) => id === machine);
    if (member === undefined || this.#options.signal.aborted) return false;
    const feed = this.#feedOf(machine);
    feed.silentTicks = 0;
    if (feed.open !== undefined) return true;
    feed.open = { incarnation: member.incarnation, lastBatch: 0 };
    void this.#enqueue(feed, member.incarnation, () => summary);
    return true;
  }

  /** Resolves with whether the batch is in the log. A batch that comes again is logged once. */
  offer(machine: MachineId, number: number, read: () => readonly LogItem[]): Promise<boolean> {
    const feed = this.#feedOf(machine);
    const { open } = feed;
    if (open === undefined || this.#options.signal.aborted) return Promise.resolve(false);
    const isNew = number > open.lastBatch;
    if (isNew) open.lastBatch = number;
    return this.#enqueue(feed, open.incarnation, isNew ? read : () => []);
  }

  #close(): void {
    this.#cancelTick?.();
    for (const { queue } of this.#feeds.values()) {
      for (const { items = [], next, done } of queue.splice(0)) {
        if (next > 0)
          for (const entry of items.slice(next).filter(isEntry)) this.#options.admit(entry);
        done(next > 0);
      }
    }
  }

  #isMember(machine: MachineId, incarnation: number): boolean {
    return this.#members.some((one) => one.id === machine && one.incarnation === incarnation);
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
    void this.#enqueue(feed, feed.open.incarnation, () =>
      Array.from(feed.workers.changes.keys(), (id) =>
        logEntry(this.#options.nowUs(), { kind: 'cluster.changed', change, id, detail }),
      ),
    );
    feed.open = undefined;
  }

  #enqueue(feed: Feed, incarnation: number, read: Queued['read']): Promise<boolean> {
    return new Promise((done) => {
      feed.queue.push({ incarnation, read, next: 0, done });
      this.#wake();
    });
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
        for (const feed of this.#feeds.values()) hasMoved = this.#advance(feed) || hasMoved;
        if (hasMoved) yield;
      }
    } finally {
      this.#isWorking = false;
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

  /** Returns whether the feed has moved. */
  #advance(feed: Feed): boolean {
    feed.awaited = undefined;
    const [head] = feed.queue;
    if (head === undefined) return false;
    const items = (head.items ??= head.read());
    const first = head.next;
    for (; head.next < first + ITEMS_PER_STEP; head.next += 1) {
      const item = items[head.next];
      if (item === undefined) {
        feed.queue.shift();
        head.done(true);
        return true;
      }
      if (isEntry(item)) {
        feed.workers.follow(item);
        this.#options.admit(item);
      } else if (item.type === 'sent') {
        feed.passed = { incarnation: head.incarnation, mark: item.mark };
      } else if (this.#mustWait(item)) {
        feed.awaited = this.#feedOf(item.machine);
        break;
      }
      feed.silentTicks = 0;
    }
    return head.next > first;
  }

  #mustWait({ machine, incarnation, mark }: ReceivedMark): boolean {
    const { passed, queue, isSilent } = this.#feedOf(machine);
    if (isSilent || passed.incarnation > incarnation) return false;
    if (passed.incarnation === incarnation && passed.mark >= mark) return false;
    return queue[0]?.incarnation === incarnation || this.#isMember(machine, incarnation);
  }
}
