/**
 * Commits what attempts have written, in an order: who has read a write before it was durable commits after
 * it, or not at all. What writes the same key does not wait for that: it is sent at once, and storage makes
 * both in their order, often with one write to the disk.
 */
import {
  type AttemptId,
  attemptIdOf,
  type Capsule,
  commitIdOf,
  type Failure,
  hasSeen,
  InFlightMap,
  isCausal,
  type Key,
  type Session,
  writesToCommit,
} from '@stormglass/core';
import { RecentSet } from '../messaging/recent-set.ts';
import type { InvocationAnswer } from '../protocol/values/request-identity.ts';
import type { WriteCondition } from '../protocol/to-storage.ts';
import { ENDED_ATTEMPTS_MAX } from '../limits.ts';
import { nextCommit, type Invocation } from './invocation.ts';
import type { StorageLink } from './storage-link.ts';

type Writes = ReadonlyMap<Key, Capsule>;

/** An attempt that is complete. */
interface Complete {
  readonly invocation: Invocation;
  readonly session: Session;
}

/** An attempt that goes on, or fails, when what it has read is durable. */
interface Dependent {
  readonly invocation: Invocation;
  readonly attempt: AttemptId;
  readonly commitsAfter: readonly AttemptId[];
  readonly run: () => void;
}

type Waiting = Complete | Dependent;

/** Sent and not answered. */
interface Sent {
  readonly invocation: Invocation;
  readonly commit: string;
  /** What writes this key as well may follow at once. */
  readonly key: Key | undefined;
  readonly follows: readonly AttemptId[];
  giveUp: () => void;
}

export interface CommitsOptions {
  readonly storage: StorageLink;
  /** Whether the attempt runs, or is being committed. */
  readonly isAlive: (attempt: AttemptId) => boolean;
  /** To be kept for the request, where that has an identity. */
  readonly answerFor: (invocation: Invocation, session: Session) => InvocationAnswer | undefined;
  readonly onCommitted: (
    invocation: Invocation,
    session: Session,
    committed: Writes,
    answer?: InvocationAnswer,
  ) => void;
  readonly onFailed: (invocation: Invocation, failure: Failure) => void;
  /** The request was answered before, by another invocation. */
  readonly onEarlier: (invocation: Invocation, session: Session, earlier: InvocationAnswer) => void;
  /** It has read something that was never committed. */
  readonly onLost: (invocation: Invocation) => void;
}

export class Commits {
  readonly #options: CommitsOptions;
  /** Of those that others may have read. */
  readonly #committed = new RecentSet(ENDED_ATTEMPTS_MAX);
  /** By the attempt that they wait for. */
  readonly #waiting = new InFlightMap<AttemptId, Waiting[]>();
  readonly #sent = new InFlightMap<AttemptId, Sent>();

  constructor(options: CommitsOptions) {
    this.#options = options;
  }

  /** The attempt is complete. */
  take(invocation: Invocation, session: Session): void {
    const one = { invocation, session };
    if (session.commitsAfter !== undefined) {
      invocation.state = 'committing';
      this.#goOn([one]);
    } else this.#commit(one, { key: onlyKeyOf(one), follows: NOBODY });
  }

  /** Calls back when what the attempt has read is durable. Not when it is lost: then it begins again. */
  whenCommitted(
    invocation: Invocation,
    { commitsAfter }: Pick<Session, 'commitsAfter'>,
    run: () => void,
  ): void {
    if (commitsAfter === undefined) run();
    else this.#goOn([{ invocation, attempt: attemptOf(invocation), commitsAfter, run }]);
  }

