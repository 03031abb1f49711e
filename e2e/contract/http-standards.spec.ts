/**
 * HTTP behaviour that client libraries, code generators and Prometheus rely on.
 */
import { once } from 'node:events';
import { request } from 'node:http';
import { problemTypes } from '@stormglass/contract';
import { ApiDriver } from '../api-driver.ts';
import { keyPath } from '../raw-http.ts';
import { expect, test } from '../contract-fixture.ts';

test('a request with an unsupported Upgrade is served normally', async ({ api, unique }) => {
  for (const upgrade of ['h2c', 'TLS/1.2']) {
    const key = unique('upgrade');
    const headers = {
      connection: 'Upgrade, HTTP2-Settings',
      upgrade,
      'content-type': 'application/json',
    };
    const [answer] = await once(
      request(api.url + keyPath(key), { method: 'PUT', headers }).end('{"value":1}'),
      'response',
    );
    expect(answer.resume().statusCode).toBe(200);
    expect((await api.key(key)).value).toBe(1);
  }
});

test('MessagePack has long integers as integers, and text only as UTF-8', async ({
  api,
  unique,
}) => {
  const key = unique('packed');
  const headers = { accept: 'application/msgpack', 'content-type': 'application/msgpack' };
  await api.putKey(key, [2 ** 32, -(2 ** 31) - 1]);
  const packed = await (await fetch(api.url + keyPath(key), { headers })).arrayBuffer();
  expect(Buffer.from(packed).toString('hex')).toContain('92d30000000100000000d3ffffffff7fffffff');
  for (const value of ['a2fffe', '81a1ff01', `d940${'61'.repeat(63)}c3`, 'a3eda080']) {
    const body = new Uint8Array(Buffer.from(`81a576616c7565${value}`, 'hex'));
    expect((await api.http.request('PUT', keyPath(key), { headers, body })).body.detail).toContain(
      'not UTF-8',
    );
  }
});

test('Prefer and Accept are parsed, not searched', async ({ api, unique }) => {
  const name = unique('preferred');
  await api.putFunction(name, 'export default () => 1');
  const call = (headers: Record<string, string>) =>
    api.http.send('POST', `/api/v1/functions/${name}/invocations`, {}, headers);
  const statuses = {
    'Respond-Async': 202,
    'wait=5, respond-async; a=b': 202,
    'x="no, respond-async, no"': 200,
    'not-respond-async': 200,
    'x; respond-async': 200,
  };
  for (const [prefer, status] of Object.entries(statuses))
    expect((await call({ prefer })).status, prefer).toBe(status);
  const types = {
    'application/msgpack;q=0': 'json',
    'application/msgpack; q=0.5, */*': 'json',
    'text/x;a="application/msgpack"': 'json',
    'application/json;q=0.2, Application/MsgPack;Q=0.3, */*': 'msgpack',
  };
  for (const [accept, type] of Object.entries(types)) {
    const { headers } = await call({ accept });
    expect(headers.get('content-type'), accept).toContain(type);
    expect(headers.get('vary')).toContain('Accept');
  }
});

test('a problem leads to a page, and every type has one', async ({ api }) => {
  expect((await api.http.get(keyPath('never written'))).body['help']).toBe(
    '/docs/errors/key-not-found',
  );
  for (const type of Object.keys(problemTypes)) {
    expect((await api.http.get<string>(`/docs/errors/${type}`)).body).toMatch(
      new RegExp(`<h1>${type}</h1>.*What to do`, 'su'),
    );
  }
  expect((await api.http.get('/docs/errors/none')).status).toBe(404);
  expect((await api.http.get('/openapi.json')).body).toMatchObject({
    paths: { '/api/v1/keys/{key}': { put: { requestBody: { required: true } } } },
    components: { securitySchemes: { token: { scheme: 'bearer' } } },
  });
});

test('metrics count from the start, by function, and say 0 where there is nothing', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  await api.putFunction('fine', 'export default () => 1');
  await api.putFunction('broken', 'export default (x) => x.y.z');
  await api.putDag('both', {
    nodes: [
      { id: 'a', function: 'fine' },
      { id: 'b', function: 'broken' },
    ],
    edges: [{ from: 'a', to: 'b', parameter: 'x' }],
  });
  await api.invokeFunction('fine', {}, { trace: 'off' });
  await api.http.invokeDag('both');
  const scrape = async () => (await api.http.get<string>('/metrics')).body.split('\n');
  const lines = await scrape();
  expect(lines).toEqual(
    expect.arrayContaining([
      'stormglass_invocation_duration_seconds_bucket{le="+Inf"} 2',
      'stormglass_invocations_total{status="cancelled"} 0',
      'stormglass_function_invocations_total{function="fine",status="failed"} 0',
      'stormglass_function_invocations_total{function="broken",status="failed"} 1',
      'stormglass_dag_invocations_total{dag="both",status="failed"} 1',
      'stormglass_invocations_queued 0',
      'stormglass_storage_keys{node="s1"} 0',
    ]),
  );
  const valueOf = (name: string) =>
    Number(lines.find((line) => line.startsWith(`${name} `))?.split(' ')[1]);
  expect(valueOf('process_cpu_seconds_total')).toBeGreaterThan(0.1);
  if (process.platform === 'linux') {
    const anonymousBytes = valueOf('process_resident_memory_anon_bytes');
    expect(anonymousBytes).toBeGreaterThan(10e6);
    expect(anonymousBytes).toBeLessThan(valueOf('process_resident_memory_bytes'));
  }
  for (const { id } of (await api.cluster()).workers)
    await api.http.send('DELETE', `/api/v1/cluster/workers/${id}`);
  await expect.poll(scrape).toContain('stormglass_workers{state="running"} 0');
});
