/**
 * Runs that raced at every level, on three machines and beside a worker's crash, are replayed.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@playwright/test';
import { getReach, killWorker, putOutboundHosts, replayRuns, unwrap } from '@stormglass/client';
import { allLevels } from '@stormglass/core';
import { pythonForTests } from '../../tools/test/python.mjs';
import { TestCluster } from '../cluster/test-cluster.ts';
import { TestEngine, withoutPostgres } from '../cluster/test-engine.ts';
import { startCommand, writeFiles } from '../drivers/command-process.ts';

const { python, withoutPython } = pythonForTests();
const BUYERS = [0, 1, 2, 3];
const CAP = 12;

const priceWith = (returned: string): string => `import random
def main(sold, cloud):
    cloud.put("drawn:" + cloud.invocation.id, random.random())
    price = cloud.get("base") + sold
    return ${returned}`;

const orderAt = (url: string): string => `export default async (cloud) => {
  const sold = (await cloud.get('sold')) ?? 0;
  const price = await cloud.invoke('price', { sold });
  await cloud.put('sold', sold + 1);
  await cloud.put('order:' + crypto.randomUUID(), { price, at: Date.now() });
  await fetch('${url}', { method: 'POST', body: cloud.invocation.id });
  return price;
}`;

let engine: TestEngine | undefined;
let cluster: TestCluster;

test.skip(...withoutPostgres);
test.skip(...withoutPython);
test.beforeEach(async () => {
  engine = await TestEngine.start();
  cluster = await TestCluster.create(await engine.newDatabase(), { env: { PYTHON: python } });
  await cluster.startAll();
});
test.afterEach(async () => {
  if (test.info().status !== 'passed') process.stdout.write(cluster.output);
  await cluster.dispose();
  await engine?.dispose();
});

test('each run is the same with its own code, and differs exactly if a cap changes its price', async () => {
  let requests = 0;
  await using service = createServer((_request, response) => {
    requests += 1;
    response.end();
  });
  await once(service.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;
  const api = cluster.api(0);
  await unwrap(putOutboundHosts(api.client, [host]));
  const folder = test.info().outputPath('shop');
  const files = { 'functions/order.js': orderAt(`http://${host}/`) };
  const command = (...args: string[]) =>
    startCommand(
      args,
      { ...process.env, STORMGLASS_URL: cluster.machine(1).url },
      '',
      undefined,
      folder,
    ).ended;
  writeFiles(folder, { ...files, 'functions/price.py': priceWith('price') });
  expect(await command('deploy')).toMatchObject({ code: 0 });
  expect(await command('replay')).toMatchObject({ code: 4 });
  await api.putKey('base', 5);

  const prices = new Map<string, number>();
  for (const consistency of allLevels) {
    const orders = BUYERS.map(async (buyer) => {
      const { invocation, result } = await cluster
        .api(buyer)
        .invokeFunction('order', {}, { consistency });
      prices.set(invocation, Number(result));
    });
    if (consistency === 'causal') {
      await Promise.race(orders);
      await unwrap(killWorker(api.client, (await cluster.status()).workers[0]?.id ?? ''));
    }
    await Promise.all(orders);
  }
  await api.settled(...prices.keys());
  const { rows } = await unwrap(getReach(cluster.api(2).client, { key: 'base' }));
  const reached = rows.flatMap((row) => (row.kind === 'run' ? [row.invocation] : []));
  expect(new Set(reached)).toEqual(new Set(prices.keys()));

  await api.putKey('base', 500);
  const stateOf = async () => [requests, (await api.http.get('/api/v1/keys?limit=100')).body];
  const before = await stateOf();
  const own = await unwrap(replayRuns(cluster.api(2).client, { invocations: [...prices.keys()] }));
  expect(own.runs.filter(({ verdict }) => verdict !== 'same')).toEqual([]);
  expect(await command('replay')).toMatchObject({ code: 0 });

  writeFiles(folder, { 'functions/price.py': priceWith(`min(price, ${CAP})`) });
  const { code, stdout } = await command('replay');
  const capped = [...prices].flatMap(([id, price]) => (price > CAP ? [id] : []));
  expect(new Set(stdout.match(/^\S+(?= {2}differs)/gmu))).toEqual(new Set(capped));
  expect(code).toBe(1);
  expect(await stateOf()).toEqual(before);
});
