/**
 * What this storage node has promised to commits over several nodes: that a key will take a lattice of
 * this kind when the merge comes. A key may be deleted and become something else meanwhile, so each of
 * them needs a promise, whatever it holds.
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
import { RecentSet } from '../messaging/recent-set.ts';
import type { KindOffer } from '../protocol/to-storage.ts';
import type { KindRequest } from './storage-requests.ts';

/** More than come while a message that was sent twice is on its way. */
const ENDED_COMMITS_MAX = 10_000;

interface KindPromise {
  readonly kind: CapsuleKind;
  readonly commits: Set<string>;
}

export class KindPromises {
  readonly #promises = new Map<Key, KindPromise>();
  readonly #given = new Map<string, { readonly keys: readonly Key[]; readonly asked?: string }>();
  /** Questions about commits that are over: nobody would release what is promised now. */
  readonly #over = new RecentSet(ENDED_COMMITS_MAX);

  /** Promises all of it, or nothing. */
  take(
    { commit, asked, offers }: KindRequest,
    heldOf: (key: Key) => Capsule | undefined,
  ): Failure | undefined {
    if (asked !== undefined && this.#over.has(asked)) return undefined;
    const free: KindOffer[] = [];
    for (const offer of offers) {
      const { key, kind: offered } = offer;
      const here = heldOf(key);
      // What another commit will delete is still there, and may come after this one.
      const kinds = [this.#promises.get(key)?.kind, kindLeft(here, offer)];
      const held = kinds.find((kind) => kind !== undefined && kind !== offered);
      if (held === undefined) free.push(offer);
      else if (!hasCome(here, offer)) return mismatchFailure(key, { held, offered });
    }
    for (const { key, kind } of free) {
      const known = this.#promises.get(key);
      if (known === undefined) this.#promises.set(key, { kind, commits: new Set([commit]) });
      else known.commits.add(commit);
    }
    this.#given.set(commit, { keys: free.map(({ key }) => key), ...(asked && { asked }) });
    return undefined;
  }

  has(commit: string): boolean {
    return this.#given.has(commit);
  }

  /** Why this must not be merged, if another kind was promised. */
  check(key: Key, incoming: Capsule): Failure | undefined {
    const held = this.#promises.get(key)?.kind;
    const isFree = held === undefined || held === incoming.kind || isDeleted(incoming);
    return isFree ? undefined : mismatchFailure(key, { held, offered: incoming.kind });
  }

  /** The commit has come, or was given up. */
  release(commit: string): void {
    const given = this.#given.get(commit);
    if (given === undefined) return;
    this.#given.delete(commit);
    if (given.asked !== undefined) this.#over.add(given.asked);
    for (const key of given.keys) {
      const promise = this.#promises.get(key);
      promise?.commits.delete(commit);
      if (promise?.commits.size === 0) this.#promises.delete(key);
    }
  }
}

/** What the key is when the commit has deleted there what it deletes; `undefined` when it is free. */
function kindLeft(held: Capsule | undefined, { deleted }: KindOffer): CapsuleKind | undefined {
  if (held === undefined || isDeleted(held)) return undefined;
  const left = deleted === undefined ? held : joinCapsules(held, deleted);
  return !isMismatch(left) && isDeleted(left) ? undefined : held.kind;
}

/** The commit was made before, and whoever asked for it was not told. */
const hasCome = (held: Capsule | undefined, { version }: KindOffer): boolean =>
  held !== undefined && covers(versionOf(held), version);
