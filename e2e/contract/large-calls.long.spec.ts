/**
 * Calls that touch thousands of keys or many megabytes. Puts are pipelined, and commits are made in parts.
 */
import type { KeyPage } from '@stormglass/client';
import { expect, test } from '../fixtures/shared-server-fixture.ts';

const LIMITS = { timeoutMs: 60_000 };

for (const consistency of ['lww', 'single-key-causal', 'causal'] as const) {
  test(`at ${consistency} a call puts thousands of keys, and reads its own writes`, async ({
    api,
    unique,
  }) => {
    const [name, prefix] = [unique('fill'), unique('many')];
    await api.putFunction(
      name,
      `export default async (prefix, cloud) => {
        const keys = Array.from({ length: 2500 }, (_, n) => prefix + '-' + n)
        for (const [n, key] of keys.entries()) await cloud.put(key, n)
        return (await cloud.get(keys)).filter((value, n) => value === n).length
      }`,
      LIMITS,
    );
    expect((await api.invokeFunction(name, { prefix }, { consistency })).result).toBe(2500);
    for (let n = 99; n < 2500; n += 100) {
      expect((await api.http.get(`/api/v1/keys/${prefix}-${n}`)).body).toMatchObject({ value: n });
    }
  });
}

test('among many puts, one on a counter that the cache holds can be caught', async ({
  api,
  unique,
}) => {
  const [count, fill, prefix] = [unique('count'), unique('fill'), unique('many')];
  await api.putFunction(
    count,
    'export default (key, cloud) => cloud.merge(key, cloud.lattice.counter(1))',
  );
  await api.invokeFunction(count, { key: `${prefix}-100` });
  await api.putFunction(
    fill,
    `export default async (prefix, cloud) => {
      await cloud.get(prefix + '-100')
      const refused = []
      for (let n = 0; n < 400; n += 1) await cloud.put(prefix + '-' + n, n).catch(() => refused.push(n))
      return refused
    }`,
    LIMITS,
  );
  const answer = await api.invokeFunction(fill, { prefix }, { consistency: 'causal' });
  expect(answer.result).toEqual([100]);
  // The server stores a long session token separately from the invocation's record.
  const { invocation, session } = answer;
  expect((await api.http.get(`/api/v1/invocations/${invocation}`)).body).toMatchObject({ session });
});

for (const consistency of ['lww', 'causal'] as const) {
  test(`at ${consistency} a large set keeps what many add concurrently, even after a delete`, async ({
    api,
    unique,
  }) => {
    const [name, key] = [unique('add'), unique('members')];
    await api.putFunction(
      name,
      `export default (key, from, count, cloud) =>
        cloud.merge(key, cloud.lattice.set(Array.from({ length: count }, (_, n) => from + n)))`,
      LIMITS,
    );
    const add = (from: number, count: number) =>
      api.invokeFunction(name, { key, from, count }, { consistency });
    for (const first of [0, 10_000]) {
      await add(first, 1_000);
      for (let from = first + 1_000; from < first + 1_040; from += 8)
        await Promise.all(Array.from({ length: 8 }, (_, n) => add(from + n, 1)));
      const { value } = (await api.http.get<{ value: number[] }>(`/api/v1/keys/${key}`)).body;
      expect(value.toSorted((a, b) => a - b)).toEqual(
        Array.from({ length: 1_040 }, (_, n) => first + n),
      );
      await api.http.send('DELETE', `/api/v1/keys/${key}`);
    }
  });
}

for (const consistency of ['lww', 'single-key-causal', 'causal'] as const) {
  test(`at ${consistency} a token of 1,000 keys shrinks in calls that touch none`, async ({
    api,
    unique,
  }) => {
    const [fill, square, prefix] = [unique('fill'), unique('square'), unique('many')];
    await api.putFunction(
      fill,
      `export default (prefix, cloud) =>
        Promise.all(Array.from({ length: 1000 }, (_, n) => cloud.put(prefix + n, n))).then(() => 0)`,
    );
    await api.putFunction(square, 'export default (x) => x * x');
    let { session } = await api.invokeFunction(fill, { prefix }, { consistency });
    expect(session.length).toBeGreaterThan(20_000);
    await expect
      .poll(async () => {
        ({ session } = await api.invokeFunction(square, { x: 2 }, { consistency, session }));
        return session.length;
      })
      .toBeLessThan(3_000);
  });
}

test('a page of keys is full and in order, however large some values are', async ({
  api,
  unique,
}) => {
  const prefix = `${unique('heavy')}/`;
  const keys = Array.from({ length: 40 }, (_, n) => `${prefix}${String(n).padStart(2, '0')}`);
  for (const [n, key] of keys.entries()) await api.putKey(key, n % 15 === 3 ? 'v'.repeat(9e6) : n);
  for (const limit of [35, 100]) {
    const path = `/api/v1/keys?prefix=${encodeURIComponent(prefix)}&limit=${limit}`;
    const page = (await api.http.get<KeyPage>(path)).body;
    expect(page.keys.map(({ key }) => key)).toEqual(keys.slice(0, limit));
    expect(page.cursor === undefined).toBe(limit > keys.length);
  }
});
