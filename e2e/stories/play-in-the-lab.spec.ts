/**
 * Play: choosing what comes next, taking it back, and changing the experiment.
 */
import { deflateSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../accessibility.ts';
import { expect, test } from '../studio-fixture.ts';

const shop = {
  stormglass: 1,
  dag: { name: 'shop', nodes: [{ id: 'quote', function: 'quote' }], edges: [] },
  functions: [
    {
      name: 'quote',
      source: 'export default async (cloud, count) => count * await cloud.get("price")',
    },
  ],
  arguments: { quote: { count: 2 } },
  data: [{ key: 'price', value: 100 }],
  caches: { w1: ['price'] },
  writes: [{ key: 'price', value: 150 }],
  rule: {
    title: 'The price is new',
    source: 'export default ({ read }) => read.quote.price === 150',
  },
};

const panel = (page: Page) => page.getByTestId('step-panel');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function open(page: Page, experiment: object): Promise<void> {
  await page.goto(`/lab#x=${deflateSync(JSON.stringify(experiment)).toString('base64url')}`);
  await button(page, 'Start').press('Enter');
  await expect(page.getByTestId('step-number')).toHaveText('Step 0');
}

async function expectAfter(page: Page, keys: string, sentence: string): Promise<void> {
  for (const key of keys.split(' ')) await page.keyboard.press(key);
  await expect(page.getByTestId('step-sentence')).toContainText(sentence);
}

test('a held update breaks the rule, and a second way keeps it @quick', async ({ page }) => {
  await open(page, shop);
  await expectAfter(page, '2 h Enter', 'quote reads a stale price');
  await expect(page.getByRole('list', { name: 'Held back' })).toContainText('price reaches w1');
  await expect(panel(page)).toContainText('has had a newer one');
  await expect(panel(page).getByRole('link')).toHaveCount(0);
  await button(page, 'Compare with the write that it missed').click();
  await expect(panel(page)).toContainText('Neither knows the other');
  await expectAfter(page, 'Escape End', 'The client has the answer');
  await expect(page.getByTestId('verdict')).toHaveText('The rule is broken after step 3.');

  await expectAfter(page, 'ArrowLeft Backspace ArrowLeft 2', 'price reaches w1');
  await expectAccessible(page, 'Play with two ways');
  await expectAfter(page, 'Space', 'The client has the answer');
  await expect(page.getByTestId('verdict')).toHaveText('The rule holds.');
  await expect(panel(page).locator('pre')).toHaveText('300');

  await page.reload();
  await button(page, 'Way 1').press('Enter');
  await expect(panel(page).locator('pre')).toHaveText('200');
});

test('a crash empties the cache that a dropped update left stale', async ({ page }) => {
  await open(page, shop);
  await page.getByTestId('choice-disc').filter({ hasText: 'another run writes' }).click();
  await expectAfter(page, 'd', 'The update of price for w1 is lost');
  await expectAfter(page, '2', 'w1 crashes, with quote on it');
  await expectAfter(page, 'r', 'quote reads price from the store');
  await expectAfter(page, 'End', 'The client has the answer');
  await expect(panel(page)).toContainText('Result, after 2 attempts');
});

test('inputs and data can be changed, and another run gets its own inputs', async ({ page }) => {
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

test('each link asks for consent, and a function that waits gets an answer', async ({ page }) => {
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
