/**
 * Backups are consistent, and after a restore no token or tag from the lost time does harm.
 */
import { execFile } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { allLevels, isCausal } from '@stormglass/core';
import { ApiDriver } from '../drivers/api-driver.ts';
import { test as base, expect } from '../fixtures/contract-fixture.ts';
import { keyPath } from '../drivers/raw-http.ts';
import { ONE_WORKER, type ServerProcess } from '../drivers/server-process.ts';
import { addSecret, useSecret } from '../fixtures/signing-function.ts';
import { findRuns, read } from './history-requests.ts';

const LAUNCHER = join(import.meta.dirname, '../../tools/launch/backup.mjs');

type Run = (args: string[], env?: object) => Promise<{ code: unknown; output: string }>;

const test = base.extend<{ folder: string; run: Run }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
  folder: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'stormglass-backups-'));
    await use(folder);
    rmSync(folder, { recursive: true });
  },
  /** As `npm run backup` or `npm run restore`, typed in `folder`. */
  run: async ({ folder, ownServer }, use) => {
    await use(
      (args, more) =>
        new Promise((resolve) => {
          const env = { ...process.env, INIT_CWD: folder, DATA_DIR: ownServer.dataDir, ...more };
          execFile(process.execPath, [LAUNCHER, ...args], { env }, (error, stdout, stderr) =>
            resolve({ code: error?.code ?? 0, output: stdout + stderr }),
          );
        }),
    );
  },
});

const UPDATE =
  'export default async (key, value, cloud) => { await cloud.get(key); await cloud.put(key, value) }';
const CAUSAL_LEVELS = allLevels.filter(isCausal);
const LOST = {
  status: 400,
  body: { type: 'invalid-session', detail: expect.stringContaining('older than this session') },
};

const succeeded = (text: string) => ({ code: 0, output: expect.stringContaining(text) });
const refused = (text: string) => ({ code: 1, output: expect.stringContaining(text) });
const dagOf = (id: string) => ({ nodes: [{ id, function: 'update' }], edges: [] });

const update = (api: ApiDriver, value: string, session?: string) =>
  api.http.invokeFunction('update', { key: 'k', value }, { consistency: 'causal', session });

test.use({ serverEnv: ONE_WORKER });

test('a backup of a running server comes back, and what it lacks is told apart', async ({
  ownServer: server,
  folder,
  run,
}) => {
  const api = new ApiDriver(server.url);
  await api.putFunction('update', UPDATE);
  const kept = (await update(api, 'kept')).body;
  await addSecret(api);
  expect(await run(['backup', 'my backup'])).toEqual(succeeded('100%'));
  expect(statSync(join(folder, 'my backup')).mode & 0o777).toBe(0o600);
  const lost = (await update(api, 'lost', kept.session)).body;
  const signed = await useSecret(api);
  expect(await run(['restore', 'my backup'])).toEqual(refused('Stop the server first'));
  await server.stop();
  expect(await run(['restore', 'my backup'])).toEqual(succeeded(`${server.dataDir}/replaced-`));
  await server.start();
  expect((await api.http.get('/readyz')).body).toEqual({ status: 'ok' });
  expect((await update(api, 'held')).body).toMatchObject({ type: 'on-hold' });
  await api.http.send('DELETE', '/api/v1/holds/all');
  expect((await api.key('k')).value).toBe('kept');
  expect(await findRuns(api, {})).toEqual([kept.invocation]);
  expect(await useSecret(api)).toEqual(signed);
  expect(await update(api, 'refused', lost.session)).toMatchObject(LOST);
  await expect(
    api.startFunction('update', { key: 'k', value: 'refused' }, { session: lost.session }),
  ).rejects.toThrow('older than this session');
  await update(api, 'continued', kept.session);
  expect((await api.key('k')).siblings).toMatchObject([{ value: 'continued' }]);
});

async function copyStopped(server: ServerProcess, from: string, to: string) {
  await server.stop();
  rmSync(to, { recursive: true });
  cpSync(from, to, { recursive: true });
  await server.start();
}

