/**
 * The Lab: one order of events breaks a rule, and another keeps it.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import {
  button,
  expectAfter,
  expectResults,
  levelCells,
  open,
  shop,
} from '../drivers/play-driver.ts';
import { openReason, panel } from '../drivers/step-driver.ts';

test('a held update breaks the rule, and a second order keeps it', async ({ page }) => {
  await open(page, shop);
  await expectAfter(page, '2 h Enter', 'A gets 100, which is stale. The store has 150.');
  await expect(page.getByRole('group', { name: 'price reaches w1' })).toContainText('held');
  await expect(page.getByTestId('step-code').locator('[aria-current]')).toContainText('gets 100');
  await expect(button(page, 'Why did it get 100?')).toBeVisible();
  await openReason(page);
  await expect(panel(page)).toContainText('has had a newer one');
  await expect(panel(page).getByRole('link')).toHaveCount(0);
  await button(page, 'Compare with the write that it missed').click();
  await expect(panel(page)).toContainText('Neither knows the other');
  await expectAfter(page, 'Escape End', 'The client has the answer');
  await expect(page.getByTestId('verdict')).toHaveText('The rule is broken after step 3.');
  await expect(levelCells(page).first()).toContainText('breaks the rule');

  await expectAfter(page, 'Escape ArrowLeft Backspace ArrowLeft 2', 'price reaches w1');
  await expectAccessible(page, 'the Lab with two orders');
  await expectAfter(page, 'Space', 'The client has the answer');
  await expect(page.getByTestId('verdict')).toHaveText('The rule holds.');
  await expectResults(page, ['300']);

  await page.reload();
  await button(page, 'Order 2').click();
  await page.getByRole('menuitemradio', { name: 'Order 1' }).click();
  await expectResults(page, ['200']);
});
