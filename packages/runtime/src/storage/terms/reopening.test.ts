// A storage node that takes over, one message at a time. The test plays s2, the scheduler and the caches.
import { type Capsule, clockOf, deletion, dependenciesOf, NO_DEPENDENCIES } from '@stormglass/core';
import { expect, test } from 'vitest';
import { REGISTRATION_PACE, ROLL_CALL_RETRY_MS } from '../../limits.ts';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import type { Codec } from '../../ports/codec.ts';
import type { Store } from '../../ports/store.ts';
import type { MessageOf, RoleMessage } from '../../protocol/role-message.ts';
import { causal } from '../../testkit/cache-stage.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { DEPENDENCIES_PREFIX } from '../records/store-key.ts';
import { prepareRequestOf } from '../admission/storage-requests.ts';
import { StorageNode } from '../storage-node.ts';

const codec = <T>(): Codec<T> => plainDataCodec((value) => value as T);
const S2 = 'storage/s2';
const text = causal('text', ['w1', 1]);
const counter: Capsule = {
  kind: 'counter',
  epoch: 0,
  clock: clockOf([['w2', 1]]),
  dependencies: NO_DEPENDENCIES,
  shares: new Map([['w2', { up: 1, down: 0 }]]),
};

/** The node s1. Keys that begin with `far` belong to s2. */
class NodeStage extends RoleStage {
  readonly node: StorageNode;
  readonly term: number;
  #request = 0;

  constructor(term: number, store: Store = memoryStore()) {
    super();
    this.term = term;
    this.node = new StorageNode({
      id: 's1',
      incarnation: term,
      ports: this.ports,
      store,
      codec: codec(),
      recordCodec: codec(),
      answerCodec: codec(),
      outboxCodec: codec(),
      ring: { nodes: ['s1', 's2'], ownerOf: (_, key) => (key.startsWith('far') ? 's2' : 's1') },
      onStoreFailure: (cause) => {
        throw cause;
      },
    });
    this.node.term.setMachines(['m1', 'm2']);
    void this.node.term.takeOver();
  }

  async deliver(...messages: RoleMessage[]): Promise<void> {
    for (const message of messages) this.node.receive(message);
    for (let turn = 0; turn < 3; turn += 1) {
      await new Promise((resolve) => setImmediate(resolve));
      this.advance(0);
    }
  }

  /** Answers the node's reopening as s2 in term 5. */
  async open(): Promise<this> {
    await this.deliver();
    const { request } = this.take('storage.reopen')[0]!;
    await this.deliver({ type: 'storage.reopened', request, from: S2, term: 5 });
    return this;
  }

