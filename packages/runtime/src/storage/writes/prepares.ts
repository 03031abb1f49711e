/**
 * The prepare phase of a commit at a key's owner or replica, in which the node promises to accept the later
 * merge.
 */
import { type Capsule, covers, type Failure, partsOf, versionOf } from '@stormglass/core';
import type { KindOffer } from '../../protocol/to-storage.ts';
import type { KindPromises } from '../admission/kind-promises.ts';
import { ELSEWHERE, type PrepareRequest } from '../admission/storage-requests.ts';
import type { WriteAdmission } from '../admission/write-admission.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import type { NodeValues } from '../values/node-values.ts';
import { refuseWhenReadable } from './refuse-when-readable.ts';
import type { Validation } from './validation.ts';

interface PreparesParts {
  readonly values: NodeValues;
  readonly promises: KindPromises;
  readonly admission: WriteAdmission;
  readonly replication: Replication;
  readonly validation: Validation;
  readonly onReleased: (commit: string) => void;
}

export class Prepares {
  readonly #parts: PreparesParts;

  constructor(parts: PreparesParts) {
    this.#parts = parts;
  }

  prepare(request: PrepareRequest, done: (failure: Failure | undefined) => void): void {
    this.withOffered(request, () => this.promise(request, done));
  }

  /**
   * Runs `then` when the keys are in memory, and the replicas of any key that needs a recall have been
   * recalled.
   */
  withOffered(request: PrepareRequest, then: () => void): void {
    const { offers, route } = request;
    const storeKeys = route === 'replica' ? [] : offers.map(({ key }) => storeKeyOf('user', key));
    const retry = (): void => this.withOffered(request, then);
    this.#parts.values.durable.withLoaded(storeKeys, () => {
      if (route !== undefined || !this.#parts.replication.owned.delaysPrepare(request, retry))
        then();
    });
  }

  /** Reserves the kinds of the keys and disk space until the commit is merged or aborted. */
  promise(request: PrepareRequest, done: (failure: Failure | undefined) => void): void {
    const { owned, held } = this.#parts.replication;
    const isReplica = request.route === 'replica';
    if (
      isReplica ||
      (request.route !== undefined && owned.delaysPrepare(request, () => undefined))
    ) {
      // Promise no kind, but record the message id, so that a duplicate that arrives after the release is
      // ignored.
      this.#parts.promises.take({ ...request, offers: [] }, this.#parts.values.heldOf);
      done(isReplica ? held.promise(request) : ELSEWHERE);
      return;
    }
    if (request.isRestored === true) {
      this.restore(request);
      done(undefined);
      return;
    }
    const conflict = this.#conflictOf(request);
    if (conflict !== undefined) {
      this.#parts.promises.take({ ...request, offers: [] }, this.#parts.values.heldOf);
      done(conflict);
      return;
    }
    const failure =
      this.#parts.promises.take(request, this.#parts.values.heldOf) ??
      this.#parts.admission.promise(request);
    const { groupCommit } = this.#parts.values;
    const onSaved = (refused?: Failure): void => done(failure ?? refused);
    const unsaved = request.offers.filter((offer) => this.#countsOnPending(offer));
    if (unsaved.length === 0 && failure !== undefined)
      refuseWhenReadable(this.#parts.values, failure, () => done(failure));
    else if (unsaved.length === 0) done(undefined);
    else if (unsaved.every(({ condition }) => condition?.ifVersion !== undefined))
      groupCommit.afterUnsaved(onSaved);
    else groupCommit.save([], [], onSaved);
  }

  restore(request: PrepareRequest): void {
    this.#parts.promises.restore(request, this.#parts.values.heldOf);
    this.#parts.admission.promise({ ...request, isRestored: true });
  }

  release(commit: string): void {
    this.#parts.onReleased(commit);
    this.#parts.promises.release(commit);
    this.#parts.admission.release(commit);
    this.#parts.replication.held.release(commit);
  }

  #conflictOf({ commit, offers }: PrepareRequest): Failure | undefined {
    const { admission, validation } = this.#parts;
    // A duplicate prepare would conflict with its own prepared write, so skip those checks. Still check the
    // version, because a version that was read early may have been lost since.
    const isCopy = admission.hasPromised(commit);
    for (const { key, condition, capsule } of offers) {
      const conflict = isCopy
        ? condition?.ifVersion && validation.checkVersion(key, condition.ifVersion)
        : validation.checkWrite(key, condition, capsule);
      if (conflict !== undefined) return conflict;
    }
    return undefined;
  }

  /** Whether the reply to the offer may depend on a write that a crash could still undo. */
  #countsOnPending({ key, kind, condition }: KindOffer): boolean {
    const storeKey = storeKeyOf('user', key);
    const pending = this.#parts.values.groupCommit.pending(storeKey);
    if (pending === undefined) return false;
    const durable = versionOf(this.#parts.values.durable.get(storeKey));
    const isOfOtherKind = (part: Capsule): boolean =>
      part.kind !== kind && !covers(durable, versionOf(part));
    return condition !== undefined || partsOf(pending).some(isOfOtherKind);
  }
}
