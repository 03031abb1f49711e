// The number of writer ids of a key must stay small, because its clock keeps every one.
import {
  type Capsule,
  isMismatch,
  joinCapsules,
  type Key,
  must,
  type Session,
  siblingsOf,
  startSession,
  valueOf,
  versionOf,
} from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import type { WriteOperation } from '../protocol/to-cache.ts';
import { expect, test } from 'vitest';
import { RoleStage } from '../testkit/role-stage.ts';
import { Cache } from './cache.ts';
import { WriterSlots } from './writer-slots.ts';

const PUT = { type: 'put', value: '1' } as const;
const ADD = { type: 'merge', operand: { kind: 'counter', add: 1 } } as const;
const INSERT = { type: 'merge', operand: { kind: 'set', elements: ['1'] } } as const;

const siblingsIn = (capsule: Capsule): number =>
  capsule.kind === 'register' ? siblingsOf(capsule).length : 0;

/** A cache with a model of storage behind it. */
class Writers extends RoleStage {
  readonly #durable = new Map<Key, Capsule>();
  #cache = this.#start(1);
  #requests = 0;
  #invocations = 0;

  /** Starts an invocation that writes the key, and leaves it uncommitted. */
  write(key: Key, write: WriteOperation, read = false, node = 'n'): Session {
    this.#invocations += 1;
    const by = { from: 'executor/w1/e1', executor: 'w1/e1', node, trace: false } as const;
    let session = startSession({
      invocation: `i${this.#invocations}`,
      attempt: 1,
      level: 'causal',
    });
    if (read) {
      this.#requests += 1;
      const request = this.#requests;
      this.#cache.receive({ type: 'cache.get', request, ...by, session, keys: [key] });
      this.#answer();
      session = must(this.take('cache.get-result')[0], 'it was read').session;
    }
    this.#requests += 1;
    this.#cache.receive({
      ...{ type: 'cache.write', request: this.#requests, ...by, session, key, write },
    });
    this.#answer();
    return must(this.take('cache.write-result')[0], 'it was written').session;
  }

  /** An invocation reads the key; the answer may come later. */
  sendGet(key: Key, node = 'n', isOnlyCall = false): void {
    this.#invocations += 1;
    this.#requests += 1;
    const invocation = `i${this.#invocations}`;
    const session = startSession({ invocation, attempt: 1, level: 'causal' });
    const by = { from: 'executor/w1/e1', executor: 'w1/e1', node, trace: false } as const;
    this.#cache.receive({
      ...{ type: 'cache.get', request: this.#requests, ...by, isOnlyCall, session, keys: [key] },
    });
    this.#answer();
  }

  /** Writes the key in the session of a read's reply. */
  writeAfter({ session }: MessageOf<'cache.get-result'>, key: Key): Session {
    this.#requests += 1;
    const by = { from: 'executor/w1/e1', executor: 'w1/e1', node: 'n', trace: false } as const;
    this.#cache.receive({
      ...{ type: 'cache.write', request: this.#requests, ...by, session, key, write: PUT },
    });
    return must(this.take('cache.write-result')[0], 'it was written').session;
  }

  /** The only function of an invocation has returned. */
  returned(session: Session): void {
    this.#cache.receive({ type: 'cache.returned', node: 'n', session });
  }

  commit({ invocation, writes }: Session): void {
    for (const [key, made] of writes) {
      const before = this.#durable.get(key);
      const joined = before === undefined ? made : joinCapsules(before, made);
      if (isMismatch(joined)) throw new Error(`${key} has another kind`);
      this.#durable.set(key, joined);
    }
    this.#finish(invocation, [...writes], false);
  }

  /** Ends the attempt without a known commit. */
  fail({ invocation }: Session, isUncertain: boolean): void {
    this.#finish(invocation, [], isUncertain);
  }

  /** Starts the worker's next process, which reuses the writer ids. */
  restart(incarnation: number): void {
    this.#cache.close();
    this.#cache = this.#start(incarnation);
  }

  /** The writer ids in the stored version. */
  writerIdsOf(key: Key): readonly string[] {
    const durable = this.#durable.get(key);
    return durable === undefined ? [] : [...versionOf(durable).keys()].toSorted();
  }

  durable(key: Key): Capsule {
    return must(this.#durable.get(key), 'it was written');
  }

  totalOf(key: Key): string | undefined {
    return valueOf(this.durable(key));
  }

  #finish(invocation: string, committed: [Key, Capsule][], isUncertain: boolean): void {
    const over = { type: 'cache.finish', invocation, attempt: 1, final: true } as const;
    this.#cache.receive({ ...over, committed, isUncertain, trace: false });
  }

  #answer(): void {
    for (const { key, request } of this.take('storage.get')) {
      const result = {
        type: 'storage.get-result',
        request,
        from: 'storage/s1',
        space: 'user',
        key,
      } as const;
      this.#cache.receive({ ...result, found: this.#durable.get(key) ?? 'absent' });
    }
  }

  #start(incarnation: number): Cache {
    const ring = { nodes: ['s1'], ownerOf: () => 's1' };
    return new Cache({ worker: 'w1', incarnation, family: 1, ports: this.ports, ring });
  }
}

