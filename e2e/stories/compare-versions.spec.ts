/**
 * Versions of a DAG and of a function are compared and restored, and go along with a new name.
 */
import { deleteFunction, unwrap } from '@stormglass/client';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

const chain = (first: string, second: string) => ({
  nodes: [
    { id: 'a', function: first },
    { id: second, function: 'double' },
  ],
  edges: [{ from: 'a', to: second, parameter: 'x' }],
});

test.beforeEach(async ({ api }) => {
  await api.putFunction('one', 'export default () => 1');
  await api.putFunction('five', 'export default () => 5');
  await api.putFunction('double', 'export default (x) => {\n  return x * 2\n}');
  await api.putDag('sum', chain('one', 'b'));
  await api.invokeDag('sum');
  await api.settled();
});

test('versions of a DAG are compared and restored', async ({ api, page, studio }) => {
  await api.putDag('sum', chain('five', 'b'));
  await api.putDag('sum', chain('five', 'c'));
  await studio.openDag('sum');
  await studio.renameDag('total');
  await page.getByRole('link', { name: 'Changes', exact: true }).press('Enter');
  await expect(page.getByTestId('change-a')).not.toHaveAttribute('data-tone');
  await page.getByLabel('Compare from version 2').press('ArrowDown');
  await expect(page.getByTestId(/^change-/u)).toHaveText([/one → five/u, /removed/u, /added/u]);
  await expect(page.getByRole('deletion')).toContainText(['edge a → b.x']);
  await expect(page.getByRole('row', { name: 'v1' })).toContainText('1 run');
  await expectAccessible(page, 'versions of a DAG');
  await studio.tabTo('restore-1');
  await studio.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).press('Enter');
  await expect(page.getByRole('row', { name: 'current' })).toContainText('v4');
  await page.getByRole('link', { name: 'Edit' }).press('Enter');
  await studio.expectNodes('a', 'b');
  await studio.run();
  await studio.expectResult(2);

  await api.putDag('total', chain('one', 'b'));
  await switchTo(page, './?find=total');
  await page.getByRole('button', { name: 'Delete total' }).click();
  await expect(page.getByRole('dialog')).toContainText('you can restore it');
  await page.getByRole('button', { name: 'Delete DAG' }).click();
  await page.getByRole('link', { name: 'Restore a deleted DAG' }).click();
  await page.getByRole('link', { name: 'total' }).click();
  await expect(page.getByRole('row', { name: 'v4–5' })).toContainText('1 run');
  await unwrap(deleteFunction(api.client, 'five'));
  await page.getByTestId('restore-3').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
  await expect(page.getByRole('dialog')).toContainText('five, which is not registered');
  await api.putFunction('five', 'export default () => 5');
  await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
  await expect(page.getByRole('row', { name: 'current' })).toContainText('v6');
  await expect(page.getByRole('row', { name: 'v1' })).toContainText('1 run');
});

test('versions follow a function renamed under an unsaved DAG', async ({ api, page, studio }) => {
  await api.putFunction('double', 'export default (x) => {\n  return x * 3\n}');
  await studio.openDag('sum');
  await studio.moveNode('b', 0, 80);
  await studio.openFunction('double');
  await page.getByTestId('function-menu').press('Enter');
  await page.getByRole('menuitem', { name: 'Rename' }).press('Enter');
  await page.getByLabel('New name').fill('five');
  await studio.press('Enter');
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('five');
  await expectAccessible(page, 'name that is taken');
  await page.getByLabel('New name').fill('scale');
  await studio.press('Enter');
  await expect(page.getByTestId('node-b')).toContainText('scale');
  await expect(page.getByTestId('save-state')).toHaveText('Draft');

  await page.getByTestId('function-menu').click();
  await page.getByRole('menuitem', { name: 'Versions' }).click();
  await expect(page.getByRole('deletion')).toHaveText('return x * 2');
  await expect(page.getByRole('insertion')).toHaveText('return x * 3');
  await page.getByTestId('restore-1').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
  await expect(page.getByRole('insertion')).toHaveText('return x * 2');
  await page.getByRole('link', { name: 'Edit' }).click();
  await studio.run();
  await studio.expectResult(2);
});
