// A storage node's idempotency records when their budget is used up and when they expire.
import { qualify } from '@stormglass/core';
import { expect, test } from 'vitest';
import { createStorageNode } from '../../cluster/server-roles.ts';
import { ClusterCalls } from '../../gateway/cluster-calls.ts';
import { ANSWER_GRACE_MS, ANSWER_TTL_MS } from '../../limits.ts';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import type { Store } from '../../ports/store.ts';
import type { MessageOf, RoleMessage } from '../../protocol/role-message.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { HashRing } from '../hash-ring.ts';
import type { StorageNode } from '../storage-node.ts';

const LARGE = 10_000;
/** Three large answers fit in `main`, and two in any other space. */
const answerBudgets = {
  smallBytes: 1_024,
  mainBytes: 3.5 * LARGE,
  spaceBytes: 2.5 * LARGE,
  allSpacesBytes: 4.5 * LARGE,
};

const numbered = (name: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${name}${index}`);

class Stage extends RoleStage {
  readonly store: Store = memoryStore();
  node!: StorageNode;
  #requests = 0;

  async start(): Promise<this> {
    this.node?.close();
    const { ports } = this;
    this.node = createStorageNode(
      { codecOf: plainDataCodec, onStoreFailure: (_, cause) => expect.unreachable(String(cause)) },
      {
        ...{ id: 's1', incarnation: (this.#requests += 1), ring: new HashRing(['s1']) },
        ...{ ports, store: this.store, answerBudgets },
      },
    );
    await this.node.term.recover();
    await this.settle();
    return this;
  }

  /** The in-memory store replies within one event-loop turn. */
  async settle(): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
  }

  async ask<Type extends RoleMessage['type']>(type: Type, message): Promise<MessageOf<Type>> {
    this.node.receive({ request: (this.#requests += 1), from: 'client', ...message });
    await this.settle();
    return this.take(type)[0]!;
  }

  /** Resolves with the earlier answer for the key, if there is one. */
  async commit(key: string, bytes = LARGE, { invocation = `for ${key}`, ...rest } = {}) {
    this.advance(1);
    const answer: InvocationAnswer = {
      ...{ invocation, consistency: 'lww', attempts: 1, durationUs: 5, sessionToken: '' },
      // The codec takes two bytes for a character.
      results: new Map([['f', 'x'.repeat(bytes / 2)]]),
    };
    const { earlier } = await this.ask('storage.write-result', {
      ...{ type: 'storage.commit', invocation, attempt: 1, ordinal: 1, writes: [], trace: false },
      idempotentResult: { identity: { key, digests: new Map() }, answer, ...rest },
    });
    return earlier;
  }

  async commitAll(keys: readonly string[], bytes = LARGE): Promise<void> {
    for (const key of keys) await this.commit(key, bytes);
  }

  async statesOf(keys: readonly string[], isOwn = false): Promise<string[]> {
    const states: string[] = [];
    for (const key of keys) {
      const recall = { type: 'storage.recall', key, invocation: isOwn ? `for ${key}` : undefined };
      const { found } = await this.ask('storage.recall-result', recall);
      states.push(found === undefined ? 'none' : found.answer.failure ? 'fact' : 'answer');
    }
    return states;
  }

  async usedBytes(): Promise<number | undefined> {
    const usage = { type: 'storage.usage', spaces: [] };
    return (await this.ask('storage.usage-result', usage)).totals?.answerBytes;
  }

  /** Saves once an hour, until everything that has expired by now can be removed. */
  async passGrace(): Promise<void> {
    for (const key of numbered('hourly', 3)) {
      await this.commit(key, 1);
      this.advance(ANSWER_GRACE_MS);
    }
  }
}

test('[STO50] a request whose stored result was evicted does not run again, even after a restart', async () => {
  const stage = await new Stage().start();
  const keys = numbered('k', 6);
  await stage.commitAll(keys.slice(0, 3));
  await stage.start();
  await stage.commitAll(keys.slice(3));
  await stage.start();
  expect(await stage.statesOf(keys)).toEqual([
    'fact',
    'fact',
    'fact',
    'answer',
    'answer',
    'answer',
  ]);
  expect(stage.store.bytes()).toBeLessThan(answerBudgets.mainBytes);
  stage.advance(ANSWER_TTL_MS - 10);
  expect(await stage.commit('k0', 1, { invocation: 'repeat' })).toMatchObject({
    invocation: 'for k0',
    results: new Map(),
    failure: { type: 'answer-not-kept', detail: expect.stringContaining('and succeeded') },
  });
});

test('[STO50] small results, and the results of endpoints and spaces, are not evicted for other results', async () => {
  const stage = await new Stage().start();
  const others = ['endpoint\nhook\n1', qualify('ann', 'k')];
  await stage.commit('small', 100);
  await stage.commitAll([...others, ...numbered('k', 6), ...numbered(qualify('bob', 'k'), 4)]);
  expect(await stage.statesOf(['small', ...others])).toEqual(['answer', 'answer', 'answer']);
  expect(await stage.statesOf(numbered(qualify('bob', 'k'), 4))).toEqual([
    ...['fact', 'fact'],
    ...['answer', 'answer'],
  ]);
});

test('[STO50] beyond the total budget of all spaces, the largest space loses results but keeps its newest', async () => {
  const stage = await new Stage().start();
  const keys = ['a', 'b', 'large', 'large', 'c'].map((space, at) => qualify(space, `k${at}`));
  await stage.commitAll(keys);
  expect(await stage.statesOf(keys)).toEqual(['answer', 'answer', 'fact', 'answer', 'answer']);
  await stage.commit('huge', 10 * LARGE);
  expect(await stage.statesOf(['huge'])).toEqual(['answer']);
});

test('[STO51] the result of an accepted run is not evicted until it is released', async () => {
  const stage = await new Stage().start();
  await stage.commit('run', LARGE, { isAwaited: true });
  await stage.commitAll(numbered('k', 6));
  stage.node.receive({ type: 'storage.release-answer', key: 'run', invocation: 'another' });
  await stage.settle();
  expect(await stage.statesOf(['run'], true)).toEqual(['answer']);
  stage.node.receive({ type: 'storage.release-answer', key: 'run', invocation: 'for run' });
  await stage.settle();
  expect(await stage.statesOf(['run'], true)).toEqual(['fact']);
});

test('[STO51] nor is the result of a run that was lost after cloud.commit(), once a lookup has made it final', async () => {
  const stage = await new Stage().start();
  const answer: InvocationAnswer = {
    ...{ invocation: 'for run', consistency: 'lww', attempts: 1, durationUs: 5, sessionToken: '' },
    results: new Map(),
    failure: { type: 'stream-broken', detail: 'x'.repeat(LARGE / 2), hasCommitted: true },
    commit: { id: 'try', number: 1, runsOn: '' },
  };
  await stage.commit('run', 0, { answer, isAwaited: true });

  const { ports } = stage;
  const calls = new ClusterCalls({
    ports,
    ring: new HashRing(['s1']),
    incarnation: 1,
    writer: 'api',
  });
  const recalled = calls.recall('run', 'for run');
  for (let next = stage.sent.shift(); next !== undefined; next = stage.sent.shift()) {
    const { to, message } = next;
    if (message.type === 'scheduler.find-run')
      calls.receive({ type: 'run-found', request: message.request, isRunning: false });
    else (to === 'client' ? calls : stage.node).receive(message);
    await stage.settle();
  }
  expect((await recalled)?.answer.commit).toEqual({ id: 'try', number: 1 });

  const storedFailure = async () => {
    const recall = { type: 'storage.recall', key: 'run', invocation: 'for run' };
    return (await stage.ask('storage.recall-result', recall)).found?.answer.failure?.type;
  };
  await stage.commitAll(numbered('k', 6));
  expect(await storedFailure()).toBe('stream-broken');
  stage.node.receive({ type: 'storage.release-answer', key: 'run', invocation: 'for run' });
  await stage.settle();
  expect(await storedFailure()).toBe('answer-not-kept');
});

test('[STO7] results and facts are removed from the disk after a day, but a new record of the same key is not', async () => {
  const stage = await new Stage().start();
  await stage.commitAll(numbered('k', 6));
  stage.advance(ANSWER_TTL_MS + 1);
  expect(await stage.commit('k5', 1, { invocation: 'next day' })).toBeUndefined();
  await stage.start();
  await stage.passGrace();
  expect(await stage.statesOf(['k0', 'k4'], true)).toEqual(['none', 'none']);
  expect(await stage.statesOf(['k5'])).toEqual(['answer']);
  const counts = ['!answer/', '!answer-age/', '!answer-budget/'].map(stage.store.count);
  expect([await Promise.all(counts), await stage.usedBytes()]).toEqual([[4, 4, 0], 0]);
});

test('[STO7] after a week without saves, an invocation has an hour to find its own answer', async () => {
  const stage = await new Stage().start();
  const keys = ['before the start', 'before the outage'];
  await stage.commit(keys[0]!, 1);
  await stage.start();
  await stage.commit(keys[1]!, 1);
  stage.advance(7 * ANSWER_TTL_MS);
  await stage.commit('first', 1);
  stage.advance(ANSWER_GRACE_MS - 2);
  await stage.commit('second', 1);
  expect(await stage.statesOf(keys, true)).toEqual(['answer', 'answer']);
  expect(await stage.statesOf(keys)).toEqual(['none', 'none']);
  await stage.commit('third', 1);
  expect(await stage.statesOf(keys, true)).toEqual(['none', 'none']);
});

test('[STO52] the records of a format without indexes are indexed in the background', async () => {
  const stage = await new Stage().start();
  await stage.commitAll(numbered('k', 3));
  await stage.commitAll(numbered('small', 300), 1);
  const keys = (await stage.store.scan({ prefix: '', limit: 10_000 })).map(({ key }) => key);
  await stage.store.remove(keys.filter((key) => !key.startsWith('!answer/')));
  expect(await stage.store.count('')).toBe(303);
  await stage.start();
  await stage.commitAll(['k3', 'k4']);
  // The next term continues where the first page has ended.
  await stage.commit('meanwhile', 1);
  await stage.start();
  expect(await stage.store.count('!answer-age/')).toBe(306);
  expect(await stage.statesOf(['k1', 'k2'])).toEqual(['fact', 'answer']);
});

test('a discarded record and the records of a cleared space leave nothing behind', async () => {
  const stage = await new Stage().start();
  await stage.commit('recovered', LARGE, { isAwaited: true });
  await stage.start();
  await stage.commit('run', LARGE, { isAwaited: true });
  await stage.commitAll(numbered(qualify('ann', 'k'), 4));
  for (const key of ['recovered', 'run'])
    stage.node.receive({ type: 'storage.discard-answer', key });
  await stage.ask('storage.write-result', { type: 'storage.clear-answers', space: 'ann' });
  expect(await stage.store.count('!answer')).toBe(0);
});
