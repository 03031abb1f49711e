/** The cluster's three places on a single server: a damaged record, replicas, a compaction, an objective. */
import { expectAccessible } from '../drivers/accessibility.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';
import { flipBit } from '../fixtures/data-files.ts';
import { switchTo } from '../drivers/switch-to.ts';

test('a damaged key is named, a key gets a replica, the store is compacted, and an objective is set', async ({
  api,
  ownServer,
  page,
  studio,
}) => {
  const place = (name: string) =>
    page.getByRole('navigation', { name: 'Places' }).getByRole('link', { name });
  const confirm = (name: string) =>
    page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  await api.putKey('orders/17', 'fragile');
  await ownServer.stop();
  flipBit(ownServer.dataDir, 'fragile');
  await ownServer.start();
  await page.goto('/cluster');
  const conditions = page.getByTestId('cluster-conditions');
  await expect(conditions).toContainText('1 record is damaged: the key "orders/17"');
  await api.putKey('orders/17', 'whole');
  await expect(conditions).toBeHidden();

  await api.putKey('likes', 1);
  await switchTo(page, '/keys/likes');
  await page.getByTestId('replica-count').click();
  await page.getByRole('option', { name: '2, the owner included' }).click();
  await expect(page.getByTestId('replicas-state')).toHaveText('On 2 storage nodes, all equal');
  await api.putKey('likes', 2);
  await expect(page.getByRole('region', { name: 'Replicas' })).toContainText('took 1 write');

  await page.getByRole('link', { name: 'Cluster', exact: true }).click();
  await expect(page.getByText(/tombstone/iu)).toHaveCount(0);
  await page.getByRole('button', { name: 'Storage details' }).click();
  await page.getByRole('button', { name: 'Compact now' }).click();
  await confirm('Compact');
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText('was compacted');
  await expectAccessible(page, 'nodes');

  await studio.killWorker('w1');
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText(
    /w1 ended.*replaced.*Of the runs in progress, none started again\./u,
  );

  await place('Scaling').click();
  await page.getByRole('button', { name: 'Change…' }).click();
  await page.getByLabel('Limit in ms').fill('60');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toContainText('Discard what you have typed?');
  await confirm('Keep editing');
  await confirm('Save');
  await expect(page.getByRole('region', { name: 'Settings' })).toContainText('within 60 ms');
});
