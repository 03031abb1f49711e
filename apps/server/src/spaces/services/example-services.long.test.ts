/**
 * The services in the repository's folder of examples, deployed by the command and called over their port.
 */
import { execFile } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, onTestFinished, test } from 'vitest';
import { builderLoaderOf } from '../../adapters/functions/load-builder.ts';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, postJson } from '../../testkit/test-endpoints.ts';
import { startTestRegistry } from '../../testkit/test-registry.ts';

const COMMAND = join(import.meta.dirname, '../../../../../tools/launch/package/stormglass.mjs');
const EXAMPLES = join(import.meta.dirname, '../../../../../examples');
const PROGRAMS = join(import.meta.dirname, '../../../../cli/kit-tests/programs.test.mjs');

/** Resolves to the address of the endpoints. */
async function deploy(url: string, folder: string): Promise<string> {
  const args = [COMMAND, 'deploy', folder, '--url', url];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  return /http:\/\/[^/]+/u.exec(stdout)![0];
}

test("the manual's service signs its users in and out, and keeps them apart", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'end-users-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const page = readFileSync(join(EXAMPLES, '..', 'docs/guides/end-users.md'), 'utf8');
  for (const [, path = '', text = ''] of page.matchAll(/^`(\S+)`:\n\n```\w+\n([^]*?)^```/gmu)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  await using server = await makeTestApp();
  const home = await deploy(await server.listen(), folder);
  const account = async (
    action: string,
    email: string,
    password = 'correct-horse',
    cookie = '',
  ) => {
    const body = new URLSearchParams({ email, password });
    const { status, headers } = await call(`${home}/account/${action}`, {
      method: 'POST',
      body,
      headers: { cookie },
    });
    return { status, cookie: String(headers['set-cookie']).split(';')[0] ?? '' };
  };
  const note = (cookie: string, body?: string) =>
    call(`${home}/note`, { method: body === undefined ? 'GET' : 'PUT', body, headers: { cookie } });
  const [ann, bob] = [
    await account('sign-up', 'ann@example.org'),
    await account('sign-up', 'bob@example.org'),
  ];
  await note(ann.cookie, 'Buy tea');
  expect(await account('sign-up', 'Ann@example.org')).toMatchObject({ status: 409 });
  expect(await note(bob.cookie)).toMatchObject({ status: 200, text: '' });
  await account('sign-out', '', '', ann.cookie);
  for (const cookie of [ann.cookie, '']) expect(await note(cookie)).toMatchObject({ status: 401 });
  expect(await note((await account('sign-in', 'ann@example.org')).cookie)).toMatchObject({
    text: 'Buy tea',
  });
  const statuses: number[] = [];
  while (statuses.length < 6)
    statuses.push((await account('sign-in', 'bob@example.org', 'wrong-horse')).status);
  expect(statuses).toEqual([401, 401, 401, 401, 401, 429]);
  expect((await server.send('GET', '/api/v1/invocations')).body).not.toContain('-horse');
});