  /** The attempt that ran has ended, and is not committed. */
  onStopped(invocation: Invocation): void {
    if (this.#waiting.size + this.#sent.size === 0) return;
    const stopped = attemptOf(invocation);
    this.#sent.get(stopped)?.giveUp();
    this.#sent.delete(stopped);
    const lost = new Set<Invocation>();
    for (const one of this.#waitingFor(stopped)) {
      if (!('run' in one) || this.#options.isAlive(one.attempt)) lost.add(one.invocation);
    }
    for (const one of this.#sent.values()) {
      if (one.follows.includes(stopped)) lost.add(one.invocation);
    }
    for (const one of lost) this.#options.onLost(one);
  }

  #goOn(ready: readonly Waiting[]): void {
    for (const one of ready) {
      // It may have begun again meanwhile.
      if ('run' in one && !this.#options.isAlive(one.attempt)) continue;
      const missing = dependenciesOf(one).filter((id) => !this.#committed.has(id));
      const key = onlyKeyOf(one);
      const awaited = missing.find((id) => key === undefined || this.#sent.get(id)?.key !== key);
      if (missing.some((id) => !this.#options.isAlive(id))) this.#options.onLost(one.invocation);
      else if (awaited !== undefined) this.#wait(awaited, one);
      else if ('run' in one) one.run();
      else this.#commit(one, { key, follows: missing });
    }
  }

  #wait(awaited: AttemptId, one: Waiting): void {
    const others = this.#waiting.get(awaited);
    if (others === undefined) this.#waiting.set(awaited, [one]);
    else others.push(one);
  }

  #waitingFor(attempt: AttemptId): readonly Waiting[] {
    const waiting = this.#waiting.get(attempt) ?? [];
    this.#waiting.delete(attempt);
    return waiting;
  }

  #commit(
    { invocation, session }: Complete,
    { key, follows }: { readonly key: Key | undefined; readonly follows: readonly AttemptId[] },
  ): void {
    const { identity } = invocation.request;
    if (session.writes.size === 0 && identity === undefined) {
      this.#options.onCommitted(invocation, session, session.writes);
      return;
    }
    invocation.state = 'committing';
    const answer = this.#options.answerFor(invocation, session);
    const writes = writesToCommit(session);
    const plain = nextCommit(invocation, writes, answer);
    const conditions = conditionsOf({ invocation, session });
    const commit = conditions === undefined ? plain : { ...plain, conditions };
    // Others may have read it, or may read it still.
    const id = isCausal(session.level) && writes.size === 1 ? attemptIdOf(session) : undefined;
    const sent: Sent = {
      invocation,
      commit: commitIdOf(commit),
      key,
      follows,
      giveUp: () => undefined,
    };
    if (id !== undefined) this.#sent.set(id, sent);
    const giveUp = this.#options.storage.commit(
      follows.length === 0 ? commit : { ...commit, follows: () => this.#unanswered(follows) },
      ({ failure, earlier }) => {
        if (id !== undefined) this.#sent.delete(id);
        if (earlier !== undefined) this.#options.onEarlier(invocation, session, earlier);
        else if (failure !== undefined) this.#options.onFailed(invocation, failure);
        else {
          if (id !== undefined) this.#committed.add(id);
          const next = id === undefined ? NOTHING : this.#waitingFor(id);
          this.#options.onCommitted(invocation, session, writes, answer);
          this.#goOn(next);
        }
      },
    );
    // It may have been answered already.
    if (id === undefined || this.#sent.get(id) !== sent) return;
    sent.giveUp = giveUp;
    // Those that write the same key need not wait for the answer.
    this.#goOn(this.#waitingFor(id));
  }

  #unanswered(attempts: readonly AttemptId[]): readonly string[] {
    return attempts.flatMap((id) => this.#sent.get(id)?.commit ?? []);
  }
}

/** After so many a delete takes what is there, or a busy key could never be deleted. */
const CAREFUL_ATTEMPTS_MAX = 5;

/**
 * Who reads a merged value and deletes it has to see all that goes. A blind delete would take the same in
 * another attempt, and one that has flushed gets none.
 */
function conditionsOf({ invocation, session }: Complete): Map<Key, WriteCondition> | undefined {
  if (invocation.attempt > CAREFUL_ATTEMPTS_MAX || invocation.flushes !== undefined)
    return undefined;
  let conditions: Map<Key, WriteCondition> | undefined;
  for (const [key, capsule] of session.writes) {
    if (capsule.kind === 'register' || capsule.epoch === 0 || !hasSeen(session, key)) continue;
    (conditions ??= new Map()).set(key, { ifAllSeen: true });
  }
  return conditions;
}

const attemptOf = ({ id, attempt }: Invocation): AttemptId =>
  attemptIdOf({ invocation: id, attempt });

const NOBODY: readonly AttemptId[] = [];
const NOTHING: readonly Waiting[] = [];

const dependenciesOf = (one: Waiting): readonly AttemptId[] =>
  ('run' in one ? one.commitsAfter : one.session.commitsAfter) ?? NOBODY;

/** Where the commit is about one key, and nothing besides. */
const onlyKeyOf = (one: Waiting): Key | undefined => {
  if ('run' in one || one.invocation.request.identity !== undefined) return undefined;
  const { writes } = one.session;
  const [key] = writes.keys();
  return writes.size === 1 ? key : undefined;
};
