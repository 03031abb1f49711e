/** Stories: common services are drawn from blocks alone. A service then gets what their panels have shown. */
import {
  invokeDag,
  invokeDagUntilWait,
  listTriggers,
  putOutboundHosts,
  unwrap,
} from '@stormglass/client';
import type { Page } from '@playwright/test';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expectAccessibleInBothThemes } from '../drivers/accessibility.ts';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { BlockDriver } from '../drivers/block-driver.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { idle } from '../drivers/idle.ts';
import type { StudioDriver } from '../drivers/studio-driver.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

/** Answers each GET by its path, and records every other request. */
async function startService(api: ApiDriver, answers: Record<string, unknown> = {}) {
  const ledger: { url: string | undefined; body: Record<string, string> }[] = [];
  const server = createServer(({ url, method }, response) => {
    void text(response.req).then((body) => {
      if (method !== 'GET') ledger.push({ url, body: JSON.parse(body) as Record<string, string> });
      response.setHeader('content-type', 'application/json');
      return response.end(JSON.stringify(answers[url ?? ''] ?? {}));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await unwrap(putOutboundHosts(api.client, [host]));
  return { host, ledger, answers, [Symbol.dispose]: () => server.close().closeAllConnections() };
}

async function begin(studio: StudioDriver, start: 'Endpoint' | 'Schedule'): Promise<BlockDriver> {
  const block = new BlockDriver(studio.page);
  await studio.page.setViewportSize({ width: 1_280, height: 720 });
  await studio.open();
  await studio.startEmpty();
  await block.add(start);
  if (start === 'Endpoint') await block.panel.getByRole('radio', { name: 'Everybody' }).click();
  return block;
}

async function expectAnswer({ preview }: BlockDriver): Promise<void> {
  await expect(preview.getByRole('status').locator('code')).toBeVisible();
  await expect(preview).not.toContainText('Nothing has been sent.');
}

async function fetchIn(block: BlockDriver, url: string): Promise<void> {
  await block.add('HTTP request');
  await block.type('URL', `get ${url}`);
  await block.page.keyboard.press('Tab');
  await expect(block.preview).toContainText('Nothing has been sent.');
  await block.button('Send it').click();
  await expectAnswer(block);
}

async function endpointOf(api: ApiDriver, name: string): Promise<string> {
  return (await unwrap(listTriggers(api.client))).find(({ dag }) => dag === name)?.url ?? '';
}

const post = (url: string, body: object) =>
  fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });

async function expectFine(page: Page, where: string): Promise<void> {
  await expectLegible(page, where);
  await expectAccessibleInBothThemes(page, where);
}

coldTest(
  'a sign-up mails a link, and continues when it is answered or times out',
  async ({ api, page, studio }) => {
    using service = await startService(api);
    const block = await begin(studio, 'Endpoint');
    await block.add('HTTP request');
    await block.type('URL', `${service.host}/mail`);
    await block.drag('email', block.button('Add: Row of Body'));
    await block.addRow('Body', 'text', 'Confirm: ');
    await block.button('Add: Link to a new wait').click();
    await expect(block.preview).toContainText('"Confirm: https://');

    await studio.selectNode('approve');
    await block.panel.getByLabel('Asks').fill('Is this your address?');
    await block.drag('email', block.slot('Shows'));
    await expect(block.preview).toContainText('ann@example.com');
    await expectFine(page, 'the panel of a wait');
    await block.add('Put a key');
    await block.type('Key', 'user:{email}');
    await block.button('Add: Row of Value').click();
    await studio.press('Tab');
    await studio.type('{note}');
    await expect(page.getByRole('textbox', { name: 'Or else' })).toBeFocused();
    await expectAccessibleInBothThemes(page, 'the choices of a chip');
    await studio.type('none');
    await studio.press('Enter');
    await expect(block.preview).toContainText('"note": "none"');

    await block.fit();
    await page.getByTestId('output-approve-Timed out').click();
    await block.add('Put a key');
    await block.type('Key', 'late:{email}');
    await block.publish('sign-up');
    const url = await endpointOf(api, 'sign-up');
    const start = async (email: string) =>
      ((await (await post(url, { email })).json()) as { invocation: string }).invocation;
    const confirmed = await start('ben@example.com');
    expect(service.ledger).toMatchObject([{ url: '/mail', body: { email: 'ben@example.com' } }]);
    await post(service.ledger[0]?.body['text']?.replace('Confirm: ', '') ?? '', { ok: true });
    await api.awaitInvocation(confirmed);
    expect((await api.key('user:ben@example.com')).value).toEqual({
      request: { email: 'ben@example.com' },
      note: 'none',
    });

    await studio.selectNode('approve');
    await block.choose('Unit of time', 'seconds');
    await block.panel.getByLabel('Up to, in seconds').fill('0.01');
    await studio.save();
    await studio.expectSaved();
    await start('cy@example.com');
    await expect
      .poll(() => api.key('late:cy@example.com').catch(() => undefined))
      .toMatchObject({ value: { email: 'cy@example.com' } });
  },
);

coldTest('two GETs meet in one Put, by keyboard', async ({ api, page, studio }) => {
  using service = await startService(api, {
    '/users/1042': { city: 'Köln' },
    '/weather?in=K%C3%B6ln': { temp: 7 },
  });
  const block = await begin(studio, 'Endpoint');
  await page.getByTestId('canvas').focus();
  async function add(name: string, typed: string) {
    await studio.press('n');
    await studio.type(name);
    await studio.press('Enter');
    await idle(page);
    await expect(block.panel.getByRole('textbox').first()).toBeFocused();
    await studio.type(typed);
  }
  for (const path of ['users/{id}', 'weather?in={city}']) {
    await add('http', `get ${service.host}/${path}`);
    await studio.press('Enter');
    await block.button('Send it').press('Enter');
    await expectAnswer(block);
    await studio.press('Escape');
  }
  await add('put', 'day:{id}');
  await studio.press('Tab', 'Tab', 'Tab', 'Tab');
  await expect(block.slot('Value').getByRole('textbox')).toBeFocused();
  await studio.type('{"code": "900", "size": 900}');
  await studio.press('Enter');
  for (const name of ['city', 'temp']) {
    await block.button('Add: Row of Value').press('Enter');
    await studio.press('Tab');
    await studio.type(`{${name}`);
    await studio.press('Enter');
  }
  const value = { code: '900', size: 900, city: 'Köln', temp: 7 };
  await expect(block.preview).toContainText(
    'Put day:1042 = { "code": "900", "size": 900, "city": "Köln", "temp": 7 }',
  );
  await studio.press('ControlOrMeta+z');
  await expect(block.preview).not.toContainText('"temp": 7');
  await studio.press('ControlOrMeta+Shift+z');
  await expectFine(page, 'the panel of a Put');
  await studio.run();
  await expect(page.getByTestId('provenance')).toContainText('day:1042');
  expect((await api.key('day:1042')).value).toEqual(value);
});

test('a short link answers 302 or 404', async ({ api, page, studio }) => {
  await api.putFunction(
    'seed',
    `export default (cloud) => cloud.put('link:tea', 'https://tea.example/a?b=1')`,
  );
  await api.invokeFunction('seed');
  const block = await begin(studio, 'Endpoint');
  await block.choose('Method', 'GET');
  await block.panel.getByLabel('Path', { exact: true }).fill('/go/{code}');
  await block.panel.getByLabel('The parameter code of the path').fill('tea');
  await block.add('Get a key');
  await block.type('Key', 'link:{code}');
  await expect(block.preview).toContainText('Get link:tea → "https://tea.example/a?b=1"');
  await block.add('If');
  await block.field('link').click();
  await block.choose('Condition 1, test', 'is not empty');
  await expect(block.preview).toContainText('It says Yes');
  await expectFine(page, 'the panel of an If');
  await block.add('Respond');
  await block.choose('Status', '302 Found (redirect)');
  await block.drag('link', block.slot('Headers, Location'));
  await expect(block.preview).toContainText('Location: https://tea.example/a?b=1');
  await block.add('Respond');
  await block.choose('Status', '404 Not Found');
  await block.drag('code', block.button('Add: Row of Body'));
  await expect(block.preview).toContainText('This example does not reach this node.');
  await expectFine(page, 'the panel of a Respond');
  await block.publish('links');

  const url = await endpointOf(api, 'links');
  const follow = (code: string) => fetch(url.replace('{code}', code), { redirect: 'manual' });
  const [found, lacking] = [await follow('tea'), await follow('gin')];
  expect([found.status, found.headers.get('location')]).toEqual([302, 'https://tea.example/a?b=1']);
  expect([lacking.status, await lacking.json()]).toEqual([404, { code: 'gin' }]);
});

test('a query is compared with a typed number, and a refusal keeps its put on request', async ({
  api,
  page,
  studio,
}) => {
  const block = await begin(studio, 'Endpoint');
  await studio.chooseLevel('causal');
  await block.add('Get a key');
  await block.type('Key', 'order:{id}');
  await block.add('Put a key');
  await block.type('Key', 'order:{id}');
  await block.drag('total', block.slot('Value'));
  await block.drag('email', block.slot('Value'));
  await expect(block.preview).toContainText('{ "total": 640, "email": "ann@example.com" }');
  await block.add('If');
  // The first chip of the query loads a function, and the typing continues meanwhile.
  const typed = Promise.withResolvers<void>();
  await page.route(/\/api\/v1\/functions\//u, (route) =>
    typed.promise.then(() => route.fallback()),
  );
  await block.type('Condition 1, field', '{query.test}');
  await block.type('Condition 1, value', '1');
  typed.resolve();
  await idle(page);
  await expect(block.slot('Condition 1, field')).toContainText('or else leave out');
  await block.slot('Condition 1, field').getByRole('button').click();
  await expectFine(page, 'the choices of a chip');
  // The click that closes the choices also adds the block.
  await block.add('Respond');
  await block.choose('Status', '502 Bad Gateway');
  await expect(page.getByTestId('mark')).toBeHidden();
  await expect(page.getByTestId('marks')).toHaveText('2 marks');
  await block.button('Keep the puts').click();
  // The Put follows a Get of its key, so the warning of a lost update stays.
  await expect(page.getByTestId('marks')).toHaveText('1 mark');
  await block.add('Respond');
  await studio.pressPublish();
  await page.getByRole('dialog').getByRole('button', { name: 'Run at Serializable' }).click();
  await expect(page.getByRole('dialog')).toContainText('at the level Serializable');
  await studio.confirmPublish();
  await studio.expectSaved();

  const url = await endpointOf(api, 'orders');
  const headers = { 'content-type': 'application/json' };
  const call = async (query: string, id?: number) => {
    const body = JSON.stringify({ id, total: 5, email: 'a' });
    return (await fetch(url + query, { method: 'POST', headers, body })).status;
  };
  const statuses = [await call('?test=1', 1), await call('?test=no', 2), await call('', 3)];
  expect([...statuses, await call('')]).toEqual([502, 200, 200, 400]);
  expect((await api.key('order:1')).value).toEqual({ total: 5, email: 'a' });
});

coldTest('a feed posts only the items that it has not seen', async ({ api, page, studio }) => {
  const items = [
    { id: 1, title: 'One "quoted"', stars: 5 },
    { id: 2, title: 'Two', stars: 1 },
    { id: 3, title: 'Three', stars: 4 },
  ];
  using service = await startService(api, { '/feed': { items } });
  const block = await begin(studio, 'Schedule');
  await fetchIn(block, `${service.host}/feed`);
  await block.add('For each');
  await block.button('Add: Condition').click();
  await block.field('stars').click();
  await block.choose('Condition 1, test', 'is at least');
  await block.type('Condition 1, value', '4');
  await expect(block.panel).toContainText('2 stayand 1 is left out');
  await block.add('Get a key');
  await block.type('Key', 'seen:{id}');
  await block.add('If');
  await block.field('seen').click();
  await block.choose('Condition 1, test', 'is empty');
  await block.add('HTTP request');
  await block.type('URL', `${service.host}/chat`);
  await block.addRow('Body', 'text', 'New: {title}');
  await block.add('Put a key');
  await block.type('Key', 'seen:{id}');
  await block.drag('start day in UTC', block.slot('Value'));
  await block.fit();
  await page.getByTestId('output-each-items-Some failed').click();
  await studio.selectNode('each-items');
  await expect(block.preview).toContainText(String.raw`{ "text": "New: One \"quoted\"" }`);
  await block.button('The next item').click();
  await expect(block.preview).toContainText(/New: Three.*Put seen:3/u);
  await expectFine(page, 'the panel of a For each');
  await block.publish('feed');

  await unwrap(invokeDag(api.client, 'feed', {}));
  items.push({ id: 4, title: 'Four', stars: 4 });
  await unwrap(invokeDag(api.client, 'feed', {}));
  expect(service.ledger.map(({ body }) => body['text'])).toEqual([
    'New: One "quoted"',
    'New: Three',
    'New: Four',
  ]);
});

coldTest(
  'a daily digest has yesterday’s date, a count and a line for each item',
  async ({ api, page, studio }) => {
    using service = await startService(api);
    const block = await begin(studio, 'Schedule');
    await block.add('HTTP request');
    await block.choose('Method', 'GET');
    await block.type('URL', `${service.host}/orders`);
    await block.button('Paste an answer').click();
    await page
      .getByLabel('The body of the answer')
      .fill('{"orders": [{"name": "Ann", "total": 5}, {"name": "Ben", "total": 7}]}');
    await studio.answer('Use it');
    await block.add('For each');
    await block.add('Make a value');
    await block.slot('Value').getByRole('textbox').fill('');
    await block.type('Value', '{name}: {total}');
    await expect(block.preview).toContainText('"Ann: 5"');
    await expectFine(page, 'the panel of a Make');
    await block.fit();
    await page.getByTestId('next-each-orders').click();
    await studio.type('http');
    await studio.press('Enter');
    await block.type('URL', `${service.host}/mail`);
    await block.addRow('Body', 'subject', '{orders} orders on {start day}');
    await block.addRow('Body', 'text', '{results}');
    await expect(page.getByTestId('example-error')).toContainText('Body, subject');
    async function choose(slot: string, chip: number, act: () => Promise<void>) {
      await block.slot(slot).getByRole('button').nth(chip).press('Enter');
      await act();
      await studio.press('Escape');
    }
    await choose('Body, subject', 0, () => page.getByRole('radio', { name: 'A count' }).click());
    await choose('Body, subject', 1, () => page.getByLabel('Shift by days').fill('-1'));
    await choose('Body, text', 0, () => page.getByRole('radio', { name: 'Lines' }).click());
    await expect(block.preview).toContainText(String.raw`"Ann: 5\nBen: 7"`);
    await expectFine(page, 'the panel of a request');
    const shown = /"(2 orders on [\d-]+)"/u.exec(await block.preview.innerText())?.[1];
    await block.button('Send it…').click();
    await studio.answer('Send it');
    await expect
      .poll(() => service.ledger)
      .toEqual([{ url: '/mail', body: { subject: shown, text: 'Ann: 5\nBen: 7' } }]);

    await block.publish('digest');
    service.answers['/orders'] = { orders: [{ name: 'Cy', total: 1 }] };
    await unwrap(invokeDag(api.client, 'digest', {}));
    expect(service.ledger[1]?.body).toEqual({
      subject: expect.stringMatching(/^1 orders on \d{4}-/u),
      text: 'Cy: 1',
    });
  },
);

test('a webhook resumes the run of its order', async ({ api, page, studio }) => {
  await api.putFunction('order', 'export default (id) => id');
  await api.putDag('orders', {
    runName: 'order.id',
    nodes: [
      { id: 'order', function: 'order' },
      { id: 'payment', wait: { answer: 'yes-no' } },
    ],
    edges: [{ from: 'order', to: 'payment' }],
  });
  const block = await begin(studio, 'Endpoint');
  await block.add('Resume a run');
  await block.choose('DAG', 'orders');
  await block.field('id').click();
  await expect(block.preview).toContainText('Yes to orders 1042 at payment');
  await expectFine(page, 'the panel of a Resume');
  await block.publish('paid');
  const { invocation } = await unwrap(
    invokeDagUntilWait(api.client, 'orders', { arguments: { order: { id: 7 } } }),
  );
  expect((await post(await endpointOf(api, 'paid'), { id: 7 })).ok).toBe(true);
  expect(await api.awaitInvocation(invocation)).toMatchObject({
    status: 'succeeded',
    result: { ok: true },
  });
});

test('a field that is dropped below the last row adds one', async ({ studio }) => {
  const { page } = studio;
  const block = await begin(studio, 'Endpoint');
  await block.add('HTTP request');
  await block.type('URL', 'mail.example/send');
  await block.drag('email', block.button('Add: Row of Body'));
  const row = await block.slot('Body, email').boundingBox();
  await block.field('total').hover();
  await page.mouse.down();
  await page.mouse.move(row.x + 20, row.y + row.height + 24, { steps: 4 });
  await page.mouse.up();
  await expect(block.slot('Body, total')).toBeVisible();
});

test('a click on the words in a box adds a block', async ({ page, studio }) => {
  const block = await begin(studio, 'Endpoint');
  await block.add('For each');
  await block.fit();
  await page.getByText('for each item', { exact: true }).click();
  await expect(page.getByRole('option', { name: 'Put a key' })).toBeVisible();
});

test('undo on a chip reverts the last edit, and no text that was typed before', async ({
  page,
  studio,
}) => {
  const block = await begin(studio, 'Endpoint');
  await block.add('Put a key');
  await block.type('Key', 'shipped');
  await block.drag('total', block.slot('Value'));
  await block.slot('Value').getByRole('button').first().focus();
  await page.keyboard.press('Control+z');
  await expect(block.slot('Value')).not.toContainText('total');
  await expect(block.slot('Key')).toHaveText('shipped');
});
