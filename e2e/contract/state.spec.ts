/**
 * Shared state: sessions read their own writes, merges lose nothing, and concurrent writes become
 * siblings or are ordered, depending on the level.
 */
import { getKeyHistory, putKey, unwrap } from '@stormglass/client';
import { keyPath } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';

const WRITE = 'export default async (key, value, cloud) => { await cloud.put(key, value) }';
const READ = 'export default async (key, cloud) => cloud.get(key)';
const ADD =
  'export default async (key, n, cloud) => { await cloud.merge(key, cloud.lattice.counter(n)) }';

test('with its token a session sees its write on every worker', async ({ api, unique }) => {
  const [write, read] = [unique('write'), unique('read')];
  await api.putFunction(write, WRITE);
  // Stays on its executor for a moment, so that calls at the same time spread over the workers.
  await api.putFunction(
    read,
    `export default async (key, cloud) => {
      await cloud.recv({ timeoutMs: 50 })
      return cloud.get(key)
    }`,
  );
  const workers = new Set<string | undefined>();
  // An earlier test may have left a worker busy or restarting, so repeat until both took part.
  const isEnough = (round: number): boolean => round >= 3 && (workers.size > 1 || round >= 30);
  for (let round = 0; !isEnough(round); round += 1) {
    const key = unique('past');
    const consistency = 'causal';
    let session: string | undefined;
    for (const value of ['older', 'newer']) {
      const answer = await api.invokeFunction(write, { key, value }, { consistency, session });
      ({ session } = answer);
      const calls = Array.from({ length: 8 }, () =>
        api.http.invokeFunction(read, { key }, { consistency, session }),
      );
      const answers = await Promise.all(calls);
      expect(answers.map(({ body }) => body.result)).toEqual(answers.map(() => value));
      for (const { body } of answers) {
        const reads = (await api.trace(body.invocation)).filter(
          ({ kind }) => kind === 'cache.read',
        );
        for (const { worker } of reads) workers.add(worker);
      }
    }
  }
  // The pool may have added a worker meanwhile.
  expect(workers.size, 'several workers took part').toBeGreaterThan(1);
});

for (const consistency of ['lww', 'causal'] as const) {
  test(`20 increments at the same time at ${consistency} add up`, async ({ api, unique }) => {
    const [add, key] = [unique('add'), unique('counter')];
    await api.putFunction(add, ADD);
    const amounts = Array.from({ length: 20 }, (_, n) => n + 1);
    const answers = await Promise.all(
      amounts.map((n) => api.http.invokeFunction(add, { key, n }, { consistency })),
    );
    expect(answers.map(({ status }) => status)).toEqual(answers.map(() => 200));
    expect(await api.key(key)).toMatchObject({ value: 210, kind: 'counter' });
  });
}

test('sets, maps and maxima join', async ({ api, unique }) => {
  const [name, key] = [unique('join'), unique('joined')];
  await api.putFunction(
    name,
    `export default async (key, n, cloud) => {
      const { lattice } = cloud
      await cloud.merge(key + ':set', lattice.set(['both', 'only ' + n]))
      await cloud.merge(key + ':map', lattice.map({ ['n' + n]: n }))
      await cloud.merge(key + ':max', lattice.max(n))
      return cloud.get([key + ':set', key + ':max'])
    }`,
  );
  await Promise.all([1, 3, 2].map((n) => api.http.invokeFunction(name, { key, n })));
  const set = await api.key(`${key}:set`);
  expect(set.kind).toBe('set');
  expect((set.value as readonly string[]).toSorted()).toEqual([
    'both',
    'only 1',
    'only 2',
    'only 3',
  ]);
  expect(await api.key(`${key}:map`)).toMatchObject({
    kind: 'map',
    value: { n1: 1, n2: 2, n3: 3 },
  });
  expect(await api.key(`${key}:max`)).toMatchObject({ kind: 'max', value: 3 });
});

test('a merge of another kind is refused and changes nothing', async ({ api, unique }) => {
  const [add, write, key] = [unique('add'), unique('write'), unique('kind')];
  await api.putFunction(add, ADD);
  await api.putFunction(write, WRITE);
  await api.putKey(key, 'text');
  const before = await api.key(key);
  const merged = await api.http.invokeFunction(add, { key, n: 1 });
  expect(merged.status).toBe(409);
  expect(merged.body).toMatchObject({ type: 'lattice-mismatch', status: 409, key });
  expect(await api.key(key)).toEqual(before);

  const counter = unique('kind');
  await api.invokeFunction(add, { key: counter, n: 5 });
  const put = await api.http.invokeFunction(write, { key: counter, value: 'text' });
  expect(put.body).toMatchObject({ type: 'lattice-mismatch', status: 409 });
  const overHttp = await api.http.putKey(counter, 'text');
  expect(overHttp.body).toMatchObject({ type: 'lattice-mismatch', status: 409 });
  expect(await api.key(counter)).toMatchObject({ value: 5, kind: 'counter' });
});

