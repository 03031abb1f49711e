/**
 * Commits the writes of attempts and flushes to storage, and passes them on to the caches.
 *
 * An attempt that has read an uncommitted write commits after that write or not at all. If both write only
 * the same key, the commits are pipelined: storage applies them in order, often in one batch.
 */
import {
  type AttemptId,
  attemptIdOf,
  type CacheId,
  type Capsule,
  commitIdOf,
  type Dependencies,
  type Failure,
  hasChanges,
  hasSeen,
  InFlightMap,
  isCausal,
  isValidating,
  type Key,
  levelTraits,
  must,
  qualify,
  type Session,
  versionsToValidate,
  writesToCommit,
} from '@stormglass/core';
import { isKeyOfOwnRecord } from '../../idempotency/request-identity.ts';
import {
  CONDITIONAL_ATTEMPTS_MAX,
  ENDED_ATTEMPTS_MAX,
  REQUEST_RETRY_MS,
  WRITES_PER_TURN_MAX,
} from '../../limits.ts';
import { RecentSet } from '../../messaging/recent-set.ts';
import { failureOfRepeatedWrite } from '../../messaging/repeated-write.ts';
import type { Requests } from '../../messaging/requests.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import { cacheAddress, SCHEDULER, storageAddress } from '../../protocol/address.ts';
import type { StorageReply } from '../../protocol/from-storage.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { WriteCondition } from '../../protocol/to-storage.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { needsParts, partsOfWrites } from '../../turns/write-parts.ts';
import {
  type Invocation,
  isReadOnlySegment,
  isUnrecorded,
  lockHolderOf,
} from '../state/invocation.ts';
import type { ReplicaRoutes } from './replica-routes.ts';
import { checkStartLimits, startNotesOf } from './start-notes.ts';
import { ownerOfRead, validateReads } from '../../messaging/validate-reads.ts';
import { type Conflict, isConflict } from '../../protocol/values/conflict.ts';
import { ownRecordOf, withValidation } from './validated-commit.ts';
import { keepsLocks, mayRestart } from '../state/external-effects.ts';
import { lookBack } from './look-back.ts';

type WritesByKey = ReadonlyMap<Key, Capsule>;

/** An attempt that is ready to commit. */
interface Complete {
  readonly invocation: Invocation;
  readonly session: Session;
}

/** A flush or failure that has to wait until the writes that its attempt has read are durable. */
interface Dependent {
  readonly invocation: Invocation;
  readonly attempt: AttemptId;
  readonly commitsAfter: readonly AttemptId[];
  readonly run: () => void;
}

type Waiting = Complete | Dependent;

interface Pipelining {
  /** The commit's only key. Other commits of just this key may be pipelined behind it. */
  readonly key: Key | undefined;
  /** The attempts behind whose commits this one is pipelined. */
  readonly follows: readonly AttemptId[];
}

/** A commit that awaits its reply. */
interface Sent extends Pipelining {
  readonly invocation: Invocation;
  readonly commit: string;
  readonly request: number;
}

interface CommitNotice {
  readonly caches: readonly CacheId[];
  readonly committed: ReadonlyMap<Key, Capsule>;
  readonly attempt: number;
  /** The attempt ends with this commit; false for a flush. */
  readonly final: boolean;
  /** The attempt has other durable writes, and their commit notice may have been lost. */
  readonly isUncertain?: boolean;
}

