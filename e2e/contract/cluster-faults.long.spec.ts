/**
 * Three machines under load, on a primary with two standbys, while machines and the primary fail.
 */
import { writeFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from '@playwright/test';
import { checkHistory, parseHistory } from '@stormglass/checker';
import type { KeyDetail, KeyReplicas } from '@stormglass/client';
import { consistencyLevels } from '@stormglass/core';
import { reportWait, shareCluster } from '../cluster-fixture.ts';
import { CountingLoad } from '../cluster/counting-load.ts';
import type { TestCluster } from '../cluster/test-cluster.ts';
import { historyOf } from '../faults/history-of.ts';
import { recordDuring } from '../faults/record-run.ts';
import { keyPath, RawHttp } from '../raw-http.ts';
import { ServerProcess } from '../server-process.ts';

/** As long as Patroni takes, and longer than every request waits. */
const FAILOVER_MS = 25_000;

const shared = shareCluster({ standbys: 2 });
const namesOf = (prefix: string, length: number) =>
  Array.from({ length }, (_, at) => `${prefix}/${at}`);

/**
 * A node that has not heard of all caches keeps dependencies for 34 s, so a shorter wait tells the two
 * apart.
 */
async function dependenciesAreDropped(cluster: TestCluster): Promise<number> {
  const client = cluster.roaming();
  const keys = namesOf('depended-on', 12);
  const source = `export default async (keys, cloud) => {
    for (const key of keys) await cloud.put(key, cloud.id)
    await cloud.put('dependent', cloud.id)
  }`;
  await client.putFunction('depend', source);
  const startedMs = performance.now();
  const { status } = await client.invokeFunction('depend', { keys }, { consistency: 'causal' });
  expect(status).toBe(200);
  const dependencies = async () =>
    (await client.get<KeyDetail>(keyPath('dependent'))).body.dependencies;
  await expect.poll(dependencies, { timeout: 20_000, intervals: [100] }).toEqual({});
  return performance.now() - startedMs;
}

test('C1, C6: each machine is killed in turn; commits stay whole, and every level keeps its promises', async () => {
  const { cluster } = shared();
  const client = cluster.roaming();
  const load = await CountingLoad.start(client);
  const run = await recordDuring(cluster.api(), client, consistencyLevels, async () => {
    for (const machine of cluster.machines) {
      await load.progress();
      await machine.killEverything();
      await cluster.whenSettled();
      await load.progress();
      await cluster.startAll();
    }
    await load.finish();
  });
  reportWait('longest wait', client.longestWaitMs);
  const text = JSON.stringify(historyOf(run));
  await writeFile(test.info().outputPath('history.json'), text);
  expect(checkHistory(parseHistory(text)).map(({ sentence }) => sentence)).toEqual([]);
  for (const level of consistencyLevels) {
    const outcomes = run.invocations
      .filter((one) => one.level === level)
      .map(({ outcome }) => outcome);
    expect(outcomes.filter(({ status }) => status === 'ok').length, level).toBeGreaterThan(10);
  }
  expect(run.invocations.filter(({ outcome }) => outcome.status === 'unknown')).toEqual([]);
  reportWait('dependencies dropped after', await dependenciesAreDropped(cluster));
});

test('C2: a machine that was paused past its lease answers nothing old, saves nothing, and exits', async () => {
  const { cluster } = shared();
  const paused = await cluster.controller();
  const index = cluster.machines.indexOf(paused);
  const [there, elsewhere] = [cluster.api(index), cluster.api(index + 1)];
  const keys = namesOf('paused', 12);
  await there.putFunction('read', 'export default (key, cloud) => cloud.get(key)');
  for (const key of keys) {
    await there.putKey(key, 'old');
    await there.invokeFunction('read', { key });
  }
  const load = await CountingLoad.start(cluster.roaming());

  const pids = paused.processes();
  for (const pid of pids) process.kill(pid, 'SIGSTOP');
  const startedMs = performance.now();
  const sendLate = () =>
    Promise.allSettled(
      keys.flatMap((key) => [
        there.http.get(keyPath(key)),
        there.http.invokeFunction('read', { key }),
        there.http.putKey(key, 'late'),
      ]),
    );
  const early = sendLate();
  await Promise.all(keys.map((key) => elsewhere.putKey(key, 'new')));
  reportWait('longest wait', performance.now() - startedMs);
  const late = sendLate();
  await elsewhere.cluster();
  for (const pid of pids.toReversed()) process.kill(pid, 'SIGCONT');

  const answers = [...(await early), ...(await late)];
  expect(answers.filter((one) => one.status === 'fulfilled' && one.value.status !== 503)).toEqual(
    [],
  );
  await expect.poll(() => paused.exitCode).toBe(75);
  await load.finish();
  for (const key of keys) expect((await elsewhere.key(key)).value).toBe('new');
});

test('C3, C4: a machine dies amid commits that race with puts of another kind; none is torn, and no key stays bound', async () => {
  const { cluster } = shared();
  const client = cluster.roaming();
  const source = `export default async (keys, cloud) => {
    for (const key of keys) await cloud.merge(key, cloud.lattice.counter(1))
  }`;
  await client.putFunction('countAll', source);
  const groups: { keys: string[]; put: number }[] = [];
  const victim = cluster.machines[1]!;
  const race = async (lane: number) => {
    for (let round = 0; cluster.running.includes(victim); round += 1) {
      const keys = namesOf(`kinds/${lane}/${round}`, 4);
      // The commit is not repeated, so it may die with its scheduler after the prepare.
      const [, { status }] = await Promise.all([
        cluster
          .api(lane)
          .http.invokeFunction('countAll', { keys })
          .catch(() => undefined),
        client.putKey(keys[3]!, 'text'),
      ]);
      groups.push({ keys, put: status });
    }
  };
  const racing = Promise.all(Array.from({ length: 12 }, (_, lane) => race(lane)));
  await expect.poll(() => groups.length, { timeout: 30_000 }).toBeGreaterThan(60);
  await victim.killEverything();
  await racing;
  await cluster.whenSettled();

  const valuesOf = (keys: string[]) =>
    Promise.all(keys.map(async (key) => (await client.get<KeyDetail>(keyPath(key))).body.value));
  const create = async (key: string) =>
    (await client.send('PUT', keyPath(key), { value: 'text' }, { 'if-none-match': '*' })).status;
  for (const { keys, put } of groups.slice(-60)) {
    // A put may also be refused for the sake of a commit that then dies.
    const whole = put === 200 ? /^,,,text$/u : /^(?:1,1,1,1|,,,)$/u;
    await expect.poll(async () => (await valuesOf(keys)).join(), keys[0]).toMatch(whole);
    const [first] = await valuesOf(keys);
    const status = first === undefined ? 200 : 412;
    expect(await Promise.all(keys.slice(0, 3).map(create))).toEqual([status, status, status]);
  }
  reportWait('longest wait', client.longestWaitMs);
});

test('C5: of two writes with one tag, through two machines, one succeeds', async () => {
  const { cluster } = shared();
  let longestWaitMs = 0;
  const race = async (key: string) => {
    let { etag } = await cluster.api().putKey(key, 'first');
    for (let round = 0; round < 100; round += 1) {
      const startedMs = performance.now();
      const answers = await Promise.all(
        [round, round + 1].map((index) =>
          cluster
            .api(index)
            .http.send<{ etag: string }>(
              'PUT',
              keyPath(key),
              { value: index },
              { 'if-match': `"${etag}"` },
            ),
        ),
      );
      longestWaitMs = Math.max(longestWaitMs, performance.now() - startedMs);
      expect(answers.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 412]);
      ({ etag } = answers.find(({ status }) => status === 200)!.body);
    }
    expect((await cluster.api().key(key)).etag).toBe(etag);
  };
  await Promise.all(namesOf('raced', 20).map(race));
  reportWait('longest wait', longestWaitMs);
});

