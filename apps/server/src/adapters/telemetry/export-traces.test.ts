import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test, vi } from 'vitest';
import { readTelemetrySettings } from '../../config/telemetry-settings.ts';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, endpointsOf } from '../../testkit/test-endpoints.ts';

const TRACE = '4bf92f3577b34da6a3ce929d0e0e4736';
const PARENT = '00f067aa0ba902b7';

const attributesOf = ({ attributes }) =>
  Object.fromEntries(attributes.map(({ key, value }) => [key, Object.values(value)[0]]));

/** The spans that a collector has once the server has closed. */
async function spansAfter(work, variables = {}) {
  const collector = await startMockService((_, response) => void response.end('{}'));
  const telemetry = readTelemetrySettings({
    OTEL_EXPORTER_OTLP_ENDPOINT: `${collector.url}/`,
    OTEL_EXPORTER_OTLP_PROTOCOL: 'http/json',
    ...variables,
  });
  {
    await using server = await makeTestApp({ telemetry });
    await server.registerComposition();
    await work(server.send);
  }
  for (const { url } of collector.received) expect(url).toBe('/v1/traces');
  return collector.received.flatMap(({ body }, batch) =>
    JSON.parse(body).resourceSpans.flatMap(({ resource, scopeSpans }) =>
      scopeSpans.flatMap(({ spans }) => spans.map((span) => ({ ...span, resource, batch }))),
    ),
  );
}

const runComposition = (send, headers = {}) =>
  send('POST', '/api/v1/dags/composition/invocations', { arguments: { inc: { x: 2 } } }, headers);

test('a run continues its caller’s trace, with a span for each node and events for its keys', async () => {
  const beforeNs = BigInt(Date.now() - 1_000) * 1_000_000n;
  const spans = await spansAfter(async (send) => {
    await send('PUT', '/api/v1/keys/price', { value: 12.345_678 });
    await send(
      'POST',
      '/api/v1/dags/composition/invocations',
      { references: { inc: { x: 'price' } }, store: 'total' },
      { traceparent: `00-${TRACE}-${PARENT}-01` },
    );
  });
  const { 'run composition': run, inc, sq } = Object.fromEntries(spans.map((s) => [s.name, s]));
  expect(spans.map(({ traceId }) => traceId)).toEqual([TRACE, TRACE, TRACE]);
  expect([run, inc, sq].map((span) => span.parentSpanId)).toEqual([PARENT, run.spanId, run.spanId]);
  const times = [run, inc, sq].map((span) => BigInt(span.startTimeUnixNano));
  const inOrder = [beforeNs, ...times, BigInt(run.endTimeUnixNano)];
  expect(inOrder).toEqual(inOrder.toSorted((a, b) => Number(a - b)));
  const events = spans.flatMap((span) =>
    (span.events ?? []).map((event) => `${event.name} ${attributesOf(event)['stormglass.key']}`),
  );
  expect(events).toEqual(expect.arrayContaining(['read price', 'commit total']));
  expect(JSON.stringify(spans)).not.toContain('.345678');
});

test('a retry has a span beside the failed call, and a nested call one below its node', async () => {
  const spans = await spansAfter(async (send) => {
    const source =
      'export default (x, cloud) => { if (!cloud.invocation.retry) throw new Error() }';
    await send('PUT', '/api/v1/functions/flaky', { source });
    const retry = { maxRetries: 1, delayMs: 0 };
    const nodes = [{ id: 'a', function: 'flaky', each: 'x', retry }];
    await send('PUT', '/api/v1/dags/list', { nodes });
    await send('POST', '/api/v1/dags/list/invocations', { arguments: { a: { x: [1] } } });
  });
  const nameOf = (id) => spans.find(({ spanId }) => spanId === id)?.name;
  expect(
    spans.map((span) => [
      span.name,
      nameOf(span.parentSpanId),
      attributesOf(span)['stormglass.retry'],
    ]),
  ).toEqual([
    ['a[0]', 'a', undefined],
    ['a[0]', 'a', 1],
    ['a', 'run list', undefined],
    ['run list', undefined, undefined],
  ]);
});

