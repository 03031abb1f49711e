/**
 * Carries out the committed `cloud.resume` and `cloud.cancel` of one space
 * (docs/internals/commits.md#notes). A note goes only when its effect is durable, or its sender's log has
 * the warning that it has none.
 */
import { groupNodeOf } from '@stormglass/contract';
import { backOffMs, type InvocationId, segmentOfId } from '@stormglass/core';
import { failureOfRefusal, isNoteId, type SignalNote } from '@stormglass/runtime';
import { isUnsettled } from '../directory/cancel-failed.ts';
import type { RunDirectory } from '../directory/run-directory.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import { within } from '../ports/within.ts';
import { hasRunEnded } from '../protocol/run-record.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import type { LateResume } from '../runs/waits.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { boundsOf } from '../service/space-bounds.ts';

export interface SignalsDependencies {
  readonly cluster: ControlCluster;
  readonly invocations: InvocationService;
  readonly runs: RunDirectory;
}

/** The end of a signal. `missed` says why it has had no effect. */
interface Outcome {
  readonly missed?: string;
}

/** `undefined` asks for another try. */
type Try = Outcome | 'unknown' | undefined;

/** The run that a signal has cancelled. A retry of that one comes after the signal, and goes on. */
interface Cancelled {
  run?: InvocationId | undefined;
}

const NO_SUCH_RUN: Outcome = { missed: 'This space has no such run.' };

/** A reader of a run's log waits so long for the outcome of that run's resumes. */
const TRIED_MS_MAX = 1_000;
const WAIT_NAME_LENGTH_MAX = 200;

const pauseMsAfter = (failures: number): number => backOffMs(failures, 10, 1_000);

const senderOf = ({ segment }: SignalNote): InvocationId => segmentOfId(segment).run;

export class Signals {
  readonly #deps: SignalsDependencies;
  /** By the id of a run, the last of the signals for it that are under way. They go one after another. */
  readonly #lines = new Map<InvocationId, Promise<unknown>>();
  readonly #tries = new Set<Promise<unknown>>();
  /** The resumes under way, each with its sender. */
  readonly #resumes = new Map<Promise<unknown>, InvocationId>();

  constructor(deps: SignalsDependencies) {
    this.#deps = deps;
  }

