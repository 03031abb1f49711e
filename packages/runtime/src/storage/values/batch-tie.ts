/**
 * Ties the next batches of several storage nodes together, so that they begin at the same moment and are
 * saved atomically. A commit ties the batches that contain its writes, and ties that share a batch are
 * merged.
 */
import type { Failure } from '@stormglass/core';
import { type StoreGroup, type StorePart, StoreRefusal } from '../../ports/store.ts';
import type { GroupCommit, Tie } from './group-commit.ts';

export class BatchTie implements Tie {
  readonly #stores: StoreGroup;
  /**
   * For each node, the callback that begins its batch. `undefined` until the node's previous batch has ended.
   */
  readonly #members = new Map<GroupCommit, (() => void) | undefined>();
  readonly #parts: StorePart[] = [];
  readonly #saved = Promise.withResolvers<void>();
  #isFilling = true;
  #refusal: Failure | undefined;

  private constructor(stores: StoreGroup) {
    this.#stores = stores;
  }

  /** Ties the nodes' next batches. None of them begins while `fill` adds to them. */
  static around(stores: StoreGroup, nodes: readonly GroupCommit[], fill: () => void): void {
    const ties = new Set(nodes.map(({ tie }) => tie).filter((tie) => tie instanceof BatchTie));
    const [tie = new BatchTie(stores), ...others] = ties;
    tie.#isFilling = true;
    for (const other of others) {
      tie.#refusal ??= other.#refusal;
      for (const [node, begin] of other.#members) tie.#add(node, begin);
    }
    for (const node of nodes) if (!tie.#members.has(node)) tie.#add(node, undefined);
    fill();
    tie.#isFilling = false;
    tie.#beginIfReady();
  }

  onReady(node: GroupCommit, begin: () => void): void {
    this.#members.set(node, begin);
    this.#beginIfReady();
  }

  onRefused(node: GroupCommit, failure: Failure): void {
    this.#refusal = failure;
    this.#members.delete(node);
    this.#beginIfReady();
  }

  save(part: StorePart): Promise<void> {
    if (this.#refusal !== undefined) return Promise.reject(new StoreRefusal(this.#refusal));
    const { promise, resolve } = this.#saved;
    if (this.#parts.push(part) === this.#members.size) resolve(this.#stores.save(this.#parts));
    return promise;
  }

  #add(node: GroupCommit, begin: (() => void) | undefined): void {
    this.#members.set(node, begin);
    node.tie = this;
  }

  #beginIfReady(): void {
    if (this.#isFilling || this.#members.values().some((begin) => begin === undefined)) return;
    for (const begin of this.#members.values()) begin?.();
  }
}
