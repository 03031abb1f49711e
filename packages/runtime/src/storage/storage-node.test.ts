import {
  type Capsule,
  clockOf,
  deletion,
  dependenciesOf,
  EMPTY_CLOCK,
  type Failure,
  must,
  NO_DEPENDENCIES,
  registerOf,
  siblingsOf,
  valueOf,
  type VectorClock,
  versionOf,
} from '@stormglass/core';
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import { expect, test, vi } from 'vitest';
import { MAIL_BACKLOG_BYTES_MAX, PACED_BYTES_MIN, PUSH_BACKLOG_BYTES_MAX } from '../limits.ts';
import type { Codec } from '../ports/codec.ts';
import type { Store } from '../ports/store.ts';
import { answersOfGet } from '../protocol/get-keys.ts';
import { RoleStage } from '../testkit/role-stage.ts';
import { memoryStore } from '../memory/memory-store.ts';
import { plainDataCodec } from '../memory/plain-data-codec.ts';
import { HashRing } from './hash-ring.ts';
import { StorageNode } from './storage-node.ts';

const codec = <T>(): Codec<T> => plainDataCodec((value) => value as T);

const write = (value: string, timestamp: number): Capsule =>
  registerOf({
    writer: 'w1.1',
    timestamp,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value: JSON.stringify(value),
  });

const counter = (up: number): Capsule => ({
  kind: 'counter',
  epoch: 0,
  clock: clockOf([['w1.1', 1]]),
  dependencies: NO_DEPENDENCIES,
  shares: new Map([['w1.1', { up, down: 0 }]]),
});

const nodeOn = (
  stage: RoleStage,
  id: string,
  store: Store,
  ring: HashRing,
  incarnation = 1,
): StorageNode =>
  new StorageNode({
    id,
    incarnation,
    ports: stage.ports,
    store,
    codec: codec(),
    recordCodec: codec(),
    answerCodec: codec(),
    outboxCodec: codec(),
    ring,
    onStoreFailure: (cause) => {
      throw cause;
    },
  });

/** A key that this node owns. */
const keyOf = (ring: HashRing, owner: string): string =>
  must(
    Array.from({ length: 100 }, (_, index) => `k${index}`).find(
      (key) => ring.ownerOf('user', key) === owner,
    ),
    `${owner} owns some key`,
  );

const taken = async <Type extends RoleMessage['type']>(
  stage: RoleStage,
  type: Type,
): Promise<MessageOf<Type>> => {
  const found: MessageOf<Type>[] = [];
  await vi.waitFor(() => {
    found.push(...stage.take(type));
    expect(found).toHaveLength(1);
  });
  return found[0]!;
};

const done = (
  { request }: { readonly request: number },
  from: string,
): MessageOf<'storage.write-result'> => ({
  type: 'storage.write-result',
  request,
  from,
  versions: [],
});

const merge = (request: number, writes: [string, Capsule][]) =>
  ({
    type: 'storage.merge',
    request,
    from: 'scheduler',
    keyspace: 'user',
    writes,
    trace: true,
  }) as const;

const get = (request: number, key: string) =>
  ({
    type: 'storage.get',
    request,
    from: 'cache/w1',
    keyspace: 'user',
    key,
    subscribe: true,
  }) as const;

/** A store whose saves wait until the test lets them through. */
const slowStore = (store: Store): { store: Store; release: () => void } => {
  const waiting: (() => void)[] = [];
  return {
    store: {
      ...store,
      save: async (entries, removed) => {
        await new Promise<void>((resolve) => waiting.push(resolve));
        await store.save(entries, removed);
      },
    },
    release: () => waiting.splice(0).forEach((resolve) => resolve()),
  };
};

