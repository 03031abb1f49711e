/**
 * The history's count of lost updates equals what the key's value shows, and only their runs are marked.
 */
import { allLevels, consistencyLevels, levelTraits } from '@stormglass/core';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { findRuns, read, wholeKeyHistory } from './history-requests.ts';

const TAKE = `export default async (key, cloud) => {
  const stock = (await cloud.get(key)) ?? 500
  await cloud.sleep(Math.random() * 3)
  await cloud.put(key, stock - 1)
}`;

async function byFourCallers(calls: number, call: () => Promise<unknown>): Promise<void> {
  let left = calls;
  const caller = async () => {
    while ((left -= 1) >= 0) await call();
  };
  await Promise.all([caller(), caller(), caller(), caller()]);
}

const markedRuns = (api: ApiDriver, key: string) =>
  findRuns(api, { 'lost-update': 'true', wrote: key });

async function expectCountOfValue(api: ApiDriver, key: string, total: number): Promise<number> {
  await api.settled();
  const { value } = await read(api, `keys/${key}`);
  const { updates, writes } = await wholeKeyHistory(api, key);
  expect(updates, key).toEqual({ total, lost: total - (500 - value) });
  const paged = await wholeKeyHistory(api, key, 20);
  expect(paged.writes.filter(({ lost }) => lost).length, key).toBe(updates.lost);
  const marked = writes.filter(({ lostUpdate }) => lostUpdate !== undefined);
  expect(marked.length > 0, key).toBe(updates.lost > 0);
  expect(new Set(await markedRuns(api, key))).toEqual(new Set(marked.map((one) => one.invocation)));
  const { invocations } = await read(api, `invocations?wrote=${key}&with=marks&limit=200`);
  for (const { invocation, marks } of invocations) {
    const other = marked.find((one) => one.invocation === invocation)?.lostUpdate.other;
    expect(marks['lost-update']).toEqual(other === undefined ? [] : [{ key, other }]);
  }
  return updates.lost;
}

test('at each level as many updates are lost as the value shows, over a compaction and a restart', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  await api.putFunction('take', TAKE);
  const take = (key: string, consistency) => () =>
    api.invokeFunction('take', { key }, { consistency });
  for (const level of allLevels) {
    // Every other key begins absent.
    if (allLevels.indexOf(level) % 2 === 0) await api.putKey(level, 500);
    await byFourCallers(79, take(level, level));
    const lost = await expectCountOfValue(api, level, 79);
    expect(lost > 0, level).toBe(!levelTraits[level].validatesAll);
  }
  await api.http.send('POST', '/api/v1/cluster/compactions');
  for (const level of ['lww', 'causal']) await byFourCallers(20, take(level, level));
  await ownServer.stop();
  await ownServer.start();
  for (const level of ['lww', 'causal']) {
    await byFourCallers(20, take(level, level));
    await expectCountOfValue(api, level, 119);
  }
  const all = await findRuns(api, { 'lost-update': 'true' });
  const byKey = await Promise.all(allLevels.map((level) => markedRuns(api, level)));
  expect(new Set(all)).toEqual(new Set(byKey.flat()));
});

test('a read by an earlier node counts, and a read on another branch does not', async ({
  api,
  unique,
}) => {
  const [get, put, join] = [unique('get'), unique('put'), unique('join')];
  await api.putFunction(get, 'export default async (key, cloud) => (await cloud.get(key)) ?? 500');
  await api.putFunction(put, 'export default (key, stock, cloud) => cloud.put(key, stock - 1)');
  await api.putFunction(join, 'export default (a, b) => 0');
  const nodes = [
    { id: 'get', function: get },
    { id: 'put', function: put },
  ];
  const [chain, fork] = [unique('chain'), unique('fork')];
  await api.putDag(chain, { nodes, edges: [{ from: 'get', to: 'put', parameter: 'stock' }] });
  await api.putDag(fork, {
    nodes: [...nodes, { id: 'join', function: join }],
    edges: [
      { from: 'get', to: 'join', parameter: 'a' },
      { from: 'put', to: 'join', parameter: 'b' },
    ],
  });
  for (const consistency of ['lww', 'causal'] as const) {
    const [key, blind] = [unique(`stock-${consistency}`), unique(`blind-${consistency}`)];
    await byFourCallers(60, () =>
      api.invokeDag(chain, { get: { key }, put: { key } }, { consistency }),
    );
    expect(await expectCountOfValue(api, key, 60)).toBeGreaterThan(0);
    await byFourCallers(20, () =>
      api.invokeDag(fork, { get: { key: blind }, put: { key: blind, stock: 1 } }, { consistency }),
    );
    await api.settled();
    expect(await markedRuns(api, blind)).toEqual([]);
  }
});

const HARMLESS = {
  blind: 'await cloud.put(key, Math.random()); await cloud.get(key); await cloud.put(key, 1)',
  counter: 'await cloud.get(key); await cloud.merge(key, cloud.lattice.counter(-1))',
  set: 'await cloud.get(key); await cloud.merge(key, cloud.lattice.set([Math.random()]))',
  siblings: 'await cloud.put(key, Math.max(0, ...(await cloud.siblings(key))) + 1)',
  deletes: 'if (await cloud.get(key)) await cloud.delete(key); else await cloud.put(key + 2, 1)',
  fails: 'await cloud.put(key, [await cloud.get(key)].length); await cloud.flush(); throw 1',
};

test('programs that lose no update are never marked', async ({ api, unique }) => {
  for (const consistency of ['lww', 'causal'] as const) {
    for (const [title, body] of Object.entries(HARMLESS)) {
      const [name, key] = [unique(`${title}_${consistency}`), unique(`${title}-${consistency}`)];
      await api.putFunction(name, `export default async (key, cloud) => { ${body} }`);
      if (title === 'deletes') await api.putKey(key, 1);
      await byFourCallers(24, () =>
        api.invokeFunction(name, { key }, { consistency }).catch(() => undefined),
      );
      await api.settled();
      expect(await findRuns(api, { function: name, wrote: key }), key).not.toEqual([]);
      expect(await findRuns(api, { function: name, 'lost-update': 'true' }), key).toEqual([]);
    }
  }
});

test('runs that take turns are not marked, with deletes, expiries, flushes and replicas', async ({
  api,
  unique,
}) => {
  const name = unique('turn');
  await api.putFunction(
    name,
    `export default async (key, turn, cloud) => {
      const count = (await cloud.get(key)) ?? 0
      if (turn % 5 === 4) return cloud.delete(key)
      await cloud.put(key, count + 1, turn % 5 === 1 ? { ttlMs: 1 } : {})
      if (turn % 5 !== 0) return
      await cloud.flush()
      await cloud.put(key, count + 2)
    }`,
  );
  // `serializable` refuses a flush.
  for (const consistency of consistencyLevels) {
    const key = unique(`turns-${consistency}`);
    let session: string | undefined;
    for (let turn = 0; turn < 20; turn += 1) {
      ({ session } = await api.invokeFunction(name, { key, turn }, { consistency, session }));
      if (turn === 12) await api.http.send('PUT', `/api/v1/key-replicas/${key}`, { count: 2 });
    }
    const { updates } = await read(api, `keys/${key}/history`);
    expect(updates, key).toEqual({ total: 20, lost: 0 });
    expect(await markedRuns(api, key), key).toEqual([]);
  }
});