for (const consistency of ['lww', 'causal'] as const) {
  test(`a key that was deleted at ${consistency} may hold anything`, async ({ api, unique }) => {
    const [add, write, both, key] = [
      unique('add'),
      unique('write'),
      unique('both'),
      unique('free'),
    ];
    await api.putFunction(add, ADD);
    await api.putFunction(write, WRITE);
    await api.putFunction(
      both,
      `export default async (key, cloud) => {
        await cloud.delete(key)
        await cloud.merge(key, cloud.lattice.set(['a']))
        return cloud.get(key)
      }`,
    );
    const remove = () => api.http.send('DELETE', keyPath(key));
    const isStored = async (wanted: Record<string, unknown>) =>
      expect(await api.key(key)).toMatchObject(wanted);
    for (const n of [5, 2]) {
      expect((await api.http.putKey(key, 'text')).status).toBe(200);
      await remove();
      expect((await api.http.invokeFunction(add, { key, n }, { consistency })).status).toBe(200);
      await isStored({ value: n, kind: 'counter' });
      await remove();
      const put = await api.http.invokeFunction(write, { key, value: [n] }, { consistency });
      expect(put.status).toBe(200);
      await isStored({ value: [n], kind: 'register' });
      const answer = await api.invokeFunction(both, { key }, { consistency });
      expect(answer.result).toEqual(['a']);
      await isStored({ value: ['a'], kind: 'set' });
      await remove();
    }
  });
}

for (const [consistency, siblings] of [
  ['lww', 1],
  ['causal', 2],
] as const) {
  test(`two concurrent writes at ${consistency}: ${siblings} kept`, async ({ api, unique }) => {
    const [name, all, key] = [unique('overlap'), unique('all'), unique('contested')];
    await api.putFunction(
      name,
      `export default async (key, mine, cloud) => {
        const before = await cloud.get(key)
        await cloud.put(key, mine)
        while ((await cloud.get(key + ':gate')) === undefined) await cloud.sleep(10)
        return before ?? 'nothing'
      }`,
    );
    await api.putFunction(all, 'export default async (key, cloud) => cloud.siblings(key)');
    const started = await Promise.all(
      ['a', 'b'].map((mine) => api.startFunction(name, { key, mine }, { consistency })),
    );
    for (const id of started) {
      await api.event(id, { kind: 'cache.write' });
    }
    await api.putKey(`${key}:gate`, true);
    const [a, b] = await Promise.all(started.map((id) => api.awaitInvocation(id)));
    expect([a?.result, b?.result]).toEqual(['nothing', 'nothing']);
    const stored = await api.key(key);
    expect(stored.siblings).toHaveLength(siblings);
    const seen = await api.invokeFunction(all, { key }, { consistency, session: a!.session });
    expect(seen.result).toHaveLength(siblings);

    const write = unique('write');
    await api.putFunction(
      write,
      'export default async (key, value, cloud) => { await cloud.get(key); await cloud.put(key, value) }',
    );
    await api.invokeFunction(
      write,
      { key, value: 'settled' },
      { consistency, session: seen.session },
    );
    expect(await api.key(key)).toMatchObject({
      value: 'settled',
      siblings: [{ value: 'settled' }],
    });
  });
}

test('at repeatable-read a key that changes meanwhile does not change for the run', async ({
  api,
  unique,
}) => {
  const [name, dag, key] = [unique('again'), unique('steady'), unique('moving')];
  await api.putFunction(
    name,
    `export default async (key, seen = [], cloud) => {
      const value = await cloud.get(key)
      await cloud.recv({ timeoutMs: 300 })
      return [...seen, value]
    }`,
  );
  await api.putDag(dag, {
    nodes: ['a', 'b', 'c'].map((id) => ({ id, function: name })),
    edges: [
      { from: 'a', to: 'b', parameter: 'seen' },
      { from: 'b', to: 'c', parameter: 'seen' },
    ],
  });
  await api.putKey(key, 'first');
  const args = { a: { key }, b: { key }, c: { key } };
  const invocation = await api.startDag(dag, args, { consistency: 'repeatable-read' });
  await api.event(invocation, { kind: 'cache.read' });
  await api.putKey(key, 'second');
  const end = await api.awaitInvocation(invocation);
  expect(end).toMatchObject({ status: 'succeeded', result: ['first', 'first', 'first'] });
});

