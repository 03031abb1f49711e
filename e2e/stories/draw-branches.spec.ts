/** Story: branches stand side by side, and the editor lays them out until a card is moved. */
import type { Page } from '@playwright/test';
import { must } from '@stormglass/core';
import { BlockDriver } from '../drivers/block-driver.ts';
import { idle } from '../drivers/idle.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

const boxOf = async (page: Page, testId: string) =>
  must(await page.getByTestId(testId).boundingBox(), `a box of ${testId}`);

test('each outcome of a wait stands above its own card, again after a move and Tidy', async ({
  studio,
  page,
}) => {
  const block = new BlockDriver(page);
  await studio.open();
  await studio.startEmpty();
  await block.add('Wait');
  const cards = { Yes: 'put', No: 'put2', 'Timed out': 'put3' };
  for (const outcome of Object.keys(cards)) {
    await page.getByTestId(`output-approve-${outcome}`).click();
    await block.add('Put a key');
  }
  async function expectSideBySide(): Promise<void> {
    await block.fit();
    const { y } = await boxOf(page, 'node-put');
    for (const [outcome, id] of Object.entries(cards)) {
      const label = await boxOf(page, `output-approve-${outcome}`);
      const card = await boxOf(page, `node-${id}`);
      expect(card.y).toBe(y);
      expect(label.x + label.width / 2).toBeGreaterThan(card.x);
      expect(label.x + label.width / 2).toBeLessThan(card.x + card.width);
    }
  }
  await expectSideBySide();
  await studio.selectNode('put3');
  await studio.press('Alt+ArrowDown');
  await idle(page);
  expect((await boxOf(page, 'node-put3')).y).toBeGreaterThan((await boxOf(page, 'node-put')).y);
  await page.getByRole('button', { name: 'Tidy' }).click();
  await expectSideBySide();
});

test('New DAG leaves the console empty while the replay moves', async ({ studio, page }) => {
  const logged: string[] = [];
  page.on('console', (message) => logged.push(message.text()));
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await studio.open();
  await page
    .getByTestId('picture')
    .evaluate(
      (picture) =>
        new Promise((resolve) => picture.addEventListener('mark-started', () => resolve(true))),
    );
  await studio.startEmpty();
  expect(logged).toEqual([]);
});

test('on a phone, the replay’s cache cards end above the store', async ({ studio, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await studio.open();
  await expect(page.getByTestId('cache-w2')).toBeVisible();
  await idle(page);
  const [picture, card] = [await boxOf(page, 'picture'), await boxOf(page, 'cache-w2')];
  const store = must(await page.getByRole('group', { name: 'Store' }).boundingBox(), 'the store');
  expect(card.y + card.height).toBeLessThanOrEqual(store.y);
  expect(store.y + store.height).toBeLessThanOrEqual(picture.y + picture.height + 1);
});
