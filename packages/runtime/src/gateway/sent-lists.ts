/**
 * Tracks, across all attempts of a run, which nodes have made unsafe requests and which list items have sent
 * their idempotency keys with those requests.
 */
import { joinSentLists, nodePathOf, type SentList } from '@stormglass/core';
import type { SentItem, SentKeys } from '../protocol/values/family-keys.ts';
import type { ResponseRecord } from '../ports/fetch-service.ts';

interface Known {
  readonly eachKey: string | undefined;
  digests: string;
  /** Whether an intent already contains these digests. */
  isSaved: boolean;
  readonly sent: Set<number>;
}

const listOf = ({ eachKey, digests, sent }: Known): SentList => ({
  eachKey,
  digests,
  sent: [...sent],
});

export class SentLists {
  readonly #lists = new Map<string, Known>();

  readonly #senders = new Set<string>();

  /** Call for each unsafe request of the call at `path`. */
  note(path: string, items: readonly SentItem[] = []): void {
    this.#senders.add(nodePathOf(path));
    for (const { list, index, eachKey, digests } of items) {
      const known = this.#lists.get(list) ?? {
        eachKey,
        digests: '',
        isSaved: false,
        sent: new Set(),
      };
      this.#lists.set(list, known);
      if (eachKey === undefined) known.sent.add(index);
      if (digests === undefined || known.digests.startsWith(digests)) continue;
      known.digests = joinSentLists(
        { digests: known.digests, sent: [] },
        { digests, sent: [] },
      ).digests;
      known.isSaved = false;
    }
  }

  /** Loads a run's records from before a restart, in any order. */
  noteSaved(records: readonly ResponseRecord[]): void {
    for (const { unsafe, intent } of records.toSorted((a, b) => a.ordinal - b.ordinal))
      if (unsafe !== undefined) this.note(unsafe.node, intent?.items);
  }

  /**
   * Prepares the items for the intent of a request that was passed to {@link note}. Only the first intent for
   * a list includes its digests.
   */
  toSave(items: readonly SentItem[]): SentItem[] {
    return items.map((item) => {
      const known = this.#lists.get(item.list);
      const digests = known?.isSaved === false ? known.digests : undefined;
      if (known !== undefined) known.isSaved = true;
      return { ...item, digests };
    });
  }

  get(list: string): SentList | undefined {
    const known = this.#lists.get(list);
    return known && listOf(known);
  }

  all(): SentKeys {
    const lists = [...this.#lists].map(([id, known]): [string, SentList] => [id, listOf(known)]);
    return { lists, senders: [...this.#senders] };
  }
}
