/** Named tokens. The expected roles are not read from the routes. */
import {
  hasTokenRole,
  tokenCreated,
  type TokenRole,
  tokenRoles,
  up,
  type Up,
} from '@stormglass/contract';
import { expect, test } from 'vitest';
import type { Method } from '../http/endpoint-description.ts';
import type { OpenApiDocument } from '../http/openapi-document.ts';
import { makeTestApp } from '../testkit/test-app.ts';
import { makeTestClass } from '../testkit/test-class.ts';
import { startTestMachines } from '../testkit/test-machines.ts';

const IN_MAIN =
  '(functions|blobs|blob-lookups|dags|triggers|traffic|api-keys|deleted|invocations|holds|keys?|key-replicas|usage|indexes|examples|outbound-hosts|secrets|reach|replays|copies|projects|bundles?)\\b';

/** The first match counts. A route that matches nothing is the owner's. */
const NEEDS: readonly (readonly [string, TokenRole | 'owner'])[] = [
  ['PUT /outbound-hosts', 'owner'],
  ['\\w+ /(healthz|readyz|sign-in)', 'read'],
  ['(GET|DELETE) /me$', 'read'],
  ['GET /invocations/x/(requests|responses)', 'operate'],
  [
    `GET /(${IN_MAIN}|metrics|events|cluster|scaling|(lessons|lectures)(/x)?$|spaces(/main)?$)`,
    'read',
  ],
  ['POST /(key-lookups|key-summaries|query|count)$', 'read'],
  [
    '\\w+ /(invocations|holds|(dags|functions)/x/(concurrent-)?invocations|dags/x/resume)',
    'operate',
  ],
  [`\\w+ /${IN_MAIN}`, 'deploy'],
];

const needsOf = (route: string): TokenRole | 'owner' => {
  const plain = route.replace(/\/spaces\/main(?=\/)/u, '');
  return NEEDS.find(([pattern]) => new RegExp(`^${pattern}`, 'u').test(plain))?.[1] ?? 'owner';
};

async function makeServer(options?: Parameters<typeof makeTestClass>[2]) {
  const room = await makeTestClass(undefined, undefined, options);
  const token = async (role: TokenRole, fields = {}) => {
    const { secret } = tokenCreated.parse(
      await room.owner.json('POST', '/tokens', { name: role, role, ...fields }),
    );
    return { secret, ...room.visitor({ authorization: `Bearer ${secret}` }) };
  };
  /** A run that logs its link, stores it, and waits. */
  const startWaiting = async () => {
    const source = `export default async (cloud) => {
      const link = await cloud.resumeUrl('approve');
      console.log(link, JSON.stringify({ link }), encodeURIComponent(link));
      await cloud.put('link', link);
      await cloud.put('cut', 'x'.repeat(215 - link.length - 10) + link);
      return link;
    }`;
    await room.owner.send('PUT', '/functions/ask', { source });
    await room.owner.send('PUT', '/dags/order', {
      nodes: [
        { id: 'ask', function: 'ask' },
        { id: 'approve', wait: {} },
      ],
      edges: [{ from: 'ask', to: 'approve', parameter: 'question' }],
    });
    const { invocation } = await room.owner.json('POST', '/dags/order/invocations', {});
    await room.settled();
    return `/invocations/${String(invocation)}`;
  };
  return { ...room, token, startWaiting };
}

test.each(tokenRoles)('every route admits or refuses the role %s', async (role) => {
  await using room = await makeServer();
  const { headers } = await room.token(role);
  const { paths } = (
    await room.send('GET', '/openapi.json', undefined, headers)
  ).json<OpenApiDocument>();
  const wrong: string[] = [];
  for (const [path, methods] of Object.entries(paths))
    for (const [verb, operation] of Object.entries(methods))
      for (const space of path.includes('{space}') ? ['main', 'class'] : ['main']) {
        const address = path.replace('{space}', space).replaceAll(/\{\w+\}/gu, 'x');
        const method = verb.toUpperCase() as Method;
        const needs = needsOf(`${method} ${address.replace('/api/v1', '')}`);
        const { statusCode, body } = await room.send(method, address, undefined, headers);
        const isRight = hasTokenRole(role, needs)
          ? ![401, 403].includes(statusCode)
          : body.includes('"role-needed"');
        const isDocumented =
          space !== 'main' || [needs, 'nothing'].includes(String(operation['x-token-needs']));
        if (!isRight || !isDocumented) wrong.push(`${method} ${address}: ${statusCode}`);
      }
  expect(Object.keys(paths).length).toBeGreaterThan(100);
  expect(wrong).toEqual([]);
});

