/**
 * The stored link from each retried run to its retry. The history never changes the record of a run that
 * has ended, so the link is a record of its own, which is saved in one write with the retry. The cancellation
 * of a failed run takes the place of that link, so a run gets only one of the two.
 */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { InvocationId } from '@stormglass/core';
import { noteIdOf, type StoreEntry } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { StoredIds } from './stored-ids.ts';
import { MARK } from './suspended-store.ts';

const PREFIX = RECORDS.retried.prefix;
const CANCELLED_PREFIX = RECORDS.cancelledFailures.prefix;
/** Begins the link of a cancellation. The id of the handler's run follows, if there is one. */
const CANCELLED = '!';

/** The retry of a failed run, or its cancellation. */
type Sequel =
  | { readonly retriedBy: InvocationId }
  | { readonly retriedBy?: undefined; readonly handledBy: InvocationId | undefined };

/** A run can have only this one retry, whoever asks for it and however often. */
export const retryIdOf = (failed: InvocationId): InvocationId => noteIdOf(`retry of ${failed}`);

export class RetryLinks {
  /** The retried runs, and the `cancelled` ones. */
  readonly ids: StoredIds;
  /** The runs that were cancelled after they had failed. */
  readonly cancelled: StoredIds;
  #onCancelled: (() => void) | undefined;

  constructor(cluster: ControlCluster) {
    this.ids = new StoredIds(cluster, PREFIX);
    this.cancelled = new StoredIds(cluster, CANCELLED_PREFIX);
  }

  entryOf(failed: InvocationId): StoreEntry {
    return { key: PREFIX + failed, bytes: utf8ToBytes(retryIdOf(failed)) };
  }

  entriesOfCancelled(failed: InvocationId, handler: InvocationId = ''): readonly StoreEntry[] {
    return [
      { key: PREFIX + failed, bytes: utf8ToBytes(CANCELLED + handler) },
      { key: CANCELLED_PREFIX + failed, bytes: MARK },
    ];
  }

  /** `undefined` unless the run has been retried, or was cancelled after it had failed. */
  async sequelOf(id: InvocationId): Promise<Sequel | undefined> {
    const bytes = await this.ids.load(id);
    if (bytes === undefined) return undefined;
    const text = String.fromCodePoint(...bytes);
    return text.startsWith(CANCELLED)
      ? { handledBy: text.slice(1) || undefined }
      : { retriedBy: text };
  }

  /** `undefined` unless the run has been retried. */
  async retryOf(id: InvocationId): Promise<InvocationId | undefined> {
    return (await this.sequelOf(id))?.retriedBy;
  }

  /** The run and the retries that have followed it, the newest first. */
  async familyFrom(id: InvocationId): Promise<readonly [InvocationId, ...InvocationId[]]> {
    const family: [InvocationId, ...InvocationId[]] = [id];
    for (let next = await this.retryOf(id); next !== undefined; next = await this.retryOf(next))
      family.unshift(next);
    return family;
  }

  /** Sets the listener that is called after each write of a cancellation. */
  onCancelled(listener: () => void): void {
    this.#onCancelled = listener;
  }

  /** Call when a write of these entries has ended. */
  onWritten(entries: readonly StoreEntry[]): void {
    for (const { key } of entries)
      if (key.startsWith(PREFIX)) this.ids.onWritten(key.slice(PREFIX.length));
      else if (key.startsWith(CANCELLED_PREFIX)) {
        this.cancelled.onWritten(key.slice(CANCELLED_PREFIX.length));
        this.#onCancelled?.();
      }
  }
}
