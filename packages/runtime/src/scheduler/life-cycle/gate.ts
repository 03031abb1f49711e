/**
 * Controls every effect of a run that a restart cannot undo: an unsafe request, a stream chunk, an early
 * response and `cloud.commit()` (docs/internals/runs.md#what-leaves-a-run).
 *
 * The scheduler resolves a conflict or a lost worker by discarding the attempt and running it again. That
 * is invisible only as long as nothing has left the attempt:
 *
 *   1. Runs A and B both read that one seat is left, and both update the count to zero.
 *   2. Both send a confirmation to a mail service.
 *   3. A commits. B fails validation, restarts and finds no seat, but its confirmation has been sent.
 *
 * So before an effect leaves, the gate locks and validates the keys that the session must validate
 * (attempt-gate.ts). In step 2, B restarts before it has sent anything. A run may still restart after a
 * request, because the gateway records the response and gives it to the next attempt. A chunk, an early
 * response or a commit cannot be replayed in that way.
 *
 * Invariant: no attempt begins once `mayRestart` is false, which is from the run's first chunk, early
 * response or `cloud.commit()`. Such a run waits for locks instead of risking a conflict, and fails if its
 * attempt is lost anyway. While a `cloud.commit()` is at storage, any restart waits for its result.
 *
 * The gate also forwards the run's safe requests to the gateway, and tells the gateway when the run ends.
 *
 * Tests: outbound.test.ts covers each kind of effect. In the simulator, check-exits.ts compares what has
 * left each run with what it committed.
 */
