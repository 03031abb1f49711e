/**
 * The page of a cluster: the machine that serves the live stream is killed there, and the page continues.
 */
import { expect, test } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { shareCluster } from '../fixtures/cluster-fixture.ts';
import { StudioDriver } from '../drivers/studio-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';

const shared = shareCluster();

test('the controller is killed on the cluster’s page, its storage nodes move, and runs continue', async ({
  page,
}) => {
  const { cluster } = shared();
  const controller = await cluster.controller();
  const id = await cluster.idOf(controller);
  const studio = new StudioDriver(page);
  await page.goto(cluster.machines.find((machine) => machine !== controller)!.url);
  await studio.openExample('composition');
  await studio.run();
  await studio.expectResult(25);
  await switchTo(page, '/cluster');
  await expect(page.getByTestId('cluster-conditions')).toContainText('no synchronous standby');
  await expect(page.getByTestId(`machine-${id}`)).toContainText('controller');
  const held = page.getByTestId(`machine-${id}`).getByTestId(/^storage-/u);
  await expect.poll(async () => [10, 11].includes(await held.count())).toBe(true);
  const heldCount = await held.count();

  await page.getByTestId(`kill-${id}`).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: `Kill ${id}` })
    .click();
  const machines = page.getByRole('list', { name: 'Machines' });
  const moved = machines.getByTestId(/^storage-/u).getByText(`from ${id}`, { exact: true });
  await expect(moved).toHaveCount(heldCount, { timeout: 30_000 });
  await expect(page.getByTestId('headline')).toContainText(`${id} was lost`);
  await expect(machines.getByTestId(/^machine-/u)).toHaveCount(2);
  await expect(machines.getByTestId(/^storage-/u)).toHaveCount(32);
  await expect(machines).toContainText('controller');
  await studio.expectConnection('live');
  await studio.switchToDag('composition');
  await studio.setArgument('increment', 'x', '9');
  await studio.run();
  await studio.expectResult(100);

  await test.step('the next controller tells of the outage', async () => {
    await switchTo(page, '/cluster');
    await expect(page.getByTestId('headline')).toContainText(`${id} was lost`);
    await expectAccessible(page, 'the nodes after an outage');
  });
});
