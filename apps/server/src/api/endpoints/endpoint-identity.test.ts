// To whom an endpoint's idempotency key belongs, and what uses it up.
import { storedCodec } from '@stormglass/node';
import { expect, test, vi } from 'vitest';
import { ERA_PREFIX } from '../../adapters/cluster/eras.ts';
import { keyOf } from '../../http/read-content.ts';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

const BY_ID = { idempotencyKey: 'request.body.id' };
/** For the tests that flush, which `serializable` refuses. */
const LWW = { consistency: 'lww' } as const;
const isReplayed = ({ headers }) => headers['idempotent-replayed'] === 'true';

const STEPS = `async (steps, cloud) => {
  if (steps.includes('write')) await cloud.merge('count', cloud.lattice.counter(1));
  if (steps.includes('flush')) await cloud.flush();
  if (steps.includes('throw')) throw new Error('no mail');
  if (steps.includes('refuse')) return { statusCode: 401 };
  if (steps.includes('fail')) return new Response('half done', { status: 502 });
  if (steps.includes('garble')) return { statusCode: 200, headers: { 'no name': 1 } };
  return steps.includes('redirect') ? { statusCode: 303 } : steps;
}`;

test('a success or a write uses up the key, and nothing else does', async () => {
  await using server = await makeTestApp();
  const base = await endpointsOf(server.send).serve(
    'hook',
    STEPS,
    {
      ...BY_ID,
      rollbackOn4xx: false,
    },
    LWW,
  );
  const hook = (id: string, steps: string) => call(`${base}/hook`, postJson({ id, steps }));
  const free = { throw: 500, 'write throw': 500, refuse: 401, garble: 500 };
  for (const [steps, status] of Object.entries(free)) {
    expect((await hook(steps, steps)).status).toBe(status);
    const again = [await hook(steps, 'write'), await hook(steps, 'write')];
    expect(again.map(({ text }) => text)).toEqual(['write', 'write']);
    expect(again.map(isReplayed)).toEqual([false, true]);
  }
  const used = { read: 200, redirect: 303, 'write refuse': 401, 'write flush throw': 500 };
  for (const [steps, status] of Object.entries(used)) {
    const both = [await hook(steps, steps), await hook(steps, 'write')];
    expect(both.map((answer) => answer.status)).toEqual([status, status]);
    expect(both.map(isReplayed)).toEqual([false, true]);
  }
  expect((await server.send('GET', '/api/v1/keys/count')).json().value).toBe(6);
});

test('with rollbackOn5xx a server error commits nothing', async () => {
  await using server = await makeTestApp();
  const { serve, put, trigger } = endpointsOf(server.send);
  const get = async (path: string) => (await server.send('GET', `/api/v1/${path}`)).json();
  const base = await serve('hook', STEPS, { ...BY_ID, rollbackOn5xx: true }, LWW);
  await put('/functions/none', { source: 'export default () => false' });
  // A DAG that may wait is an accepted run, whose answer is always recorded.
  await put('/dags/d', {
    nodes: [
      { id: 'none', function: 'none' },
      { id: 'ok', wait: {} },
      { id: 'hook', function: 'hook' },
    ],
    edges: [{ from: 'none', to: 'ok', when: 'result' }],
  });
  await trigger('dag', { ...BY_ID, rollbackOn5xx: true }, { dag: 'd' });
  await trigger('plain', { rollbackOn5xx: false }, { function: 'hook' });
  const hook = async (path: string, steps: string) => {
    const answer = await call(`${base}/${path}`, postJson({ id: steps, steps }));
    const id = answer.headers['x-invocation-id'];
    const { events } = await get(`invocations/${id}/trace`);
    const { status, error } = await get(`invocations/${id}`);
    const warnings = events.filter(({ level }) => level === 'warn').map(({ text }) => text);
    return { ...answer, end: error?.type ?? status, warnings };
  };
  const own = { status: 502, text: 'half done', end: 'rolled-back', warnings: [] };
  for (const path of ['hook', 'dag', 'hook', 'dag'])
    expect(await hook(path, 'write fail')).toMatchObject(own);
  const rerun = { invocation: (await hook('dag', 'write fail')).headers['x-invocation-id'] };
  const retry = await server.send('POST', '/api/v1/dags/d/invocations', { rerun });
  expect(retry.json()).toMatchObject({ type: 'rolled-back' });
  const thrown = { invocation: (await hook('dag', 'throw')).headers['x-invocation-id'] };
  for (const steps of ['throw', 'write fail']) {
    const body = { rerun: thrown, arguments: { hook: { steps } } };
    const { type } = (await server.send('POST', '/api/v1/dags/d/invocations', body)).json();
    expect(type).toBe(steps === 'throw' ? 'function-failed' : 'rolled-back');
  }
  expect(await hook('hook', 'write garble')).toMatchObject({ status: 500, end: 'rolled-back' });
  expect(await get('keys/count')).toMatchObject({ type: 'key-not-found' });

  const flushed = [await hook('hook', 'write flush fail'), await hook('hook', 'write flush fail')];
  expect([flushed, flushed.map(isReplayed)]).toMatchObject([
    [own, own],
    [false, true],
  ]);
  expect(await hook('plain', 'write fail')).toMatchObject({ end: 'succeeded', warnings: [] });
  expect((await get('keys/count')).value).toBe(2);
});

