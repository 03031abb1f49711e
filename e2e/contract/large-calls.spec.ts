/**
 * Calls that touch thousands of keys: their puts are pipelined, and their commits are made in parts.
 */
import { expect, test } from '../shared-server-fixture.ts';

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
  test(`at ${consistency} a large set keeps what many add at once, also after a delete`, async ({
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