export interface CommitsOptions {
  readonly ports: Ports;
  readonly ring: Ownership;
  readonly routes: ReplicaRoutes;
  readonly requests: Requests<StorageReply>;
  readonly pieces: Pieces;
  readonly writesPerPartMax: number | undefined;
  /** Added to the ordinal of each commit; see `ordinalBaseOf`. */
  readonly ordinalBase: number;
  readonly hasTakeOvers: boolean;
  /** Whether the attempt is still running or committing. */
  readonly isAlive: (attempt: AttemptId) => boolean;
  /**
   * Builds the answer for the idempotency record. For a large session, `then` runs in a later event-loop
   * turn.
   */
  readonly makeAnswer: (
    invocation: Invocation,
    session: Session,
    then: (answer: InvocationAnswer) => void,
  ) => void;
  readonly onCommitted: (
    invocation: Invocation,
    session: Session,
    committed: WritesByKey,
    answer?: InvocationAnswer,
  ) => void;
  readonly onFailed: (invocation: Invocation, failure: Failure) => void;
  /** Called when validation fails because a version in `seen` is no longer current. */
  readonly onRefused: (invocation: Invocation, conflict: Conflict, seen: Dependencies) => void;
  /**
   * Called instead of `onRefused` for an attempt that writes nothing, if its versions were never current
   * together. `newer` has the durable versions of the keys that have changed.
   */
  readonly onStale: (
    invocation: Invocation,
    stale: {
      readonly conflict: Conflict;
      readonly seen: Dependencies;
      readonly newer: Dependencies;
    },
  ) => void;
  /** Whether the attempt may have read values that were not durable. */
  readonly hasEarlyValues: (invocation: Invocation) => boolean;
  /**
   * Called when the request already has a stored answer, from another invocation or from this invocation on
   * another machine.
   */
  readonly onEarlier: (invocation: Invocation, session: Session, earlier: InvocationAnswer) => void;
  /** Called when the attempt has read a write that will never be committed. */
  readonly onLost: (invocation: Invocation) => void;
}

export class Commits {
  readonly #options: CommitsOptions;
  /** Committed attempts whose writes other attempts may have read early. */
  readonly #committed = new RecentSet(ENDED_ATTEMPTS_MAX);
  /** Commits, flushes and failures that are waiting, keyed by the attempt that must commit first. */
  readonly #waiting = new InFlightMap<AttemptId, Waiting[]>();
  readonly #sent = new InFlightMap<AttemptId, Sent>();
  /** Attempts that have met a `lattice-mismatch`. */
  readonly #mismatched = new WeakSet<Invocation['attempt']>();

  constructor(options: CommitsOptions) {
    this.#options = options;
  }

  /** Commits a finished attempt, after the attempts whose writes it has read. */
  take(invocation: Invocation, session: Session): void {
    const waiting = { invocation, session };
    if (session.commitsAfter !== undefined) this.#advance([waiting]);
    else this.#commit(waiting, { key: onlyKeyOf(waiting), follows: NO_ATTEMPTS });
  }

  /**
   * Calls `run` when the writes that the attempt has read are durable, or `onLost` if one of them is lost.
   */
  whenCommitted(
    invocation: Invocation,
    { commitsAfter }: Pick<Session, 'commitsAfter'>,
    run: () => void,
  ): void {
    if (commitsAfter === undefined) run();
    else this.#advance([{ invocation, attempt: attemptOf(invocation), commitsAfter, run }]);
  }

  /**
   * Validates the reads of an attempt that has nothing to commit. Calls `then` on success, and otherwise ends
   * the attempt.
   */
  whenValid(invocation: Invocation, seen: Dependencies | undefined, then: () => void): void {
    if (seen === undefined) {
      then();
      return;
    }
    this.validate(seen, (failure) =>
      failure === undefined ? then() : this.#onReadsRefused(invocation, failure, seen, then),
    );
  }

  /**
   * A mismatch may have shown the attempt a second version of a key, and only the older one is validated. So
   * that version must still be current. A run that cannot restart has locked the key instead.
   */
  noteMismatch({ attempt }: Invocation): void {
    this.#mismatched.add(attempt);
  }