test('[STO46] the small values that are in memory share a reply, and do not wait for other keys of the get', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  const large = write('v'.repeat(PACED_BYTES_MIN), 1);
  node.receive(
    merge(1, Object.entries({ a: write('a', 1), b: write('b', 1), large, huge: large })),
  );
  await taken(stage, 'storage.write-result');
  node.receive({ ...get(2, 'unloaded'), moreKeys: ['a', 'large', 'huge', 'b'] });
  const replies = () =>
    stage
      .take('storage.get-result')
      .map((reply) => answersOfGet(reply).map(({ key, arrival }) => `${key} ${arrival}`));
  expect(replies()).toEqual([['large 4'], ['huge 5'], ['a 3', 'b 6']]);
  expect(await taken(stage, 'storage.get-result')).toMatchObject({ request: 2, key: 'unloaded' });
  node.receive(merge(3, [['b', write('new', 2)]]));
  expect(await taken(stage, 'cache.update')).toMatchObject({ key: 'b' });
});

test('[STO2] a write is answered, served and pushed only when it is durable', async () => {
  const stage = new RoleStage();
  const { store, release } = slowStore(memoryStore());
  const node = nodeOn(stage, 's1', store, new HashRing(['s1']));
  node.receive(get(1, 'k'));
  await vi.waitFor(() =>
    expect(stage.take('storage.get-result')).toMatchObject([{ found: 'absent' }]),
  );
  node.receive(merge(2, [['k', write('new', 10)]]));
  node.receive(get(3, 'k'));
  expect(stage.take('storage.get-result')).toMatchObject([{ request: 3, found: 'absent' }]);
  expect(stage.take('storage.write-result')).toEqual([]);
  expect(stage.take('cache.update')).toEqual([]);
  release();
  await vi.waitFor(() =>
    expect(stage.take('storage.write-result')).toMatchObject([{ request: 2 }]),
  );
  expect(stage.take('cache.update').map(({ capsule }) => valueOf(capsule))).toEqual(['"new"']);
  node.receive(get(4, 'k'));
  expect(
    stage.take('storage.get-result').map(({ found }) => found !== 'absent' && valueOf(found)),
  ).toEqual(['"new"']);
});

test('[EVT3] [EVT4] a merge emits its event before its push, and is numbered by its arrival', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  node.receive(get(1, 'k'));
  expect(await taken(stage, 'storage.get-result')).toMatchObject({ arrival: 1 });
  node.receive(merge(2, [['k', write('new', 10)]]));
  node.receive(get(3, 'k'));
  expect(stage.take('storage.get-result')).toMatchObject([{ arrival: 3 }]);
  const emit = vi.spyOn(stage.ports.events, 'emit');
  const send = vi.spyOn(stage.ports.transport, 'send');
  await taken(stage, 'cache.update');
  expect(emit).toHaveBeenCalledBefore(send);
  expect(stage.emitted).toMatchObject([{ kind: 'storage.merged', arrival: 2, preview: '"new"' }]);
});

test('[STO2] writes that arrive during a save are joined and become durable together', async () => {
  const stage = new RoleStage();
  const { store, release } = slowStore(memoryStore());
  const node = nodeOn(stage, 's1', store, new HashRing(['s1']));
  for (const [index, value] of ['a', 'b', 'c'].entries()) {
    node.receive(merge(index, [['k', write(value, 10 + index)]]));
  }
  const acknowledged = new Set<number>();
  await vi.waitFor(() => {
    release();
    for (const { request } of stage.take('storage.write-result')) acknowledged.add(request);
    expect(acknowledged.size).toBe(3);
  });
  node.receive(get(9, 'k'));
  expect(
    stage.take('storage.get-result').map(({ found }) => found !== 'absent' && valueOf(found)),
  ).toEqual(['"c"']);
});

