/**
 * Answers `storage.scan` from the store, with what memory and the replicas know better.
 */
import { epochOf } from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import type { Store } from '../../ports/store.ts';
import type { Address } from '../../ports/transport.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import type { NodeValues } from '../values/node-values.ts';
import { scanRange } from './scan-range.ts';

interface ScansParts {
  readonly address: Address;
  readonly ports: Ports;
  readonly store: Store;
  readonly values: NodeValues;
  readonly replication: Replication;
  readonly failed: (cause: unknown) => void;
}

export class Scans {
  readonly #parts: ScansParts;
  /** Scans in progress, by sender and request number. */
  readonly #underWay = new Set<string>();

  constructor(parts: ScansParts) {
    this.#parts = parts;
  }

  onScan(message: MessageOf<'storage.scan'>): void {
    // Ignore a retry: a second scan of the range would only delay the first.
    const messageId = `${message.from} ${message.request}`;
    if (this.#underWay.has(messageId)) return;
    this.#underWay.add(messageId);
    const { owned } = this.#parts.replication;
    // Replicas neither add nor delete a key, so names need no collecting.
    const replicated = message.isNamesOnly === true ? [] : owned.replicatedKeys();
    const partial = new Map(replicated.map((key) => [storeKeyOf('user', key), key]));
    scanRange(message, {
      store: this.#parts.store,
      nowMs: this.#parts.ports.clock.wallMs(),
      // Prefer memory, because the store may already show a write that is not durable.
      known: (storeKey) =>
        partial.has(storeKey) ? undefined : this.#parts.values.durable.get(storeKey),
      leaving: () => this.#parts.values.groupCommit.leaving(),
      decode: ({ key, bytes }) => {
        if (partial.has(key)) return undefined;
        const stored = this.#parts.values.codec.decode(bytes);
        return stored.layerCount === undefined
          ? this.#parts.values.sinceStart(key, stored)
          : undefined;
      },
      // Through memory, because no save of the key may come between the reads of its head and its layers.
      load: async (storeKey) => {
        const key = partial.get(storeKey);
        if (key !== undefined) await new Promise<void>((resolve) => owned.collect(key, resolve));
        return new Promise((resolve) =>
          this.#parts.values.durable.withLoaded([storeKey], () =>
            resolve(this.#parts.values.durable.get(storeKey) ?? 'absent'),
          ),
        );
      },
    }).then(
      ({ entries, complete }) => {
        this.#underWay.delete(messageId);
        this.#parts.ports.transport.send(message.from, {
          type: 'storage.scan-result',
          request: message.request,
          from: this.#parts.address,
          ...(message.isNamesOnly === true
            ? { entries: [], names: entries.map(([key, capsule]) => [key, epochOf(capsule)]) }
            : { entries: [...entries] }),
          complete,
        });
      },
      (cause: unknown) => this.#parts.failed(cause),
    );
  }
}
