// What leaves a run before its end: the locks of a stream, its later updates, and `cloud.commit()`.
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { call, postJson } from '../../testkit/test-endpoints.ts';
import { openStream, startStreams } from '../../testkit/test-streams.ts';

const STREAM = { stream: true };
const END = 'event: end\ndata: null\n\n';
const ADD = '(n = 0) => n + 1';

const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

async function start() {
  const server = await startStreams();
  const define = (name: string, code: string, rest = {}) =>
    server.put(`/functions/${name}`, {
      source: `export default ${code}`,
      timeoutMs: 60_000,
      ...rest,
    });
  return {
    ...server,
    define,
    valueOf: async (key: string): Promise<unknown> => (await server.get(`keys/${key}`)).value,
    invoke: (path: string, body = {}, headers = {}) =>
      server.send('POST', `/api/v1/${path}/invocations`, body, headers),
    eventsOf: async (id: unknown): Promise<Record<string, unknown>[]> =>
      (await server.get(`invocations/${String(id)}/trace`)).events,
  };
}

test.each(allLevels)(
  '[LEAVE1] three credits buy three answers, and each answer is counted, at %s',
  async (consistency) => {
    await using server = await start();
    await server.define(
      'answer',
      `async function* (cloud, team) {
      await cloud.update('credits:' + team, (left) => { if (left === 0) throw new Error('None left.'); return left - 1 });
      yield 'a';
      await cloud.sleep(5);
      yield 'b';
    }`,
    );
    await server.define(
      'relay',
      `async function* (cloud) { yield 'a'; await cloud.sleep(5); await cloud.update('usage', ${ADD}) }`,
    );
    const base = await server.trigger('answer', STREAM, { function: 'answer', consistency });
    await server.trigger('relay', STREAM, { function: 'relay', consistency });
    await server.put('/keys/credits:red', { value: 3 });
    const answers = await Promise.all(times(10, () => call(`${base}/answer?team=red`)));
    const streamed = answers.filter(({ status }) => status === 200).map(({ text }) => text);
    expect(streamed).toEqual(times(3, () => `data: "a"\n\ndata: "b"\n\n${END}`));
    expect(await server.valueOf('credits:red')).toBe(0);

    const relayed = await Promise.all(times(10, () => call(`${base}/relay`)));
    expect(relayed.map(({ text }) => text)).toEqual(times(10, () => `data: "a"\n\n${END}`));
    expect(await server.valueOf('usage')).toBe(10);
  },
);

test.each(allLevels)(
  '[LEAVE2] after cloud.commit() the streams of one team run side by side, at %s',
  async (consistency) => {
    await using server = await start();
    await server.define(
      'turn',
      `async function* (cloud) {
      const left = await cloud.update('credits', (n) => n - 1);
      await cloud.merge('turns', cloud.lattice.counter(1));
      await cloud.commit();
      yield left;
      await fetch('${server.mock.url}', { method: 'POST', body: String(left) });
      await cloud.update('credits', (n) => n + 10);
      await cloud.merge('turns', cloud.lattice.counter(100));
    }`,
    );
    const base = await server.trigger('turn', STREAM, { function: 'turn', consistency });
    await server.put('/keys/credits', { value: 4 });
    const callers = await Promise.all(times(4, () => openStream(`${base}/turn`)));
    const upstreams = [];
    for (const _ of callers) upstreams.push(await server.upstream());
    expect([await server.valueOf('credits'), await server.valueOf('turns')]).toEqual([0, 4]);
    for (const upstream of upstreams) upstream.end();
    const bodies = await Promise.all(callers.map(({ until }) => until()));
    expect(bodies.toSorted()).toEqual(times(4, (left) => `data: ${left}\n\n${END}`));
    expect([await server.valueOf('credits'), await server.valueOf('turns')]).toEqual([40, 404]);
  },
);

test('[LEAVE3] one of two streams that wait for each other fails, and a stream that holds a lock is warned', async () => {
  await using server = await start();
  const code = `async function* (cloud, first, second) {
    await cloud.update(first, ${ADD});
    yield 'locked';
    await fetch('${server.mock.url}');
    await cloud.update(second, ${ADD});
  }`;
  const base = await server.serve('cross', code, STREAM);
  const callers = [
    await openStream(`${base}/cross?first=a&second=b`),
    await openStream(`${base}/cross?first=b&second=a`),
  ];
  for (const upstream of [await server.upstream(), await server.upstream()]) upstream.end();
  const bodies = await Promise.all(callers.map(({ until }) => until()));
  expect(
    bodies.map((body) => /stream-broken|event: end/u.exec(body)?.[0] ?? body).toSorted(),
  ).toEqual(['event: end', 'stream-broken']);
  expect([await server.valueOf('a'), await server.valueOf('b')]).toEqual([1, 1]);
  const [{ id }] = [await server.ended(callers[0]!)].map((run) => ({ id: run.invocation }));
  expect(await server.eventsOf(id)).toContainEqual(
    expect.objectContaining({
      level: 'warn',
      text: expect.stringMatching(/"a" for over a second.*cloud\.commit/u),
    }),
  );
});