test('C15, C16: a replica dies under load; the count is exact, and a delete brings nothing back', async () => {
  const { cluster } = shared();
  const client = cluster.roaming();
  const path = '/api/v1/key-replicas/likes';
  const replicas = async () => (await client.get<KeyReplicas>(path)).body.replicas;
  const value = async () => (await client.get<KeyDetail>(keyPath('likes'))).body.value;
  await client.putFunction(
    'like',
    `export default (cloud) => cloud.merge('likes', cloud.lattice.counter(1))`,
  );
  let likes = 0;
  const like = async (): Promise<void> => {
    likes += 1;
    const once = { 'idempotency-key': `like-${likes}` };
    const body = { consistency: consistencyLevels[likes % consistencyLevels.length] };
    const { status } = await client.send('POST', '/api/v1/functions/like/invocations', body, once);
    expect(status).toBe(200);
  };
  const likeUntil = async (total: number): Promise<void> => {
    const lane = async (): Promise<void> => {
      if (likes < total) await like().then(lane);
    };
    await Promise.all(Array.from({ length: 12 }, lane));
  };
  const whenEqual = () =>
    expect
      .poll(async () => (await replicas()).map(({ preview }) => preview), { intervals: [10] })
      .toEqual([`${likes}`, `${likes}`, `${likes}`]);
  await like();
  await client.send('PUT', path, { count: 3 });
  const holders = (await replicas()).map(({ machine }) => machine);
  expect(new Set(holders).size).toBe(3);

  await likeUntil(200);
  const lastMs = performance.now();
  await whenEqual();
  reportWait('equal after', performance.now() - lastMs);
  const ids = await Promise.all(cluster.machines.map((machine) => cluster.idOf(machine)));
  const load = likeUntil(500);
  await expect.poll(() => likes, { intervals: [5] }).toBeGreaterThan(250);
  await cluster.machine(ids.indexOf(holders[1]!)).killEverything();
  await load;
  expect(await value()).toBe(500);
  await whenEqual();

  await like();
  expect((await client.send('DELETE', keyPath('likes'))).status).toBe(200);
  await client.putKey('likes', 'text');
  await client.send('PUT', path, { count: 3 });
  expect((await replicas()).map(({ preview }) => preview)).toEqual(['"text"', '"text"', '"text"']);
  expect(await value()).toBe('text');
});

