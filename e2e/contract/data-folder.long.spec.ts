/**
 * Acknowledged writes survive faults of the clock, the disk and the files, or their loss is reported.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { globSync, renameSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { allLevels } from '@stormglass/core';
import { ApiDriver } from '../drivers/api-driver.ts';
import { keyPath } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { flipBit } from '../fixtures/data-files.ts';
import { clockMovedBy, clockSetBy } from '../drivers/moved-clock.ts';
import { ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';
import { findRuns, read } from './history-requests.ts';

const GET = 'export default (key, cloud) => cloud.get(key)';
const PUT =
  'export default async (keys, value, cloud) => { for (const key of keys) await cloud.put(key, value) }';
const DAMAGED = { status: 500, body: { type: 'damaged-record' } };
const FULL = { status: 507, body: { type: 'storage-full' } };

const dagOf = (id: string) => ({ nodes: [{ id, function: 'f' }], edges: [] });
const conditionsOf = async (api: ApiDriver) =>
  (await api.cluster()).conditions?.map(({ type }) => type) ?? [];
const keysOf = async (api: ApiDriver): Promise<string[]> =>
  (await read(api, 'keys')).keys.map(({ key }: { key: string }) => key);

const daysAhead = (days: number) => ({ env: clockMovedBy(days * 86_400_000) });

test.use({ serverEnv: ONE_WORKER });

test('what is written after the clock was set back wins, and comes later', async () => {
  await using server = await ServerProcess.create({ env: ONE_WORKER });
  const api = new ApiDriver(server.url);
  await server.start(daysAhead(1));
  for (const name of ['f', 'g']) await api.putFunction(name, 'export default () => 1');
  await api.putFunction('put', PUT);
  await api.putDag('d', dagOf('before'));
  await api.putKey('k', 'before');
  const { session } = await api.invokeFunction('f');
  await findRuns(api, {});
  await server.killEverything();
  await server.start();
  await api.putFunction('f', 'export default () => 2');
  await api.http.send('DELETE', '/api/v1/functions/g');
  await api.putDag('d', dagOf('after'));
  const put = await api.invokeFunction(
    'put',
    { keys: ['k'], value: 'after' },
    { consistency: 'lww', session },
  );
  expect((await findRuns(api, {}))[0]).toBe(put.invocation);
  await server.stop();
  await server.start(daysAhead(20_000));
  expect((await api.invokeDag('d')).result).toBe(2);
  expect(await read(api, 'dags/d')).toMatchObject(dagOf('after'));
  expect((await api.http.get('/api/v1/functions/g')).status).toBe(404);
  expect((await api.key('k')).value).toBe('after');
  expect((await api.http.putKey('k', 'beyond the range of timestamps')).status).toBe(200);
});

test("waits and starts follow the machine's clock when that is set ahead or back", async () => {
  const [HOUR_MS, YEARS_MS] = [3_600_000, 800 * 86_400_000];
  const file = test.info().outputPath('clock');
  writeFileSync(file, '0');
  await using server = await ServerProcess.start({ env: { ...ONE_WORKER, ...clockSetBy(file) } });
  const api = new ApiDriver(server.url);
  await api.putDag('hour', { nodes: [{ id: 'ok', wait: { timeoutMs: HOUR_MS } }], edges: [] });
  await api.putFunction('f', 'export default () => 1');
  await api.putFunction('later', "export default (at, cloud) => cloud.start('f', {}, { at })");
  for (const aheadMs of [YEARS_MS, -YEARS_MS]) {
    writeFileSync(file, String(aheadMs));
    const dueMs = Date.now() + aheadMs + HOUR_MS;
    const id = await api.startDag('hour');
    await api.event(id, { kind: 'invocation.suspended' });
    const { status, waits } = await api.awaitInvocation(id, 0);
    expect(status).toBe('suspended');
    expect(Math.abs(Date.parse(waits![0]!.until) - dueMs)).toBeLessThan(HOUR_MS / 2);
    const startAt = (ms: number) => api.invokeFunction('later', { at: new Date(ms).toISOString() });
    await startAt(dueMs);
    await expect(startAt(dueMs + YEARS_MS)).rejects.toThrow('a year ahead');
  }
});

test('a sleep counts towards the life of earlier keys, and takes nothing from later ones', async () => {
  const [HOUR_MS, SLEPT_MS] = [3_600_000, 3 * 86_400_000];
  const file = test.info().outputPath('clock');
  writeFileSync(file, '0');
  await using server = await ServerProcess.start({ env: { ...ONE_WORKER, ...clockSetBy(file) } });
  const api = new ApiDriver(server.url);
  const source = `export default async (key, cloud) => {
    await cloud.put(key, 1, { ttlMs: ${HOUR_MS} })
    await cloud.merge('calls', cloud.lattice.counter(1))
  }`;
  await api.putFunction('keep', source);
  const path = '/api/v1/functions/keep/invocations';
  const keepOnce = () =>
    api.http.send('POST', path, { arguments: { key: 'once' } }, { 'idempotency-key': 'once' });
  await api.invokeFunction('keep', { key: 'earlier' });
  writeFileSync(file, String(SLEPT_MS));
  const { invocation } = await api.invokeFunction('keep', { key: 'later' });
  await keepOnce();
  await api.http.send('PUT', keyPath('put'), { value: 1, ttlMs: HOUR_MS });
  expect.soft(await keysOf(api)).toEqual(['calls', 'later', 'once', 'put']);
  await expect.poll(() => server.output).toContain('This machine slept for');
  await server.stop();
  await server.start();
  await keepOnce();
  expect.soft(await keysOf(api)).toEqual(['calls', 'later', 'once', 'put']);
  expect((await api.key('calls')).value).toBe(3);
  const { clusterStartedAt } = await read(api, `invocations/${invocation}/trace`);
  expect(Math.abs(Date.parse(clusterStartedAt) - Date.now() - SLEPT_MS)).toBeLessThan(HOUR_MS);
});

test('a damaged record fails alone, is counted, and can be replaced', async ({
  ownServer: server,
}) => {
  const api = new ApiDriver(server.url);
  const once = () =>
    api.http.send(
      'POST',
      '/api/v1/functions/get/invocations',
      { arguments: { key: 'a' } },
      { 'idempotency-key': 'once' },
    );
  await api.putFunction('get', GET);
  await api.putFunction('put', PUT);
  await api.putFunction(
    'add',
    'export default (key, cloud) => cloud.merge(key, cloud.lattice.counter(1))',
  );
  for (const name of ['f', 'g']) await api.putFunction(name, 'export default () => "fragile"');
  for (const key of ['a', 'b', 'c', 'd']) await api.putKey(key, 'fragile');
  await api.putKey('whole', 1);
  await once();
  await server.stop();
  flipBit(server.dataDir, 'fragile');
  // The idempotency record has its result encrypted, beside this failure in plain text.
  flipBit(server.dataDir, 'answer-not-kept');
  for (const key of ['session-secret', 'incarnation/api', 'incarnation/w1', '!mark', '!time'])
    flipBit(server.dataDir, key, key.length);
  await server.start();
  expect((await api.http.get('/readyz')).body).toMatchObject({
    status: 'degraded',
    damagedRecords: 7,
  });
  expect(server.output.match(/records are damaged/gu)).toHaveLength(1);
  expect(await api.http.get(keyPath('a'))).toMatchObject({
    status: 500,
    body: { ...DAMAGED.body, key: 'a' },
  });
  for (const consistency of allLevels) {
    for (const name of ['get', 'add'])
      expect(await api.http.invokeFunction(name, { key: 'a' }, { consistency })).toMatchObject(
        DAMAGED,
      );
  }
  expect(await api.http.invokeFunction('f')).toMatchObject(DAMAGED);
  expect(await keysOf(api)).toEqual(['whole']);

  await api.putKey('a', 2);
  expect(await once()).toMatchObject(DAMAGED);
  await api.http.send('DELETE', keyPath('b'));
  await api.invokeFunction('put', { keys: ['c'], value: 3 }, { consistency: 'causal' });
  await api.putFunction('f', GET);
  await api.http.send('DELETE', '/api/v1/functions/g');
  expect((await api.invokeFunction('f', { key: 'c' })).result).toBe(3);
  expect((await api.cluster()).damagedRecords).toBe(2);
  await api.http.send('DELETE', '/api/v1/cluster/damaged-records');
  expect((await api.http.get('/readyz')).body).toEqual({ status: 'ok' });
  expect((await once()).body).toMatchObject({ result: 2 });
  expect((await api.cluster()).storage.reduce((sum, { keys }) => sum + keys, 0)).toBe(3);
});

test('an emptied store keeps the server from starting; a damaged history does not', async ({
  ownServer: server,
}) => {
  const api = new ApiDriver(server.url);
  await api.putKey('k', 1);
  await server.stop();
  truncateSync(join(server.dataDir, 'cluster/data.mdb'));
  await expect(server.start()).rejects.toThrow(/cluster\/data.mdb is empty. Restore/u);
  writeFileSync(join(server.dataDir, 'history/history.sqlite'), 'no database'.repeat(500));
  await server.start({ env: { ACCEPT_DATA_LOSS: 'yes' } });
  expect((await api.key('k')).value).toBe(1);
  expect((await api.cluster()).conditions?.[0]?.detail).toContain('history.sqlite is damaged');
  await server.stop();
  truncateSync(join(server.dataDir, 'history/history.sqlite'));
  await server.start();
  expect((await api.cluster()).conditions?.[0]?.detail).toContain('was missing or empty');
});

test('while the folder or one of its stores is gone, writes are refused and reads continue', async ({
  ownServer: server,
}) => {
  const api = new ApiDriver(server.url);
  await api.putFunction('get', GET);
  await api.putFunction('put', PUT);
  await api.putKey('k', 1);
  for (const path of [server.dataDir, join(server.dataDir, 'storage/s2/data.mdb')]) {
    renameSync(path, `${path}.away`);
    await expect.poll(() => server.output).toMatch(new RegExp(`${path}\\S* is missing`, 'u'));
    const answers = await Promise.all([
      api.http.get('/readyz'),
      api.http.putKey('k', 2),
      api.http.send('DELETE', keyPath('k')),
      api.http.putFunction('get', PUT),
      api.http.send('PATCH', '/api/v1/functions/get', { name: 'other' }),
      api.http.invokeFunction('put', { keys: ['k', 'a', 'b', 'c'], value: 2 }),
      api.http.send(
        'POST',
        '/api/v1/functions/get/invocations',
        { arguments: { key: 'k' } },
        { prefer: 'respond-async' },
      ),
    ]);
    for (const answer of answers)
      expect(answer).toMatchObject({
        status: 503,
        body: { detail: expect.stringContaining('is missing') },
      });
    for (const { id } of (await api.cluster()).workers)
      await api.http.send('POST', `/api/v1/cluster/workers/${id}/kill`);
    expect((await api.invokeFunction('get', { key: 'k' })).result).toBe(1);
    renameSync(`${path}.away`, path);
    await expect.poll(() => conditionsOf(api)).toEqual([]);
  }
  expect((await api.http.putKey('k', 3)).status).toBe(200);
});

test('without room writes are refused whole; reads, deletes and a start work, and then writes again', async ({
  ownServer: server,
}) => {
  test.skip(spawnSync('prlimit').status !== 0, 'The size of files is limited with prlimit.');
  const api = new ApiDriver(server.url);
  const limited = { wrapper: ['prlimit', '--fsize=2097152:unlimited'] };
  const value = 'x'.repeat(200_000);
  const commit = () =>
    api.http.send(
      'POST',
      '/api/v1/functions/put/invocations',
      { arguments: { keys: ['a', 'b', 'c', 'd'], value } },
      { 'idempotency-key': 'once' },
    );
  await api.putFunction('put', PUT);
  await server.stop();
  await server.start(limited);
  const keys = Array.from({ length: 40 }, (_, index) => `k${index + 10}`);
  const answers = await Promise.all(keys.map((key) => api.http.putKey(key, value)));
  expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200, 507]));
  const kept = keys.filter((_, index) => answers[index]?.status === 200);
  expect(await commit()).toMatchObject(FULL);
  expect(await conditionsOf(api)).toContain('storage-full');
  await server.killEverything();
  await server.start(limited);
  expect(await keysOf(api)).toEqual(kept);
  expect(await commit()).toMatchObject(FULL);
  for (const key of kept) expect((await api.http.send('DELETE', keyPath(key))).status).toBe(200);
  expect((await api.http.putKey('again', value)).status).toBe(200);
  expect(await api.http.putKey('large', value.repeat(20))).toMatchObject(FULL);
  execFileSync('prlimit', ['--fsize=unlimited', `--pid=${server.pid}`]);
  expect(await conditionsOf(api)).not.toContain('storage-full');
  expect((await commit()).status).toBe(200);
  expect(await keysOf(api)).toEqual(['a', 'again', 'b', 'c', 'd']);
  expect(server.output).not.toContain('bug');
});

test('only the owner can read a data folder, also one that others could read before', async ({
  ownServer: server,
}) => {
  const earlier = await ServerProcess.start({
    dataArchive: join(import.meta.dirname, 'recorded-data/format-3.tar.gz'),
    env: ONE_WORKER,
  });
  const paths = [server, earlier].flatMap(({ dataDir }) => globSync(join(dataDir, '**')));
  const modes = new Set(paths.map((path) => statSync(path).mode.toString(8)));
  await earlier.dispose();
  expect(modes).toEqual(new Set(['40700', '100600']));
});

test('merges that would make a key too large to read are refused', async ({
  ownServer: server,
}) => {
  const api = new ApiDriver(server.url);
  await api.putFunction(
    'grow',
    `export default (n, cloud) => cloud.merge('k', cloud.lattice.set([n + 'x'.repeat(9e6)]))`,
  );
  await api.putFunction('size', `export default async (cloud) => (await cloud.get('k')).length`, {
    memoryMb: 512,
  });
  const statuses: number[] = [];
  for (let n = 0; n < 8; n += 2) {
    const answers = await Promise.all(
      [n, n + 1].map((one) => api.http.invokeFunction('grow', { n: one })),
    );
    statuses.push(...answers.map(({ status }) => status));
  }
  expect(statuses).toEqual([200, 200, 200, 200, 200, 200, 413, 413]);
  await server.stop();
  await server.start();
  expect((await api.http.invokeFunction('size')).body).toMatchObject({ result: 6 });
});

test('without the token /readyz does not name damaged records', async ({ ownServer: server }) => {
  const api = new ApiDriver(server.url);
  const token = 'correct-horse-battery-staple-0123456789';
  await api.putKey('private-name', 'to be damaged');
  await server.stop();
  flipBit(server.dataDir, 'to be damaged');
  await server.start({ env: { STORMGLASS_TOKEN: token } });
  const ready = async (headers = {}) =>
    JSON.stringify((await api.http.send('GET', '/readyz', undefined, headers)).body);
  await expect.poll(() => ready({ authorization: `Bearer ${token}` })).toContain('private-name');
  expect(await ready()).toContain('"damagedRecords":1');
  expect(await ready()).not.toContain('private-name');
});