import {
  type Dependencies,
  type Failure,
  hasChanges,
  type InvocationId,
  type Key,
  levelTraits,
  NO_DEPENDENCIES,
  type Session,
  versionsToValidate,
} from '@stormglass/core';
import { LOCK_WARNING_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { type Conflict, isConflict } from '../../protocol/values/conflict.ts';
import { attemptTagOf } from '../../protocol/values/keyed-requests.ts';
import { isSafeRequest, tracedPartsOf } from '../../protocol/values/outbound.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { checkStartLimits } from '../commit/start-notes.ts';
import { isInProgress, scheduleOf } from '../state/attempt.ts';
import {
  type ExternalEffect,
  keepsLocks,
  mayRestart,
  waitsForLocks,
} from '../state/external-effects.ts';
import { type Invocation, isSentAgain, judgeTermsOf, mayHaveSent } from '../state/invocation.ts';
import type { Answers } from './answers.ts';
import { AttemptGate, type AttemptGateOptions, nodesBefore } from './attempt-gate.ts';
import { markedAnswer } from './request-marks.ts';
import { heldLockWarning, sequenceWarning, shieldWarning } from './run-warnings.ts';
import { type Verdict, verdictOfUpdates } from './verdict.ts';
import type { LockAdvice } from '../commit/lock-advice.ts';

type Outbound = MessageOf<'scheduler.outbound'>;
type Flush = MessageOf<'scheduler.flush'>;

interface GateOptions extends Omit<AttemptGateOptions, 'timers'> {
  readonly ports: Ports;
  readonly answers: Answers;
  readonly advice: LockAdvice;
  /** Called when the attempt has ended a read-only transaction, and released its locks. */
  readonly onReadsEnded: (invocation: Invocation) => void;
  /** Called when a version that the attempt keeps reading has been replaced. */
  readonly onPolled: (invocation: Invocation, conflict: Conflict) => void;
  readonly onExternalEffect: (invocation: Invocation, effect: ExternalEffect) => void;
  /** Called when the run has given up its locks or its place in their queues, and its attempt continues. */
  readonly onUnlocked: (invocation: Invocation) => void;
  /**
   * These three callbacks end the attempt when a `cloud.commit()` does not succeed, just as for a final
   * commit.
   */
  readonly onVerdict: (invocation: Invocation, verdict: Verdict, session: Session) => void;
  readonly onRefused: (invocation: Invocation, conflict: Conflict, seen: Dependencies) => void;
  readonly onEarlier: (invocation: Invocation, session: Session, earlier: InvocationAnswer) => void;
}

/**
 * Whether the message is a stream chunk or an unsafe request. An attempt must not be moved after an unsafe
 * request, even if the response was recorded. The next attempt might send a different timestamp, and the
 * recording would no longer match.
 */
export const isExternalEffect = ({ ask }: Outbound): boolean =>
  ask.type === 'chunk' || (ask.type === 'fetch' && !isSafeRequest(ask.fetch));

export class Gate {
  readonly #options: GateOptions;
  readonly #ofAttemptOptions: AttemptGateOptions;
  /** The gate of each run's current attempt, created on demand. */
  readonly #gates = new Map<InvocationId, AttemptGate>();
  /**
   * The runs whose `cloud.commit()` is in flight to storage, each with the callbacks that wait for its
   * outcome.
   */
  readonly #committing = new Map<InvocationId, (() => void)[]>();
  /** The warning timers for streaming runs that hold a lock. */
  readonly #lockWarnings = new Map<InvocationId, Cancel>();
  /** Ended runs whose answers wait for `scheduler.outbound-ended`. */
  readonly #ending = new Map<InvocationId, readonly [Invocation, InvocationAnswer]>();

  constructor(options: GateOptions) {
    this.#options = options;
    this.#ofAttemptOptions = { ...options, timers: options.ports.timers };
  }

  close(): void {
    for (const gate of this.#gates.values()) gate.close();
    for (const cancel of this.#lockWarnings.values()) cancel();
  }

  onOutbound(invocation: Invocation, message: Outbound): void {
    const { ask, basis } = message;
    if (ask.type === 'lock') this.#onLock(invocation, message, ask);
    else if (ask.type === 'end-reads') this.#endReads(invocation, message, ask.reads);
    else if (ask.type === 'reread') this.#onReread(invocation, message, ask.reads);
    else if (ask.type === 'waiting') this.#onWaiting(invocation);
    else if (ask.type === 'mismatch') this.#onMismatch(invocation, message);
    else this.#forward(invocation, message, basis !== undefined);
  }

  /** Allows a call's messages. At `serializable`, they wait for the locks of what they depend on. */
  onEffect(invocation: Invocation, message: MessageOf<'scheduler.effect'>): void {
    const { ports, onExternalEffect } = this.#options;
    const { from, request, basis } = message;
    const allow = (): void =>
      ports.transport.send(from, { type: 'executor.effect-allowed', request });
    if (basis === undefined || invocation.request.isDryRun === true) allow();
    else
      this.#gateOf(invocation).pass(message, () => {
        onExternalEffect(invocation, { kind: 'message' });
        allow();
      });
  }

  #onLock(
    invocation: Invocation,
    { from, request }: Outbound,
    { key, moreKeys = [], isShared }: Extract<Outbound['ask'], { type: 'lock' }>,
  ): void {
    const { ports, shared } = this.#options;
    const keys = [key, ...moreKeys];
    const reply = (versions: Dependencies): void => {
      const more = moreKeys.flatMap((one) => {
        const version = versions.get(one);
        return version === undefined ? [] : [[one, version] as const];
      });
      const found = {
        version: versions.get(key),
        ...(more.length > 0 && { moreVersions: new Map(more) }),
      };
      ports.transport.send(from, { type: 'executor.locked', request, ...found });
    };
    if (isShared === true) shared.add(invocation, keys);
    if (invocation.request.isDryRun === true) reply(NO_DEPENDENCIES);
    else this.#gateOf(invocation).lock(keys, reply);
  }

  /** Ends a read-only transaction, once the output that depends on its locks has left. */
  #endReads(invocation: Invocation, message: Outbound, reads: Dependencies): void {
    const { ports, commits, locks, shared, advice, onReadsEnded } = this.#options;
    const { attempt, request } = invocation;
    if (this.defersResult(invocation, () => this.#endReads(invocation, message, reads))) return;
    commits.whenCommitted(invocation, message, () =>
      commits.whenValid(invocation, request.isDryRun === true ? undefined : reads, () => {
        if (!isInProgress(attempt)) return;
        this.forget(invocation);
        locks.release(invocation.id);
        shared.forget(invocation);
        advice.factsOf(invocation).isPolling = false;
        onReadsEnded(invocation);
        ports.transport.send(message.from, { type: 'executor.locked', request: message.request });
      }),
    );
  }

  #onMismatch(invocation: Invocation, { from, request }: Outbound): void {
    const { ports, commits } = this.#options;
    commits.noteMismatch(invocation);
    ports.transport.send(from, { type: 'executor.noted', request });
  }

  #onReread(invocation: Invocation, message: Outbound, reads: Dependencies): void {
    const { commits, onPolled } = this.#options;
    const { attempt } = invocation;
    commits.whenCommitted(invocation, message, () =>
      commits.validate(reads, (failure) => {
        const isChanged =
          failure !== undefined && isConflict(failure) && failure.because === 'changed';
        if (isChanged && isInProgress(attempt) && !waitsForLocks(invocation.externalEffects))
          onPolled(invocation, failure);
      }),
    );
  }

  /**
   * Lets other runs make the change that this one waits for. A run that waits cannot lose a validation, so
   * one that has lost again only samples the key, and needs its locks to finish.
   */
  #onWaiting(invocation: Invocation): void {
    const { advice, locks } = this.#options;
    if (!locks.has(invocation.id)) return;
    if (keepsLocks(invocation.externalEffects)) advice.factsOf(invocation).isPolling = true;
    else if ((invocation.contention.lost?.count ?? 0) <= 1) this.onStalled(invocation);
  }

  #forward(invocation: Invocation, message: Outbound, hasBasis: boolean): void {
    const { ask } = message;
    this.#options.onExternalEffect(invocation, { kind: 'question' });
    if (ask.type === 'shield')
      this.#options.onExternalEffect(invocation, { kind: 'shield', path: message.node });
    // A dry run commits nothing, so it must not delay other runs.
    const needsGate = hasBasis && invocation.request.isDryRun !== true;
    const gate = needsGate ? this.#gateOf(invocation) : this.#gates.get(invocation.id);
    if (gate !== undefined && isExternalEffect(message))
      gate.pass(message, () => this.#send(invocation, message));
    else if (ask.type !== 'abort' || gate?.abort(message) !== true) this.#send(invocation, message);
  }

  onFlush(invocation: Invocation, message: Flush): void {
    const { commits, onExternalEffect } = this.#options;
    if (message.isCommit === true) this.#onCommit(invocation, message);
    else {
      commits.whenCommitted(invocation, message.session, () => {
        if (message.isForResponse === true) onExternalEffect(invocation, { kind: 'response' });
        commits.flush(invocation, message);
      });
    }
  }

  /**
   * Calls `then` when the session may be committed. A run that cannot restart first locks the validated keys
   * that it writes, so that another run's lock cannot make its commit fail.
   */
  lockForCommit(
    invocation: Invocation,
    { level, writes, validated }: Session,
    then: () => void,
  ): void {
    const isValidated = (key: Key): boolean =>
      levelTraits[level].validatesAll || validated?.has(key) === true;
    if (waitsForLocks(invocation.externalEffects))
      this.#gateOf(invocation).lock(writes.keys().filter(isValidated), then);
    else if (!this.defersResult(invocation, then)) then();
  }

  /**
   * Returns whether any output is still waiting to leave. If so, `then` runs after it has left, unless the
   * attempt ends first.
   */
  defersResult(invocation: Invocation, then: () => void): boolean {
    return (
      this.defersEnd(invocation, then) || this.#gates.get(invocation.id)?.defers(then) === true
    );
  }

  /**
   * Returns whether a `cloud.commit()` is in flight, so that it is not yet known whether the run may restart.
   * If so, `then` runs once the outcome is known.
   */
  defersEnd({ id }: Invocation, then: () => void): boolean {
    return this.#committing.get(id)?.push(then) !== undefined;
  }

  /**
   * Returns whether a shield defers the cancellation. The controller then cancels the run at its next
   * checkpoint.
   */
  defersCancellation(invocation: Invocation): boolean {
    const { ports, onExternalEffect } = this.#options;
    const { externalEffects, request } = invocation;
    if (externalEffects.shield === undefined) return false;
    if (request.trace && externalEffects.shield.isCancelled === undefined)
      ports.events.emit(shieldWarning(invocation, externalEffects.shield.path));
    onExternalEffect(invocation, { kind: 'cancellation' });
    return true;
  }

  /**
   * Releases the locks of an attempt that is making no progress. An attempt that has already had an external
   * effect keeps its locks, at most until its timeout.
   */
  onStalled(invocation: Invocation): void {
    if (
      !keepsLocks(invocation.externalEffects) &&
      this.#gates.get(invocation.id)?.isAsking !== true
    )
      this.unlock(invocation);
  }

  /** Releases the run's locks, provided that the run can still restart and take them again. */
  unlock(invocation: Invocation): void {
    const { id, externalEffects } = invocation;
    const { locks, onUnlocked } = this.#options;
    if (!locks.has(id) || !mayRestart(externalEffects) || this.#committing.has(id)) return;
    locks.release(id);
    onUnlocked(invocation);
    this.#gates.get(id)?.onUnlocked();
  }

  /** Call when the attempt has ended. */
  forget({ id }: Invocation): void {
    if (this.#gates.size === 0) return;
    this.#gates.get(id)?.close();
    this.#gates.delete(id);
    this.#lockWarnings.get(id)?.();
    this.#lockWarnings.delete(id);
  }

  /**
   * Sends the run's answer, after any warnings have been added to its log. That can take a round trip to the
   * gateway, which knows which requests the attempts shared.
   */
  answer(invocation: Invocation, answer: InvocationAnswer): void {
    const { ports, answers } = this.#options;
    const { id, request, attempt, externalEffects, contention } = invocation;
    const { failure } = answer;
    if (contention.sideBySideKey !== undefined && request.trace)
      ports.events.emit(sequenceWarning(invocation, contention.sideBySideKey));
    const wantsSent = mayBeRetried(invocation, failure) && mayHaveSent(invocation);
    const wantsRequests = needsRequests(invocation, answer) && mayHaveSent(invocation);
    const judged = endToJudge(invocation, answer);
    const isAsked = wantsSent || wantsRequests || judged !== undefined;
    if (isAsked) this.#ending.set(id, [invocation, answer]);
    if (isAsked || externalEffects.usesGateway) {
      ports.transport.send(request.from, {
        type: 'outbound-end',
        invocation: id,
        isCutShort: failure?.type === 'cancelled' || failure?.type === 'timeout',
        ...(isSentAgain(invocation, failure) && { isPaused: true }),
        ...(isAsked && { attempt: attempt.number, space: request.space }),
        ...(wantsSent && { wantsSent }),
        ...(wantsRequests && { wantsRequests }),
        ...(judged && { judged }),
      });
    }
    if (!isAsked) answers.send(invocation, answer);
  }

  onOutboundEnded(message: MessageOf<'scheduler.outbound-ended'>): void {
    const { ports, answers } = this.#options;
    const ending = this.#ending.get(message.invocation);
    if (ending === undefined) return;
    this.#ending.delete(message.invocation);
    const [invocation] = ending;
    const { answer, lines } = markedAnswer(...ending, message);
    for (const line of invocation.request.trace ? lines : []) ports.events.emit(line);
    answers.send(invocation, answer, message);
  }

  #gateOf(invocation: Invocation): AttemptGate {
    const gate =
      this.#gates.get(invocation.id) ?? new AttemptGate(this.#ofAttemptOptions, invocation);
    this.#gates.set(invocation.id, gate);
    return gate;
  }

  /**
   * Forwards the message to the gateway. Like a flush, it first waits until the writes that the attempt has
   * read are committed, so that it cannot reveal a write that is later lost.
   */
  #send(invocation: Invocation, message: Outbound): void {
    const { ports, commits, locks, advice, onExternalEffect } = this.#options;
    const { request, from, attempt, node, ask } = message;
    const { from: gateway, space, trace, hold } = invocation.request;
    commits.whenCommitted(invocation, message, () => {
      const isUnsafe = ask.type === 'fetch' && isExternalEffect(message);
      if (isUnsafe)
        onExternalEffect(invocation, {
          kind: 'request',
          path: node,
          attempt,
          writtenBy: message.basis?.writtenBy,
          clocks: ask.clocks,
        });
      if (isUnsafe && locks.has(invocation.id)) {
        const { id, plan } = invocation;
        const sent = `${ask.fetch.method} ${tracedPartsOf(ask.fetch).url}`;
        advice.factsOf(invocation).activity =
          `run ${id} of ${plan.label.replace('function:', '')}, after it sent ${sent}`;
      }
      if (ask.type === 'chunk') {
        onExternalEffect(invocation, { kind: 'response' });
        this.#watchLocks(invocation, node);
      }
      const judge = ask.type === 'fetch' ? judgeTermsOf(invocation) : undefined;
      ports.transport.send(gateway, {
        ...{
          type: 'outbound',
          request,
          from,
          space,
          invocation: invocation.id,
          attempt,
          node,
          trace,
          ask,
        },
        ...(hold && { hold }),
        ...(judge && { judge }),
        ...(isUnsafe &&
          needsIntents(invocation) && { before: nodesBefore(invocation.plan.dag, node) }),
      });
    });
  }

  #watchLocks(invocation: Invocation, node: string): void {
    const { ports, locks } = this.#options;
    const { id, request } = invocation;
    const key = locks.firstHeldBy(id);
    if (key === undefined || !request.trace || !this.#gates.has(id) || this.#lockWarnings.has(id))
      return;
    const warn = (): void => ports.events.emit(heldLockWarning(invocation, node, key));
    this.#lockWarnings.set(id, ports.timers.after(LOCK_WARNING_MS, warn));
  }

  #onCommit(invocation: Invocation, message: Flush): void {
    const { commits, onVerdict } = this.#options;
    const { session, flush } = message;
    const { attempt } = invocation;
    const status = invocation.attempt.commits.commitStatusOf(flush);
    if (status === 'done') commits.replyToFlush(message, undefined);
    if (status !== 'new') return;
    invocation.attempt.commits.beginCommit(flush);
    const tooMany = checkStartLimits(session);
    const verdict =
      verdictOfUpdates(invocation, session) ?? (tooMany && { type: 'fail', failure: tooMany });
    if (verdict !== undefined) onVerdict(invocation, verdict, session);
    else {
      const seen = versionsToValidate(session);
      const commit = (): void =>
        hasChanges(session)
          ? this.#commit(invocation, message, seen)
          : commits.whenValid(invocation, seen, () => {
              if (isInProgress(attempt)) this.#commit(invocation, message, undefined);
            });
      this.#keepReads(invocation, message, () =>
        this.lockForCommit(invocation, session, () =>
          commits.whenCommitted(invocation, session, commit),
        ),
      );
    }
  }

  /** Locks the keys that the session has only read and that the run may write after this commit. */
  #keepReads(invocation: Invocation, { session, keepsReads }: Flush, then: () => void): void {
    const { shared, onExternalEffect } = this.#options;
    const seen = keepsReads === true ? versionsToValidate(session) : undefined;
    const kept = new Map(
      seen?.entries().filter(([key]) => !session.writes.has(key) && !shared.has(invocation, key)),
    );
    if (kept.size === 0) then();
    else
      this.#gateOf(invocation).lockSeen(kept, () => {
        onExternalEffect(invocation, { kind: 'kept-reads' });
        then();
      });
  }

  #commit(invocation: Invocation, message: Flush, seen: Dependencies | undefined): void {
    const { ports, commits, answers, onExternalEffect, onEarlier, onRefused, onVerdict } =
      this.#options;
    const { id, request, externalEffects } = invocation;
    const { session } = message;
    const commit = {
      id: externalEffects.commit?.id ?? ports.random.next().toString(36),
      number: (externalEffects.commit?.number ?? 0) + 1,
    };
    const deferred: (() => void)[] = [];
    this.#committing.set(id, deferred);
    const answer = request.identity && answers.ofCommit(invocation, commit, session);
    commits.commitSoFar(invocation, message, { answer, seen }, ({ failure, earlier }) => {
      this.#committing.delete(id);
      if (earlier === undefined && failure === undefined) {
        invocation.attempt.commits.endCommit(message, session);
        onExternalEffect(invocation, { kind: 'commit', commit });
      } else if (earlier === undefined && failure?.type === 'unavailable') {
        invocation.attempt.commits.endUnconfirmedCommit(message);
        onExternalEffect(invocation, { kind: 'unconfirmed-commit', commit });
      }
      if (earlier !== undefined) onEarlier(invocation, session, earlier);
      else if (failure === undefined) this.#onCommitted(invocation, message);
      else if (seen !== undefined && isConflict(failure)) onRefused(invocation, failure, seen);
      else onVerdict(invocation, { type: 'fail', failure }, session);
      for (const then of deferred) then();
    });
  }

  #onCommitted(invocation: Invocation, message: Flush): void {
    const { ports, commits, locks } = this.#options;
    const { id, request } = invocation;
    const { attempt, node, session, line } = message;
    this.forget(invocation);
    if (message.keepsReads !== true || invocation.externalEffects.keepsReads !== true)
      locks.release(id);
    if (request.trace) {
      const counts = { writes: session.writes.size, starts: session.starts?.size ?? 0 };
      const { worker = '', executor } = scheduleOf(invocation.attempt).get(node) ?? {};
      const call = { space: request.space, invocation: id, attempt, node, worker, executor };
      ports.events.emit({
        kind: 'invocation.committed',
        ...call,
        ...counts,
        ...(line && { line }),
      });
    }
    commits.replyToFlush(message, undefined);
  }
}

