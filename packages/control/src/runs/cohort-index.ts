/**
 * Tracks which cohorts have suspended runs, and whether the index contains all suspended runs. Data formats
 * before 16 have no such index, so their runs are added in the background.
 */
import { type InvocationId, oneAtATime } from '@stormglass/core';
import { ignoreRefusal, skipDamaged, type StoreEntry } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { isWaitingRun } from '../protocol/accepted-records.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { type Cohort, COHORT_PREFIX, cohortKeyOf, cohortOf } from './cohorts.ts';
import { folderOf, type KeyCounts, keysIn } from './key-counts.ts';
import type { Run } from './run.ts';

export const MARK = Uint8Array.of(1);

const COMPLETE: StoreEntry = { key: RECORDS.suspendedIndexed.prefix, bytes: MARK };
const ADDED_AT_ONCE_MAX = 200;
const REFUSED_MS = 10_000;

export interface IndexedRuns {
  readonly scope: Scope;
  /** Calls `work` with the run while nothing else changes it. */
  readonly withRun: (id: InvocationId, work: (run?: Run) => Promise<void>) => Promise<void>;
}

export class CohortIndex {
  readonly #cluster: ControlCluster;
  readonly #counts: KeyCounts;
  readonly #inTurn = oneAtATime();
  /** By folder. A cohort left by an earlier term may be empty by now. */
  readonly #cohorts = new Map<string, Cohort>();
  #isComplete = false;
  /** Whether the store has the marker that says the index is complete. */
  #isMarked = false;
  #hasAllCohorts = false;

  constructor(cluster: ControlCluster, counts: KeyCounts) {
    this.#cluster = cluster;
    this.#counts = counts;
  }

  /**
   * Call at the start of the term.
   * @param hasRuns whether any run is currently suspended
   */
  async open(hasRuns: boolean, runs: IndexedRuns): Promise<void> {
    const { ownStore: store, ports } = this.#cluster;
    this.#hasAllCohorts = !hasRuns;
    this.#isMarked = hasRuns && (await store.load(COMPLETE.key).catch(skipDamaged)) !== undefined;
    this.#isComplete = this.#isMarked || !hasRuns;
    if (!this.#isComplete) this.#complete(runs).catch(ports.onBug);
  }

  /**
   * The completeness marker, if unsaved. It is saved with a suspended run, so a store without such runs needs
   * no write.
   */
  unsavedMark(): readonly StoreEntry[] {
    return this.#isComplete && !this.#isMarked ? [COMPLETE] : [];
  }

  /** Like `KeyCounts.follow`, which it calls. The keys may also be those of other indexes. */
  follow(before: ReadonlySet<string>, after: ReadonlySet<string>): (isSaved: boolean) => void {
    const foldersOf = (keys: ReadonlySet<string>) =>
      keys.values().flatMap((key) => (key.startsWith(COHORT_PREFIX) ? [folderOf(key)] : []));
    for (const folder of foldersOf(after)) {
      if (this.#cohorts.has(folder)) continue;
      this.#cohorts.set(folder, cohortOf(folder));
      if (this.#hasAllCohorts) this.#counts.startEmpty(folder);
    }
    const hasMark = this.#isComplete && after.size > 0;
    const onEnded = this.#counts.follow(before, after);
    return (isSaved) => {
      onEnded(isSaved);
      this.#isMarked ||= isSaved && hasMark;
      for (const folder of foldersOf(before))
        if (this.#counts.dropIfEmpty(folder)) this.#cohorts.delete(folder);
    };
  }

  /** `undefined` while the index lacks runs. */
  async cohorts(): Promise<readonly Cohort[] | undefined> {
    if (!this.#isComplete) return undefined;
    if (!this.#hasAllCohorts) await this.#inTurn(() => this.#loadCohorts());
    return [...this.#cohorts.values()];
  }

  /** Reads one entry of each cohort. */
  async #loadCohorts(): Promise<void> {
    for (let after: string | undefined; !this.#hasAllCohorts;) {
      const [key] = await keysIn(this.#cluster.ownStore, {
        prefix: COHORT_PREFIX,
        after,
        limit: 1,
      });
      if (key === undefined) this.#hasAllCohorts = true;
      else {
        const folder = folderOf(key);
        this.#cohorts.set(folder, cohortOf(folder));
        after = `${folder}~`;
      }
    }
  }

  async #complete(runs: IndexedRuns): Promise<void> {
    await repeat(runs.scope, () => this.#addAll(runs).catch(ignoreRefusal), REFUSED_MS);
  }

  /** Indexes all suspended runs. A run that is suspended meanwhile gets its entry in that same write. */
  async #addAll({ scope, withRun }: IndexedRuns): Promise<true> {
    const { ownStore: store, ports } = this.#cluster;
    const add = (id: InvocationId) =>
      withRun(id, async (run) => {
        if (run?.state.status === 'suspended' && isWaitingRun(run.saved))
          await store.save([{ key: cohortKeyOf(run.saved), bytes: MARK }]);
      }).catch(skipDamaged);
    const { prefix } = RECORDS.suspended;
    for (let after: string | undefined; !scope.signal.aborted && !this.#isComplete;) {
      const keys = await keysIn(store, { prefix, after, limit: ADDED_AT_ONCE_MAX });
      await Promise.all(keys.map((key) => add(key.slice(prefix.length))));
      after = keys.at(-1);
      if (after !== undefined) await ports.turns.nextTurn();
      else {
        await store.save([COMPLETE]);
        [this.#isComplete, this.#isMarked] = [true, true];
      }
    }
    return true;
  }
}
