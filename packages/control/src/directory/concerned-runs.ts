/**
 * An index in memory of the succeeded runs that need a person. It is made when somebody first asks, and then
 * reads only the runs that have changed or that the history may have forgotten.
 */
import { type InvocationId, oneAtATime } from '@stormglass/core';
import { type Member, membersOf } from '../protocol/run-groups.ts';
import { hasRunFailed, isTrial, type RunRecord } from '../protocol/run-record.ts';
import type { Concerns } from '../runs/concerns.ts';

interface Indexed {
  /** Empty if the run has ended in another way, or is gone. */
  readonly members: readonly Member[];
  /** The history has the run at least for as long as this block. */
  readonly block: number;
}

const GONE: Indexed = { members: [], block: Infinity };
const READ_AT_ONCE = 100;

export class ConcernedRuns {
  readonly #concerns: Concerns;
  readonly #find: (id: InvocationId) => Promise<RunRecord | undefined>;
  readonly #lock = oneAtATime();
  readonly #runs = new Map<InvocationId, Indexed>();
  /** The runs that have got a concern, or were erased, since they were read. */
  readonly #outdated = new Set<InvocationId>();

  constructor(concerns: Concerns, find: (id: InvocationId) => Promise<RunRecord | undefined>) {
    this.#concerns = concerns;
    this.#find = find;
    concerns.onAdded((id) => this.onChanged([id]));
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
    if (!wasListed) this.#runs.set(id, { members: [], block: -1 });
    const run = await this.#find(id);
    if (run === undefined) {
      // A run that was never found may be on its way from its machine.
      if (wasListed) this.#runs.set(id, GONE);
    } else if (run.concerns !== undefined)
      this.#runs.set(id, { members: membersOf(run), block: run.firstBlock });
    // Any other run has yet to succeed, or the store was out of reach for its concerns.
    else if (hasRunFailed(run) || isTrial(run)) this.#runs.set(id, GONE);
  }
}
