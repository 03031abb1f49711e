/**
 * Serves `cloud.list`: scans all storage nodes, as `GET /keys` does, and lays the session's writes over the
 * result. No cache takes part, since none knows which keys it lacks, and the session records nothing.
 */
import {
  type Capsule,
  compareTexts,
  epochOf,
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
import { ENGINE_STORE_TIMEOUT_MS, REQUEST_RETRY_MS } from '../limits.ts';
import { Requests } from '../messaging/requests.ts';
import {
  type KeyRange,
  pageOfAnswers,
  qualifyRange,
  type ScannedKeys,
} from '../messaging/scan-answers.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import { type Address, storageAddress } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';

type ScanResult = MessageOf<'storage.scan-result'>;
/** Keys with their epochs. */
type StoredNames = ScannedKeys<number>;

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

const UNANSWERED: Failure = {
  type: 'unavailable',
  detail: `Storage did not list its keys within ${ENGINE_STORE_TIMEOUT_MS} ms. Try again.`,
};

export class KeyLister {
  readonly #options: KeyListerOptions;
  readonly #requests: Requests<ScanResult>;

  constructor(options: KeyListerOptions) {
    this.#options = options;
    this.#requests = new Requests(options.ports, options.incarnation);
  }

  /** Passes on `limit` keys, and fewer only if no more follow. */
  list(listing: Listing, then: (keys: Result<readonly Key[]>) => void): Cancel {
    const { space, prefix, limit } = listing;
    const own = ownWritesIn(listing);
    const written = [...own].flatMap(([key, capsule]) => (isDeleted(capsule) ? [] : [key]));
    const stored: Key[] = [];
    const requests: number[] = [];
    const cancel = (): void => {
      for (const request of requests.splice(0)) this.#requests.cancel(request);
    };
    const scanAfter = (after: Key | undefined): void => {
      // Each of the session's deletes may take a key out of the page.
      const wanted = limit - stored.length + own.size - written.length;
      const range = { prefix, after, limit: Math.min(wanted, KEY_PAGE_SIZE_MAX) };
      this.#scan(qualifyRange(space, range), requests, (page) => {
        cancel();
        if (page === undefined) {
          then(fail(UNANSWERED));
          return;
        }
        for (const [key, epoch] of page.entries)
          if (!removes(own.get(key), epoch)) stored.push(key);
        if (!page.complete && stored.length < limit) scanAfter(page.entries.at(-1)?.[0]);
        else {
          const keys = [...new Set([...stored, ...written])].toSorted(compareTexts);
          then(succeed(keys.slice(0, limit)));
        }
      });
    };
    scanAfter(listing.after);
    return cancel;
  }

  resend(nodes: readonly StorageId[]): void {
    this.#requests.resend(nodes);
  }

  onScanResult(message: ScanResult): void {
    this.#requests.onReply(message.request, message);
  }

  /**
   * @param requests takes the numbers of the requests that are sent
   * @param then gets `undefined` if a node has not answered in time
   */
  #scan(range: KeyRange, requests: number[], then: (page: StoredNames | undefined) => void): void {
    const { from, storages } = this.#options;
    const answers: StoredNames[] = [];
    const onReply = ({ entries, names, complete }: ScanResult): void => {
      const named = names ?? entries.map(([key, capsule]) => [key, epochOf(capsule)] as const);
      if (answers.push({ entries: named, complete }) === storages.length)
        then(pageOfAnswers(answers, range.limit));
    };
    for (const node of storages) {
      const request = this.#requests.nextNumber();
      requests.push(request);
      this.#requests.send(
        storageAddress(node),
        { type: 'storage.scan', request, from, keyspace: 'user', ...range, isNamesOnly: true },
        onReply,
        {
          retryMs: REQUEST_RETRY_MS,
          timeoutMs: ENGINE_STORE_TIMEOUT_MS,
          onTimeout: () => then(undefined),
        },
      );
    }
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
 * Whether the session's write deletes a stored value of this epoch. Merging nothing into a set or map leaves
 * a write without a value too, but begins no epoch.
 */
const removes = (own: Capsule | undefined, epoch: number): boolean =>
  own !== undefined && isDeleted(own) && (own.kind === 'register' || own.epoch > epoch);