test('[LEAVE3] a run that can restart gives way to a stream with which it is in a deadlock', async () => {
  await using server = await start();
  const updates = (...keys: string[]) =>
    keys.map((key) => `await cloud.update('${key}', ${ADD});`).join(' ');
  const others = times(8, (index) => `k${index}`);
  const code = `async function* (cloud) { ${updates('held')} yield 1; await fetch('${server.mock.url}'); ${updates(...others)} }`;
  const base = await server.serve('stream', code, STREAM);
  await server.define('both', `async (cloud) => { ${updates('held', ...others)} }`);
  const caller = await openStream(`${base}/stream`);
  const upstream = await server.upstream();
  const { invocation } = (
    await server.invoke('functions/both', {}, { prefer: 'respond-async' })
  ).json();
  await expect
    .poll(async () => (await server.eventsOf(invocation)).map(({ kind }) => kind))
    .toContain('commit.refused');
  upstream.end();
  expect(await caller.until()).toBe(`data: 1\n\n${END}`);
  expect((await server.get(`invocations/${invocation}?wait=30000`)).status).toBe('succeeded');
  expect(await Promise.all(['held', ...others].map(server.valueOf))).toEqual(times(9, () => 2));
});

test('[LEAVE1] a stream whose level forbids the newest value fails, and loses no update', async () => {
  await using server = await start();
  const code = `async function* (cloud) { yield await cloud.get('n'); await fetch('${server.mock.url}'); await cloud.update('n', ${ADD}) }`;
  await server.define('late', code);
  for (const [consistency, end, value] of [
    ['repeatable-read', 'stream-broken', 5],
    ['causal', 'event: end', 6],
  ] as const) {
    const base = await server.trigger('late', STREAM, { function: 'late', consistency });
    await server.put('/keys/n', { value: 1 });
    const caller = await openStream(`${base}/late`);
    const upstream = await server.upstream();
    await server.put('/keys/n', { value: 5 });
    upstream.end();
    expect([await caller.until(), await server.valueOf('n')]).toEqual([
      expect.stringContaining(end),
      value,
    ]);
  }
});

test('[LEAVE2] a failure drops only what follows the commit, and the run never runs again', async () => {
  await using server = await start();
  await server.define('mark', `(key, cloud) => cloud.put(key, true)`);
  await server.define(
    'half',
    `async (cloud) => {
      await cloud.update('kept', ${ADD});
      await cloud.start('mark', { key: 'started' });
      await cloud.commit();
      await cloud.put('dropped', 1);
      await cloud.start('mark', { key: 'never' });
      throw new Error('Too late.');
    }`,
  );
  await server.put('/dags/d', {
    nodes: [{ id: 'half', function: 'half', retry: { maxRetries: 2, delayMs: 1 } }],
    edges: [],
  });
  const keyed = () => server.invoke('dags/d', {}, { 'idempotency-key': 'once' });
  const first = (await keyed()).json();
  expect([first.detail, (await keyed()).json().invocation]).toEqual([
    expect.stringContaining('Too late.'),
    first.invocation,
  ]);
  expect(first.hasCommitted).toBe(true);
  const retried = await server.invoke('dags/d', { rerun: { invocation: first.invocation } });
  expect([retried.statusCode, retried.json().type]).toEqual([
    409,
    expect.stringContaining('retry-does-not-fit'),
  ]);
  await server.settled();
  expect(await server.valueOf('started')).toBe(true);
  expect(await Promise.all(['kept', 'dropped', 'never'].map(server.valueOf))).toEqual([
    1,
    undefined,
    undefined,
  ]);
  const { committed, dropped } = await server.get(`invocations/${first.invocation}/effects`);
  expect([committed, dropped]).toMatchObject([[{ key: 'kept' }], [{ key: 'dropped' }]]);
  expect(await server.eventsOf(first.invocation)).toContainEqual(
    expect.objectContaining({
      kind: 'invocation.committed',
      node: 'half',
      writes: 1,
      starts: 1,
      line: 4,
    }),
  );

  await server.invoke('dags/d', { dryRun: true });
  expect(await server.valueOf('kept')).toBe(1);
});