const dotsOf = (session: Session, key: Key): readonly string[] => [
  ...versionOf(must(session.writes.get(key), 'it was written')).keys(),
];

test('[CACHE4] keys that are written at the same time, each by one attempt, have one writer each', () => {
  const cache = new Writers();
  const sessions = Array.from({ length: 20 }, (_, index) => cache.write(`k${index}`, PUT));
  expect(new Set(sessions.flatMap((session, index) => dotsOf(session, `k${index}`)))).toEqual(
    new Set(['w1.1']),
  );
});

test.each([
  ['put', PUT],
  ['added to', ADD],
  ['merged into', INSERT],
] as const)(
  '[CACHE4] a key that many have %s at once gets no more writers by what comes later',
  (_, operation) => {
    const cache = new Writers();
    const atOnce = Array.from({ length: 20 }, (_index, caller) =>
      cache.write('k', operation, false, `n${caller}`),
    );
    for (const session of atOnce) cache.commit(session);
    const writerIds = cache.writerIdsOf('k');
    expect(writerIds).toHaveLength(20);
    for (let later = 0; later < 50; later += 1) cache.commit(cache.write('k', operation, true));
    expect(cache.writerIdsOf('k')).toEqual(writerIds);
    if (operation === ADD) expect(cache.totalOf('k')).toBe('70');
  },
);

test('[CACHE4] what was never committed keeps no name', () => {
  const cache = new Writers();
  for (let failed = 0; failed < 20; failed += 1) cache.fail(cache.write('k', PUT), false);
  cache.commit(cache.write('k', PUT));
  expect(cache.writerIdsOf('k')).toEqual(['w1.1']);
});

test('[CACHE8] a name whose last write may be durable is left alone until that is known', () => {
  const cache = new Writers();
  const lost = cache.write('k', PUT);
  cache.fail(lost, true);
  const next = cache.write('k', PUT);
  expect(dotsOf(next, 'k')).toEqual(['w1.1-2']);
});

test('[CACHE8] a new process goes on under the names of the one before, and a counter with what it had', () => {
  const cache = new Writers();
  for (let incarnation = 2; incarnation < 6; incarnation += 1) {
    for (const [key, operation] of [
      ['n', ADD],
      ['s', INSERT],
      ['k', PUT],
    ] as const) {
      cache.commit(cache.write(key, operation));
    }
    cache.restart(incarnation);
  }
  expect(['n', 's', 'k'].map((key) => cache.writerIdsOf(key))).toEqual([
    ['w1.1'],
    ['w1.1'],
    ['w1.1'],
  ]);
  expect([cache.totalOf('n'), cache.totalOf('s')]).toEqual(['4', '[1]']);
});

