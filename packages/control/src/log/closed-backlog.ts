/**
 * The tail of a log, starting at its first unread closed (compressed) group. Groups that the log would have
 * evicted by now are dropped without being decompressed. Only their totals remain, and enough to find the
 * runs that are still in progress.
 */
import { entriesOf, INVOCATIONS_IN_VIEW_MAX, type LogEntry } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import type { ClosedEvents } from '../protocol/closed-batches.ts';
import { AccessTotals, type ClosedGroup, type Outline, outlineOf } from './closed-group.ts';

/** Limits how long opening the backlog takes when each batch has only a few events. */
const BATCHES_MAX = 2_048;
/**
 * More runs than all machines execute at a time, so beyond this the oldest are runs whose end event was lost.
 */
const BEGUN_MAX = 20_000;
/**
 * The total characters of dropped groups that are kept for runs in progress. Compressed, they take about a
 * tenth.
 */
const BEGUN_LENGTH_MAX = 256 * 1024 * 1024;

interface Group extends Omit<ClosedGroup, 'batches'> {
  readonly batches: readonly { readonly closed: Outline }[];
  /** Set for an event that arrived uncompressed, and so has no batch. */
  readonly entry?: LogEntry;
}

interface Placed {
  readonly group: Group;
  /** The number of its first event. */
  readonly first: number;
  /** How many runs in progress it is kept for. */
  runs: number;
}

/** Events that were evicted without ever being read. */
export interface Skipped extends Pick<ClosedEvents, 'reads' | 'merges'> {
  /** The sequence number of the last skipped event. */
  readonly last: number;
  /**
   * The skipped start events of runs still in progress, and end events of runs that the log knew, in order.
   */
  readonly outline: readonly (readonly [seq: number, entry: LogEntry])[];
}

const isOutline = ({ kind }: LogEntry): boolean =>
  kind.startsWith('invocation.') || kind.startsWith('function.');

export class ClosedBacklog {
  readonly #limits: { readonly count: number; readonly length: number };
  readonly #isRunning: (invocation: InvocationId) => boolean;
  /** Keyed by arrival order. With an array this long, `shift` would copy it for each event. */
  readonly #kept = new Map<number, Placed>();
  #oldest = 0;
  readonly #size = { count: 0, length: 0, batches: 0 };
  readonly #totals = new AccessTotals();
  /**
   * The dropped groups that contain the start of an unfinished run, or the end of a run that the log knows.
   */
  readonly #begun = new Map<InvocationId, Placed>();
  readonly #ended = new Map<InvocationId, Placed>();
  #begunLength = 0;
  #lastDropped: number | undefined;
  #newest: number;

  /** @param newest the number of the last event before the first group */
  constructor(
    newest: number,
    limits: { readonly count: number; readonly length: number },
    isRunning: (invocation: InvocationId) => boolean,
  ) {
    this.#newest = newest;
    this.#limits = limits;
    this.#isRunning = isRunning;
  }

  get newest(): number {
    return this.#newest;
  }

  get groups(): readonly Group[] {
    return Array.from(this.#kept.values(), ({ group }) => group);
  }

  /**
   * Queues an uncompressed event too, because appending it to the ring would require opening all earlier
   * groups.
   */
  addEntry(entry: LogEntry): void {
    const { count, length } = entry;
    this.add({ count, length, batches: [], entry, open: () => [entry] });
  }

  add(group: Group): void {
    this.#kept.set(this.#oldest + this.#kept.size, { group, first: this.#newest + 1, runs: 0 });
    this.#newest += group.count;
    this.#resize(group, 1);
    for (let oldest; (oldest = this.#kept.get(this.#oldest)) && this.#isSpare(oldest.group);) {
      this.#kept.delete(this.#oldest);
      this.#oldest += 1;
      this.#resize(oldest.group, -1);
      this.#drop(oldest);
    }
  }

  /** `undefined` if no group was dropped. */
  skipped(): Skipped | undefined {
    if (this.#lastDropped === undefined) return undefined;
    const runs = [...[...this.#begun].slice(-INVOCATIONS_IN_VIEW_MAX), ...this.#ended];
    const outline: [number, LogEntry][] = [];
    for (const [{ group, first }, pairs] of Map.groupBy(runs, ([, placed]) => placed)) {
      const ids = new Set<InvocationId | undefined>(pairs.map(([id]) => id));
      let seq = first;
      for (const entry of group.open()) {
        const events = ids.has(entry.invocation) ? entriesOf(entry) : [];
        for (const [index, event] of events.entries())
          if (isOutline(event)) outline.push([seq + index, event]);
        seq += entry.count;
      }
    }
    outline.sort(([a], [b]) => a - b);
    return { last: this.#lastDropped, outline, ...this.#totals.rows() };
  }

  #resize({ count, length, batches }: Group, sign: number): void {
    this.#size.count += sign * count;
    this.#size.length += sign * length;
    this.#size.batches += sign * batches.length;
  }

  /** Whether the log is full even without this group, so that the group can be dropped. */
  #isSpare({ count, length, batches }: Group): boolean {
    return (
      this.#size.count - count >= this.#limits.count ||
      this.#size.length - length >= this.#limits.length ||
      this.#size.batches - batches.length >= BATCHES_MAX
    );
  }

  #drop(placed: Placed): void {
    this.#lastDropped = placed.first + placed.group.count - 1;
    const { batches, entry } = placed.group;
    for (const { closed } of entry === undefined ? batches : [{ closed: outlineOf([entry]) }]) {
      for (const row of closed.reads) this.#totals.addReads(...row);
      for (const row of closed.merges) this.#totals.addMerges(...row);
      for (const id of closed.ended)
        if (!this.#forget(id) && this.#isRunning(id)) this.#ended.set(id, placed);
      for (const id of closed.begun)
        if (!this.#begun.has(id) && !this.#isRunning(id)) this.#keep(id, placed);
    }
    for (const oldest of this.#begun.keys()) {
      if (this.#begun.size <= BEGUN_MAX && this.#begunLength <= BEGUN_LENGTH_MAX) return;
      this.#forget(oldest);
    }
  }

  #keep(run: InvocationId, placed: Placed): void {
    this.#begun.set(run, placed);
    placed.runs += 1;
    if (placed.runs === 1) this.#begunLength += placed.group.length;
  }

  /** Returns false if no group was kept for the run. */
  #forget(run: InvocationId): boolean {
    const placed = this.#begun.get(run);
    if (placed === undefined) return false;
    this.#begun.delete(run);
    placed.runs -= 1;
    if (placed.runs === 0) this.#begunLength -= placed.group.length;
    return true;
  }
}
