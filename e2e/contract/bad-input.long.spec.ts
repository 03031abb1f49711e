/**
 * Functions that make tens of thousands of requests leave the cluster healthy.
 */
import { expect, test } from '../fixtures/contract-fixture.ts';
import { expectHealthy } from './expect-healthy.ts';

/** The most that a function can have. No test here is about time. */
const timeoutMs = 300_000;

test('a function may write ten thousand keys and more, again and again, and continue with its session', async ({
  api,
  unique,
}) => {
  test.slow();
  const name = unique('write');
  await api.putFunction(
    name,
    `export default async (prefix, n, cloud) => {
      for (let i = 0; i < n; i += 1) await cloud.put(prefix + i, i)
    }`,
    { timeoutMs },
  );
  for (const [consistency, n] of [
    ['causal', 10_000],
    ['lww', 20_000],
  ] as const) {
    const prefix = unique(consistency);
    const write = (session?: string) =>
      api.http.invokeFunction(name, { prefix, n }, { consistency, session, timeoutMs });
    const written = await write();
    expect(written.status).toBe(200);
    expect((await write()).status).toBe(200);
    expect(await api.key(`${prefix}${n - 1}`)).toMatchObject({ value: n - 1, siblings: [{}] });
    // The session token covers all these keys, and is still accepted.
    expect((await write(written.body.session)).status).toBe(200);
  }
  await expectHealthy(api, unique);
});

test('very many requests that are not awaited do not keep others waiting', async ({
  api,
  unique,
}) => {
  const [get, put, key] = [unique('get'), unique('put'), unique('flood')];
  const flood = (act: string, after: string): string => `export default async (key, cloud) => {
    const all = Array.from({ length: 20_000 }, (_, i) => ${act})
    ${after}
    return all.length
  }`;
  await api.putFunction(get, flood('cloud.get(key + i)', ''), {
    memoryMb: 256,
    timeoutMs,
  });
  await api.putFunction(put, flood('cloud.put(key + i, i)', 'await Promise.all(all)'), {
    memoryMb: 256,
    timeoutMs,
  });
  for (const [name, consistency] of [
    [get, 'causal'],
    [put, 'lww'],
  ] as const) {
    const answer = await api.http.invokeFunction(name, { key }, { consistency, timeoutMs });
    expect(answer.body).toMatchObject({ result: 20_000 });
    await expectHealthy(api, unique);
  }
});
