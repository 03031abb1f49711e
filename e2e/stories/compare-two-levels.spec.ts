/**
 * A newcomer loses an update on the Lab's start page, compares levels, and passes an experiment on.
 */
import { openLabExample } from '../drivers/play-driver.ts';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectShown, recordTexts } from '../drivers/brief-texts.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const pane = (page: Page, side: 'Left' | 'Right') => page.getByRole('region', { name: `${side}:` });
const cell = (page: Page, step: number) => page.getByRole('button', { name: `Step ${step},` });
const headline = (page: Page) => page.getByTestId('step-sentence');

async function press(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await button(page, name).press('Enter');
}

test('two levels are compared, and the comparison is passed on', async ({ context, page }) => {
  await recordTexts(page, 'button');
  await test.step('a newcomer loses an update, and sees a level that keeps it', async () => {
    await page.goto('/');
    await page.getByRole('link', { name: 'Lab', exact: true }).click();
    await press(page, 'Ann reads', 'Ann writes', 'Ben reads', 'Ben writes');
    await expect(page.getByText('Nothing is lost this way.')).toBeVisible();
    await press(page, 'Start again', 'Ann reads', 'Ben reads', 'Ann writes', 'Ben writes');
    await expect(page.getByText('You broke it: 120 instead of 130.')).toBeVisible();
    await expectAccessible(page, 'start page');

    await press(page, 'See a level that keeps both');
    await expect(headline(page)).toHaveText('First difference: step 4, the commit of balance');
    await expect(page.getByRole('deletion')).toHaveText('110');
    await cell(page, 3).dragTo(cell(page, 2));
    await expect(headline(page)).toHaveText('All 4 steps give the same at both levels.');
    await expect(cell(page, 2)).toHaveAttribute('aria-current', 'step');
    await page.keyboard.press('Alt+ArrowLeft');
    await expect(page.getByText('The steps of ann keep the order of its code.')).toBeVisible();
    await press(page, 'Find a way that differs');
    await expect(headline(page)).toContainText('First difference');
  });

  await test.step('Timeline loses a post at one level, and restarts at another', async () => {
    await switchTo(page, '/lab');
    await openLabExample(page, 'Compare: Timeline');
    await expect(headline(page)).toHaveText('First difference: step 10, compare reads posts:ann');
    await expect(pane(page, 'Left').getByRole('deletion')).toHaveText(
      '+ ann-2-pictures-of-the-storm',
    );
    await expect(pane(page, 'Right')).toContainText('2 values');
    await expectAccessible(page, 'Compare');
    await page.keyboard.press('Alt+ArrowLeft');
    await expect(page.getByText('compare cannot come before cleo.')).toBeVisible();
    await page.keyboard.press('1');
    await expect(cell(page, 11)).toHaveAccessibleName(/compare returns/u);

    await page.getByRole('button', { name: 'Left level' }).click();
    await page.getByRole('option', { name: 'Repeatable read' }).click();
    await expect(pane(page, 'Left')).toContainText('restarts');
    await page.keyboard.press('n');
    await expect(pane(page, 'Left')).toContainText('does not happen at Repeatable read');
  });

  await test.step('a link opens at the same step, and a large experiment travels as a file', async () => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await switchTo(page, '/lab');
    await openLabExample(page, 'Compare: Missing question');
    await expect(headline(page)).toHaveText('First difference: step 4, thread reads questions');
    await cell(page, 3).click();
    await press(page, 'Copy link');
    await expectShown(page, 'button', /^Copied$/u);
    const link = await page.evaluate(() => navigator.clipboard.readText());
    const other = await context.newPage();
    await other.goto(link);
    await press(other, 'Start');
    await expect(headline(other)).toContainText('step 3, inbox reads answers');
    await other.keyboard.press('Backspace');
    await press(other, 'Find a way that differs');
    await expect(headline(other)).toContainText('thread reads questions');

    await other.goto(link.slice(0, -20));
    await expect(other.getByText('This link is cut off')).toBeVisible();
    await openLabExample(other, 'Play: Weather');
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
