/**
 * Notifies the failure triggers of a run's concerns (docs/internals/runs.md#concerns). A concern is marked as
 * notified in the same write that saves its notice, so a crash neither loses nor duplicates a notice.
 */
import { backOffMs, type InvocationId } from '@stormglass/core';
import { ignoreRefusal } from '@stormglass/runtime';
import type { RunDirectory } from '../directory/run-directory.ts';
import type { Concern } from '../protocol/accepted-records.ts';
import { hasRunEnded, isTrial, type RunRecord } from '../protocol/run-record.ts';
import type { SavedNotice } from '../runs/failure-notices.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import { repeat, type Scope } from '../service/repeat.ts';

interface ConcernNoticesDependencies {
  readonly invocations: InvocationService;
  readonly runs: RunDirectory;
  readonly isFailureTrigger: (name: string) => boolean;
  readonly onBug: (error: unknown) => void;
}

/**
 * The delay before notifying. The run's next round often repeats the request immediately, which withdraws the
 * concern, and nobody should be alerted for that.
 */
const WITHDRAWAL_MS = 3_000;

const pauseMsAfter = (failures: number): number => backOffMs(failures, 100, 60_000);

const needsNotice = ({ isTold }: Concern): boolean => isTold !== true;

export class ConcernNotices {
  readonly #deps: ConcernNoticesDependencies;
  /** The runs whose end is awaited. */
  readonly #awaited = new Set<InvocationId>();
  readonly #timers = new Map<InvocationId, () => void>();

  constructor(deps: ConcernNoticesDependencies) {
    this.#deps = deps;
  }

  /** Call on the controller, when the failure triggers have started. It works in the background. */
  start(signal: AbortSignal): void {
    const { invocations, onBug } = this.#deps;
    const { concerns } = invocations.accepted;
    const scope = { timers: invocations.scope.timers, signal };
    concerns.onChanged((id) => this.#tellSoon(scope, id));
    const findUnnotified = async (): Promise<true> => {
      for (const id of Array.from(await concerns.records.ids()))
        if ((await concerns.records.get(id))?.some(needsNotice) === true) this.#tellSoon(scope, id);
      return true;
    };
    repeat(scope, () => findUnnotified().catch(ignoreRefusal), pauseMsAfter).catch(onBug);
  }

  /**
   * Notifies when the run ends. If it keeps running, notifies of a `repeated-request` after `WITHDRAWAL_MS`.
   */
  #tellSoon(scope: Scope, id: InvocationId): void {
    const { runs, onBug } = this.#deps;
    if (scope.signal.aborted) return;
    const tell = (hasEnded: boolean): void =>
      void repeat(scope, () => this.#tell(id, hasEnded).catch(ignoreRefusal), pauseMsAfter).catch(
        onBug,
      );
    const onDue = (): void => {
      this.#timers.delete(id);
      tell(false);
    };
    if (!this.#timers.has(id)) this.#timers.set(id, scope.timers.after(WITHDRAWAL_MS, onDue));
    if (this.#awaited.has(id)) return;
    this.#awaited.add(id);
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const stop = runs.onEnd(id, resolve);
    ended
      .then(() => {
        stop();
        this.#awaited.delete(id);
        this.#timers.get(id)?.();
        this.#timers.delete(id);
        return tell(true);
      })
      .catch(onBug);
  }

  /** Saves and delivers the notices that are due. Returns `undefined` to request a retry. */
  async #tell(id: InvocationId, awaitsEnd: boolean): Promise<true | undefined> {
    const { concerns, notices } = this.#deps.invocations.accepted;
    const run = await this.#deps.runs.find(id);
    // The run's record was lost with its machine, or has been forgotten.
    if (run === undefined) return true;
    if (awaitsEnd && !hasRunEnded(run)) return undefined;
    const noticeOf = await this.#noticesFor(run);
    const isDue = (concern: Concern): boolean =>
      needsNotice(concern) && (hasRunEnded(run) || concern.type === 'repeated-request');
    let dueNotices: readonly SavedNotice[] = [];
    const markNotified = (before: Concern[] = []) => {
      dueNotices = before.filter(isDue).flatMap((concern) => noticeOf(concern) ?? []);
      return before.some(isDue)
        ? before.map((one) => (isDue(one) ? { ...one, isTold: true } : one))
        : undefined;
    };
    await concerns.records.change([id], markNotified, () => dueNotices.map(({ entry }) => entry));
    for (const notice of dueNotices) notices.onSaved(notice);
    return true;
  }

  /**
   * Returns a function that makes the notice for a concern. A failure trigger's own run gets no notices, so
   * that it cannot start the trigger again. A missed resume gets a notice unless its run has failed.
   */
  async #noticesFor(run: RunRecord): Promise<(concern: Concern) => SavedNotice | undefined> {
    const { invocations, runs, isFailureTrigger } = this.#deps;
    const { firstRun, handles } = run.related ?? {};
    const [first, failed] = await Promise.all(
      [firstRun, handles].map(async (id) => (id === undefined ? undefined : runs.find(id))),
    );
    const isOfAlert = [run, first, failed].some(
      (one) => one?.trigger !== undefined && isFailureTrigger(one.trigger),
    );
    if (isTrial(run) || isOfAlert) return () => undefined;
    return (concern) =>
      run.status !== 'failed' || concern.type === 'repeated-request'
        ? invocations.accepted.notices.ofConcern(run, concern, failed?.program.id)
        : undefined;
  }
}