test('[CACHE29] a call waits while another one of its function is between its read and its end', () => {
  const cache = new Writers();
  const before = cache.write('k', PUT);
  for (let caller = 0; caller < 3; caller += 1) cache.sendGet('k', 'n', true);
  cache.sendGet('k', 'another function', true);
  const [first, ...others] = cache.take('cache.get-result');
  expect(others).toHaveLength(1);
  cache.returned(cache.writeAfter(must(first, 'it has its turn'), 'k'));
  expect(cache.take('cache.get-result')).toHaveLength(1);
  // The admitted call outlasts its exclusive access.
  cache.advance(20);
  expect(cache.take('cache.get-result')).toHaveLength(1);
  cache.commit(before);
});

test('[CACHE30] what a call has written the next one of its function reads before it is durable', () => {
  const cache = new Writers();
  cache.commit(cache.write('k', PUT));
  const sessions: Session[] = [];
  for (let caller = 0; caller < 5; caller += 1) {
    cache.sendGet('k', 'n', true);
    const [result] = cache.take('cache.get-result');
    const session = cache.writeAfter(must(result, 'nobody else has its turn'), 'k');
    sessions.push(session);
    cache.returned(session);
  }
  expect(sessions.map(({ commitsAfter }) => commitsAfter)).toEqual([
    undefined,
    ['i2#1'],
    ['i3#1'],
    ['i4#1'],
    ['i5#1'],
  ]);
  cache.sendGet('k', 'another function', true);
  expect(cache.take('cache.get-result')[0]?.found).toEqual([cache.durable('k')]);
  for (const session of sessions) cache.commit(session);
  expect(cache.writerIdsOf('k')).toEqual(['w1.1']);
  expect(siblingsIn(cache.durable('k'))).toBe(1);
});

test('[CACHE30] nobody reads any more what was not committed in the end', () => {
  const cache = new Writers();
  cache.commit(cache.write('k', PUT));
  const lost = cache.write('k', PUT, true);
  cache.returned(lost);
  cache.fail(lost, false);
  cache.sendGet('k', 'n', true);
  const [result] = cache.take('cache.get-result');
  expect([result?.found, result?.session.commitsAfter]).toEqual([[cache.durable('k')], undefined]);
});

test('[CACHE29] of many callers in larger invocations twelve write at the same time', () => {
  const cache = new Writers();
  cache.commit(cache.write('k', PUT));
  const together = Array.from({ length: 13 }, () => cache.write('k', PUT));
  cache.sendGet('k');
  cache.sendGet('k');
  expect(cache.take('cache.get-result')).toEqual([]);
  cache.sendGet('k', 'another function');
  expect(cache.take('cache.get-result')).toHaveLength(1);
  const [, first, second] = together;
  cache.commit(must(first, 'there are more'));
  const [next, ...others] = cache.take('cache.get-result');
  expect(others).toEqual([]);
  expect(next?.found).toEqual([cache.durable('k')]);
  cache.fail(must(second, 'there are more'), false);
  expect(cache.take('cache.get-result')).toHaveLength(1);
});

test('[CACHE29] nobody waits for functions that go on for long after they have written', () => {
  const cache = new Writers();
  for (let caller = 0; caller < 13; caller += 1) cache.write('k', PUT);
  cache.sendGet('k');
  expect(cache.take('cache.get-result')).toEqual([]);
  cache.advance(250);
  expect(cache.take('cache.get-result')).toHaveLength(1);
  cache.sendGet('k');
  expect(cache.take('cache.get-result')).toHaveLength(1);
});

test.each(['forPut', 'forMerge'] as const)(
  '%s counts on where an earlier process made millions of writes',
  (take) => {
    const writers = new WriterSlots('w1.1', 2);
    const cached = new Map([['w1.1', 7_000_000]]);
    const slot = writers[take](
      'k',
      { attempt: {}, node: 'f', sinceUs: 0 },
      { known: cached, cached },
    );
    expect([slot.writer, writers.count(slot)]).toEqual(['w1.1', 7_000_001]);
  },
);
