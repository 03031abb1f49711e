/**
 * Lets the storage nodes of one machine act as a single participant in a commit
 * (docs/internals/commits.md#commits). All nodes check their shares in the same event-loop turn, as they
 * would for a single-node commit, and one atomic save contains all their batches.
 */
import { type Failure, type Key, type StorageId } from '@stormglass/core';
import type { Store, StoreGroup } from '../../ports/store.ts';
import type { OpenWork } from '../admission/open-work.ts';
import type { SpaceQuotas } from '../admission/space-quotas.ts';
import type { MergeRequest } from '../admission/storage-requests.ts';
import { diskBytesOf } from '../admission/write-admission.ts';
import type { LocalCommit } from '../commits/commit-coordinator.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import { BatchTie } from '../values/batch-tie.ts';
import type { NodeValues } from '../values/node-values.ts';
import type { Merges } from './merges.ts';
import { type Validation, withoutRanges } from './validation.ts';

interface LocalNode {
  readonly id: StorageId;
  readonly store: Store;
  readonly values: NodeValues;
  readonly work: OpenWork;
  readonly quotas: SpaceQuotas;
  readonly replication: Replication;
  readonly validation: Validation;
  readonly merges: Merges;
  /** False while the node holds writes back, as at the start of its term. */
  readonly isOpen: () => boolean;
}

/** One node's share of a commit. */
interface Share {
  readonly node: LocalNode;
  readonly request: MergeRequest;
  /** The keys that the share writes or reads. */
  readonly keys: readonly Key[];
}

interface LocalNodesOptions {
  readonly stores: StoreGroup;
  /** False while the machine's commits must use two-phase commit. */
  readonly isAllowed?: (() => boolean) | undefined;
}

const userKeyOf = (key: Key): string => storeKeyOf('user', key);

export class LocalNodes {
  readonly #options: LocalNodesOptions;
  /** The nodes that take part in new commits. */
  readonly #nodes = new Map<StorageId, LocalNode>();
  /** The shares of each commit in progress → the callbacks that wait for the commit to end. */
  readonly #inProgress = new Map<readonly Share[], (() => void)[]>();

  constructor(options: LocalNodesOptions) {
    this.#options = options;
  }

  add(node: LocalNode): void {
    this.#nodes.set(node.id, node);
  }

  /**
   * Excludes a node from new commits. Calls `then` when the node has no share in any commit, so that it can
   * close without affecting other nodes.
   */
  withdraw(id: StorageId, then: () => void): void {
    this.#nodes.delete(id);
    const [open] = this.#commitsOf(id);
    if (open === undefined) then();
    else this.#inProgress.get(open)?.push(() => this.withdraw(id, then));
  }

  /**
   * Removes a closed node, and returns the nodes that share a commit with it. They cannot learn that commit's
   * outcome, so they must close too.
   */
  remove(id: StorageId): readonly StorageId[] {
    this.#nodes.delete(id);
    const open = this.#commitsOf(id);
    for (const shares of open) this.#inProgress.delete(shares);
    return open.flat().map(({ node }) => node.id);
  }

  commit(commit: LocalCommit): void {
    const shares = this.#sharesOf(commit);
    if (shares === undefined || !this.#canTake(shares)) {
      commit.inTwoPhases();
      return;
    }
    const ends = shares.map(({ node }) => node.work.begin());
    this.#inProgress.set(shares, ends);
    const endWith = (then: () => void): void => {
      if (!this.#inProgress.delete(shares)) return;
      then();
      for (const end of ends) end();
    };
    whenLoaded(shares, () => {
      if (!this.#inProgress.has(shares)) return;
      // Check again: while one node was loading, another may have evicted a key or begun to withdraw.
      if (!this.#canTake(shares) || !shares.every(isLoaded)) endWith(commit.inTwoPhases);
      else this.#merge(shares, (failure) => endWith(() => commit.done(failure)));
    });
  }

  #commitsOf(id: StorageId): (readonly Share[])[] {
    return [...this.#inProgress.keys()].filter((shares) =>
      shares.some(({ node }) => node.id === id),
    );
  }

  /**
   * Splits a commit into shares, or returns `undefined` unless this machine owns every key. The coordinator
   * gets a share even if it owns no key.
   */
  #sharesOf({ coordinator, request, ownerOf }: LocalCommit): readonly Share[] | undefined {
    const { writes, conditions, reads, records, noteBytes, isVoid, ...common } = request;
    const keysByNode = Map.groupBy(
      [...writes.map(([key]) => key), ...(reads?.keys() ?? [])],
      ownerOf,
    );
    if (!keysByNode.has(coordinator)) keysByNode.set(coordinator, []);
    const shares: Share[] = [];
    for (const [id, keys] of keysByNode) {
      const node = this.#nodes.get(id);
      if (node === undefined) return undefined;
      const owned = new Set(keys);
      const isOwned = ([key]: readonly [Key, unknown]): boolean => owned.has(key);
      const share: MergeRequest = {
        ...common,
        ...(id === coordinator && { records, noteBytes, isVoid }),
        writes: writes.filter(isOwned),
        conditions: conditions && new Map(conditions.entries().filter(isOwned)),
        reads: reads && new Map([...reads].filter(isOwned)),
      };
      shares.push({ node, keys: withoutRanges(keys), request: share });
    }
    return shares;
  }

  /**
   * Whether the shares can be committed in one batch. Replicas would make a share wait for messages, and a
   * nearly full disk needs the space reservations of two-phase commit.
   */
  #canTake(shares: readonly Share[]): boolean {
    const { stores, isAllowed } = this.#options;
    let bytes = 0;
    for (const { node, keys, request } of shares) {
      if (this.#nodes.get(node.id) !== node || !node.isOpen()) return false;
      if (keys.some((key) => node.replication.owned.has(key))) return false;
      bytes += diskBytesOf(request.writes);
    }
    const used = shares.map(({ node }) => node.store);
    return isAllowed?.() !== false && stores.hasRoom(used, bytes);
  }

  /** No share is joined unless all have passed their checks. */
  #merge(shares: readonly Share[], done: (failure?: Failure) => void): void {
    const saves: (() => void)[] = [];
    let left = shares.length;
    let firstFailure: Failure | undefined;
    for (const { node, request } of shares) {
      const save = node.merges.check(request, (_, failure) => {
        firstFailure ??= failure;
        left -= 1;
        if (failure === undefined) node.merges.onMerged(request);
        if (left === 0 || saves.length < shares.length) done(firstFailure);
      });
      if (save === undefined) {
        for (const share of shares) share.node.quotas.release(share.request.writes);
        return;
      }
      saves.push(save);
    }
    const batches = shares.map(({ node }) => node.values.groupCommit);
    BatchTie.around(this.#options.stores, batches, () => {
      for (const save of saves) save();
    });
  }
}

const isLoaded = ({ node, keys }: Share): boolean =>
  keys.every((key) => node.values.durable.get(userKeyOf(key)) !== undefined);

function whenLoaded(shares: readonly Share[], then: () => void): void {
  let left = shares.length;
  const onLoaded = (): void => {
    left -= 1;
    if (left === 0) then();
  };
  for (const { node, keys, request } of shares) {
    const { reads } = request;
    const load = (): void => node.values.durable.withLoaded(keys.map(userKeyOf), onLoaded);
    if (reads === undefined) load();
    else node.validation.withCurrent([...reads.keys()], load);
  }
}
