/**
 * The usage and the traffic of each function, and its lines in the server's log.
 */
import * as sdk from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { ServerProcess } from '../drivers/server-process.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';

const SPIN = `export default (ms = 100) => { for (const end = Date.now() + ms; Date.now() < end; ); }`;
const NAP = `export default () => new Promise((resolve) => setTimeout(resolve, 300))`;

const usageOf = async (api: ApiDriver) => {
  const { functions } = await sdk.unwrap(sdk.getFunctionUsage(api.client));
  return Object.fromEntries(functions.map((row) => [row.name, row]));
};

test('each function is charged its own calls and time, traced or not', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);
  await api.putFunction('spin', SPIN);
  await api.putFunction('nap', NAP);
  await api.putFunction('outer', `export default (cloud) => cloud.invoke('spin', { ms: 200 })`);
  await api.putFunction('hang', NAP.replace('300', '60_000'), { timeoutMs: 400 });
  await api.putFunction('broken', `export default () => { throw new Error('No.') }`);
  await api.putFunction('double', 'export default (x) => 2 * x');
  await api.putDag('retried', {
    nodes: [{ id: 'a', function: 'broken', retry: { maxRetries: 2, delayMs: 1 } }],
    edges: [],
  });
  await api.putDag('list', { nodes: [{ id: 'a', function: 'double', each: 'x' }], edges: [] });
  for (const trace of ['off', undefined] as const) {
    await api.invokeFunction('spin', {}, { trace });
    await api.invokeFunction('nap', {}, { trace });
  }
  await api.invokeFunction('outer');
  await api.http.invokeFunction('hang');
  await api.http.invokeDag('retried');
  await api.invokeDag('list', { a: { x: Array.from({ length: 500 }, (_, item) => item) } });

  await expect
    .poll(() => usageOf(api))
    .toMatchObject({
      spin: { calls: 3, outsideSeconds: 0, storageSeconds: 0 },
      nap: { calls: 2, attempts: 2 },
      outer: { calls: 1, outsideSeconds: 0 },
      hang: { calls: 1 },
      broken: { calls: 1, attempts: 3 },
      double: { calls: 500 },
    });
  // These are the times that the functions take by their own clocks, which no machine can undercut.
  const { spin, nap, outer, hang } = await usageOf(api);
  expect(spin.computingSeconds).toBeGreaterThan(0.39);
  expect(nap.outsideSeconds).toBeGreaterThan(0.55);
  expect(hang.outsideSeconds).toBeGreaterThan(0.2);
  expect(outer.computingSeconds).toBeLessThan(spin.computingSeconds / 2);

  const scrape = async () => (await api.http.get<string>('/metrics')).body;
  await expect.poll(scrape).toContain('stormglass_function_calls_total{function="double"} 500\n');
  const metrics = await scrape();
  expect(metrics).toContain('stormglass_function_attempts_total{function="broken"} 3\n');
  expect(metrics).toContain('stormglass_runs_needing_attention{status="failed"} 2\n');
  expect(metrics).toMatch(/^stormglass_worker_resident_memory_bytes\{worker="w\d+"\} \d{8,}$/mu);
  expect(metrics).toMatch(/^stormglass_worker_cpu_seconds_total [\d.]*[1-9]/mu);
});

test("a function's traffic has its direct runs, and not those of a DAG with its name", async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  await api.putKey('stock', 5);
  await api.putFunction('look', `export default (cloud) => cloud.get('stock')`);
  await api.putDag('look', { nodes: [{ id: 'a', function: 'look' }], edges: [] });
  for (let count = 0; count < 3; count += 1) await api.invokeFunction('look');
  await api.invokeDag('look');
  await api.settled();
  const { body } = await api.http.get('/api/v1/functions/look/traffic');
  expect(body).toMatchObject({
    kind: 'function',
    runs: 3,
    nodes: [{ id: 'look', calls: 3 }],
    keys: [{ key: 'stock' }],
  });
  expect((await sdk.unwrap(sdk.getDagTraffic(api.client, 'look'))).runs).toBe(1);
  expect((await api.http.get('/api/v1/functions/nope/traffic')).status).toBe(404);
});

const SECRET = 'sk-9f8e7d6c5b4a39281706';
const COOKIE = 'ann.1f2e3d4c5b6a79881726';
const CHATTY = `export default (request, cloud) => {
  console.log('with', cloud.secret('KEY'), request.headers.cookie)
  throw new Error('Refused ' + cloud.secret('KEY') + ' of ' + request.headers.cookie)
}`;

for (const [setting, expected] of [
  ['all', ['call failed', 'function log', 'run failed']],
  ['failures', ['call failed', 'run failed']],
] as const) {
  test(`FUNCTION_LOG=${setting} writes masked lines, whatever LOG_LEVEL is`, async () => {
    const env = { FUNCTION_LOG: setting, LOG_LEVEL: 'error' };
    await using server = await ServerProcess.start({ env });
    const api = new ApiDriver(server.url);
    await sdk.unwrap(
      sdk.putSecret(api.client, 'KEY', { value: SECRET, hosts: [], readable: true }),
    );
    await api.putFunction('chatty', CHATTY);
    const http = { method: 'POST', path: '/chat', auth: 'none' } as const;
    const { url } = await sdk.unwrap(
      sdk.putTrigger(api.client, 'chat', { function: 'chatty', http }),
    );
    await fetch(url, { method: 'POST', headers: { cookie: `player=${COOKIE}` } });
    await api.settled();
    const lines = () =>
      server.output
        .split('\n')
        .flatMap((line) => (line.includes('"run":') ? JSON.parse(line) : []))
        .toSorted((a, b) => a.msg.localeCompare(b.msg));
    await expect.poll(() => lines().map(({ msg }) => msg)).toEqual(expected);
    expect(lines().at(-1)).toMatchObject({
      function: 'chatty',
      trigger: 'chat',
      failure: { type: 'function-failed', detail: expect.stringContaining('[secret KEY]') },
    });
    expect(server.output).not.toContain(SECRET);
    expect(server.output).not.toContain(COOKIE);
  });
}
