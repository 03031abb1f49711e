/**
 * Carries out the committed `cloud.resume` and `cloud.cancel` calls of one space
 * (docs/internals/commits.md#notes). A note is removed only once its effect is durable, or once its sender's
 * log has a warning that it had no effect.
 */
import { groupNodeOf } from '@stormglass/contract';
import {
  backOffMs,
  fail,
  type Failure,
  type InvocationId,
  type Result,
  type RunAddress,
  segmentOfId,
} from '@stormglass/core';
import { failureOfRefusal, isNoteId, type SignalNote } from '@stormglass/runtime';
import { isUnsettled } from '../directory/cancel-failed.ts';
import { NamedRuns, type NamedRunsDependencies, onlyRun } from '../directory/named-runs.ts';
import { unlessAborted, within } from '../ports/within.ts';
import { hasRunEnded } from '../protocol/run-record.ts';
import { shownName } from '../runs/run-names.ts';
import { isResume, KEPT_DAYS, valueTagOf } from '../runs/wait-ends.ts';
import { type LateResume, takesEachValue } from '../runs/waits.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { boundsOf } from '../service/space-bounds.ts';
import { SignalLines } from './signal-lines.ts';

export interface SignalsDependencies extends NamedRunsDependencies {
  /** Resolves when every committed note has been received, and each start of this DAG has its run. */
  readonly whenTaken: (dag: string | undefined) => Promise<void>;
}

/** The result of a signal. `missed` says why it had no effect. */
interface Outcome {
  readonly missed?: string;
}

/** `undefined` asks for another try. */
type Try = Outcome | 'unknown' | 'unordered' | undefined;

/**
 * For each run that a signal names, the run of its family that the signal cancelled. A later retry of that
 * run comes after the signal, and is not cancelled.
 */
type Cancelled = Map<InvocationId, InvocationId>;

type Resume = NonNullable<SignalNote['resume']>;

/** The reasons for which a resume puts its sender into *To do*. */
type MissedResumeReason =
  | 'several runs have this name'
  | 'no run with this name was in progress'
  | 'the run has no such wait'
  | 'the run had ended'
  | 'the wait does not take this value'
  | 'the run had left its loop'
  | 'no round was waiting for an answer'
  | 'the wait had timed out'
  | 'the run was being cancelled'
  | 'the run had passed the wait';

const NO_SUCH_RUN: Outcome = { missed: 'This space has no such run.' };

/** How long a reader of a run's log waits for the outcome of that run's resumes. */
const TRIED_MS_MAX = 1_000;
/** How long a request waits for the starts and signals that committed before it. */
const TAKEN_MS_MAX = 3_000;
const WAIT_NAME_LENGTH_MAX = 200;

const STARTS_UNKNOWN: Failure = {
  type: 'unavailable',
  detail:
    'Starts and resumes sent by functions are still being delivered. Try again, or resume the run by its id.',
};

const pauseMsAfter = (failures: number): number => backOffMs(failures, 10, 1_000);

const senderOf = ({ segment }: SignalNote): InvocationId => segmentOfId(segment).run;

export class Signals {
  readonly #deps: SignalsDependencies;
  readonly #named: NamedRuns;
  readonly #lines: SignalLines;
  readonly #tries = new Set<Promise<unknown>>();
  /** The resumes in progress, each with its sender. */
  readonly #resumes = new Map<Promise<unknown>, InvocationId>();

  constructor(deps: SignalsDependencies) {
    this.#deps = deps;
    this.#named = new NamedRuns(deps);
    this.#lines = new SignalLines(({ address }) => this.#whenTaken(address?.dag));
  }

