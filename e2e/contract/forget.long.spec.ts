/**
 * A customer of a shop is forgotten. Then every answer, a backup and the files are searched for her address.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gunzipSync } from 'node:zlib';
import * as sdk from '@stormglass/client';
import { LONG_LEASE } from '../cluster/test-cluster.ts';
import { startCommand } from '../drivers/command-process.ts';
import { ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';
import { shareCluster } from '../fixtures/cluster-fixture.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { filesIn, readableIn } from '../fixtures/data-files.ts';

const token = 'a-token-of-sixteen-characters';
const ADDRESSES = { ann: 'Ulmenweg_4711_Qx', bob: 'Birkenpfad_0815_Zy' };
type Who = keyof typeof ADDRESSES;

const FUNCTIONS = {
  join: `export default async (who, address, cloud) => {
    console.log('joins', address);
    await cloud.put('user:' + who, { address, filler: 'x'.repeat(300) });
    await cloud.merge('chat:' + who + ':1', cloud.lattice.set([address]));
    await cloud.merge('chat:' + who + ':2', cloud.lattice.map({ at: address }));
    await cloud.start('mail', { address });
    return { statusCode: 201, body: address };
  }`,
  mail: 'export default async (address) => (await fetch(process.env.ECHO + address)).text()',
  load: 'export default async (who, cloud) => (await cloud.get("user:" + who)).address',
  ship: 'export default (address) => { throw new Error("No way to " + address) }',
  undo: 'export default (error) => error.message',
  tell: 'export default (failure) => failure.error.message',
};

const hasText = (contents: readonly Buffer[], text: string): boolean =>
  contents.some((bytes) => readableIn(bytes).some((one) => one.includes(text)));

const whoseIn = (contents: readonly Buffer[]): string[] =>
  Object.entries(ADDRESSES).flatMap(([who, address]) => (hasText(contents, address) ? who : []));

/** @param urlOf gives the server, or any machine of the cluster */
async function openShop(urlOf: () => string) {
  const echo = createServer((request, response) => response.end(request.url)).listen(
    0,
    '127.0.0.1',
  );
  await once(echo, 'listening');
  const host = `127.0.0.1:${(echo.address() as AddressInfo).port}`;
  const send = (method: string, path: string, body?: unknown, headers = {}) =>
    fetch(`${urlOf()}/api/v1${path}`, {
      method,
      headers: {
        authorization: `Bearer ${token}`,
        'content-type': 'application/json',
        ...headers,
      },
      body: JSON.stringify(body),
    });
  const json = async (...request: Parameters<typeof send>) => (await send(...request)).json();
  const put = async (path: string, body: unknown) => {
    const answer = await send('PUT', path, body);
    expect(answer.ok, await answer.clone().text()).toBe(true);
    return answer.json();
  };
  await put('/outbound-hosts', { hosts: [host] });
  for (const [name, source] of Object.entries(FUNCTIONS))
    await put(`/functions/${name}`, { source, env: { ECHO: `http://${host}/` } });
  const order = {
    nodes: [
      { id: 'load', function: 'load' },
      { id: 'ship', function: 'ship' },
      { id: 'never', wait: {} },
      { id: 'wait', wait: {} },
    ],
    edges: [
      { from: 'load', to: 'wait' },
      { from: 'wait', to: 'ship' },
      { from: 'load', to: 'ship', parameter: 'address' },
      { from: 'ship', to: 'never' },
    ],
  };
  await put('/dags/order', order);
  await put('/dags/handled', { ...order, onFailure: { function: 'undo' } });
  await put('/indexes/by-address', { prefix: 'user:', fields: ['address'] });
  await put('/triggers/tell', { function: 'tell', failure: {} });
  const { url } = await put('/triggers/join', {
    function: 'join',
    http: { method: 'POST', path: '/join', auth: 'none' },
  });
  const join = (who: Who) =>
    fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': who },
      body: JSON.stringify({ who, address: ADDRESSES[who] }),
    });
  const load = (who: Who) =>
    send('POST', '/functions/load/invocations', { arguments: { who } }, { 'idempotency-key': who });
  const runs = async (): Promise<{ invocation: string; status: string; trigger?: string }[]> =>
    (await json('GET', '/invocations?limit=100')).invocations;
  for (const who of ['ann', 'bob'] as const) {
    expect((await join(who)).status).toBe(201);
    await put(`/keys/user:${who}`, { value: { address: ADDRESSES[who], filler: 'y'.repeat(300) } });
    await load(who);
    for (const dag of ['order', 'handled']) {
      const { invocation } = await json('POST', `/dags/${dag}/invocations`, {
        arguments: { load: { who } },
      });
      await send('POST', `/invocations/${invocation}/resume`, {
        node: 'never',
        value: ADDRESSES[who],
      });
      await send('POST', `/invocations/${invocation}/resume`, { node: 'wait' });
      expect(await json('GET', `/invocations/${invocation}?wait=60000`)).toMatchObject({
        status: 'failed',
      });
      await send('PATCH', `/invocations/${invocation}`, { pinned: true });
    }
    // Later failures of this group are told a minute later.
    await expect
      .poll(async () => (await runs()).some(({ trigger }) => trigger === 'tell'))
      .toBe(true);
  }
  await expect
    .poll(async () => (await runs()).filter(({ status }) => status !== 'running').length)
    .toBe(13);
  echo.close();
  const ids = (await runs()).map(({ invocation }) => invocation);
  const paths = [
    ...[
      '/invocations?limit=100',
      '/invocations/groups',
      '/keys',
      '/bundle?data=true',
      '/traffic',
      '/cluster',
    ],
    ...['order', 'handled'].flatMap((dag) => [`/dags/${dag}/traffic`, `/dags/${dag}/bundle`]),
    ...['user:ann', 'chat:ann:1', 'chat:ann:2'].map((key) => `/keys/${key}/history?limit=50`),
    ...ids.flatMap((id) =>
      ['', '/trace?with=keys', '/effects', '/waits', '/requests/1', '/responses/1'].map(
        (part) => `/invocations/${id}${part}`,
      ),
    ),
  ];
  const { versions } = await json('GET', '/keys/user:ann/history?limit=50');
  const lookup = {
    keys: versions.map(({ etag }: { etag: string }) => ({ key: 'user:ann', etag })),
  };
  const replayed = async (): Promise<string> => {
    const bearer = `bearer.${Buffer.from(token).toString('hex')}`;
    const socket = new WebSocket(`${urlOf().replace('http', 'ws')}/api/v1/events`, [
      'stormglass',
      bearer,
    ]);
    const frames: string[] = [];
    socket.addEventListener('message', ({ data }) => frames.push(String(data)));
    await once(socket, 'open');
    for (const frame of [{ type: 'subscribe', since: 0 }, { type: 'ping' }])
      socket.send(JSON.stringify(frame));
    while (!frames.some((frame) => frame.includes('"pong"'))) await once(socket, 'message');
    socket.close();
    return frames.join('');
  };
  /** The requests whose answers have the address. */
  const showing = async (who: Who): Promise<string[]> => {
    const answers = new Map([['stream', await replayed()]]);
    // Together, since the server waits 2 s for an unknown run that another may have started.
    await Promise.all(
      paths.map(async (path) => answers.set(path, await (await send('GET', path)).text())),
    );
    answers.set('lookup', await (await send('POST', '/key-lookups', lookup)).text());
    answers.set('repeat', await (await load(who)).text());
    return [...answers].flatMap(([path, text]) => (text.includes(ADDRESSES[who]) ? path : []));
  };
  const forgetAnn = async (): Promise<void> => {
    const ofBob = (await showing('bob')).filter((path) => path !== 'stream');
    expect(await showing('ann')).toEqual(
      expect.arrayContaining([
        'lookup',
        'repeat',
        expect.stringContaining('/requests/'),
        expect.stringContaining('/responses/'),
      ]),
    );
    const env = { STORMGLASS_URL: urlOf(), STORMGLASS_TOKEN: token };
    const { stdout } = await startCommand(['forget', 'user:ann', '--prefix', 'chat:ann:'], env)
      .ended;
    expect(stdout).toBe('Forgot 3 keys and 7 runs.\n');
    expect(await showing('ann')).toEqual([]);
    expect(await showing('bob')).toEqual(expect.arrayContaining(ofBob));
    const repeated = await join('ann');
    expect([repeated.status, await repeated.text()]).toEqual([201, '']);
    expect(await (await load('ann')).json()).toMatchObject({ status: 410, type: 'forgotten' });
    expect((await send('GET', '/keys/user:ann')).status).toBe(404);
  };
  return { showing, forgetAnn };
}

