/**
 * Bad input gets a problem document, changes nothing, and leaves the cluster healthy.
 */
import type { Problem } from '@stormglass/client';
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { expectHealthy } from './expect-healthy.ts';

const JSON_TYPE = { 'content-type': 'application/json' };
const MEGABYTE = 1024 * 1024;

/** The answer is a problem document of this type, fit to be read by a person. */
function expectProblem(
  answer: { readonly status: number; readonly headers: Headers; readonly body: unknown },
  status: number,
  type: string | RegExp,
): Problem {
  const problem = answer.body as Problem;
  expect(answer.headers.get('content-type')).toContain('application/problem+json');
  expect(problem).toMatchObject({ status, title: expect.any(String), detail: expect.any(String) });
  expect(problem.type).toMatch(type);
  expect(answer.status).toBe(status);
  expect(problem.detail.length).toBeGreaterThan(15);
  return problem;
}

test('malformed JSON', async ({ api, unique }) => {
  const key = unique('never');
  const answer = await api.http.request('PUT', `/api/v1/keys/${key}`, {
    body: '{"value": 1,',
    headers: JSON_TYPE,
  });
  expectProblem(answer, 400, 'malformed-json');
  expect((await api.http.get(`/api/v1/keys/${key}`)).status).toBe(404);
});

test('a body that is no object, a field that is unknown, a field of another type', async ({
  api,
  unique,
}) => {
  const path = `/api/v1/functions/${unique('never')}`;
  expectProblem(await api.http.send('PUT', path, [1]), 400, 'invalid-request');
  const source = 'export default () => 1';
  const unknown = await api.http.send('PUT', path, { source, retries: 3 });
  expect(expectProblem(unknown, 400, 'invalid-request').detail).toContain('retries');
  const mistyped = await api.http.send('PUT', path, { source, timeoutMs: 'soon' });
  expect(expectProblem(mistyped, 400, 'invalid-request').detail).toContain('timeoutMs');
  expect((await api.http.get(path)).status).toBe(404);
});

test('an argument of 20 MB, and an oversized value', async ({ api, unique }) => {
  const name = unique('length');
  await api.putFunction(name, 'export default (x) => x.length');
  const large = 'x'.repeat(20 * MEGABYTE);
  expectProblem(await api.http.invokeFunction(name, { x: large }), 413, 'body-too-large');
  const key = unique('large');
  expectProblem(await api.http.putKey(key, large), 413, 'body-too-large');
  expect((await api.http.get(`/api/v1/keys/${key}`)).status).toBe(404);
  await expectHealthy(api, unique);
});

test('the refusal of an unknown level lists the valid ones', async ({ api, unique }) => {
  const name = unique('id');
  await api.putFunction(name, 'export default (x) => x');
  const answer = await api.http.send('POST', `/api/v1/functions/${name}/invocations`, {
    arguments: { x: 1 },
    consistency: 'eventual',
  });
  const problem = expectProblem(answer, 400, 'invalid-request');
  expect(JSON.stringify(problem)).toContain('repeatable-read');
  expect(problem.detail).toContain('consistency');
});

test('an unknown function, DAG, address, method', async ({ api }) => {
  expectProblem(await api.http.invokeFunction('nobody', {}), 404, 'function-not-found');
  expectProblem(await api.http.invokeDag('nobody', {}), 404, 'dag-not-found');
  expectProblem(await api.http.get('/api/v1/nothing'), 404, 'not-found');
  expectProblem(await api.http.send('POST', '/api/v1/keys/k', {}), 405, 'method-not-allowed');
  const worker = await api.http.send('POST', '/api/v1/cluster/workers/nobody/kill');
  expectProblem(worker, 404, 'worker-not-found');
});

test('a missing argument names its node and parameter', async ({ api, unique }) => {
  const [name, dag] = [unique('sum'), unique('missing')];
  await api.putFunction(name, 'export default (a, b, c = 0) => a + b + c');
  await api.putDag(dag, {
    nodes: [
      { id: 'first', function: name },
      { id: 'second', function: name },
    ],
    edges: [{ from: 'first', to: 'second', parameter: 'a' }],
  });
  const answer = await api.http.invokeDag(dag, { first: { a: 1, b: 2 } });
  const problem = expectProblem(answer, 400, 'missing-argument');
  expect(problem).toMatchObject({ node: 'second', parameter: 'b' });
  const single = expectProblem(
    await api.http.invokeFunction(name, { a: 1 }),
    400,
    'missing-argument',
  );
  expect(single).toMatchObject({ parameter: 'b' });
});

