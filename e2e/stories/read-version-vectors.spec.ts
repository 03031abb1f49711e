/** Every screen draws the real vectors, and its verdicts and joins follow from what it draws. */
import type { Page } from '@playwright/test';
import { getKey, unwrap } from '@stormglass/client';
import { dagTraffic, type DagTraffic } from '@stormglass/contract';
import { entriesText, versionEntriesOf, withoutEras } from '@stormglass/core';
import type { ApiDriver } from '../drivers/api-driver.ts';
import {
  coversDrawn,
  type Drawn,
  expectTrueVectors,
  parseLabel,
  readVectors,
} from '../drivers/drawn-vectors.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const KEY = 'shop:stock:tea';
const PHONE = { width: 390, height: 844 };

const labelOf = (version: Readonly<Record<string, number>>): string =>
  entriesText(versionEntriesOf(withoutEras(version), Date.now()));

const sell = (api: ApiDriver, callers: number) =>
  Promise.all(
    Array.from({ length: callers }, () => api.invokeDag('shop', { order: { number: 1 } })),
  );

/** Passes the page's frames of traffic through `change`. */
async function onTraffic(page: Page, change: (traffic: DagTraffic) => DagTraffic): Promise<void> {
  await page.routeWebSocket(/./u, (socket) => {
    socket.connectToServer().onMessage((message) => {
      if (!String(message).startsWith('{"type":"traffic"')) return socket.send(message);
      const frame = JSON.parse(String(message));
      return socket.send(
        JSON.stringify({ ...frame, traffic: change(dagTraffic.parse(frame.traffic)) }),
      );
    });
  });
}

coldTest(
  'Live draws versions of the stream, and Step continues to their join',
  async ({ page, api, studio, context }) => {
    await api.installExample('shop');
    const streamed: Drawn[] = [];
    await onTraffic(page, (traffic) => {
      for (const { store, caches, versions = [], join } of traffic.keys)
        for (const held of [
          store,
          ...caches,
          ...versions,
          join,
          join?.put,
          ...(join?.values ?? []),
        ])
          if (held) streamed.push(parseLabel(labelOf(held.version)));
      return traffic;
    });
    await page.goto('/d/shop/live');
    const last = new Map<string, Drawn>();
    const expectAtRest = async (browser: Page) => {
      const { version } = await unwrap(getKey(api.client, KEY));
      await expect(browser.locator('[data-holder=store]')).toHaveAccessibleName(labelOf(version));
    };
    for (let round = 0; round < 5; round += 1) {
      await sell(api, 2);
      await expectAtRest(page);
      const { labels, copies } = await expectTrueVectors(page, `round ${round}`);
      for (const label of labels) expect(streamed).toContainEqual(parseLabel(label));
      for (const { holder, label } of copies) {
        expect(
          coversDrawn(parseLabel(label), last.get(holder) ?? {}),
          `${holder} at ${label}`,
        ).toBe(true);
        last.set(holder, parseLabel(label));
      }
    }

    await test.step('Step adds the join at the get of C, and the last row at its put', async () => {
      await page.getByRole('link', { name: 'Step through these runs' }).click();
      const table = page.getByTestId('step-verdict');
      await expect(table.getByTestId('version')).toHaveCount(2);
      await page.keyboard.press('End');
      await page.keyboard.press('ArrowLeft');
      await expect(table).toContainText('C covers both');
      expect((await expectTrueVectors(page, 'the put of C')).joins).toHaveLength(1);
      await page.keyboard.press('ArrowLeft');
      await expect(table.getByTestId('version')).toHaveCount(3);
    });

    await test.step('after a worker is killed, two browsers agree with the API', async () => {
      await studio.killWorker('w1');
      await sell(api, 4);
      for (const browser of [page, await context.newPage()]) {
        await browser.goto('/d/shop/live');
        await expectAtRest(browser);
      }
    });
  },
);