  /**
   * A transaction that writes nothing still passes if its versions were current together at some instant
   * since the run began. That instant is its place in the serial order.
   */
  #onReadsRefused(
    invocation: Invocation,
    failure: Failure,
    seen: Dependencies,
    then: () => void,
  ): void {
    const { hasEarlyValues, onStale, isAlive } = this.#options;
    const { level, time, externalEffects } = invocation;
    const attempt = attemptOf(invocation);
    if (!isAlive(attempt)) return;
    const mustBeCurrent =
      hasEarlyValues(invocation) ||
      (this.#mismatched.has(invocation.attempt) && mayRestart(externalEffects));
    if (!isConflict(failure) || !levelTraits[level].validatesAll || mustBeCurrent) {
      this.#onFailure(invocation, failure, seen);
      return;
    }
    // A run that cannot restart reads from storage, so each of its versions was current when it was read.
    const sinceUs = mayRestart(externalEffects) ? time.startedUs : -Infinity;
    lookBack(this.#options, seen, sinceUs, (newer) => {
      if (!isAlive(attempt)) return;
      if (newer === undefined) then();
      else onStale(invocation, { conflict: failure, seen, newer });
    });
  }

  /** Asks storage whether these versions are still current. */
  validate(seen: Dependencies, then: (failure: Failure | undefined) => void): void {
    const { ring, requests } = this.#options;
    validateReads(
      seen,
      {
        ownerOf: (key) => ownerOfRead(ring, key),
        ask: (owner, reads, onAnswer) =>
          requests.send(
            storageAddress(owner),
            { type: 'storage.validate', request: requests.nextNumber(), from: SCHEDULER, reads },
            (reply) => onAnswer('failure' in reply ? reply.failure : undefined),
            { retryMs: REQUEST_RETRY_MS },
          ),
      },
      then,
    );
  }

  #onFailure(invocation: Invocation, failure: Failure, seen: Dependencies | undefined): void {
    if (seen !== undefined && isConflict(failure))
      this.#options.onRefused(invocation, failure, seen);
    else this.#options.onFailed(invocation, failure);
  }

  /**
   * Call when the current attempt has ended without a commit. Attempts that read its writes are reported to
   * `onLost`.
   */
  onStopped(invocation: Invocation): void {
    if (this.#waiting.size + this.#sent.size === 0) return;
    const stopped = attemptOf(invocation);
    const sent = this.#sent.get(stopped);
    if (sent !== undefined) this.#options.requests.cancel(sent.request);
    this.#sent.delete(stopped);
    const lost = new Set<Invocation>();
    for (const waiting of this.#waitingFor(stopped)) {
      if (!('run' in waiting) || this.#options.isAlive(waiting.attempt))
        lost.add(waiting.invocation);
    }
    for (const sentCommit of this.#sent.values()) {
      if (sentCommit.follows.includes(stopped)) lost.add(sentCommit.invocation);
    }
    for (const lostInvocation of lost) this.#options.onLost(lostInvocation);
  }

  /**
   * Makes an answer durable without writing any key. `then` receives the first answer stored for the request.
   */
  recordAnswer(
    invocation: Invocation,
    answer: InvocationAnswer,
    then: (first: InvocationAnswer) => void,
  ): void {
    this.#send(this.#nextCommit(invocation, new Map(), answer), ({ earlier, failure }) =>
      then(
        earlier ?? (failure?.type === 'idempotency-key-reused' ? { ...answer, failure } : answer),
      ),
    );
  }

  /**
   * Sends committed writes to the attempt's caches. A large commit is sent in parts, one per event-loop turn.
   * `sent` runs after the last part, synchronously unless the commit is large.
   */
  notifyCaches(invocation: Invocation, notice: CommitNotice, sent: () => void): void {
    const { ports, pieces, writesPerPartMax } = this.#options;
    if (!needsParts(notice.committed, writesPerPartMax)) {
      sendFinish(invocation, notice, ports);
      sent();
      return;
    }
    function* sendParts(): Generator<undefined, void> {
      let left = notice.committed.size;
      for (const committed of partsOfWrites(notice.committed, writesPerPartMax)) {
        left -= committed.length;
        const final = notice.final && left === 0;
        // An earlier part may be lost, so the cache must not treat missing writes as aborted.
        sendFinish(invocation, { ...notice, committed, final, isUncertain: true }, ports);
        if (left > 0) yield;
      }
    }
    pieces.run(sendParts(), sent);
  }

  /**
   * Notifies caches that the attempt has ended without a commit. The notice repeats the attempt's flushed
   * writes in case an earlier notice was lost, because a cache can reuse a writer id only if it knows which
   * of that id's writes are durable.
   */
  notifyStopped(invocation: Invocation, caches: readonly CacheId[]): void {
    const committed = invocation.attempt.commits.durableWrites();
    const isUncertain = committed === undefined;
    const finish = { caches, committed: committed ?? [], final: true, isUncertain };
    sendFinish(invocation, finish, this.#options.ports);
  }

  /**
   * Handles `cloud.flush()` by committing the writes that the call has not flushed yet. A duplicate flush
   * request is answered again but not committed again.
   */
  flush(invocation: Invocation, message: MessageOf<'scheduler.flush'>): void {
    const { session } = message;
    const { commits } = invocation.attempt;
    const known = commits.flush(message);
    if (known !== undefined) {
      if (known.status === 'done') this.replyToFlush(message, known.failure);
      return;
    }
    const starts = startNotesOf(invocation, session, this.#options.ports.clock);
    const refusal = checkStartLimits(session);
    const isEmpty = session.writes.size === 0 && starts === undefined;
    if (refusal !== undefined || isEmpty || invocation.request.isDryRun === true) {
      this.replyToFlush(message, refusal);
      return;
    }
    commits.setFlush(message, { status: 'pending' });
    commits.noteSent(session.writes.keys());
    const committed = writesToCommit(session);
    const commit = this.#nextCommit(invocation, committed);
    this.#send(
      starts === undefined ? this.#withReplicas(commit, committed) : { ...commit, starts },
      ({ failure }) => {
        const { attempt } = message;
        if (failure === undefined) for (const { id } of starts ?? []) commits.noteStarted(id);
        const end = (): void => {
          commits.setFlush(message, { status: 'done', failure });
          if (failure === undefined)
            commits.noteDurable(message, committed, this.#options.writesPerPartMax);
          this.replyToFlush(message, failure);
        };
        const notice = { caches: session.participants, committed, final: false, attempt };
        if (failure === undefined) this.notifyCaches(invocation, notice, end);
        else end();
      },
    );
  }

  /**
   * Handles `cloud.commit()` by committing the session if `seen` is current, with the provisional `answer` if
   * the request has an idempotency key. On success, the caches are notified before `then` runs.
   */
  commitSoFar(
    invocation: Invocation,
    { session, attempt }: MessageOf<'scheduler.flush'>,
    {
      answer,
      seen,
    }: { readonly answer: InvocationAnswer | undefined; readonly seen: Dependencies | undefined },
    then: (result: Pick<MessageOf<'storage.write-result'>, 'failure' | 'earlier'>) => void,
  ): void {
    if ((answer ?? seen) === undefined && !hasChanges(session)) {
      then({});
      return;
    }
    const committed = writesToCommit(session);
    this.#send(this.#finalCommit({ invocation, session }, committed, seen, answer), (result) => {
      const notice = { caches: session.participants, committed, final: false, attempt };
      if ((result.failure ?? result.earlier) !== undefined) then(result);
      else this.notifyCaches(invocation, notice, () => then(result));
    });
  }

  replyToFlush(message: MessageOf<'scheduler.flush'>, failure: Failure | undefined): void {
    this.#options.ports.transport.send(message.from, {
      type: 'executor.flushed',
      invocation: message.invocation,
      attempt: message.attempt,
      node: message.node,
      flush: message.flush,
      failure,
    });
  }

  #advance(ready: readonly Waiting[]): void {
    for (const waiting of ready) {
      // The invocation may have restarted meanwhile.
      if ('run' in waiting && !this.#options.isAlive(waiting.attempt)) continue;
      const missing = dependenciesOf(waiting).filter((id) => !this.#committed.has(id));
      const key = onlyKeyOf(waiting);
      const awaited = missing.find((id) => key === undefined || this.#sent.get(id)?.key !== key);
      if (missing.some((id) => !this.#options.isAlive(id)))
        this.#options.onLost(waiting.invocation);
      else if (awaited !== undefined) this.#wait(awaited, waiting);
      else if ('run' in waiting) waiting.run();
      else this.#commit(waiting, { key, follows: missing });
    }
  }

  #wait(awaited: AttemptId, waiting: Waiting): void {
    const others = this.#waiting.get(awaited);
    if (others === undefined) this.#waiting.set(awaited, [waiting]);
    else others.push(waiting);
  }

  #waitingFor(attempt: AttemptId): readonly Waiting[] {
    const waiting = this.#waiting.get(attempt) ?? [];
    this.#waiting.delete(attempt);
    return waiting;
  }

  #commit(complete: Complete, pipelining: Pipelining): void {
    const { invocation, session } = complete;
    if (!needsCommit(complete)) {
      this.whenValid(invocation, versionsToValidate(session), () =>
        this.#options.onCommitted(invocation, session, session.writes),
      );
      return;
    }
    const { pieces, writesPerPartMax = WRITES_PER_TURN_MAX } = this.#options;
    if (session.writes.size <= writesPerPartMax) {
      this.#commitWrites(complete, writesToCommit(session), pipelining);
      return;
    }
    pieces.run(writesToCommitSteps(session, writesPerPartMax), (writes) =>
      this.#commitWrites(complete, writes, pipelining),
    );
  }

  #commitWrites(complete: Complete, writes: WritesByKey, pipelining: Pipelining): void {
    const { invocation, session } = complete;
    if (invocation.request.identity === undefined) this.#sendCommit(complete, writes, pipelining);
    else {
      this.#options.makeAnswer(invocation, session, (answer) =>
        this.#sendCommit(complete, writes, pipelining, answer),
      );
    }
  }

  #sendCommit(
    { invocation, session }: Complete,
    writes: WritesByKey,
    { key, follows }: Pipelining,
    answer?: InvocationAnswer,
    isValidated = false,
  ): void {
    const seen = isValidated ? undefined : versionsToValidate(session);
    const commit = this.#finalCommit({ invocation, session }, writes, seen, answer);
    // Only a single write at a causal level can be read early by other attempts.
    const id = isCausal(session.level) && writes.size === 1 ? attemptIdOf(session) : undefined;
    const sent: Sent = {
      invocation,
      commit: commitIdOf(commit),
      key: commit.replicas === undefined ? key : undefined,
      follows,
      request: commit.request,
    };
    if (id !== undefined) this.#sent.set(id, sent);
    this.#send(
      commit,
      ({ failure, earlier }) => {
        if (id !== undefined) this.#sent.delete(id);
        if (earlier !== undefined) this.#options.onEarlier(invocation, session, earlier);
        else if (failure !== undefined && seen !== undefined && !hasChanges(session))
          this.#onReadsRefused(invocation, failure, seen, () =>
            this.#sendCommit({ invocation, session }, writes, { key, follows }, answer, true),
          );
        else if (failure !== undefined) this.#onFailure(invocation, failure, seen);
        else {
          if (id !== undefined) this.#committed.add(id);
          const next = id === undefined ? NO_WAITERS : this.#waitingFor(id);
          this.#options.onCommitted(invocation, session, writes, answer);
          this.#advance(next);
        }
      },
      follows,
    );
    // The reply may have arrived synchronously.
    if (id === undefined || this.#sent.get(id) !== sent) return;
    // Waiters that write the same key need not wait for the reply.
    this.#advance(this.#waitingFor(id));
  }

  #finalCommit(
    { invocation, session }: Complete,
    writes: WritesByKey,
    seen: Dependencies | undefined,
    answer: InvocationAnswer | undefined,
  ): MessageOf<'storage.commit'> {
    const starts = startNotesOf(invocation, session, this.#options.ports.clock);
    const next = this.#nextCommit(invocation, writes, answer);
    const plain = starts === undefined ? next : { ...next, starts };
    const conditions = conditionsOf({ invocation, session });
    // A lone merge that has read nothing fits anywhere in the serial order, so a replica may take it. A key
    // that is locked has no replicas.
    const isForReplica =
      seen?.size === 0 && isLoneMerge(session) && this.#options.routes.of(writes) !== undefined;
    if (seen !== undefined && !isForReplica) {
      const commit = withValidation({ ...plain, conditions }, session, seen, {
        validatedBy: lockHolderOf(invocation),
        ...(!mayRestart(invocation.externalEffects) && { isFinal: true }),
        ...(keepsLocks(invocation.externalEffects) && { keepsLocks: true }),
      });
      const needsRecord = answer === undefined && this.#options.hasTakeOvers;
      return needsRecord ? { ...commit, idempotentResult: ownRecordOf(commit, session) } : commit;
    }
    // Only a key's owner can evaluate a write condition and keep dependent commits in order.
    const needsOwners = (conditions ?? session.commitsAfter ?? starts) !== undefined;
    return needsOwners ? { ...plain, conditions } : this.#withReplicas(plain, writes);
  }

  /** @param answer becomes durable with the writes, if the request has an idempotency key */
  #nextCommit(
    invocation: Invocation,
    writes: WritesByKey,
    answer?: InvocationAnswer,
  ): MessageOf<'storage.commit'> {
    const { identity, trace, depth, watch, isAccepted } = invocation.request;
    const { artifactBytes } = invocation.plan;
    return {
      type: 'storage.commit',
      request: this.#options.requests.nextNumber(),
      from: SCHEDULER,
      invocation: invocation.id,
      attempt: invocation.attempt.number,
      ordinal: this.#options.ordinalBase + invocation.attempt.commits.nextOrdinal(),
      writes: [...writes],
      idempotentResult: answer &&
        identity && { identity, answer, ...(isAccepted === true && { isAwaited: true }) },
      trace,
      ...(depth !== undefined && { depth }),
      ...(watch !== undefined && { watch }),
      ...(artifactBytes > 0 && { artifactBytes }),
    };
  }

  #withReplicas(
    commit: MessageOf<'storage.commit'>,
    writes: WritesByKey,
  ): MessageOf<'storage.commit'> {
    const { routes, writesPerPartMax } = this.#options;
    const replicas = routes.of(writes);
    return replicas === undefined || needsParts(writes, writesPerPartMax)
      ? commit
      : { ...commit, replicas };
  }

  /**
   * Sends the commit, and retries until storage replies. Each try lists the commits in `follows` that are
   * still unanswered.
   */
  #send(
    commit: MessageOf<'storage.commit'>,
    then: (result: MessageOf<'storage.write-result'>) => void,
    follows = NO_ATTEMPTS,
  ): void {
    const { ports, requests, ring, routes } = this.#options;
    const { idempotentResult, replicas } = commit;
    const recordKey = idempotentResult?.identity.key;
    const isOwnRecord = recordKey !== undefined && isKeyOfOwnRecord(recordKey);
    const start = commit.starts?.[0];
    // A request's idempotency record is looked up at the owner of the record's key, so that node must
    // coordinate the commit.
    const key = must(
      (isOwnRecord ? undefined : recordKey) ??
        commit.writes[0]?.[0] ??
        (start && qualify(start.space, start.id)),
      'there is something to commit',
    );
    const replica = idempotentResult === undefined ? replicas?.get(key) : undefined;
    const to = storageAddress(replica ?? ring.ownerOf('user', key));
    let mayHaveMoved = false;
    const transmit = (tries: number): void => {
      mayHaveMoved = tries > 1 && this.#options.ordinalBase > 0;
      ports.transport.send(
        to,
        follows.length === 0 ? commit : { ...commit, follows: this.#unanswered(follows) },
      );
    };
    const onReply = (reply: StorageReply): void => {
      if (reply.type !== 'storage.write-result') return;
      const { failure } = reply;
      if (isOwnRecord && failure === undefined)
        ports.transport.send(to, { type: 'storage.discard-answer', key: recordKey });
      // Forget the outdated routes. The owner announces the key's replicas again if it still has any.
      if (reply.isElsewhere === true)
        for (const named of replicas?.keys() ?? []) routes.set(named, []);
      then(
        mayHaveMoved && failure ? { ...reply, failure: failureOfRepeatedWrite(failure) } : reply,
      );
    };
    requests.start(commit.request, transmit, onReply, { to, retryMs: REQUEST_RETRY_MS });
  }

  #unanswered(attempts: readonly AttemptId[]): string[] {
    return attempts.flatMap((id) => this.#sent.get(id)?.commit ?? []);
  }
}

