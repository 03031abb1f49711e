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
  await expectFine(page, 'the pages of a request');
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
});
