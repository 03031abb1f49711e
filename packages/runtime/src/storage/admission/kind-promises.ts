/**
 * Promises made to prepared commits that a key will accept a lattice of the offered kind when the merge
 * arrives. Existing keys need a promise too, because they could be deleted and recreated as another kind in
 * the meantime.
 */
import {
  type Capsule,
  type CapsuleKind,
  covers,
  type Failure,
  isDeleted,
  isMismatch,
  joinCapsules,
  type Key,
  mismatchFailure,
  versionOf,
} from '@stormglass/core';
import { RecentSet } from '../../messaging/recent-set.ts';
import type { KindOffer } from '../../protocol/to-storage.ts';
import type { PrepareRequest } from './storage-requests.ts';

/** Enough to remember a prepare for as long as a duplicate of it can be in transit. */
const ENDED_COMMITS_MAX = 10_000;

export class KindPromises {
  /**
   * Key → commit id → kind. The kinds differ only after a failed save: a commit that deletes the pending
   * value may have been promised another kind before the first commit's promise was restored.
   */
  readonly #promises = new Map<Key, Map<string, CapsuleKind>>();
  readonly #byCommit = new Map<
    string,
    { readonly keys: readonly Key[]; readonly messageId: string | undefined }
  >();
  /**
   * The prepare messages of finished commits. A late duplicate must not create a promise, because nothing
   * would release it.
   */
  readonly #released = new RecentSet(ENDED_COMMITS_MAX);

  /** Promises all offers, or promises none and returns the kind mismatch. */
  take(
    { commit, messageId, offers }: PrepareRequest,
    heldOf: (key: Key) => Capsule | undefined,
  ): Failure | undefined {
    const free: KindOffer[] = [];
    for (const offer of offers) {
      const { key, kind: offered } = offer;
      const here = heldOf(key);
      // Another commit's pending delete does not free the key, because it may be merged after this commit.
      const kinds = [this.#otherKindOf(key, offered), kindLeft(here, offer)];
      const held = kinds.find((kind) => kind !== undefined && kind !== offered);
      if (held === undefined) free.push(offer);
      else if (!isApplied(here, offer)) {
        // Record the message id anyway, so that after the coming release this node ignores a retry that is
        // still in transit.
        this.#promise(commit, [], messageId);
        return mismatchFailure(key, { held, offered });
      }
    }
    this.#promise(commit, free, messageId);
    return undefined;
  }

  /**
   * Restores the promises of an earlier incarnation. A write that is already merged is skipped, because its
   * key may have been promised to another kind since.
   */
  restore({ commit, offers }: PrepareRequest, heldOf: (key: Key) => Capsule | undefined): void {
    this.#promise(
      commit,
      offers.filter((offer) => !isApplied(heldOf(offer.key), offer)),
    );
  }

  #otherKindOf(key: Key, kind: CapsuleKind): CapsuleKind | undefined {
    return this.#promises
      .get(key)
      ?.values()
      .find((promised) => promised !== kind);
  }

  #promise(commit: string, offers: readonly KindOffer[], messageId?: string): void {
    for (const { key, kind } of offers) {
      const kinds = this.#promises.get(key) ?? new Map<string, CapsuleKind>();
      this.#promises.set(key, kinds.set(commit, kind));
    }
    const keys = offers.map(({ key }) => key);
    const before = this.#byCommit.get(commit);
    this.#byCommit.set(commit, {
      keys: before === undefined ? keys : [...new Set([...before.keys, ...keys])],
      messageId: messageId ?? before?.messageId,
    });
  }

  /** Whether the request is a duplicate of one whose commit is merged or aborted. */
  hasEnded({ messageId }: PrepareRequest): boolean {
    return messageId !== undefined && this.#released.has(messageId);
  }

  /** Fails if the key is promised to another kind. */
  check(key: Key, incoming: Capsule): Failure | undefined {
    const held = this.#otherKindOf(key, incoming.kind);
    const isFree = held === undefined || isDeleted(incoming);
    return isFree ? undefined : mismatchFailure(key, { held, offered: incoming.kind });
  }

  /** Ends the promises of a commit that is merged or aborted. */
  release(commit: string): void {
    const promised = this.#byCommit.get(commit);
    if (promised === undefined) return;
    this.#byCommit.delete(commit);
    if (promised.messageId !== undefined) this.#released.add(promised.messageId);
    for (const key of promised.keys) {
      const promise = this.#promises.get(key);
      promise?.delete(commit);
      if (promise?.size === 0) this.#promises.delete(key);
    }
  }
}

/** The key's kind after the offer's deletes are applied; `undefined` if the key then accepts any kind. */
function kindLeft(held: Capsule | undefined, { deleted }: KindOffer): CapsuleKind | undefined {
  if (held === undefined || isDeleted(held)) return undefined;
  const left = deleted === undefined ? held : joinCapsules(held, deleted);
  return !isMismatch(left) && isDeleted(left) ? undefined : held.kind;
}

/** Whether the offer is a retry of a write that was already merged. */
const isApplied = (held: Capsule | undefined, { version }: KindOffer): boolean =>
  held !== undefined && covers(versionOf(held), version);
