import { createHmac } from 'node:crypto';
import { runInNewContext } from 'node:vm';
import { afterEach, expect, test, vi } from 'vitest';
import { makeCloud } from '../bridge/cloud.ts';
import { testCloud } from './test-cloud.ts';

afterEach(() => void vi.useRealTimers());

test('values are stored as a server stores them, and each cloud has its own', async () => {
  const cloud = testCloud({ keys: { 'user:b': 2, 'user:a': { city: 'Oslo' }, other: 0 } });
  await cloud.put('user:c', { at: new Date(0), bytes: new Uint8Array([1]) });
  await cloud.delete('user:b');
  expect(await cloud.get(['user:c', 'user:b', 'other'])).toEqual([
    { at: '1970-01-01T00:00:00.000Z', bytes: new Uint8Array([1]) },
    undefined,
    0,
  ]);
  expect(await cloud.list('user:')).toEqual(['user:a', 'user:c']);
  expect(await cloud.list('user:', { after: 'user:a' })).toEqual(['user:c']);
  expect([await cloud.siblings('other'), await cloud.siblings('none')]).toEqual([[0], []]);
  expect(() => cloud.put('k', new Map())).toThrow(/Map/u);
  expect(await testCloud().get('other')).toBeUndefined();
});

test('lattices join, and a key keeps its kind until it is deleted', async () => {
  const cloud = testCloud();
  const { counter, set, map, max } = cloud.lattice;
  for (const n of [5, -2, 3]) {
    await cloud.merge('c', counter(n));
    await cloud.merge('s', set([Math.abs(n), 5]));
    await cloud.merge('m', map({ last: n, [`k${n}`]: true }));
    await cloud.merge('x', max(n));
  }
  expect(await cloud.get(['c', 's', 'm', 'x'])).toEqual([
    6,
    [2, 3, 5],
    { last: 3, k5: true, 'k-2': true, k3: true },
    5,
  ]);
  await expect(cloud.put('c', 1)).rejects.toMatchObject({ code: 'lattice-mismatch' });
  await cloud.delete('c');
  await cloud.put('c', 1);
  await expect(cloud.merge('c', counter(1))).rejects.toMatchObject({ code: 'lattice-mismatch' });
});

test('overlapping updates all count, even while another cloud updates', async () => {
  const clouds = [testCloud(), testCloud()];
  const add = (cloud) => cloud.update('n', async (n = 0) => n + 1);
  await Promise.all([...clouds, ...clouds, ...clouds].map(add));
  expect(await Promise.all(clouds.map((cloud) => cloud.get('n')))).toEqual([3, 3]);
});

test('values expire, and waits end, by the clock that the test controls', async () => {
  vi.useFakeTimers();
  const cloud = testCloud();
  await cloud.put('code', 4711, { ttlMs: 1_000 });
  const waits = Promise.all([cloud.sleep(999), cloud.recv(), cloud.recv({ timeoutMs: 10 })]);
  await cloud.send(cloud.id, 'hi');
  await vi.advanceTimersByTimeAsync(999);
  expect(await waits).toEqual([undefined, { from: cloud.id, message: 'hi' }, undefined]);
  expect(await cloud.get('code')).toBe(4711);
  await vi.advanceTimersByTimeAsync(1);
  expect([await cloud.get('code'), await cloud.list()]).toEqual([undefined, []]);
});

test('the writes of an invoked function stay only if it returns', async () => {
  async function charge({ amount }, cloud) {
    await cloud.merge('paid', cloud.lattice.counter(amount));
    if (amount > 10) throw Object.assign(new RangeError('Too much.'), { code: 'declined' });
    return 'ok';
  }
  const cloud = testCloud({ functions: { charge } });
  const results = await Promise.allSettled(
    [3, 11, 4].map((amount) => cloud.invoke('charge', { amount })),
  );
  expect(results).toMatchObject([
    { value: 'ok' },
    { reason: { name: 'RangeError', message: 'Too much.', code: 'declined' } },
    { value: 'ok' },
  ]);
  expect(await cloud.get('paid')).toBe(7);
  await expect(cloud.invoke('refund')).rejects.toThrow(/functions: \{ refund \}/u);
});