test('after a copied folder is put back, no dot or tag comes twice, and lost tokens are refused', async ({
  ownServer: server,
  folder,
}) => {
  const api = new ApiDriver(server.url);
  const updateAt = (consistency: (typeof CAUSAL_LEVELS)[number], value: string, session?: string) =>
    api.http.invokeFunction('update', { key: consistency, value }, { consistency, session });
  const updateAll = (value: string) =>
    Promise.all(CAUSAL_LEVELS.map(async (level) => (await updateAt(level, value)).body.session));
  const work = async (name: string) => {
    const sessions = await updateAll(name);
    await api.putKey('causal', name);
    await api.putFunction('f', `export default () => '${name}'`);
    await api.putDag('d', dagOf(name));
    const paths = [...CAUSAL_LEVELS.map((level) => `keys/${level}`), 'functions/f', 'dags/d'];
    const states = await Promise.all(paths.map((path) => read(api, path)));
    const dots = states.flatMap(({ siblings = [], version }) =>
      siblings.map(({ writer }: { writer: string }) => `${writer} ${version[writer]}`),
    );
    return { sessions, paths, dots, tags: states.map(({ etag }) => etag) };
  };
  await api.putFunction('update', UPDATE);
  await work('first');
  const kept = await updateAll('kept');
  await copyStopped(server, server.dataDir, folder);
  const ann = await work('ann');
  await copyStopped(server, folder, server.dataDir);
  const ben = await work('ben');

  expect(ben.dots).toHaveLength(CAUSAL_LEVELS.length);
  expect(ben.dots.filter((dot) => ann.dots.includes(dot))).toEqual([]);
  for (const [at, path] of ann.paths.entries()) {
    const condition = { 'if-match': `"${ann.tags[at]}"` };
    expect((await api.http.send('DELETE', `/api/v1/${path}`, undefined, condition)).status).toBe(
      412,
    );
  }
  for (const [at, level] of CAUSAL_LEVELS.entries()) {
    expect(await updateAt(level, 'refused', ann.sessions[at])).toMatchObject(LOST);
    await updateAt(level, 'continued', kept[at]);
    expect((await api.key(level)).value).toBe('continued');
  }
});

test('a copy put over the folder of a killed server has its own history', async ({
  ownServer: server,
  folder,
}) => {
  const api = new ApiDriver(server.url);
  await api.putFunction('update', UPDATE);
  const kept = (await update(api, 'kept')).body;
  await copyStopped(server, server.dataDir, folder);
  for (let count = 0; count < 5; count += 1) await update(api, 'lost');
  await findRuns(api, {});
  await server.killEverything();
  cpSync(folder, server.dataDir, { recursive: true });
  await server.start();
  expect(await findRuns(api, {})).toEqual([kept.invocation]);
});

const COUNTERS = Array.from({ length: 8 }, (_, at) => `counter-${at}`);
const ADD = `export default async (keys, cloud) => {
  for (const key of keys) await cloud.merge(key, cloud.lattice.counter(1));
}`;

test('in backups under load every commit is whole, and every request counts once', async ({
  ownServer: server,
  folder,
  run,
}) => {
  const api = new ApiDriver(server.url);
  await api.putFunction('add', ADD);
  const add = (request: number) =>
    api.http.send(
      'POST',
      '/api/v1/functions/add/invocations',
      { arguments: { keys: COUNTERS } },
      {
        'idempotency-key': `add-${request}`,
        ...(request % 3 === 0 && { prefer: 'respond-async' }),
      },
    );
  const stopped = new AbortController();
  let [sent, acknowledged] = [0, 0];
  const clients = Array.from({ length: 8 }, async () => {
    while (!stopped.signal.aborted) {
      sent += 1;
      expect((await add(sent)).status).toBeLessThan(300);
      acknowledged += 1;
    }
  });
  const backups = [];
  for (const name of ['a', 'b', 'c']) {
    const goal = acknowledged + 20;
    await expect.poll(() => acknowledged, { timeout: 30_000 }).toBeGreaterThan(goal);
    const before = acknowledged;
    const answer = await fetch(`${server.url}/api/v1/backups`, { method: 'POST' });
    writeFileSync(join(folder, name), await answer.bytes());
    backups.push({ name, before, after: sent });
  }
  stopped.abort();
  await Promise.all(clients);

  const counts = () => Promise.all(COUNTERS.map(async (key) => Number((await api.key(key)).value)));
  for (const { name, before, after } of backups) {
    await server.stop();
    expect(await run(['restore', name, '--no-hold'])).toMatchObject({ code: 0 });
    await server.start();
    await expect.poll(async () => Math.min(...(await counts()))).toBeGreaterThanOrEqual(before);
    // Repeating every request adds exactly those that the backup lacks.
    await Promise.all(Array.from({ length: after }, (_, at) => add(at + 1)));
    await expect.poll(counts, { timeout: 30_000 }).toEqual(COUNTERS.map(() => after));
  }
});

