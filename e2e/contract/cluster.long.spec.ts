/**
 * `cluster local`: three machines behind one port, on a PostgreSQL of its own.
 */
import { test as base, expect } from '@playwright/test';
import { compactCluster, unwrap } from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { reportWait } from '../fixtures/cluster-fixture.ts';
import { CountingLoad } from '../cluster/counting-load.ts';
import { LocalCommand } from '../cluster/local-command.ts';
import { RoamingClient } from '../cluster/roaming-client.ts';
import { withoutPostgres } from '../cluster/test-engine.ts';
import { RawStream } from '../drivers/raw-stream.ts';
import { USUAL_PROBES } from '../drivers/server-process.ts';

const test = base.extend<{ command: LocalCommand }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
  command: async ({}, use) => {
    const command = await LocalCommand.create();
    await use(command);
    if (test.info().status !== 'passed') console.error(command.output);
    await command.dispose();
  },
});
test.skip(...withoutPostgres);

test('cluster local: three machines serve in turn, and the controller is killed under load without a loss', async ({
  command,
}) => {
  await command.start([], { ...USUAL_PROBES, LEASE_MS: undefined });
  const client = new RoamingClient(() => [command.url]);
  const answering = new Set<string | null>();
  for (let count = 0; count < 3; count += 1)
    answering.add((await client.get('/healthz')).headers.get('stormglass-machine'));
  expect(answering).toEqual(new Set(['m1', 'm2', 'm3']));
  const api = new ApiDriver(command.url);
  const before = await api.cluster();
  const load = await CountingLoad.start(client);

  process.kill(
    command.pidOf(before.machines!.find(({ isController }) => isController)!.id),
    'SIGKILL',
  );
  await load.finish();
  reportWait('longest wait', client.longestWaitMs);
  const { storage } = await api.cluster();
  expect(storage.filter(({ machine }) => machine === undefined)).toEqual([]);
  expect(await command.end('SIGINT')).toBe(0);
});

const CHURN = `export default async function churn(isDelete, cloud) {
  for (let at = 0; at < 1000; at += 1)
    await (isDelete ? cloud.delete('gone/' + at) : cloud.put('gone/' + at, at))
}`;

/** The load's clients continue with their session tokens, and it checks their counts. */
async function compactUnderLoad(url: string): Promise<void> {
  const api = new ApiDriver(url);
  const client = new RoamingClient(() => [url]);
  const tombstones = async () =>
    (await api.cluster()).storage.reduce((sum, node) => sum + (node.tombstones ?? 0), 0);
  await client.putFunction('churn', CHURN);
  for (const isDelete of [false, true]) await api.invokeFunction('churn', { isDelete });
  await expect.poll(tombstones).toBe(1_000);
  const load = await CountingLoad.start(client);
  const { generation, pausedMs } = await unwrap(compactCluster(api.client));
  reportWait('pause', pausedMs);
  await load.finish();
  expect(generation).toBe(2);
  await expect.poll(tombstones).toBe(0);
}

test('a stopped machine is replaced, a killed command leaves no process, and the data stays', async ({
  command,
}) => {
  await command.start(['--machines=2']);
  const api = new ApiDriver(command.url);
  await api.putKey('kept', 'over a start');
  const streams = await Promise.all([RawStream.open(command.url), RawStream.open(command.url)]);
  expect((await api.http.send('DELETE', '/api/v1/cluster/machines/m2')).status).toBe(202);
  await expect.poll(() => command.output).toMatch(/m2 .* has stopped[^]*m2 .* has joined/u);
  const holders = async () => new Set((await api.cluster()).storage.map(({ machine }) => machine));
  await expect.poll(holders).toEqual(new Set(['m1', 'm2']));
  for (const stream of streams) stream.close();
  await test.step('C14: a compaction under load', () => compactUnderLoad(command.url));

  await command.end('SIGKILL');
  await command.start(['--machines=1']);
  expect((await api.key('kept')).value).toBe('over a start');
});