  header(from = 'client') {
    return { request: (this.#request += 1), from };
  }

  /** The prepare of a counter at `k`. */
  prepare(fields: Partial<MessageOf<'storage.prepare'>> = {}): MessageOf<'storage.prepare'> {
    const { commit, offers } = prepareRequestOf({ id: 'c', writes: [['k', counter]] });
    const terms = { term: 5, ownerTerm: this.term };
    return {
      type: 'storage.prepare',
      ...this.header(S2),
      commit,
      offers: [...offers],
      ...terms,
      ...fields,
    };
  }

  merge(...writes: [string, Capsule][]): MessageOf<'storage.merge'> {
    return { type: 'storage.merge', ...this.header(), keyspace: 'user', writes, trace: false };
  }

  commit(fields: Partial<MessageOf<'storage.commit'>> = {}): MessageOf<'storage.commit'> {
    const id = { invocation: 'i', attempt: 1, ordinal: 1 };
    const writes: [string, Capsule][] = [['far', text]];
    return { type: 'storage.commit', ...this.header(), ...id, writes, trace: false, ...fields };
  }

  /** Whether `k` accepts a register. */
  async takesText(): Promise<boolean> {
    await this.deliver(this.merge(['k', text]));
    return this.take('storage.write-result').at(-1)!.failure === undefined;
  }

  async get(key: string) {
    await this.deliver({
      type: 'storage.get',
      ...this.header(),
      keyspace: 'user',
      key,
      subscribe: false,
    });
    return this.take('storage.get-result')[0]?.found;
  }

  async isStable(key: string): Promise<boolean> {
    await this.deliver({ type: 'storage.stability', ...this.header(S2), keys: [key] });
    return this.take('storage.stable')[0]!.stable.has(key);
  }
}

test('[STO25] until the other nodes have answered, reads are served and writes wait', async () => {
  const stage = new NodeStage(3);
  await stage.deliver(stage.merge(['k', text]), stage.prepare({ isRestored: true }));
  expect(await stage.get('k')).toBe('absent');
  expect(stage.take('storage.write-result')).toMatchObject([{ request: 2, term: 3 }]);
  await stage.open();
  expect(stage.take('storage.write-result')).toMatchObject([
    { request: 1, failure: { type: 'lattice-mismatch' } },
  ]);
});

test.each([
  [{}, false],
  [{ term: 4 }, true],
  [{ ownerTerm: 2 }, true],
  [{ isRestored: true }, true],
])('[STO26] after a prepare with %j the key is free: %s', async (fields, isFree) => {
  const stage = await new NodeStage(3).open();
  await stage.deliver(stage.prepare(fields));
  expect(await stage.takesText()).toBe(isFree);
});

test('[STO26] a prepare whose key is still loading when its term ends is not granted', async () => {
  const stage = await new NodeStage(3).open();
  const reopen = { type: 'storage.reopen', ...stage.header(S2), term: 6 } as const;
  await stage.deliver(stage.prepare(), { ...reopen, recorded: [] });
  expect(await stage.takesText()).toBe(true);
});

test('[STO26] a late release from an earlier term does not release the same commit’s prepared write', async () => {
  const stage = await new NodeStage(3).open();
  await stage.deliver(stage.prepare());
  await stage.deliver({ type: 'storage.release', ...stage.header(S2), commit: 'c', term: 4 });
  expect(await stage.takesText()).toBe(false);
});

test('[STO26] a coordinator ignores a granted prepare that an owner’s earlier term sends late', async () => {
  const stage = await new NodeStage(3).open();
  await stage.deliver(stage.commit());
  await stage.deliver({ type: 'storage.reopen', ...stage.header(S2), term: 6, recorded: [] });
  const prepares = stage.take('storage.prepare');
  expect(prepares.map(({ ownerTerm }) => ownerTerm)).toEqual([5, 6]);
  const { request } = prepares[0]!;
  const promised = { type: 'storage.write-result', request, from: S2 } as const;
  await stage.deliver({ ...promised, versions: [], term: 5 });
  expect(stage.take('storage.merge')).toEqual([]);
  await stage.deliver({ ...promised, versions: [], term: 6 });
  expect(stage.take('storage.merge')).toHaveLength(1);
});

test('[STO30] a commit that was meant for an earlier term is ignored', async () => {
  const stage = await new NodeStage(3).open();
  await stage.deliver(stage.commit({ ownerTerm: 2 }));
  expect(stage.take('storage.prepare')).toEqual([]);
  await stage.deliver(stage.commit({ ownerTerm: 3 }));
  expect(stage.take('storage.prepare')).toHaveLength(1);
});

test('[STO9] a retry that has crossed the reply to its commit is answered, and not merged again', async () => {
  const stage = await new NodeStage(3).open();
  const commit = stage.commit({ writes: [['k', text]], trace: true });
  await stage.deliver(commit);
  await stage.deliver(commit);
  expect(stage.take('storage.write-result').map(({ failure }) => failure)).toEqual([
    undefined,
    undefined,
  ]);
  expect(stage.emitted.filter(({ kind }) => kind === 'storage.merged')).toHaveLength(1);
});

test('[STO8] a prepare that relies on a delete is granted when the delete is durable', async () => {
  const store = memoryStore();
  let saving = Promise.resolve();
  const save: Store['save'] = (...batch) => saving.then(() => store.save(...batch));
  const stage = await new NodeStage(3, { ...store, save }).open();
  await stage.takesText();
  const slow = Promise.withResolvers<void>();
  saving = slow.promise;
  const by = { writer: 'w1', counter: 2, timestamp: 2, dependencies: NO_DEPENDENCIES };
  await stage.deliver(stage.merge(['k', deletion(text, by)]), stage.prepare());
  expect(stage.take('storage.write-result')).toEqual([]);
  slow.resolve();
  await stage.deliver();
  expect(stage.take('storage.write-result').map(({ failure }) => failure)).toEqual([
    undefined,
    undefined,
  ]);
});

test('[MEMBER10] a node is settled when the commits that it had are finished, whatever came later', async () => {
  const stage = new NodeStage(3);
  let isSettled = false;
  await stage.deliver(stage.commit());
  void stage.node.term.whenSettled().then(() => (isSettled = true));
  await stage.open();
  const answer = ({ request }: { request: number }) =>
    stage.deliver({ type: 'storage.write-result', request, from: S2, versions: [], term: 5 });
  await answer(stage.take('storage.prepare')[0]!);
  await stage.deliver(stage.commit({ invocation: 'later' }));
  expect(isSettled).toBe(false);
  await answer(stage.take('storage.merge')[0]!);
  expect(isSettled).toBe(true);
});

test('[STO29] nothing is stable until the caches of every live machine have registered', async () => {
  const stage = await new NodeStage(3).open();
  await stage.takesText();
  const list = async (...lists: string[][]) => {
    for (const [index, { request }] of stage.take('scheduler.list-caches').entries())
      await stage.deliver({ type: 'storage.caches', request, caches: lists[index]! });
    return stage.take('cache.roll-call').map(({ registration }) => registration);
  };
  const [registration = 0] = await list(['cache/w1', 'cache/w2'], ['cache/w17']);
  await stage.deliver({ type: 'storage.present', from: 'cache/w1', registration });
  await stage.deliver({ type: 'storage.present', from: 'cache/w2', registration: 1 });
  stage.node.term.setMachines(['m1']);
  expect(await stage.isStable('k')).toBe(false);
  stage.advance(ROLL_CALL_RETRY_MS);
  // Worker w2 has died, and w1 gets no second roll call.
  expect(await list(['cache/w1'])).toEqual([]);
  expect(await stage.isStable('k')).toBe(true);
  stage.advance(ROLL_CALL_RETRY_MS);
  expect(stage.take('scheduler.list-caches')).toEqual([]);
});

test('[STO14] dependencies survive several moves, and their records are removed when they are stable', async () => {
  const store = memoryStore();
  const needing = (writer: string) =>
    causal(writer, [writer, 1], {
      dependencies: new Map([[`far ${writer}`, clockOf([['x', 1]])]]),
    });
  const [p, q] = [needing('p'), needing('q')];
  let stage = await new NodeStage(1, store).open();
  await stage.deliver(stage.merge(['k', p], ['other', p]));
  await stage.deliver(stage.merge(['k', q]));
  for (const term of [2, 3]) {
    stage.node.close();
    stage = await new NodeStage(term, store).open();
    const found = (await stage.get('k')) as Capsule;
    expect([...dependenciesOf(found).keys()].toSorted()).toEqual(['far p', 'far q']);
    // The dependency record of p also lists this key, which now no longer needs it.
    const context = clockOf([['p', 1]]);
    await stage.deliver(stage.merge(['other', causal('free', ['r', 1], { context })]));
  }
  stage.advance(REGISTRATION_PACE.intervalMs);
  await stage.deliver();
  const { request, keys } = stage.take('storage.stability')[0]!;
  const stable = new Map(keys.map((key) => [key, clockOf([['x', 1]])]));
  await stage.deliver({ type: 'storage.stable', request, stable });
  expect(await store.count(DEPENDENCIES_PREFIX)).toBe(0);
});