test('an argument for a node or parameter that is not there, or that an edge binds', async ({
  api,
  unique,
}) => {
  const [name, dag] = [unique('id'), unique('bound')];
  await api.putFunction(name, 'export default (x) => x');
  await api.putDag(dag, {
    nodes: [
      { id: 'a', function: name },
      { id: 'b', function: name },
    ],
    edges: [{ from: 'a', to: 'b', parameter: 'x' }],
  });
  const args = { a: { x: 1 } };
  const noNode = await api.http.invokeDag(dag, { ...args, z: { x: 1 } });
  expect(expectProblem(noNode, 400, 'unknown-node')).toMatchObject({ node: 'z' });
  const noParameter = await api.http.invokeDag(dag, { a: { x: 1, y: 2 } });
  expect(expectProblem(noParameter, 400, 'unknown-parameter')).toMatchObject({ parameter: 'y' });
  const twice = await api.http.invokeDag(dag, { ...args, b: { x: 2 } });
  expectProblem(twice, 400, 'parameter-bound-twice');
});

test("a function that throws answers with the user's own line", async ({ api, unique }) => {
  const [name, dag] = [unique('thrower'), unique('throwing')];
  const source = [
    'const check = (photo) => {',
    '  if (photo.tags === undefined) {',
    "    throw new TypeError('photo has no tags')",
    '  }',
    '}',
    'export default (x) => {',
    '  check(x)',
    '  return x',
    '}',
  ].join('\n');
  await api.putFunction(name, source);
  await api.putDag(dag, { nodes: [{ id: 'publish', function: name }], edges: [] });
  const answer = await api.http.invokeDag(dag, { publish: { x: {} } });
  const problem = expectProblem(answer, 422, 'function-failed');
  expect(problem).toMatchObject({
    node: 'publish',
    function: name,
    error: { name: 'TypeError', message: 'photo has no tags', stack: expect.any(String) },
  });
  const { stack } = problem['error'] as { stack: string };
  const places = stack.split('\n').slice(1);
  expect(places[0]).toMatch(/:3:\d+/u);
  expect(places[1]).toMatch(/:7:\d+/u);
  expect(stack).not.toMatch(/node_modules|packages\/runtime|isolated/u);
});

test('anything can be thrown, and a rejection is a throw', async ({ api, unique }) => {
  const name = unique('odd');
  await api.putFunction(name, `export default async () => { throw 'just text' }`);
  const text = expectProblem(await api.http.invokeFunction(name), 422, 'function-failed');
  expect(JSON.stringify(text['error'])).toContain('just text');
  await api.putFunction(name, 'export default () => Promise.reject(new RangeError("late"))');
  const late = expectProblem(await api.http.invokeFunction(name), 422, 'function-failed');
  expect(late['error']).toMatchObject({ name: 'RangeError', message: 'late' });
  await api.putFunction(name, 'export default () => null.x');
  const typed = expectProblem(await api.http.invokeFunction(name), 422, 'function-failed');
  expect(typed['error']).toMatchObject({ name: 'TypeError' });
});

test('a failed run writes nothing', async ({ api, unique }) => {
  const [name, key] = [unique('halfway'), unique('nothing')];
  await api.putFunction(
    name,
    `export default async (key, cloud) => { await cloud.put(key, 1); throw new Error('after the write') }`,
  );
  expectProblem(await api.http.invokeFunction(name, { key }), 422, 'function-failed');
  expect((await api.http.get(`/api/v1/keys/${key}`)).status).toBe(404);
});

for (const [what, source] of [
  ['an infinite loop', 'export default () => { for (;;) {} }'],
  ['an infinite loop that logs', 'export default () => { for (;;) console.log("x".repeat(1000)) }'],
  ['a promise that never settles', 'export default () => new Promise(() => {})'],
] as const) {
  test(`${what} ends with the time limit`, async ({ api, unique }) => {
    const name = unique('endless');
    await api.putFunction(name, source, { timeoutMs: 300 });
    expectProblem(await api.http.invokeFunction(name), 504, 'timeout');
    await expectHealthy(api, unique);
  });
}

test('the time limit of a call ends it too', async ({ api, unique }) => {
  const name = unique('patient');
  await api.putFunction(name, 'export default (cloud) => cloud.recv({ timeoutMs: 30000 })', {
    timeoutMs: 30_000,
  });
  expectProblem(await api.http.invokeFunction(name, {}, { timeoutMs: 300 }), 504, 'timeout');
});

