/**
 * The Lab: choosing what comes next, undoing it, and changing the experiment.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import {
  button,
  expectAfter,
  expectResults,
  open,
  openLabExample,
  shop,
} from '../drivers/play-driver.ts';
import { panel } from '../drivers/step-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';

test('an experiment is played with faults, other data and other code', async ({ page }) => {
  await test.step('a crash empties the cache that a dropped update left stale', async () => {
    await open(page, shop);
    await page.getByRole('button', { name: 'Let it write' }).click();
    await expectAfter(page, 'd', 'The update of price for w1 is lost');
    await expectAfter(page, '2', 'w1 crashes, with quote on it');
    await expectAfter(page, 'r', 'A gets 150.');
    await expectAfter(page, 'End', 'The client has the answer');
    await expectResults(page, ['300']);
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
    await expectResults(page, ['21']);

    await page.keyboard.press('1');
    await page.getByLabel('quote.count').fill('5');
    await expectAfter(page, 'Enter', 'B starts.');
    await expectAfter(page, 'End', 'B · The client has the answer');
    await expect(panel(page).locator('pre')).toHaveText(['21', '35']);

    await button(page, 'Code and data').click();
    await page.getByRole('tab', { name: 'Inputs' }).click();
    await page.getByLabel('Name', { exact: true }).fill('ben');
    await page.getByRole('tab', { name: 'Graph' }).click();
    await page.getByLabel('Node', { exact: true }).fill('offer');
    await expectAccessible(page, 'the graph of an experiment');
    await button(page, 'Apply').click();
    await expect(page.getByTestId('step-code').first()).toContainText('offer');
    await expectAfter(page, 'End', 'The client has the answer');
    await expect(panel(page).locator('pre')).toHaveText(['21', '35']);
    await expect(panel(page)).toContainText('Result of B');
  });

  await test.step('each link asks for consent, and a function that waits gets an answer', async () => {
    const withCode = (body: string) => ({
      ...shop,
      writes: [],
      functions: [{ name: 'quote', source: `export default (count) => ${body}` }],
    });
    await open(page, withCode('{ throw new Error("sold out"); }'));
    await expectAfter(page, 'End', 'The run fails');
    await expectResults(page, [/sold out/u]);

    await open(page, withCode('new Promise(() => {})'));
    await button(page, 'Answer for quote…').click();
    await page.getByLabel('Answer of quote').fill('42');
    await page.keyboard.press('Enter');
    await button(page, 'Let A return').click();
    await expectResults(page, ['42']);
  });

  await test.step('dropped gossip leaves a replica behind until it is sent again', async () => {
    const press = (name: string) => page.getByRole('button', { name }).first().click();
    const replicas = page.getByTestId(/^stored-s/u);
    await switchTo(page, '/lab');
    await openLabExample(page, 'Likes');
    for (const name of ['Let B start', 'Let B merge', 'Let B commit', 'Deliver: s2 tells s1'])
      await press(name);
    await expect(replicas).toHaveText([/s1 owner 11/u, /s2 up to date 11/u, /s3 behind 10/u]);
    await expectAccessible(page, 'replicas');
    await press('More: s2 tells s3');
    await page.getByRole('menuitem', { name: 'Drop it' }).click();
    await expect(page.getByTestId('step-sentence')).toContainText('is lost');
    await press('More steps');
    await page.getByRole('menuitem', { name: 'until a retry' }).click();
    await press('Deliver: s2 tells s3');
    await expect(replicas.last()).toHaveText(/up to date 11/u);
  });

  await test.step('a wait and a request are answered at their nodes', async () => {
    await open(page, {
      stormglass: 1,
      dag: {
        name: 'refund',
        nodes: [
          { id: 'approve', wait: { prompt: 'Refund this order?' } },
          { id: 'pay', function: 'pay' },
        ],
        edges: [{ from: 'approve', to: 'pay', parameter: 'amount' }],
      },
      functions: [
        {
          name: 'pay',
          source:
            'export default async (amount) =>\n  amount + (await fetch("https://bank.test/pay")).status',
        },
      ],
    });
    await expect(page.getByTestId('step-code')).toContainText('Refund this order?');
    await button(page, 'Answer approve…').click();
    await page.getByLabel('Value for approve').fill('7');
    await expectAccessible(page, 'a wait');
    await page.keyboard.press('Enter');
    await button(page, 'Let pay fetch').click();
    await button(page, 'Respond to pay…').click();
    await button(page, 'Respond').click();
    await button(page, 'Let pay return').click();
    await expectResults(page, ['207']);
  });
});
