/** Stories: a paged digest and a sync of new items are drawn without code, and judged by a ledger. */
import { invokeDag, putOutboundHosts, unwrap } from '@stormglass/client';
import type { Page } from '@playwright/test';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { expectAccessibleInBothThemes } from '../drivers/accessibility.ts';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { BlockDriver } from '../drivers/block-driver.ts';
import { idle } from '../drivers/idle.ts';
import { expectLegible } from '../drivers/legibility.ts';
import type { StudioDriver } from '../drivers/studio-driver.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const ORDERS = [120, 45, 0, 80, 100].map((total, at) => ({ id: 1048 + at, total }));

/** It lists two orders on a page, and answers 500 to a POST of an order in `refused`. */
async function startShop(api: ApiDriver) {
  const [ledger, refused] = [[] as Record<string, unknown>[], new Set<unknown>()];
  const server = createServer((request, response) => {
    response.setHeader('content-type', 'application/json');
    const start = Number(new URL(request.url ?? '', 'http://shop').searchParams.get('cursor'));
    const page = {
      orders: ORDERS.slice(start, start + 2),
      next_cursor: start + 2 < ORDERS.length ? `${start + 2}` : null,
    };
    if (request.url?.startsWith('/linked') === true) {
      if (page.next_cursor)
        response.setHeader('link', `</linked?cursor=${page.next_cursor}>; rel="next"`);
      return void response.end(JSON.stringify(page.orders));
    }
    if (request.method === 'GET') return void response.end(JSON.stringify(page));
    void json(request).then((body) => {
      const row = body as Record<string, unknown>;
      if (refused.has(row['id'])) response.statusCode = 500;
      else ledger.push(row);
      return response.end('{}');
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await unwrap(putOutboundHosts(api.client, [host]));
  return { host, ledger, refused, [Symbol.dispose]: () => server.close().closeAllConnections() };
}

async function expectFine(page: Page, subject: string): Promise<void> {
  await idle(page);
  await expectLegible(page, subject);
  await expectAccessibleInBothThemes(page, subject);
}

async function drawPagedRequest(studio: StudioDriver, host: string): Promise<BlockDriver> {
  const block = new BlockDriver(studio.page);
  await studio.page.setViewportSize({ width: 1_440, height: 900 });
  await studio.open();
  await studio.startEmpty();
  await block.add('Schedule');
  await block.add('HTTP request');
  await block.choose('Method', 'GET');
  await block.type('URL', `${host}/orders`);
  await block.button('Send it').click();
  await block.panel.getByLabel('Read all pages').check();
  await expect(block.preview).toContainText('/orders?cursor=2 is the next page');
  return block;
}

test('a digest has the sum and the largest order of all pages', async ({ api, page, studio }) => {
  using shop = await startShop(api);
  const block = await drawPagedRequest(studio, shop.host);
  await expect(page.getByTestId('warning-untested-pages')).toBeVisible();
  await block.panel.getByRole('textbox', { name: 'Send it as' }).fill('after');
  await block.button('Send it').click();
  await expect(block.panel).toContainText('Page 2 repeats the items of an earlier page');
  await expectFine(page, 'a wrong way to the next page');
  await block.panel.getByRole('textbox', { name: 'Send it as' }).fill('cursor');
  await block.button('Send it').click();
  await expect(block.panel).toContainText('Send it has reached a second page');
  await expect(page.getByTestId('warning-untested-pages')).toBeHidden();
  await expectFine(page, 'the pages of a request');
  await studio.unfold('more');
  await expectFine(page, 'the rare settings of a request');
  await block.add('HTTP request');
  await block.type('URL', `${shop.host}/mail`);
  for (const [row, reading] of [
    ['sum', 'Its sum'],
    ['best', 'Its largest'],
  ] as const) {
    await block.addRow('Body', row, '{items}');
    await block.slot(`Body, ${row}`).getByRole('button').first().click();
    await page.getByRole('radio', { name: reading }).click();
    if (row === 'sum') await expectFine(page, 'the readings of a list');
    await studio.press('Escape');
  }
  await expect(block.preview).toContainText(/"sum":\s+165,\s+"best": 120/u);
  await block.publish('digest');
  await unwrap(invokeDag(api.client, 'digest', {}));
  expect(shop.ledger).toEqual([{ sum: 345, best: 120 }]);
});

test('a sync sends each new order once, and shows the one that failed', async ({
  api,
  page,
  studio,
}) => {
  using shop = await startShop(api);
  shop.refused.add(1051);
  const block = await drawPagedRequest(studio, shop.host);
  await block.add('For each');
  await block.panel.getByLabel('Only new items').check();
  await block.add('If');
  await block.field('total').click();
  await block.choose('Condition 1, test', 'is above');
  await block.type('Condition 1, value', '0');
  await block.add('HTTP request');
  await block.type('URL', `${shop.host}/rows`);
  await block.drag('id', block.button('Add: Row of Body'));
  await block.add('Count');
  await block.type('Key', 'booked');
  await block.fit();
  await page.getByTestId('output-each-items-Some failed').click();
  await studio.selectNode('each-items');
  await expect(page.getByTestId('warning-remembered-no')).toBeVisible();
  await expectFine(page, 'only new items');
  await block.publish('sync');

  await test.step('the cards and the table show what became of each item', async () => {
    await studio.run();
    await studio.selectNode('each-items');
    await expect(page.getByTestId('provenance')).toContainText('1 of 5 items failed');
    await expect(page.getByTestId('items-if-total')).toContainText('4 Yes 1 No');
    await expect(page.getByTestId('items-post-rows')).toHaveText(
      'id 1051: The service answered 500. 3 sent 1 failed',
    );
    await expect(page.getByTestId('items-count-booked')).toHaveText(
      'id 1051: did not get here 3 passed',
    );
    await expectFine(page, 'the items of a run');
    await page.getByRole('row', { name: /1050/u }).click();
    await expect(page.getByTestId('items-if-total')).toContainText('id 1050: No');
  });

  await test.step('its page, Step and the list name only what was drawn', async () => {
    const expectDrawn = async (subject: string) => {
      await expectFine(page, subject);
      expect
        .soft(await page.getByRole('main').innerText())
        .not.toMatch(/each-items-(?:item|list)/u);
    };
    await page.getByRole('link', { name: 'Open the run' }).click();
    await expect(page.getByTestId('box-items')).toContainText('Failed at post-rows');
    await expect(page.getByRole('button', { name: /^Inspect each-items/u })).toHaveCount(1);
    await expectDrawn('the page of a run with a box');
    await page.getByRole('link', { name: 'Step through this run' }).click();
    await expect(page.getByTestId('step-sentence')).toBeVisible();
    for (let step = 0; step < 30; step += 1) {
      await studio.press('ArrowRight');
      expect
        .soft((await page.getByRole('main').innerText()).match(/.*each-items-(?:item|list).*/gu))
        .toBeNull();
    }
    await expectDrawn('Step with a box');
    await page.getByRole('link', { name: 'Runs', exact: true }).first().click();
    await page
      .getByRole('main')
      .getByText(/^All runs/u)
      .first()
      .click();
    await expect(page.getByRole('cell', { name: /1 of 5 items failed/u })).toBeVisible();
    await expectDrawn('a run with a failed item');
  });

  shop.refused.clear();
  await Promise.all([1, 2, 3].map(() => unwrap(invokeDag(api.client, 'sync', {}))));
  expect(shop.ledger.map(({ id }) => Number(id)).toSorted((a, b) => a - b)).toEqual([
    1048, 1049, 1051, 1052,
  ]);
  expect((await api.key('booked')).value).toBe(4);

  await test.step('a box that is moved keeps its memory, and a publish that forgets it asks', async () => {
    await studio.openDag('sync');
    await studio.selectNode('each-items');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await studio.press('ControlOrMeta+x');
    await idle(page);
    await studio.press('ControlOrMeta+v');
    await idle(page);
    await block.fit();
    await studio.drag(
      page.getByTestId('port-get-orders-result'),
      page.getByTestId('node-each-items'),
    );
    // With the same prefix, it is the published DAG again.
    await studio.expectSaved();
    await studio.selectNode('each-items');
    await block.panel.getByLabel('Only new items').uncheck();
    await studio.pressPublish();
    await expect(page.getByTestId('forgotten-items')).toContainText('forgets the 5 items');
    await expectFine(page, 'a publish that forgets items');
  });
});

test('the way to the next page is proposed from the headers, and a limit names its box', async ({
  api,
  page,
  studio,
}) => {
  using shop = await startShop(api);
  const block = new BlockDriver(page);
  await page.setViewportSize({ width: 1_440, height: 900 });
  await studio.open();
  await studio.startEmpty();
  await block.add('HTTP request');
  await block.choose('Method', 'GET');
  await block.type('URL', `${shop.host}/linked`);
  await block.button('Send it').click();
  await idle(page);
  await block.panel.getByLabel('Read all pages').check();
  await expect(block.panel.getByRole('textbox', { name: 'Next from' })).toHaveValue('header:link');
  await block.add('For each');
  await block.panel.getByLabel('Only new items').check();
  await block.panel.getByLabel('At most this many new items').fill('3');
  await block.add('Put a key');
  await expect(page.getByTestId('example-headline')).toContainText('value is missing');
  await block.type('Key', 'last');
  await block.fit();
  await page.getByTestId('output-each-items-Some failed').click();
  await block.publish('linked');
  await studio.run();
  await expect(page.getByTestId('provenance')).toContainText(
    'each-items failed: There are more new items than the limit of 3',
  );
  await expectFine(page, 'a box over its limit');
});
