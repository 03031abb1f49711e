/**
 * Answers `storage.scan` from the store, corrected by the values in memory and at the replicas.
 */
import { type Capsule, epochOf, type Key, spaceOf } from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import { ignoreRefusal, type Store } from '../../ports/store.ts';
import type { Address } from '../../ports/transport.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import { APART_KEY } from '../values/deleted-keys.ts';
import type { Expiries } from '../values/expiries.ts';
import type { NodeValues } from '../values/node-values.ts';
import { scanNames, scanRange, type ScanRangeOptions } from './scan-range.ts';
import type { Queries } from './queries.ts';
import type { KeyRange, ScannedKeys } from '../../messaging/scan-answers.ts';
import { latestMsOf } from '../../ports/clock.ts';

type Page = Pick<MessageOf<'storage.scan-result'>, 'entries' | 'names' | 'found' | 'complete'>;

interface ScansParts {
  readonly address: Address;
  readonly ports: Ports;
  readonly store: Store;
  readonly values: NodeValues;
  readonly expiries: Expiries;
  readonly replication: Replication;
  readonly queries: Queries;
  readonly failed: (cause: unknown) => void;
}

export class Scans {
  readonly #parts: ScansParts;
  /** Scans in progress, by sender and request number. */
  readonly #inProgress = new Set<string>();
  #areTombstonesApart = false;

  constructor(parts: ScansParts) {
    this.#parts = parts;
  }

  onScan(message: MessageOf<'storage.scan'>): void {
    // Ignore a retry: a second scan of the range would only delay the first.
    const messageId = `${message.from} ${message.request}`;
    if (this.#inProgress.has(messageId)) return;
    this.#inProgress.add(messageId);
    const { address: from, ports, failed } = this.#parts;
    const reply = (page: Page): void => {
      this.#inProgress.delete(messageId);
      const { request } = message;
      ports.transport.send(message.from, { type: 'storage.scan-result', request, from, ...page });
    };
    this.#pageOf(message).then(reply, (cause: unknown) => failed(cause));
  }

  /** A page of this node's own durable values, including expired values. */
  durableValues(range: KeyRange): Promise<ScannedKeys<Capsule>> {
    return scanRange({ ...range, keyspace: 'user' }, { ...this.#optionsOf([]), nowMs: -Infinity });
  }

  async #pageOf(message: MessageOf<'storage.scan'>): Promise<Page> {
    const { ports, queries } = this.#parts;
    const { isNamesOnly = false, omitsEpochs = false, positions } = message;
    if (positions !== undefined) {
      const dueKeys = () => this.#dueKeys(latestMsOf(ports.clock));
      return {
        entries: [],
        found: await queries.find(spaceOf(message.prefix), positions, dueKeys),
        complete: true,
      };
    }
    // Replicas never add or delete a key, so a scan of names need not collect their writes.
    const options = this.#optionsOf(
      isNamesOnly ? [] : this.#parts.replication.owned.replicatedKeys(),
    );
    const due = isNamesOnly && omitsEpochs ? await this.#dueKeys(options.nowMs) : undefined;
    if (due !== undefined) {
      const { entries: names, complete } = await scanNames(message, options, due);
      return { entries: [], names, complete };
    }
    const { entries, complete } = await scanRange(message, options);
    return isNamesOnly
      ? { entries: [], names: entries.map(([key, capsule]) => [key, epochOf(capsule)]), complete }
      : { entries, complete };
  }

  /** The keys whose record may have no live value, or `undefined` if that may be true of any key. */
  async #dueKeys(nowMs: number): Promise<ReadonlySet<string> | undefined> {
    const { store, expiries } = this.#parts;
    this.#areTombstonesApart ||= (await store.load(APART_KEY).catch(ignoreRefusal)) !== undefined;
    return this.#areTombstonesApart ? expiries.dueAt(nowMs) : undefined;
  }

  #optionsOf(replicated: readonly Key[]): ScanRangeOptions {
    const { store, ports, values, replication } = this.#parts;
    const partial = new Map(replicated.map((key) => [storeKeyOf('user', key), key]));
    return {
      store,
      nowMs: latestMsOf(ports.clock),
      // Prefer memory, because the store may already show a write that is not durable.
      known: (storeKey) => (partial.has(storeKey) ? undefined : values.durable.get(storeKey)),
      leaving: () => values.groupCommit.leaving(),
      decode: ({ key, bytes }) => {
        if (partial.has(key)) return undefined;
        const stored = values.codec.decode(bytes);
        return stored.layerCount === undefined ? values.sinceStart(key, stored) : undefined;
      },
      // Load through the in-memory values, which ensures that the key is not saved between the reads of its
      // head and its layers.
      load: async (storeKey) => {
        const key = partial.get(storeKey);
        if (key !== undefined)
          await new Promise<void>((resolve) => replication.owned.collect(key, resolve));
        return new Promise((resolve) =>
          values.durable.withLoaded([storeKey], () =>
            resolve(values.durable.get(storeKey) ?? 'absent'),
          ),
        );
      },
    };
  }
}
