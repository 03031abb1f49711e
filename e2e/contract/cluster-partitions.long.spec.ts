/**
 * Three machines in network namespaces, between which packets vanish while clients still reach all of them.
 */
import { test as base, expect } from '@playwright/test';
import { reportWait } from '../fixtures/cluster-fixture.ts';
import { CountingLoad } from '../cluster/counting-load.ts';
import { TestCluster } from '../cluster/test-cluster.ts';
import { TestEngine, withoutPostgres } from '../cluster/test-engine.ts';
import { TestNetwork, withoutNamespaces } from '../cluster/test-network.ts';
import { keyPath } from '../drivers/raw-http.ts';

const test = base.extend<{ stage: { cluster: TestCluster; network: TestNetwork } }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
  stage: async ({}, use) => {
    test.skip(...withoutNamespaces());
    const engine = await TestEngine.start();
    const cluster = await TestCluster.create(TestNetwork.engineUrl(engine));
    const network = new TestNetwork();
    try {
      await network.build(
        [engine.primary.port],
        cluster.machines.map(({ port }) => port),
      );
      await Promise.all(
        cluster.machines.map((machine, at) => machine.start({ wrapper: network.wrapperFor(at) })),
      );
      await cluster.whenSettled();
      await use({ cluster, network });
      if (test.info().status !== 'passed') console.error(cluster.output);
    } finally {
      await cluster.dispose();
      network.dispose();
      await engine.dispose();
    }
  },
});
test.skip(...withoutPostgres);

test('C10: when a link is cut one of its machines leaves; one that is cut off from all answers nothing old', async ({
  stage: { cluster, network },
}) => {
  const client = cluster.roaming();
  const load = await CountingLoad.start(client);

  await test.step('two machines cannot reach each other', async () => {
    const heal = network.cut(0, 1);
    const cutAtMs = performance.now();
    await expect.poll(() => cluster.running.length, { timeout: 40_000, intervals: [50] }).toBe(2);
    reportWait('a machine has left after', performance.now() - cutAtMs);
    const left = cluster.machines.findIndex(({ isRunning }) => !isRunning);
    expect([left < 2, cluster.machine(left).exitCode]).toEqual([true, 75]);
    await load.progress();
    reportWait('longest wait', client.longestWaitMs);
    heal();
    await cluster.machine(left).start({ wrapper: network.wrapperFor(left) });
    await cluster.whenSettled();
  });

  await test.step('a machine that reaches no other is not ready, leaves, and waits for its links', async () => {
    const [machine, { http }] = [cluster.machine(0), cluster.api(0)];
    const heals = [1, 2].map((other) => network.cut(0, other));
    const cutAtMs = performance.now();
    const readiness = async () => (await http.get('/readyz').catch(() => undefined))?.status;
    await expect.poll(readiness, { timeout: 15_000, intervals: [50] }).toBe(503);
    reportWait('it is not ready after', performance.now() - cutAtMs);
    await expect.poll(() => machine.exitCode, { timeout: 30_000, intervals: [50] }).toBe(75);
    reportWait('it has left after', performance.now() - cutAtMs);
    const restarted = machine.start({ wrapper: network.wrapperFor(0) });
    await expect
      .poll(async () => (await http.get('/readyz').catch(() => undefined))?.body, {
        timeout: 25_000,
      })
      .toMatchObject({ conditions: [{ type: 'machine-unreachable' }] });
    for (const heal of heals) heal();
    await restarted;
    await cluster.whenSettled();
  });

  await test.step('the controller reaches neither the engine nor the others', async () => {
    const alone = cluster.machines.indexOf(await cluster.controller());
    const [there, elsewhere] = [cluster.api(alone), cluster.api(alone + 1)];
    const keys = Array.from({ length: 12 }, (_, at) => `cut-off/${at}`);
    for (const key of keys) await there.putKey(key, 'old');
    const heals = (['engine', (alone + 1) % 3, (alone + 2) % 3] as const).map((other) =>
      network.cut(alone, other),
    );
    const cutAtMs = performance.now();
    await Promise.all(keys.map((key) => elsewhere.putKey(key, 'new')));
    reportWait('longest wait beside a machine that is cut off', performance.now() - cutAtMs);
    const late = Promise.allSettled(
      keys.flatMap((key) => [there.http.get(keyPath(key)), there.http.putKey(key, 'late')]),
    );
    expect((await there.http.get('/readyz')).status).toBe(503);
    for (const heal of heals) heal();
    await expect.poll(() => cluster.machine(alone).exitCode, { timeout: 30_000 }).toBe(75);
    expect(
      (await late).filter((one) => one.status === 'fulfilled' && one.value.status !== 503),
    ).toEqual([]);
    for (const key of keys) expect((await elsewhere.key(key)).value).toBe('new');
  });
  await load.finish();
});
