// Commits at their coordinator, one message at a time.
import {
  type Capsule,
  type CapsuleKind,
  clockOf,
  deletion,
  EMPTY_CLOCK,
  NO_DEPENDENCIES,
  ordinalBaseOf,
  registerOf,
} from '@stormglass/core';
import type { IdempotentResult } from '../../protocol/values/request-identity.ts';
import type { MessageOf, RoleMessage } from '../../protocol/role-message.ts';
import { expect, test, vi } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import { ANSWER_TTL_MS } from '../../limits.ts';
import type { Codec } from '../../ports/codec.ts';
import { type Store, StoreRefusal } from '../../ports/store.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { HashRing } from '../hash-ring.ts';
import { StorageNode } from '../storage-node.ts';

const codec = <T>(): Codec<T> => plainDataCodec((value) => value as T);
const ring = new HashRing(['s1', 's2']);
const keyOn = (owner: string): string =>
  Array.from({ length: 100 }, (_, index) => `k${index}`).find(
    (key) => ring.ownerOf('user', key) === owner,
  )!;
const [here, there] = [keyOn('s1'), keyOn('s2')];

const text = (value: string): Capsule =>
  registerOf({
    writer: 'w1.1',
    timestamp: 7,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value: JSON.stringify(value),
  });

const counter: Capsule = {
  kind: 'counter',
  epoch: 0,
  clock: clockOf([['w1.1', 1]]),
  dependencies: NO_DEPENDENCIES,
  shares: new Map([['w1.1', { up: 1, down: 0 }]]),
};

const deleter = { writer: 'd', counter: 1, timestamp: 100, dependencies: NO_DEPENDENCIES };

interface Stage extends RoleStage {
  readonly node: StorageNode;
}

