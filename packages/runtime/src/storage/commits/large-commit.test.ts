// A commit that is too large for one event-loop turn, on a node with two writes per part.
import {
  type Capsule,
  clockOf,
  type Dependencies,
  dependenciesOf,
  EMPTY_CLOCK,
  registerOf,
} from '@stormglass/core';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { diskCodecs } from '../../memory/disk-codecs.ts';
import type { Store } from '../../ports/store.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { HashRing } from '../hash-ring.ts';
import { StorageNode } from '../storage-node.ts';

const keys = ['a', 'b', 'c', 'd', 'e', 'f'];
const shared: Dependencies = new Map([...keys, 'read'].map((key) => [key, clockOf([['w1.1', 1]])]));
const codecs = diskCodecs();

async function nodeOn(store: Store, incarnation: number) {
  const stage = new RoleStage();
  const node = new StorageNode({
    ...{ id: 's1', incarnation, ports: stage.ports, store, ring: new HashRing(['s1']) },
    ...{ codec: codecs.value, recordCodec: codecs.record, answerCodec: codecs.answer },
    outboxCodec: codecs.outbox,
    writesPerPartMax: 2,
    onStoreFailure: (cause) => expect.unreachable(String(cause)),
  });
  await node.term.recover();
  const takeTurns = async (count = 30) => {
    for (let turn = 0; turn < count; turn += 1) {
      stage.advance(0);
      await nextTurn();
    }
  };
  const commit = (request: number, written: readonly string[]) => {
    const dot = { writer: 'w1.1', counter: 1, timestamp: 1, context: EMPTY_CLOCK };
    const capsule = registerOf({ ...dot, dependencies: shared, value: '1' });
    node.receive({
      ...{ type: 'storage.commit', request, from: 'scheduler', trace: false },
      ...{ invocation: `i${request}`, attempt: 1, ordinal: 1 },
      writes: written.map((key) => [key, capsule]),
    });
  };
  const readAll = async () => {
    for (const key of keys) {
      node.receive({
        type: 'storage.get',
        request: 1,
        from: 'client',
        keyspace: 'user',
        key,
        subscribe: false,
      });
    }
    await takeTurns();
    return stage
      .take('storage.get-result')
      .flatMap(({ found }): Capsule[] => (found === 'absent' ? [] : [found]));
  };
  return { stage, takeTurns, commit, readAll };
}

test('[STO15] a small commit is answered while a large one is half merged', async () => {
  const store = memoryStore();
  const { stage, takeTurns, commit } = await nodeOn(store, 1);
  commit(1, keys);
  while ((await store.count('user/')) === 0) await takeTurns(1);
  commit(2, ['small']);
  await takeTurns();
  expect(stage.take('storage.write-result').map(({ request }) => request)).toEqual([2, 1]);
});

// Three parts and the head of the record are four saves; three merges follow.
test.each([0, 1, 2, 3, 4, 5, 6, 7])(
  '[STO15] after a crash following save %i, a large commit is either complete or absent',
  async (saves) => {
    const store = memoryStore();
    let left = saves;
    const crashing: Store = {
      ...store,
      save: (...batch) => {
        left -= 1;
        return left < 0 ? Promise.withResolvers<void>().promise : store.save(...batch);
      },
    };
    const first = await nodeOn(crashing, 1);
    first.commit(1, keys);
    await first.takeTurns();
    expect(first.stage.take('storage.write-result')).toHaveLength(saves === 7 ? 1 : 0);

    const second = await nodeOn(store, 2);
    await second.takeTurns();
    const found = await second.readAll();
    expect(found.map((one) => dependenciesOf(one))).toEqual(
      saves < 4 ? [] : keys.map(() => shared),
    );
    expect(await store.count('!commit')).toBe(0);
  },
);
