/**
 * A lesson's task, from the first wrong solution to its functions on the cluster.
 */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test('a learner writes solutions, takes a hint, shares, gives up and goes to the cluster', async ({
  page,
}) => {
  await page.goto('/learn/a-causal-cut?step=99&level=nonsense');
  const main = page.getByRole('main');
  const field = page.getByRole('textbox', { name: 'Your solution' });
  const search = async (solution: string, result: string) => {
    await field.fill(solution);
    await field.press('ControlOrMeta+Enter');
    await expect(main).toContainText(result);
  };
  await press(page, 'Write it yourself');
  await expect(field).toHaveValue('level lww\ncleo.ask@C get audience\ncleo.show@D get photo');
  await search('ann.restrict@A get photo', 'This changes ann.');
  await search('\nplease', 'Line 2');
  await expect(main).not.toContainText('Hint 1');
  await search(
    'cleo.ask@C get audience',
    'Nothing goes wrong, because nothing happens. In some order Cleo has to see the photo.',
  );
  await press(page, 'Hint 1 of 3');
  await expect(page.getByRole('list', { name: 'Hints' }).getByRole('listitem')).toHaveCount(1);
  await search('level causal', 'Fails in some order');
  await expect(page.getByTestId('step-tracks')).toBeVisible();
  await press(page, 'Share');
  const link = await page.getByLabel('Link to this solution').inputValue();
  await expectAccessible(page, 'own solution');
  await expect(main).not.toContainText('Show me');
  await search('level repeatable-read', 'Show me');
  await press(page, 'Show me');
  await expect(main).toContainText('page-publish');
  await expect(main).toContainText('To race it against page-restrict or page-publish');
  await press(page, 'Try it on the cluster');
  await expect(page.locator('.react-flow__node').filter({ hasText: 'show' })).toBeVisible();
  await expect(page.getByText('These are the lesson’s functions and data')).toBeVisible();
  await press(page, 'Dismiss');
  await page.reload();
  await page.getByRole('link', { name: 'Back to the lesson' }).click();
  await expect(page.getByRole('heading', { name: 'Why it holds' })).toBeVisible();
  await page.goto(link);
  await expect(field).toHaveValue(/^level causal\n/u);
});
