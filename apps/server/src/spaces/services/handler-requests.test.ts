// An onFailure handler that refunds a payment, but lacks the port `requests`: what its author is told.
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { endpointsOf } from '../../testkit/test-endpoints.ts';

const postTo = (url: string): string =>
  `await fetch('${url}', { method: 'POST', headers: { 'Idempotency-Key': cloud.invocation.key } })`;

async function startShop() {
  const app = await makeTestApp();
  const service = await startMockService((_request, response) => void response.end());
  const { put } = endpointsOf(app.send);
  await put('/outbound-hosts', { hosts: [service.host] });
  const sources = {
    pay: `async (cloud) => { ${postTo(service.url)}; throw new Error('Sold out.') }`,
    refund: `async (cloud) => { ${postTo(service.url)} }`,
  };
  for (const [name, source] of Object.entries(sources))
    await put(`/functions/${name}`, { source: `export default ${source}` });
  const send = async (method: 'GET' | 'PUT' | 'POST', path: string, body?: object, headers = {}) =>
    (await app.send(method, `/api/v1/${path}`, body, headers)).json();
  const saveOrder = (node: string, onFailure?: object) =>
    send('PUT', 'dags/order', { nodes: [{ id: 'first', function: node }], edges: [], onFailure });
  return { app, send, saveOrder };
}

test.each([
  ['a call', {}, false],
  ['an accepted run', { prefer: 'respond-async' }, false],
  ['a failed run that is cancelled', {}, true],
])('the entry of %s names the port, and not --harmless', async (_kind, headers, isCancelled) => {
  const { app, send, saveOrder } = await startShop();
  await using _ = app;
  await saveOrder('pay', isCancelled ? undefined : { function: 'refund' });
  await send('POST', 'dags/order/invocations', {}, headers);
  await app.settled();
  if (isCancelled) {
    await saveOrder('pay', { function: 'refund' });
    await send('POST', 'invocations/cancel', { dag: 'order', status: 'failed' });
    await app.settled();
  }
  const [{ invocation }] = (await send('GET', 'invocations?dag=order')).invocations;
  const run = JSON.stringify(await send('GET', `invocations/${invocation}`));
  expect(run).toContain('give it the port');
  expect(run).not.toContain('--harmless');
});
