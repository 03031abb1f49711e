/**
 * An index in memory of the runs that have concerns. It is made when somebody first asks, and then
 * reads only the runs that have changed or that the history may have forgotten.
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
  /** The history has the run at least for as long as this block. -1 if it is to be read again. */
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
   * Each run as a member of its groups.
   * @param oldestBlock of the history; `Infinity` without one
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
    // Set first, so that a concern which comes during the read outdates it.
    if (!wasListed) this.#runs.set(id, UNSURE);
    const run = await this.#find(id);
    if (run === undefined) {
      // A run that was never found may be on its way from its machine.
      if (wasListed) this.#runs.set(id, GONE);
      return;
    }
    const members = (run.concerns ?? []).map((concern) => memberOfConcern(run, concern));
    if (isTrial(run)) this.#runs.set(id, GONE);
    // A run without concerns may have them in a store that is out of reach.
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
