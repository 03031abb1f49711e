/**
 * Story: state a rule in the Lab, find the order that breaks it, and keep that order as a test.
 */
import { readFile } from 'node:fs/promises';
import { deflateSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { chooseRule, levelCells, untilSearched, writeRule } from '../drivers/play-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';

const source = `export default async (cloud) => cloud.put('n', (await cloud.get('n')) + 1)`;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openCounter(page: Page, otherRuns: readonly string[], grain: string): Promise<void> {
  const experiment = {
    stormglass: 1,
    dag: { name: 'counter', nodes: [{ id: 'add', function: 'add' }], edges: [] },
    functions: [{ name: 'add', source }],
    data: [{ key: 'n', value: 0 }],
    runs: otherRuns.map((name) => ({ name, function: 'add', placement: { add: 'w2' } })),
    placement: { add: 'w1' },
    caches: { w1: [] },
    level: 'lww',
    grain,
  };
  await switchTo(page, `/lab#x=${deflateSync(JSON.stringify(experiment)).toString('base64url')}`);
  await button(page, 'Start').press('Enter');
}

async function searchFor(page: Page, rule: string): Promise<void> {
  await chooseRule(page, /(?:Write a|Edit the) rule/u);
  await writeRule(page, `export default ${rule}`);
  await page.keyboard.press('ControlOrMeta+Enter');
}

async function breakBy(page: Page, title: string): Promise<void> {
  await chooseRule(page, title);
  await button(page, 'Try to break it').click();
}

test('a rule is searched, and the verdict says what it covers', async ({ page }) => {
  await test.step('a lost update hides among whole calls, and is found among accesses', async () => {
    const sentence = page.getByTestId('step-sentence');
    await openCounter(page, ['other'], 'call');
    await breakBy(page, 'No write is lost');
    await expect(sentence).toHaveText('No order breaks the rule. All 2 were tried.');
    await button(page, 'No order found').click();
    await expect(page.getByTestId('scope')).toContainText('Not varied: races inside a call');
    await button(page, 'Try each access').press('Enter');
    await untilSearched(page);
    await expect(sentence).toContainText('This order loses a write.');
    await expect(page.getByTestId('step-panel')).toContainText('that was unavoidable');
    await expect(levelCells(page).nth(5)).toHaveText('Causal cut prevents it');
    await expectAccessible(page, 'a find');

    const download = page.waitForEvent('download');
    await button(page, 'Save as a test').press('Enter');
    expect(JSON.parse(await readFile(await (await download).path(), 'utf8'))).toMatchObject({
      rule: { title: 'No write is lost' },
      schedule: expect.stringContaining('put n'),
    });

    await expect(page.getByTestId('step-number')).toContainText('7');
  });

  await test.step('a run alone gets no verdict, and a misspelt key no tick', async () => {
    const sentence = page.getByTestId('step-sentence');
    await openCounter(page, [], 'access');
    await breakBy(page, 'No write is lost');
    await button(page, 'No order found').click();
    await expect(page.getByRole('region', { name: 'Where it holds' })).toContainText(
      'Causal cut no verdict',
    );
    await expect(sentence).toHaveText('No verdict: nothing ran side by side.');
    await expect(page.getByTestId('tick')).toHaveCount(0);

    await button(page, 'Code and data').click();
    await page.getByRole('tab', { name: 'Outside writes' }).click();
    await button(page, 'Add a write').click();
    await page.getByLabel('Key', { exact: true }).fill('n');
    await page.getByLabel('Value', { exact: true }).fill('7');
    await button(page, 'Apply').click();
    await button(page, 'Try to break it').click();
    await expect(page.getByTestId('step-tracks')).toContainText('gets 0');

    await searchFor(page, `({ keys }) => !(keys['m'] < 0)`);
    await expect(
      page.getByText('No order ever had a key m. The store had n.').first(),
    ).toBeVisible();
    await expect(page.getByTestId('tick')).toHaveCount(0);
  });

  await test.step('a faulty rule is explained, and a long search can be stopped', async () => {
    const sentence = page.getByTestId('step-sentence');
    await openCounter(page, ['b', 'c', 'd'], 'access');
    await searchFor(page, '({ read }) => read.dan.n === 0');
    await expect(page.getByRole('main')).toContainText('read.dan is undefined.');
    await searchFor(page, '() => 1 +');
    await expect(page.getByRole('alert')).toContainText('The rule cannot be read');
    await searchFor(page, '({ keys }) => keys.n >= 0');
    await expect(sentence).toContainText('None breaks it so far.');
    await button(page, 'Stop').press('Enter');
    await expect(sentence).toHaveText(/^Stopped\. \d+ orders? tried/u);
  });
});
