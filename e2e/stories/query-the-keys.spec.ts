/**
 * Orders are shown as a table, get an index, and are filtered and sorted by it.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

test('a heading makes an index, which filters and sorts the table', async ({ api, page }) => {
  for (const [at, status] of ['open', 'paid', 'open'].entries())
    await api.putKey(`order:${at}`, { status, total: 300 - 100 * at });
  await api.putKey('order:2', { status: 'open', total: 150 });
  await Promise.all(Array.from({ length: 52 }, (_, at) => api.putKey(`user:${100 + at}`, at)));
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const names = page.getByRole('table', { name: 'Keys' }).getByRole('link');
  const headline = page.getByRole('heading', { level: 1 });
  await page.goto('keys');
  await button('user: 52').click();
  await expect(names.first()).toHaveText('user:100');
  await button('Next').click();
  await expect(names).toHaveText(['user:150', 'user:151']);
  await button('Previous').click();
  await expect(names).toHaveCount(50);
  await button('order: 3').click();
  await expect(headline).toHaveText('3 keys under order:');

  await button('status').click();
  await page.getByLabel('Fields').fill('status, total');
  await button('Create index').click();
  await expect(names).toHaveText(['order:2', 'order:0', 'order:1']);
  await button(/^status any/u).click();
  await page.getByLabel('Is', { exact: true }).fill('open');
  await page.keyboard.press('Enter');
  await expect(headline).toHaveText('2 of 3 keys under order: have the status open');
  await button('total').click();
  await page.reload();
  await expect(names).toHaveText(['order:0', 'order:2']);

  await button('2 versions of order:2').click();
  await expect(page.getByRole('complementary')).toContainText('total 100 → 150');
  await expectAccessible(page, 'table of keys');
});
