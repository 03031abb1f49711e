/**
 * Step leads from the start of a run to its conflict, and a link opens the same moment.
 */
import { expectShown, recordTexts } from '../drivers/brief-texts.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import {
  arrowLine,
  expectAfter,
  panel,
  sentence,
  openStep,
  runTimeline,
} from '../drivers/step-driver.ts';

const CONFLICT = 'compare reads posts:ann: two values, and neither knows the other';

test('by keyboard from the start to a conflict, and a link opens the same moment', async ({
  page,
  studio,
  context,
}) => {
  await recordTexts(page, 'button');
  await runTimeline(studio, 'causal');
  await openStep(page);
  await expectAfter(page, 'Home', /^The run starts: 6 nodes/u);
  await expect(page.getByTestId('step-node-compare')).toContainText('waits for cleo and dan');
  await expectAfter(page, 'ArrowRight', /^(?:phone|laptop) starts on w/u);
  await expectAfter(page, 'c', CONFLICT);
  await expect(arrowLine(page)).toContainText(/cloud\.siblings.*gets 2 values/u);
  await expect(page.getByTestId('step-verdict')).toContainText('Concurrent');
  for (const name of [/^\{w1: [1-9]\S*, w2: 0[,}]/u, /^\{w1: 0, w2: [1-9]/u])
    await expect(page.getByRole('img', { name }).first()).toBeInViewport({ ratio: 1 });
  await studio.press('y');
  await expect(page.getByTestId('read-rule')).toBeFocused();
  await page.getByTestId('step-more').click();
  await expect(panel(page)).toContainText(/store s\d.*older until step/u);
  await expect(
    page.getByText(/(?:phone and laptop|laptop and phone) wrote concurrently/u),
  ).toBeVisible();

  await studio.press('k');
  await page
    .getByRole('dialog', { name: 'Follow' })
    .getByRole('textbox')
    .pressSequentially('following:dan');
  await expect(page.getByRole('menuitem')).toHaveAttribute('data-focused');
  await studio.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expectAfter(page, 'Shift+ArrowLeft', /^dan reads following:dan/u);

  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('button', { name: 'Copy link' }).press('Enter');
  await expectShown(page, 'button', /^Copied$/u);
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await expect(page).toHaveURL(link);
  const other = await context.newPage();
  await other.goto(link);
  await expect(sentence(other)).toHaveText(/^dan reads following:dan/u);
  await expect(other.getByRole('button', { name: 'Follow: following:dan' })).toBeVisible();
});
