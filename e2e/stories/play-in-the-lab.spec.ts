/**
 * Play: choosing what comes next, taking it back, and changing the experiment.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { button, expectAfter, open, openLabExample, shop } from '../drivers/play-driver.ts';
import { panel } from '../drivers/step-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';

test('an experiment is played with faults, other data and other code', async ({ page }) => {
  await test.step('a crash empties the cache that a dropped update left stale', async () => {
    await open(page, shop);
    await page.getByTestId('choice-disc').filter({ hasText: 'another run writes' }).click();
    await expectAfter(page, 'd', 'The update of price for w1 is lost');
    await expectAfter(page, '2', 'w1 crashes, with quote on it');
    await expectAfter(page, 'r', 'quote reads price from the store');
    await expectAfter(page, 'End', 'The client has the answer');
    await expect(panel(page)).toContainText('Result, after 2 attempts');
  });

  await test.step('inputs and data can be changed, and another run gets its own inputs', async () => {
    await open(page, { ...shop, writes: [] });
    await expectAfter(page, 'End', 'The client has the answer');
    await button(page, 'Code and data').click();
    await page.getByRole('tab', { name: 'Inputs' }).click();
    await page.getByLabel('quote.count').clear();
    await button(page, 'Apply').click();
    await expect(page.getByRole('dialog')).toContainText('count of quote is required.');
    await page.getByLabel('quote.count').fill('3');
    await page.getByRole('tab', { name: 'Data' }).click();
    await page.getByLabel('price', { exact: true }).fill('7');
    await expectAccessible(page, 'the data of an experiment');
    await page.keyboard.press('Enter');
    await expect(panel(page).locator('pre')).toHaveText('21');

    await page.keyboard.press('1');
    await page.getByLabel('quote.count').fill('5');
    await expectAfter(page, 'Enter', 'run2 · The run starts');
    await expectAfter(page, 'End', 'run2 · The client has the answer');
    await expect(panel(page).locator('pre')).toHaveText(['21', '35']);

    await button(page, 'Code and data').click();
    await page.getByRole('tab', { name: 'Inputs' }).click();
    await page.getByLabel('Name', { exact: true }).fill('ben');
    await page.getByRole('tab', { name: 'Graph' }).click();
    await page.getByLabel('Node', { exact: true }).fill('offer');
    await expectAccessible(page, 'the graph of an experiment');
    await button(page, 'Apply').click();
    await expect(page.getByTestId('step-node-offer')).toBeVisible();
    await expectAfter(page, 'End', 'The client has the answer');
    await expect(panel(page).locator('pre')).toHaveText(['21', '35']);
    await expect(panel(page)).toContainText('ben');
  });

  await test.step('each link asks for consent, and a function that waits gets an answer', async () => {
    const withCode = (body: string) => ({
      ...shop,
      writes: [],
      functions: [{ name: 'quote', source: `export default (count) => ${body}` }],
    });
    await open(page, withCode('{ throw new Error("sold out"); }'));
    await expectAfter(page, 'End', 'The run fails');
    await expect(panel(page).locator('pre')).toContainText('sold out');

    await open(page, withCode('new Promise(() => {})'));
    await page.getByLabel('Answer of quote').fill('42');
    await page.keyboard.press('Enter');
    await button(page, '1, quote returns on w1').click();
    await expect(panel(page).locator('pre')).toHaveText('42');
  });

  await test.step('dropped gossip leaves a replica behind until it is sent again', async () => {
    const take = (line: string) =>
      page.locator(`li[data-line^="${line}"]`).getByRole('button').first().click();
    const lanes = page.getByTestId('replica-lane');
    await switchTo(page, '/lab');
    await openLabExample(page, 'Play: Likes');
    for (const line of [
      'start ben',
      'ben.addLike@w2 merge',
      'ben.addLike@w2 return',
      'gossip likes:storm from s2 to s1',
    ])
      await take(line);
    await expect(lanes).toHaveText(['s1 owner 11', 's2 replica 11', 's3 replica 10']);
    await page.getByRole('button', { name: 'Drop: s2 tells s3' }).click();
    for (const line of ['wait', 'gossip likes:storm from s2 to s3']) await take(line);
    await expect(lanes.last()).toHaveText('s3 replica 11');
  });
});
