// Three storage nodes with in-memory stores. The test delivers their messages and advances their time.
import { type Capsule, NO_DEPENDENCIES, type StorageId, valueOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { createStorageNode, startStorageFromScratch } from '../../cluster/server-roles.ts';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import type { Store } from '../../ports/store.ts';
import type { RoleMessage } from '../../protocol/role-message.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { HashRing } from '../hash-ring.ts';
import { REPLICA_PREFIX, replicaListKeyOf, replicaValueKeyOf } from '../records/store-key.ts';
import { repartitionRecords } from '../terms/repartition.ts';
import { nodesForReplicas } from './place-replicas.ts';

const KEY = 'likes';
const storesOf = (ids: StorageId[]) => new Map(ids.map((id) => [id, memoryStore()]));

const counted = (writer: string, up: number): Capsule => ({
  kind: 'counter',
  epoch: 0,
  clock: new Map([[writer, up]]),
  dependencies: NO_DEPENDENCIES,
  shares: new Map([[writer, { up, down: 0 }]]),
});

async function startNodes({
  stores = storesOf(['s1', 's2', 's3']),
  incarnation = 1,
  hotKeyWrites = 0,
}: {
  stores?: Map<StorageId, Store>;
  incarnation?: number;
  hotKeyWrites?: number;
} = {}) {
  const stage = new RoleStage();
  const ring = new HashRing([...stores.keys()]);
  const { ports } = stage;
  const onStoreFailure = (_: StorageId, cause: unknown) => expect.unreachable(String(cause));
  const options = { codecOf: plainDataCodec, hotKeyWrites, onStoreFailure };
  const nodes = [...stores].map(([id, store]) =>
    createStorageNode(options, { id, incarnation, ports, store, ring }),
  );
  const owner = nodes.find(({ id }) => id === ring.ownerOf('user', KEY))!;
  /** Delivers the messages between nodes until none is left. No time passes. */
  const settle = async (): Promise<void> => {
    for (let turn = 0; turn < 300; turn += 1) {
      await Promise.resolve();
      const index = stage.sent.findIndex(({ to }) => to.startsWith('storage/'));
      if (index === -1) continue;
      const { to, message } = stage.sent.splice(index, 1)[0]!;
      nodes.find(({ address }) => address === to)!.receive(message);
      turn = 0;
    }
  };
  const send = (node: StorageId, message: RoleMessage): Promise<void> => {
    stage.sent.push({ to: `storage/${node}`, message });
    return settle();
  };
  let request = 0;
  const envelope = () => ({ request: (request += 1), from: 'client' });
  const write = (node: StorageId, capsule: Capsule) =>
    send(node, {
      ...{
        type: 'storage.commit',
        ...envelope(),
        invocation: `i${request}`,
        attempt: 1,
        ordinal: 1,
      },
      writes: [[KEY, capsule]],
      trace: false,
      ...(node !== owner.id && { replicas: new Map([[KEY, node]]) }),
    });
  const read = async (node: StorageId, isAny = false) => {
    const get = { keyspace: 'user', key: KEY, subscribe: false, isAny } as const;
    await send(node, { type: 'storage.get', ...envelope(), ...get });
    const { found } = stage.take('storage.get-result')[0]!;
    return found === 'absent' ? found : valueOf(found);
  };
  const replicas = async (count?: number | null) => {
    await send(owner.id, { type: 'storage.replicas', ...envelope(), key: KEY, count });
    return stage.take('storage.replicas-result')[0]!.nodes;
  };
  const scan = async () => {
    const range = { keyspace: 'user', prefix: '', limit: 10 } as const;
    await send(owner.id, { type: 'storage.scan', ...envelope(), ...range });
    return stage.take('storage.scan-result')[0]!.entries.map(([, value]) => valueOf(value));
  };
  const pass = (ms: number): Promise<void> => {
    stage.advance(ms);
    return settle();
  };
  await Promise.all([startStorageFromScratch(nodes, incarnation), settle()]);
  await settle();
  return { stage, stores, nodes, owner, settle, write, read, scan, replicas, pass };
}

/** The owner has counted 1. Its replicas have counted 10 and 100, and have not gossiped yet. */
async function startDiverged() {
  const started = await startNodes();
  await started.write(started.owner.id, counted('a', 1));
  const [, first = '', second = ''] = await started.replicas(3);
  await started.write(first, counted('b', 10));
  await started.write(second, counted('c', 100));
  return { ...started, holders: [started.owner.id, first, second] };
}

test('[STO40] replicas accept writes independently, are equal after one gossip, and do not count as keys', async () => {
  const { holders, read, pass, nodes } = await startDiverged();
  const values = async () => [
    await read(holders[0]!, true),
    await read(holders[1]!, true),
    await read(holders[2]!, true),
  ];
  expect(await values()).toEqual(['1', '11', '101']);
  await pass(100);
  expect(await values()).toEqual(['111', '111', '111']);
  expect(nodes.map(({ keys }) => keys).toSorted((a, b) => a - b)).toEqual([0, 0, 1]);
});

test('[STO41] a get collects the writes of all replicas', async () => {
  const { owner, read } = await startDiverged();
  expect(await read(owner.id)).toBe('111');
});

test('[STO41] a scan collects the writes of all replicas', async () => {
  const { scan } = await startDiverged();
  expect(await scan()).toEqual(['111']);
});

/** Wraps the store so that its scans skip this record, as if it had failed its checksum. */
const withDamage = (store: Store, damaged: string): Store => ({
  ...store,
  scan: async (range) => (await store.scan(range)).filter(({ key }) => key !== damaged),
});

test.each([
  ['the owner', [0]],
  ['a replica', [1]],
  ['all holders', [0, 1, 2]],
])('[STO44] a damaged list at %s loses no write, and leaves no record', async (_, places) => {
  const { stores, holders } = await startDiverged();
  for (const node of places.map((place) => holders[place]!))
    stores.set(node, withDamage(stores.get(node)!, replicaListKeyOf(KEY)));
  const { owner, read, replicas } = await startNodes({ stores, incarnation: 2 });
  expect(await read(owner.id)).toBe('111');
  await replicas(null);
  for (const store of stores.values()) expect(await store.count(REPLICA_PREFIX)).toBe(0);
});

test('[STO44] a damaged replica loses only what it had not gossiped', async () => {
  const { stores, holders, pass, write } = await startDiverged();
  const node = holders[1]!;
  await pass(100);
  await write(node, counted('b', 20));
  stores.set(node, withDamage(stores.get(node)!, replicaValueKeyOf(KEY, node)));
  const { owner, read, replicas } = await startNodes({ stores, incarnation: 2 });
  expect([await read(owner.id), await replicas()]).toEqual(['111', holders]);
});

test('[STO44] replicas are recalled although their owner has lost its whole store', async () => {
  const { stores, holders } = await startDiverged();
  stores.set(holders[0]!, memoryStore());
  const { owner, read } = await startNodes({ stores, incarnation: 2 });
  expect(await read(owner.id)).toBe('111');
  for (const store of stores.values()) expect(await store.count(REPLICA_PREFIX)).toBe(0);
});

test('[STO44] a replica that is left from an earlier start does not count twice', async () => {
  const { stores, holders } = await startDiverged();
  const store = stores.get(holders[1]!)!;
  const left = await store.scan({ prefix: REPLICA_PREFIX, limit: 2 });
  await (await startNodes({ stores, incarnation: 2 })).replicas(null);
  await store.save(left);
  const { owner, read } = await startNodes({ stores, incarnation: 3 });
  expect([await read(owner.id), await store.count(REPLICA_PREFIX)]).toEqual(['111', 0]);
});

test('[STO42] [STO43] a start first recalls the replicas, and then restores their fixed number', async () => {
  const { stores } = await startDiverged();
  const { owner, read, replicas } = await startNodes({ stores, incarnation: 2 });
  expect(await read(owner.id, true)).toBe('111');
  expect(await replicas()).toHaveLength(3);
});

test.each([[['s1']], [['s1', 's2', 's3', 's4', 's5']]])(
  '[STO42] an import to %j includes the writes that only the replicas had',
  async (to) => {
    const { stores: from } = await startDiverged();
    const stores = storesOf(to);
    const strays = await repartitionRecords({
      ...{ from, to, codecOf: plainDataCodec },
      add: (node, entry) => void stores.get(node)!.save([entry]),
      onPage: async () => undefined,
    });
    const { owner, read, replicas } = await startNodes({ stores, incarnation: 2 });
    expect([strays, await read(owner.id, true)]).toEqual([0, '111']);
    expect(await replicas()).toHaveLength(Math.min(3, to.length));
  },
);

test('[STO43] a node whose replicas are on hold has none, and a write to a former replica reaches the owner', async () => {
  const { owner, holders, settle, write, read, replicas, stores } = await startDiverged();
  await Promise.all([owner.term.holdReplicas(), settle()]);
  expect(await stores.get(holders[1]!)!.count('!replica')).toBe(0);
  await write(holders[1]!, counted('b', 20));
  expect([await replicas(), await read(owner.id, true)]).toEqual([[owner.id], '121']);
  owner.term.allowReplicas();
  expect(await replicas()).toEqual(holders);
});

test('[STO43] a hot key has replicas until its writes have been low for a minute', async () => {
  const { stage, owner, write, replicas, pass } = await startNodes({ hotKeyWrites: 5 });
  for (let count = 1; count <= 6; count += 1) await write(owner.id, counted('a', count));
  await pass(1_000);
  for (let second = 0; second < 59; second += 1) await pass(1_000);
  expect(await replicas()).toHaveLength(2);
  await pass(1_000);
  expect(await replicas()).toHaveLength(1);
  expect(stage.take('scheduler.replicas-planned')).toMatchObject([
    { add: 1, why: 'It receives 6 writes a second, and counts as hot above 5.' },
    { add: -1 },
  ]);
});

test('replicas go to other machines first, the least busy before the others', () => {
  const machines = { s1: 'm1', s2: 'm1', s3: 'm2', s4: 'm2', s5: 'm3' } as Record<string, string>;
  const holderOf = (node: string) => ({
    machine: machines[node]!,
    busy: machines[node] === 'm2' ? 0.9 : 0.1,
  });
  expect(nodesForReplicas('s1', Object.keys(machines), holderOf)).toEqual(['s5', 's3', 's2', 's4']);
});