test('[STO4] a write of another kind is refused, and none of the request’s keys changes', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  node.receive(merge(1, [['k', write('text', 10)]]));
  await vi.waitFor(() => expect(stage.take('storage.write-result')).toHaveLength(1));
  node.receive(
    merge(2, [
      ['other', write('x', 11)],
      ['k', counter(3)],
    ]),
  );
  await vi.waitFor(() =>
    expect(stage.take('storage.write-result')).toMatchObject([
      { request: 2, failure: { type: 'lattice-mismatch', key: 'k' } },
    ]),
  );
  node.receive(get(3, 'other'));
  await vi.waitFor(() =>
    expect(stage.take('storage.get-result')).toMatchObject([{ found: 'absent' }]),
  );
});

test('[STO4] a deleted key takes any kind, and its old value does not return', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  let request = 0;
  const store = async (capsule: Capsule): Promise<Failure | undefined> => {
    request += 1;
    node.receive(merge(request, [['k', capsule]]));
    return (await vi.waitFor(() => must(stage.take('storage.write-result')[0], 'an answer')))
      .failure;
  };
  const value = async (): Promise<unknown> => {
    node.receive(get(99, 'k'));
    const { found } = await vi.waitFor(() =>
      must(stage.take('storage.get-result')[0], 'an answer'),
    );
    return found === 'absent' ? undefined : valueOf(found);
  };
  const by = { writer: 'b', counter: 1, timestamp: 20, dependencies: NO_DEPENDENCIES };
  await store(counter(3));
  expect(await store(deletion(counter(3), by))).toBeUndefined();
  expect(await store(write('text', 30))).toBeUndefined();
  expect(await store(counter(3)), 'it has been here before').toBeUndefined();
  expect(await value()).toBe('"text"');
  const dependencies = new Map([['l', clockOf([['x', 1]])]]);
  const again = await store(deletion(counter(3), { ...by, dependencies }));
  expect(again, 'so has its delete, which now says more').toBeUndefined();
  const unseen = await store(deletion(counter(3), { ...by, counter: 2, timestamp: 40 }));
  expect(unseen?.type, 'a delete of what is no more there').toBe('lattice-mismatch');
  expect(await value()).toBe('"text"');
});

test('[STO5] a cache that registers an older version is brought up to date', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  const [older, newer] = [write('1', 10), write('2', 20)];
  node.receive(merge(1, [['k', newer]]));
  await vi.waitFor(() => expect(stage.take('storage.write-result')).toHaveLength(1));
  const register = (registration: number | undefined, version: VectorClock) => {
    const entries = [{ key: 'k', version }];
    const message = { type: 'storage.register', from: 'cache/w2', round: 1, registration } as const;
    node.receive({ ...message, entries });
    return stage.take('cache.registered')[0]!;
  };
  const unknown = register(undefined, versionOf(older));
  expect(unknown).toMatchObject({ isRenewed: false, newer: [] });
  const missed = register(unknown.registration, versionOf(older));
  expect(missed.isRenewed).toBe(true);
  expect(missed.newer.map(([key, capsule]) => [key, valueOf(capsule)])).toEqual([['k', '"2"']]);
  expect(register(unknown.registration, versionOf(newer)).newer).toEqual([]);
});

test('[STO24] a cache that is far behind gets no pushes, and the newest version when it renews', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  const put = async (value: number) => {
    node.receive(merge(value, [['k', write(String(value), value)]]));
    await taken(stage, 'storage.write-result');
    return stage.take('cache.update').length;
  };
  await put(1);
  const renewal = { type: 'storage.register', from: 'cache/w2' } as const;
  const entries = [{ key: 'k', version: versionOf(write('1', 1)) }];
  node.receive({ ...renewal, round: 1, entries: [] });
  const { registration } = await taken(stage, 'cache.registered');
  node.receive({ ...renewal, round: 1, registration, entries });
  expect(await put(2)).toBe(1);
  stage.backlogs.set('cache/w2', PUSH_BACKLOG_BYTES_MAX);
  expect([await put(3), await put(4)]).toEqual([0, 0]);
  stage.backlogs.clear();
  for (const round of [2, 3]) node.receive({ ...renewal, round, registration, entries: [] });
  const newer = stage.take('cache.registered').flatMap((reply) => reply.newer);
  expect(newer.map(([, capsule]) => valueOf(capsule))).toContain('"4"');
});

