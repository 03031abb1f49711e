/**
 * Story: blocks meet real services. A pasted command gets a field deep in a list, and stored blocks
 * with ports are edited as functions.
 */
import { readFileSync } from 'node:fs';
import { getDag, putOutboundHosts, putTrigger, unwrap } from '@stormglass/client';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expectAccessible } from '../drivers/accessibility.ts';
import { BlockDriver } from '../drivers/block-driver.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

const RECORDED = new URL(
  '../../apps/studio/src/author/library/testkit/recorded-blocks.json',
  import.meta.url,
);
const recorded = JSON.parse(readFileSync(RECORDED, 'utf8')) as { code: string; lines: string[] }[];
const recordedSource = (code: string): string =>
  recorded.find((one) => one.code === code)?.lines.join('\n') ?? '';

const LONG_ID = '7615917337495251231';
const HTTP = { method: 'POST', path: '/orders', auth: 'none' } as const;

async function startService() {
  const ledger: { url: string | undefined; headers: IncomingHttpHeaders; body: string }[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      ledger.push({ url: request.url, headers: request.headers, body });
      response.setHeader('content-type', 'application/json');
      return response.end(`{"id": ${LONG_ID}, "statusCode": 404}`);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { host, ledger, [Symbol.dispose]: () => server.close().closeAllConnections() };
}

const post = (url: string, body: object) =>
  fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });

test('a pasted command keeps its data, and loses its token and its fixed key', async ({
  api,
  page,
  studio,
}) => {
  using service = await startService();
  await unwrap(putOutboundHosts(api.client, [service.host]));
  await api.putFunction('ask', `export default () => ({ text: 'It is "late"' })`);
  await api.putDag('chat', { nodes: [{ id: 'ask', function: 'ask' }] });
  const block = new BlockDriver(page);
  await studio.openDag('chat');
  await studio.run();
  await studio.selectNode('ask');
  const token = 'q7Zk2LmP9xWv4RtY8nBc1HdF';
  const body = '{"project": {"key": "SHOP"}, "messages": [{"role": "user", "content": "Hello"}]}';
  const command = `curl ${service.host}/chat/${token} -H 'PayPal-Request-Id: 123e4567' -H 'X-Api-Key: demo' --max-time 2 --retry 3 --json '${body}'`;
  await block.paste(command);

  await expect(block.panel.getByTestId('token-offer')).toContainText('The URL’s path seems to');
  await expect(block.panel.getByTestId('secret-offer')).toContainText('X-Api-Key');
  await expect(page.getByRole('region', { name: 'What differs from your command' })).toContainText(
    '--retry is left out',
  );
  const stored = () => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  expect(await stored()).not.toContain(token);
  await block.slot('Body, messages, 1, content').getByRole('textbox').fill('Sum up: ');
  await block.field('text').click();
  await expect(block.preview).toContainText(String.raw`"Sum up: It is \"late\""`);
  await expectLegible(page, 'the form of a pasted request');
  await expectAccessible(page, 'the form of a pasted request');
  await block.panel.getByTestId('token-offer').getByRole('button', { name: /^Keep/u }).click();
  await expect(block.preview).toContainText('/chat/API_TOKEN');
  await studio.expectNodes('ask', 'post-chat');
  expect(await stored()).not.toContain(token);
  await studio.pressPublish();
  await studio.confirmPublish();
  await studio.expectSaved();

  const { url = '' } = await unwrap(putTrigger(api.client, 'hook', { dag: 'chat', http: HTTP }));
  for (const response of [await post(url, {}), await post(url, {})])
    expect([response.status, await response.json()]).toEqual([
      200,
      { id: LONG_ID, statusCode: 404 },
    ]);
  const sent = {
    project: { key: 'SHOP' },
    messages: [{ role: 'user', content: 'Sum up: It is "late"' }],
  };
  const request = { url: `/chat/${token}`, body: JSON.stringify(sent) };
  expect(service.ledger).toMatchObject([request, request]);
  expect(new Set(service.ledger.map(({ headers }) => headers['paypal-request-id'])).size).toBe(2);
  const saved = await unwrap(getDag(api.client, 'chat'));
  expect(saved).toMatchObject({ respondWith: [], nodes: [{}, { timeoutMs: 2_000 }] });
  expect(JSON.stringify(saved)).not.toContain(token);
});

test('stored blocks with ports open as functions, whose ports can be edited', async ({
  api,
  page,
  studio,
}) => {
  using service = await startService();
  await unwrap(putOutboundHosts(api.client, [service.host]));
  await api.putFunction('httpRequest', recordedSource('request'));
  await api.putFunction('putKeyByFields', recordedSource('put-by-fields'));
  const field = (...path: string[]) => ({ port: 'fields', path });
  const filled = { $template: true };
  const templates = { key: { text: ['order:', field('id')] }, value: { text: [field()] } };
  await api.putDag('orders', {
    nodes: [
      {
        id: 'post-order',
        function: 'httpRequest',
        arguments: { method: 'POST', url: `http://${service.host}/order` },
      },
      {
        id: 'put-order',
        function: 'putKeyByFields',
        arguments: { key: filled, value: filled, templates },
      },
    ],
    edges: [{ from: 'post-order', to: 'put-order', parameter: 'fields' }],
    layout: { 'post-order': { x: 0, y: 0 }, 'put-order': { x: 400, y: 0 } },
  });
  const { url = '' } = await unwrap(putTrigger(api.client, 'hook', { dag: 'orders', http: HTTP }));

  await studio.openDag('orders');
  await studio.expectSaved();
  await studio.selectNode('put-order');
  await expect(page.getByLabel('Port templates')).toContainText('order:');
  await expectAccessible(page, 'the ports of a stored block');
  await studio.selectNode('post-order');
  await new BlockDriver(page).type('Port url', 's');
  await studio.save();
  await post(url, {});
  expect(service.ledger).toMatchObject([{ url: '/orders' }]);
});