/**
 * Builds what the repeat guard needs to check a try that has ended. A try is checked against the receipts in
 * its final answer. If that answer comes from another invocation, its commit accounts only for the requests
 * that both invocations made.
 */
function endToJudge(
  invocation: Invocation,
  { invocation: answered, attempts, tryNumber, checkpoint, failure, receipts }: InvocationAnswer,
): MessageOf<'outbound-end'>['judged'] {
  const { id, request, attempt } = invocation;
  const terms = judgeTermsOf(invocation);
  if (terms === undefined || isSentAgain(invocation, failure)) return undefined;
  return {
    terms,
    // The gateway's records name only the attempts of this invocation.
    attempt:
      answered === id
        ? attemptTagOf(tryNumber, attempts)
        : attemptTagOf(request.tryNumber, attempt.number),
    checkpoint,
    hasFailed: failure !== undefined,
    receipts,
    isDryRun: request.isDryRun === true,
  };
}

/**
 * Whether the run failed and can be retried. A retry takes what it needs from the last event of a DAG's run.
 */
const mayBeRetried = (invocation: Invocation, failure: Failure | undefined): boolean =>
  failure !== undefined &&
  invocation.request.trace &&
  'dag' in invocation.request.target &&
  !isSentAgain(invocation, failure);

/**
 * A run that cannot restart does not need request intents, unless its requests must be reported to its
 * failure handler.
 */
const needsIntents = ({ externalEffects, request }: Invocation): boolean =>
  mayRestart(externalEffects) || request.requestLog !== undefined;

const needsRequests = (
  invocation: Invocation,
  { failure, checkpoint }: InvocationAnswer,
): boolean =>
  invocation.request.requestLog !== undefined &&
  (failure ?? checkpoint) !== undefined &&
  !isSentAgain(invocation, failure);