for (const [what, source] of [
  [
    'objects',
    'export default () => { const all = []; for (;;) all.push({ n: all.length, text: String(all.length) }) }',
  ],
  [
    'buffers',
    'export default () => { const all = []; for (;;) all.push(new Uint8Array(1 << 20).fill(1)) }',
  ],
  [
    'a string',
    'export default () => { let text = "x"; for (;;) text += text + JSON.stringify([text]) }',
  ],
] as const) {
  test(`a memory bomb of ${what} ends at the memory limit, and the cluster continues`, async ({
    api,
    unique,
  }) => {
    const name = unique('bomb');
    await api.putFunction(name, source, { memoryMb: 16, timeoutMs: 20_000 });
    const answer = await api.http.invokeFunction(name);
    // V8 refuses a string beyond its length limit by throwing, before memory runs out.
    expectProblem(
      answer,
      422,
      what === 'a string' ? /memory-limit|function-failed/u : 'memory-limit',
    );
    await expectHealthy(api, unique);
    const { workers } = await api.cluster();
    expect(workers.filter(({ state }) => state === 'running').length).toBeGreaterThan(0);
  });
}

test('an invalid session token is refused', async ({ api, unique }) => {
  const name = unique('id');
  await api.putFunction(name, 'export default (x) => x');
  const answer = await api.http.invokeFunction(name, { x: 1 }, { session: 'not a token' });
  expectProblem(answer, 400, 'invalid-session');
});

test('a result that cannot be sent is refused, not lost', async ({ api, unique }) => {
  const name = unique('circular');
  await api.putFunction(name, 'export default () => { const a = {}; a.self = a; return a }');
  expectProblem(await api.http.invokeFunction(name), 422, 'function-failed');
  await expectHealthy(api, unique);
});

test('a counter that would overflow is refused before it is written', async ({ api, unique }) => {
  const [name, key] = [unique('add'), unique('count')];
  await api.putFunction(
    name,
    `export default async (key, n, cloud) => {
      await cloud.merge(key, cloud.lattice.counter(n))
      await cloud.merge(key, cloud.lattice.counter(n))
      return cloud.get(key)
    }`,
  );
  const refused = await api.http.invokeFunction(name, { key, n: 1e308 });
  expectProblem(refused, 422, 'function-failed');
  const most = Number.MAX_SAFE_INTEGER;
  expect((await api.invokeFunction(name, { key, n: most })).result).toBe(2 * most);
  await expectHealthy(api, unique);
});

test('writes that are too large together are refused immediately', async ({ api, unique }) => {
  const [name, key] = [unique('fill'), unique('large')];
  await api.putFunction(
    name,
    `export default async (key, cloud) => {
      for (let i = 0; i < 6; i += 1) await cloud.put(key + i, 'x'.repeat(12 * 2 ** 20))
    }`,
    { memoryMb: 512, timeoutMs: 20_000 },
  );
  const answer = await api.http.invokeFunction(name, { key });
  expect(expectProblem(answer, 413, 'value-too-large').detail).toContain('64 MB');
  expect((await api.http.get(`/api/v1/keys/${key}0`)).status).toBe(404);
  await expectHealthy(api, unique);
});

test('invalid cursors, encodings, keys and paths are refused', async ({ api }) => {
  for (const cursor of ['_', 'gICA', '!', 'A'.repeat(9_000), btoa('k'.repeat(2_000))]) {
    const page = await api.http.get(`/api/v1/keys?cursor=${encodeURIComponent(cursor)}`);
    expect(expectProblem(page, 400, 'invalid-request')).toMatchObject({
      errors: [{ field: '/cursor' }],
    });
  }
  const body = '{"value": 1}';
  const headers = { ...JSON_TYPE, 'content-encoding': 'gzip' };
  const encoded = await api.http.request('PUT', '/api/v1/keys/encoded', { body, headers });
  expect(expectProblem(encoded, 415, 'unsupported-media-type').detail).toContain('gzip');
  expect((await api.http.get('/api/v1/keys/encoded')).status).toBe(404);
  const long = `/api/v1/keys/${'k'.repeat(5_000)}`;
  for (const method of ['GET', 'PUT', 'DELETE'] as const) {
    const answer = await api.http.send(method, long, method === 'PUT' ? { value: 1 } : undefined);
    expect(expectProblem(answer, 400, 'invalid-request')).toMatchObject({
      errors: [{ field: '/key' }],
    });
  }
  expect(expectProblem(await api.http.get('//etc/passwd'), 404, 'not-found').detail).toContain(
    '/docs',
  );
});