test.each(tokenRoles)('every frame admits or refuses the role %s', async (role) => {
  await using room = await makeServer();
  const holder = await room.token(role);
  const frames: readonly (readonly [Up, isAllowed: boolean])[] = [
    [{ type: 'ping' }, true],
    [{ type: 'watch', invocation: 'x' }, true],
    [{ type: 'watch-traffic', dags: [] }, true],
    [{ type: 'subscribe' }, true],
    [{ type: 'unsubscribe' }, true],
    [{ type: 'subscribe', space: 'class' }, false],
    [{ type: 'follow' }, false],
    [{ type: 'here', status: 'aside' }, false],
    [{ type: 'lead', at: { lesson: { id: 'a-cache-hit' } } }, false],
  ];
  expect(new Set(frames.map(([{ type }]) => type)).size).toBe(up.options.length);
  for (const [frame, isAllowed] of frames) {
    const stream = await holder.follow({ followsClass: false });
    await stream.send(frame);
    expect(stream.all('problem')).toMatchObject(
      isAllowed ? [] : [{ problem: { type: 'role-needed' } }],
    );
  }
});

test('operate runs what is deployed, and nothing of its own', async () => {
  await using room = await makeServer();
  await room.owner.send('PUT', '/functions/one', { source: 'export default () => 1' });
  await room.owner.send('PUT', '/dags/one', { nodes: [{ id: 'a', function: 'one' }] });
  const [operate, deploy] = [await room.token('operate'), await room.token('deploy')];
  const draft = { functions: [{ name: 'one', source: 'export default () => 2' }] };
  expect(await operate.json('POST', '/dags/one/invocations', {})).toMatchObject({ result: 1 });
  for (const [path, body] of [
    ['/functions/one/invocations', { draft }],
    ['/functions/one/invocations', { store: 'price' }],
    ['/dags/one/invocations', { mockResults: { a: 2 } }],
    ['/dags/one/concurrent-invocations', { count: 2, draft }],
  ] as const) {
    expect(await operate.json('POST', path, body)).toMatchObject({
      status: 403,
      tokenNeeds: 'deploy',
    });
    expect((await deploy.send('POST', path, body)).statusCode).toBe(200);
  }
});

test("a machine other than the controller runs a named token's call", async () => {
  const token = 'the-token-of-the-owner';
  const [, machine] = await startTestMachines(2, { hasHistory: false, token });
  await machine!.cluster.supervisor.addWorker();
  const post = async (path: string, body: object, bearer = token, method: Method = 'POST') =>
    (
      await machine!.send(method, `/api/v1/${path}`, body, { authorization: `Bearer ${bearer}` })
    ).json();
  await post('functions/one', { source: 'export default () => 1' }, token, 'PUT');
  const { secret } = await post('tokens', { name: 'support', role: 'operate' });
  expect(await post('functions/one/invocations', {}, secret)).toMatchObject({
    result: 1,
    invocation: expect.stringMatching(/m2$/u),
  });
});

test('a deleted token ends immediately, with its cookies, streams and open requests', async () => {
  await using room = await makeServer();
  const run = await room.startWaiting();
  const holder = await room.token('read');
  const browser = await room.signIn(holder.secret);
  expect(browser).toMatchObject({ name: 'read', role: 'follow', tokenRole: 'read', space: 'main' });
  expect(await room.owner.json('GET', '/people')).toEqual([]);
  expect(await room.owner.json('GET', '/tokens')).toEqual({
    tokens: [
      { name: 'read', role: 'read', createdAt: expect.any(String), lastUsedAt: expect.any(String) },
    ],
  });
  const poll = holder.send('GET', `${run}?wait=60000`).then(({ statusCode }) => statusCode);
  const streams = await Promise.all(
    [holder, browser].map((one) => one.follow({ followsClass: false })),
  );
  expect((await room.owner.send('DELETE', '/tokens/read')).statusCode).toBe(204);
  expect(await Promise.all([poll, ...streams.map(({ closed }) => closed)])).toEqual([
    401, 1008, 1008,
  ]);
  await room.token('read');
  for (const client of [holder, browser])
    expect((await client.send('GET', '/keys')).statusCode).toBe(401);
});

test('a token expires with its cookies and open connections, and needs an owner and a free name', async () => {
  let nowMs = Date.now();
  await using room = await makeServer({ nowMs: () => nowMs });
  const run = await room.startWaiting();
  const holder = await room.token('deploy', { expiresAt: new Date(nowMs + 1_000).toISOString() });
  const browser = await room.signIn(holder.secret);
  expect(await room.owner.json('POST', '/tokens', { name: 'deploy', role: 'read' })).toMatchObject({
    type: 'name-taken',
  });
  const poll = holder.send('GET', `${run}?wait=60000`).then(({ statusCode }) => statusCode);
  const streams = await Promise.all(
    [holder, browser].map((one) => one.follow({ followsClass: false })),
  );
  nowMs += 1_000;
  expect(await Promise.all([poll, ...streams.map(({ closed }) => closed)])).toEqual([
    401, 1008, 1008,
  ]);
  for (const client of [holder, browser])
    expect((await client.send('GET', '/keys')).statusCode).toBe(401);
  await using open = await makeTestApp();
  expect((await open.send('POST', '/api/v1/tokens', { name: 'ci', role: 'read' })).statusCode).toBe(
    400,
  );
});

