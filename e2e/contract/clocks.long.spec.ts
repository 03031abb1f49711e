/**
 * A wrong clock loses nothing, on a single server and on a cluster. Judged by what clients see.
 */
import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { DOUBLE_LEASE, TestCluster } from '../cluster/test-cluster.ts';
import { TestEngine, withoutPostgres } from '../cluster/test-engine.ts';
import { ApiDriver } from '../drivers/api-driver.ts';
import { clockSetBy, moveEngineClock, runEngineClockFast } from '../drivers/moved-clock.ts';
import { keyPath } from '../drivers/raw-http.ts';
import { ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';
import { read } from './history-requests.ts';

const HOUR_MS = 3_600_000;
const YEAR_MS = 8_760 * HOUR_MS;

const isOff = async (api: ApiDriver): Promise<boolean> => {
  const { conditions = [] } = (await (await fetch(`${api.url}/readyz`)).json()) as {
    conditions?: { type: string }[];
  };
  return conditions.some(({ type }) => type === 'clock-off');
};

const once = async (api: ApiDriver): Promise<void> => {
  const body = { arguments: { key: 'calls' } };
  await api.http.send('POST', '/api/v1/functions/count/invocations', body, {
    'idempotency-key': 'once',
  });
};

async function prepare(api: ApiDriver): Promise<void> {
  for (const [name, source] of Object.entries({
    put: '(key, value, ttlMs, cloud) => cloud.put(key, value, ttlMs ? { ttlMs } : {})',
    count: '(key, cloud) => cloud.merge(key, cloud.lattice.counter(1))',
    tick: "(cloud) => cloud.merge('ticks', cloud.lattice.counter(1))",
    look: `async (cloud) => [
      (await cloud.get('session:a')) ?? null,
      await cloud.list('session:'),
      await cloud.count({ index: 'sessions' }),
    ]`,
  }))
    await api.putFunction(name, `export default ${source}`);
  await api.http.send('PUT', '/api/v1/indexes/sessions', {
    prefix: 'session:',
    fields: ['$value'],
  });
  await api.http.send('PUT', '/api/v1/triggers/tick', {
    function: 'tick',
    schedule: { everyMs: 1_000 },
  });
  await api.http.send('PUT', keyPath('session:a'), { value: 'ann', ttlMs: HOUR_MS / 2 });
  await once(api);
  await expect.poll(async () => (await read(api, 'indexes/sessions')).status).toBe('ready');
}

async function expectSession(api: ApiDriver, isThere: boolean): Promise<void> {
  await expect
    .poll(async () => (await api.invokeFunction('look')).result)
    .toEqual(isThere ? ['ann', ['session:a'], 1] : [null, [], 0]);
  expect((await api.http.get(keyPath('session:a'))).status).toBe(isThere ? 200 : 404);
  await once(api);
  expect((await api.key('calls')).value).toBe(1);
}

async function expectTicking(api: ApiDriver): Promise<void> {
  const ticks = async (): Promise<number> =>
    (await api.http.get<{ value?: number }>(keyPath('ticks'))).body.value ?? 0;
  const before = await ticks();
  await expect.poll(ticks).toBeGreaterThan(before + 2);
}

async function expectRightExpiry(api: ApiDriver): Promise<void> {
  await api.invokeFunction('put', { key: 'fresh', value: 1, ttlMs: HOUR_MS / 6 });
  const { expiresAt } = await read(api, 'keys/fresh');
  expect(Math.abs(Date.parse(expiresAt) - Date.now() - HOUR_MS / 6)).toBeLessThan(60_000);
}

test("a server's clock that is put right again leaves no trace, also over a restart", async () => {
  const file = test.info().outputPath('clock');
  const setBy = (ms: number): void => writeFileSync(file, String(ms));
  setBy(0);
  await using server = await ServerProcess.start({ env: { ...ONE_WORKER, ...clockSetBy(file) } });
  const api = new ApiDriver(server.url);
  await prepare(api);
  for (const aheadMs of [YEAR_MS, 2 * HOUR_MS]) {
    setBy(aheadMs);
    expect((await api.http.get(keyPath('session:a'))).status).toBe(404);
    await expect.poll(() => isOff(api)).toBe(true);
    await expectTicking(api);
    if (aheadMs === YEAR_MS) {
      await server.killEverything();
      await server.start();
    }
    await expectSession(api, false);
    setBy(0);
    await expectSession(api, true);
    await expectTicking(api);
    await expectRightExpiry(api);
    await expect.poll(() => isOff(api)).toBe(false);
  }

  await api.http.send('PUT', keyPath('lock'), { value: 'first', ttlMs: HOUR_MS });
  setBy(2 * HOUR_MS);
  await api.http.send('PUT', keyPath('lock'), { value: 'second' }, { 'if-none-match': '*' });
  expect((await api.key('lock')).value).toBe('second');
  setBy(-HOUR_MS);
  await api.invokeFunction('put', { key: 'brief', value: 1, ttlMs: 500 });
  await expectTicking(api);
  expect([await isOff(api), (await api.http.get(keyPath('brief'))).status]).toEqual([true, 404]);
});

test("a cluster loses no write to its engine's clock, even when machines are replaced", async () => {
  test.skip(...withoutPostgres);
  test.slow();
  await using stack = new AsyncDisposableStack();
  const engine = stack.adopt(await TestEngine.start(), (one) => one.dispose());
  const url = await engine.newDatabase();
  await moveEngineClock(engine, url, 0);
  const cluster = stack.adopt(await TestCluster.create(url, { env: DOUBLE_LEASE }), (created) =>
    created.dispose(),
  );
  await cluster.startAll();
  const apis = [0, 1, 2].map((index) => cluster.api(index));
  await prepare(cluster.api());
  let keys = 0;
  /** A function's put of a key that its worker has not seen only has its clock to go by. */
  const writeInTurns = async (): Promise<void> => {
    for (const [first, second] of apis.flatMap((a) =>
      apis.flatMap((b) => (a === b ? [] : [[a, b] as const])),
    )) {
      const key = `k${(keys += 1)}`;
      await first.http.send('PUT', keyPath(key), { value: 'first' });
      await second.invokeFunction(
        'put',
        { key, value: 'second', ttlMs: 0 },
        { consistency: 'lww' },
      );
      expect((await first.key(key)).value).toBe('second');
    }
  };
  const moveTo = async (ms: number): Promise<void> => {
    await moveEngineClock(engine, url, ms);
    do await writeInTurns();
    while ((await Promise.all(apis.map(isOff))).includes(ms === 0));
  };
  const replace = async (index: number): Promise<void> => {
    await cluster.machine(index).stop();
    await cluster.startAll();
    await writeInTurns();
  };

  for (const gain of [1 / 12, -0.1]) {
    await runEngineClockFast(engine, url, gain);
    // Past the end of the wait that the change of the rate begins.
    for (const untilMs = Date.now() + 13_000; Date.now() < untilMs;) await writeInTurns();
  }
  await moveTo(YEAR_MS);
  await replace(1);
  for (const api of apis) await expectSession(api, false);
  await moveTo(0);
  await replace(2);
  for (const api of apis) await expectSession(api, true);
  for (const api of apis) await expectRightExpiry(api);
  await expectTicking(cluster.api());
  await moveTo(-HOUR_MS);
  await replace(0);
  await expectRightExpiry(cluster.api());
  await expectTicking(cluster.api());

  const database = new URL(url).pathname.slice(1);
  await engine.primary.query('ANALYZE', database);
  const sampled = await engine.primary.query(
    "SELECT attname FROM pg_stats WHERE tablename = 'sg_records'",
    database,
  );
  expect(sampled, 'the statistics have no key and no value').toEqual([{ attname: 'store' }]);
});
