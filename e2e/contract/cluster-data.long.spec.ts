/**
 * A cluster's data on its way in and out, and after a restore of its engine.
 */
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findPostgres } from '../../tools/launch/find-postgres.mjs';
import { ApiDriver } from '../drivers/api-driver.ts';
import { DOUBLE_LEASE, TestCluster } from '../cluster/test-cluster.ts';
import { TestEngine, withoutPostgres } from '../cluster/test-engine.ts';
import { transfer } from '../cluster/transfer.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { ServerProcess } from '../drivers/server-process.ts';
import { addSecret, useSecret } from '../fixtures/signing-function.ts';
import { read } from './history-requests.ts';

const UPDATE = `export default async (value, cloud) => {
  const before = await cloud.get('k');
  await cloud.put('k', value);
  return before;
}`;
const CAUSAL = { consistency: 'causal' } as const;
const OPTIONS = { machines: 2, env: DOUBLE_LEASE };

let engine: TestEngine;
const disposables: { dispose: () => Promise<void> }[] = [];
const disposed = <T extends (typeof disposables)[number]>(disposable: T): T => {
  disposables.push(disposable);
  return disposable;
};

test.skip(...withoutPostgres);
test.describe.configure({ mode: 'default' });
test.beforeAll(async () => {
  engine = await TestEngine.start();
});
test.afterAll(() => engine.dispose());
test.afterEach(async () => {
  for (const disposable of disposables.splice(0).toReversed()) await disposable.dispose();
});

const update = (api: ApiDriver, value: number, session?: string) =>
  api.invokeFunction('update', { value }, { ...CAUSAL, ...(session && { session }) });

const killAll = (cluster: TestCluster) =>
  Promise.all(cluster.running.map((machine) => machine.killEverything()));

const digestsOf = (folder: string): string[] =>
  globSync(['**/data.mdb', 'history/**/history.sqlite*', 'token'], { cwd: folder })
    .toSorted()
    .map((file) => `${file} ${hash('sha256', readFileSync(join(folder, file)))}`);

/** The answers that have to be the same on each machine that serves the data. */
async function answersOf(api: ApiDriver, pinned: string) {
  const replayed = await api.http.send('PUT', '/api/v1/keys/once', 1, { 'idempotency-key': 'one' });
  return {
    replayed: [replayed.headers.get('idempotent-replayed'), replayed.headers.get('etag')],
    tags: [(await api.key('k')).etag, (await read(api, 'functions/update')).etag],
    pinned: (await read(api, 'invocations?pinned=true')).invocations,
    trace: await api.trace(pinned),
    inSpace: (await read(api, 'spaces/class/invocations')).invocations,
  };
}

test('C12, C13: a folder is imported, worked on through the loss of its controller, and exported', async () => {
  const source = disposed(await ServerProcess.start());
  const cluster = disposed(await TestCluster.create(await engine.newDatabase(), OPTIONS));
  const single = disposed(await ServerProcess.create());
  const before = new ApiDriver(source.url);
  await before.putFunction('update', UPDATE);
  let { session } = await update(before, 1);
  await before.http.send('PUT', '/api/v1/keys/once', 1, { 'idempotency-key': 'one' });
  await addSecret(before);
  const signed = await useSecret(before);
  await expect(transfer('import', source.dataDir, cluster.env)).rejects.toThrow('Stop the server');
  await source.stop();
  writeFileSync(join(source.dataDir, 'token'), 'the-token-of-a-class\n');
  const digests = digestsOf(source.dataDir);
  expect(await transfer('import', source.dataDir, cluster.env)).toContain('Importing: 100%');
  expect(digestsOf(source.dataDir)).toEqual(digests);

  await cluster.startAll();
  expect((await cluster.status()).storage).toHaveLength(32);
  for (const index of [0, 1]) expect(await useSecret(cluster.api(index))).toEqual(signed);
  const second = await update(cluster.api(1), 2, session);
  expect(second.result).toBe(1);
  ({ session } = second);
  await cluster
    .api()
    .http.send('PATCH', `/api/v1/invocations/${second.invocation}`, { pinned: true });
  const inSpace = new ApiDriver(cluster.machine(0).url, 'class');
  await inSpace.putFunction('one', 'export default () => 1');
  const { invocation } = await inSpace.invokeFunction('one');
  // A pin is answered when the engine has the history up to it.
  await inSpace.http.send('PATCH', `/api/v1/spaces/class/invocations/${invocation}`, {
    pinned: true,
  });
  const answers = await answersOf(cluster.api(), second.invocation);
  expect([answers.pinned.length, answers.inSpace.length]).toEqual([1, 1]);
  expect(answers.trace.map(({ kind }) => kind)).toContain('storage.merged');
  const backup = await cluster.api().http.send('POST', '/api/v1/backups');
  expect(backup.body.detail).toContain('pg_dump');
  await expect(transfer('export', single.dataDir, cluster.env)).rejects.toThrow('is running');

  await (await cluster.controller()).killEverything();
  await cluster.whenSettled();
  const survivor = new ApiDriver(cluster.running[0]!.url);
  expect(await answersOf(survivor, second.invocation)).toEqual(answers);

  await killAll(cluster);
  await transfer('export', single.dataDir, cluster.env);
  expect(readFileSync(join(single.dataDir, 'token'), 'utf8')).toBe('the-token-of-a-class\n');
  await single.start();
  const after = new ApiDriver(single.url);
  expect(await answersOf(after, second.invocation)).toEqual(answers);
  expect(await useSecret(after)).toEqual(signed);
  expect((await update(after, 3, session)).result).toBe(2);
  expect((await after.key('k')).siblings).toHaveLength(1);
});

