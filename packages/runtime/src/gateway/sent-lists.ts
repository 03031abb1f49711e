/**
 * The nodes of one run that have made unsafe requests, and the lists whose items have sent their keys with
 * those, over all its attempts.
 */
import { joinSentLists, nodePathOf, type SentList } from '@stormglass/core';
import type { SentItem, SentKeys } from '../protocol/values/family-keys.ts';
import type { ResponseRecord } from '../ports/fetch-service.ts';

interface Known {
  readonly eachKey: string | undefined;
  digests: string;
  /** An intent has these digests. */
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

  /** Takes the records of a run from before a restart, in any order. */
  noteSaved(records: readonly ResponseRecord[]): void {
    for (const { unsafe, intent } of records.toSorted((a, b) => a.ordinal - b.ordinal))
      if (unsafe !== undefined) this.note(unsafe.node, intent?.items);
  }

  /** The items for the intent of a request that has been noted. Only the first has the digests of a list. */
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