test('an accepted run keeps its traceparent, and a failure marks node and run', async () => {
  const spans = await spansAfter(async (send) => {
    const source = 'export default (x) => { throw new RangeError("too large") }';
    await send('PUT', '/api/v1/functions/square', { source });
    const headers = { traceparent: `00-${TRACE}-${PARENT}-01`, prefer: 'respond-async' };
    const accepted = await runComposition(send, headers);
    await send('GET', `${accepted.headers.location}?wait=10`);
  });
  expect(spans.map(({ name, traceId, status }) => [name, traceId, status.code])).toEqual([
    ['inc', TRACE, undefined],
    ['sq', TRACE, 2],
    ['run composition', TRACE, 2],
  ]);
  expect(attributesOf(spans[1].events[0])).toMatchObject({ 'exception.message': 'too large' });
});

test('the sampler and the caller decide which runs are exported; a bad header is ignored', async () => {
  const spans = await spansAfter(
    async (send) => {
      await runComposition(send);
      expect((await runComposition(send, { traceparent: 'nonsense' })).statusCode).toBe(200);
      await runComposition(send, { traceparent: `00-${'1'.repeat(32)}-${PARENT}-00` });
      await runComposition(send, { traceparent: `00-${TRACE}-${PARENT}-01` });
    },
    { OTEL_TRACES_SAMPLER: 'parentbased_traceidratio', OTEL_TRACES_SAMPLER_ARG: '0' },
  );
  expect(spans.map(({ traceId }) => traceId)).toEqual([TRACE, TRACE, TRACE]);
});

test('an endpoint’s span has the request’s facts, and a fetch continues its trace', async () => {
  const service = await startMockService();
  const spans = await spansAfter(async (send) => {
    await send('PUT', '/api/v1/outbound-hosts', { hosts: [service.host] });
    const source = `async () => (await fetch('${service.url}')).status`;
    const base = await endpointsOf(send).serve('f', source, { path: '/orders/{id}' });
    for (const headers of [{}, { traceparent: `00-${TRACE}-${PARENT}-01` }])
      await call(`${base}/orders/7`, { method: 'POST', headers });
  });
  const runs = spans.filter(({ name }) => name === 'run f');
  expect(runs.map(({ traceId }) => traceId)).toContain(TRACE);
  expect(service.received.map(({ headers }) => String(headers.traceparent)).toSorted()).toEqual(
    runs.map(({ traceId, spanId }) => `00-${traceId}-${spanId}-01`).toSorted(),
  );
  expect(attributesOf(runs[0])).toMatchObject({
    'faas.trigger': 'http',
    'http.request.method': 'POST',
    'http.route': '/orders/{id}',
    'http.response.status_code': 200,
  });
  expect(attributesOf(runs[0].resource)).toMatchObject({
    'service.version': expect.stringMatching(/^\d+\.\d+/u),
    'service.instance.id': expect.stringContaining(String(process.pid)),
  });
});

test('a schedule’s span serves no request, and batches have the size that is asked for', async () => {
  const INTERNAL = 1;
  const spans = await spansAfter(
    async (send) => {
      const source = `export default (cloud) => cloud.put('ran', true)`;
      await send('PUT', '/api/v1/functions/f', { source });
      const schedule = { at: new Date(Date.now() + 50).toISOString() };
      await send('PUT', '/api/v1/triggers/t', { function: 'f', schedule });
      const hasEnded = async () =>
        (await send('GET', '/api/v1/invocations')).body.includes('"succeeded"');
      await vi.waitUntil(hasEnded);
    },
    { OTEL_BSP_MAX_EXPORT_BATCH_SIZE: '1' },
  );
  const run = spans.find(({ name }) => name === 'run f');
  expect([run.kind, attributesOf(run)['faas.trigger']]).toEqual([INTERNAL, 'timer']);
  expect(spans.map(({ batch }) => batch)).toEqual([0, 1]);
});
