/**
 * The strip of a cluster: the machine that serves the live stream is killed there, and the page goes on.
 */
import { expect, test } from '@playwright/test';
import { expectAccessible } from '../accessibility.ts';
import { shareCluster } from '../cluster-fixture.ts';
import { StudioDriver } from '../studio-driver.ts';
import { switchTo } from '../switch-to.ts';

const shared = shareCluster();

test('the controller is killed in the strip, its storage nodes move, and runs go on', async ({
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
  await expectAccessible(page, 'the machines of a cluster');

  await page.getByTestId(`kill-${id}`).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: `Kill ${id}` })
    .click();
  await expect(page.getByTestId('headline')).toContainText(`${id} was lost`, { timeout: 30_000 });
  const machines = page.getByRole('list', { name: 'Machines' });
  await expect(machines.getByTestId(/^machine-/u)).toHaveCount(2, { timeout: 30_000 });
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