test('a backup has the spaces and the class, whether the server runs or was killed', async ({
  ownServer: server,
  run,
}) => {
  const token = 'a-token-of-sixteen-characters';
  const team = new ApiDriver(server.url, 'team');
  await team.http.send('PUT', '/api/v1/spaces/team', {});
  await team.putFunction('update', UPDATE);
  const { invocation } = await team.invokeFunction('update', { key: 'k', value: 'kept' });
  await read(team, 'spaces/team/invocations');
  await server.killEverything();
  expect(await run(['backup', 'killed'], { STORAGE_NODES: '5' })).toMatchObject({ code: 0 });

  // The space's history stays closed in this start.
  await server.start({ env: { STORMGLASS_TOKEN: token } });
  const invited = await team.http.send(
    'POST',
    '/api/v1/invitations',
    { role: 'edit' },
    { authorization: `Bearer ${token}` },
  );
  const signedIn = await team.http.send('POST', '/api/v1/sign-in', {
    secret: invited.body.code,
    name: 'Kim',
  });
  const kim = { cookie: signedIn.headers.getSetCookie()[0]?.split(';')[0] ?? '' };
  expect((await team.http.send('POST', '/api/v1/backups', undefined, kim)).status).toBe(403);
  expect(await run(['backup', 'running'])).toEqual(refused('Set STORMGLASS_TOKEN'));
  expect(await run(['backup', 'running'], { STORMGLASS_TOKEN: token })).toMatchObject({ code: 0 });

  for (const name of ['killed', 'running']) {
    await server.stop();
    expect(await run(['restore', name, '--no-hold'])).toMatchObject({ code: 0 });
    await server.start({ env: { STORMGLASS_TOKEN: token } });
    const get = (
      path: string,
      headers: Record<string, string> = { authorization: `Bearer ${token}` },
    ) => team.http.send('GET', `/api/v1/${path}`, undefined, headers);
    expect((await get('spaces/team/keys/k')).body.value).toBe('kept');
    expect((await get('spaces/team/invocations')).body.invocations).toMatchObject([{ invocation }]);
    expect((await get('me', kim)).status).toBe(name === 'running' ? 200 : 401);
  }
});

test('a wrong file or folder is refused, and nothing changes', async ({
  ownServer: server,
  folder,
  run,
}) => {
  const api = new ApiDriver(server.url);
  await api.putKey('k', 'before');
  writeFileSync(join(folder, 'notes'), 'my notes');
  expect(await run(['backup', 'notes'])).toEqual(refused('is not a backup'));
  expect(await run(['backup', '.'])).toEqual(refused('is a folder'));
  expect(await run(['backup', 'absent/b'])).toEqual(refused('does not exist'));
  expect(await run(['backup', 'b', '--data-dir', 'typo'])).toEqual(
    refused('has no Stormglass data'),
  );
  mkdirSync(join(folder, 'local/local-cluster/postgres'), { recursive: true });
  expect(await run(['backup', 'b', '--data-dir', 'local'])).toEqual(refused('cluster export'));
  expect(await run(['backup', 'b'])).toMatchObject({ code: 0 });
  expect(await run(['backup', 'b'])).toMatchObject({ code: 0 });
  await api.putKey('k', 'after');
  await server.stop();
  const entries = readdirSync(server.dataDir);
  const whole = readFileSync(join(folder, 'b'));
  writeFileSync(join(folder, 'cut'), whole.subarray(0, -1));
  writeFileSync(join(folder, 'damaged'), whole.fill(1, 99, 109));
  expect(await run(['restore', 'cut'])).toEqual(refused('is truncated'));
  expect(await run(['restore', 'damaged'])).toEqual(refused('Nothing was changed'));
  expect(await run(['restore', 'notes'])).toEqual(refused('is not a file that'));
  expect(readdirSync(folder)).toEqual(['b', 'cut', 'damaged', 'local', 'notes']);
  expect(readdirSync(server.dataDir)).toEqual(entries);
  await server.start();
  expect((await api.http.get(keyPath('k'))).body.value).toBe('after');
});
