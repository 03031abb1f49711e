/**
 * A server is killed while a model and a bank answer, and a later call pays and fails. Only that payment
 * reaches *To do*.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expectAccessible } from '../drivers/accessibility.ts';
import { ApiDriver } from '../drivers/api-driver.ts';
import { startCommand } from '../drivers/command-process.ts';
import { coldTest as test } from '../fixtures/cold-fixture.ts';
import { expect } from '../fixtures/studio-fixture.ts';

/** It acts once for each key, and never answers the very first request. */
async function startService() {
  const keys: unknown[] = [];
  const server = createServer(({ headers }, response) => {
    if (keys.push(headers['idempotency-key']) > 1) response.setHeader('connection', 'close').end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const post = (key?: string) =>
    `fetch('http://${host}/', { method: 'POST', headers: ${key ? `{ 'idempotency-key': ${key} }` : '{}'} })`;
  return { keys, host, post, [Symbol.dispose]: () => server.close().closeAllConnections() };
}

test('only a request that no committed call has accounted for needs attention', async ({
  ownServer,
  page,
}) => {
  using model = await startService();
  using bank = await startService();
  using mail = await startService();
  const api = new ApiDriver(ownServer.url);
  const send = (method: string, path: string, body?: object, headers = {}) =>
    api.http.send<{ invocation: string; status: string; needsPerson?: { host: string }[] }>(
      method,
      `/api/v1/${path}`,
      body,
      headers,
    );
  const command = (...words: string[]) =>
    startCommand(words, { STORMGLASS_URL: ownServer.url }).ended;
  await command('host', 'add', bank.host, mail.host);
  await command('host', 'add', model.host, '--harmless');
  await api.putFunction(
    'settle',
    `export default async (ticket) => void (await Promise.all([${model.post()}, ${bank.post('ticket')}, ${mail.post('ticket')}]))`,
    { timeoutMs: 60_000 },
  );
  await api.putFunction(
    'refund',
    `export default async () => { await ${bank.post("'refund-7'")}; await ${mail.post("'mail-7'")}; throw new Error('Late.') }`,
  );
  await api.putFunction('release', 'export default () => null');
  const wait = (id: string) => ({ id, wait: { timeoutMs: 1e8 } });
  await send('PUT', 'dags/ticket', {
    nodes: [
      ...['settle', 'refund', 'release'].map((id) => ({ id, function: id })),
      wait('reply'),
      wait('close'),
    ],
    edges: [
      { from: 'settle', to: 'reply' },
      { from: 'reply', to: 'refund' },
      { from: 'refund', to: 'release', when: 'error' },
      { from: 'release', to: 'close' },
    ],
  });
  const input = { arguments: { settle: { ticket: 'ticket-7' } } };
  const { invocation } = (
    await send('POST', 'dags/ticket/invocations', input, { prefer: 'respond-async' })
  ).body;
  const find = async () => (await send('GET', `invocations/${invocation}`)).body;
  const counts = () => [model, bank, mail].map(({ keys }) => keys.length);
  await expect.poll(counts).toEqual([1, 1, 1]);
  await ownServer.killEverything();
  await ownServer.start();
  await expect.poll(find).toMatchObject({ status: 'suspended' });
  expect([counts(), (await find()).needsPerson]).toEqual([[2, 2, 2], undefined]);

  await send('POST', `invocations/${invocation}/resume`, { node: 'reply', value: 1 });
  await expect.poll(find).toMatchObject({
    status: 'suspended',
    needsPerson: [{ host: bank.host }, { host: mail.host }],
  });
  await ownServer.killEverything();
  await ownServer.start();
  expect((await command('runs', invocation)).stdout).toMatch(/"refund-7"[^]*"mail-7"/u);

  await page.goto(`${ownServer.url}/runs?view=to-do`);
  const groupOf = (host: string) => page.getByRole('region', { name: host });
  await expect(groupOf(bank.host)).toContainText('"refund-7"');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('1 run needs a look.');
  await expectAccessible(page, 'To do');
  await groupOf(mail.host).getByRole('button', { name: 'Dismiss', exact: true }).click();
  await expect(groupOf(mail.host)).toContainText('Dismissed');
  expect((await find()).needsPerson?.map((one) => 'dismissed' in one)).toEqual([false, true]);
  await groupOf(bank.host).getByRole('link', { name: 'Look at it' }).click();
  await expect(page.getByTestId('needs-person')).toHaveCount(2);

  await page.goto(`${ownServer.url}/settings`);
  const flagOf = (host: string) => page.getByRole('checkbox', { name: `Harmless: ${host}` });
  await expect(flagOf(model.host)).toBeChecked();
  await flagOf(mail.host).click();
  await expect(flagOf(mail.host)).toBeChecked();
  await expectAccessible(page, 'the settings');
  expect((await command('host', 'list')).stdout.match(/harmless/gu)).toHaveLength(2);
});