test('starts are listed, except those of an invoked function that throws', async () => {
  async function refuse(_, cloud) {
    await cloud.start('dropped');
    await cloud.cancel('dropped');
    await cloud.watch('dropped');
    throw new Error('No.');
  }
  const [started, resumed, cancelled, watched] = [[], [], [], []];
  const cloud = testCloud({ started, resumed, cancelled, watched, functions: { refuse } });
  const at = new Date(Date.now() + 86_400_000).toISOString();
  const id = await cloud.start('remind', { order: 7 }, { at });
  await expect(cloud.invoke('refuse')).rejects.toThrow('No.');
  await expect(cloud.start('remind', {}, { at: 'soon' })).rejects.toThrow(/ISO 8601/u);
  expect(started).toEqual([{ id, name: 'remind', values: { order: 7 }, at }]);
  await Promise.all([cloud.resume(id, 'paid'), cloud.cancel(id)]);
  expect([resumed, cancelled]).toEqual([[{ id, node: 'paid', value: null }], [id]]);
  await expect(async () => cloud.cancel(undefined)).rejects.toThrow(/id of a run/u);
  await cloud.watch(['a', 'b']);
  const many = Array.from({ length: 99 }, (_, n) => `${n}`);
  await expect(cloud.watch(many)).rejects.toThrow(/may watch 100 keys/u);
  expect(watched).toEqual(['a', 'b']);
});

test('secrets are those that the test gives', async () => {
  const cloud = testCloud({ secrets: { HOOK: 'whsec' } });
  expect(cloud.secret('HOOK')).toBe('whsec');
  expect(await cloud.hmac('HOOK', 'a')).toBe(
    createHmac('sha256', 'whsec').update('a').digest('hex'),
  );
  await expect(cloud.hmac('PAY', 'a')).rejects.toThrow(/secrets: \{ PAY \}/u);
});

test('[NOTE8] an update keeps an expiry unless it is told to drop it', async () => {
  vi.useFakeTimers({ now: 0 });
  const lines: string[] = [];
  const cloud = testCloud({ log: (_level, text) => lines.push(text) });
  for (const key of ['kept', 'meant', 'a', 'b']) await cloud.put(key, 1, { ttlMs: 1_000 });
  await vi.advanceTimersByTimeAsync(400);
  for (const key of ['kept', 'new'])
    await cloud.update(key, () => 2, { keepTtl: true, ttlMs: 5_000 });
  await cloud.update('meant', () => 2, { keepTtl: false });
  for (const key of ['a', 'b']) await cloud.update(key, () => 2);
  expect(
    await Promise.all(['kept', 'new', 'meant', 'a', 'none'].map((key) => cloud.expiresAt(key))),
  ).toEqual([
    '1970-01-01T00:00:01.000Z',
    '1970-01-01T00:00:05.400Z',
    undefined,
    '1970-01-01T00:00:01.000Z',
    undefined,
  ]);
  expect(lines).toEqual([]);
});

test.each([
  [(cloud) => cloud.put('k', 1, { ttl: 60 }), 'cloud.put has no option ttl; it takes { ttlMs }.'],
  [(cloud) => cloud.put('k', 1, 60), 'cloud.put: the options must be an object, { ttlMs }.'],
  [(cloud) => cloud.put('k', 1, new Date()), 'must be an object'],
  [(cloud) => cloud.put('k', 1, { ttlMs: Date.now() + 1_000 }), 'a duration, and not a time'],
  [(cloud) => cloud.putIfAbsent('k', 1, { keepTtl: true }), 'has no option keepTtl'],
  [(cloud) => cloud.update('k', () => 1, { ex: 1 }), 'it takes { ttlMs, keepTtl }.'],
  [(cloud) => cloud.start('f', {}, { delayMs: 1 }), 'has no option delayMs; it takes { at }.'],
  [(cloud) => cloud.recv({ timeout: 1 }), 'has no option timeout'],
  [(cloud) => cloud.get('k', 0), 'cloud.get: the options must be an object, { shared }.'],
  [(cloud) => cloud.cancel('run', true), 'cloud.cancel: the options must be an object'],
  [(cloud) => cloud.merge('k', cloud.lattice.counter(1), 60), 'one argument too many'],
  [(cloud) => cloud.get('k', { type: 'json' }), 'cloud.get has no option type'],
])('%s throws instead of ignoring the option', async (call, message) => {
  const cloud = testCloud();
  expect(() => call(cloud)).toThrow(message);
  expect(await Promise.all(['k'].map(cloud.get))).toEqual([undefined]);
});

