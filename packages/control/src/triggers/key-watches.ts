/**
 * Tells the storage nodes which prefixes a space's key triggers watch. A watch is set before its trigger is
 * saved and removed after it is deleted, so an existing trigger never misses a change, even if the controller
 * dies.
 */
import { canonicalJson, type Failure } from '@stormglass/core';
import type { Watch } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Trigger } from '../tables/trigger-record.ts';

interface KeyWatchesDependencies {
  readonly cluster: ControlCluster;
  /** Runs work while no trigger changes. */
  readonly inTurn: (work: () => Promise<void>) => Promise<void>;
  readonly saved: () => readonly Trigger[];
}

const watchesOf = (triggers: readonly Trigger[]): Watch[] =>
  triggers.flatMap(({ id, key, enabled }) => (key && enabled ? { trigger: id, ...key } : []));

export class KeyWatches {
  readonly #deps: KeyWatchesDependencies;
  #isTrimDue = false;

  constructor(deps: KeyWatchesDependencies) {
    this.#deps = deps;
  }

  /**
   * Call under the catalog's lock, before saving the triggers. Watches that become obsolete are trimmed
   * later.
   */
  async add(triggers: readonly Trigger[]): Promise<Failure | undefined> {
    const added = watchesOf(triggers);
    if (added.length === 0) return undefined;
    const texts = new Set(added.map((one) => canonicalJson(one)));
    const isAdded = (one: Watch): boolean => texts.has(canonicalJson(one));
    return this.#set([
      ...watchesOf(this.#deps.saved()).filter((watch) => !isAdded(watch)),
      ...added,
    ]);
  }

  /**
   * Resets the watches to match the saved triggers, once the changes in progress have finished.
   * @param term nothing is sent after it has ended, because the space may have been deleted
   */
  trim(term: AbortSignal): void {
    if (this.#isTrimDue) return;
    this.#isTrimDue = true;
    const { cluster, inTurn, saved } = this.#deps;
    inTurn(async () => {
      // If storage refuses, the next note from an obsolete watch triggers another trim.
      if (!term.aborted) await this.#set(watchesOf(saved()));
      this.#isTrimDue = false;
    }).catch(cluster.ports.onBug);
  }

  #set(watches: readonly Watch[]): Promise<Failure | undefined> {
    const { client, space } = this.#deps.cluster;
    return client.notes.watch(space, watches);
  }
}
