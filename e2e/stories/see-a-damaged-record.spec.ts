import { flipBit } from '../fixtures/data-files.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

test('the cluster view names a damaged key until it is written again', async ({
  page,
  api,
  ownServer,
}) => {
  await api.putKey('orders/17', 'fragile');
  await ownServer.stop();
  flipBit(ownServer.dataDir, 'fragile');
  await ownServer.start();
  await page.goto('/cluster');
  const conditions = page.getByTestId('cluster-conditions');
  await expect(conditions).toContainText('1 record is damaged: the key "orders/17"');
  await api.putKey('orders/17', 'whole');
  await expect(conditions).toBeHidden();
});
