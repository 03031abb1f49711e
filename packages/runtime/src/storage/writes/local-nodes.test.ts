// Three storage nodes of one machine, whose saves complete only when the test completes them.
import { type Capsule, type Key, NO_DEPENDENCIES, type StorageId } from '@stormglass/core';
import { expect, test } from 'vitest';
import { createStorageNode, startStorageFromScratch } from '../../cluster/server-roles.ts';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import { type StoreGroup, StoreRefusal } from '../../ports/store.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { HashRing } from '../hash-ring.ts';
import { USER_PREFIX } from '../records/store-key.ts';
import { LocalNodes } from './local-nodes.ts';

const IDS: StorageId[] = ['s1', 's2', 's3'];
const ring = new HashRing(IDS);
const names = Array.from({ length: 50 }, (_, index) => `k${index}`);
const [A = '', B = '', C = ''] = IDS.map((id) =>
  names.find((key) => ring.ownerOf('user', key) === id),
);

const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const counted = (writer: string): Capsule => ({
  kind: 'counter',
  epoch: 0,
  clock: new Map([[writer, 1]]),
  dependencies: NO_DEPENDENCIES,
  shares: new Map([[writer, { up: 1, down: 0 }]]),
});

async function startMachine() {
  const stage = new RoleStage();
  const stores = new Map(IDS.map((id) => [id, memoryStore()]));
  const saves: { readonly parts: number; readonly end: (isRefused?: boolean) => Promise<void> }[] =
    [];
  const disk = { hasRoom: true };
  const save: StoreGroup['save'] = (parts) =>
    new Promise((resolve, reject) => {
      const end = (isRefused = false): Promise<void> => {
        if (isRefused) reject(new StoreRefusal({ type: 'storage-full', detail: 'full' }));
        else for (const { store, entries, removed } of parts) resolve(store.save(entries, removed));
        return settled();
      };
      saves.push({ parts: parts.length, end });
    });
  const localNodes = new LocalNodes({ stores: { save, hasRoom: () => disk.hasRoom } });
  const options = { codecOf: plainDataCodec, onStoreFailure: () => expect.unreachable() };
  const nodes = [...stores].map(([id, store]) =>
    createStorageNode(options, { id, incarnation: 1, ports: stage.ports, store, ring, localNodes }),
  );
  await startStorageFromScratch(nodes, 1);
  let request = 0;
  const commit = (keys: readonly Key[], fields?: Partial<MessageOf<'storage.commit'>>) => {
    const invocation = `i${(request += 1)}`;
    nodes
      .find(({ id }) => id === ring.ownerOf('user', keys[0]!))!
      .receive({
        ...{ type: 'storage.commit', request, from: 'client', invocation, attempt: 1, ordinal: 1 },
        writes: keys.map((key) => [key, counted(invocation)]),
        trace: false,
        ...fields,
      });
    return settled();
  };
  const answers = () =>
    stage.take('storage.write-result').map(({ failure }) => failure?.type ?? 'done');
  const stored = () => Promise.all([...stores.values()].map((store) => store.count(USER_PREFIX)));
  return { stage, localNodes, saves, disk, commit, answers, stored };
}

test('[STO47] a commit over the nodes of one machine is one save, with no message between them', async () => {
  const { stage, saves, commit, answers, stored } = await startMachine();
  await commit([A, B]);
  expect([saves.map(({ parts }) => parts), stage.sent]).toEqual([[2], []]);
  // These commits wait for the first save, and share the next save.
  await commit([B, C]);
  await commit([A, C]);
  await saves.shift()!.end();
  expect([answers(), await stored()]).toEqual([['done'], [1, 1, 0]]);
  stage.advance(0);
  await settled();
  expect(saves.map(({ parts }) => parts)).toEqual([3]);
  await saves.shift()!.end();
  expect([answers(), await stored(), stage.sent]).toEqual([['done', 'done'], [1, 1, 1], []]);
});

test('[STO47] if one node refuses its part of a commit, no node merges its part', async () => {
  const { saves, commit, answers, stored } = await startMachine();
  await commit([B]);
  const ifVersion = new Map<string, number>();
  await commit([A, B], { conditions: new Map([[B, { ifVersion, validatedBy: 'i2' }]]) });
  await commit([A], { reads: new Map([[B, ifVersion]]) });
  expect(answers()).toEqual(['done', 'serialization-failure', 'serialization-failure']);
  expect([saves, await stored()]).toEqual([[], [0, 1, 0]]);
});

test('[STO16] a refused save also refuses the commits that build on it, on all their nodes', async () => {
  const { saves, commit, answers, stored } = await startMachine();
  await commit([A, B]);
  await commit([C, B]);
  await saves.shift()!.end(true);
  expect(answers()).toEqual(['storage-full', 'storage-full']);
  expect([saves, await stored()]).toEqual([[], [0, 0, 0]]);
  await commit([C, B]);
  await saves.shift()!.end();
  expect([answers(), await stored()]).toEqual([['done'], [0, 1, 1]]);
});

test('[STO47] a node that leaves waits for its parts of commits, and later commits take two phases', async () => {
  const { stage, localNodes, saves, commit } = await startMachine();
  const left: StorageId[] = [];
  await commit([A, B]);
  localNodes.withdraw('s2', () => left.push('s2'));
  await commit([A, B]);
  expect([left, stage.take('storage.prepare').length]).toEqual([[], 1]);
  await saves.shift()!.end();
  expect(left).toEqual(['s2']);
  await commit([A, C]);
  expect(localNodes.remove('s3')).toEqual(['s1', 's3']);
});

test('[STO47] on a nearly full disk a commit takes two phases', async () => {
  const { stage, saves, disk, commit } = await startMachine();
  disk.hasRoom = false;
  await commit([A, B]);
  expect([saves, stage.take('storage.prepare').length]).toEqual([[], 1]);
});
