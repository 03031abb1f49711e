/** The cluster's three places on a single server: replicas of a key, a compaction, and an objective. */
import { expectAccessible } from '../drivers/accessibility.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

test('a key gets a replica, the store is compacted, and an objective is set', async ({
  api,
  page,
}) => {
  const place = (name: string) =>
    page.getByRole('navigation', { name: 'Places' }).getByRole('link', { name });
  const confirm = (name: string) =>
    page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  await api.putKey('likes', 1);
  await page.goto('/keys/likes');
  await page.getByTestId('replica-count').click();
  await page.getByRole('option', { name: '2, the owner included' }).click();
  await expect(page.getByTestId('replicas-state')).toHaveText('On 2 storage nodes, all equal');
  await api.putKey('likes', 2);
  await expect(page.getByRole('region', { name: 'Replicas' })).toContainText('took 1 write');

  await page.getByRole('link', { name: 'Cluster', exact: true }).click();
  await page.getByRole('button', { name: 'Compact now' }).click();
  await confirm('Compact');
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText('was compacted');
  await expectAccessible(page, 'nodes');

  await place('Scaling').click();
  await page.getByRole('button', { name: 'Change…' }).click();
  await page.getByLabel('Limit in ms').fill('60');
  await confirm('Save');
  await expect(page.getByRole('region', { name: 'Settings' })).toContainText('within 60 ms');
});