test('[STO10] an evicted value is reloaded, and a pending one is never evicted', async () => {
  const stage = new RoleStage();
  const { store, release } = slowStore(memoryStore());
  const node = nodeOn(stage, 's1', store, new HashRing(['s1']));
  const found = async (key: string): Promise<unknown> => {
    node.receive(get(9, key));
    const result = await taken(stage, 'storage.get-result');
    return result.found === 'absent' ? 'absent' : valueOf(result.found);
  };
  node.receive(merge(1, [['k', write('a', 10)]]));
  await vi.waitFor(() => {
    release();
    expect(stage.take('storage.write-result')).toHaveLength(1);
  });
  expect(node.keys).toBe(1);
  expect(node.releaseMemory()).toBe(1);
  expect(await found('k')).toBe('"a"');
  expect(await found('never there')).toBe('absent');
  expect(node.releaseMemory()).toBe(2);

  node.receive(merge(2, [['k', write('b', 20)]]));
  await vi.waitFor(() => expect(node.releaseMemory()).toBe(0));
  expect(await found('k')).toBe('"a"');
  release();
  await taken(stage, 'storage.write-result');
  expect(await found('k')).toBe('"b"');
  expect(node.keys).toBe(1);
});

test('[STO10] a push that a cache missed is repeated even when the value has left the memory', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  node.receive(get(1, 'k'));
  const { registration } = await taken(stage, 'storage.get-result');
  node.receive(merge(2, [['k', write('b', 20)]]));
  await taken(stage, 'storage.write-result');
  expect(stage.take('cache.update')).toHaveLength(1);
  const register = async (round: number) => {
    node.releaseMemory();
    const message = { type: 'storage.register', from: 'cache/w1', round, registration } as const;
    node.receive({ ...message, entries: [] });
    return (await taken(stage, 'cache.registered')).newer.map(([key]) => key);
  };
  expect(await register(1)).toEqual([]);
  expect(await register(2)).toEqual(['k']);
});

test('[STO11] deleted keys are in no list and not counted, and are gone after the next start', async () => {
  const stage = new RoleStage();
  const store = memoryStore();
  const ring = new HashRing(['s1']);
  const tombstone = registerOf({
    writer: 'w1.1',
    timestamp: 30,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value: null,
  });
  const first = nodeOn(stage, 's1', store, ring);
  await first.term.recover();
  await first.term.startFromScratch(1);
  first.receive(
    merge(
      1,
      ['a', 'b', 'c'].map((key) => [key, write(key, 10)]),
    ),
  );
  await taken(stage, 'storage.write-result');
  first.receive(merge(2, [['b', tombstone]]));
  await taken(stage, 'storage.write-result');
  const listed = async (node: StorageNode): Promise<readonly string[]> => {
    const scan = { type: 'storage.scan', request: 3, from: 'client', keyspace: 'user' } as const;
    node.receive({ ...scan, prefix: '', limit: 10 });
    return (await taken(stage, 'storage.scan-result')).entries.map(([key]) => key);
  };
  expect(await listed(first)).toEqual(['a', 'c']);
  expect(first.keys).toBe(2);
  first.releaseMemory();
  first.receive(get(4, 'b'));
  expect((await taken(stage, 'storage.get-result')).found).toEqual(tombstone);
  first.close();

  const second = nodeOn(stage, 's1', store, ring, 2);
  await second.term.recover();
  await second.term.startFromScratch(2);
  second.receive(get(5, 'b'));
  expect((await taken(stage, 'storage.get-result')).found).toBe('absent');
  await vi.waitFor(async () => expect(await store.count('!deleted/')).toBe(0));
  expect(second.keys).toBe(2);
  expect(await listed(second)).toEqual(['a', 'c']);
});