const startNode = async (store: Store, incarnation = 1): Promise<Stage> => {
  const stage = new RoleStage();
  const node = new StorageNode({
    id: 's1',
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
  await node.term.recover();
  return Object.assign(stage, { node });
};

const allTaken = async <Type extends RoleMessage['type']>(
  stage: RoleStage,
  type: Type,
  count: number,
): Promise<readonly MessageOf<Type>[]> => {
  const found: MessageOf<Type>[] = [];
  await vi.waitFor(() => {
    found.push(...stage.take(type));
    expect(found).toHaveLength(count);
  });
  return found;
};

const taken = async <Type extends RoleMessage['type']>(
  stage: RoleStage,
  type: Type,
): Promise<MessageOf<Type>> => {
  const [only] = await allTaken(stage, type, 1);
  return only!;
};

const resultFor = (invocation: string, key = 'order 7'): IdempotentResult => ({
  identity: { key, digests: new Map([['path', 'p']]) },
  answer: {
    invocation,
    consistency: 'lww',
    attempts: 1,
    durationUs: 5,
    results: new Map([['sink', '1']]),
    sessionToken: 'token',
  },
});

const commit = (
  request: number,
  invocation: string,
  writes: [string, Capsule][],
  idempotentResult?: IdempotentResult,
): MessageOf<'storage.commit'> => ({
  type: 'storage.commit',
  request,
  from: 'scheduler',
  invocation,
  attempt: 1,
  ordinal: 1,
  writes,
  idempotentResult,
  trace: false,
});

const writeResultFor = ({
  request,
}: {
  readonly request: number;
}): MessageOf<'storage.write-result'> => ({
  type: 'storage.write-result',
  request,
  from: 'storage/s2',
  versions: [],
});

const recall = (request: number, key = 'order 7'): MessageOf<'storage.recall'> => ({
  type: 'storage.recall',
  request,
  from: 'client',
  key,
});

const merge = (request: number, key: string, capsule: Capsule): MessageOf<'storage.merge'> => ({
  type: 'storage.merge',
  request,
  from: 'scheduler',
  keyspace: 'user',
  writes: [[key, capsule]],
  trace: false,
});

test('[STO7] the first commit for an idempotency key wins, and later ones get its answer', async () => {
  const stage = await startNode(memoryStore());
  stage.node.receive(commit(1, 'i1', [[here, text('first')]], resultFor('i1')));
  stage.node.receive(commit(2, 'i2', [[here, counter]], resultFor('i2')));
  expect(await allTaken(stage, 'storage.write-result', 2)).toMatchObject([
    { request: 1, failure: undefined, earlier: undefined },
    { request: 2, failure: undefined, earlier: { invocation: 'i1' } },
  ]);
  // A retry, as after a lost reply.
  stage.node.receive(commit(3, 'i1', [[here, text('first')]], resultFor('i1')));
  expect(await taken(stage, 'storage.write-result')).toMatchObject({
    request: 3,
    earlier: undefined,
  });
});

test('[CTL5] of two runs of one invocation, only the first is told that it has committed', async () => {
  const stage = await startNode(memoryStore());
  const runOn = (machine: string, worker: string, request: number): MessageOf<'storage.commit'> => {
    const { identity, answer } = resultFor('i1');
    return {
      ...commit(request, 'i1', [[here, text(machine)]], {
        identity,
        answer: { ...answer, workers: [worker] },
      }),
      from: `scheduler/${machine}`,
      ordinal: ordinalBaseOf(machine, 1) + 1,
    };
  };
  // The second commit arrives while the first is being saved, and again afterwards.
  stage.node.receive(runOn('m1', 'w1', 1));
  stage.node.receive(runOn('m2', 'w17', 2));
  expect(await allTaken(stage, 'storage.write-result', 2)).toMatchObject([
    { request: 1, failure: undefined, earlier: undefined },
    { request: 2, failure: undefined, earlier: { workers: ['w1'] } },
  ]);
  stage.node.receive(runOn('m2', 'w17', 2));
  expect(await taken(stage, 'storage.write-result')).toMatchObject({
    earlier: { workers: ['w1'] },
  });
});

test('[CTL5] a commit of another request with the same idempotency key is refused', async () => {
  const stage = await startNode(memoryStore());
  const other = {
    ...resultFor('i2'),
    identity: { key: 'order 7', digests: new Map([['path', 'q']]) },
  };
  stage.node.receive(commit(1, 'i1', [[here, text('first')]], resultFor('i1')));
  stage.node.receive(commit(2, 'i2', [[here, text('second')]], other));
  expect(await allTaken(stage, 'storage.write-result', 2)).toMatchObject([
    { request: 1, failure: undefined },
    {
      request: 2,
      failure: { type: 'idempotency-key-reused', differs: ['path'] },
      earlier: undefined,
    },
  ]);
});

test('[STO7] a stored result can be recalled once its writes are merged, and for a day', async () => {
  const store = memoryStore();
  const stage = await startNode(store);
  stage.node.receive(recall(1));
  expect((await taken(stage, 'storage.recall-result')).found).toBeUndefined();
  stage.node.receive(commit(2, 'i1', [[there, text('x')]], resultFor('i1')));
  stage.node.receive(writeResultFor(await taken(stage, 'storage.prepare')));
  const merging = await taken(stage, 'storage.merge');
  stage.node.receive(recall(3));
  await new Promise((resolve) => setImmediate(resolve));
  expect(stage.take('storage.recall-result')).toEqual([]);
  stage.node.receive(writeResultFor(merging));
  expect((await taken(stage, 'storage.recall-result')).found).toEqual(resultFor('i1'));

  const restarted = await startNode(store, 2);
  restarted.node.receive(recall(4));
  expect((await taken(restarted, 'storage.recall-result')).found).toMatchObject(resultFor('i1'));
  restarted.advance(ANSWER_TTL_MS + 1);
  restarted.node.receive(recall(5));
  expect((await taken(restarted, 'storage.recall-result')).found).toBeUndefined();
});

test('[STO7] after a crash an answer is recalled only when its commit is finished', async () => {
  const store = memoryStore();
  const crashing = await startNode(store);
  crashing.node.receive(commit(1, 'i1', [[there, text('x')]], resultFor('i1')));
  crashing.node.receive(writeResultFor(await taken(crashing, 'storage.prepare')));
  await taken(crashing, 'storage.merge');
  crashing.node.close();

  const stage = await startNode(store, 2);
  stage.node.receive(recall(1));
  const merging = await taken(stage, 'storage.merge');
  expect(stage.take('storage.recall-result')).toEqual([]);
  stage.node.receive(writeResultFor(merging));
  expect((await taken(stage, 'storage.recall-result')).found).toMatchObject(resultFor('i1'));
});

test('[STO9] an answer to an earlier incarnation of the node is ignored', async () => {
  const store = memoryStore();
  const crashing = await startNode(store);
  crashing.node.receive(commit(1, 'i1', [[there, text('x')]]));
  const late = await taken(crashing, 'storage.prepare');
  crashing.node.close();

  const stage = await startNode(store, 2);
  stage.node.receive(commit(1, 'i2', [[there, text('y')]]));
  const message = await taken(stage, 'storage.prepare');
  stage.node.receive(writeResultFor(late));
  await new Promise((resolve) => setImmediate(resolve));
  expect(stage.take('storage.merge')).toEqual([]);
  stage.node.receive(writeResultFor(message));
  await taken(stage, 'storage.merge');
});

test('[STO9] a duplicate commit is applied once and answered once per request', async () => {
  const stage = await startNode(memoryStore());
  const message = commit(1, 'i1', [
    [here, text('x')],
    [there, text('y')],
  ]);
  stage.node.receive(message);
  stage.node.receive(message);
  stage.node.receive(writeResultFor(await taken(stage, 'storage.prepare')));
  stage.node.receive(writeResultFor(await taken(stage, 'storage.merge')));
  await taken(stage, 'storage.write-result');
  expect(stage.sent).toEqual([]);
});

test('[STO8] a key that is prepared for a commit accepts no other kind until the commit ends', async () => {
  const stage = await startNode(memoryStore());
  const promise = (request: number, name: string, kind: CapsuleKind): RoleMessage => ({
    type: 'storage.prepare',
    request,
    from: 'storage/s2',
    commit: name,
    offers: [{ key: here, kind, version: clockOf([[name, 1]]) }],
  });
  stage.node.receive(promise(1, 'a', 'counter'));
  expect((await taken(stage, 'storage.write-result')).failure).toBeUndefined();
  stage.node.receive(promise(2, 'b', 'register'));
  expect((await taken(stage, 'storage.write-result')).failure?.type).toBe('lattice-mismatch');
  stage.node.receive(merge(3, here, text('x')));
  expect((await taken(stage, 'storage.write-result')).failure?.type).toBe('lattice-mismatch');
  stage.node.receive({ type: 'storage.release', request: 4, from: 'storage/s2', commit: 'a' });
  await taken(stage, 'storage.write-result');
  stage.node.receive(merge(5, here, text('x')));
  expect((await taken(stage, 'storage.write-result')).failure).toBeUndefined();
});

test.each(['released', 'still held'])(
  '[STO8] a recorded part is merged after a full disk, beside a promise of another kind that is %s',
  async (other) => {
    const store = memoryStore();
    const save = vi.fn(store.save);
    const stage = await startNode({ ...store, save });
    const resultOf = async (message: RoleMessage) => {
      stage.node.receive(message);
      return (await taken(stage, 'storage.write-result')).failure?.type;
    };
    const prepare = (
      request: number,
      name: string,
      kind: CapsuleKind,
      deleted?: Capsule,
    ): RoleMessage => ({
      type: 'storage.prepare',
      request,
      from: 'storage/s2',
      commit: name,
      offers: [{ key: here, kind, version: clockOf([[name, 1]]), deleted }],
    });
    const part = (request: number) => ({ ...merge(request, here, text('x')), commit: 'a' });
    expect(await resultOf(prepare(1, 'a', 'register'))).toBeUndefined();

    const saving = Promise.withResolvers<void>();
    save.mockClear().mockReturnValueOnce(saving.promise);
    stage.node.receive(part(2));
    await vi.waitFor(() => expect(save).toHaveBeenCalled());
    stage.node.receive(prepare(3, 'b', 'counter', deletion(text('x'), deleter)));
    await new Promise((resolve) => setImmediate(resolve));
    saving.reject(new StoreRefusal({ type: 'storage-full', detail: 'No room.' }));
    const refusals = await allTaken(stage, 'storage.write-result', 2);
    expect(refusals.map(({ failure }) => failure?.type)).toEqual(['storage-full', 'storage-full']);
    if (other === 'released')
      await resultOf({ type: 'storage.release', request: 4, from: 'storage/s2', commit: 'b' });

    // Accepting this counter's prepare would block the recorded part.
    expect(await resultOf(prepare(5, 'c', 'counter'))).toBe('lattice-mismatch');
    expect(await resultOf(part(6))).toBeUndefined();
  },
);

test('[STO8] a duplicate of a refused commit is refused too', async () => {
  const stage = await startNode(memoryStore());
  stage.node.receive(merge(1, here, text('x')));
  await taken(stage, 'storage.write-result');
  const refused = commit(2, 'i1', [[here, counter]]);
  stage.node.receive(refused);
  expect((await taken(stage, 'storage.write-result')).failure?.type).toBe('lattice-mismatch');
  const gone = deletion(text('x'), deleter);
  stage.node.receive(merge(3, here, gone));
  expect((await taken(stage, 'storage.write-result')).failure).toBeUndefined();
  stage.node.receive(refused);
  expect((await taken(stage, 'storage.write-result')).failure?.type).toBe('lattice-mismatch');
  stage.node.receive(commit(4, 'i2', [[here, counter]]));
  expect((await taken(stage, 'storage.write-result')).failure).toBeUndefined();
});

test('[STO8] a key that is prepared for a commit which deletes it keeps its value until the commit', async () => {
  const stage = await startNode(memoryStore());
  stage.node.receive(merge(1, here, counter));
  await taken(stage, 'storage.write-result');
  const promise = (request: number, name: string, deleted?: Capsule): RoleMessage => ({
    type: 'storage.prepare',
    request,
    from: 'storage/s2',
    commit: name,
    offers: [{ key: here, kind: 'register', version: clockOf([[name, 1]]), deleted }],
  });
  const gone = deletion(counter, deleter);
  stage.node.receive(promise(2, 'a', gone));
  expect((await taken(stage, 'storage.write-result')).failure).toBeUndefined();
  stage.node.receive(promise(3, 'b'));
  expect((await taken(stage, 'storage.write-result')).failure?.type).toBe('lattice-mismatch');
});

test('[STO8] a commit that one owner refuses is recorded nowhere', async () => {
  const store = memoryStore();
  const stage = await startNode(store);
  stage.node.receive(
    commit(1, 'i1', [
      [here, counter],
      [there, text('y')],
    ]),
  );
  const message = await taken(stage, 'storage.prepare');
  const failure = { type: 'lattice-mismatch', detail: 'another kind', key: there } as const;
  stage.node.receive({ ...writeResultFor(message), failure });
  expect(await taken(stage, 'storage.write-result')).toMatchObject({ request: 1, failure });
  stage.node.receive(writeResultFor(await taken(stage, 'storage.release')));
  expect(await store.scan({ prefix: '', limit: 10 })).toEqual([]);
  stage.node.receive(merge(2, here, text('x')));
  expect((await taken(stage, 'storage.write-result')).failure).toBeUndefined();
});

test('[STO2] a commit of thousands of keys yields to other requests and still completes', async () => {
  const store = memoryStore();
  const stage = await startNode(store);
  const keys = Array.from({ length: 6_000 }, (_, index) => `many:${index}`);
  const mine = keys.filter((key) => ring.ownerOf('user', key) === 's1');
  stage.node.receive(
    commit(
      1,
      'i1',
      mine.map((key) => [key, text(key)]),
    ),
  );
  // Lets the current turn finish.
  await new Promise((resolve) => setImmediate(resolve));
  expect(stage.take('storage.write-result')).toEqual([]);
  await vi.waitFor(
    () => {
      stage.advance(0);
      expect(stage.take('storage.write-result')).toMatchObject([{ request: 1 }]);
    },
    { interval: 1 },
  );
  expect(await store.count('user/')).toBe(mine.length);
  stage.node.close();
});
