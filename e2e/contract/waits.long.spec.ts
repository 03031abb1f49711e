/**
 * A suspended run outlives crashes, a compaction and a restore, and each of its segments takes effect once.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { reservePort } from '../../tools/bench/harness/reserve-port.ts';
import { ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';
import { read } from './history-requests.ts';

const BACKUP_MAIN = join(import.meta.dirname, '../../apps/server/src/commands/backup-main.ts');

const ASK = `export default async (cloud) => {
  await cloud.merge('asked', cloud.lattice.counter(1))
  return cloud.resumeUrl('ok')
}`;
const SHIP = `export default async (answer, cloud) => {
  await cloud.merge('shipped', cloud.lattice.counter(1))
  await cloud.recv({ timeoutMs: answer?.ms ?? 0 })
  return [answer, await cloud.get('asked')]
}`;

async function withApproval(server: ServerProcess, timeoutMs?: number) {
  const api = new ApiDriver(server.url);
  await api.putFunction('ask', ASK);
  await api.putFunction('ship', SHIP);
  await api.putDag('approval', {
    nodes: [
      { id: 'ask', function: 'ask' },
      { id: 'ok', wait: { timeoutMs } },
      { id: 'ship', function: 'ship' },
    ],
    edges: [
      { from: 'ask', to: 'ok', parameter: 'question' },
      { from: 'ok', to: 'ship', parameter: 'answer' },
    ],
  });
  const { status, body } = await api.http.send<{ invocation: string }>(
    'POST',
    '/api/v1/dags/approval/invocations',
    { consistency: 'causal' },
  );
  expect(status).toBe(202);
  return { api, id: body.invocation };
}

async function crash(server: ServerProcess): Promise<void> {
  await server.killEverything();
  await server.start();
}

test.use({ serverEnv: ONE_WORKER });

test('a link resumes its run after a crash, and the next segment outlives another', async () => {
  const env = { ...ONE_WORKER, ENDPOINTS_PORT: String(await reservePort()) };
  await using ownServer = await ServerProcess.start({ env });
  const { api, id } = await withApproval(ownServer);
  const before = await read(api, `invocations/${id}`);
  await crash(ownServer);
  expect(await read(api, `invocations/${id}`)).toEqual(before);
  const headers = { 'content-type': 'application/json' };
  const init = { method: 'POST', headers, body: '{"ms":2000}' };
  expect((await fetch(before.waits[0].question, init)).status).toBe(202);
  await api.event(id, { kind: 'invocation.started', segment: 2 });
  await crash(ownServer);
  expect(await api.awaitInvocation(id)).toMatchObject({ result: [{ ms: 2_000 }, 1] });
  expect((await api.key('shipped')).value).toBe(1);
  expect(await api.trace(id)).toContainEqual(
    expect.objectContaining({ kind: 'invocation.finished', segment: 2 }),
  );
});

test('a wait that is due while the server is down ends at its start', async ({ ownServer }) => {
  const { api, id } = await withApproval(ownServer, 1_000);
  await crash(ownServer);
  expect(await api.awaitInvocation(id)).toMatchObject({ result: [null, 1] });
  expect((await api.key('shipped')).value).toBe(1);
});

test('a suspended run outlives a compaction, and comes back with a backup', async ({
  ownServer,
}) => {
  const { api, id } = await withApproval(ownServer);
  const backup = join(ownServer.dataDir, 'backup');
  const run = (command: string) =>
    execFileSync(process.execPath, [BACKUP_MAIN, command, backup], {
      env: { DATA_DIR: ownServer.dataDir },
      stdio: 'pipe',
    });
  const resume = async (value: string) => {
    await api.http.send('POST', `/api/v1/invocations/${id}/resume`, { node: 'ok', value });
    expect(await api.awaitInvocation(id)).toMatchObject({ result: [value, 1] });
    expect((await api.key('shipped')).value).toBe(1);
  };
  run('backup');
  expect((await api.http.send('POST', '/api/v1/cluster/compactions', {})).status).toBeLessThan(300);
  await resume('lost');
  await ownServer.stop();
  run('restore');
  await ownServer.start();
  await resume('again');
});
