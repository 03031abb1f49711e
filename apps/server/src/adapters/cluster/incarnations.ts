/**
 * Incarnation numbers, which rise per name across all starts of the cluster. A writer's counts begin at its
 * incarnation, so they rise too. A restore sets the numbers back; the era in writer ids makes up for that.
 */
import type { WorkerId } from '@stormglass/core';
import {
  ignoreRefusal,
  readLastStart,
  type ReadableStore,
  type Store,
  type StoreEntry,
} from '@stormglass/runtime';

const PREFIX = 'incarnation/';
/** Its incarnations are the starts of a single machine. */
export const SERVER_NAME = 'api';

const entryOf = (name: string, incarnation: number): StoreEntry => ({
  key: PREFIX + name,
  bytes: new TextEncoder().encode(String(incarnation)),
});

async function storedNumber(store: ReadableStore, name: string): Promise<number> {
  const bytes = await store.load(PREFIX + name).catch(ignoreRefusal);
  return Number(new TextDecoder().decode(bytes)) || 0;
}

export const lastStartEntry = (start: number): StoreEntry => entryOf(SERVER_NAME, start);

/** The number of a data folder's last start. */
export async function lastStartIn(
  own: ReadableStore,
  nodes: Iterable<ReadableStore>,
): Promise<number> {
  return Math.max(await storedNumber(own, SERVER_NAME), await readLastStart(nodes));
}

export async function workerIncarnationsIn(
  store: ReadableStore,
): Promise<ReadonlyMap<WorkerId, StoreEntry>> {
  const entries = await store.scan({ prefix: `${PREFIX}w`, limit: Number.MAX_SAFE_INTEGER });
  return new Map(entries.map((entry) => [entry.key.slice(PREFIX.length), entry]));
}

export class Incarnations {
  readonly #store: Store;
  readonly #issued = new Map<string, number>();

  constructor(store: Store) {
    this.#store = store;
  }

  /**
   * The number is durable when this resolves, unless the disk refuses: workers must be replaceable on a
   * full disk too. A worker whose number does repeat continues from the dots that it finds in a key.
   * @param used a number known to have been issued, in case the record is lost
   */
  async next(name: string, used = 0): Promise<number> {
    const stored = await storedNumber(this.#store, name);
    const next = Math.max(stored, used, this.#issued.get(name) ?? 0) + 1;
    this.#issued.set(name, next);
    await this.#store.save([entryOf(name, next)]).catch(ignoreRefusal);
    return next;
  }
}
