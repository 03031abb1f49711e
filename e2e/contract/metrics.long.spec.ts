/**
 * The metrics of a new server, as Prometheus reads them.
 */
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';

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
