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

/** On the Lab's start page. @param offer such as `Compare: Timeline` */
export async function openLabExample(page: Page, offer: string): Promise<void> {
  await button(page, 'More to break').click();
  await page.getByRole('menuitem', { name: offer }).click();
}