test('a list of large values ends early, so that they are not all in memory together', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  for (const [index, key] of ['a', 'b', 'c'].entries()) {
    node.receive(merge(index, [[key, write('v'.repeat(5_000_000), 10)]]));
    while (stage.take('storage.write-result').length === 0) {
      await new Promise((resolve) => setImmediate(resolve));
      stage.advance(1);
    }
  }
  const scan = { type: 'storage.scan', request: 9, from: 'client', keyspace: 'user' } as const;
  node.receive({ ...scan, prefix: '', limit: 10 });
  const { entries, complete } = await taken(stage, 'storage.scan-result');
  expect([entries.map(([key]) => key), complete]).toEqual([['a', 'b'], false]);
});

test('[STO2] a list shows only durable writes', async () => {
  const stage = new RoleStage();
  const disk = memoryStore();
  // Like LMDB, this store shows a write before it is flushed.
  const unflushed: Store = {
    ...disk,
    save: async (...saved) => {
      await disk.save(...saved);
      await new Promise(() => undefined);
    },
  };
  const node = nodeOn(stage, 's1', unflushed, new HashRing(['s1']));
  node.receive(merge(1, [['k', write('a', 10)]]));
  await vi.waitFor(async () => expect(await disk.count('user/')).toBe(1));
  const scan = { type: 'storage.scan', request: 2, from: 'client', keyspace: 'user' } as const;
  node.receive({ ...scan, prefix: '', limit: 10 });
  expect((await taken(stage, 'storage.scan-result')).entries).toEqual([]);
});

test('[STO3] a commit over two nodes is finished from its record after a crash', async () => {
  const ring = new HashRing(['s1', 's2']);
  const [here, there] = [keyOf(ring, 's1'), keyOf(ring, 's2')];
  const store = memoryStore();
  const before = new RoleStage();
  const crashing = nodeOn(before, 's1', store, ring);
  crashing.receive({
    type: 'storage.commit',
    request: 1,
    from: 'scheduler',
    invocation: 'i1',
    attempt: 1,
    ordinal: 1,
    writes: [
      [here, write('a', 10)],
      [there, write('b', 11)],
    ],
    trace: false,
  });
  // The node crashes after the prepare and the record, before the other node has merged.
  const prepared = await taken(before, 'storage.prepare');
  crashing.receive(done(prepared, 'storage/s2'));
  await taken(before, 'storage.merge');
  crashing.close();
  expect(before.take('storage.write-result')).toEqual([]);

  const after = new RoleStage();
  const restarted = nodeOn(after, 's1', store, ring, 2);
  await restarted.term.recover();
  await vi.waitFor(() =>
    expect(after.take('storage.merge')).toMatchObject([{ writes: [[there, {}]] }]),
  );
  restarted.receive(get(2, here));
  await vi.waitFor(() =>
    expect(
      after.take('storage.get-result').map(({ found }) => found !== 'absent' && valueOf(found)),
    ).toEqual(['"a"']),
  );
});

