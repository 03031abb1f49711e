/** Stories: the editor takes its example from the history, and warns of what lies outside the drawing. */
import {
  getDag,
  listTriggers,
  putDag,
  putOutboundHosts,
  renameDag,
  unwrap,
} from '@stormglass/client';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { BlockDriver } from '../drivers/block-driver.ts';
import { idle } from '../drivers/idle.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { StudioDriver } from '../drivers/studio-driver.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

test.use({ viewport: { width: 1_280, height: 720 } });

async function begin(studio: StudioDriver, start: 'Endpoint' | 'Schedule'): Promise<BlockDriver> {
  const block = new BlockDriver(studio.page);
  await studio.open();
  await studio.startEmpty();
  await block.add(start);
  if (start === 'Endpoint') await block.panel.getByRole('radio', { name: 'Everybody' }).click();
  return block;
}

async function callerOf(api: ApiDriver, name: string) {
  const url = (await unwrap(listTriggers(api.client))).find(({ dag }) => dag === name)?.url ?? '';
  const headers = { 'content-type': 'application/json' };
  return async (body: object) =>
    (await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) })).status;
}

async function expectFine(studio: StudioDriver, what: string): Promise<void> {
  await idle(studio.page);
  await expectLegible(studio.page, what);
}

test('a trigger lists the statuses that were sent, and another browser takes the newest run', async ({
  api,
  baseURL,
  browser,
  page,
  studio,
}) => {
  const block = await begin(studio, 'Endpoint');
  await block.add('Put a key');
  await block.type('Key', 'order:{id}');
  await block.add('If');
  await block.type('Condition 1, field', '{total}');
  await block.choose('Condition 1, test', 'is above');
  await block.type('Condition 1, value', '500');
  await block.add('Respond');
  await block.choose('Status', '502 Bad Gateway');
  await block.add('Respond');
  await block.choose('Status', '201 Created');
  await page.getByTestId('node-put-order').click();
  await block.type('Value', '{total}');
  await block.publish('orders');

  const call = await callerOf(api, 'orders');
  const bodies = [{ id: 7, total: 5 }, { id: 8, total: 900 }, { id: 9 }, { id: 10, total: 'many' }];
  const sent: number[] = [];
  for (const body of bodies) sent.unshift(await call(body));
  expect(sent).toEqual([400, 400, 502, 201]);
  await page.getByRole('link', { name: 'Triggers' }).click();
  const codes = page.getByRole('list', { name: 'Last runs' }).locator('b');
  await expect(codes).toHaveText(sent.map(String));
  await expectFine(studio, 'the last runs');

  await using context = await browser.newContext({ baseURL: baseURL ?? '' });
  const other = new StudioDriver(await context.newPage());
  await other.page.goto('d/orders');
  await other.page.getByTestId('node-put-order').click();
  await expect(new BlockDriver(other.page).field('id')).toContainText('7');
});

