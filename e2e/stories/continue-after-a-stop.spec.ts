/**
 * A crash and a new customer make a key change hands. The run stops, and the command and its page show why.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { expectAccessible } from '../drivers/accessibility.ts';
import { ApiDriver } from '../drivers/api-driver.ts';
import { startCommand } from '../drivers/command-process.ts';
import { act, headline, part } from '../drivers/run-page-driver.ts';
import { coldTest as test } from '../fixtures/cold-fixture.ts';
import { expect } from '../fixtures/studio-fixture.ts';

const JOB = `export default async (cloud) => {
  const isSlow = await cloud.get('slow');
  for (const customer of await cloud.get('due')) await cloud.invoke('bill', { customer });
  if (isSlow) await cloud.sleep(25_000);
}`;

test('a stopped run shows both requests, and a person can let it continue', async ({
  ownServer,
  page,
}) => {
  const billed: string[] = [];
  await using service = createServer((request, response) => {
    void json(request).then(({ customer }) => {
      billed.push(customer);
      return response.setHeader('connection', 'close').end();
    });
  }).listen(0, '127.0.0.1');
  await once(service, 'listening');
  const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;
  const api = new ApiDriver(ownServer.url);
  const send = (method: string, path: string, body: object, headers = {}) =>
    api.http.send<{ invocation: string }>(method, `/api/v1/${path}`, body, headers);
  await send('PUT', 'outbound-hosts', { hosts: [host] });
  // At the default level the job would lock its keys, and the list could not change under it.
  await send('PUT', 'functions/job', { source: JOB, timeoutMs: 60_000, consistency: 'lww' });
  await api.putFunction(
    'bill',
    `export default async (customer, cloud) => (await fetch('http://${host}/payments', {
      method: 'POST',
      headers: { 'idempotency-key': cloud.invocation.key },
      body: JSON.stringify({ customer, cents: 1200 }),
    })).ok`,
  );
  await api.putKey('due', ['ben']);
  await api.putKey('slow', true);
  const { invocation } = (
    await send('POST', 'functions/job/invocations', {}, { prefer: 'respond-async' })
  ).body;
  await expect.poll(() => billed).toEqual(['ben']);
  await api.putKey('due', ['ann', 'ben']);
  await api.putKey('slow', false);
  await ownServer.killEverything();
  await ownServer.start();
  const { body: ended } = await api.http.get(`/api/v1/invocations/${invocation}?wait=30000`);
  expect(ended.error.type).toBe('retry-does-not-fit');

  const retried = await startCommand(['retry', invocation], { STORMGLASS_URL: ownServer.url })
    .ended;
  expect([retried.code, billed]).toEqual([1, ['ben']]);
  expect(retried.stderr).toMatch(/Sent before.*Not sent this time[^]*Body.*"ben".*"ann"/u);

  await page.goto(`${ownServer.url}/f/job/r/${/Its retry (\S+)/u.exec(retried.stdout)![1]}`);
  await expect(headline(page)).toContainText('stopped');
  await expect(part(page, 'The request that does not fit').locator('mark')).toHaveText([
    'ben',
    'ann',
  ]);
  await expectAccessible(page, 'a stopped run');
  await act(page, 'Retry, and send it anyway…');
  await page.getByRole('button', { name: 'Retry and send' }).click();
  await expect.poll(() => billed).toEqual(['ben', 'ann', 'ben']);

  const shown = async (...args: string[]) =>
    (await startCommand(['runs', ...args], { STORMGLASS_URL: ownServer.url }).ended).stdout;
  const sent = JSON.parse(await shown(invocation, '--json')).family.at(-1).invocation;
  await expect.poll(() => shown(sent)).toMatch(/^concern +repeated-request: /mu);
});