test('a delete is a write like any other', async ({ api, unique }) => {
  const [remove, read, key] = [unique('remove'), unique('read'), unique('deleted')];
  await api.putFunction(
    remove,
    `export default async (key, cloud) => {
      await cloud.delete(key)
      return (await cloud.get(key)) === undefined
    }`,
  );
  await api.putFunction(read, READ);
  await api.putKey(key, 1);
  const answer = await api.invokeFunction(remove, { key }, { consistency: 'causal' });
  expect(answer.result).toBe(true);
  expect((await api.http.get(keyPath(key))).status).toBe(404);
  const after = await api.invokeFunction(
    read,
    { key },
    { consistency: 'causal', session: answer.session },
  );
  expect(after.result ?? null).toBeNull();
});

test('flush commits what was written so far', async ({ api, unique }) => {
  const [name, key] = [unique('flusher'), unique('flushed')];
  await api.putFunction(
    name,
    `export default async (key, cloud) => {
      await cloud.put(key, 'flushed')
      await cloud.flush()
      await cloud.put(key + ':late', 'never')
      throw new Error('after the flush')
    }`,
    { consistency: 'lww' },
  );
  expect((await api.http.invokeFunction(name, { key })).status).toBe(422);
  expect((await api.key(key)).value).toBe('flushed');
  expect((await api.http.get(keyPath(`${key}:late`))).status).toBe(404);
});

test('calls that fail after a flush and a further write do not lengthen the version', async ({
  api,
  unique,
}) => {
  const [name, key] = [unique('fails'), unique('counter')];
  await api.putFunction(
    name,
    `export default async (key, cloud) => {
      await cloud.merge(key, cloud.lattice.counter(1))
      await cloud.flush()
      await cloud.merge(key, cloud.lattice.counter(100))
      throw new Error('late')
    }`,
    { consistency: 'lww' },
  );
  for (let call = 0; call < 20; call += 1) {
    await expect(api.invokeFunction(name, { key })).rejects.toThrow('late');
  }
  const { value, version } = await api.key(key);
  expect(value).toBe(20);
  // One entry for each worker that took part.
  expect(Object.keys(version).length).toBeLessThanOrEqual(6);
});

for (const consistency of ['lww', 'causal'] as const) {
  test(`at ${consistency}, accesses to a key keep their order without being awaited`, async ({
    api,
    unique,
  }) => {
    const [name, gone, kept] = [unique('hasty'), unique('gone'), unique('kept')];
    await api.putFunction(
      name,
      `export default async (gone, kept, cloud) => {
        cloud.merge(gone, cloud.lattice.counter(1))
        cloud.delete(gone)
        for (let n = 1; n <= 5000; n++) cloud.merge(kept, cloud.lattice.counter(1))
        return (await cloud.get([gone, kept])).map((value) => value ?? 'absent')
      }`,
    );
    const { result } = await api.invokeFunction(name, { gone, kept }, { consistency });
    expect(result).toEqual(['absent', 5000]);
  });
}

test('a value expires, and a function lists the keys that are left', async ({ api, unique }) => {
  const [name, prefix] = [unique('list'), unique('ttl')];
  const [brief, long, own] = [`${prefix}:brief`, `${prefix}:long`, `${prefix}:own`];
  await api.putFunction(
    name,
    `export default async (prefix, cloud) => {
      await cloud.put(prefix + ':own', 1, { ttlMs: 3600000 })
      return cloud.list(prefix + ':')
    }`,
  );
  await unwrap(putKey(api.client, brief, 1, { ttlMs: 1 }));
  await unwrap(putKey(api.client, long, 1, { ttlMs: 3_600_000 }));
  await expect.poll(() => api.findKey(brief)).toBeUndefined();
  const { result, invocation } = await api.invokeFunction(name, { prefix });
  expect(result).toEqual([long, own]);
  expect(await api.trace(invocation)).toContainEqual(
    expect.objectContaining({ kind: 'keys.listed', count: 2, keys: [long, own] }),
  );
  for (const key of [long, own])
    expect(Date.parse((await api.key(key)).expiresAt!)).toBeGreaterThan(Date.now() + 3_000_000);
  const { versions } = await unwrap(getKeyHistory(api.client, brief));
  expect(versions).toMatchObject([{ expired: true, siblings: 0 }, { value: 1 }]);
  const refused = await putKey(api.client, long, 2, { ttlMs: 0 });
  expect(refused).toMatchObject({ problem: { type: 'invalid-request' } });
});

test('by default, forty buyers get ten items', async ({ api, unique }) => {
  const [buy, stock] = [unique('buy'), unique('stock')];
  await api.putFunction(
    buy,
    `export default async (key, cloud) => {
      const left = (await cloud.get(key)) ?? 10
      if (left > 0) await cloud.put(key, left - 1)
      return left
    }`,
  );
  const answers = await Promise.all(
    Array.from({ length: 40 }, () => api.invokeFunction(buy, { key: stock })),
  );
  const bought = answers.map(({ result }) => Number(result)).filter((left) => left > 0);
  expect(bought.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
});