test('[STO3] a commit that a crash interrupted adds to what earlier starts have counted', async () => {
  const ring = new HashRing(['s1', 's2']);
  const [here, there] = [keyOf(ring, 's1'), keyOf(ring, 's2')];
  const store = memoryStore();
  const stage = new RoleStage();
  const first = nodeOn(stage, 's1', store, ring);
  await first.term.recover();
  await first.term.startFromScratch(1);
  first.receive(merge(1, [[here, counter(5)]]));
  await taken(stage, 'storage.write-result');
  first.close();

  const dying: Store = {
    ...store,
    save: (entries, removed) =>
      entries.some(({ key }) => key === `user/${here}`)
        ? new Promise(() => undefined)
        : store.save(entries, removed),
  };
  const second = nodeOn(stage, 's1', dying, ring, 2);
  await second.term.recover();
  await second.term.startFromScratch(2);
  second.receive(get(2, here));
  const { found } = await taken(stage, 'storage.get-result');
  const base = found as Extract<Capsule, { kind: 'counter' }>;
  second.receive({
    type: 'storage.commit',
    request: 3,
    from: 'scheduler',
    invocation: 'i1',
    attempt: 1,
    ordinal: 1,
    writes: [
      [
        here,
        {
          ...base,
          clock: clockOf([...base.clock, ['w1.1', 2]]),
          shares: new Map([['w1.1', { up: 2, down: 0 }]]),
        },
      ],
      [there, write('b', 11)],
    ],
    trace: false,
  });
  second.receive(done(await taken(stage, 'storage.prepare'), 'storage/s2'));
  await taken(stage, 'storage.merge');
  second.close();

  const totalAt = async (node: StorageNode): Promise<unknown> => {
    node.receive(get(9, here));
    const { found: held } = await taken(stage, 'storage.get-result');
    return held === 'absent' ? held : valueOf(held);
  };
  const third = nodeOn(stage, 's1', store, ring, 3);
  await third.term.recover();
  await taken(stage, 'storage.merge');
  await vi.waitFor(async () => expect(await totalAt(third)).toBe('7'));
  // This incarnation ends before the other node has finished the commit.
  third.close();

  const fourth = nodeOn(stage, 's1', store, ring, 4);
  await fourth.term.recover();
  fourth.receive(done(await taken(stage, 'storage.merge'), 'storage/s2'));
  await fourth.term.whenIdle();
  expect(await store.count('!commit/')).toBe(0);
  await fourth.term.startFromScratch(4);
  expect(await totalAt(fourth)).toBe('7');
});

test('[STO12] after a cluster start no value has dependencies, even following a crash', async () => {
  const ring = new HashRing(['s1']);
  const store = memoryStore();
  const stage = new RoleStage();
  const first = nodeOn(stage, 's1', store, ring);
  await first.term.recover();
  await first.term.startFromScratch(1);
  const dependencies = new Map([['l', clockOf([['w1.1', 1]])]]);
  const context = EMPTY_CLOCK;
  const common = { timestamp: 11, context, dependencies };
  const causal = registerOf({ writer: 'w2.1', counter: 1, value: '"causal"', ...common });
  first.receive(merge(1, [['k', write('by a client', 10)]]));
  await taken(stage, 'storage.write-result');
  first.receive(merge(2, [['k', causal]]));
  await taken(stage, 'storage.write-result');
  first.close();

  const second = nodeOn(stage, 's1', store, ring, 2);
  await second.term.recover();
  second.receive(get(3, 'k'));
  const { found: recovered } = await taken(stage, 'storage.get-result');
  expect(dependenciesOf(recovered as Capsule)).toEqual(dependencies);
  await second.term.startFromScratch(2);
  second.receive(get(4, 'k'));
  const { found } = await taken(stage, 'storage.get-result');
  expect(siblingsOf(found as Capsule)).toHaveLength(2);
  expect(dependenciesOf(found as Capsule).size).toBe(0);
});

test('[STO14] dependencies of a sibling are stored once, however often other siblings change', async () => {
  const ring = new HashRing(['s1']);
  const store = memoryStore();
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', store, ring);
  await node.term.recover();
  await node.term.startFromScratch(1);
  const dependingOn = (l: number) => new Map([['l', clockOf([['w3.1', l]])]]);
  const stays = { writer: 'w1.1', timestamp: 10, context: EMPTY_CLOCK, value: '"stays"' };
  node.receive(merge(1, [['k', registerOf({ ...stays, dependencies: dependingOn(1) })]]));
  await taken(stage, 'storage.write-result');
  for (let round = 1; round <= 20; round += 1) {
    const comes = { writer: 'w2.1', timestamp: 10 + round, counter: round, value: '"comes"' };
    const context = round === 1 ? EMPTY_CLOCK : clockOf([['w2.1', round - 1]]);
    const dependencies = dependingOn(1 + round);
    node.receive(merge(1 + round, [['k', registerOf({ ...comes, context, dependencies })]]));
    await taken(stage, 'storage.write-result');
  }
  expect(await store.count('!depends/')).toBe(2);
  node.close();

  const next = nodeOn(stage, 's1', store, ring, 2);
  await next.term.recover();
  next.receive(get(30, 'k'));
  const { found } = await taken(stage, 'storage.get-result');
  expect(siblingsOf(found as Capsule)).toHaveLength(2);
  expect(dependenciesOf(found as Capsule)).toEqual(dependingOn(21));
});

