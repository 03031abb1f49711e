// Two storage nodes and a gateway, on disks that refuse writes.
import {
  type Capsule,
  clockOf,
  deletion,
  EMPTY_CLOCK,
  NO_DEPENDENCIES,
  registerOf,
  siblingsOf,
  versionOf,
} from '@stormglass/core';
import { Packr } from 'msgpackr';
import { expect, test } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { Gateway } from '../../gateway/gateway.ts';
import { REQUEST_RETRY_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import { StoreRefusal, type Store } from '../../ports/store.ts';
import type { Role } from '../../ports/transport.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { StorageNode } from '../storage-node.ts';

const FULL = { type: 'storage-full', detail: 'No room.' } as const;
const packr = new Packr({ mapsAsObjects: false, moreTypes: true });
const codec = () => ({
  encode: (value: unknown) => packr.pack(value),
  decode: (bytes: Uint8Array) => packr.unpack(bytes),
});
const turn = () => new Promise((resolve) => setImmediate(resolve));

function makeDisk() {
  const inner = memoryStore();
  const disk = { hasRoom: true, failingSaves: 0, flushed: Promise.resolve() };
  const store: Store = {
    ...inner,
    reserve: () => (disk.hasRoom ? undefined : FULL),
    save: async (entries, removed) => {
      const isFailing = disk.failingSaves > 0;
      if (isFailing) disk.failingSaves -= 1;
      else await inner.save(entries, removed);
      await disk.flushed;
      if (isFailing) throw new StoreRefusal(FULL);
    },
  };
  const holdFlush = () => {
    const { promise, resolve } = Promise.withResolvers<void>();
    disk.flushed = promise;
    return resolve;
  };
  return Object.assign(disk, { store, holdFlush });
}

/** A key belongs to the node of its first letter, and `a` coordinates. */
async function start(disks = { a: makeDisk(), b: makeDisk() }) {
  const stage = new RoleStage();
  const roles = new Map<string, Role>();
  const send: Ports['transport']['send'] = (to, message) =>
    to === 'test' ? stage.ports.transport.send(to, message) : roles.get(to)?.receive(message);
  const ring = { nodes: ['a', 'b'], ownerOf: (_: string, key: string) => key.charAt(0) };
  const shared = { ports: { ...stage.ports, transport: { send } }, ring, incarnation: 1 };
  const nodes = Object.entries(disks).map(
    ([id, { store }]) =>
      new StorageNode({
        ...shared,
        id,
        store,
        codec: codec(),
        recordCodec: codec(),
        answerCodec: codec(),
        outboxCodec: codec(),
        keyBytesMax: 10_000,
        onStoreFailure: (cause) => {
          throw cause;
        },
      }),
  );
  const client = new Gateway({ ...shared, writer: 'api.1' });
  for (const role of [...nodes, client]) roles.set(role.address, role);
  await Promise.all(nodes.map((node) => node.term.recover()));
  await turn();
  let request = 0;
  return {
    disks,
    stage,
    client,
    nodes,
    commit: (writes: Record<string, Capsule>) => {
      request += 1;
      nodes[0]!.receive({
        type: 'storage.commit',
        request,
        from: 'test',
        invocation: `i${request}`,
        attempt: 1,
        ordinal: 1,
        writes: Object.entries(writes),
        trace: false,
      });
    },
    answers: async () => {
      await turn();
      return stage
        .take('storage.write-result')
        .toSorted((x, y) => x.request - y.request)
        .map(({ failure }) => failure?.type ?? 'made');
    },
    keys: async () => (await client.scan({ prefix: '', limit: 100 })).entries.map(([key]) => key),
  };
}

const metadata = (writer: string) => ({
  epoch: 0,
  clock: clockOf([[writer, 1]]),
  dependencies: NO_DEPENDENCIES,
});
const set = (writer: string, value = ''): Capsule => ({
  kind: 'set',
  ...metadata(writer),
  elements: new Set([writer + value]),
});
const map = (writer: string, value: string): Capsule => ({
  kind: 'map',
  ...metadata(writer),
  fields: new Map([[writer, { writer, timestamp: 1, value }]]),
});
const sibling = (writer: string, value: string): Capsule =>
  registerOf({
    writer,
    counter: 1,
    timestamp: 1,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value,
  });

test('[STO16] a failed save also refuses the writes that build on it', async () => {
  const { disks, commit, answers, client } = await start();
  disks.a.failingSaves = 1;
  commit({ a: set('first') });
  commit({ a: set('second') });
  expect(await answers()).toEqual(['storage-full', 'storage-full']);
  commit({ a: set('third') });
  expect(await answers()).toEqual(['made']);
  expect(await client.get('a')).toMatchObject({ elements: new Set(['third']) });
});

test.each([
  ['an owner has no room', 'b', { hasRoom: false }],
  ['its record cannot be saved', 'a', { failingSaves: 1 }],
] as const)('[STO16] no part of a commit is stored anywhere when %s', async (_why, node, fault) => {
  const { disks, commit, answers } = await start();
  Object.assign(disks[node], fault);
  commit({ a: set('w'), b: set('w') });
  expect(await answers()).toEqual(['storage-full']);
  disks.b.hasRoom = true;
  expect(await (await start(disks)).keys()).toEqual([]);
  commit({ a: map('w', '1'), b: map('w', '1') });
  expect(await answers()).toEqual(['made']);
});

test('[STO16] a late copy of a refused put is refused too, although there is room by then', async () => {
  const { disks, nodes, answers, keys } = await start();
  const put = { type: 'storage.merge', request: 1, from: 'test', keyspace: 'user', trace: false };
  disks.a.hasRoom = false;
  nodes[0]!.receive({ ...put, writes: [['a', sibling('api', '1')]] });
  expect(await answers()).toEqual(['storage-full']);
  disks.a.hasRoom = true;
  nodes[0]!.receive({ ...put, writes: [['a', sibling('api', '1')]] });
  expect([await answers(), await keys()]).toEqual([['storage-full'], []]);
});

// The run restarts at once, and would be refused again for as long as its cache cannot read the delete.
test.each([
  ['one node', ['b']],
  ['two nodes', ['a', 'b']],
])(
  'a commit on %s whose merge missed a delete is refused once the delete is durable',
  async (_, keys) => {
    const { disks, commit, answers } = await start();
    commit({ b: set('first') });
    expect(await answers()).toEqual(['made']);
    const flush = disks.b.holdFlush();
    const by = { writer: 'deleter', counter: 1, timestamp: 9, dependencies: NO_DEPENDENCIES };
    commit({ b: deletion(set('first'), by) });
    await turn();
    commit(Object.fromEntries(keys.map((key) => [key, set('late')])));
    await turn();
    expect(await answers()).toEqual([]);
    flush();
    await turn();
    expect(await answers()).toEqual(['made', 'key-deleted']);
  },
);

test('the refusal of a merge that missed a delete waits for no later save', async () => {
  const { disks, commit, answers } = await start();
  commit({ b: set('first') });
  expect(await answers()).toEqual(['made']);
  const flushDelete = disks.b.holdFlush();
  const by = { writer: 'deleter', counter: 1, timestamp: 9, dependencies: NO_DEPENDENCIES };
  commit({ b: deletion(set('first'), by) });
  await turn();
  const flushOthers = disks.b.holdFlush();
  commit({ busy: set('other') });
  await turn();
  commit({ a: set('late'), b: set('late') });
  await turn();
  flushDelete();
  await turn();
  expect(await answers()).toEqual(['made', 'key-deleted']);
  flushOthers();
});

test('a copy of a conditional put does not overtake the refusal of its original', async () => {
  const { disks, nodes, commit, answers, client } = await start();
  const put = {
    type: 'storage.merge',
    request: 9,
    from: 'test',
    keyspace: 'user',
    writes: [['a', sibling('api', '1')]],
    conditions: new Map([['a', { ifMatch: '*' }]]),
    trace: false,
  };
  const flush = disks.a.holdFlush();
  commit({ another: set('first') });
  await turn();
  nodes[0]!.receive(put);
  await turn();
  commit({ a: sibling('other', '2') });
  await turn();
  nodes[0]!.receive(put);
  await turn();
  flush();
  expect(await answers()).toEqual(['made', 'made', 'version-conflict']);
  expect((await client.get('a')).writes).toHaveLength(1);
});

test('[STO16] a recorded commit waits for room, and keeps its prepared writes meanwhile', async () => {
  const { disks, commit, answers, stage, keys, client } = await start();
  disks.b.failingSaves = 1;
  commit({ a: set('w'), b: set('w') });
  expect(await answers()).toEqual([]);
  const put = client.put('b', '1');
  await turn();
  stage.advance(REQUEST_RETRY_MS);
  expect(await answers()).toEqual(['made']);
  stage.advance(1);
  expect(await put).toMatchObject({ failure: { type: 'lattice-mismatch' } });
  expect(await keys()).toEqual(['a', 'b']);
});

test('[STO16] a later put does not include a put that was refused', async () => {
  const { disks, commit, answers, client } = await start();
  commit({ a: sibling('w', '0') });
  await answers();
  const flush = disks.a.holdFlush();
  const first = client.put('a', '1');
  await turn();
  disks.a.hasRoom = false;
  expect((await client.put('a', '2')).ok).toBe(false);
  disks.a.hasRoom = true;
  const third = client.put('a', '3');
  await turn();
  flush();
  await Promise.all([first, third]);
  expect(siblingsOf((await client.get('a'))!).map(({ value }) => value)).toEqual(['3', '1']);
});

test.each([set, map, sibling])(
  '[STO17] concurrent writes are accepted only while they fit the key together: %o',
  async (write) => {
    const { commit, answers, keys } = await start();
    const value = '€'.repeat(1_300);
    for (const writer of ['1', '2', '3'])
      commit({ [`a${writer}`]: set(writer), b: write(writer, value) });
    for (const writer of ['1', '2', '3']) commit({ a: write(writer, value) });
    const ofThree = ['made', 'made', 'value-too-large'];
    expect(await answers()).toEqual([...ofThree, ...ofThree]);
    expect(await keys()).toEqual(['a', 'a1', 'a2', 'b']);
  },
);

test('[STO18] a key is listed from when its put is durable until its delete is', async () => {
  const { disks, client, keys } = await start();
  for (const [value, before, after] of [
    ['1', [], ['a']],
    [null, ['a'], []],
  ] as const) {
    const flush = disks.a.holdFlush();
    const written = client.write({ key: 'a', value });
    await turn();
    expect(await keys()).toEqual(before);
    flush();
    await written;
    expect(await keys()).toEqual(after);
  }
});

/** The run `first` has updated the key `a`, and that update is being saved. */
async function whileSaving(disposition: 'saved' | 'refused') {
  const { disks, nodes, stage, answers } = await start();
  const capsule = sibling('1', '1');
  const node = nodes[0]!;
  const finishSave = disks.a.holdFlush();
  disks.a.failingSaves = disposition === 'refused' ? 1 : 0;
  const lock = { type: 'storage.lock', from: 'test', readsEarly: true } as const;
  node.receive({ ...lock, request: 1, invocation: 'first', keys: ['a'] });
  await answers();
  node.receive({ ...lock, request: 2, invocation: 'second', keys: ['a'] });
  node.receive({
    type: 'storage.commit',
    request: 3,
    from: 'test',
    invocation: 'first',
    attempt: 1,
    ordinal: 1,
    writes: [['a', capsule]],
    conditions: new Map([['a', { validatedBy: 'first', ifVersion: EMPTY_CLOCK }]]),
    trace: false,
  });
  await turn();
  const granted = stage.take('storage.write-result');
  return { node, answers, finishSave, granted, version: versionOf(capsule) };
}

test.each([
  ['saved', ['made', 'made']],
  ['refused', ['storage-full', 'serialization-failure']],
] as const)(
  '[VAL16] an early value is validated only once it is %s',
  async (disposition, expected) => {
    const { node, answers, finishSave, granted, version } = await whileSaving(disposition);
    expect(granted.map(({ request, early }) => [request, early?.get('a')?.invocation])).toEqual([
      [2, 'first'],
    ]);
    const reads = new Map([['a', version]]);
    node.receive({ type: 'storage.validate', request: 4, from: 'test', reads });
    expect(await answers()).toEqual([]);
    finishSave();
    expect(await answers()).toEqual(expected);
  },
);

test('[VAL16] a prepare on an early value that was refused also fails when it is repeated', async () => {
  const { node, answers, finishSave, version } = await whileSaving('refused');
  const capsule = sibling('2', '2');
  const condition = { validatedBy: 'second', ifVersion: version };
  const prepare = (request: number): void =>
    node.receive({
      type: 'storage.prepare',
      request,
      from: 'test',
      commit: 'second/1',
      offers: [{ key: 'a', kind: capsule.kind, version: versionOf(capsule), capsule, condition }],
    });
  prepare(4);
  expect(await answers()).toEqual([]);
  finishSave();
  expect(await answers()).toEqual(['storage-full', 'storage-full']);
  prepare(5);
  expect(await answers()).toEqual(['serialization-failure']);
});
