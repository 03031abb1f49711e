// The number of writer ids of a key must stay small, because its clock keeps every one.
import {
  afterRestart,
  type Capsule,
  decodeSessionToken,
  encodeSessionToken,
  isMismatch,
  joinCapsules,
  type Key,
  must,
  type RegisterWrite,
  type Session,
  siblingsOf,
  valueOf,
  versionOf,
  writesToCommit,
} from '@stormglass/core';
import { expect, test } from 'vitest';
import type { MessageOf } from '../protocol/role-message.ts';
import type { WriteOperation } from '../protocol/to-cache.ts';
import { CacheStage } from '../testkit/cache-stage.ts';
import { WriterSlots } from './writer-slots.ts';

const PUT = { type: 'put', value: '1' } as const;
const ADD = { type: 'merge', operand: { kind: 'counter', add: 1 } } as const;
const INSERT = { type: 'merge', operand: { kind: 'set', elements: ['1'] } } as const;

const siblingsIn = (capsule: Capsule): number =>
  capsule.kind === 'register' ? siblingsOf(capsule).length : 0;

/** A cache with a model of storage behind it. */
class Writers extends CacheStage {
  readonly #durable = new Map<Key, Capsule>();
  #invocations = 0;

  constructor() {
    super({ incarnation: 1, family: 1, trace: false });
  }