test('the URL shortener escapes, counts every click, and forgets an expired link', async () => {
  await using server = await makeTestApp();
  const home = await deploy(await server.listen(), join(EXAMPLES, 'url-shortener'));
  const browser = { accept: 'text/html' };
  const submit = (url: string) =>
    call(`${home}/links`, { method: 'POST', headers: browser, body: new URLSearchParams({ url }) });

  const refused = await submit('javascript:"><script>');
  expect([refused.status, refused.text.includes('<script>')]).toEqual([400, false]);
  const { status, headers } = await submit("https://example.org/?a=1&b='");
  const stats = headers['location']!;
  expect(status).toBe(303);
  const clicks = await Promise.all(
    Array.from({ length: 20 }, () => call(stats.replace('/links', ''))),
  );
  for (const click of clicks)
    expect(click).toMatchObject({
      status: 302,
      headers: { location: 'https://example.org/?a=1&b=%27' },
    });
  await server.settled();
  expect((await call(stats)).json).toMatchObject({ clicks: 20 });
  expect((await call(home, { headers: browser })).text).toMatch(/20 clicks<.*a=1&#38;b/su);

  const made = await call(
    `${home}/links`,
    postJson({ url: 'https://example.org', expiresIn: 0.001 }),
  );
  const { code, shortUrl } = made.json as { code: string; shortUrl: string };
  await expect.poll(async () => (await call(shortUrl)).status).toBe(404);
  await server.send('PUT', `/api/v1/keys/clicks/${code}`, { value: 1 });
  await server.send('POST', '/api/v1/functions/sweep/invocations', {});
  expect((await server.send('GET', '/api/v1/keys?prefix=clicks/')).json().keys).toMatchObject([
    { preview: '20' },
  ]);
});

test(
  'the signed webhook ships a valid order once, with the token',
  { timeout: 120_000 },
  async () => {
    const registry = await startTestRegistry();
    const { scratch } = registry;
    registry.publishFolder(dirname(fileURLToPath(import.meta.resolve('zod/package.json'))));
    const statuses = [503, 201];
    const warehouse = await startMockService(
      (_request, response) => void response.writeHead(statuses.shift() ?? 500).end('{"id": "s-1"}'),
    );
    const [folder, settings] = [join(scratch, 'webhook'), join(scratch, 'webhook/stormglass.json')];
    cpSync(join(EXAMPLES, 'signed-webhook'), folder, { recursive: true });
    writeFileSync(
      settings,
      readFileSync(settings, 'utf8').replace('https://warehouse.example', warehouse.url),
    );
    await using server = await makeTestApp({
      loadBuilder: builderLoaderOf({ folder: join(scratch, 'packages'), isOffline: false }),
    });
    const hosts = [warehouse.host];
    await server.send('PUT', '/api/v1/outbound-hosts', { hosts });
    await server.send('PUT', '/api/v1/secrets/WAREHOUSE_TOKEN', { value: 'the-token', hosts });
    await server.send('PUT', '/api/v1/secrets/WEBHOOK_KEY', { value: 'the-key', hosts: [] });
    const home = await deploy(await server.listen(), folder);
    const report = (body: object, key = 'the-key') => {
      const text = JSON.stringify(body, undefined, 1);
      const signature = `sha256=${createHmac('sha256', key).update(text).digest('hex')}`;
      return call(`${home}/webhooks/order-paid`, postJson(text, { 'x-signature': signature }));
    };

    const order = { id: 'o-1', email: 'ada@example.org', items: [{ sku: 'tée', quantity: 2 }] };
    const shipped = { status: 200, json: { order: 'o-1', shipment: 's-1' } };
    expect(await report(order, 'a guess')).toMatchObject({ status: 401 });
    expect(await report({ ...order, email: 'ada' })).toMatchObject({
      status: 422,
      json: { issues: [expect.stringMatching(/^email: /u)] },
    });
    expect(await report(order)).toMatchObject({ status: 502 });
    expect(await Promise.all([report(order), report(order)])).toMatchObject([shipped, shipped]);
    const sent = { url: '/shipments', headers: { authorization: 'Bearer the-token' } };
    expect(warehouse.received).toMatchObject([sent, sent]);
  },
);

test("the shop's store agrees with the ledger of its payment service", async () => {
  await using server = await makeTestApp();
  const url = await server.listen();
  const { serve, SECRETS } = await import(join(EXAMPLES, 'order-approval/payment-service.mjs'));
  const service = serve(0, () => `${home}/webhooks/payment`);
  onTestFinished(() => void service.close().closeAllConnections());
  await once(service, 'listening');
  const hosts = [`127.0.0.1:${service.address().port}`];
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-shop-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(join(EXAMPLES, 'order-approval'), folder, { recursive: true });
  writeFileSync(join(folder, 'stormglass.json'), `{"env": {"PAY_URL": "http://${hosts[0]}"}}`);
  await server.send('PUT', '/api/v1/outbound-hosts', { hosts });
  for (const [name, value] of Object.entries(SECRETS))
    await server.send('PUT', `/api/v1/secrets/${name}`, { value, hosts });
  for (const [name, value] of Object.entries({ tea: 4, samovar: 6 }))
    await server.send('PUT', `/api/v1/keys/stock/${name}`, { value });
  const home = await deploy(url, folder);
  const run = async (...args: string[]) =>
    (await promisify(execFile)(process.execPath, [COMMAND, ...args, '--url', url])).stdout.trim();
  const valueOf = async (key: string) =>
    (await server.send('GET', `/api/v1/keys/${key}`)).json().value;
  const order = (basket: object) => call(`${home}/orders`, postJson({ card: 'valid', basket }));
  const idOf = ({ json }: { json?: unknown }) => (json as { invocation: string }).invocation;
  const orderOf = (id: string) => server.settled().then(() => valueOf(`orders/${id}`));

  const small = await Promise.all(Array.from({ length: 6 }, () => order({ tea: 1 })));
  expect(small.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([
    202, 202, 202, 202, 409, 409,
  ]);
  const large = await Promise.all([1, 2, 3].map(() => order({ samovar: 2 })));
  const [approved, refused, cancelled] = large.map(idOf) as [string, string, string];
  await run('resume', approved, 'approve', '{"ok": true}');
  await expect(run('resume', approved, 'approve')).rejects.toThrow('cannot be resumed');
  const link = /approve at (\S+)/u.exec(await run('logs', refused))![1]!;
  expect((await call(link, postJson({ ok: false, note: 'Too much.' }))).status).toBe(202);
  await server.send('DELETE', `/api/v1/invocations/${cancelled}`);
  expect(await orderOf(refused)).toMatchObject({ status: 'closed', reason: 'Too much.' });
  expect(await orderOf(cancelled)).toMatchObject({ status: 'closed' });
  const sold = [approved, ...small.filter(({ status }) => status === 202).map(idOf)];
  for (const id of sold) expect(await orderOf(id)).toMatchObject({ status: 'shipped' });
  await run('invoke', 'return-order', JSON.stringify({ id: approved }));
  expect(await orderOf(approved)).toMatchObject({ status: 'returned', refund: 're_1' });

  const { payments, refunds } = await (await fetch(`http://${hosts[0]}`)).json();
  expect(payments.map(({ reference }) => reference).toSorted()).toEqual(sold.toSorted());
  expect(refunds).toEqual([{ id: 're_1', payment: (await valueOf(`orders/${approved}`)).payment }]);
  expect([await valueOf('stock/tea'), await valueOf('stock/samovar')]).toEqual([0, 4]);
});

test('small programs end alike on a server and under the test kit', async () => {
  await using server = await makeTestApp();
  const env = { ...process.env, KIT_SERVER_URL: await server.listen() };
  const args = ['--test', '--test-reporter=tap', PROGRAMS];
  const { stdout } = await promisify(execFile)(process.execPath, args, { env }).catch(
    (error) => error,
  );
  expect(stdout).toMatch(/^# pass 3\n# fail 0$/mu);
});