test('a request that has waited behind a refused one runs itself', async () => {
  await using server = await makeTestApp();
  const base = await endpointsOf(server.send).serve('hook', STEPS, BY_ID);
  const hook = (steps: string) => call(`${base}/hook`, postJson({ id: 1, steps }));
  const { client, supervisor } = server.cluster;
  supervisor.killWorker('w1');
  const forged = hook('refuse');
  await expect.poll(() => client.unansweredInvocations).toBe(1);
  const real = hook('write');
  await call(`${base}/nothing`);
  await supervisor.addWorker();
  expect(await Promise.all([forged, real])).toMatchObject([{ status: 401 }, { text: 'write' }]);
});

test.for([{}, BY_ID])('a key belongs to one caller, method and path (%o)', async (http) => {
  await using server = await makeTestApp();
  const { serve } = endpointsOf(server.send);
  const base = await serve('orders', '() => 1', { path: '/orders/{order}', ...http });
  const newSecret = async () =>
    (await server.send('POST', '/api/v1/api-keys', { triggers: ['orders'] })).json().secret;
  const [shop, other] = [await newSecret(), await newSecret()];
  const replays = async (headers: object, order = 'a', method = 'POST') => {
    const init = postJson({ id: 1 }, { 'idempotency-key': '1', ...headers });
    return isReplayed(await call(`${base}/orders/${order}`, { ...init, method }));
  };
  const callers = [
    {},
    ...['ann', 'ben'].flatMap((name) => [
      { authorization: `Bearer ${name}` },
      { cookie: `session=${name}` },
      { 'x-api-key': name },
    ]),
    { 'x-api-key': shop },
    { 'x-api-key': other },
  ];
  const apart = http === BY_ID ? [{}, ...callers.slice(-2)] : callers;
  for (const caller of apart)
    expect([await replays(caller), await replays(caller)]).toEqual([false, true]);
  expect(await replays({ authorization: `Bearer ${shop}`, 'x-signature': 'new' })).toBe(true);
  const init = postJson({ id: 1 }, { 'idempotency-key': '1', 'x-api-key': shop, cookie: 'lb=2' });
  const besideKey = await call(`${base}/orders/a`, init);
  expect([isReplayed(besideKey), besideKey.text]).toEqual([true, '1']);
  expect([await replays({}, 'b'), await replays({}, 'a', 'PUT')]).toEqual([false, false]);
});