test('a forgotten customer is in no answer, no later backup and no file', async () => {
  const server = await ServerProcess.start({ env: { ...ONE_WORKER, STORMGLASS_TOKEN: token } });
  try {
    const shop = await openShop(() => server.url);
    await shop.forgetAnn();
    const taken = await sdk.unwrap(sdk.takeBackup(sdk.createClient({ url: server.url, token })));
    const backup = Buffer.from(await new Response(taken).bytes());
    expect(whoseIn([gunzipSync(backup.subarray(backup.indexOf('\n') + 1))])).toEqual(['bob']);
    // The backup's copies are still being removed.
    await expect(() => expect(whoseIn(filesIn(server.dataDir))).toEqual(['ann', 'bob'])).toPass();
    await server.stop();
    expect(whoseIn(filesIn(server.dataDir))).toEqual(['bob']);
    await server.start();
    expect(await shop.showing('ann')).toEqual([]);
    expect(await shop.showing('bob')).toContainEqual(expect.stringContaining('/trace'));
  } finally {
    await server.dispose();
  }
});

test.describe('a cluster', () => {
  const shared = shareCluster({ machines: 2, env: { STORMGLASS_TOKEN: token, ...LONG_LEASE } });

  test('forgets for every later controller, and ends a token on every machine', async () => {
    const { cluster } = shared();
    const controller = await cluster.controller();
    const other = cluster.machine(cluster.machine(0) === controller ? 1 : 0);
    const owner = sdk.createClient({ url: other.url, token });
    const { secret } = await sdk.unwrap(sdk.createToken(owner, { name: 'metrics', role: 'read' }));
    const scrape = async () =>
      (await fetch(`${other.url}/metrics`, { headers: { authorization: `Bearer ${secret}` } }))
        .status;
    expect(await scrape()).toBe(200);
    await expect
      .poll(() => sdk.unwrap(sdk.listTokens(owner)))
      .toMatchObject([{ lastUsedAt: expect.any(String) }]);
    await sdk.unwrap(sdk.deleteToken(owner, 'metrics'));
    expect(await scrape()).toBe(401);

    const shop = await openShop(() => other.url);
    await shop.forgetAnn();
    await controller.stop();
    await cluster.whenSettled();
    expect(await shop.showing('ann')).toEqual([]);
    expect(await shop.showing('bob')).toContainEqual(expect.stringContaining('/trace'));
  });
});