  /**
   * Finds the single run at the address, for a resume request.
   * @param key the request's idempotency key
   */
  async runToResume(address: RunAddress, key: string | undefined): Promise<Result<InvocationId>> {
    const taken = this.#whenTaken(address.dag)
      .then(() => this.#lines.whenDelivered(address))
      .then(() => true);
    const { timers } = this.#deps.invocations.scope;
    const isTaken = await within(timers, TAKEN_MS_MAX, taken);
    // Even a run that is waiting may be the wrong one: an undelivered note may resume or replace it first.
    if (!isTaken || this.#hasStoppedAccepting) return fail(STARTS_UNKNOWN);
    return this.#named.runToResume(address, key);
  }

  /** Resolves when no signal is changing a run any more. Call after the scope has ended. */
  async whenStopped(): Promise<void> {
    await Promise.allSettled(this.#tries);
  }

  /** Resolves when the run's log has the warnings of its resumes that have arrived, or after a while. */
  async whenDeliveredFrom(sender: InvocationId): Promise<void> {
    const own = [...this.#resumes].flatMap(([done, from]) => (from === sender ? [done] : []));
    if (own.length > 0)
      await within(this.#deps.invocations.scope.timers, TRIED_MS_MAX, Promise.all(own));
  }

  /**
   * Resolves after the first try at the latest. Retries continue in the background, because the signal may be
   * waiting for a start that is delivered later.
   */
  async take(scope: Scope, note: SignalNote, onDone: () => void): Promise<void> {
    const { promise: tried, resolve: onTried } = Promise.withResolvers<void>();
    const isFirst = !this.#lines.isBusy(note);
    const done: Promise<unknown> = this.#lines
      .add(note, async (isInOrder) => {
        const outcome = await this.#deliver(scope, note, { isInOrder, onTried });
        if (outcome === 'unordered') return outcome;
        if (outcome === undefined || scope.signal.aborted) return undefined;
        if (outcome.missed !== undefined) this.#warn(note, outcome.missed);
        onDone();
        return undefined;
      })
      .catch(this.#deps.cluster.ports.onBug)
      .finally(() => {
        this.#resumes.delete(done);
        onTried();
      });
    if (note.resume !== undefined) this.#resumes.set(done, senderOf(note));
    if (isFirst) await tried;
  }

  /**
   * Whether the controller is handing over. It then no longer waits for earlier starts and signals, so a
   * signal could miss its run or overtake another. The note stays in storage for the next controller.
   */
  get #hasStoppedAccepting(): boolean {
    return this.#deps.invocations.scope.signal.aborted;
  }

  #whenTaken(dag: string | undefined): Promise<void> {
    const { invocations, whenTaken } = this.#deps;
    return unlessAborted(invocations.scope.signal, whenTaken(dag), () => undefined);
  }

  #deliver(
    scope: Scope,
    note: SignalNote,
    { isInOrder, onTried }: { readonly isInOrder: boolean; readonly onTried: () => void },
  ): Promise<Exclude<Try, 'unknown'>> {
    const { client, space } = this.#deps.cluster;
    let mayStillStart = isNoteId(note.run);
    const cancelled = new Map<InvocationId, InvocationId>();
    const attempt = async (): Promise<Exclude<Try, 'unknown'>> => {
      const tried = this.#try(note, cancelled, isInOrder);
      this.#tries.add(tried);
      const outcome = await tried.finally(() => this.#tries.delete(tried));
      onTried();
      if (outcome !== 'unknown') return outcome;
      if (!mayStillStart) return NO_SUCH_RUN;
      // A start leaves its outbox only once its run is accepted. So if it is not there, one more try is
      // conclusive.
      mayStillStart = await client.notes.hasStart(space, note.run);
      return undefined;
    };
    return repeat(scope, attempt, pauseMsAfter);
  }

  async #try(note: SignalNote, cancelled: Cancelled, isInOrder: boolean): Promise<Try> {
    const { run, address, resume } = note;
    if (this.#hasStoppedAccepting) return undefined;
    try {
      if (address === undefined)
        return await (resume
          ? this.#resume(note, run, resume, isInOrder)
          : this.#cancel(note, run, cancelled));
      if (!isInOrder) return 'unordered';
      return await (resume
        ? this.#resumeAt(note, address, resume)
        : this.#cancelAt(note, address, cancelled));
    } catch (error) {
      const { type, detail } = failureOfRefusal(error);
      return type === 'space-full' ? { missed: detail } : undefined;
    }
  }

  async #resumeAt(note: SignalNote, address: RunAddress, resume: Resume): Promise<Try> {
    const run = onlyRun(address, await this.#named.chosenBy(note, address));
    if (!run.ok && run.failure.type === 'ambiguous-name') {
      await this.#addConcern(note, resume.node, 'several runs have this name');
      return { missed: run.failure.detail };
    }
    const tried = run.ok
      ? await this.#resume(note, run.value, resume, true)
      : { missed: run.failure.detail };
    const outcome = tried === 'unknown' ? NO_SUCH_RUN : tried;
    // The chosen run may have ended meanwhile.
    const hasNoRun = !run.ok || !(await this.#deps.invocations.isUnfinished(run.value));
    if (typeof outcome !== 'object' || outcome.missed === undefined || !hasNoRun) return outcome;
    const earlier = await this.#named.resumedRunAt(address, resume.node);
    // Another value than the earlier run's may be meant for the next run with this name.
    if (earlier === undefined || (await this.#differs(earlier, resume)))
      await this.#addConcern(note, resume.node, 'no run with this name was in progress');
    return outcome;
  }

  /** Whether the run was resumed at this wait with another value. */
  async #differs(id: InvocationId, { node, value }: Resume): Promise<boolean> {
    const ends = await this.#deps.invocations.accepted.store.ends.find(id, node, KEPT_DAYS);
    const { valueTag } = ends.at(-1) ?? {};
    return valueTag !== undefined && valueTag !== valueTagOf(value);
  }

  /** The outcome of a resume that is treated as a duplicate. The warning says so if the value differs. */
  async #asDuplicate(id: InvocationId, resume: Resume, missed: string): Promise<Outcome> {
    if (!(await this.#differs(id, resume))) return { missed };
    return {
      missed: `${missed} It was dropped as a duplicate, although its value differs from the one that resumed the run ${id}.`,
    };
  }

  async #cancelAt(note: SignalNote, address: RunAddress, cancelled: Cancelled): Promise<Try> {
    const chosen = await this.#named.chosenBy(note, address);
    const none = onlyRun(address, chosen);
    if (chosen.length === 0 && !none.ok) return { missed: none.failure.detail };
    const tries = await Promise.all(chosen.map((id) => this.#cancel(note, id, cancelled)));
    if (tries.includes(undefined)) return undefined;
    const outcomes = tries.map((result) => (typeof result === 'object' ? result : NO_SUCH_RUN));
    return outcomes.find(({ missed }) => missed === undefined) ?? outcomes[0];
  }

  async #resume(
    note: SignalNote,
    id: InvocationId,
    { node, value }: Resume,
    isInOrder: boolean,
  ): Promise<Try> {
    const { invocations, runs } = this.#deps;
    // The end of the wait is saved with this key, so a note that is delivered twice resumes once.
    const identity = { key: `signal\n${note.id}`, digests: new Map() };
    const resume = { value, by: 'request', caller: senderOf(note) } as const;
    const send = () =>
      invocations.waits.resume(id, node, resume, identity, { isInOrder, sentAtMs: note.sentAtMs });
    let resumed = await send();
    const run = resumed === undefined ? await runs.find(id) : undefined;
    // Try again, because the run may have been accepted between the two lookups.
    if (run !== undefined) resumed = await send();
    if (resumed?.ok === true) return resumed.value === 'unordered' ? 'unordered' : {};
    if (resumed !== undefined) {
      const why = await this.#whyNoWait(id, node, resumed.failure);
      if (why === undefined) return this.#asDuplicate(id, { node, value }, resumed.failure.detail);
      await this.#addConcern(note, node, why);
      return { missed: resumed.failure.detail };
    }
    if (run === undefined) return 'unknown';
    const [newest] = await invocations.accepted.store.retries.familyFrom(id);
    const last = newest === run.id ? run : await runs.find(newest);
    const missed = hasRunEnded(run)
      ? `The run has ended: ${run.status}.`
      : 'The run has no open wait.';
    if (last !== undefined && !hasRunEnded(last))
      await this.#addConcern(note, node, 'the run has no such wait');
    // A wait at this path takes every value, so this value is not a duplicate.
    else if (takesEachValue((await runs.dagsOf(id)) ?? [], node))
      await this.#addConcern(note, node, 'the run had ended');
    else if (await this.#hasTimedOut(last?.id ?? id, node))
      await this.#addConcern(note, node, 'the wait had timed out');
    else return this.#asDuplicate(id, { node, value }, missed);
    return { missed };
  }

  /** Whether the ended run has given up this wait, so that a value for it is no duplicate. */
  async #hasTimedOut(id: InvocationId, node: string): Promise<boolean> {
    const { invocations, runs } = this.#deps;
    const ends = await invocations.accepted.store.ends.find(id, node, KEPT_DAYS);
    if (ends.length > 0) return ends.at(-1)?.by === 'timeout';
    const outcome = (await runs.findPast(id))?.outcomes.get(node);
    return outcome?.status === 'returned'
      ? outcome.isTimedOut === true
      : outcome?.status === 'failed' && outcome.failure.type === 'timeout';
  }

  /** Explains why an unfinished run refused a resume. Returns `undefined` for a duplicate delivery. */
  async #whyNoWait(
    id: InvocationId,
    node: string,
    { type, endedBy, early }: LateResume,
  ): Promise<MissedResumeReason | undefined> {
    if (type === 'unknown-node') return 'the run has no such wait';
    if (type !== 'already-resumed') return 'the wait does not take this value';
    if (early === 'keep') return 'the run had left its loop';
    if (early === 'refuse') {
      const ends = await this.#deps.invocations.accepted.store.ends.find(id, node, KEPT_DAYS);
      return isResume(ends.at(-1)) ? undefined : 'no round was waiting for an answer';
    }
    if (endedBy === 'request' || endedBy === 'link') return undefined;
    // Also check the outcomes, because the record of a wait's end is kept for only a few days.
    const outcome = (await this.#deps.invocations.waits.outcomesOf(id)).get(node);
    const hasReturned = outcome?.status === 'returned';
    if (endedBy === 'timeout' || (hasReturned && outcome.isTimedOut === true))
      return 'the wait had timed out';
    if (hasReturned) return undefined;
    return endedBy === 'cancellation'
      ? 'the run was being cancelled'
      : 'the run had passed the wait';
  }

  /**
   * Adds a `missed-resume` concern. Its text omits the value, and any refusal message that might quote it.
   */
  #addConcern(note: SignalNote, wait: string, why: MissedResumeReason): Promise<void> {
    const { concerns } = this.#deps.invocations.accepted;
    const sender = senderOf(note);
    const path = concerns.masked(sender, wait).slice(0, WAIT_NAME_LENGTH_MAX).toWellFormed();
    const textOf = (run: string, at: string): string =>
      `cloud.resume(${run}, ${JSON.stringify(at)}) had no effect: ${why}.`;
    return concerns.add(sender, [
      {
        type: 'missed-resume',
        node: note.call.node,
        message: textOf(this.#shownTarget(note), path),
        cause: textOf('…', groupNodeOf(path)),
      },
    ]);
  }

  /**
   * The signal's target for display. A run name comes from the sender's arguments, so it is masked like them.
   */
  #shownTarget(note: SignalNote): string {
    const { masking } = this.#deps;
    const [sender, { address }] = [senderOf(note), note];
    if (address === undefined) return JSON.stringify(note.run);
    return JSON.stringify({ ...address, name: shownName(masking, sender, address.name) ?? '…' });
  }

  /**
   * Cancels a run. The note stays until the run has ended, because only a run with a wait saves its
   * cancellation.
   */
  async #cancel(note: SignalNote, named: InvocationId, cancelled: Cancelled): Promise<Try> {
    const { invocations, runs } = this.#deps;
    const id =
      cancelled.get(named) ?? (await invocations.accepted.store.retries.familyFrom(named))[0];
    const run = await runs.find(id);
    // Without a history, a cancelled run may be forgotten immediately.
    if (run === undefined) return cancelled.has(named) ? {} : 'unknown';
    if (run.status === 'cancelled' && (run.retriedBy === undefined || id === cancelled.get(named)))
      return {};
    if (run.retriedBy !== undefined) {
      cancelled.delete(named);
      return undefined;
    }
    if (note.takesFailed === true && isUnsettled(run)) {
      const refusal = await runs.cancelFailed(id, senderOf(note));
      if (refusal?.type === 'result-not-kept') return { missed: refusal.detail };
      // After any other refusal, check the run again, because a retry may have started first.
      return refusal === undefined ? {} : undefined;
    }
    const subject = id === named ? 'The run' : `Its retry ${id}`;
    if (hasRunEnded(run)) return { missed: `${subject} has ended: ${run.status}.` };
    await runs.cancel(id, senderOf(note));
    cancelled.set(named, id);
    return undefined;
  }

  #warn({ run, address, resume, segment, attempt, call }: SignalNote, reason: string): void {
    const { cluster } = this.#deps;
    const values = [address ?? run, ...(resume ? [resume.node] : [])].map((part) =>
      JSON.stringify(part),
    );
    cluster.emit({
      kind: 'log',
      space: boundsOf(cluster) && cluster.space,
      ...{ invocation: segment, attempt, ...call },
      level: 'warn',
      text: `cloud.${resume ? 'resume' : 'cancel'}(${values.join(', ')}) had no effect. ${reason}`,
    });
  }
}
