/**
 * The storage nodes of a simulated single server as one machine: they start and crash together, and save
 * through the production journal. Without this, each node is a machine of its own.
 */
import { must, type StorageId } from '@stormglass/core';
import {
  APPLIED_KEY,
  decodeJournalRecord,
  Journal,
  JOURNAL_PREFIX,
  LocalNodes,
  replayJournal,
  type Store,
} from '@stormglass/runtime';
import { simTimers } from '../world/sim-clock.ts';
import { SimDisk } from '../world/sim-store.ts';
import type { SimEnvironment } from './sim-environment.ts';
import type { OpenDisk, SharedMachine } from './sim-storage.ts';

/** A store whose calls wait, in order, until `ready` has resolved. */
function after(ready: Promise<void>, store: Store): Store {
  let waiting: (() => void)[] | undefined = [];
  void ready.then(() => {
    for (const call of waiting ?? []) call();
    waiting = undefined;
  });
  const later = <T>(call: () => Promise<T>): Promise<T> =>
    waiting === undefined ? call() : new Promise((resolve) => waiting?.push(() => resolve(call())));
  return {
    load: (key) => later(() => store.load(key)),
    scan: (range) => later(() => store.scan(range)),
    count: (prefix) => later(() => store.count(prefix)),
    save: (entries, removed) => later(() => store.save(entries, removed)),
    remove: (keys) => later(() => store.remove(keys)),
    bytes: () => store.bytes(),
    close: () => store.close(),
  };
}

const fail = (_: StorageId, cause?: unknown): never => {
  throw cause;
};

function start(
  { queue, planted }: SimEnvironment,
  disks: ReadonlyMap<StorageId, OpenDisk>,
): ReturnType<SharedMachine['start']> {
  const bases = new Map([...disks].map(([id, { store }]) => [id, store]));
  const ready = replayJournal(bases, fail);
  const { lifetime } = must([...disks.values()][0], 'there is a storage node');
  const journal = new Journal({
    stores: new Map([...bases].map(([id, store]) => [id, after(ready, store)])),
    timers: simTimers(queue, lifetime),
    onStoreFailure: fail,
  });
  const localNodes = planted?.localNodes?.(journal) ?? new LocalNodes({ stores: journal });
  return { stores: journal.stores, localNodes };
}

function replayed(disks: ReadonlyMap<StorageId, SimDisk>): ReadonlyMap<StorageId, SimDisk> {
  const [first] = disks.values();
  const records = [...(first?.entries ?? [])].filter(([key]) => key.startsWith(JOURNAL_PREFIX));
  const copies = new Map<StorageId, SimDisk>();
  for (const [id, { entries }] of disks) {
    const copy = new SimDisk();
    for (const [key, bytes] of entries) copy.entries.set(key, bytes);
    const applied = Number(String.fromCharCode(...(entries.get(APPLIED_KEY) ?? [])));
    for (const [name, record] of records) {
      if (Number(name.slice(JOURNAL_PREFIX.length)) <= applied) continue;
      for (const [, key, bytes] of decodeJournalRecord(record).filter(([node]) => node === id)) {
        if (bytes === undefined) copy.entries.delete(key);
        else copy.entries.set(key, bytes);
      }
    }
    copies.set(id, copy);
  }
  return copies;
}

export const journaledMachine: SharedMachine = { start, replayed };