/**
 * Whether the attempt has anything to commit. At the causal levels, even flushed writes must be committed
 * again, because they gain dependencies and because attempts that read them early wait for this commit.
 */
function needsCommit({ invocation, session }: Complete): boolean {
  const { level, writes, starts } = session;
  if (invocation.request.savesCheckpoint === true && isReadOnlySegment(invocation, session))
    return false;
  if (starts?.keys().some((id) => !invocation.attempt.commits.isStarted(id)) === true) return true;
  if (invocation.request.identity !== undefined)
    return writes.size > 0 || !isUnrecorded(invocation, false);
  return writes.size > 0 && (isCausal(level) || !invocation.attempt.commits.areDurable(writes));
}

/** {@link writesToCommit} for a large session; yields after each part. */
function* writesToCommitSteps(
  session: Session,
  perTurn: number,
): Generator<undefined, WritesByKey> {
  const all = new Map<Key, Capsule>();
  for (const part of partsOfWrites(session.writes, perTurn)) {
    const writes = writesToCommit({ ...session, writes: new Map(part) });
    for (const [key, capsule] of writes) all.set(key, capsule);
    yield;
  }
  return all;
}

/**
 * Returns the write conditions for deletes of merged values. A session that reads a merged value and then
 * deletes it must have seen every merge that it deletes. Blind deletes are exempt, since a restart would
 * change nothing. Attempts that have flushed are exempt too.
 */
