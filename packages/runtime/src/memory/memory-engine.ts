/**
 * The Engine port without a database: the in-memory fake of PostgreSQL, for tests and the simulator. Each
 * statement takes effect when it is called.
 */
import { assert } from '@stormglass/core';
import type {
  Batch,
  Engine,
  EngineChange,
  EngineRange,
  EngineView,
  MemberBeat,
  MemberId,
  StoreName,
  StorePosition,
} from '../ports/engine.ts';
import { keysWithin, type StoreEntry } from '../ports/store.ts';

export interface MemoryEngine extends Engine {
  /**
   * Returns an independent copy of the data, which sees no later changes. It models a backup or a deposed
   * primary.
   */
  readonly copy: () => MemoryEngine;
}

interface Tables {
  epoch: number;
  state: string;
  readonly members: Map<MemberId, MemberBeat>;
  readonly positions: Map<StoreName, StorePosition>;
  readonly records: Map<StoreName, Map<string, Uint8Array>>;
}

const positionOf = (tables: Tables, store: StoreName): StorePosition =>
  tables.positions.get(store) ?? { term: 0, batch: 0 };

function recordsOf({ records }: Tables, store: StoreName): Map<string, Uint8Array> {
  const found = records.get(store) ?? new Map<string, Uint8Array>();
  records.set(store, found);
  return found;
}

function change(tables: Tables, { epoch, state, ended, joined, moved }: EngineChange): boolean {
  const { members, positions } = tables;
  if (tables.epoch !== epoch) return false;
  if (ended.some(({ member, beat }) => members.get(member)?.beat !== beat)) return false;
  tables.epoch += 1;
  tables.state = state;
  for (const { member } of ended) members.delete(member);
  for (const member of joined) {
    assert(!members.has(member), `${member} joins twice`);
    members.set(member, { member, beat: 0, report: '' });
  }
  for (const { store, term } of moved) positions.set(store, { term, batch: 0 });
  return true;
}

function passesFence({ positions }: Tables, { store, term, batch }: Batch): boolean {
  const position = positions.get(store);
  return position?.term === term && (position.batch === batch || position.batch === batch - 1);
}

function saveAll(tables: Tables, batches: readonly Batch[]): boolean[] {
  const fenced = batches.filter((batch) => !passesFence(tables, batch));
  const broken = new Set(fenced.flatMap(({ tie }) => tie ?? []));
  return batches.map((batch) => !broken.has(batch.tie ?? 0) && save(tables, batch));
}

function save(tables: Tables, saved: Batch): boolean {
  const { store, term, batch, entries, removed } = saved;
  const keys = new Set([...entries.map(({ key }) => key), ...removed]);
  assert(keys.size === entries.length + removed.length, 'A batch has each key once');
  if (!passesFence(tables, saved)) return false;
  tables.positions.set(store, { term, batch });
  const records = recordsOf(tables, store);
  for (const { key, bytes } of entries) records.set(key, new Uint8Array(bytes));
  for (const key of removed) records.delete(key);
  return true;
}

function scan(records: ReadonlyMap<string, Uint8Array>, range: EngineRange): StoreEntry[] {
  const { limit, bytesMax = Infinity } = range;
  const entries: StoreEntry[] = [];
  let found = 0;
  for (const key of keysWithin(range, records.keys())) {
    if (entries.length >= limit || found >= bytesMax) break;
    const bytes =
      (range.isKeysOnly === true ? undefined : records.get(key)?.slice()) ?? new Uint8Array();
    entries.push({ key, bytes });
    found += bytes.length;
  }
  return entries;
}

function engineOver(tables: Tables, nowMs: () => number): MemoryEngine {
  const { members } = tables;
  const view = (): EngineView => {
    const { epoch, state } = tables;
    return { epoch, state, nowMs: nowMs(), members: [...members.values()] };
  };
  return {
    view: async () => view(),
    beat: async (member, report) => {
      const last = members.get(member);
      if (last === undefined) return undefined;
      members.set(member, { member, beat: last.beat + 1, report });
      return view();
    },
    change: async (next) => change(tables, next),
    save: async (batches) => saveAll(tables, batches),
    load: async (keys) =>
      keys.map(({ store, key }) => ({
        ...positionOf(tables, store),
        bytes: recordsOf(tables, store).get(key)?.slice(),
      })),
    scan: async (store, range) => ({
      ...positionOf(tables, store),
      entries: scan(recordsOf(tables, store), range),
    }),
    count: async (store, prefix) => {
      const found = [...recordsOf(tables, store)].filter(([key]) => key.startsWith(prefix));
      const bytes = found.reduce((sum, [key, value]) => sum + key.length + value.length, 0);
      return { ...positionOf(tables, store), keys: found.length, bytes };
    },
    confirm: async (store) => positionOf(tables, store),
    copy: () => {
      const records = new Map([...tables.records].map(([store, all]) => [store, new Map(all)]));
      const positions = new Map(tables.positions);
      return engineOver({ ...tables, members: new Map(members), positions, records }, nowMs);
    },
  };
}

/** @param nowMs the database's clock, in milliseconds since 1970 */
export function memoryEngine({ nowMs = (): number => 0 } = {}): MemoryEngine {
  const tables = { members: new Map(), positions: new Map(), records: new Map() };
  return engineOver({ epoch: 0, state: '', ...tables }, nowMs);
}
