/**
 * Asks storage nodes for the names of their keys in a range, and makes one page of the answers.
 */
import { epochOf, type StorageId } from '@stormglass/core';
import { ENGINE_STORE_TIMEOUT_MS, REQUEST_RETRY_MS } from '../limits.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import { type Address, storageAddress } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { Requests } from './requests.ts';
import { type KeyRange, mergeAnswers, type ScannedKeys } from './scan-answers.ts';

type ScanResult = MessageOf<'storage.scan-result'>;
/** Qualified keys with their epochs. */
type StoredNames = ScannedKeys<number>;

export class NameScans {
  readonly #from: Address;
  readonly #requests: Requests<ScanResult>;

  constructor(ports: Ports, from: Address, incarnation: number) {
    this.#from = from;
    this.#requests = new Requests(ports, incarnation);
  }

  /**
   * @param groups each gets one request, at its first node
   * @param then gets `undefined` if a group has not answered in time
   */
  scan(
    groups: readonly (readonly StorageId[])[],
    range: KeyRange,
    then: (page: StoredNames | undefined) => void,
  ): Cancel {
    const requests: number[] = [];
    const cancel = (): void => {
      for (const request of requests) this.#requests.cancel(request);
    };
    const answers: StoredNames[] = [];
    const onReply = ({ entries, names, complete }: ScanResult): void => {
      const named = names ?? entries.map(([key, capsule]) => [key, epochOf(capsule)] as const);
      if (answers.push({ entries: named, complete }) === groups.length)
        then(mergeAnswers(answers, range.limit));
    };
    const onTimeout = (): void => {
      cancel();
      then(undefined);
    };
    for (const [node = '', ...moreNodes] of groups) {
      const request = this.#requests.nextNumber();
      requests.push(request);
      this.#requests.send(
        storageAddress(node),
        {
          type: 'storage.scan',
          request,
          from: this.#from,
          keyspace: 'user',
          ...range,
          isNamesOnly: true,
          ...(moreNodes.length > 0 && { moreNodes }),
        },
        onReply,
        { retryMs: REQUEST_RETRY_MS, timeoutMs: ENGINE_STORE_TIMEOUT_MS, onTimeout },
      );
    }
    return cancel;
  }

  resend(nodes: readonly StorageId[]): void {
    this.#requests.resend(nodes);
  }

  onScanResult(message: ScanResult): void {
    this.#requests.onReply(message.request, message);
  }

  close(): void {
    this.#requests.close();
  }
}
