/**
 * Three machines under load, on a primary with two standbys, meet one real fault of each kind. The simulator
 * has the rules under many more (packages/simulator/src/scenarios/machines.sim.long.test.ts).
 */
import { writeFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from '@playwright/test';
import { checkHistory, parseHistory } from '@stormglass/checker';
import type { KeyDetail, KeyReplicas } from '@stormglass/client';
import { allLevels } from '@stormglass/core';
import { reportWait, shareCluster } from '../fixtures/cluster-fixture.ts';
import { CountingLoad } from '../cluster/counting-load.ts';
import type { TestCluster } from '../cluster/test-cluster.ts';
import { historyOf } from '../soak/faults/history-of.ts';
import { recordDuring } from '../soak/faults/record-run.ts';
import { keyPath, RawHttp } from '../drivers/raw-http.ts';
import { ServerProcess, signalAll } from '../drivers/server-process.ts';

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

test('C1, C6, C15: a machine with a replica is killed; commits stay whole, and every level keeps its promises', async () => {
  const { cluster } = shared();
  const client = cluster.roaming();
  const load = await CountingLoad.start(client);
  const path = `/api/v1/key-replicas/${encodeURIComponent(load.counters[0]!)}`;
  await client.send('PUT', path, { count: 3 });
  const { replicas } = (await client.get<KeyReplicas>(path)).body;
  expect(new Set(replicas.map(({ machine }) => machine)).size).toBe(3);
  const run = await recordDuring(cluster.api(), client, allLevels, async (progress) => {
    await Promise.all([load.progress(), progress()]);
    await (await cluster.controller()).killEverything();
    await cluster.whenSettled();
    await Promise.all([load.progress(), progress()]);
    await cluster.startAll();
    await progress();
    await load.finish();
  });
  reportWait('longest wait', client.longestWaitMs);
  const text = JSON.stringify(historyOf(run));
  await writeFile(test.info().outputPath('history.json'), text);
  expect(checkHistory(parseHistory(text)).map(({ sentence }) => sentence)).toEqual([]);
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
  signalAll(pids, 'SIGSTOP');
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
  signalAll(pids.toReversed(), 'SIGCONT');

  const answers = [...(await early), ...(await late)];
  expect(
    answers.filter((answer) => answer.status === 'fulfilled' && answer.value.status !== 503),
  ).toEqual([]);
  await expect.poll(() => paused.exitCode).toBe(75);
  await load.finish();
  for (const key of keys) expect((await elsewhere.key(key)).value).toBe('new');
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
    expect(late.output.match(/This machine keeps trying/gu)).toHaveLength(1);
  } finally {
    await late.dispose();
  }

  await load.finish();
  reportWait('longest wait', client.longestWaitMs);
  expect(cluster.running).toHaveLength(3);
  await expect.poll(async () => (await cluster.status()).engine?.standbys).toBe(1);
  expect(cluster.output).not.toContain(engine.primary.password);
});
