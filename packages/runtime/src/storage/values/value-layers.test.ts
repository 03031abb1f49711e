// Large sets and maps at a storage node: what is pushed, and what is saved.
import {
  type Capsule,
  clockOf,
  deletion,
  etagOf,
  joinCopies,
  NO_DEPENDENCIES,
  qualify,
  valueOf,
} from '@stormglass/core';
import { expect, test } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import { type Store, StoreRefusal } from '../../ports/store.ts';
import type { MessageOf, RoleMessage } from '../../protocol/role-message.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { HashRing } from '../hash-ring.ts';
import { parseStoredCapsule } from '../records/stored-capsule.ts';
import { repartitionRecords } from '../terms/repartition.ts';
import { StorageNode } from '../storage-node.ts';

const deltaSizes = { pushedBytesMin: 200, layeredBytesMin: 200, headBytesMax: 20 };
const from = 'cache/w1';

class NodeStage extends RoleStage {
  savedBytes = 0;
  readonly damaged = new Set<string>();
  /** The value that the merges of this test add up to. */
  expected: Capsule | undefined;
  store = memoryStore();
  node!: StorageNode;
  readonly key: string;
  #count = 0;

  constructor(key = 'k') {
    super();
    this.key = key;
  }

  async start(): Promise<this> {
    const { store } = this;
    const watched: Store = {
      ...store,
      load: async (key) => {
        if (this.damaged.has(key)) throw new StoreRefusal({ type: 'damaged-record', detail: key });
        return store.load(key);
      },
      save: (entries, removed) => {
        for (const { bytes } of entries) this.savedBytes += bytes.length;
        return store.save(entries, removed);
      },
    };
    this.node = new StorageNode({
      ...{ id: 's1', incarnation: 1, store: watched, ring: new HashRing(['s1']), deltaSizes },
      ports: this.ports,
      codec: plainDataCodec(parseStoredCapsule),
      recordCodec: plainDataCodec((value) => value as never),
      answerCodec: plainDataCodec((value) => value as never),
      outboxCodec: plainDataCodec((value) => value as never),
      onStoreFailure: (cause) => expect.unreachable(String(cause)),
    });
    await this.node.term.recover();
    return this;
  }

  async ask<Type extends RoleMessage['type']>(
    message: object,
    type: Type,
  ): Promise<MessageOf<Type>> {
    this.node.receive({ request: 1, from, keyspace: 'user', ...message } as RoleMessage);
    await new Promise((resolve) => setImmediate(resolve));
    return this.take(type)[0]!;
  }

  write(capsule: Capsule) {
    const message = { type: 'storage.merge', writes: [[this.key, capsule]], trace: false };
    return this.ask(message, 'storage.write-result');
  }

  async merge(kind: 'set' | 'map', names: readonly string[], value = '1'): Promise<void> {
    const count = (this.#count += 1);
    const epoch = this.expected?.kind === kind ? this.expected.epoch : 0;
    const metadata = { epoch, clock: clockOf([['w', count]]), dependencies: NO_DEPENDENCIES };
    const field = { timestamp: count, writer: 'w', value };
    const merged: Capsule =
      kind === 'set'
        ? { kind, ...metadata, elements: new Set(names.map((name) => `"${name}"`)) }
        : { kind, ...metadata, fields: new Map(names.map((name) => [name, field])) };
    this.expected = joinCopies(this.expected, merged);
    const base = count > 1 ? clockOf([['w', count - 1]]) : undefined;
    const { failure } = await this.write({ ...merged, base });
    if (failure !== undefined) throw new Error(`The merge failed: ${JSON.stringify(failure)}`);
  }

  get() {
    return this.ask({ type: 'storage.get', key: this.key, subscribe: true }, 'storage.get-result');
  }

  async layerKeys(): Promise<string[]> {
    return (await this.store.scan({ prefix: '!layer/', limit: 99 })).map(({ key }) => key);
  }
}

const names = (count: number, prefix = 'n'): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}`);
const factsOf = (found: unknown) => [valueOf(found as Capsule), etagOf(found as Capsule)];
const by = { writer: 'x', counter: 1, timestamp: 1, dependencies: NO_DEPENDENCIES };

async function layered(kind: 'set' | 'map', key?: string): Promise<NodeStage> {
  const stage = await new NodeStage(key).start();
  await stage.merge(kind, names(300));
  for (const name of names(12, 'more')) await stage.merge(kind, [name]);
  return stage;
}

test.each(['set', 'map'] as const)(
  '[STO33] merges into a large %s save and push little, and it loads whole after each',
  async (kind) => {
    const stage = await new NodeStage().start();
    await stage.merge(kind, names(400));
    const wholeBytes = stage.savedBytes;
    await stage.get();
    for (let index = 0; index < 60; index += 1) {
      await stage.merge(kind, [`more${index % 50}`], `${index}`);
      if (index % 7 > 0) continue;
      stage.node.releaseMemory();
      expect(factsOf((await stage.get()).found)).toEqual(factsOf(stage.expected));
    }
    expect(stage.savedBytes).toBeLessThan(15 * wholeBytes);
    expect((await stage.layerKeys()).length).toBeGreaterThan(1);
    const { capsule } = stage.take('cache.update')[0]!;
    expect(valueOf(capsule)).toBe(kind === 'set' ? '["more0"]' : '{"more0":0}');
    expect(capsule).toMatchObject({ base: clockOf([['w', 1]]) });
  },
);

test('[STO34] a scan, the usage of a space and a move to other nodes have the whole value', async () => {
  const stage = await layered('map', qualify('sabcdefgh', 'k'));
  const usage = { type: 'storage.usage', spaces: ['sabcdefgh'] };
  const bytes = 'k'.length + valueOf(stage.expected!)!.length;
  const [moved, saves] = [memoryStore(), [] as Promise<void>[]];
  await repartitionRecords({
    ...{ from: new Map([['s1', stage.store]]), to: ['s1'], codecOf: plainDataCodec },
    add: (_, entry) => void saves.push(moved.save([entry])),
    onPage: async () => void (await Promise.all(saves)),
  });
  stage.store = moved;
  await stage.start();
  const scan = { type: 'storage.scan', prefix: qualify('sabcdefgh', ''), limit: 9 };
  const { entries } = await stage.ask(scan, 'storage.scan-result');
  expect(entries.map(([, found]) => factsOf(found))).toEqual([factsOf(stage.expected)]);
  expect([...(await stage.ask(usage, 'storage.usage-result')).usage.values()]).toEqual([
    { keys: 1, bytes },
  ]);
});

test('[STO34] a delete removes the layers, and a map that has shrunk is saved again', async () => {
  const stage = await layered('map');
  await stage.merge('map', ['large'], JSON.stringify('x'.repeat(50_000)));
  await stage.merge('map', ['large']);
  expect(stage.store.bytes()).toBeLessThan(50_000);
  await stage.write(deletion(stage.expected, by));
  expect(await stage.layerKeys()).toEqual([]);
});

test.each(['damaged', 'missing'])(
  '[STO34] a key with a %s layer is damaged, and a delete removes all its records',
  async (fault) => {
    const stage = await layered('set');
    const last = (await stage.layerKeys()).at(-1)!;
    if (fault === 'damaged') stage.damaged.add(last);
    else await stage.store.remove([last]);
    stage.node.releaseMemory();
    expect((await stage.get()).failure).toMatchObject({ type: 'damaged-record', key: 'k' });
    await stage.write(deletion(undefined, by));
    expect([await stage.layerKeys(), stage.node.keys]).toEqual([[], 0]);
  },
);
