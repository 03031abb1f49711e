/**
 * The cluster's state folded from its events, for viewers that have missed some. The fold runs on demand,
 * in time slices, over the events since the previous image.
 *
 * Events that leave the log before being folded are mostly not parsed: reads and merges are counted, and
 * the starts and ends of the newest runs are deferred. So events cost almost nothing while nobody watches.
 */
import {
  type ClusterView,
  countMerges,
  countOfOutcome,
  countReads,
  emptyClusterView,
  type EventKind,
  INVOCATIONS_IN_VIEW_MAX,
  type EventEntry,
  type ReadOutcome,
  reduceClusterView,
} from '@stormglass/contract';
import {
  type EventHead,
  EventLog,
  type LogFollower,
  recordOf,
  type RunSummary,
  type Skipped,
} from '@stormglass/control';
import { type InvocationId, must, type StorageId, type WorkerId } from '@stormglass/core';
import { turns } from '@stormglass/node';
import type { TurnQueue } from '@stormglass/runtime';
import { eventBytesOf } from './event-bytes.ts';

/** The start and end of a run. */
const outlineKinds: ReadonlySet<EventKind> = new Set(['invocation.started', 'invocation.finished']);
/** The progress of nodes, needed only until their run ends. */
const progressKinds: ReadonlySet<EventKind> = new Set([
  'function.started',
  'function.finished',
  'function.skipped',
]);
/** The kinds that contribute to per-node detail. */
const kindsOfNodes: ReadonlySet<EventKind> = new Set([
  ...progressKinds,
  'cache.read',
  'cache.write',
]);
/** The most deferred events that survive a pruning. */
const DEFERRED_EVENTS_MAX = 20_000;
/** The newest runs are shown in detail, up to this many events in total. */
const DETAILED_EVENTS_MAX = 5_000;
/** The most nodes in an image. Older runs show only their outcome. */
const NODES_MAX = 5_000;

/** The state after all events up to `seq`. */
export interface Image {
  readonly seq: number;
  readonly view: ClusterView;
}

export interface ImageSource {
  /** Calls back asynchronously with an image that covers at least every event logged so far. */
  readonly request: (ready: (image: Image) => void) => void;
}

interface DeferredEvent {
  readonly seq: number;
  readonly run: RunSummary;
  readonly entry: EventEntry;
}

const isProgressOfEndedRun = ({ run, entry }: DeferredEvent): boolean =>
  run.isFinished && progressKinds.has(entry.kind);

function withoutNodes(
  view: ClusterView,
  isToGo: (invocation: InvocationId) => boolean,
): ClusterView {
  const invocations = view.invocations.map((known) =>
    isToGo(known.invocation) ? { ...known, nodes: {} } : known,
  );
  return { ...view, invocations };
}

function withNodesOfNewest(view: ClusterView): ClusterView {
  const dropped = new Set<InvocationId>();
  let nodes = 0;
  for (const known of view.invocations.toReversed()) {
    nodes += Object.keys(known.nodes).length;
    if (nodes > NODES_MAX && known.status !== 'running') dropped.add(known.invocation);
  }
  return dropped.size === 0 ? view : withoutNodes(view, (invocation) => dropped.has(invocation));
}

export class ClusterImage implements ImageSource, LogFollower {
  readonly #queue: Pick<TurnQueue, 'add'>;
  #view: ClusterView = emptyClusterView;
  /** The newest event that has been folded, deferred or skipped. */
  #seq = 0;
  #followed: EventLog | undefined;
  /** Events that have left the log and are not in the view yet, in order. */
  #deferred: DeferredEvent[] = [];
  /** Above this length, deferred events that no view will show are pruned. */
  #deferredMax = INVOCATIONS_IN_VIEW_MAX * 4;
  /** Reads that are not in the view yet, by worker. */
  #skippedReads = new Map<WorkerId, { hits: number; misses: number; upstream: number }>();
  /** Merges that are not in the view yet, by storage node. */
  #skippedMerges = new Map<StorageId, number>();
  #waiting: ((image: Image) => void)[] = [];

  constructor(queue: Pick<TurnQueue, 'add'>) {
    this.#queue = queue;
  }

  /** Sets the log to read. Not a constructor parameter, because the log is constructed with its follower. */
  readonly follow = (log: EventLog): void => {
    this.#followed = log;
  };

