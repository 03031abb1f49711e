/**
 * Writes of calls that have returned but are not durable yet. The next call of the same function on this
 * worker may read them, and takes a commit dependency: it commits with or after their authors, and restarts
 * if one of them fails. So no client observes a write that is lost.
 *
 * A call qualifies if it wrote one register and the causal cut covers all its dependencies. Such a version
 * is consistent with anything else that is read here.
 */
import {
  type AttemptId,
  attemptIdOf,
  type Capsule,
  covers,
  dependenciesOf,
  isCausal,
  isMismatch,
  isValidating,
  joinCapsules,
  type Key,
  type NodeId,
  type Session,
  type VectorClock,
  versionOf,
  writesToCommit,
} from '@stormglass/core';

/** A write with more dependencies is not exposed before its commit. */
const DEPENDENCIES_MAX = 64;

export interface SpeculativeVersion {
  readonly capsule: Capsule;
  readonly node: NodeId;
  /** The attempts that a reader of this version must commit after. */
  readonly last: readonly AttemptId[];
}

interface SpeculativeEntry extends SpeculativeVersion {
  /** All uncommitted attempts that contributed to the version, including `last`. */
  readonly authors: Set<AttemptId>;
}

export class SpeculativeWrites {
  readonly #byKey = new Map<Key, SpeculativeEntry>();
  readonly #writeOf = new Map<AttemptId, readonly [Key, Capsule]>();

  of(key: Key): SpeculativeVersion | undefined {
    return this.#byKey.get(key);
  }

  /**
   * Exposes the write of an invocation whose only call has returned, if the write qualifies.
   * @param isInCut whether the causal cut has a version of the key that covers the clock
   * @returns whether the write is exposed
   */
  add(node: NodeId, session: Session, isInCut: (key: Key, clock: VectorClock) => boolean): boolean {
    if (!isCausal(session.level) || session.writes.size !== 1 || isValidating(session))
      return false;
    for (const [key, capsule] of writesToCommit(session)) {
      if (capsule.kind !== 'register') return false;
      const dependencies = dependenciesOf(capsule);
      if (dependencies.size > DEPENDENCIES_MAX) return false;
      for (const [other, clock] of dependencies)
        if (other !== key && !isInCut(other, clock)) return false;
      const author = attemptIdOf(session);
      const before = this.#byKey.get(key);
      const joined = before === undefined ? capsule : joinCapsules(before.capsule, capsule);
      if (isMismatch(joined)) return false;
      const others = before?.last.filter((one) => session.commitsAfter?.includes(one) !== true);
      const authors = before?.authors ?? new Set();
      authors.add(author);
      this.#writeOf.set(author, [key, capsule]);
      this.#byKey.set(key, { capsule: joined, node, last: [...(others ?? []), author], authors });
    }
    return true;
  }

  /**
   * Removes an author. If its write did not commit, the whole speculative version is withdrawn.
   * @param committed the author's durable writes, which may be those of an earlier flush
   */
  end(author: AttemptId, committed: readonly (readonly [Key, Capsule])[]): void {
    const write = this.#writeOf.get(author);
    if (write === undefined) return;
    this.#writeOf.delete(author);
    const [key, exposed] = write;
    const isCommitted = committed.some(
      ([other, capsule]) => other === key && covers(versionOf(capsule), versionOf(exposed)),
    );
    const speculative = this.#byKey.get(key);
    if (speculative?.authors.delete(author) !== true) return;
    if (isCommitted && speculative.authors.size > 0) {
      const last = speculative.last.filter((one) => one !== author);
      this.#byKey.set(key, { ...speculative, last });
      return;
    }
    for (const other of speculative.authors) this.#writeOf.delete(other);
    this.#byKey.delete(key);
  }
}
