/**
 * The requests that have left a run when its worker, server or machine dies, judged by a service's ledger.
 */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { InvocationEffects } from '@stormglass/contract';
import { ApiDriver } from '../drivers/api-driver.ts';
import { shareCluster } from '../fixtures/cluster-fixture.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';

const LIMITS = { timeoutMs: 120_000 };

/** A service that notes each request as it arrives. It holds the first POST to each path, until `release`. */
async function startService(api: ApiDriver) {
  const ledger: string[] = [];
  const held: ServerResponse[] = [];
  const count = (entry: string): number => ledger.filter((one) => one === entry).length;
  const server = createServer(({ method, url = '' }, response) => {
    ledger.push(`${method} ${url}`);
    if (method !== 'POST') return void response.end(String(count(`POST ${url}`)));
    if (url === '/model')
      response.writeHead(200, { 'content-type': 'text/event-stream' }).write('data: a\n\n');
    if (count(`POST ${url}`) === 1) held.push(response);
    else response.end('data: b\n\n');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await api.http.send('PUT', '/api/v1/outbound-hosts', { hosts: [host] });
  return {
    ...{ ledger, count, url: `http://${host}` },
    whenHeld: (length: number) => expect.poll(() => held.length).toBe(length),
    release: () => held.splice(0).forEach((response) => response.end('done')),
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

async function reportOf(api: ApiDriver, id: string) {
  const { status } = await api.awaitInvocation(id);
  const { requests } = (
    await api.http.send<InvocationEffects>('GET', `/api/v1/invocations/${id}/effects`)
  ).body;
  const isMarked = (await api.trace(id)).some((event) => 'repeatedRequest' in event);
  return {
    status,
    isMarked,
    posts: requests.filter(({ isSafe }) => !isSafe).map(({ count }) => count),
  };
}

async function putFunctions(api: ApiDriver, url: string): Promise<void> {
  const post = `fetch('${url}/' + ref, { method: 'POST' })`;
  const functions = {
    asks: `async (ref) => { if ((await (await fetch('${url}/' + ref)).text()) === '0') await ${post} }`,
    blind: `async (ref) => { await ${post} }`,
    sorry: `(cloud) => cloud.update('sorry', (n = 0) => n + 1)`,
  };
  for (const [name, code] of Object.entries(functions))
    await api.putFunction(name, `export default ${code}`, LIMITS);
  const source = `export default async (ref, cloud) => {
    await cloud.update('taken:' + ref, (n = 0) => n + 1);
    await cloud.commit();
    await ${post};
    await cloud.put('done:' + ref, true);
    return ref;
  }`;
  await api.http.send('PUT', '/api/v1/functions/commits', {
    source,
    ...LIMITS,
    onFailure: { function: 'sorry' },
  });
}

const callCommits = (api: ApiDriver, ref: string) =>
  api.http.send<{ readonly type?: string; readonly result?: string }>(
    'POST',
    '/api/v1/functions/commits/invocations',
    { arguments: { ref } },
    { 'idempotency-key': ref },
  );

test('[LEAVE4] a server is killed while requests are in flight, and after commits', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  using service = await startService(api);
  await putFunctions(api, service.url);
  const refs = ['a', 'b', 'c', 'd', 'e'];
  const asking = await Promise.all(refs.map((ref) => api.startFunction('asks', { ref })));
  const blind = await api.startFunction('blind', { ref: 'blind' });
  const committed = await api.startFunction('commits', { ref: 'accepted' });
  const lost = callCommits(api, 'keyed').catch(() => 'no answer');
  await service.whenHeld(8);
  await ownServer.killEverything();
  expect(await lost).toBe('no answer');
  await ownServer.start();

  for (const id of asking)
    expect(await reportOf(api, id)).toEqual({ status: 'succeeded', isMarked: false, posts: [1] });
  expect(refs.map((ref) => [service.count(`GET /${ref}`), service.count(`POST /${ref}`)])).toEqual(
    refs.map(() => [2, 1]),
  );
  expect(await reportOf(api, blind)).toEqual({ status: 'succeeded', isMarked: true, posts: [2] });

  expect(await api.awaitInvocation(committed)).toMatchObject({
    status: 'failed',
    error: { type: expect.stringContaining('stream-broken') },
  });
  await expect.poll(async () => (await api.findKey('sorry'))?.value).toBe(1);
  expect(await callCommits(api, 'keyed')).toMatchObject({
    status: 503,
    body: { type: expect.stringContaining('stream-broken') },
  });
  for (const ref of ['accepted', 'keyed'])
    expect([(await api.key(`taken:${ref}`)).value, service.count(`POST /${ref}`)]).toEqual([1, 1]);
});

test('[LEAVE5] a worker is killed while its run reads a stream, and a first chunk restarts nothing', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  using service = await startService(api);
  const reads = `export default async (cloud) => {
    let text = '';
    for await (const part of (await fetch('${service.url}/model', { method: 'POST' })).body) {
      text += new TextDecoder().decode(part);
      await fetch('${service.url}/read-on/' + cloud.id.split('/')[0]);
    }
    return text;
  }`;
  await api.putFunction('reads', reads, LIMITS);
  const id = await api.startFunction('reads');
  await expect.poll(() => service.ledger.length).toBe(2);
  await api.http.send('POST', `/api/v1/cluster/workers/${service.ledger[1]?.split('/')[2]}/kill`);
  // The service has acted, and a part of its response is gone.
  expect(await api.awaitInvocation(id)).toMatchObject({ error: { type: 'retry-does-not-fit' } });
  expect(service.count('POST /model')).toBe(1);

  // Beside calls that wait, a new function would get a time slice.
  await api.putFunction('waits', 'export default (cloud) => cloud.recv()', LIMITS);
  await Promise.all(Array.from({ length: 8 }, () => api.startFunction('waits')));
  const relays = `export default async function* (cloud) { await fetch('${service.url}/relayed'); yield cloud.invocation.attempt }`;
  await api.putFunction('relays', relays, LIMITS);
  const http = { method: 'GET', path: '/relays', auth: 'none', stream: true };
  const { body } = await api.http.send<{ readonly url: string }>('PUT', '/api/v1/triggers/relays', {
    function: 'relays',
    http,
  });
  const texts = await Promise.all([1, 2, 3].map(async () => (await fetch(body.url)).text()));
  expect([new Set(texts), service.count('GET /relayed')]).toEqual([
    new Set(['data: 1\n\nevent: end\ndata: null\n\n']),
    3,
  ]);
});

test.describe('on a cluster', () => {
  const shared = shareCluster();

  test('a repeat through another machine waits for a run that has committed, or tells of its loss', async () => {
    const { cluster } = shared();
    const controller = await cluster.controller();
    const [victim, other] = cluster.machines.filter((machine) => machine !== controller);
    const [api, doomed] = [new ApiDriver(other!.url), new ApiDriver(victim!.url)];
    using service = await startService(api);
    await putFunctions(api, service.url);

    const first = callCommits(doomed, 'lives');
    await service.whenHeld(1);
    const repeat = callCommits(api, 'lives');
    // A later request through that machine has been answered, and the repeat has not.
    expect(await Promise.race([repeat, api.key('taken:lives')])).toMatchObject({ value: 1 });
    service.release();
    expect([(await first).body.result, (await repeat).body.result]).toEqual(['lives', 'lives']);

    // The controller picks each run's machine, so runs are added until every machine has one.
    const asking: { ref: string; id: string; machine: string }[] = [];
    while (new Set(asking.map(({ machine }) => machine)).size < cluster.machines.length) {
      const ref = `ask-${asking.length}`;
      const id = await api.startFunction('asks', { ref });
      const { worker } = await api.event(id, { kind: 'function.started' });
      const { workers } = await cluster.status();
      asking.push({
        ref,
        id,
        machine: workers.find((candidate) => candidate.id === worker)!.machine!,
      });
    }
    const victimId = await cluster.idOf(victim!);
    const lost = callCommits(doomed, 'dies').catch(() => 'no answer');
    await service.whenHeld(asking.length + 1);
    await victim!.killEverything();
    await lost;
    await cluster.whenSettled();
    service.release();
    expect((await callCommits(api, 'dies')).body.type).toContain('stream-broken');
    for (const { id } of asking) expect((await api.awaitInvocation(id)).status).toBe('succeeded');
    const all = [...asking.map(({ ref }) => ref), 'lives', 'dies'];
    expect(all.map((ref) => service.count(`POST /${ref}`))).toEqual(all.map(() => 1));
    const moved = asking.find(({ machine }) => machine === victimId)!;
    expect(service.count(`GET /${moved.ref}`)).toBeGreaterThan(1);
  });
});

test('a run keeps its keys over a crash, although a deploy has renamed its node', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  using service = await startService(api);
  await api.putFunction(
    'pay',
    `export default async (cloud) => { await fetch('${service.url}/' + cloud.invocation.key, { method: 'POST' }) }`,
    LIMITS,
  );
  const deploy = (id: string) =>
    api.http.send('PUT', '/api/v1/dags/order', { nodes: [{ id, function: 'pay' }], edges: [] });
  await deploy('take');
  const id = await api.startDag('order');
  await service.whenHeld(1);
  await deploy('charge');
  await ownServer.killEverything();
  await ownServer.start();

  await expect.poll(() => service.ledger.length).toBe(2);
  expect(service.ledger[1]).toBe(service.ledger[0]);
  expect(await api.awaitInvocation(id)).toMatchObject({ status: 'succeeded' });
});