coldTest(
  'a look-up and its POST create one contact for two callers',
  async ({ api, page, studio }) => {
    const [asked, answered] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const ledger: string[] = [];
    const server = createServer(({ method, url = '' }, response) => {
      ledger.push(`${method} ${url}`);
      response.setHeader('content-type', 'application/json');
      if (url.endsWith('=bob')) asked.resolve();
      const turn = url.endsWith('=bob') ? answered.promise : Promise.resolve();
      void turn.then(() => response.end('{"results": []}'));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    using _ = { [Symbol.dispose]: () => server.close().closeAllConnections() };
    const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    await unwrap(putOutboundHosts(api.client, [host]));
    const block = await begin(studio, 'Endpoint');
    async function lookUp(url: string): Promise<void> {
      await block.add('HTTP request');
      await expect(block.preview).toContainText('gives the next blocks their fields');
      await block.choose('Method', 'GET');
      await block.type('URL', url);
      await block.button('Send it').click();
      await expect(block.preview).toContainText('results');
    }

    await test.step('a new request has no answer of a deleted one', async () => {
      await lookUp(`http://${host}/feed`);
      await page.locator('[data-testid^="node-"]').last().click();
      await studio.press('Delete');
      await page.getByTestId('start').click({ position: { x: 60, y: 20 } });
      await lookUp(`http://${host}/contacts?email={email}`);
    });
    await block.add('If');
    await block.field('results').click();
    await block.choose('Condition 1, test', 'is empty');
    await block.add('HTTP request');
    await block.type('URL', `http://${host}/contacts`);
    await block.addRow('Body', 'email', '{email}');
    await expect(page.getByTestId('warning-double-create')).toContainText('both create');
    await expectFine(studio, 'the warning');

    await test.step('a field of the other way is not at fault', async () => {
      await page.locator('[data-testid^="output-if-"][data-testid$="-No"]').click();
      await block.add('Put a key');
      await block.type('Key', 'contact:{results.0.id}');
      await block.type('Value', '1');
      await expect(block.preview).toContainText('needs an example that takes this path');
      await expect(block.panel.locator('[aria-invalid="true"]')).toHaveCount(0);
      await expectFine(studio, 'the other way');
      await block.button('Give get-contacts another answer').click();
      await expect(block.slot('URL')).toContainText('/contacts?email=');
    });

    await studio.pressPublish();
    await expect(page.getByRole('dialog').getByTestId('double-create')).toBeVisible();
    await expectFine(studio, 'the fix');
    await page
      .getByRole('dialog')
      .getByRole('button', { name: 'One run at a time for each email' })
      .click();
    await expect(page.getByRole('dialog').getByTestId('double-create')).toBeHidden();
    await page.getByLabel('Name of the DAG').fill('contacts');
    await studio.confirmPublish();
    await studio.expectSaved();
    const call = await callerOf(api, 'contacts');
    const first = call({ email: 'bob' });
    await asked.promise;
    expect(await call({ email: 'bob' })).toBe(429);
    ledger.length = 0;
    answered.resolve();
    expect([await first, ledger]).toEqual([200, ['POST /contacts']]);
    expect((await unwrap(getDag(api.client, 'contacts'))).limits).toMatchObject([
      { key: 'request.request.body.email', concurrent: 1 },
    ]);
  },
);

test('a change of zone in Triggers is named in the editor', async ({ api, page, studio }) => {
  const block = await begin(studio, 'Schedule');
  await block.panel.getByLabel('Time zone').fill('Pacific/Auckland');
  await block.add('Put a key');
  await block.type('Key', 'report:｛start day}');
  await expect(block.slot('Key')).toContainText('start day in Auckland');
  await block.type('Value', 'שלום {start time} עולם');
  await expect(block.slot('Value').getByRole('textbox')).toHaveCSS('direction', 'rtl');
  await expectFine(studio, 'the chips');
  await block.publish('report');

  await page.getByRole('link', { name: 'Triggers' }).click();
  await page.getByLabel('Time zone').fill('America/Los_Angeles');
  await page.getByRole('button', { name: 'Save trigger' }).click();
  await idle(page);
  await studio.openDag('report');
  await expect(page.getByTestId('example-headline')).toContainText('runs in America/Los_Angeles');
  await page.getByRole('button', { name: 'Show it' }).click();
  await expectFine(studio, 'the zone in the editor');
  await block.button('Use the schedule’s zone').click();
  await studio.save();
  await studio.expectSaved();
  expect(JSON.stringify(await unwrap(getDag(api.client, 'report')))).toContain('Los_Angeles');
});

test('Publish… names a failing example, and the DAG that resumes a renamed wait', async ({
  api,
  page,
  studio,
}) => {
  await api.putFunction('take', 'export default (id = 0) => id');
  const nodes = [
    { id: 'take', function: 'take' },
    { id: 'approve', wait: { answer: 'yes-no' as const, timeoutMs: 60_000 } },
  ];
  const edges = [{ from: 'take', to: 'approve' }];
  await unwrap(putDag(api.client, 'orders', { runName: 'take.id', nodes, edges }));
  const block = await begin(studio, 'Endpoint');
  await block.add('Resume a run');
  await block.choose('DAG', 'orders');
  await block.type('Name of the run', '{order}');
  await studio.pressPublish();
  await expect(page.getByTestId('failing-example')).toContainText('order');
  await expectFine(studio, 'a failing example');
  await page.getByLabel('Name of the DAG').fill('hook');
  await studio.confirmPublish();
  await studio.expectSaved();

  await unwrap(renameDag(api.client, 'orders', 'sales'));
  await page.goto('d/sales');
  await page.getByTestId('node-approve').click();
  await studio.press('F2');
  await studio.type('confirm\n');
  await studio.pressPublish();
  await expect(page.getByTestId('unfit-resumer')).toContainText('hook will resume no new run');
  await expect(page.getByTestId('confirm-publish')).toHaveText('Publish anyway');
  await expectFine(studio, 'a renamed wait');
});
