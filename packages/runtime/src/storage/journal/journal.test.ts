// The journal over stores in memory, whose saves the test may refuse or count.
import type { Failure, StorageId } from '@stormglass/core';
import * as fc from 'fast-check';
import { expect, inject, test } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { type Store, StoreRefusal } from '../../ports/store.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { Journal } from './journal.ts';
import { replayJournal } from './replay-journal.ts';

const IDS: readonly StorageId[] = ['s1', 's2', 's3'];
const FULL: Failure = { type: 'storage-full', detail: 'full' };
const ALL = { prefix: '', limit: 1_000 };

const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const entryOf = (key: string, size = 1) => ({ key, bytes: new Uint8Array(size).fill(size) });
const noDamage = (): void => expect.unreachable('nothing is damaged');
const keysIn = async (store: Store | undefined) => (await store!.scan(ALL)).map(({ key }) => key);

function start(bases = new Map(IDS.map((id) => [id, memoryStore()]))) {
  const stage = new RoleStage();
  const saves: StorageId[] = [];
  const full = new Set<StorageId>();
  const watched = (id: StorageId, base: Store): Store => ({
    ...base,
    save: (entries, removed) => {
      saves.push(id);
      return full.has(id) ? Promise.reject(new StoreRefusal(FULL)) : base.save(entries, removed);
    },
    reserve: () => (full.has(id) ? FULL : undefined),
  });
  const journal = new Journal({
    stores: new Map([...bases].map(([id, base]) => [id, watched(id, base)])),
    timers: stage.ports.timers,
    onStoreFailure: (_, cause) => expect.unreachable(String(cause)),
  });
  const store = (id: StorageId): Store => journal.stores.get(id)!;
  const saveAll = (key: string) =>
    journal.save(IDS.map((id) => ({ store: store(id), entries: [entryOf(key)], removed: [] })));
  const checkpoint = (): Promise<void> => {
    stage.advance(100);
    return settled();
  };
  return { bases, journal, store, saves, full, saveAll, checkpoint };
}

test('[STO48] a save to several stores is one save, and a checkpoint leaves no journal', async () => {
  const { bases, store, saves, saveAll, checkpoint } = start();
  await saveAll('a');
  await saveAll('b\uD800');
  expect(saves).toEqual(['s1', 's1']);
  await checkpoint();
  expect(saves).toEqual(['s1', 's1', 's2', 's3']);
  expect(await keysIn(bases.get('s1'))).toEqual(['a', 'b\uD800']);
  expect(await keysIn(bases.get('s3'))).toEqual(['!applied', 'a', 'b\uD800']);
  await saveAll('c');
  expect([await store('s2').load('c'), await store('s2').count('c')]).toEqual([
    Uint8Array.of(1),
    1,
  ]);
});

test('[STO48] a store without room refuses the whole save, or keeps the journal until it has some', async () => {
  const { bases, store, full, saveAll, checkpoint } = start();
  await saveAll('taken');
  full.add('s2');
  await expect(saveAll('refused')).rejects.toThrow(StoreRefusal);
  await expect(store('s2').save([entryOf('refused')])).rejects.toThrow(StoreRefusal);
  await checkpoint();
  expect(await keysIn(store('s2'))).toEqual(['taken']);
  await replayJournal(bases, noDamage);
  for (const id of IDS) expect(await keysIn(bases.get(id))).toEqual(['taken']);
});

test('[STO48] a checkpoint does not pass a record whose save is reported late', async () => {
  const bases = new Map(IDS.map((id) => [id, memoryStore()]));
  const first = bases.get('s1')!;
  const reports = [Promise.withResolvers<void>().promise];
  const save: Store['save'] = (entries, removed) => {
    const report = reports.shift();
    return first.save(entries, removed).then(() => report);
  };
  const { store, saveAll, checkpoint } = start(new Map(bases).set('s1', { ...first, save }));
  void saveAll('a');
  void store('s2').save([entryOf('b')]);
  await settled();
  await checkpoint();
  await replayJournal(bases, noDamage);
  expect(await keysIn(bases.get('s2'))).toEqual(['a', 'b']);
});

test('[STO48] a small and a large save to one store stay behind a record in progress', async () => {
  const bases = new Map(IDS.map((id) => [id, memoryStore()]));
  const first = bases.get('s1')!;
  const durable = Promise.withResolvers<void>();
  const save: Store['save'] = (entries, removed) =>
    durable.promise.then(() => first.save(entries, removed));
  const { store, saveAll } = start(new Map(bases).set('s1', { ...first, save }));
  const saved = [
    saveAll('a'),
    store('s2').save([entryOf('a', 2)]),
    store('s3').save([entryOf('a', 1_100_000)]),
  ];
  await settled();
  durable.resolve();
  await Promise.all(saved);
  expect((await store('s2').load('a'))?.length).toBe(2);
  expect((await store('s3').load('a'))?.length).toBe(1_100_000);
});