test('read gets no resume link, wherever a function has put it', async () => {
  await using room = await makeServer();
  const run = await room.startWaiting();
  const link = String((await room.owner.json('GET', '/keys/link'))['value']);
  const start = link.slice(link.lastIndexOf('/') + 1).slice(0, 10);
  const paths = [
    run,
    `${run}/trace`,
    `${run}/waits`,
    `${run}/effects`,
    '/invocations?status=suspended',
    '/keys',
    '/keys/link',
    '/bundle?data=true',
  ];
  const showing = async (who: typeof room.owner) => {
    const stream = await who.follow({ followsClass: false });
    await stream.send({ type: 'subscribe', since: 0 });
    const texts = await Promise.all(paths.map(async (path) => (await who.send('GET', path)).body));
    return [...texts, JSON.stringify(stream.all('events'))].map((text) => text.includes(start));
  };
  expect(await showing(await room.token('operate'))).not.toContain(false);
  expect(await showing(await room.token('read'))).not.toContain(true);
});

test('read cannot test a guess at a resume link, or find one in a cursor', async () => {
  await using room = await makeServer();
  await room.startWaiting();
  const link = String((await room.owner.json('GET', '/keys/link'))['value']);
  const [start, signature] = [link.slice(0, -22), link.slice(-22)];
  await room.owner.send('PUT', '/keys/link2', { value: link });
  await room.owner.send('PUT', '/functions/echo', { source: 'export default (text) => text' });
  await room.owner.send('POST', '/functions/echo/invocations', { arguments: { text: link } });
  const indexes = [{ name: 'links', prefix: 'link', fields: ['$value'] }];
  await room.owner.send('POST', '/bundles', { stormglass: 1, indexes });
  const [read, operate] = [await room.token('read'), await room.token('operate')];

  const echoOf = async (guess: string) =>
    (await read.send('GET', `/key?name=${encodeURIComponent(start + guess)}`)).body;
  expect(await echoOf(signature.charAt(0))).toContain('[masked]');
  expect(await echoOf(signature.startsWith('a') ? 'b' : 'a')).toBe(
    await echoOf(signature.charAt(0)),
  );

  for (const field of ['argument', 'result']) {
    const found = async (who: typeof room.owner, text: string) =>
      (await who.json('GET', `/invocations?function=echo&${field}=${text}`))['invocations'];
    expect(await found(operate, signature)).toHaveLength(1);
    expect(await found(read, signature)).toEqual([]);
    expect(await found(read, 'resume')).toHaveLength(1);
  }

  const { cursor } = await operate.json('POST', '/query', { index: 'links', limit: 1 });
  const where = { $value: { gt: `${start}M` } };
  for (const [path, body] of [
    ['/query', { limit: 1 }],
    ['/query', { cursor }],
    ['/query', { where }],
    ['/count', { where }],
  ] as const) {
    expect((await operate.send('POST', path, { index: 'links', ...body })).statusCode).toBe(200);
    expect((await read.send('POST', path, { index: 'links', ...body })).statusCode).toBe(403);
  }
  expect((await read.json('POST', '/query', { index: 'links' }))['rows']).toHaveLength(2);
});

test("a version, a resume, a cancellation and a retry record the token's name", async () => {
  await using room = await makeServer();
  const [operate, deploy] = [await room.token('operate'), await room.token('deploy')];
  const functions = [{ name: 'one', source: 'export default () => 2' }];
  await deploy.send('PUT', '/functions/one', { source: 'export default () => 1' });
  await deploy.send('POST', '/bundles', { stormglass: 1, functions, onConflict: 'replace' });
  await room.owner.send(
    'PUT',
    '/functions/one',
    await deploy.json('GET', '/functions/one/versions/1'),
  );
  const { versions } = (await deploy.send('GET', '/functions/one/versions')).json<{
    versions: { actor?: string }[];
  }>();
  expect(versions.map(({ actor }) => actor)).toEqual([undefined, 'deploy', 'deploy']);

  const run = await room.startWaiting();
  expect(await operate.json('DELETE', run)).toMatchObject({
    status: 'cancelled',
    actor: 'operate',
  });
  const rerun = { invocation: run.split('/')[2] };
  const retry = `/invocations/${String((await deploy.json('POST', '/dags/order/invocations', { rerun }))['invocation'])}`;
  await operate.send('POST', `${retry}/resume`, { node: 'approve' });
  await room.settled();
  expect(await operate.json('GET', retry)).toMatchObject({ status: 'succeeded', actor: 'deploy' });
  expect((await operate.json('GET', `${retry}/waits`))['ended']).toMatchObject([
    { by: 'cancellation', actor: 'operate' },
    { by: 'request', actor: 'operate' },
  ]);
});
