/**
 * Counts the entries of an index by folder, which is a key up to its last slash. A folder is scanned once, on
 * first use. After that, its count is updated by the writes, which only the controller makes.
 */
import { compareTexts } from '@stormglass/core';
import type { Store, StoreRange } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';

const PAGE = 2_000;

interface Tally {
  count: number;
  /**
   * Set while the folder is being scanned. Keys in `written` are counted by their writes, and ignored in the
   * scan.
   */
  pass: { passed: string; readonly written: Set<string> } | undefined;
  whenRead?: Promise<void>;
}

export const folderOf = (key: string): string => key.slice(0, key.lastIndexOf('/') + 1);

/**
 * One page of an index. An entry's key holds all its information, so an entry with a damaged value counts
 * too.
 */
export async function keysIn(
  store: Store,
  range: Pick<StoreRange, 'prefix' | 'after' | 'limit'>,
): Promise<readonly string[]> {
  const damaged: string[] = [];
  const onDamaged = (key: string): void => void damaged.push(key);
  const found = await store.scan({ ...range, isKeysOnly: true, onDamaged });
  return [...found.map(({ key }) => key), ...damaged].toSorted(compareTexts);
}

function noteBegun(tally: Tally, key: string, wasStored: boolean): void {
  const { pass } = tally;
  if (pass === undefined || key <= pass.passed || pass.written.has(key)) return;
  pass.written.add(key);
  tally.count += Number(wasStored);
}

export class KeyCounts {
  readonly #cluster: Pick<ControlCluster, 'ownStore' | 'ports'>;
  readonly #tallies = new Map<string, Tally>();
  /** By folder, the keys whose write is in progress, and whether the store had them before. */
  readonly #writing = new Map<string, Map<string, boolean>>();

  constructor(cluster: Pick<ControlCluster, 'ownStore' | 'ports'>) {
    this.#cluster = cluster;
  }

  async count(folder: string): Promise<number> {
    const tally = this.#tallies.get(folder) ?? this.#begin(folder);
    await tally.whenRead;
    return tally.count;
  }

  /** Avoids scanning a folder that is known to be empty. */
  startEmpty(folder: string): void {
    this.#tallies.set(folder, { count: 0, pass: undefined });
  }

  /** Forgets the folder if it is known to be empty and has no write in progress. Returns whether it did. */
  dropIfEmpty(folder: string): boolean {
    const tally = this.#tallies.get(folder);
    const isEmpty = tally?.count === 0 && tally.pass === undefined && !this.#writing.has(folder);
    return isEmpty && this.#tallies.delete(folder);
  }

  /**
   * Call at the start of a write that replaces the keys `before` with `after`. Each key has at most one write
   * at a time.
   * @returns the function to call when the write has ended
   */
  follow(before: ReadonlySet<string>, after: ReadonlySet<string>): (isSaved: boolean) => void {
    const changed = before.symmetricDifference(after);
    for (const key of changed) {
      const folder = folderOf(key);
      const writing = this.#writing.get(folder) ?? new Map<string, boolean>();
      this.#writing.set(folder, writing.set(key, before.has(key)));
      const tally = this.#tallies.get(folder);
      if (tally !== undefined) noteBegun(tally, key, before.has(key));
    }
    return (isSaved) => {
      for (const key of changed) {
        const folder = folderOf(key);
        const writing = this.#writing.get(folder);
        if (writing?.delete(key) === true && writing.size === 0) this.#writing.delete(folder);
        const tally = this.#tallies.get(folder);
        // A write that was refused may have taken effect.
        if (!isSaved) this.#tallies.delete(folder);
        else if (tally !== undefined) tally.count += before.has(key) ? -1 : 1;
      }
    };
  }

  #begin(folder: string): Tally {
    const tally: Tally = { count: 0, pass: { passed: folder, written: new Set() } };
    this.#tallies.set(folder, tally);
    for (const [key, was] of this.#writing.get(folder) ?? []) noteBegun(tally, key, was);
    tally.whenRead = this.#read(folder, tally).catch((error: unknown) => {
      if (this.#tallies.get(folder) === tally) this.#tallies.delete(folder);
      throw error;
    });
    return tally;
  }

  async #read(prefix: string, tally: Tally): Promise<void> {
    const { ownStore: store, ports } = this.#cluster;
    for (let { pass } = tally; pass !== undefined; { pass } = tally) {
      const { passed: after, written } = pass;
      const keys = await keysIn(store, { prefix, after, limit: PAGE });
      tally.count += keys.filter((key) => !written.has(key)).length;
      const passed = keys.at(-1);
      tally.pass = passed === undefined ? undefined : { passed, written };
      if (ports.turns.isSliceOver()) await ports.turns.nextTurn();
    }
  }
}
