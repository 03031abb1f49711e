/**
 * A single server that is asked to stop, judged by the ledger of a service that its functions call.
 */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';

test('at SIGTERM a single server finishes its work and takes none, until a Ctrl-C', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  const ledger: string[] = [];
  const held: ServerResponse[] = [];
  const service = createServer(({ url = '' }, response) => {
    ledger.push(url);
    held.push(response);
  });
  using cleanUp = new DisposableStack();
  cleanUp.defer(() => service.close().closeAllConnections());
  await once(service.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;
  const put = async (path: string, body: object) =>
    (await api.http.send<{ readonly url: string }>('PUT', `/api/v1/${path}`, body)).body;
  await put('outbound-hosts', { hosts: [host] });
  const post = `await (await fetch('http://${host}/' + ref, { method: 'POST' })).text()`;
  await put('functions/ship', {
    source: `export default async (ref) => ${post}`,
    limits: [{ concurrent: 1 }],
    timeoutMs: 120_000,
  });
  await put('functions/tell', {
    source: `export default async function* (ref) { yield 'begun'; yield ${post} }`,
    timeoutMs: 120_000,
  });
  const http = { method: 'GET', path: '/tell', auth: 'none', stream: true };
  const { url } = await put('triggers/tell', { function: 'tell', http });
  const beginStop = async () => {
    ownServer.signal('SIGTERM');
    await expect.poll(async () => (await fetch(`${ownServer.url}/readyz`)).status).toBe(503);
  };

  const first = await api.startFunction('ship', { ref: 'first' });
  const second = await api.startFunction('ship', { ref: 'second' });
  const stream = await fetch(`${url}?ref=stream`);
  const live = new WebSocket(`${ownServer.url.replace('http', 'ws')}/api/v1/events`);
  await once(live, 'open');
  const liveClosed = once(live, 'close');
  await expect.poll(() => ledger.toSorted()).toEqual(['/first', '/stream']);
  await beginStop();
  ownServer.signal('SIGTERM');
  await liveClosed;
  const refused = [
    await fetch(`${url}?ref=late`),
    await fetch(`${ownServer.url}/api/v1/functions/ship/invocations`, { method: 'POST' }),
  ];
  expect(refused.map(({ status }) => status)).toEqual([503, 503]);
  for (const response of held.splice(0)) response.end('done');
  expect(await stream.text()).toContain('done');
  await expect.poll(() => ownServer.exitCode).toBe(0);
  expect(ledger).toHaveLength(2);

  await test.step('the next start takes up only the run that had not begun', async () => {
    await ownServer.start();
    expect(await api.awaitInvocation(first)).toMatchObject({ result: 'done', attempts: 1 });
    await expect.poll(() => ledger.slice(2)).toEqual(['/second']);
  });

  await test.step('Ctrl-C does not wait for the service', async () => {
    await beginStop();
    await ownServer.stop('SIGINT');
    expect(ownServer.exitCode).toBe(0);
    await ownServer.start();
    await expect.poll(() => held.length).toBe(2);
    held[1]?.end('done');
    expect(await api.awaitInvocation(second)).toMatchObject({ result: 'done' });
  });
});