test("a delivery with renewed credentials runs once, and gets only the first response's status", async () => {
  await using server = await makeTestApp();
  const source = `async (status, cloud) => {
    if (status !== 401) await cloud.merge('count', cloud.lattice.counter(1));
    return { statusCode: status, headers: { location: '/receipt', 'set-cookie': 's=1' }, body: 'receipt' };
  }`;
  const base = await endpointsOf(server.send).serve('hook', source, BY_ID);
  const hook = async (id: string, status: number, headers: object) => {
    const init = { ...postJson({ id, status }, headers), redirect: 'manual' };
    const answer = await call(`${base}/hook`, init);
    return [answer.status, answer.text, answer.headers['location'], isReplayed(answer)];
  };
  const [first, renewed] = [{ authorization: 'Bearer 1' }, { authorization: 'Bearer 2' }];
  expect(await hook('a', 201, first)).toEqual([201, 'receipt', '/receipt', false]);
  for (const other of [renewed, { ...first, cookie: 'lb=2' }, {}])
    expect(await hook('a', 201, other)).toEqual([201, '', undefined, true]);
  expect(await hook('a', 201, first)).toEqual([201, 'receipt', '/receipt', true]);
  await hook('b', 303, {});
  expect(await hook('b', 303, first)).toEqual([204, '', undefined, true]);

  // They arrive together, and the function refuses the token that has expired.
  const { client, supervisor } = server.cluster;
  supervisor.killWorker('w1');
  const expired = hook('c', 401, first);
  await expect.poll(() => client.unansweredInvocations).toBe(1);
  const retries = [renewed, { authorization: 'Bearer 3' }].map((one) => hook('c', 200, one));
  await call(`${base}/nothing`);
  await supervisor.addWorker();
  expect((await expired)[0]).toBe(401);
  const texts = (await Promise.all(retries)).map(([, text]) => text);
  expect(new Set(texts)).toEqual(new Set(['', 'receipt']));
  expect((await server.send('GET', '/api/v1/keys/count')).json().value).toBe(3);
});

test('the header does not count for a read', async () => {
  await using server = await makeTestApp();
  const base = await endpointsOf(server.send).serve('f', '(x) => x');
  const get = (x: string) => call(`${base}/f?x=${x}`, { headers: { 'idempotency-key': '1' } });
  expect([await get('a'), await get('b')]).toMatchObject([{ text: 'a' }, { text: 'b' }]);
});

test('a keyed request to a new store looks up no former key', async () => {
  await using server = await makeTestApp();
  const base = await endpointsOf(server.send).serve('hook', '() => "new"', BY_ID);
  const sent = vi.spyOn(server.cluster.hub.transport, 'send');
  await call(`${base}/hook`, postJson({ id: 'paid' }, { authorization: 'Basic ann' }));
  const keys = sent.mock.calls.flatMap(([, one]) => (one.type === 'storage.recall' ? one.key : []));
  expect(new Set(keys).size).toBe(1);
});

test('an answer that was stored for all callers before an upgrade still prevents a second run', async () => {
  const before = await startTestCluster();
  const codec = storedCodec((value) => value);
  const [{ key: eraKey, bytes: era }] = await before.ownStore.scan({
    prefix: ERA_PREFIX,
    limit: 1,
  });
  const withoutField = { ...codec.decode(era), formerKeysUntilMs: undefined };
  await before.ownStore.save([{ key: eraKey, bytes: codec.encode(withoutField) }]);
  await using server = await makeTestApp({ cluster: await startTestCluster({ restarts: before }) });
  const { serve, trigger } = endpointsOf(server.send);
  const base = await serve('hook', '() => "new"', BY_ID);
  await trigger('plain', { rollbackOn5xx: false }, { function: 'hook' });
  const { gateway, ownStore } = server.cluster;
  const records = await ownStore.scan({ prefix: '', limit: 1_000 });
  const idOf = (name: string) =>
    records
      .filter(({ key }) => key.includes('triggers') && key.endsWith(name))
      .map(({ bytes }) => storedCodec((value) => value).decode(bytes).id)[0];
  const store = (name: string, key: string | undefined, failure?: object) =>
    gateway.recordAnswer(
      { key: `endpoint\n${idOf(name)}\n${key}`, digests: new Map() },
      {
        invocation: `i${name}${failure === undefined ? 1 : 2}`,
        consistency: 'lww',
        attempts: 1,
        durationUs: 1,
        results: new Map([['hook', '"old"']]),
        sessionToken: '',
        failure,
      },
    );
  await store('hook', keyOf('paid'));
  await store('hook', keyOf('failed'), { type: 'function-failed', detail: '' });
  await store('plain', 'k');
  const ann = { authorization: 'Basic ann' };
  const keyed = { 'idempotency-key': 'k' };
  expect([
    await call(`${base}/hook`, postJson({ id: 'paid' }, ann)),
    await call(`${base}/hook`, postJson({ id: 'failed' })),
    await call(`${base}/plain`, postJson({}, keyed)),
    await call(`${base}/plain`, postJson({}, { ...keyed, ...ann })),
  ]).toMatchObject([
    { text: 'old' },
    { text: 'new' },
    { text: 'old' },
    { json: { type: 'idempotency-key-reused' } },
  ]);
});