function conditionsOf({ invocation, session }: Complete): Map<Key, WriteCondition> | undefined {
  const { number, commits } = invocation.attempt;
  const attempts = number - (invocation.request.earlier?.attempts ?? 0);
  if (attempts > CONDITIONAL_ATTEMPTS_MAX || commits.hasFlushed) return undefined;
  let conditions: Map<Key, WriteCondition> | undefined;
  for (const [key, capsule] of session.writes) {
    if (capsule.kind === 'register' || capsule.epoch === 0 || !hasSeen(session, key)) continue;
    (conditions ??= new Map()).set(key, { ifAllSeen: true });
  }
  return conditions;
}

function isLoneMerge({ writes, starts, commitsAfter }: Session): boolean {
  const [only] = writes.values();
  return writes.size === 1 && only?.kind !== 'register' && (starts ?? commitsAfter) === undefined;
}

const attemptOf = ({ id, attempt }: Invocation): AttemptId =>
  attemptIdOf({ invocation: id, attempt: attempt.number });

const NO_ATTEMPTS: readonly AttemptId[] = [];
const NO_WAITERS: readonly Waiting[] = [];

const dependenciesOf = (waiting: Waiting): readonly AttemptId[] =>
  ('run' in waiting ? waiting.commitsAfter : waiting.session.commitsAfter) ?? NO_ATTEMPTS;

