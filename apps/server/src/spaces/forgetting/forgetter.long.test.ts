/**
 * Forgetting, with a real history. `e2e/contract/forget.long.spec.ts` looks at backups, files and a cluster.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Forgotten } from '@stormglass/contract';
import { StoreRefusal } from '@stormglass/runtime';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';

const ANN = 'ann@example.org';

async function historyOf(ageMsMax?: number) {
  const folder = await mkdtemp(join(tmpdir(), 'forget-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return { path: join(folder, 'history', 'runs.db'), bytesMax: 8 * 1024 * 1024, ageMsMax };
}

async function shopOf(app: TestApp) {
  const json = async (...[method, path, ...rest]: Parameters<TestApp['send']>) =>
    (await app.send(method, `/api/v1/${path}`, ...rest)).json();
  for (const [name, source] of Object.entries({
    read: 'export default (key, cloud) => cloud.get(key)',
    mail: 'export default (to) => to',
    order: `export default async (key, fails, cloud) => {
      const to = await cloud.get(key);
      if (fails) throw new Error('No mail for ' + to);
      await cloud.start('mail', { to });
    }`,
  }))
    await json('PUT', `functions/${name}`, { source });
  await json('PUT', 'dags/ask', {
    nodes: [
      { id: 'read', function: 'read' },
      { id: 'wait', wait: {} },
    ],
    edges: [{ from: 'read', to: 'wait' }],
  });
  const run = async (path: string, args: object, more = {}): Promise<string> => {
    const { invocation } = await json('POST', `${path}/invocations`, { arguments: args, ...more });
    await app.settled();
    return invocation;
  };
  const listed = async (): Promise<string[]> =>
    (await json('GET', 'invocations')).invocations.map(
      ({ invocation }: { invocation: string }) => invocation,
    );
  await json('PUT', 'keys/user:ann', { value: ANN });
  await json('PUT', 'keys/user:bob', { value: 'bob@example.org' });
  return { json, run, listed };
}

test.each([true, false])(
  'a key goes with its readers and the runs that they started (history: %s)',
  async (hasHistory) => {
    await using app = await makeTestApp(hasHistory ? { history: await historyOf() } : {});
    const { json, run, listed } = await shopOf(app);
    await run('functions/order', { key: 'user:ann', fails: false });
    await run('functions/order', { key: 'user:ann', fails: true });
    const other = await run('functions/read', { key: 'user:bob' });
    expect(await json('GET', 'invocations/groups')).toMatchObject({
      failed: hasHistory ? 1 : expect.anything(),
    });
    const warnings = [expect.stringContaining('cannot be retried')];
    const counts = { keys: 1, invocations: 3, unfinished: [], ...(hasHistory && { warnings }) };
    expect(await json('POST', 'forget', { keys: ['user:ann'], dryRun: true })).toMatchObject(
      counts,
    );
    expect(await listed()).toHaveLength(4);
    expect(await json('POST', 'forget', { keys: ['user:ann'] })).toMatchObject(counts);
    expect(await listed()).toEqual([other]);
    expect(await json('GET', 'invocations/groups')).toMatchObject({ failed: 0, groups: [] });
    expect(await json('GET', 'keys/user:ann/history?limit=5')).toMatchObject({
      type: 'key-not-found',
    });
    expect(await json('POST', 'forget', { prefixes: [''] })).toMatchObject({ status: 400 });
    expect(await json('POST', 'forget', { keys: ['user:ann'] })).toMatchObject({
      keys: 0,
      invocations: 0,
    });
    if (!hasHistory) return;
    expect(await json('GET', `invocations/${other}/trace`)).not.toHaveProperty('missing');
    expect((await json('GET', 'invocations')).history).toMatchObject({ runs: 1 });
  },
);

test.each([true, false])(
  'a run goes if its query or its cursor holds a value of the key (history: %s)',
  async (hasHistory) => {
    await using app = await makeTestApp(hasHistory ? { history: await historyOf() } : {});
    const { json, run, listed } = await shopOf(app);
    const index = 'by-mail';
    await json('PUT', `indexes/${index}`, { prefix: 'person:', fields: ['shop', 'mail'] });
    // No preview of a long value has its fields.
    const put = (key: string, mail: string, note = 'x'.repeat(300)) =>
      json('PUT', `keys/person:${key}`, { value: { note, shop: 1, mail } });
    await put('1', 'ann@old.example', '');
    await put('1', ANN);
    await put('2', 'bob@example.org');
    await put('3', 'cy@example.org');
    await app.settled();
    const source = 'export default async (method, query, cloud) => { await cloud[method](query) }';
    await json('PUT', 'functions/find', { source });
    const find = (method: string, query: object) =>
      run('functions/find', { method, query: { index, ...query } });
    const pageAfter = async (limit: number) =>
      find('query', { cursor: (await json('POST', 'query', { index, limit })).cursor });
    for (const mail of [ANN, 'ann@old.example']) await find('count', { where: { shop: 1, mail } });
    await find('count', { where: { shop: 1, mail: { gt: 'ann@old.example' } } });
    await pageAfter(1);
    const others = [
      await pageAfter(2),
      await find('count', { where: { shop: 1, mail: 'bob@example.org' } }),
      await find('count', {}),
    ];
    for (const dryRun of [true, false])
      expect(await json('POST', 'forget', { keys: ['person:1'], dryRun })).toMatchObject({
        invocations: 4,
      });
    expect(await listed()).toEqual(others.toReversed());
  },
);

test('a run that has not ended stays without the past of the key, and goes after its end', async () => {
  await using app = await makeTestApp({ history: await historyOf() });
  const { json, run, listed } = await shopOf(app);
  const waiting = await run('dags/ask', { read: { key: 'user:ann' } });
  const untraced = await run('functions/read', { key: 'user:ann' }, { trace: 'off' });
  expect(await json('POST', 'forget', { prefixes: ['user:a'] })).toMatchObject({
    invocations: 0,
    unfinished: [waiting],
    warnings: [expect.stringContaining('untraced')],
  });
  const { events } = await json('GET', `invocations/${waiting}/trace?with=keys`);
  const reads = events.filter(({ kind }: { kind: string }) => kind === 'cache.read');
  expect(reads).toMatchObject([{ key: 'user:ann' }]);
  expect(JSON.stringify(reads)).not.toContain(ANN);
  await json('POST', `invocations/${waiting}/resume`, { node: 'wait' });
  await app.settled();
  expect(
    await json('POST', 'forget', { keys: ['user:ann'], invocations: [untraced] }),
  ).toMatchObject({ invocations: 2 });
  expect(await listed()).toEqual([]);
});

test('a key trigger gets the last value, and its runs go too', async () => {
  await using app = await makeTestApp({ history: await historyOf() });
  const { json, listed } = await shopOf(app);
  const source =
    'export default (change, cloud) => cloud.put(change.cause, (change.before ?? "").length)';
  await json('PUT', 'functions/follow', { source });
  await json('PUT', 'triggers/follow', {
    function: 'follow',
    key: { prefix: 'user:', on: ['write', 'delete'] },
  });
  await json('PUT', 'keys/user:ann', { value: ANN });
  await app.settled();
  expect(await json('POST', 'forget', { keys: ['user:ann'] })).toMatchObject({
    keys: 1,
    invocations: 2,
    unfinished: [],
  });
  expect(await json('GET', 'keys/delete')).toMatchObject({ value: ANN.length });
  expect(await listed()).toEqual([]);
});

async function billingOf(app: TestApp) {
  const { json, run, listed } = await shopOf(app);
  for (const [name, source] of Object.entries({
    month: `export default async (cloud) => {
      for (const key of await cloud.list('user:')) await cloud.start('bill', { key, to: await cloud.get(key) });
    }`,
    bill: `export default async (key, to, cloud) => {
      if (key === 'user:bob' && !(await cloud.get('bank'))) throw new Error('The bank is down');
      await cloud.put('paid:' + key, true);
      await cloud.start('mail', { to });
    }`,
  }))
    await json('PUT', `functions/${name}`, { source });
  await json('PUT', 'keys/user:cy', { value: 'cy@example.org' });
  await run('functions/month', {});
  await expect.poll(async () => (await listed()).length).toBe(6);
  await app.settled();
  const counts = (groups: Forgotten['gone'] = []) =>
    groups.map(({ reason, name, count }) => `${reason} ${name} ${count}`);
  return { json, listed, counts };
}

test.each([
  [false, ['shared-starter bill 1', 'shared-starter mail 1'], []],
  [true, [], ['shared-starter bill 1', 'shared-starter mail 1']],
])("another person's failed run stays, and can be retried (own: %s)", async (own, gone, kept) => {
  await using app = await makeTestApp({ history: await historyOf() });
  const { json, listed, counts } = await billingOf(app);
  const body = { keys: ['user:ann', 'paid:user:ann'], own };
  const planned = await json('POST', 'forget', { ...body, dryRun: true });
  expect(counts(planned.gone)).toEqual([
    'touched bill 1',
    'touched month 1',
    'started mail 1',
    ...gone,
  ]);
  expect(counts(planned.kept)).toEqual(['to-do bill 1', ...kept]);
  expect(planned.warnings).toEqual([expect.stringMatching(/linked runs? stays?/u)]);
  expect(await json('POST', 'forget', body)).toEqual(planned);
  const named = planned.kept.flatMap(({ invocations }) => invocations);
  expect((await listed()).toSorted()).toEqual(named.toSorted());
  await json('PUT', 'keys/bank', { value: true });
  await json('POST', 'functions/bill/invocations', { rerun: { invocation: named[0] } });
  await app.settled();
  expect(await json('GET', 'keys/paid:user:bob')).toMatchObject({ value: true });
});

test('with a shared starter, nothing changes until the caller has chosen', async () => {
  await using app = await makeTestApp({ history: await historyOf() });
  const { json, listed } = await billingOf(app);
  expect(await json('POST', 'forget', { keys: ['user:ann'] })).toMatchObject({
    status: 400,
    detail: expect.stringContaining('--own'),
  });
  expect(await listed()).toHaveLength(6);
  expect(await json('GET', 'keys/user:ann')).toHaveProperty('value');
});

test('her own failed run goes, since its starter works for nobody else', async () => {
  await using app = await makeTestApp({ history: await historyOf() });
  const { json, run, listed } = await shopOf(app);
  await json('PUT', 'functions/mail', { source: 'export default (to) => { throw new Error(to) }' });
  await run('functions/order', { key: 'user:ann', fails: false });
  await expect.poll(async () => (await json('GET', 'invocations/groups')).failed).toBe(1);
  const forgotten = await json('POST', 'forget', { keys: ['user:ann'] });
  expect(forgotten).toMatchObject({ invocations: 2, warnings: [expect.stringContaining('To do')] });
  expect(await listed()).toEqual([]);
});

test('a job that has read her key, and started runs only for others, is shared too', async () => {
  await using app = await makeTestApp({ history: await historyOf() });
  const { json, counts } = await billingOf(app);
  const { gone } = await json('POST', 'forget', { keys: ['user:ann'], own: true });
  expect(counts(gone)).toEqual(['touched month 1']);
});

test.each([true, false])(
  'the runs that started or resumed hers are named (history: %s)',
  async (hasHistory) => {
    await using app = await makeTestApp(hasHistory ? { history: await historyOf() } : {});
    const { json, run, listed } = await shopOf(app);
    await json('PUT', 'functions/hook', {
      source: `export default (mail, id, cloud) =>
      id ? cloud.resume(id, 'wait', mail) : cloud.start('read', { key: 'user:ann' })`,
    });
    const waiting = await run('dags/ask', { read: { key: 'user:ann' } });
    const resumer = await run('functions/hook', { mail: ANN, id: waiting });
    const starter = await run('functions/hook', { mail: ANN, id: null });
    await json('GET', `invocations/${waiting}?wait=20000`);
    await app.settled();
    expect(await json('POST', 'forget', { keys: ['user:ann'] })).toMatchObject({
      invocations: 2,
      kept: [
        { reason: 'starter', name: 'hook', invocations: [starter] },
        { reason: 'resumer', name: 'hook', invocations: [resumer] },
      ],
    });
    await json('POST', 'forget', { invocations: [starter, resumer] });
    expect(await listed()).toEqual([]);
  },
);

test('a forgetting that was interrupted is finished at the next start', async () => {
  const history = await historyOf();
  const first = await makeTestApp({ history });
  const before = await shopOf(first);
  await before.run('functions/order', { key: 'user:ann', fails: false });
  vi.spyOn(first.cluster.gateway, 'forgetAnswers').mockRejectedValueOnce(
    new StoreRefusal({ type: 'unavailable', detail: 'Gone.' }),
  );
  expect(await before.json('POST', 'forget', { keys: ['user:ann'] })).toMatchObject({
    status: 503,
  });
  expect(await before.listed()).toHaveLength(2);
  await first.app.close();
  await using second = await makeTestApp({ history, cluster: first.cluster });
  await expect
    .poll(async () => (await second.send('GET', '/api/v1/invocations')).json().invocations)
    .toEqual([]);
});

test('old runs are forgotten, but for pinned ones, waiting ones and those in To do', async () => {
  const history = await historyOf();
  const first = await makeTestApp({ history });
  const { json, run } = await shopOf(first);
  const old = await run('functions/read', { key: 'user:ann' });
  const pinned = await run('functions/read', { key: 'user:bob' });
  await json('PATCH', `invocations/${pinned}`, { pinned: true });
  const failed = await run('functions/order', { key: 'user:bob', fails: true });
  const waiting = await run('dags/ask', { read: { key: 'user:bob' } });
  await first.app.close();
  await using second = await makeTestApp({
    history: { ...history, ageMsMax: 1 },
    cluster: first.cluster,
  });
  const get = async (path: string) => (await second.send('GET', `/api/v1/${path}`)).json();
  await expect.poll(async () => (await get(`invocations/${old}`)).status).toBe(404);
  for (const id of [pinned, failed, waiting]) {
    const trace = await get(`invocations/${id}/trace`);
    expect(trace).toMatchObject({ invocation: id });
    expect(trace).not.toHaveProperty('missing');
  }
  expect((await get('keys/user:ann/history?limit=5')).versions).toMatchObject([
    { unrecorded: true },
  ]);
});

test('an old succeeded run that needs attention stays', async () => {
  const history = await historyOf();
  const first = await makeTestApp({ history });
  const { json, run } = await shopOf(first);
  const waiting = await run('dags/ask', { read: { key: 'user:bob' } });
  const source = "export default (id, cloud) => cloud.resume(id, 'lacking', 1)";
  await json('PUT', 'functions/plain', { source: 'export default (id) => id' });
  await json('PUT', 'functions/newer', { source });
  const plain = await run('functions/plain', { id: waiting });
  const newer = await run('functions/newer', { id: waiting });
  await expect
    .poll(async () => (await json('GET', 'invocations/groups?with=succeeded')).succeeded)
    .toBe(1);
  await first.app.close();
  await using second = await makeTestApp({
    history: { ...history, ageMsMax: 1 },
    cluster: first.cluster,
  });
  const statusOf = async (id) => (await second.send('GET', `/api/v1/invocations/${id}`)).statusCode;
  await expect.poll(() => statusOf(plain)).toBe(404);
  const kept = await second.send('GET', `/api/v1/invocations/${newer}`);
  expect(kept.json()).toMatchObject({ arguments: { id: waiting } });
});

test('an old run that is in To do only for an unanswered request keeps its entry, and no data', async () => {
  const history = await historyOf();
  const first = await makeTestApp({ history });
  const { json, run } = await shopOf(first);
  const service = await startMockService((_request, response) => response.writeHead(502).end(ANN));
  await json('PUT', 'outbound-hosts', { hosts: [service.host] });
  const source = `export default async (to, cloud) => {
    await fetch('${service.url}', { method: 'POST', headers: { 'idempotency-key': cloud.invocation.key }, body: to });
    throw new Error('No text for ' + to) }`;
  await json('PUT', 'functions/text', { source });
  await json('PUT', 'functions/undo', { source: 'export default () => 1' });
  const text = { id: 'text', function: 'text' };
  await json('PUT', 'dags/recovers', {
    nodes: [text, { id: 'mail', function: 'mail' }],
    edges: [{ from: 'text', to: 'mail', when: 'error' }],
  });
  const onFailure = { function: 'undo' };
  await json('PUT', 'dags/undoes', { nodes: [text], edges: [], onFailure });
  const ids = [
    await run('dags/recovers', { text: { to: ANN }, mail: { to: ANN } }),
    await run('dags/undoes', { text: { to: ANN } }),
  ];
  const shownBy = async ({ send }: TestApp): Promise<string> => {
    const paths = ids.flatMap((id) => ['', '/trace', '/effects'].map((end) => id + end));
    const answers = await Promise.all(
      paths.map((path) => send('GET', `/api/v1/invocations/${path}`)),
    );
    expect(answers.map(({ statusCode }) => statusCode)).toEqual(paths.map(() => 200));
    return answers.map(({ body }) => body).join('\n');
  };
  expect(await shownBy(first)).toContain(ANN);
  await first.app.close();
  await using second = await makeTestApp({
    history: { ...history, ageMsMax: 1 },
    cluster: first.cluster,
  });
  await expect.poll(() => shownBy(second)).not.toContain(ANN);
  const get = async (path: string) => (await second.send('GET', `/api/v1/${path}`)).json();
  expect(await get('invocations/groups?with=concerns')).toMatchObject({ concerns: 2 });
  expect(await get(`invocations/${ids[0]}`)).toMatchObject({
    status: 'succeeded',
    arguments: { text: { to: '[not kept]' } },
    needsPerson: [{ type: 'repeated-request', host: service.host }],
  });
});

test('usage sums the keys below a prefix, up to the next separator', async () => {
  await using app = await makeTestApp();
  const { json } = await shopOf(app);
  for (const key of ['user:ann/cart', 'user:ann/chat', 'plain'])
    await json('PUT', `keys/${key}`, { value: 'x'.repeat(100) });
  const { keys } = await json('GET', 'keys?prefix=user:');
  expect(await json('GET', 'usage?prefix=user:')).toMatchObject({
    keys: 4,
    bytes: keys.reduce((sum: number, { bytes }: { bytes: number }) => sum + bytes, 0),
    groups: [
      { prefix: 'user:ann/', keys: 2 },
      { prefix: 'user:ann', keys: 1 },
      { prefix: 'user:bob', keys: 1 },
    ],
  });
  expect((await json('GET', 'usage')).groups).toMatchObject([
    { prefix: 'user:', keys: 4 },
    { prefix: 'plain' },
  ]);
});
