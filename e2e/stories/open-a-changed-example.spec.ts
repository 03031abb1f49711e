/**
 * An example's card opens the original example, even after somebody has changed it.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

test('a changed DAG is copied, and only the example’s own data is restored', async ({
  page,
  studio,
  api,
}) => {
  await api.installExample('composition');
  await api.putDag('composition', { nodes: [{ id: 'square', function: 'square' }], edges: [] });
  await studio.open();
  await studio.openExample('composition');
  await studio.expectNote(/composition was changed. This is a copy/u);
  await studio.run();
  await studio.expectResult(25);

  await api.putKey('user:ann', 'mine');
  await switchTo(page, './');
  await studio.openExample('timeline');
  await studio.expectNote(/You have keys like this example’s/u);
  await studio.run();
  await studio.expectSucceeded('compare');

  await api.putKey('example:user:ann', 'changed');
  await switchTo(page, './');
  await page.getByTestId('example-timeline').click();
  await expect(page.getByRole('dialog')).toContainText('example:user:ann');
  await expectAccessible(page, 'restore');
  await page.getByRole('button', { name: 'Restore' }).click();
  await expect(page).toHaveURL('d/timeline');
  expect((await api.key('example:user:ann')).value).toEqual({ name: 'Ann' });
  expect((await api.key('user:ann')).value).toBe('mine');
});
