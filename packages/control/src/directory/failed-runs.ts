/**
 * An in-memory index of the failed runs in the history. It is built on first use, and then reads only new
 * blocks. So it is never stored, and costs nothing until somebody looks at failed runs.
 */
import type { Usage } from '@stormglass/contract';
import { type InvocationId, oneAtATime } from '@stormglass/core';
import type { FailedMember, HistoryPort } from '../ports/run-history.ts';
import type { Group, Member } from '../protocol/run-groups.ts';

/** About 100 MB. */
const RUNS_MAX = 500_000;

export class FailedRuns {
  readonly #history: HistoryPort;
  readonly #inTurn = oneAtATime();
  readonly #runs = new Map<InvocationId, FailedMember>();
  #lastBlock = 0;
  #oldestBlock = 0;
  /** The index lacks runs until the history has dropped this block. */
  #incompleteUntil = -1;

  constructor(history: HistoryPort) {
    this.#history = history;
  }

  get usage(): Usage {
    return { used: this.#runs.size, limit: RUNS_MAX };
  }

  /** The oldest block of the history at the last call of {@link all}; `Infinity` without a history. */
  get oldestBlock(): number {
    return this.#history.isRecording ? this.#oldestBlock : Infinity;
  }

  /** @param others failed runs that the history may lack */
  all(others: readonly Member[]): Promise<{ runs: readonly Member[]; exact: boolean }> {
    return this.#inTurn(async () => {
      const pinned = await this.#catchUp();
      const more = new Map([...pinned, ...others].map((run) => [run.id, run]));
      const runs = [
        ...this.#runs.values(),
        ...more.values().filter(({ id }) => !this.#runs.has(id)),
      ];
      return { runs, exact: this.#incompleteUntil < this.#oldestBlock };
    });
  }

  /** Call when the history has erased these runs. */
  remove(ids: readonly InvocationId[]): Promise<void> {
    return this.#inTurn(async () => {
      for (const id of ids) this.#runs.delete(id);
    });
  }

  /** @returns the failed runs that the history keeps only because they are pinned */
  async #catchUp(): Promise<readonly Member[]> {
    // Each page has its own copies of the groups, so share one object per group.
    const groups = new Map<string, Group>();
    for (;;) {
      const page = await this.#history.reader()?.failures(this.#lastBlock);
      if (page === undefined) {
        this.#runs.clear();
        this.#lastBlock = 0;
        return [];
      }
      for (const run of page.runs) {
        const group = groups.get(run.group.id) ?? run.group;
        groups.set(group.id, group);
        this.#runs.set(run.id, {
          ...run,
          group,
          text: run.text === group.cause ? group.cause : run.text,
        });
      }
      this.#lastBlock = page.lastBlock;
      this.#forget(page.oldestBlock);
      if (page.pinned !== undefined) return page.pinned;
    }
  }

  #forget(oldestBlock: number): void {
    if (oldestBlock > this.#oldestBlock)
      for (const { id, block } of this.#runs.values())
        if (block < oldestBlock) this.#runs.delete(id);
    this.#oldestBlock = oldestBlock;
    for (const { id, block } of this.#runs.values()) {
      if (this.#runs.size <= RUNS_MAX) return;
      this.#runs.delete(id);
      this.#incompleteUntil = Math.max(this.#incompleteUntil, block);
    }
  }
}
