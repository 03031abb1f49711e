/**
 * Decides how long storage must keep the answers that it records under the ids of accepted runs, and discards
 * them afterwards. The answer of a note's run is kept while the note may still be redelivered, because the
 * history may have forgotten the run by then.
 */
import type { InvocationId } from '@stormglass/core';
import { acceptedIdentity, isNoteId } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { type Run, segmentIdOfRun, segmentOf } from './run.ts';

export class OwnAnswers {
  readonly #cluster: ControlCluster;
  /** `unused`: the answer is kept only because of its note. `lasting`: it is kept until it expires. */
  readonly #ofNotes = new Map<InvocationId, 'used' | 'unused' | 'lasting'>();

  constructor(cluster: ControlCluster) {
    this.#cluster = cluster;
  }

  /** Call for every accepted run, including the runs of an earlier controller. */
  onAccepted(id: InvocationId): void {
    if (isNoteId(id) && this.#cluster.machines.isAlone) this.#ofNotes.set(id, 'used');
  }

  /** @param mayReturn another attempt of the run that flushed the note may create the note again */
  onNoteRemoved(id: InvocationId, mayReturn: boolean): void {
    const state = this.#ofNotes.get(id);
    this.#ofNotes.delete(id);
    if (!mayReturn && state === 'unused') this.discard(id);
    if (mayReturn && state !== undefined && state !== 'unused') this.#ofNotes.set(id, 'lasting');
  }

  /**
   * Whether the idempotency record of the run's next try would be needed only to recover its checkpoint.
   * Otherwise it also stops another try, another machine, or a duplicate request or note from taking effect
   * (docs/internals/runs.md#read-only-segments).
   */
  isOnlyForRecovery(run: Run): boolean {
    const { request, waiting } = run.saved;
    if (waiting === undefined || !this.#cluster.machines.isAlone) return false;
    const id = segmentIdOfRun(run);
    const { retry, isRepeated, isTakenOver } = segmentOf(run) ?? {};
    const isFirstTry = retry === undefined && isRepeated === false && isTakenOver !== true;
    return isFirstTry && request?.identity.key === acceptedIdentity(id).key && !isNoteId(id);
  }

  /** Call when no stored record refers to the segment any more. */
  discard(segment: InvocationId): void {
    const { machines, gateway } = this.#cluster;
    // Keep the answer in a cluster, where a second execution may be in progress on another machine.
    if (!machines.isAlone) return;
    const { key } = acceptedIdentity(segment);
    const state = this.#ofNotes.get(segment);
    if (state === undefined) return gateway.discardAnswer(key);
    if (state === 'lasting') this.#ofNotes.delete(segment);
    else this.#ofNotes.set(segment, 'unused');
    return gateway.releaseAnswer(key, segment);
  }
}
