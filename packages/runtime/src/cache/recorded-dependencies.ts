/**
 * The n keys of a commit share one set of n dependencies. A call that reads them all adds that set to its
 * session once, not n times.
 */
import {
  type Capsule,
  type Dependencies,
  dependencySetsOf,
  joinAllDependencies,
  type NodeId,
  type Session,
} from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import type { AttemptState } from './attempts.ts';
import type { CacheState } from './cache-state.ts';

export interface RecordingRequest {
  readonly message: MessageOf<'cache.get' | 'cache.pin'>;
  session: Session;
  /** Large dependency sets that this request has already added to its session. */
  recordedSets: Set<Dependencies> | undefined;
}

export class RecordedDependencies {
  readonly #state: CacheState;
  readonly #sizeMin: number;
  /** For each node, the sets already sent in a reply. A call joins all its replies into one session. */
  readonly #answered = new WeakMap<AttemptState, Map<NodeId, WeakSet<Dependencies>>>();

  /** @param sizeMin smaller sets are recorded with every read */
  constructor(state: CacheState, sizeMin: number) {
    this.#state = state;
    this.#sizeMin = sizeMin;
  }

  /** The version's dependencies that the session may lack. The caller must record them. */
  unrecordedOf(request: RecordingRequest, capsule: Capsule): Dependencies {
    const unrecorded: Dependencies[] = [];
    for (const set of dependencySetsOf(capsule)) {
      if (this.#has(request, set)) continue;
      if (set.size >= this.#sizeMin) (request.recordedSets ??= new Set()).add(set);
      unrecorded.push(set);
    }
    return joinAllDependencies(unrecorded);
  }

  hasAll(request: RecordingRequest, capsule: Capsule): boolean {
    return dependencySetsOf(capsule).every((set) => this.#has(request, set));
  }

  #has(request: RecordingRequest, set: Dependencies): boolean {
    if (set.size < this.#sizeMin) return false;
    if (request.recordedSets?.has(set) === true) return true;
    // A multi-key request needs the set for its later reads, and its session may predate the reply that
    // carried the set.
    if (request.message.keys.length > 1) return false;
    const { message, session } = request;
    const attempt = this.#state.attempts.find(session.invocation, session.attempt);
    if (attempt === undefined || message.type === 'cache.pin') return false;
    return this.#answered.get(attempt)?.get(message.node)?.has(set) === true;
  }

  onAnswered({ message, session, recordedSets }: RecordingRequest): void {
    if (recordedSets === undefined || message.type === 'cache.pin') return;
    if (this.#state.attempts.hasEnded(session.invocation, session.attempt)) return;
    const attempt = this.#state.openAttempt(session);
    const byNode = this.#answered.get(attempt) ?? new Map<NodeId, WeakSet<Dependencies>>();
    const sets = byNode.get(message.node) ?? new WeakSet();
    for (const set of recordedSets) sets.add(set);
    this.#answered.set(attempt, byNode.set(message.node, sets));
  }
}