  readonly evicting = (seq: number, head: EventHead): void => {
    if (seq <= this.#seq) return;
    this.#seq = seq;
    const { kind, run } = head;
    if (kind === 'cluster.changed') this.#fold(seq, this.#entryAt(seq));
    else if (run !== undefined && this.#isOutlined(run, kind))
      this.#defer({ seq, run, entry: this.#entryAt(seq) });
    else this.#skip(head);
  };

  readonly skipped = ({ last, reads, merges }: Skipped): void => {
    this.#seq = last;
    for (const row of reads) this.#skipReads(...row);
    for (const row of merges) this.#skipMerges(...row);
  };

  readonly request = (ready: (image: Image) => void): void => {
    this.#waiting.push(ready);
    if (this.#waiting.length > 1) return;
    this.#queue.add(this.#catchUp());
  };

  get #log(): EventLog {
    return must(this.#followed, 'an image needs the log that it follows');
  }

  #entryAt(seq: number): EventEntry {
    return must(this.#log.entry(seq), 'the log has what it has the head of');
  }

  #answer(): void {
    const image = { seq: this.#seq, view: this.#view };
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const ready of waiting) ready(image);
  }

  /** Yields after each event. The log may evict events between two steps. */
  *#catchUp(): Generator<undefined> {
    this.#log.open();
    const { newest } = this.#log;
    this.#chooseDetailed();
    for (;;) {
      this.#log.open();
      const deferred = this.#deferred.shift();
      if (deferred !== undefined) this.#foldForRun(deferred.run, deferred.seq, deferred.entry);
      else if (this.#seq < newest) this.#take(this.#seq + 1);
      else break;
      yield;
    }
    this.#countSkipped();
    this.#view = withNodesOfNewest(this.#view);
    this.#answer();
  }

  #take(seq: number): void {
    const head = must(this.#log.head(seq), 'the log keeps what was not taken');
    const { kind, run } = head;
    if (run?.hasGaps === true && !this.#isOutlined(run, kind)) this.#skip(head);
    else this.#foldForRun(run, seq, this.#entryAt(seq));
    this.#seq = seq;
  }

  /** Limits detail to the newest runs: parsing an event costs a hundred times more than counting it. */
  #chooseDetailed(): void {
    let events = 0;
    for (const run of this.#log.runs.newest(INVOCATIONS_IN_VIEW_MAX)) {
      events += run.events;
      if (events > DETAILED_EVENTS_MAX) run.hasGaps = true;
    }
  }

  #isOutlined(run: RunSummary, kind: EventKind): boolean {
    if (outlineKinds.has(kind)) return run.isInView || !this.#isOutOfView(run);
    return !run.isFinished && progressKinds.has(kind);
  }

  /** Whether the run has ended and newer runs have pushed it out of the view. */
  #isOutOfView({ ordinal, isFinished }: RunSummary): boolean {
    return isFinished && this.#log.runs.started - ordinal > INVOCATIONS_IN_VIEW_MAX;
  }

  #defer(deferred: DeferredEvent): void {
    this.#deferred.push(deferred);
    if (this.#deferred.length <= this.#deferredMax) return;
    const useful: DeferredEvent[] = [];
    for (const deferredEntry of this.#deferred) {
      if (this.#isOutlined(deferredEntry.run, deferredEntry.entry.kind)) useful.push(deferredEntry);
      else deferredEntry.run.hasGaps = true;
    }
    this.#deferred = useful.slice(-DEFERRED_EVENTS_MAX);
    this.#deferredMax = 2 * Math.max(this.#deferred.length, INVOCATIONS_IN_VIEW_MAX * 2);
  }

  #skip({ kind, run, read, mergedAt }: EventHead): void {
    if (run !== undefined && kindsOfNodes.has(kind)) run.hasGaps = true;
    if (mergedAt !== undefined) this.#skipMerges(mergedAt, 1);
    if (read !== undefined) this.#skipReads(read.worker, read.outcome, 1);
  }

  #skipMerges(storage: StorageId, count: number): void {
    this.#skippedMerges.set(storage, (this.#skippedMerges.get(storage) ?? 0) + count);
  }

  #skipReads(worker: WorkerId, outcome: ReadOutcome, count: number): void {
    const counts = this.#skippedReads.get(worker) ?? { hits: 0, misses: 0, upstream: 0 };
    counts[countOfOutcome[outcome]] += count;
    this.#skippedReads.set(worker, counts);
  }

  #countSkipped(): void {
    for (const [worker, counts] of this.#skippedReads)
      this.#view = countReads(this.#view, worker, counts);
    this.#skippedReads.clear();
    for (const [storage, count] of this.#skippedMerges)
      this.#view = countMerges(this.#view, storage, count);
    this.#skippedMerges.clear();
  }

  #foldForRun(run: RunSummary | undefined, seq: number, entry: EventEntry): void {
    if (run !== undefined && isProgressOfEndedRun({ seq, run, entry }) && run.hasGaps) return;
    this.#fold(seq, entry);
    if (run !== undefined) run.isInView = true;
    if (run?.hasGaps === true && entry.kind === 'invocation.finished') {
      this.#view = withoutNodes(this.#view, (invocation) => invocation === run.invocation);
    }
  }

  #fold(seq: number, entry: EventEntry): void {
    // A rejoining worker resets its counters, so pending counts are applied first.
    if (entry.kind === 'cluster.changed') this.#countSkipped();
    this.#view = reduceClusterView(this.#view, recordOf(seq, entry));
  }
}

export function createLogWithImages(
  capacity?: number,
  lengthMax?: number,
): {
  readonly log: EventLog;
  readonly images: ImageSource;
} {
  const images = new ClusterImage(turns);
  const log = new EventLog(eventBytesOf, capacity, images, lengthMax);
  images.follow(log);
  return { log, images };
}
