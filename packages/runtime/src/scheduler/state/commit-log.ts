/**
 * The commits that one attempt has sent, and the outcome of its flushes. Most attempts never flush, so the
 * collections are allocated lazily.
 */
import {
  type Capsule,
  type Failure,
  type InvocationId,
  joinCapsules,
  type Key,
  type NodeId,
  type Session,
} from '@stormglass/core';
import { needsParts } from '../../turns/write-parts.ts';

type Flush =
  | { readonly status: 'pending' }
  | { readonly status: 'done'; readonly failure: Failure | undefined };

/** A flush is identified by its node, and by its number there. */
interface FlushId {
  readonly node: NodeId;
  readonly flush: number;
}

interface FlushedWrite {
  readonly flush: number;
  readonly capsule: Capsule;
}

const keyOf = ({ node, flush }: FlushId): string => `${node}.${flush}`;

export class CommitLog {
  /** Commits of the invocation so far, flushes included. */
  #ordinal = 0;
  #hasEarlierWrites = false;
  #flushes: Map<string, Flush> | undefined;
  /** By node and key, the last write made durable. `many` once they no longer fit into one message. */
  #flushed: Map<NodeId, Map<Key, FlushedWrite>> | 'many' | undefined;
  /** By key, the join of all that flushes have made durable since the last `cloud.commit()`. */
  #durable: Map<Key, Capsule> | undefined;
  /** The keys of all flushes that were sent, however many. */
  #sentKeys: Set<Key> | undefined;
  /** The started runs whose outbox entries a flush has made durable, in any attempt. */
  #started: Set<InvocationId> | undefined;

  /** The session that the latest successful `cloud.commit()` has committed. */
  committedSession: Session | undefined;
  /** The flush number of the attempt's latest `cloud.commit()`, and whether it has succeeded. */
  #latestCommit: { readonly flush: number; readonly isDone: boolean } | undefined;

  forNextAttempt(): CommitLog {
    const next = new CommitLog();
    next.#ordinal = this.#ordinal;
    next.#hasEarlierWrites = this.anyMayHaveWritten;
    next.#started = this.#started;
    return next;
  }

  nextOrdinal(): number {
    this.#ordinal += 1;
    return this.#ordinal;
  }

  /** Whether any attempt of the invocation has sent a commit. */
  get hasCommitted(): boolean {
    return this.#ordinal > 0;
  }

  /** Whether a flush has been sent to storage, regardless of its outcome. */
  get hasFlushed(): boolean {
    return this.#flushes !== undefined;
  }

  /** Whether a flush has taken effect, or still may. */
  get mayHaveWritten(): boolean {
    const isRefused = (one: Flush): boolean => one.status === 'done' && one.failure !== undefined;
    return this.#flushes?.values().every(isRefused) === false;
  }

  /** Like {@link mayHaveWritten}, but for all attempts so far. */
  get anyMayHaveWritten(): boolean {
    return this.#hasEarlierWrites || this.mayHaveWritten;
  }

  flush(id: FlushId): Flush | undefined {
    return this.#flushes?.get(keyOf(id));
  }

  setFlush(id: FlushId, flush: Flush): void {
    (this.#flushes ??= new Map()).set(keyOf(id), flush);
  }

  /** The status of a `cloud.commit()`. An attempt has at most one in progress at a time. */
  commitStatusOf(flush: number): 'new' | 'pending' | 'done' {
    const latest = this.#latestCommit;
    if (latest === undefined || flush > latest.flush) return 'new';
    return flush < latest.flush || latest.isDone ? 'done' : 'pending';
  }

  beginCommit(flush: number): void {
    this.#latestCommit = { flush, isDone: false };
  }

  /** Records a successful `cloud.commit()`. */
  endCommit(id: FlushId, session: Session): void {
    this.committedSession = session;
    this.#latestCommit = { flush: id.flush, isDone: true };
    this.#noteCommit(id);
  }

  /**
   * Records a `cloud.commit()` that may or may not have taken effect. Its session does not count as
   * committed, because its receipts would keep the run's requests out of *To do* even if nothing was saved.
   */
  endUnconfirmedCommit(id: FlushId): void {
    this.#noteCommit(id);
  }

  /** The session forgets a commit's writes, so later notices to the caches cannot list all durable writes. */
  #noteCommit(id: FlushId): void {
    this.setFlush(id, { status: 'done', failure: undefined });
    this.#sentKeys = undefined;
    this.#durable = undefined;
    this.#flushed = 'many';
  }

  noteSent(keys: Iterable<Key>): void {
    this.#sentKeys ??= new Set();
    for (const key of keys) this.#sentKeys.add(key);
  }

  noteStarted(id: InvocationId): void {
    (this.#started ??= new Set()).add(id);
  }

  isStarted(id: InvocationId): boolean {
    return this.#started?.has(id) === true;
  }

  /** The first of these keys that a flush has sent to storage. */
  firstFlushedOf(keys: IteratorObject<Key> | undefined): Key | undefined {
    const sent = this.#sentKeys;
    return sent && keys?.find((key) => sent.has(key));
  }

  noteDurable(
    { node, flush }: FlushId,
    writes: ReadonlyMap<Key, Capsule>,
    writesPerPartMax: number | undefined,
  ): void {
    this.#durable ??= new Map();
    for (const [key, capsule] of writes) {
      const before = this.#durable.get(key);
      const joined = before === undefined ? capsule : joinCapsules(before, capsule);
      this.#durable.set(key, 'mismatch' in joined ? capsule : joined);
    }
    if (this.#flushed === 'many') return;
    this.#flushed ??= new Map();
    const ofNode = this.#flushed.get(node) ?? new Map<Key, FlushedWrite>();
    this.#flushed.set(node, ofNode);
    for (const [key, capsule] of writes) {
      if (flush > (ofNode.get(key)?.flush ?? 0)) ofNode.set(key, { flush, capsule });
    }
    if (needsParts(writesOf(this.#flushed), writesPerPartMax)) this.#flushed = 'many';
  }

  /** Whether flushes are known to have made all these writes durable. Only registers are compared. */
  areDurable(writes: ReadonlyMap<Key, Capsule>): boolean {
    if (this.#flushed === undefined) return false;
    const durable = new Map(this.durableWrites());
    return writes.entries().every(([key, capsule]) => {
      const flushed = durable.get(key);
      return flushed?.kind === 'register' && joinCapsules(flushed, capsule) === flushed;
    });
  }

  /** The keys whose latest write no flush is known to have made durable. */
  unflushedOf({ writes }: Session): Key[] {
    return [...writes].flatMap(([key, capsule]) => {
      const flushed = this.#durable?.get(key);
      return flushed?.kind === capsule.kind && joinCapsules(flushed, capsule) === flushed
        ? []
        : key;
    });
  }

  /**
   * The writes that flushes have made durable. `undefined` if a flush is pending or there are too many
   * writes.
   */
  durableWrites(): [Key, Capsule][] | undefined {
    const isPending = this.#flushes?.values().some(({ status }) => status === 'pending') === true;
    if (isPending || this.#flushed === 'many') return undefined;
    return this.#flushed === undefined ? [] : writesOf(this.#flushed);
  }
}

const writesOf = (flushed: Map<NodeId, Map<Key, FlushedWrite>>): [Key, Capsule][] =>
  [...flushed.values()].flatMap((ofNode) =>
    Array.from(ofNode, ([key, { capsule }]): [Key, Capsule] => [key, capsule]),
  );