function runProgram(name: string, ...args: string[]): void {
  const folder = findPostgres().find((one: string) => existsSync(join(one, name))) ?? '';
  execFileSync(join(folder, name), args);
}

test('after a restore of the engine, no dot or tag comes again and later tokens are refused', async () => {
  const [url, restoredUrl] = [await engine.newDatabase(), await engine.newDatabase()];
  const cluster = disposed(await TestCluster.create(url, OPTIONS));
  await cluster.startAll();
  await cluster.api().putFunction('update', UPDATE);
  await cluster.api().putFunction('look', "export default (cloud) => cloud.get('k')");
  const kept = await update(cluster.api(), 1);
  const dump = join(cluster.machine(0).dataDir, 'engine.dump');
  runProgram('pg_dump', '--format=custom', '--file', dump, url);
  // A run that began within a tenth of a second of the backup's last write still counts as before it.
  const dumpedMs = Date.now();
  await expect.poll(() => Date.now() - dumpedMs).toBeGreaterThan(100);
  const lost = await update(cluster.api(), 2, kept.session);
  const lostKey = await cluster.api().key('k');
  const looked = await cluster
    .api(1)
    .invokeFunction('look', {}, { ...CAUSAL, session: lost.session });

  // Without a restore, the same tokens outlive the loss of all machines.
  await killAll(cluster);
  await cluster.startAll();
  for (const { session } of [lost, looked])
    expect((await cluster.api().invokeFunction('look', {}, { ...CAUSAL, session })).result).toBe(2);
  await killAll(cluster);

  runProgram('pg_restore', '--dbname', restoredUrl, dump);
  const restored = disposed(await TestCluster.create(restoredUrl, OPTIONS));
  await restored.startAll();
  for (const [at, { session }] of [lost, looked].entries()) {
    const refused = await restored
      .api(at)
      .http.send('POST', '/api/v1/functions/look/invocations', { ...CAUSAL, session });
    expect([refused.status, refused.body.detail]).toEqual([
      400,
      expect.stringContaining('restored'),
    ]);
  }
  const keptWriters = Object.keys((await restored.api().key('k')).version);
  expect((await update(restored.api(), 2, kept.session)).result).toBe(1);
  const { etag, version } = await restored.api().key('k');
  expect(etag).not.toBe(lostKey.etag);
  const newWriters = Object.keys(version).filter((writer) => !keptWriters.includes(writer));
  expect(newWriters.map((writer) => writer in lostKey.version)).toEqual([false]);
});

test('deleting a space removes its history from the engine', async () => {
  const url = await engine.newDatabase();
  const cluster = disposed(await TestCluster.create(url, { machines: 1 }));
  await cluster.startAll();
  const api = new ApiDriver(cluster.machine(0).url, 'class');
  const records = async () => {
    const sql = "SELECT FROM sg_records WHERE head LIKE 'space-data/%/history/%'";
    return (await engine.primary.query(sql, new URL(url).pathname.slice(1))).length;
  };
  await api.putFunction('one', 'export default () => 1');
  await api.invokeFunction('one');
  await expect.poll(records).toBeGreaterThan(0);
  await api.http.send('DELETE', '/api/v1/spaces/class');
  expect(await records()).toBe(0);
});