coldTest('no cell is cut off with 2, 9 or 30 entries', async ({ page, api }) => {
  await api.installExample('shop');
  for (let round = 0; round < 3; round += 1) await sell(api, 2);
  let entries = 2;
  // Thirty real entries take eight workers, so the store's version is widened on its way to the page.
  const widened = () =>
    Object.fromEntries(
      Array.from({ length: entries }, (_, at) => [
        `w${1 + (at >> 2)}.1${at % 4 ? `-${1 + (at % 4)}` : ''}`,
        2_000_100 + at,
      ]),
    );
  await onTraffic(page, (traffic) => ({
    ...traffic,
    keys: traffic.keys.map((key) => ({
      ...key,
      store: key.store && { ...key.store, version: widened() },
    })),
  }));
  for (const size of [{ width: 1280, height: 720 }, PHONE])
    for (entries of [2, 9, 30]) {
      await page.setViewportSize(size);
      await page.goto('/d/shop/live');
      const stored = page.getByTestId(`stored-${KEY}`);
      await expect(stored.getByTestId('version').or(stored.getByRole('button'))).toBeVisible();
      if (await stored.getByRole('button').isVisible())
        await stored.getByRole('button', { name: `${entries} entries` }).click();
      await expect(page.getByRole('img', { name: labelOf(widened()) })).toBeVisible();
      await expectTrueVectors(page, `${entries} entries at ${size.width} px`);
    }
});

coldTest('a counter shows shares that add up to its value', async ({ page, api }) => {
  await api.putFunction(
    'like',
    "export default async (cloud) => { await cloud.merge('likes', cloud.lattice.counter(3)); return cloud.get('likes'); }",
  );
  await api.putDag('liking', { nodes: [{ id: 'like', function: 'like' }], edges: [] });
  await Promise.all(Array.from({ length: 8 }, () => api.invokeDag('liking')));
  await page.goto('/d/liking/live');
  const shares = page.getByTestId('stored-likes').locator('[data-shares]');
  await expect(shares.locator('[data-total]')).toHaveText('24');
  const amounts = await shares.locator('[data-share]').allTextContents();
  expect(amounts.reduce((sum, amount) => sum + Number(amount), 0)).toBe(24);
});

test('each verdict in the Lab stands between the vectors that it compares', async ({ page }) => {
  await page.goto('/lab');
  for (const move of ['A get', 'B get', 'A put', 'B put', 'A commit', 'B commit']) {
    await page.getByRole('button', { name: `Let ${move}` }).click();
    await expect(page.getByRole('button', { name: `Let ${move}` })).toBeHidden();
    await expectTrueVectors(page, move);
  }
  expect((await readVectors(page)).verdicts.map(({ verdict }) => verdict)).toEqual(['concurrent']);
});

test('lesson 5 shows the comparison, the join and the put that covers both', async ({ page }) => {
  const rows = ['{A: 1}', '{B: 1}', '{A: 1, B: 1}', '{A: 1, B: 1, C: 1}'].map(parseLabel);
  await page.goto('/learn/two-signs-at-once?step=3');
  for (const worker of ['A', 'B'])
    await expect(page.getByTestId(`cache-${worker}`).getByTestId('version')).toHaveAttribute(
      'aria-label',
      `{${worker}: 1}`,
    );
  await expect(page.locator('[data-comparison]'), 'the open question hides it').toBeHidden();
  await page.getByRole('radio').first().click();
  await expect(page.locator('[data-comparison]').getByTestId('version')).toHaveCount(2);
  for (const [step, count] of [
    [4, 3],
    [6, 4],
  ]) {
    await page.goto(`/learn/two-signs-at-once?step=${step}`);
    const vectors = page.locator('[data-comparison]').getByTestId('version');
    await expect(vectors).toHaveCount(count ?? 0);
    const labels = await vectors.evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel ?? ''));
    expect(labels.map(parseLabel)).toEqual(rows.slice(0, count));
    await expectTrueVectors(page, `step ${step}`);
  }
});
