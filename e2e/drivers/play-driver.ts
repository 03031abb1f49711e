/** An experiment for the stories about the Lab's Play, and the actions that they share. */
import { deflateSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';

export const shop = {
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

export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

export async function open(page: Page, experiment: object): Promise<void> {
  await page.goto(`/lab#x=${deflateSync(JSON.stringify(experiment)).toString('base64url')}`);
  await button(page, 'Start').press('Enter');
  await expect(page.getByTestId('step-number')).toHaveText('Step 0');
}

export async function expectAfter(page: Page, keys: string, sentence: string): Promise<void> {
  for (const key of keys.split(' ')) await page.keyboard.press(key);
  await expect(page.getByTestId('step-sentence')).toContainText(sentence);
}

/** By keys, since the editor may put its own selection back between the two steps of `fill`. */
export async function writeRule(page: Page, source: string): Promise<void> {
  const editor = page.getByRole('textbox', { name: 'Code of the rule' });
  await editor.click();
  await editor.press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

/** @param title such as `Timeline, at two levels` */
export async function openLabExample(page: Page, title: string): Promise<void> {
  await page.getByRole('button', { name: 'open an example' }).click();
  await page.getByRole('menuitem', { name: title }).first().click();
}

export async function chooseRule(page: Page, title: string | RegExp): Promise<void> {
  await page.getByRole('button', { name: /^Rule /u }).click();
  await page.getByRole('menuitemradio', { name: title }).click();
}

/**
 * Waits until a search has a find and has ended at every level. That takes as long as the machine is slow,
 * so only the test's own limit ends a hang.
 */
export async function untilSearched(page: Page): Promise<void> {
  await button(page, 'The search found this order.').waitFor({ timeout: 0 });
  await button(page, 'Try to break it').waitFor({ timeout: 0 });
}

/** The cells of the strip. */
export const levelCells = (page: Page) =>
  page.getByRole('group', { name: 'Levels' }).getByRole('button');

/** Opens the panel of the step, unless it is open. */
export async function expectResults(
  page: Page,
  results: readonly (string | RegExp)[],
): Promise<void> {
  const link = page.getByRole('button', { name: 'Results', exact: true });
  if ((await link.getAttribute('aria-expanded')) === 'false') await link.click();
  await expect(page.getByTestId('step-panel').locator('pre')).toHaveText([...results]);
}
