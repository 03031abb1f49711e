/**
 * Play: one order of events breaks a rule, and another keeps it.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { button, expectAfter, open, shop } from '../drivers/play-driver.ts';
import { panel } from '../drivers/step-driver.ts';

test('a held update breaks the rule, and a second way keeps it', async ({ page }) => {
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
