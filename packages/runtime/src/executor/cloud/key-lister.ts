/**
 * Serves `cloud.list` below `serializable`. One storage node scans all nodes, and the session's writes are
 * applied on top of the result. Caches are not involved, since a cache does not know which keys it lacks, and
 * nothing is recorded in the session.
 */
import {
  type Capsule,
  compareTexts,
  fail,
  type Failure,
  isDeleted,
  type Key,
  KEY_PAGE_SIZE_MAX,
  localName,
  type Result,
  type Session,
  type SpaceId,
  type StorageId,
  succeed,
} from '@stormglass/core';
import { ENGINE_STORE_TIMEOUT_MS } from '../../limits.ts';
import { type KeyRange, qualifyRange } from '../../messaging/scan-answers.ts';
import { namesOf, type NodeGroups, ScanRequests } from '../../messaging/scan-requests.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { Address } from '../../protocol/address.ts';

export interface KeyListerOptions {
  readonly ports: Ports;
  readonly from: Address;
  readonly incarnation: number;
  readonly storages: readonly StorageId[];
}

/** The keys that a call asks for, in local names. */
export interface Listing extends KeyRange {
  readonly space: SpaceId | undefined;
  readonly writes: Session['writes'];
}

export const UNANSWERED: Failure = {
  type: 'unavailable',
  detail: `Storage did not list its keys within ${ENGINE_STORE_TIMEOUT_MS} ms. Try again.`,
};

export class KeyLister {
  readonly scans: ScanRequests;
  readonly #options: KeyListerOptions;
  #scanCount = 0;

  constructor(options: KeyListerOptions) {
    this.#options = options;
    this.scans = new ScanRequests(options.ports, options.from, options.incarnation);
  }

  /** Passes on `limit` keys, and fewer only if no more follow. */
  list(listing: Listing, then: (keys: Result<readonly Key[]>) => void): Cancel {
    const { space, prefix, limit } = listing;
    const own = ownWritesIn(listing);
    const written = [...own].flatMap(([key, capsule]) => (isDeleted(capsule) ? [] : [key]));
    const omitsEpochs = own.values().every((one) => one.kind === 'register' || !isDeleted(one));
    const stored: Key[] = [];
    let cancel: Cancel | undefined;
    const scanAfter = (after: Key | undefined): void => {
      // Each of the session's deletes may take a key out of the page.
      const wanted = limit - stored.length + own.size - written.length;
      const range = { prefix, after, limit: Math.min(wanted, KEY_PAGE_SIZE_MAX) };
      const query = { ...qualifyRange(space, range), isNamesOnly: true, omitsEpochs };
      cancel = this.scans.scan(this.nextGroups(), query, (answers) => {
        if (answers === undefined) {
          then(fail(UNANSWERED));
          return;
        }
        const page = namesOf(answers, range.limit);
        let last: Key | undefined;
        for (const [qualified, epoch] of page.entries) {
          last = localName(qualified);
          if (!removes(own.get(last), epoch)) stored.push(last);
        }
        if (!page.complete && stored.length < limit) scanAfter(last);
        else {
          const keys = [...new Set([...stored, ...written])].toSorted(compareTexts);
          then(succeed(keys.slice(0, limit)));
        }
      });
    };
    scanAfter(listing.after);
    return () => cancel?.();
  }

  /** Rotates which storage node is asked, so that no single machine gathers all lists. */
  nextGroups(): NodeGroups {
    const { storages } = this.#options;
    const first = this.#scanCount % storages.length;
    this.#scanCount += 1;
    return [[...storages.slice(first), ...storages.slice(0, first)]];
  }
}

function ownWritesIn({ writes, prefix, after = '' }: Listing): ReadonlyMap<Key, Capsule> {
  const own = new Map<Key, Capsule>();
  for (const [qualified, capsule] of writes) {
    const key = localName(qualified);
    if (key.startsWith(prefix) && compareTexts(key, after) > 0) own.set(key, capsule);
  }
  return own;
}

/**
 * Whether the session's write deletes a stored value of this epoch. An empty merge into a set or map also
 * produces a write without a value, but it does not begin a new epoch.
 */
const removes = (own: Capsule | undefined, epoch: number): boolean =>
  own !== undefined && isDeleted(own) && (own.kind === 'register' || own.epoch > epoch);
