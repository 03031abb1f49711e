/**
 * Tells the storage nodes which prefixes a space's key triggers watch. A watch is set before its trigger is
 * saved, and ends after it, so a trigger that exists misses no change, whenever the controller dies.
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

  /** Call in the turn that saves the triggers, before it does. Watches that it ends are trimmed later. */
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
   * Sets the watches to those of the saved triggers, after the changes in progress.
   * @param term nothing is sent once it has ended, since the space may be deleted
   */
  trim(term: AbortSignal): void {
    if (this.#isTrimDue) return;
    this.#isTrimDue = true;
    const { cluster, inTurn, saved } = this.#deps;
    inTurn(async () => {
      // After a refusal, the next such note tries again.
      if (!term.aborted) await this.#set(watchesOf(saved()));
      this.#isTrimDue = false;
    }).catch(cluster.ports.onBug);
  }

  #set(watches: readonly Watch[]): Promise<Failure | undefined> {
    const { client, space } = this.#deps.cluster;
    return client.notes.watch(space, watches);
  }
}
