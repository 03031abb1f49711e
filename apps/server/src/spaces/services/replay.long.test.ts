import { EventEmitter } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectOutbound } from '@stormglass/outbound';
import type { Outbound, OutboundLimits } from '@stormglass/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Cluster } from '../../adapters/cluster/cluster.ts';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { startTestMachines } from '../../testkit/test-machines.ts';

const FUNCTION = '/api/v1/functions/f';
const ASYNC = { prefer: 'respond-async' };
/** Without it, a restart stops where it would send another request in place of an answered one. */
const SENDS = { onMismatch: 'send' };
const MEGABYTE = 1024 * 1024;
const until = <T>(check: () => T) => vi.waitUntil(check, { interval: 2 });

/** Answers with the request's number. A path that begins with `held` waits for `release`. */
class Service implements Outbound {
  readonly sent: string[] = [];
  readonly limits: OutboundLimits[] = [];
  readonly #held: (() => void)[] = [];

  readonly send: Outbound['send'] = async (_space, { method, url }, limits) => {
    const { pathname, searchParams } = new URL(url);
    const number = this.sent.push(`${method} ${pathname.slice(1)}`);
    this.limits.push(limits);
    if (pathname.startsWith('/held')) await new Promise<void>((end) => this.#held.push(end));
    const body = Buffer.from(String(number).padEnd(Number(searchParams.get('size'))));
    const head = { status: 200, statusText: 'OK', url, isRedirected: false };
    return { ok: true, value: { ...head, headers: [['x-a', 'b']], body } };
  };

  readonly hmac: Outbound['hmac'] = async () => ({ ok: true, value: '' });

  release(): void {
    for (const end of this.#held.splice(0)) end();
  }
}

const sourceOf = (body: string) => ({
  source: `const ask = (path, init) => fetch('https://a.example/' + path, init).then((r) => r.json(), (e) => e.code ?? e.name);
    const post = (path, init) => ask(path, { method: 'POST', ...init });
    export default async (cloud) => { ${body} }`,
});

async function start(body: string, restarts?: TestApp, service = new Service()) {
  const cluster = await startTestCluster({ ...(restarts && { restarts: restarts.cluster }) });
  // The app connects its own sender, after which it resumes the accepted invocations.
  connectOutbound(cluster, service);
  vi.spyOn(cluster.client.outbound, 'connect').mockReturnValue();
  const server = await makeTestApp({ cluster });
  onTestFinished(() => server.app.close());
  if (restarts === undefined) await server.send('PUT', FUNCTION, sourceOf(body));
  return { ...server, service };
}

/** A put at `lww`, which does not wait for the key's lock as the keys API does. */
async function overwrite({ send }: Pick<TestApp, 'send'>, key: string, value: unknown) {
  const source = 'export default (key, value, cloud) => cloud.put(key, value)';
  await send('PUT', '/api/v1/functions/overwrite', { source, consistency: 'lww' });
  await send('POST', '/api/v1/functions/overwrite/invocations', { arguments: { key, value } });
}

const accept = async ({ send }: Pick<TestApp, 'send'>, body = {}): Promise<string> =>
  (await send('POST', `${FUNCTION}/invocations`, body, ASYNC)).json().invocation;

const resultOf = async ({ send }: Pick<TestApp, 'send'>, id: string): Promise<unknown> => {
  const { result, error } = (await send('GET', `/api/v1/invocations/${id}?wait=30000`)).json();
  return error ?? result;
};

async function replaceWorker({ supervisor }: Cluster): Promise<void> {
  for (const { id } of supervisor.workers()) supervisor.killWorker(id);
  await supervisor.addWorker();
}

test('[FETCH1] a new attempt gets the recorded responses, and waits for one in progress', async () => {
  const server = await start(`
    const { attempt } = cloud.invocation;
    const multipart = (part) => ({
      headers: { 'content-type': 'multipart/form-data; boundary=cut' + attempt },
      body: Uint8Array.from('--cut' + attempt + part, (letter) => letter.charCodeAt(0)),
    });
    const same = [await post('same', multipart('\\xff')), await post('same', multipart('\\xff'))];
    const names = attempt === 1 ? ['a', 'b'] : ['b', 'a'];
    const named = async (name) => [name, await post(name, multipart(name))];
    const both = Object.fromEntries(await Promise.all(names.map(named)));
    return [same, both, await post('new', { body: attempt }), await post('held'), cloud.invocation]`);
  const { service } = server;
  const id = await accept(server, SENDS);
  await until(() => service.sent.length === 6);
  await replaceWorker(server.cluster);
  await until(() => service.sent.length === 7);
  service.release();
  const [key, startedAt] = [expect.stringContaining(id), expect.stringMatching(/Z$/u)];
  const invocation = { id, node: 'f', attempt: 2, retry: 0, key, startedAt };
  expect(await resultOf(server, id)).toEqual([[1, 2], { a: 3, b: 4 }, 7, 6, invocation]);
  expect(service.sent).toHaveLength(7);
  const { events } = (await server.send('GET', `/api/v1/invocations/${id}/trace`)).json();
  expect(events.findLast(({ kind }: { kind: string }) => kind === 'fetch.finished')).toMatchObject({
    method: 'POST',
    url: 'https://a.example/held',
    status: 200,
    bytes: 1,
    replayed: true,
    request: 6,
  });
  const warnings = events.flatMap(({ repeatedRequest }) => repeatedRequest ?? []);
  expect(warnings).toEqual([{ host: 'a.example' }]);
});

test('[FETCH9] [FETCH10] a run that plain writes overtake gives up, and is marked if it continues', async () => {
  const server = await start(`
    const count = await cloud.update('count', (last = 0) => last + 1);
    await post('held', { body: count });`);
  const { service, send } = server;
  const overtake = async (requests: number): Promise<void> => {
    await until(() => service.sent.length === requests);
    await overwrite(server, 'count', 100 * requests);
    service.release();
  };
  const id = await accept(server, SENDS);
  for (let requests = 1; requests <= 12; requests += 1) await overtake(requests);
  expect(await resultOf(server, id)).toMatchObject({ status: 503, key: 'count' });
  // The failed run is in To do, and leaves its requests to its retry.
  await server.settled();
  expect((await send('GET', '/api/v1/invocations/groups')).json()).toMatchObject({ failed: 1 });
  expect((await send('GET', `/api/v1/invocations/${id}/effects`)).json().requests).toMatchObject([
    { count: 12 },
  ]);
  const nodes = [
    { id: 'f', function: 'f' },
    { id: 'pause', wait: {} },
  ];
  await send('PUT', '/api/v1/dags/d', { nodes, edges: [{ from: 'f', to: 'pause' }] });
  const waiting = (await send('POST', '/api/v1/dags/d/invocations', SENDS, ASYNC)).json()
    .invocation;
  await overtake(13);
  await until(() => service.sent.length === 14);
  service.release();
  const run = async () => (await send('GET', `/api/v1/invocations/${waiting}`)).json();
  await server.settled();
  expect(await run()).toMatchObject({ status: 'suspended', attempts: 2 });
  await send('POST', `/api/v1/invocations/${waiting}/resume`, { node: 'pause' });
  await server.settled();
  expect(await run()).toMatchObject({ status: 'succeeded', attempts: 2 });
  expect((await run()).needsPerson).toMatchObject([
    { type: 'repeated-request', message: expect.stringContaining('a.example') },
  ]);
});

test('[FETCH2, FETCH3] an accepted invocation keeps its responses over a restart, up to 1 MB', async () => {
  const first = await start(`return [
    await post('kept?size=${MEGABYTE}'), await post('large?size=${MEGABYTE + 1}'),
    await ask('large?size=${MEGABYTE + 1}'), await post('held')]`);
  const { service } = first;
  const id = await accept(first);
  await until(() => service.sent.length === 4);
  const second = await start('', first, service);
  await until(() => service.sent.length === 6);
  service.release();
  expect(await resultOf(second, id)).toEqual([1, 'fetch-failed', 5, 6]);
  await second.settled();
  expect(await second.cluster.ownStore.count('responses/')).toBe(0);
});

test('a run that paid before a restart is marked, though it sends nothing afterwards', async () => {
  const first = await start(`
    if (await cloud.get('closed')) return 'closed';
    await post('pay');
    await ask('held')`);
  const { service } = first;
  const id = await accept(first);
  await until(() => service.sent.length === 2);
  await overwrite(first, 'closed', true);
  const second = await start('', first, service);
  expect(await resultOf(second, id)).toBe('closed');
  const { events } = (await second.send('GET', `/api/v1/invocations/${id}/trace`)).json();
  const warnings = events.flatMap(({ repeatedRequest }) => repeatedRequest ?? []);
  expect(warnings).toEqual([{ host: 'a.example' }]);
});

test('a part that has the text of the boundary makes a request new', async () => {
  const server = await start(`
    const headers = { 'content-type': 'multipart/form-data; boundary=0' };
    const amount = 10 ** cloud.invocation.attempt;
    return [await post('pay', { headers, body: '--0 ' + amount + ' --0--' }), await post('held')]`);
  const { service } = server;
  const id = await accept(server, SENDS);
  await until(() => service.sent.length === 2);
  await replaceWorker(server.cluster);
  service.release();
  expect(await resultOf(server, id)).toEqual([3, 2]);
});

test('a server that stops leaves a request in flight to its next start', async () => {
  const first = await start(`return post('held')`);
  const { service } = first;
  const id = await accept(first);
  await until(() => service.sent.length === 1);
  await first.app.close();
  expect(service.limits[0]?.signal?.aborted).toBe(true);
  const second = await start('', first, service);
  await until(() => service.sent.length === 2);
  service.release();
  expect(await resultOf(second, id)).toBe(2);
});

test('[FETCH3] an aborted request is closed, and only a safe one is sent again', async () => {
  const server = await start(`
    const soon = () => ({ signal: AbortSignal.timeout(1) });
    const timeOut = (method) => fetch('https://a.example/held', { method, ...soon() }).catch((e) => e.name);
    const first = [await timeOut('GET'), cloud.invocation.attempt === 1 ? await timeOut('POST') : await post('held')];
    await post('held-last');
    return first`);
  const { service } = server;
  const id = await accept(server);
  await until(() => service.sent.length === 3);
  expect(service.limits.map(({ signal }) => signal?.aborted)).toEqual([true, true, false]);
  await replaceWorker(server.cluster);
  await until(() => service.limits[3]?.signal?.aborted);
  service.release();
  expect(await resultOf(server, id)).toEqual(['TimeoutError', 'fetch-failed']);
  expect(service.sent).toEqual(['GET held', 'POST held', 'POST held-last', 'GET held']);
});

test('[FETCH2] an accepted invocation takes its responses to another machine and controller', async () => {
  const [first, second] = await startTestMachines(2, { hasHistory: false });
  const service = new Service();
  await second!.send('PUT', FUNCTION, sourceOf(`return [await post('a'), await post('held')]`));
  const id = await accept(second!);
  const isOnFirst = await until(() => {
    const counts = [first, second].map((one) => one!.cluster.client.unansweredInvocations);
    return counts.includes(1) && { value: counts[0] === 1 };
  });
  const [lost, left] = isOnFirst.value ? [first!, second!] : [second!, first!];
  connectOutbound(lost.cluster, service);
  await lost.cluster.supervisor.addWorker();
  await until(() => service.sent.length === 2);
  await lost.end();
  await until(() => left.cluster.client.unansweredInvocations === 1);
  connectOutbound(left.cluster, service);
  await left.cluster.supervisor.addWorker();
  await until(() => service.sent.length === 3);
  service.release();
  expect(await resultOf(left, id)).toEqual([1, 3]);
});

test('[FETCH5] a space has limits, and shows its responses only to those who may change it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-responses-'));
  const history = { path: join(folder, 'history.sqlite'), bytesMax: 16 * MEGABYTE };
  const cluster = { ...(await startTestCluster()), valueChanges: new EventEmitter() };
  const server = await makeTestClass(cluster, undefined, { history });
  onTestFinished(async () => {
    await server.app.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const { owner } = server;
  const reader = await server.join('edit', 'Ann');
  const service = new Service();
  connectOutbound(cluster, service);
  const body = `return [await post('a', { body: 'ü'.repeat(${MEGABYTE / 2 + 1}) }),
    ...(await Promise.all(Array.from({ length: 11 }, () => post('a'))))]`;
  await owner.send('PUT', '/spaces/class/functions/f', sourceOf(body));
  const { result, invocation } = await owner.json('POST', '/spaces/class/functions/f/invocations');
  expect(result).toEqual(['fetch-failed', 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 'fetch-failed']);
  expect(service.limits[0]).toMatchObject({ responseBytesMax: MEGABYTE });
  const run = `/spaces/class/invocations/${String(invocation)}`;
  expect(await owner.json('GET', `${run}/responses/2`)).toMatchObject({
    status: 200,
    headers: { 'x-a': 'b' },
    body: '2',
  });
  expect(await owner.json('GET', `${run}/responses/11`)).toMatchObject({ type: 'not-found' });
  expect((await reader.send('GET', `${run}/trace`)).statusCode).toBe(200);
  expect(await reader.json('GET', `${run}/responses/2`)).toMatchObject({ type: 'role-needed' });
});

test('a marked call of any machine is in To do, also under the next controller, until it is forgotten', async () => {
  const [first, second] = await startTestMachines(2);
  const { send, cluster } = second!;
  const service = new Service();
  connectOutbound(cluster, service);
  await cluster.supervisor.addWorker();
  const source = sourceOf(`
    const count = await cloud.update('count', (last = 0) => last + 1);
    await post(count === 1 ? 'held' : 'again');`);
  await send('PUT', FUNCTION, source);
  const called = send('POST', `${FUNCTION}/invocations`, SENDS);
  await until(() => service.sent.length === 1);
  await overwrite(second!, 'count', 5);
  service.release();
  const { invocation } = (await called).json();
  const toDo = async () => (await send('GET', '/api/v1/invocations/groups?with=succeeded')).json();
  const listed = { succeeded: 1, groups: [{ function: 'f', status: 'succeeded' }] };
  expect(await toDo()).toMatchObject(listed);
  await first!.end();
  await expect.poll(toDo).toMatchObject(listed);
  await send('POST', '/api/v1/forget', { invocations: [invocation] });
  expect(await toDo()).toMatchObject({ succeeded: 0, groups: [] });
});