test('C9: the primary dies and a standby is promoted 25 s later; no machine ends, nothing is lost', async () => {
  const { cluster, engine } = shared();
  const before = await cluster.status();
  expect(before.engine?.standbys).toBe(2);
  expect(before.conditions).toBeUndefined();
  const client = cluster.roaming();
  const load = await CountingLoad.start(client);

  const { http } = cluster.api();
  const readiness = async () => {
    const { status, body } = await http.get('/readyz');
    return `${status} ${JSON.stringify(body)}`;
  };

  await test.step('before that, a lock on the records is a condition', async () => {
    const database = /cluster_\d+/u.exec(cluster.env['ENGINE']!)![0];
    const locked = engine.primary.query('BEGIN; LOCK sg_records; SELECT pg_sleep(25)', database);
    await expect.poll(readiness, { timeout: 20_000 }).toMatch(/^200 .*degraded.*lock timeout/u);
    await Promise.allSettled([
      locked,
      engine.primary.query(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'",
      ),
    ]);
    await load.progress();
    await expect.poll(async () => (await cluster.status()).conditions).toBeUndefined();
  });

  await engine.primary.stop('SIGKILL');
  const outage = delay(FAILOVER_MS);
  await expect.poll(readiness, { intervals: [100] }).toMatch(/^200 .*engine-unreachable/u);
  const late = await ServerProcess.create({ env: cluster.env });
  try {
    const lateStart = late.start({ readyMsMax: 3 * FAILOVER_MS });
    const refused = await http.putKey('during-the-outage', 1);
    expect([refused.status, refused.headers.has('retry-after')]).toEqual([503, true]);
    await expect.poll(() => late.output, { timeout: 20_000 }).toContain('No host of ENGINE');
    for (const asked of [http, new RawHttp(late.url)]) {
      await expect.poll(async () => (await asked.get('/readyz')).status).toBe(503);
      expect((await asked.get('/healthz')).status).toBe(200);
    }
    await outage;
    await engine.promote();
    await lateStart;
    expect(late.output.match(/This machine goes on trying/gu)).toHaveLength(1);
  } finally {
    await late.dispose();
  }

  await load.finish();
  reportWait('longest wait', client.longestWaitMs);
  expect(cluster.running).toHaveLength(3);
  await expect.poll(async () => (await cluster.status()).engine?.standbys).toBe(1);
  expect(cluster.output).not.toContain(engine.primary.password);
});