  /** Starts an invocation that writes the key, and leaves it uncommitted. */
  invoke(key: Key, write: WriteOperation, readsFirst = false, node = 'n'): Session {
    if (readsFirst) this.read(key, node);
    const session = readsFirst
      ? must(this.take('cache.get-result')[0], 'it was read').session
      : this.#nextSession();
    return this.write(session, key, write, node, this.#durable.get(key));
  }

  /** An invocation reads the key; the answer may come later. */
  read(key: Key, node = 'n', isOnlyCall = false): void {
    this.sendGet(this.#nextSession(), [key], node, isOnlyCall);
    this.store(key, this.#durable.get(key) ?? 'absent');
  }

  /** Writes the key in the session of a read's reply. */
  writeAfter({ session }: MessageOf<'cache.get-result'>, key: Key): Session {
    return this.write(session, key, PUT);
  }

  /** The only function of an invocation has returned. */
  returned(session: Session): void {
    this.cache.receive({ type: 'cache.returned', node: 'n', session });
  }

  commit({ invocation, writes }: Session): void {
    for (const [key, made] of writes) {
      const before = this.#durable.get(key);
      const joined = before === undefined ? made : joinCapsules(before, made);
      if (isMismatch(joined)) throw new Error(`${key} has another kind`);
      this.#durable.set(key, joined);
    }
    this.finish(invocation, [...writes], false);
  }

  /** Ends the attempt without a known commit. */
  fail({ invocation }: Session, isUncertain: boolean): void {
    this.finish(invocation, [], isUncertain);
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

  #nextSession(): Session {
    this.#invocations += 1;
    return this.session('causal', `i${this.#invocations}`);
  }
}

const dotsOf = (session: Session, key: Key): readonly string[] => [
  ...versionOf(must(session.writes.get(key), 'it was written')).keys(),
];

test('[CACHE4] keys that are written concurrently, each by one attempt, have one writer id each', () => {
  const cache = new Writers();
  const sessions = Array.from({ length: 20 }, (_, index) => cache.invoke(`k${index}`, PUT));
  expect(new Set(sessions.flatMap((session, index) => dotsOf(session, `k${index}`)))).toEqual(
    new Set(['w1.1']),
  );
});

test.each([
  ['put', PUT],
  ['added to', ADD],
  ['merged into', INSERT],
] as const)(
  '[CACHE4] a key that many have %s concurrently gains no writer ids from later serial writes',
  (_, operation) => {
    const cache = new Writers();
    const atOnce = Array.from({ length: 20 }, (_index, caller) =>
      cache.invoke('k', operation, false, `n${caller}`),
    );
    for (const session of atOnce) cache.commit(session);
    const writerIds = cache.writerIdsOf('k');
    expect(writerIds).toHaveLength(20);
    for (let later = 0; later < 50; later += 1) cache.commit(cache.invoke('k', operation, true));
    expect(cache.writerIdsOf('k')).toEqual(writerIds);
    if (operation === ADD) expect(cache.totalOf('k')).toBe('70');
  },
);

test('[CACHE4] an aborted write frees its writer id', () => {
  const cache = new Writers();
  for (let failed = 0; failed < 20; failed += 1) cache.fail(cache.invoke('k', PUT), false);
  cache.commit(cache.invoke('k', PUT));
  expect(cache.writerIdsOf('k')).toEqual(['w1.1']);
});

test('[CACHE8] a writer id is not reused while the outcome of its last write is unknown', () => {
  const cache = new Writers();
  const lost = cache.invoke('k', PUT);
  cache.fail(lost, true);
  const next = cache.invoke('k', PUT);
  expect(dotsOf(next, 'k')).toEqual(['w1.1-2']);
});

test('[CACHE8] a new process reuses the writer ids and counter shares of its predecessor', () => {
  const cache = new Writers();
  for (let incarnation = 2; incarnation < 6; incarnation += 1) {
    for (const [key, operation] of [
      ['n', ADD],
      ['s', INSERT],
      ['k', PUT],
    ] as const) {
      cache.commit(cache.invoke(key, operation));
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
  const before = cache.invoke('k', PUT);
  for (let caller = 0; caller < 3; caller += 1) cache.read('k', 'n', true);
  cache.read('k', 'another function', true);
  const [first, ...others] = cache.take('cache.get-result');
  expect(others).toHaveLength(1);
  cache.returned(cache.writeAfter(must(first, 'it has its turn'), 'k'));
  expect(cache.take('cache.get-result')).toHaveLength(1);
  // The admitted call outlasts its exclusive access.
  cache.advance(20);
  expect(cache.take('cache.get-result')).toHaveLength(1);
  cache.commit(before);
});

test('[CACHE30] the next call of a function reads the previous write before it is durable', () => {
  const cache = new Writers();
  cache.commit(cache.invoke('k', PUT));
  const sessions: Session[] = [];
  for (let caller = 0; caller < 5; caller += 1) {
    cache.read('k', 'n', true);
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
  cache.read('k', 'another function', true);
  expect(cache.take('cache.get-result')[0]?.found).toEqual([cache.durable('k')]);
  for (const session of sessions) cache.commit(session);
  expect(cache.writerIdsOf('k')).toEqual(['w1.1']);
  expect(siblingsIn(cache.durable('k'))).toBe(1);
});

test('[CACHE30] a speculative write is withdrawn when its attempt fails', () => {
  const cache = new Writers();
  cache.commit(cache.invoke('k', PUT));
  const lost = cache.invoke('k', PUT, true);
  cache.returned(lost);
  cache.fail(lost, false);
  cache.read('k', 'n', true);
  const [result] = cache.take('cache.get-result');
  expect([result?.found, result?.session.commitsAfter]).toEqual([[cache.durable('k')], undefined]);
});

test('[CACHE30] a speculative write is withdrawn when only an earlier flush was committed', () => {
  const cache = new Writers();
  cache.commit(cache.invoke('k', PUT));
  const flushed = cache.invoke('k', PUT, true);
  const lost = cache.write(flushed, 'k', { type: 'put', value: '2' });
  cache.returned(lost);
  cache.read('k', 'n', true);
  cache.returned(cache.writeAfter(must(cache.take('cache.get-result')[0], 'it was read'), 'k'));
  cache.commit(flushed);
  cache.read('k', 'n', true);
  const [result] = cache.take('cache.get-result');
  expect(result?.session.commitsAfter).toBeUndefined();
});

test.each(['single-key-causal', 'multi-key-causal', 'causal'] as const)(
  '[CACHE30] %s: an update does not read an older version than a write that was read early',
  (level) => {
    const cache = new Writers();
    cache.commit(cache.invoke('k', PUT));
    const early = cache.invoke('k', { type: 'put', value: '2' }, true);
    cache.returned(early);
    cache.sendGet(cache.session(level, 'next'), ['k'], 'n', true);
    const { session } = must(cache.take('cache.get-result')[0], 'it was read');
    const access = {
      request: 1,
      from: 'executor/w1/e1',
      executor: 'w1/e1',
      node: 'n',
      trace: false,
    };
    const update = { ...access, session, keys: ['k'], isOnlyCall: true, isValidated: true };
    cache.cache.receive({ type: 'cache.get', ...update });
    cache.store('k', cache.durable('k'));
    cache.commit(early);
    cache.advance(100);
    expect(cache.take('cache.get-result')[0]?.found.map(valueOf)).toEqual(['2']);
  },
);

test('[CACHE29] a key admits twelve concurrent writers of multi-node invocations', () => {
  const cache = new Writers();
  cache.commit(cache.invoke('k', PUT));
  const together = Array.from({ length: 13 }, () => cache.invoke('k', PUT));
  cache.read('k');
  cache.read('k');
  expect(cache.take('cache.get-result')).toEqual([]);
  cache.read('k', 'another function');
  expect(cache.take('cache.get-result')).toHaveLength(1);
  const [, first, second] = together;
  cache.commit(must(first, 'there are more'));
  const [next, ...others] = cache.take('cache.get-result');
  expect(others).toEqual([]);
  expect(next?.found).toEqual([cache.durable('k')]);
  cache.fail(must(second, 'there are more'), false);
  expect(cache.take('cache.get-result')).toHaveLength(1);
});

test('[CACHE29] the queue of a key is bypassed when its writers run for a long time', () => {
  const cache = new Writers();
  for (let caller = 0; caller < 13; caller += 1) cache.invoke('k', PUT);
  cache.read('k');
  expect(cache.take('cache.get-result')).toEqual([]);
  cache.advance(250);
  expect(cache.take('cache.get-result')).toHaveLength(1);
  cache.read('k');
  expect(cache.take('cache.get-result')).toHaveLength(1);
});

test.each(['forPut', 'forMerge'] as const)(
  '%s continues after the last counter of an earlier process, however large',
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

test('[CACHE36] a merge does not inherit what its writer depended on long ago', () => {
  const cache = new CacheStage({ registration: 1, trace: false });
  // Enough keys for the cache to forget the stable clocks of the evicted ones.
  const sizes = Array.from({ length: 1_100 }, (_, n) => {
    const put = cache.write(cache.session('causal', `i${n}`), `item${n}`, PUT);
    const session = cache.write(put, 'top', { type: 'merge', operand: { kind: 'max', max: n } });
    cache.finish(session.invocation, [...writesToCommit(session)]);
    cache.advance(200);
    cache.registered({ stable: session.causalContext });
    cache.cache.evict(`item${n}`);
    cache.sent.length = 0;
    return session.causalContext.size;
  });
  expect(Math.max(...sizes)).toBe(2);
});

/** Reads the keys in one step, as an attempt does after a conflict, and returns the session. */
function readTogether(cache: Writers, session: Session, keys: Key[]): Session {
  cache.get(session, ...keys);
  const [{ session: after, restart } = { session }] = cache.take('cache.get-result');
  if (restart !== undefined) throw new Error(restart.cause);
  return after;
}

/** Commits a run that adds 1 to `a` and to `b`, so that each depends on the other. */
function addToBoth(cache: Writers, invocation: string): void {
  const session = cache.write(cache.write(cache.session('causal', invocation), 'a', ADD), 'b', ADD);
  cache.commit({ ...session, writes: new Map(writesToCommit(session)) });
}

test.each(['causal-cut', 'serializable'] as const)(
  '[CACHE4] at %s a merge depends on nothing that was committed after its run read the key',
  (level) => {
    const cache = new Writers();
    addToBoth(cache, 'before');
    const read = readTogether(cache, cache.session(level, 'run'), ['a', 'b']);
    addToBoth(cache, 'meanwhile');
    const merged = readTogether(cache, cache.write(read, 'a', ADD), ['a']);
    cache.get(merged, 'a', 'b');
    expect(cache.values()).toEqual(['2', '1']);
    cache.commit(merged);
    expect(cache.totalOf('a')).toBe('3');
  },
);

test('[CACHE4] a run that flushes its merges into a key that it has read keeps its writer id', () => {
  const cache = new Writers();
  addToBoth(cache, 'before');
  const read = readTogether(cache, cache.session('causal-cut', 'run'), ['a']);
  for (let flushes = 0; flushes < 5; flushes += 1) {
    const session = cache.write(read, 'a', ADD);
    expect(dotsOf(session, 'a')).toEqual(['w1.1']);
    cache.cache.receive({
      type: 'cache.finish',
      invocation: 'run',
      attempt: 1,
      committed: [...session.writes],
      final: false,
      isUncertain: false,
      trace: false,
    });
  }
});

test('[CACHE4] a merge that is refused for its kind occupies no writer id', () => {
  const cache = new Writers();
  cache.commit(cache.invoke('k', ADD));
  expect(() => cache.invoke('k', INSERT)).toThrow('counter');
  cache.commit(cache.invoke('k', ADD));
  expect(cache.writerIdsOf('k')).toEqual(['w1.1']);
});

test('[CACHE29] an attempt that ends while it waits leaves the queue', () => {
  const cache = new Writers();
  cache.commit(cache.invoke('k', PUT));
  const first = cache.invoke('k', PUT, true);
  for (const invocation of ['a', 'gone', 'b'])
    cache.sendGet(cache.session('causal', invocation), ['k'], 'n', true);
  cache.finish('gone');
  cache.commit(first);
  cache.finish('a');
  expect(cache.take('cache.get-result').map(({ session }) => session.invocation)).toEqual([
    'a',
    'b',
  ]);
});

test('[CACHE11] after a fresh read, a token from before a restart adds nothing to a version', () => {
  const cache = new Writers();
  cache.commit(cache.invoke('k', PUT));
  const inheritedContext = new Map([['k', new Map([['long-gone', 5]])]]);
  cache.get({ ...cache.session('causal', 'old'), inheritedContext }, 'k');
  const session = cache.writeAfter(must(cache.take('cache.get-result')[0], 'it was read'), 'k');
  cache.commit(session);
  expect(cache.writerIdsOf('k')).toEqual(['w1.1']);
  const token = decodeSessionToken(encodeSessionToken(session));
  expect([...(token?.seen.get('k')?.keys() ?? [])]).toEqual(['w1.1']);
});

test.each([
  ['put', PUT],
  ['delete', { type: 'delete' }],
] as const)(
  '[CACHE4] a merge after an own delete does not imply the %s of another run',
  (_, operation) => {
    const cache = new Writers();
    const other = cache.invoke('k', operation, false, 'other');
    const deleted = cache.invoke('k', { type: 'delete' });
    cache.commit(other);
    // A copy with only this session's writes would otherwise pass for one that has the other run's write.
    const merged = cache.write(deleted, 'k', INSERT);
    expect([dotsOf(other, 'k'), dotsOf(merged, 'k')]).toEqual([['w1.1'], ['w1.1-2']]);
  },
);

const registerWrite = (writer: string, counter: number, value: string | null): RegisterWrite => ({
  writer,
  counter,
  timestamp: counter,
  value,
  context: new Map(),
  dependencies: new Map(),
});

/** Puts a key with a token that has seen `w2.1` up to 7, and returns the writers that the key is left with. */
function writersAfterPut(level: Session['level'], stored: Capsule): readonly string[] {
  const cache = new Writers();
  const inheritedContext = new Map([['k', new Map([['w2.1', 7]])]]);
  const old = { ...cache.session(level, 'old'), inheritedContext };
  const put = must(cache.write(old, 'k', PUT, 'n', stored).writes.get('k'), 'it was written');
  const joined = joinCapsules(stored, put);
  if (isMismatch(joined) || joined.kind !== 'register') throw new Error('k has another kind');
  expect(versionOf(joined).get('w2.1')).toBe(5);
  return joined.writes.map(({ writer }) => writer).toSorted();
}

test.each(['single-key-causal', 'multi-key-causal', 'causal', 'causal-cut'] as const)(
  '[CACHE11] at %s a put replaces a delete that its token implies by a dot that a restart has dropped',
  (level) => {
    // w2.1 deleted the key, merged into it as a set, and deleted the set. w3.1 put it concurrently.
    const before: Capsule = {
      kind: 'register',
      writes: [registerWrite('w3.1', 9, '2'), registerWrite('w2.1', 5, null)],
      tombstones: [
        {
          kind: 'set',
          epoch: 7,
          clock: new Map([['w2.1', 7]]),
          dependencies: new Map(),
          elements: new Set(),
        },
      ],
    };
    expect(writersAfterPut(level, afterRestart(before, 2))).toEqual(['w1.1', 'w3.1']);
  },
);

test.each([
  ['a value', registerWrite('w2.1', 5, '3')],
  ['a delete of a value', { ...registerWrite('w2.1', 5, null), context: new Map([['w4.1', 1]]) }],
  [
    'a delete with dependencies',
    { ...registerWrite('w2.1', 5, null), dependencies: new Map([['j', new Map([['w4.1', 1]])]]) },
  ],
])('[CACHE11] an old token does not cover %s by a writer whose count has restarted', (_, newer) => {
  const stored: Capsule = { kind: 'register', writes: [registerWrite('w3.1', 9, '2'), newer] };
  expect(writersAfterPut('causal', stored)).toEqual(['w1.1', 'w2.1', 'w3.1']);
});

/** Takes the next call whose read the cache has answered, and makes it write two keys and return. */
function returnNext(cache: Writers, write: WriteOperation): Session | undefined {
  const [result] = cache.take('cache.get-result');
  if (result === undefined) return undefined;
  const session = cache.write(cache.write(result.session, 'a', write), 'b', write);
  cache.returned(session);
  return session;
}

test.each([
  ['put', PUT, 2, 1_000],
  ['merge', ADD, 12, 49],
] as const)(
  '[CACHE38] of 20 calls that %s two keys, some commit together',
  (_, write, together, waitMs) => {
    const cache = new Writers();
    cache.read('a', 'n', true);
    const first = must(returnNext(cache, write), 'the first call is not queued');
    for (let call = 0; call < 20; call += 1) cache.read('a', 'n', true);
    const returned: Session[] = [];
    for (let next = returnNext(cache, write); next; next = returnNext(cache, write))
      returned.push(next);
    cache.commit(first);
    cache.advance(waitMs);
    expect(returned).toHaveLength(together);
    expect(returnNext(cache, write)).toBeUndefined();
    for (const session of returned) cache.commit(session);
    expect(cache.writerIdsOf('a').length).toBeLessThanOrEqual(together + 1);
    expect(cache.take('cache.get-result')).toHaveLength(1);
  },
);

test('[CACHE38] calls that take two keys in opposite orders do not wait for each other', () => {
  const cache = new Writers();
  cache.read('a', 'n', true);
  returnNext(cache, PUT);
  for (const key of ['a', 'b']) cache.read(key, 'n', true);
  const [ofA, ofB] = cache.take('cache.get-result');
  cache.sendGet(ofA!.session, ['b'], 'n', true);
  cache.sendGet(ofB!.session, ['a'], 'n', true);
  expect(cache.take('cache.get-result')).toHaveLength(2);
});

test('[CACHE29] calls that waited for a fetch queue behind a put that began meanwhile', () => {
  const cache = new Writers();
  const sessions = ['a', 'b', 'c'].map((invocation) => cache.session('causal', invocation));
  cache.sendWrite(sessions[0]!, 'k', PUT);
  for (const session of sessions.slice(1)) cache.sendGet(session, ['k'], 'n', true);
  cache.store('k', 'absent');
  expect(cache.take('cache.get-result').map(({ session }) => session.invocation)).toEqual(['b']);
  cache.finish('b');
  expect(cache.take('cache.get-result').map(({ session }) => session.invocation)).toEqual(['c']);
});

test('[CACHE38] a queue whose commits stall is bypassed, however often calls arrive', () => {
  const cache = new Writers();
  for (let call = 0; call < 3; call += 1) {
    cache.read('a', 'n', true);
    returnNext(cache, PUT);
  }
  for (let call = 0; call < 4; call += 1) {
    cache.read('a', 'n', true);
    expect(cache.take('cache.get-result')).toEqual([]);
    cache.advance(500);
  }
  expect(cache.take('cache.get-result')).toHaveLength(4);
});

test('[CACHE29] blind puts that waited for one fetch do not all write together', () => {
  const cache = new Writers();
  for (let call = 0; call < 30; call += 1)
    cache.sendWrite(cache.session('causal', `i${call}`), 'k', PUT);
  cache.store('k', 'absent');
  expect(cache.take('cache.write-result')).toHaveLength(13);
});

test('[CACHE29] a queued call immediately writes a key that is not contended', () => {
  const cache = new Writers();
  for (let call = 0; call < 13; call += 1) cache.invoke('hot', PUT);
  const session = cache.session('causal', 'late');
  cache.commit(cache.invoke('k', PUT));
  cache.sendGet(session, ['hot']);
  cache.sendWrite(session, 'k', PUT);
  expect(cache.take('cache.get-result')).toEqual([]);
  expect(cache.take('cache.write-result')).toHaveLength(1);
});

test("a put takes a slot only if it replaces the slot's writes of earlier eras too", () => {
  const cached = new Map([['w1.1', 1_000_004]]);
  const writerFor = (known: typeof cached) =>
    new WriterSlots('w1.1~k3f9xa', 2).forPut(
      'k',
      { attempt: {}, node: 'n', sinceUs: 0 },
      { known, cached },
    ).writer;
  expect(writerFor(cached)).toBe('w1.1~k3f9xa');
  expect(writerFor(new Map([['w1.1', 1_000_003]]))).toBe('w1.1~k3f9xa-2');
});

test('a dot that was read early keeps its slot even if the reader that took the slot does not commit', () => {
  const slots = new WriterSlots('w', 0);
  const [first, second, third] = [{}, {}, {}].map((attempt) => ({
    attempt,
    node: 'n',
    sinceUs: 0,
  }));
  const nothing = { known: new Map(), cached: new Map() };
  const early = new Map([['w', slots.count(slots.forPut('k', first, nothing))]]);
  const taken = slots.forPut('k', second, { known: early, cached: early });
  slots.count(taken);
  slots.leave(second.attempt, 'k', false);
  expect([taken.writer, slots.forPut('k', third, nothing).writer]).toEqual(['w', 'w-2']);
  slots.leave(first.attempt, 'k', false);
  expect(slots.forPut('k', third, nothing).writer).toBe('w');
});
