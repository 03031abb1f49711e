/**
 * What the history's thread does for the server, in the order in which it is asked.
 */
import type { InvocationId } from '@stormglass/core';
import type { DefinitionKind } from '../catalog/program.ts';
import { BlockStore } from './block-store.ts';
import type { Block } from './block.ts';
import { Database } from './database.ts';
import type { KeyPastQuery } from './key-past.ts';
import type { RunFilter } from './run-filter.ts';
import type { RunRecord } from './run-record.ts';

export interface HistorySettings {
  readonly path: string;
  readonly bytesMax: number;
}

/** Reading needs the schemas of events, which a start should not wait for. */
const readers = () => import('./readers.ts');

export function makeHistoryService({ path, bytesMax }: HistorySettings) {
  const database = new Database(path, bytesMax);
  const store = new BlockStore(database);
  return {
    range: () => ({ oldest: store.oldest, newest: store.newest }),
    /** What the start does not wait for. The budget may have been lowered. */
    prepare: async () => {
      database.transaction(false, () => store.makeRoom());
      await readers();
    },
    /** @returns the oldest block that is left */
    append: (block: Block): number => {
      store.append(block);
      return store.oldest;
    },
    status: () => store.status(),
    runCounts: (kind: DefinitionKind, id: string) => store.runCounts(kind, id),
    known: (ids: readonly InvocationId[]) => ids.filter((id) => store.find(id) !== undefined),
    find: async (id: InvocationId) => (await readers()).pinnedRun(store, id) ?? store.find(id)?.run,
    list: async (filter: RunFilter, limit: number) =>
      (await readers()).findRuns(store, filter, limit),
    pin: async (id: InvocationId, pinned: boolean) =>
      (await readers()).setPinned(store, id, pinned),
    keyPast: async (query: KeyPastQuery) => (await readers()).readKeyPast(store, query),
    trace: async (run: Pick<RunRecord, 'id' | 'firstBlock'>, withKeys: boolean) => {
      const { pinnedTrace, readTrace, textOfTrace } = await readers();
      const copy = run.firstBlock < store.oldest ? pinnedTrace(store, run.id) : undefined;
      return textOfTrace(copy ?? readTrace(store, run, withKeys), withKeys);
    },
    close: () => database.close(),
  };
}

export type HistoryService = ReturnType<typeof makeHistoryService>;
