/**
 * What calls have written that have returned, until it is durable. The next call of the same function on
 * this worker reads it already. It then has a commit dependency: it commits after them or with them, and
 * not at all when one of them does not, so nobody outside learns of a write that is lost.
 *
 * Only of calls that wrote one key, and have seen nothing besides that the causal cut lacks: such a version
 * fits whatever else is read here.
 */
import {
  type AttemptId,
  attemptIdOf,
  type Capsule,
  dependenciesOf,
  isCausal,
  isMismatch,
  joinCapsules,
  type Key,
  type NodeId,
  type Session,
  type VectorClock,
  writesToCommit,
} from '@stormglass/core';

/** Of one that depends on more nobody learns early. */
const DEPENDENCIES_MAX = 64;

export interface EarlyVersion {
  readonly capsule: Capsule;
  readonly node: NodeId;
  /** Whoever reads it commits after these. */
  readonly last: readonly AttemptId[];
}

interface EarlyKey extends EarlyVersion {
  /** All that wrote it and are not committed, `last` among them. */
  readonly authors: Set<AttemptId>;
}

export class EarlyWrites {
  readonly #byKey = new Map<Key, EarlyKey>();
  readonly #keyOf = new Map<AttemptId, Key>();

  of(key: Key): EarlyVersion | undefined {
    return this.#byKey.get(key);
  }

  /**
   * The only call of an invocation has returned.
   * @param isInCut whether the causal cut has the key, at least as new as this
   */
  add(node: NodeId, session: Session, isInCut: (key: Key, clock: VectorClock) => boolean): void {
    if (!isCausal(session.level) || session.writes.size !== 1) return;
    for (const [key, capsule] of writesToCommit(session)) {
      if (capsule.kind !== 'register') return;
      const dependencies = dependenciesOf(capsule);
      if (dependencies.size > DEPENDENCIES_MAX) return;
      for (const [other, clock] of dependencies)
        if (other !== key && !isInCut(other, clock)) return;
      const author = attemptIdOf(session);
      const before = this.#byKey.get(key);
      const joined = before === undefined ? capsule : joinCapsules(before.capsule, capsule);
      if (isMismatch(joined)) return;
      const others = before?.last.filter((one) => session.commitsAfter?.includes(one) !== true);
      const authors = before?.authors ?? new Set();
      authors.add(author);
      this.#keyOf.set(author, key);
      this.#byKey.set(key, { capsule: joined, node, last: [...(others ?? []), author], authors });
    }
  }

  /** @param isCommitted and the cache has been told */
  end(author: AttemptId, isCommitted: boolean): void {
    const key = this.#keyOf.get(author);
    if (key === undefined) return;
    this.#keyOf.delete(author);
    const early = this.#byKey.get(key);
    if (early?.authors.delete(author) !== true) return;
    if (isCommitted && early.authors.size > 0) {
      const last = early.last.filter((one) => one !== author);
      this.#byKey.set(key, { ...early, last });
      return;
    }
    for (const other of early.authors) this.#keyOf.delete(other);
    this.#byKey.delete(key);
  }
}
