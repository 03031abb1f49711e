/**
 * A key is created, found, edited and deleted with the keyboard, and keeps its history.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

const KEY = 'Größe/100% %2F?#<b>🌧/history';

test('a key with special characters is edited by keyboard', async ({ api, page, studio }) => {
  await api.installExample('timeline');
  const now = page.getByRole('region', { name: 'Value now' });
  const save = async (text: string) => {
    await page.getByLabel('Value, as JSON').fill(text);
    await studio.press('Tab', 'Tab', 'Enter');
  };
  await page.goto('keys');
  await expect(page.getByRole('link', { name: 'posts:ann' })).toBeVisible();
  await expectAccessible(page, 'keys');
  await studio.tabTo('new-key');
  await studio.press('Enter');
  await page.getByLabel('Key', { exact: true }).fill(KEY);
  await save('small');
  await expect(page.getByRole('alert')).toContainText('not JSON');
  await save('[7615917337495251231]');
  await expect(page.getByRole('alert')).toContainText('as text');
  await save('1e400');
  await expect(page.getByRole('alert')).toContainText('beyond');
  await expectAccessible(page, 'new key');
  await save('"small"');
  await expect(now).toContainText('"small"');

  // K, as a Russian keyboard sends it.
  await page.locator('body').dispatchEvent('keydown', { key: 'л', code: 'KeyK' });
  await expect(page.getByLabel('Key contains')).toBeFocused();
  await page.getByLabel('Key contains').fill('% %2f');
  await expect(page.getByRole('table').getByRole('link')).toHaveText([KEY]);
  await studio.find('größe', KEY);
  await expect(now).toBeVisible();
  await page.reload();
  await studio.tabTo('edit-key');
  await studio.press('Enter');
  await api.putKey(KEY, 'medium');
  await save('"large"');
  await expect(page.getByRole('alert')).toContainText('while you were editing');
  await studio.expectSideBySide('medium', 'large');
  await expectAccessible(page, 'key conflict');
  await studio.answer('Save anyway');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect((await api.key(KEY)).value).toBe('large');

  await studio.tabTo('delete-key');
  await studio.press('Enter');
  await api.putKey(KEY, 'huge');
  await studio.answer('Delete key');
  await studio.expectSideBySide('huge', 'large');
  await studio.answer('Delete key anyway');
  await expect(now).toContainText('absent');
  expect(await api.findKey(KEY)).toBeUndefined();
  await expect(page.getByTestId('version-row')).toHaveText([
    /deleted/u,
    /huge/u,
    /large/u,
    /medium/u,
    /small/u,
  ]);
});
