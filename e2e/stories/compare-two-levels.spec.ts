/**
 * A newcomer loses an update in the Lab, compares levels, and passes an experiment on.
 */
import { chooseRule, levelCells, openLabExample, untilSearched } from '../drivers/play-driver.ts';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { expectShown, recordTexts } from '../drivers/brief-texts.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const pane = (page: Page, side: 'Left' | 'Right') =>
  page.getByTestId('picture').nth(Number(side === 'Right'));
const cell = (page: Page, step: number) => page.locator(`[data-step='${step}']`).last();
const headline = (page: Page) => page.getByTestId('step-sentence');

async function press(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await button(page, name).press('Enter');
}

test('two levels are compared, and the comparison is passed on', async ({ context, page }) => {
  await recordTexts(page, 'button');
  await test.step('a newcomer loses an update, and sees a level that keeps it', async () => {
    await page.goto('/');
    await page.getByRole('link', { name: 'Lab', exact: true }).click();
    await press(page, 'Let A get', 'Let A put', 'Let A commit');
    await expect(page.getByTestId('step-verdict')).toContainText('Stale');
    await expect(levelCells(page).first()).toHaveText('Last writer wins');
    await expectLegible(page, 'an update on its way');
    await press(page, 'Let B get');
    await expect(headline(page)).toHaveText('B gets 100, which is stale. The store has 110.');
    await press(page, 'Let B put', 'Let B commit');
    await expect(headline(page)).toContainText(
      'An update is lost. Both added, but the balance is 120, and not 130.',
    );
    await expect(levelCells(page)).toContainText([
      ...Array.from({ length: 6 }, () => 'loses an update'),
      'B starts again',
    ]);
    await expectAccessible(page, 'a lost update');
    await expectLegible(page, 'a lost update');
    await press(page, 'Try to break it');
    await untilSearched(page);
    await expect(levelCells(page).last()).toContainText('prevents it');

    await press(page, 'Two levels');
    await expect(headline(page)).toHaveText('First difference: the commit of balance.');
    await expect(pane(page, 'Left')).toContainText('Nobody was told.');
    await cell(page, 5).dragTo(cell(page, 3));
    await expect(cell(page, 3)).toHaveAttribute('title', /B.deposit reads/u);
    await expect(cell(page, 3)).toHaveAttribute('aria-current', 'step');
    await cell(page, 4).click();
    await expect(cell(page, 4)).toHaveAttribute('aria-current', 'step');
    await page.keyboard.press('Alt+ArrowRight');
    await expect(page.getByText('The steps of deposit keep the order of its code.')).toBeVisible();
  });

  await test.step('Timeline loses a post at one level, and restarts at another', async () => {
    await switchTo(page, '/lab');
    await openLabExample(page, 'Timeline, at two levels');
    await expect(headline(page)).toHaveText('First difference: compare reads posts:ann.');
    await expect(pane(page, 'Left')).toContainText('its value replaced laptop’s');
    await expect(pane(page, 'Right')).toContainText('2 values');
    await expectAccessible(page, 'two levels');
    await page.keyboard.press('Alt+ArrowLeft');
    await expect(page.getByText('compare cannot come before cleo.')).toBeVisible();
    await expect(cell(page, 11)).toHaveAttribute('title', /compare returns/u);

    await page.getByRole('button', { name: 'Left level' }).click();
    await page.getByRole('menuitemradio', { name: 'Repeatable read' }).click();
    await expect(pane(page, 'Left')).toContainText('restarts');
    await page.keyboard.press('n');
    await expect(pane(page, 'Left')).toContainText('does not happen at Repeatable read');
  });

  await test.step('a link opens at the same step, and a large experiment travels as a file', async () => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await switchTo(page, '/lab');
    await openLabExample(page, 'Missing question, at two levels');
    await expect(headline(page)).toHaveText('First difference: A’s thread reads questions.');
    await cell(page, 3).click();
    await press(page, 'Copy link');
    await expectShown(page, 'button', /^Copied$/u);
    const link = await page.evaluate(() => navigator.clipboard.readText());
    const other = await context.newPage();
    await other.goto(link);
    await press(other, 'Start');
    await expect(headline(other)).toContainText('inbox gets');
    await chooseRule(other, 'Both levels agree');
    await press(other, 'Try to break it');
    await expect(headline(other)).toContainText('thread reads questions');

    await other.goto(link.slice(0, -20));
    await expect(other.getByText('This link is cut off')).toBeVisible();
    await openLabExample(other, 'Weather');
    await expect(other).toHaveTitle(/weather/u);
    await press(other, 'Copy link');
    const saving = other.waitForEvent('download');
    await other
      .getByRole('dialog', { name: 'KB. A link holds 8.' })
      .getByText('Save a file')
      .click();
    await page.locator('input[type=file]').setInputFiles(await (await saving).path());
    await expect(page).toHaveTitle(/weather/u);
    await expect(button(page, 'Start')).toBeVisible();

    const dataTransfer = await page.evaluateHandle(() => {
      const dropped = new DataTransfer();
      dropped.items.add(new File([], 'notes.json'));
      return dropped;
    });
    await page.getByRole('main').dispatchEvent('drop', { dataTransfer });
    await expect(page.getByRole('dialog')).toContainText('notes.json is empty.');
  });
});