/** The commit's key, if it writes exactly one key, is not validated, and has no idempotency record. */
const onlyKeyOf = (waiting: Waiting): Key | undefined => {
  if ('run' in waiting || waiting.invocation.request.identity !== undefined) return undefined;
  if (isValidating(waiting.session)) return undefined;
  const { writes } = waiting.session;
  const [key] = writes.keys();
  return writes.size === 1 ? key : undefined;
};

/** Sends durable writes to caches. With `final`, the attempt is over. */
const sendFinish = (
  invocation: Invocation,
  finish: {
    readonly caches: readonly CacheId[];
    readonly committed: Iterable<readonly [Key, Capsule]>;
    readonly final: boolean;
    /** Defaults to the current attempt. */
    readonly attempt?: number | undefined;
    /** The attempt may have committed writes that are not in `committed`. */
    readonly isUncertain?: boolean | undefined;
  },
  ports: Ports,
): void => {
  const committed = [...finish.committed].map(([key, capsule]): [Key, Capsule] => [key, capsule]);
  for (const cache of finish.caches) {
    ports.transport.send(cacheAddress(cache), {
      type: 'cache.finish',
      invocation: invocation.id,
      attempt: finish.attempt ?? invocation.attempt.number,
      final: finish.final,
      isUncertain: finish.isUncertain ?? false,
      committed,
      trace: invocation.request.trace,
    });
  }
};