test('[STO48] a close waits for a record in progress', async () => {
  const bases = new Map(IDS.map((id) => [id, memoryStore()]));
  const first = bases.get('s1')!;
  const save: Store['save'] = (entries, removed) =>
    settled().then(() => first.save(entries, removed));
  const { journal, saveAll } = start(new Map(bases).set('s1', { ...first, save }));
  void saveAll('a');
  await journal.close();
  expect(await keysIn(first)).toContain('a');
});

test('[STO48] a replay changes nothing before it has reported a damaged record', async () => {
  const { bases, saveAll } = start();
  await saveAll('a');
  const damage = new StoreRefusal({ type: 'damaged-record', detail: 'damaged' });
  const damaged = new Map(bases).set('s3', {
    ...bases.get('s3')!,
    load: () => Promise.reject(damage),
  });
  const replayed = replayJournal(damaged, (id) => {
    throw new Error(id);
  });
  await expect(replayed).rejects.toThrow('s3');
  expect(await keysIn(bases.get('s2'))).toEqual([]);
});

const key = fc.constantFrom('a', 'b', 'c', 'd', 'e\uDC00');
/** Size 0 removes the key. The largest size is too large to be written twice through the journal. */
const size = fc.constantFrom(0, 0, 1, 2, 3, 3, 1_100_000);
const change = fc.dictionary(fc.constantFrom(...IDS), fc.dictionary(key, size, { maxKeys: 3 }));
const step = fc.oneof(
  { weight: 5, arbitrary: fc.array(change, { maxLength: 3 }) },
  fc.constant('checkpoint' as const),
  fc.record({ savesBeforeCrash: fc.nat(5) }),
);

/** Stops a replay after some saves, as a crash would. */
async function interruptReplay(bases: ReadonlyMap<StorageId, Store>, saves: number): Promise<void> {
  let left = saves;
  const dying = (base: Store): Store => {
    const save: Store['save'] = (entries, removed) =>
      (left -= 1) < 0 ? Promise.reject(new StoreRefusal(FULL)) : base.save(entries, removed);
    return { ...base, save, remove: (keys) => save([], keys) };
  };
  const stores = new Map([...bases].map(([id, base]) => [id, dying(base)]));
  await replayJournal(stores, noDamage).catch((error: unknown) => {
    if (!(error instanceof StoreRefusal)) throw error;
  });
}

test('[STO48] reads show the saves in their order, whenever checkpoints and crashes come', async () => {
  const range = fc.record({
    after: fc.option(key, { nil: undefined }),
    limit: fc.integer({ min: 1, max: 5 }),
    bytesMax: fc.integer({ min: 1, max: 9 }),
  });
  const sizesOf = async (
    store: Store,
    { after = '#', ...limits }: { after: string | undefined; limit: number; bytesMax: number },
  ) =>
    (await store.scan({ prefix: '', after, ...limits })).map((one) => [one.key, one.bytes.length]);
  const property = fc.asyncProperty(fc.array(step), range, async (steps, asked) => {
    const models = new Map(IDS.map((id) => [id, memoryStore()]));
    let life = start();
    for (const action of steps) {
      if (action === 'checkpoint') await life.checkpoint();
      else if ('savesBeforeCrash' in action) {
        await life.journal.close();
        await interruptReplay(life.bases, action.savesBeforeCrash);
        await replayJournal(life.bases, noDamage);
        life = start(life.bases);
      } else {
        const saved = action.map((byStore) => {
          const parts = Object.entries(byStore).map(([id, sizes]) => {
            const entries = Object.entries(sizes).flatMap(([name, bytes]) =>
              bytes === 0 ? [] : entryOf(name, bytes),
            );
            const removed = Object.keys(sizes).filter((name) => sizes[name] === 0);
            void models.get(id)!.save(entries, removed);
            return { store: life.store(id), entries, removed };
          });
          return life.journal.save(parts);
        });
        await Promise.all(saved);
      }
      for (const [id, model] of models)
        expect(await sizesOf(life.store(id), asked)).toEqual(await sizesOf(model, asked));
    }
  });
  await fc.assert(property, { numRuns: inject('suite') === 'quick' ? 20 : 60 });
});