test('[STO20] a registration gets one large value, and the other outdated keys are postponed', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  const keys = ['a', 'b', 'c'];
  for (const key of keys) {
    node.receive(merge(1, [[key, write('v'.repeat(600_000), 20)]]));
    await vi.waitFor(() => {
      stage.advance(0);
      expect(stage.take('storage.write-result')).toHaveLength(1);
    });
  }
  const message = { type: 'storage.register', from: 'cache/w1', round: 1 } as const;
  node.receive({ ...message, registration: undefined, entries: [] });
  const { registration } = await taken(stage, 'cache.registered');
  const entries = keys.map((key) => ({ key, version: EMPTY_CLOCK }));
  node.receive({ ...message, registration, entries });
  const { newer, postponedKeys } = await taken(stage, 'cache.registered');
  expect([newer.map(([key]) => key), postponedKeys]).toEqual([['a'], ['b', 'c']]);
});

test('a lone write is saved immediately; writes that waited share a save with those of the same turn', async () => {
  const stage = new RoleStage();
  const turnEnds: (() => void)[] = [];
  vi.spyOn(stage.ports.timers, 'atTurnEnd').mockImplementation((step) => void turnEnds.push(step));
  const store = memoryStore();
  const save = vi.fn<Store['save']>(store.save);
  const node = nodeOn(stage, 'a', { ...store, save }, new HashRing(['a']));
  node.receive(get(1, 'k'));
  await taken(stage, 'storage.get-result');

  node.receive(merge(2, [['k', write('alone', 1)]]));
  expect(save).toHaveBeenCalledTimes(1);
  node.receive(merge(3, [['k', write('during the save', 2)]]));
  expect(await taken(stage, 'storage.write-result')).toMatchObject({ request: 2 });
  node.receive(merge(4, [['k', write('just after the save', 3)]]));
  for (const end of turnEnds.splice(0)) end();

  await expect
    .poll(() => stage.sent.filter(({ message }) => message.type === 'storage.write-result'))
    .toHaveLength(2);
  expect(save).toHaveBeenCalledTimes(2);
});

test('[STO23] a relay drops mail for which the link has no room, but never drops a receipt', () => {
  const stage = new RoleStage();
  stage.backlogs.set('executor/w2/e1', MAIL_BACKLOG_BYTES_MAX - 1_000);
  const node = nodeOn(stage, 's1', memoryStore(), new HashRing(['s1']));
  const relay = (message: MessageOf<'storage.relay'>['message']): void =>
    node.receive({ type: 'storage.relay', to: 'executor/w2/e1', message });
  const mail = { from: 'executor/w1/e1', sender: 'f', recipient: 'g', sequence: 1, settled: 0 };
  relay({ type: 'executor.deliver', ...mail, request: 1, message: 'x'.repeat(2_000) });
  relay({ type: 'executor.deliver', ...mail, request: 2, message: 'x' });
  expect(stage.take('executor.deliver').map(({ request }) => request)).toEqual([2]);
  stage.backlogs.set('executor/w2/e1', 2 * MAIL_BACKLOG_BYTES_MAX);
  relay({ type: 'executor.receipt', request: 3, delivered: true });
  expect(stage.take('executor.receipt')).toHaveLength(1);
});