test.each(allLevels)(
  '[LEAVE2] commits in a row, awaited or not, keep every write once, at %s',
  async (consistency) => {
    await using server = await start();
    await server.define('add', `(cloud) => cloud.update('n', ${ADD})`);
    await server.define(
      'rows',
      `async (before, cloud) => {
      for (let round = 0; round < 3; round += 1) {
        cloud.merge('count', cloud.lattice.counter(1));
        await Promise.all([cloud.update('m', ${ADD}), cloud.invoke('add'), cloud.commit()]);
        await cloud.commit();
      }
      await cloud.put('own:' + cloud.invocation.id, 1);
      await cloud.commit();
      const own = await cloud.get('own:' + cloud.invocation.id);
      await cloud.put('own:' + cloud.invocation.id, own + 1);
      cloud.commit();
      return cloud.siblings('own:' + cloud.invocation.id);
    }`,
    );
    const nodes = [
      { id: 'first', function: 'add' },
      { id: 'rows', function: 'rows' },
    ];
    await server.put('/dags/d', {
      nodes,
      edges: [{ from: 'first', to: 'rows', parameter: 'before' }],
    });
    for (const headers of [{}, { 'idempotency-key': 'k' }, { prefer: 'respond-async' }]) {
      const { invocation } = (await server.invoke('dags/d', { consistency }, headers)).json();
      expect(await server.get(`invocations/${invocation}?wait=30000`)).toMatchObject({
        status: 'succeeded',
        result: [2],
      });
    }
    expect(await Promise.all(['count', 'm', 'n'].map(server.valueOf))).toEqual([9, 9, 12]);
  },
);

test('[LEAVE2] a status that rolls back drops only what follows the commit', async () => {
  await using server = await start();
  await server.define(
    'refuse',
    `async (cloud) => {
      await cloud.put('tried', 1);
      await cloud.commit();
      await cloud.put('dropped', 1);
      return new Response('No.', { status: 409 });
    }`,
  );
  const base = await server.trigger('refuse', { rollbackOn4xx: true }, { function: 'refuse' });
  expect((await call(`${base}/refuse`)).status).toBe(409);
  expect(await Promise.all(['tried', 'dropped'].map(server.valueOf))).toEqual([1, undefined]);
});

test('[LEAVE2] only the one sink may commit', async () => {
  await using server = await start();
  await server.define(
    'commit',
    `async (cloud, item = 0) => { await cloud.commit().catch((error) => { throw new Error(error.code + ' ' + error.message) }) }`,
  );
  await server.define('caller', `(cloud) => cloud.invoke('commit')`);
  const node = (id: string, rest = {}) => ({ id, function: 'commit', ...rest });
  const dags = {
    callee: { nodes: [{ id: 'a', function: 'caller' }], edges: [] },
    source: { nodes: [node('a'), node('b')], edges: [{ from: 'a', to: 'b' }] },
    sinks: { nodes: [node('a'), node('b')], edges: [] },
    items: { nodes: [node('a', { each: 'item', arguments: { item: [1] } })], edges: [] },
  };
  for (const [name, dag] of Object.entries(dags)) {
    await server.put(`/dags/${name}`, dag);
    expect((await server.invoke(`dags/${name}`)).body, name).toMatch(
      /commit-not-allowed.*put a wait/u,
    );
  }
});

test('[LEAVE2] a handler that ends with a commit responds ahead of its work, also with a key or in a DAG', async () => {
  await using server = await start();
  const source = `export default { async fetch(request, env, { cloud, waitUntil }) {
    const count = await cloud.update('count', ${ADD});
    await cloud.commit();
    waitUntil(fetch('${server.mock.url}').then(() => cloud.update('later', ${ADD})));
    return new Response(String(count));
  } }`;
  const base = await server.serve('f', source);
  await server.put('/dags/d', { nodes: [{ id: 'f', function: 'f' }], edges: [] });
  await server.trigger('d', {}, { dag: 'd' });
  const keyed = postJson({}, { 'idempotency-key': 'k' });
  for (const [index, [path, init]] of (
    [
      ['f', {}],
      ['f', keyed],
      ['d', {}],
    ] as const
  ).entries()) {
    const answer = await call(`${base}/${path}`, init);
    expect([answer.text, await server.valueOf('count')]).toEqual([String(index + 1), index + 1]);
    (await server.upstream()).end();
    await server.ended(answer);
    expect(await server.valueOf('later')).toBe(index + 1);
  }
  expect((await call(`${base}/f`, keyed)).text).toBe('2');
});
