/**
 * The stored link from each retried run to its retry. It is saved in the same write as the retry. Cancelling
 * a failed run uses the same record, so a run is either retried or cancelled, never both.
 */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { InvocationId } from '@stormglass/core';
import { type Codec, noteIdOf, type StoreEntry } from '@stormglass/runtime';
import { RECORDS } from '../tables/all-tables.ts';
import { FLAG, type RunSideRecords, type RunSideStore } from './run-side-records.ts';

/** The prefix of a cancellation's link. It is followed by the id of the handler's run, if there is one. */
const CANCELLED = '!';

/** The retry of a failed run, or its cancellation. */
type Sequel =
  | { readonly retriedBy: InvocationId }
  | { readonly retriedBy?: undefined; readonly handledBy: InvocationId | undefined };

/** Derived from the failed run's id, so that a run has only one retry, however often it is requested. */
export const retryIdOf = (failed: InvocationId): InvocationId => noteIdOf(`retry of ${failed}`);

const SEQUEL: Codec<Sequel> = {
  encode: (sequel) =>
    utf8ToBytes(
      sequel.retriedBy === undefined ? CANCELLED + (sequel.handledBy ?? '') : sequel.retriedBy,
    ),
  decode: (bytes) => {
    const text = String.fromCodePoint(...bytes);
    return text.startsWith(CANCELLED)
      ? { handledBy: text.slice(1) || undefined }
      : { retriedBy: text };
  },
};

export class RetryLinks {
  /** The sequels of the retried runs, and of the `cancelled` ones. */
  readonly sequels: RunSideRecords<Sequel>;
  /** The runs that were cancelled after they had failed. */
  readonly cancelled: RunSideRecords<true>;

  constructor(side: RunSideStore) {
    this.sequels = side.open(RECORDS.retried, SEQUEL);
    this.cancelled = side.open(RECORDS.cancelledFailures, FLAG);
  }

  entryOf(failed: InvocationId): StoreEntry {
    return this.sequels.entryOf(failed, { retriedBy: retryIdOf(failed) });
  }

  entriesOfCancelled(failed: InvocationId, handledBy?: InvocationId): readonly StoreEntry[] {
    return [this.sequels.entryOf(failed, { handledBy }), this.cancelled.entryOf(failed, true)];
  }

  /** `undefined` unless the run has been retried, or was cancelled after it had failed. */
  sequelOf(id: InvocationId): Promise<Sequel | undefined> {
    return this.sequels.get(id);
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
}
