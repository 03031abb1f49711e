/**
 * Assigns each worker process a family of writer ids. A lost process's family is reused once none of its
 * writes can still be committed, so clocks grow with the number of workers, not of restarts.
 */
import type { WorkerId } from '@stormglass/core';

interface Settling {
  readonly isOver: () => boolean;
  readonly free: () => void;
}

export class WriterFamilies {
  /** Worker → family numbers in use. */
  readonly #taken = new Map<WorkerId, Set<number>>();
  /**
   * Families whose process has not been reported lost, oldest first. A loss report can arrive after the
   * worker's next process has started.
   */
  readonly #unreported = new Map<WorkerId, number[]>();
  #settling: Settling[] = [];

  /** Assigns the lowest free family to a starting process. */
  take(worker: WorkerId): number {
    const taken = this.#taken.get(worker) ?? new Set<number>();
    this.#taken.set(worker, taken);
    let family = 1;
    while (taken.has(family)) family += 1;
    taken.add(family);
    this.#unreported.set(worker, [...(this.#unreported.get(worker) ?? []), family]);
    return family;
  }

  /** @param isOver whether no write of the lost process can still be committed */
  onLost(worker: WorkerId, isOver: () => boolean): void {
    const family = this.#unreported.get(worker)?.shift();
    if (family === undefined) return;
    this.#settling.push({ isOver, free: () => this.#taken.get(worker)?.delete(family) });
  }

  /** Frees the families of lost processes whose writes have settled. */
  reclaim(): void {
    if (this.#settling.length === 0) return;
    this.#settling = this.#settling.filter(({ isOver, free }) => {
      if (!isOver()) return true;
      free();
      return false;
    });
  }
}