  /** Resolves when no run is changed any more. Call after the scope has ended. */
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
   * Resolves after the first try at the latest. The rest goes on beside the delivery of notes, since the
   * signal may wait for a start that comes later.
   */
  async take(scope: Scope, note: SignalNote, onDone: () => void): Promise<void> {
    const { promise: tried, resolve: onTried } = Promise.withResolvers<void>();
    const before = this.#lines.get(note.run);
    const done = Promise.resolve(before)
      .then(() => this.#deliver(scope, note, onTried))
      .then((outcome) => {
        if (outcome === undefined || scope.signal.aborted) return;
        if (outcome.missed !== undefined) this.#warn(note, outcome.missed);
        onDone();
      })
      .catch(this.#deps.cluster.ports.onBug)
      .finally(() => {
        if (this.#lines.get(note.run) === done) this.#lines.delete(note.run);
        this.#resumes.delete(done);
        onTried();
      });
    if (note.resume !== undefined) this.#resumes.set(done, senderOf(note));
    this.#lines.set(note.run, done);
    if (before === undefined) await tried;
  }

  #deliver(scope: Scope, note: SignalNote, onTried: () => void): Promise<Outcome | undefined> {
    const { client, space } = this.#deps.cluster;
    let mayStillStart = isNoteId(note.run);
    const cancelled: Cancelled = {};
    const attempt = async (): Promise<Outcome | undefined> => {
      const tried = this.#try(note, cancelled);
      this.#tries.add(tried);
      const outcome = await tried.finally(() => this.#tries.delete(tried));
      onTried();
      if (outcome !== 'unknown') return outcome;
      // Without a history, a cancelled run may be forgotten at once.
      if (cancelled.run !== undefined) return {};
      if (!mayStillStart) return NO_SUCH_RUN;
      // A start leaves its outbox only when its run is accepted, so one more try settles it.
      mayStillStart = await client.notes.hasStart(space, note.run);
      return undefined;
    };
    return repeat(scope, attempt, pauseMsAfter);
  }

  async #try(note: SignalNote, cancelled: Cancelled): Promise<Try> {
    try {
      return await (note.resume ? this.#resume(note, note.resume) : this.#cancel(note, cancelled));
    } catch (error) {
      const { type, detail } = failureOfRefusal(error);
      return type === 'space-full' ? { missed: detail } : undefined;
    }
  }

  async #resume(
    note: SignalNote,
    { node, value }: NonNullable<SignalNote['resume']>,
  ): Promise<Try> {
    const { invocations, runs } = this.#deps;
    // The end of the wait is saved with this key, so a note that comes twice resumes once.
    const identity = { key: `signal\n${note.id}`, digests: new Map() };
    const resume = { value, by: 'request', caller: senderOf(note) } as const;
    const send = () => invocations.waits.resume(note.run, node, resume, identity);
    let resumed = await send();
    const run = resumed === undefined ? await runs.find(note.run) : undefined;
    // It may have been accepted between the two questions.
    if (run !== undefined) resumed = await send();
    if (resumed?.ok === true) return {};
    if (resumed !== undefined) {
      const why = await this.#whyNoWait(note.run, node, resumed.failure);
      if (why !== undefined) await this.#addConcern(note, node, why);
      return { missed: resumed.failure.detail };
    }
    if (run === undefined) return 'unknown';
    const [newest] = await invocations.accepted.store.retries.familyFrom(note.run);
    const last = newest === run.id ? run : await runs.find(newest);
    if (last !== undefined && !hasRunEnded(last))
      await this.#addConcern(note, node, 'the run has no such wait');
    return {
      missed: hasRunEnded(run) ? `The run has ended: ${run.status}.` : 'The run has no open wait.',
    };
  }

  /** For the refusal by a run that has not ended. `undefined` for a second delivery. */
  async #whyNoWait(
    id: InvocationId,
    node: string,
    { type, endedBy }: LateResume,
  ): Promise<string | undefined> {
    if (type === 'unknown-node') return 'the run has no such wait';
    if (type !== 'already-resumed') return 'the wait does not take this value';
    if (endedBy === 'request' || endedBy === 'link') return undefined;
    // The end of a wait is on record only for some days.
    const outcome = (await this.#deps.invocations.waits.outcomesOf(id)).get(node);
    const hasReturned = outcome?.status === 'returned';
    if (endedBy === 'timeout' || (hasReturned && outcome.isTimedOut === true))
      return 'the wait had timed out';
    if (hasReturned) return undefined;
    return endedBy === 'cancellation'
      ? 'the run was being cancelled'
      : 'the run had passed the wait';
  }

  /** The text has neither the value nor a refusal that may quote it. */
  #addConcern(note: SignalNote, wait: string, why: string): Promise<void> {
    const { concerns } = this.#deps.invocations.accepted;
    const sender = senderOf(note);
    const path = concerns.masked(sender, wait).slice(0, WAIT_NAME_LENGTH_MAX).toWellFormed();
    const textOf = (run: string, at: string): string =>
      `cloud.resume(${run}, ${JSON.stringify(at)}) had no effect: ${why}.`;
    return concerns.add(sender, [
      {
        type: 'missed-resume',
        node: note.call.node,
        message: textOf(JSON.stringify(note.run), path),
        cause: textOf('…', groupNodeOf(path)),
      },
    ]);
  }

  /** Only a run with a wait saves its cancellation, so the note stays until the run has ended. */
  async #cancel(note: SignalNote, cancelled: Cancelled): Promise<Try> {
    const { invocations, runs } = this.#deps;
    const id = cancelled.run ?? (await invocations.accepted.store.retries.familyFrom(note.run))[0];
    const run = await runs.find(id);
    if (run === undefined) return 'unknown';
    if (run.status === 'cancelled' && (run.retriedBy === undefined || id === cancelled.run))
      return {};
    if (run.retriedBy !== undefined) {
      cancelled.run = undefined;
      return undefined;
    }
    if (note.takesFailed === true && isUnsettled(run)) {
      const refusal = await runs.cancelFailed(id, senderOf(note));
      if (refusal?.type === 'result-not-kept') return { missed: refusal.detail };
      // After any other refusal the run is looked at again: a retry may have come first.
      return refusal === undefined ? {} : undefined;
    }
    const subject = id === note.run ? 'The run' : `Its retry ${id}`;
    if (hasRunEnded(run)) return { missed: `${subject} has ended: ${run.status}.` };
    await runs.cancel(id, senderOf(note));
    cancelled.run = id;
    return undefined;
  }

  #warn({ run, resume, segment, attempt, call }: SignalNote, reason: string): void {
    const { cluster } = this.#deps;
    const values = [run, ...(resume ? [resume.node] : [])].map((one) => JSON.stringify(one));
    cluster.emit({
      kind: 'log',
      space: boundsOf(cluster) && cluster.space,
      ...{ invocation: segment, attempt, ...call },
      level: 'warn',
      text: `cloud.${resume ? 'resume' : 'cancel'}(${values.join(', ')}) had no effect. ${reason}`,
    });
  }
}