test('an instance is stored if JSON can see its content, and refused if not', async () => {
  const cloud = testCloud();
  class Money {
    #cents = 5;
    get cents() {
      return this.#cents;
    }
  }
  class Price extends Money {
    toJSON() {
      return this.cents;
    }
  }
  class Item {
    name = 'tea';
  }
  expect(() => cloud.put('k', [new Money()])).toThrow(/\[0\] is an instance of Money.*toJSON/u);
  await cloud.put('k', [new Price(), new Item(), {}, Object.create(null), runInNewContext('({})')]);
  expect(await cloud.get('k')).toEqual([5, { name: 'tea' }, {}, {}, {}]);
});

test('a list or a query without a limit throws beyond 10,000 keys or 8 MB, unless it pages', async () => {
  const names = Array.from({ length: 10_000 }, (_, at) => `k${100_000 + at}`);
  const cloud = testCloud({ keys: Object.fromEntries(names.map((name) => [name, 1])) });
  expect(await cloud.list('k')).toEqual(names);
  expect(await cloud.query({ prefix: 'k' })).toEqual({
    rows: names.map((key) => ({ key, value: 1 })),
  });
  await cloud.put('k', 1);
  await expect(cloud.list('k')).rejects.toThrow('more than 10,000 keys. State a limit');
  await expect(cloud.query({ prefix: 'k' })).rejects.toThrow('State a limit');
  expect(await cloud.list('k', { after: undefined })).toHaveLength(100);
  expect((await cloud.query({ prefix: 'k', cursor: undefined })).rows).toHaveLength(100);
  for (const name of 'abc') await cloud.put(`large:${name}`, 'x'.repeat(5_000_000));
  await expect(cloud.query({ prefix: 'large:' })).rejects.toThrow('8 MB');
});

test('[FETCH8] a call has one key in every attempt, retry and retried run, and it alone', () => {
  const keyAt = (address: string, firstRun?: string) =>
    makeCloud(0, address, firstRun).invocation.key;
  const key = keyAt('e1#i1.1.pay[3]/card');
  expect(key).toBe('i1-ac7kib0t5v8kudei4dmojt91');
  expect(keyAt('e2#i1~2.4.pay[3]~1/card~12')).toBe(key);
  expect(keyAt('e1#i2.1.pay[3]/card', 'i1')).toBe(key);
  expect(keyAt('e1#i2.1.pay[3]/card')).not.toBe(key);
  const paths = Array.from(
    { length: 10_000 },
    (_, at) => `pay[${at % 100}]/card[${Math.floor(at / 100)}]`,
  );
  expect(new Set(paths.map((path) => keyAt(`e1#i1.1.${path}`))).size).toBe(paths.length);
  expect(keyAt(`e1#${'i'.repeat(80)}.1.${'n'.repeat(500)}`)).toMatch(/^[\w-]{64}$/u);
  expect(testCloud().invocation.key).not.toBe(testCloud().invocation.key);
});

test('cloud.signal is the signal of the options, or one that never aborts', () => {
  const signal = AbortSignal.abort();
  expect(testCloud({ signal }).signal).toBe(signal);
  expect(testCloud().signal).toMatchObject({ aborted: false });
});
