/**
 * An in-memory index of the runs that have concerns. It is built on first use. After that, it rereads only
 * the runs that have changed or that the history may have dropped.
 */
import { type InvocationId, oneAtATime } from '@stormglass/core';
import { type Member, memberOfConcern } from '../protocol/run-groups.ts';
import { hasRunEnded, isTrial, type RunRecord } from '../protocol/run-record.ts';
import type { Concerns } from '../runs/concerns.ts';

export interface RunFinder {
  readonly find: (id: InvocationId) => Promise<RunRecord | undefined>;
  /** Calls the listener when the run has ended, until the returned function is called. */
  readonly onEnd: (id: InvocationId, listener: () => void) => () => void;
}

interface Indexed {
  /** Empty if the run is gone, or has no concern left. */
  readonly members: readonly Member[];
  /** The history keeps the run at least as long as it keeps this block. -1 if the run must be read again. */
  readonly block: number;
}

const GONE: Indexed = { members: [], block: Infinity };
const UNSURE: Indexed = { members: [], block: -1 };
const READ_AT_ONCE = 100;

export class ConcernedRuns {
  readonly #concerns: Concerns;
  readonly #find: RunFinder['find'];
  readonly #onEnd: RunFinder['onEnd'];
  /** The waiting runs, each with the function that stops listening for its end. */
  readonly #awaited = new Map<InvocationId, () => void>();
  readonly #lock = oneAtATime();
  readonly #runs = new Map<InvocationId, Indexed>();
  /** The runs that have changed, or were erased, since they were read. */
  readonly #outdated = new Set<InvocationId>();

  constructor(concerns: Concerns, { find, onEnd }: RunFinder) {
    this.#concerns = concerns;
    this.#find = find;
    this.#onEnd = onEnd;
    concerns.onChanged((id) => this.onChanged([id]));
  }

  onChanged(ids: readonly InvocationId[]): void {
    for (const id of ids) if (this.#runs.has(id)) this.#outdated.add(id);
  }

  /**
   * Each run's memberships in groups.
   * @param oldestBlock the history's oldest block; `Infinity` if there is no history
   */
  all(oldestBlock: number): Promise<readonly (readonly Member[])[]> {
    return this.#lock(async () => {
      const ids = await this.#concerns.records.ids();
      for (const id of this.#runs.keys())
        if (this.#outdated.delete(id) || !ids.has(id)) this.#runs.delete(id);
      const unsure = [...ids].filter((id) => (this.#runs.get(id)?.block ?? -1) < oldestBlock);
      for (let at = 0; at < unsure.length; at += READ_AT_ONCE)
        await Promise.all(unsure.slice(at, at + READ_AT_ONCE).map((id) => this.#read(id)));
      return Array.from(this.#runs.values(), ({ members }) => members);
    });
  }

  async #read(id: InvocationId): Promise<void> {
    const wasListed = (this.#runs.get(id)?.members.length ?? 0) > 0;
    // Set the entry before reading, so that a concern added during the read marks it as outdated.
    if (!wasListed) this.#runs.set(id, UNSURE);
    const run = await this.#find(id);
    if (run === undefined) {
      // If the run has never been found, its record may still be in transit from its machine.
      if (wasListed) this.#runs.set(id, GONE);
      return;
    }
    const members = (run.concerns ?? []).map((concern) => memberOfConcern(run, concern));
    if (isTrial(run)) this.#runs.set(id, GONE);
    // The run may appear to have no concerns only because their store is unreachable.
    else if (members.length === 0 && run.retriedBy === undefined) this.#runs.set(id, UNSURE);
    else if (hasRunEnded(run)) this.#runs.set(id, { members, block: run.firstBlock });
    else if (run.status === 'suspended') {
      this.#runs.set(id, { members, block: Infinity });
      this.#awaitEnd(id);
    } else this.#runs.set(id, { ...UNSURE, members });
  }

  #awaitEnd(id: InvocationId): void {
    if (this.#awaited.has(id)) return;
    const stop = this.#onEnd(id, () => {
      this.#awaited.get(id)?.();
      this.#awaited.delete(id);
      this.onChanged([id]);
    });
    this.#awaited.set(id, stop);
  }
}
