/**
 * Tracks which writes of a call are durable, so that a flush sends only the others. The session keeps all
 * of them, for its reads and for the final commit.
 */
import type { Capsule, InvocationId, Key, Session } from '@stormglass/core';

export class FlushedWrites {
  /** The keys whose latest write is not known to be durable. */
  readonly #unflushed: Set<Key>;
  readonly #durable: Map<Key, Capsule>;
  #flushedStarts: Set<InvocationId> | undefined;

  /** @param durable by key, the last write that any call of the attempt has flushed on this executor */
  constructor({ writes }: Session, durable: Map<Key, Capsule>) {
    this.#unflushed = new Set(writes.keys());
    this.#durable = durable;
  }

  noteWritten(key: Key): void {
    this.#unflushed.add(key);
  }

  /** Records the writes of a callee by comparing its session before and after the call. */
  noteChanges(before: Session, after: Session): void {
    if (after.writes === before.writes) return;
    for (const [key, capsule] of after.writes)
      if (before.writes.get(key) !== capsule) this.#unflushed.add(key);
  }

  /** The session for a flush. It includes the writes of earlier flushes that have no answer yet. */
  withoutFlushed(session: Session): Session {
    const writes = new Map<Key, Capsule>();
    for (const key of this.#unflushed) {
      const capsule = session.writes.get(key);
      if (capsule !== undefined) writes.set(key, capsule);
    }
    const flushed = this.#flushedStarts;
    if (session.starts === undefined || flushed === undefined) return { ...session, writes };
    const starts = new Map(session.starts.entries().filter(([id]) => !flushed.has(id)));
    return { ...session, writes, starts };
  }

  /**
   * Removes writes that another call has already flushed. Otherwise each item of a list would repeat all
   * earlier flushes.
   */
  toSend(flush: Session): Session {
    const writes = flush.writes.entries().filter(([key, one]) => this.#durable.get(key) !== one);
    return { ...flush, writes: new Map(writes) };
  }

  /** @param current the call's session, which may have written some of the keys again */
  noteDurable(flushed: Session, current: Session): void {
    for (const id of flushed.starts?.keys() ?? []) (this.#flushedStarts ??= new Set()).add(id);
    for (const [key, capsule] of flushed.writes) {
      this.#durable.set(key, capsule);
      if (current.writes.get(key) === capsule) this.#unflushed.delete(key);
    }
  }
}
