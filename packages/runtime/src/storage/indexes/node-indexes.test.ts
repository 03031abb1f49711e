// The entries of a storage node's index, when a value is damaged.
import { type Capsule, deletion, NO_DEPENDENCIES } from '@stormglass/core';
import { expect, test } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import { type Store, StoreRefusal } from '../../ports/store.ts';
import type { RoleMessage } from '../../protocol/role-message.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { HashRing } from '../hash-ring.ts';
import { parseStoredCapsule } from '../records/stored-capsule.ts';
import { StorageNode } from '../storage-node.ts';

/** A put of the value, or a delete if there is none. */
const register = (value: unknown): Capsule => {
  const by = { writer: 'x', counter: 1, timestamp: 1, dependencies: NO_DEPENDENCIES };
  const deleted = deletion(undefined, by);
  if (deleted.kind !== 'register' || value === undefined) return deleted;
  const writes = deleted.writes.map((write) => ({ ...write, value: JSON.stringify(value) }));
  return { ...deleted, writes };
};

/** A node with the open orders `a` and `b` under an index of their state. The record of `a` is damaged. */
async function nodeWithDamage() {
  const stage = new RoleStage();
  const base = memoryStore();
  const damaged = new Set<string>();
  const store: Store = {
    ...base,
    load: async (key) => {
      if (damaged.has(key)) throw new StoreRefusal({ type: 'damaged-record', detail: key });
      return base.load(key);
    },
  };
  const node = new StorageNode({
    ...{ id: 's1', incarnation: 1, store, ring: new HashRing(['s1']), ports: stage.ports },
    codec: plainDataCodec(parseStoredCapsule),
    recordCodec: plainDataCodec((value) => value as never),
    answerCodec: plainDataCodec((value) => value as never),
    outboxCodec: plainDataCodec((value) => value as never),
    onStoreFailure: (cause) => expect.unreachable(String(cause)),
  });
  await node.term.recover();
  // Before its first start, a node reads the values that it counts.
  await node.term.startFromScratch(1);
  const send = async (message: object): Promise<void> => {
    node.receive({ request: 1, from: 'cache/w1', keyspace: 'user', ...message } as RoleMessage);
    // A build has two steps, each after a pause.
    for (let turn = 0; turn < 3; turn += 1) {
      await new Promise((resolve) => setImmediate(resolve));
      stage.advance(1);
    }
  };
  const write = (key: string, capsule: Capsule) =>
    send({ type: 'storage.merge', writes: [[key, capsule]], trace: false });
  const count = async (where: object) => {
    const options = JSON.stringify({ index: 'by-state', where });
    const positions = { method: 'count', options, share: 99 };
    await send({ type: 'storage.scan', prefix: '', limit: 99, positions });
    return stage.take('storage.scan-result')[0]?.found?.count;
  };
  const index = { id: '1', name: 'by-state', prefix: '', fields: ['state'] };
  await send({ type: 'storage.indexes', space: 'main', list: { revision: 1, indexes: [index] } });
  await write('a', register({ state: 'open' }));
  await write('b', register({ state: 'open' }));
  damaged.add('user/a');
  node.releaseMemory();
  return { write, count };
}

test.each([
  { what: 'another state', value: { state: 'paid' }, all: 2, open: 1 },
  { what: 'the same state', value: { state: 'open' }, all: 2, open: 2 },
  { what: 'a delete', value: undefined, all: 1, open: 1 },
])(
  '[QRY7] counts are right after $what has replaced a damaged value',
  async ({ value, all, open }) => {
    const { write, count } = await nodeWithDamage();
    expect(await count({ state: 'open' })).toBe(2);
    await write('a', register(value));
    expect([await count({}), await count({ state: 'open' })]).toEqual([all, open]);
  },
);
