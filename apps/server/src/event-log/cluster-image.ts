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
  type LogEntry,
  reduceClusterView,
} from '@stormglass/contract';
import { type InvocationId, must, type StorageId, type WorkerId } from '@stormglass/core';
import { turns } from '@stormglass/node';
import type { TurnQueue } from '@stormglass/runtime';
import { type EventHead, EventLog, type LogFollower, recordOf } from './event-log.ts';

/** The start and end of a run. */
const outlineKinds: ReadonlySet<EventKind> = new Set(['invocation.started', 'invocation.finished']);
/** The progress of nodes, needed only until their run ends. */
const progressKinds: ReadonlySet<EventKind> = new Set(['function.started', 'function.finished']);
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

/** An invocation whose end has not left the log. */
interface TrackedRun {
  readonly invocation: InvocationId;
  /** How many invocations started before this one. */
  readonly ordinal: number;
  events: number;
  isFinished: boolean;
  /** Some events were skipped, so the per-node detail is incomplete. */
  hasGaps: boolean;
  /** The view contains the run, so the run's end must be folded too. */
  isInView: boolean;
}

interface DeferredEvent {
  readonly seq: number;
  readonly run: TrackedRun;
  readonly entry: LogEntry;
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
  readonly #runs = new Map<InvocationId, TrackedRun>();
  #started = 0;
  #view: ClusterView = emptyClusterView;
  /** The newest event that has been folded, deferred or skipped. */
  #seq = 0;
  #log: EventLog | undefined;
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
    this.#log = log;
  };

  readonly appended = ({ kind, invocation }: LogEntry): void => {
    if (invocation === undefined) return;
    const run = this.#runs.get(invocation);
    if (run !== undefined) {
      run.events += 1;
      if (kind === 'invocation.finished') run.isFinished = true;
    } else if (kind === 'invocation.started') {
      const ordinal = this.#started;
      this.#started += 1;
      this.#runs.set(invocation, {
        invocation,
        ordinal,
        events: 1,
        isFinished: false,
        hasGaps: false,
        isInView: false,
      });
    }
  };

  readonly evicting = (seq: number, head: EventHead, entry: () => LogEntry): void => {
    if (seq > this.#seq) {
      this.#seq = seq;
      const run = this.#runOf(head);
      if (head.kind === 'cluster.changed') this.#fold(seq, entry());
      else if (run !== undefined && this.#isOutlined(run, head))
        this.#defer({ seq, run, entry: entry() });
      else this.#skip(run, head);
    }
    if (head.kind === 'invocation.finished' && head.invocation !== undefined) {
      this.#runs.delete(head.invocation);
    }
  };

  readonly request = (ready: (image: Image) => void): void => {
    this.#waiting.push(ready);
    if (this.#waiting.length > 1) return;
    this.#queue.add(this.#catchUp(must(this.#log, 'an image needs the log that it follows')));
  };

  #answer(): void {
    const image = { seq: this.#seq, view: this.#view };
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const ready of waiting) ready(image);
  }

  /** Yields after each event. The log may evict events between two steps. */
  *#catchUp(log: EventLog): Generator<undefined> {
    const { newest } = log;
    this.#chooseDetailed();
    for (;;) {
      const deferred = this.#deferred.shift();
      if (deferred !== undefined) this.#foldForRun(deferred.run, deferred.seq, deferred.entry);
      else if (this.#seq < newest) this.#take(log, this.#seq + 1);
      else break;
      yield;
    }
    this.#countSkipped();
    this.#view = withNodesOfNewest(this.#view);
    this.#answer();
  }

  #take(log: EventLog, seq: number): void {
    const head = must(log.head(seq), 'the log keeps what was not taken');
    const run = this.#runOf(head);
    if (run?.hasGaps === true && !this.#isOutlined(run, head)) this.#skip(run, head);
    else this.#foldForRun(run, seq, must(log.entry(seq), 'the log has what it has the head of'));
    this.#seq = seq;
  }

  /** Limits detail to the newest runs: parsing an event costs a hundred times more than counting it. */
  #chooseDetailed(): void {
    let events = 0;
    for (const run of [...this.#runs.values()].slice(-INVOCATIONS_IN_VIEW_MAX).toReversed()) {
      events += run.events;
      if (events > DETAILED_EVENTS_MAX) run.hasGaps = true;
    }
  }

  #runOf({ invocation }: EventHead): TrackedRun | undefined {
    return invocation === undefined ? undefined : this.#runs.get(invocation);
  }

  #isOutlined(run: TrackedRun, { kind }: EventHead): boolean {
    if (outlineKinds.has(kind)) return run.isInView || !this.#isOutOfView(run);
    return progressKinds.has(kind) && !run.isFinished;
  }

  /** Whether the run has ended and newer runs have pushed it out of the view. */
  #isOutOfView({ ordinal, isFinished }: TrackedRun): boolean {
    return isFinished && this.#started - ordinal > INVOCATIONS_IN_VIEW_MAX;
  }

  #defer(deferred: DeferredEvent): void {
    this.#deferred.push(deferred);
    if (this.#deferred.length <= this.#deferredMax) return;
    const useful: DeferredEvent[] = [];
    for (const one of this.#deferred) {
      if (this.#isOutlined(one.run, one.entry)) useful.push(one);
      else one.run.hasGaps = true;
    }
    this.#deferred = useful.slice(-DEFERRED_EVENTS_MAX);
    this.#deferredMax = 2 * Math.max(this.#deferred.length, INVOCATIONS_IN_VIEW_MAX * 2);
  }

  #skip(run: TrackedRun | undefined, { kind, read, mergedAt }: EventHead): void {
    if (run !== undefined && kindsOfNodes.has(kind)) run.hasGaps = true;
    if (mergedAt !== undefined)
      this.#skippedMerges.set(mergedAt, (this.#skippedMerges.get(mergedAt) ?? 0) + 1);
    if (read === undefined) return;
    const counts = this.#skippedReads.get(read.worker) ?? { hits: 0, misses: 0, upstream: 0 };
    counts[countOfOutcome[read.outcome]] += 1;
    this.#skippedReads.set(read.worker, counts);
  }

  #countSkipped(): void {
    for (const [worker, counts] of this.#skippedReads)
      this.#view = countReads(this.#view, worker, counts);
    this.#skippedReads.clear();
    for (const [storage, count] of this.#skippedMerges)
      this.#view = countMerges(this.#view, storage, count);
    this.#skippedMerges.clear();
  }

  #foldForRun(run: TrackedRun | undefined, seq: number, entry: LogEntry): void {
    if (run !== undefined && isProgressOfEndedRun({ seq, run, entry }) && run.hasGaps) return;
    this.#fold(seq, entry);
    if (run !== undefined) run.isInView = true;
    if (run?.hasGaps === true && entry.kind === 'invocation.finished') {
      this.#view = withoutNodes(this.#view, (invocation) => invocation === run.invocation);
    }
  }

  #fold(seq: number, entry: LogEntry): void {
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
  const log = new EventLog(capacity, images, lengthMax);
  images.follow(log);
  return { log, images };
}
