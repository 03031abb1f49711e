/**
 * Every edit can be undone and redone, also after a reload. So can the parts of a flow.
 */
import { getDag, unwrap } from '@stormglass/client';
import { expectAccessible } from '../accessibility.ts';
import { drawOrderDag, orderDagOf, saveOrderParts } from '../order-dag.ts';
import { expect, test } from '../studio-fixture.ts';

test('add, link, move, delete: back and forth', async ({ api, page, studio, unique }) => {
  const [source, target] = [unique('source'), unique('target')];
  await api.putFunction(source, 'export default () => 1');
  await api.putFunction(target, 'export default (x) => x');
  await studio.open();
  await studio.startEmpty();
  await studio.dragToCanvas(source, 0, 0);
  await studio.dragToCanvas(target, 1, 0);
  await studio.link(source, target, 'x');
  const before = await studio.placeOf(target);
  await studio.moveNode(target, 64, 128);
  const after = await studio.placeOf(target);
  expect(after.x).toBeGreaterThan(before.x);
  expect(after.y).toBeGreaterThan(before.y);

  await studio.undo();
  expect(await studio.placeOf(target)).toEqual(before);
  await studio.undo();
  await studio.expectLinks(0);
  await studio.undo();
  await studio.expectNodes(source);

  await studio.redo();
  await studio.expectNodes(source, target);
  await studio.redo();
  await studio.expectLinks(1);
  await studio.redo();
  expect(await studio.placeOf(target)).toEqual(after);

  await studio.deleteNode(source);
  await studio.expectNodes(target);
  await studio.expectLinks(0);
  await studio.reload();
  await studio.expectNodes(target);
  await studio.undo();
  await studio.expectNodes(source, target);
  await studio.expectLinks(1);

  await test.step('a flow is drawn by keyboard alone, and keeps every field', async () => {
    const [nameOf, dag] = [await saveOrderParts(api, unique), unique('order')];
    await studio.open();
    await studio.startEmpty();
    await drawOrderDag(studio, nameOf);
    await studio.renameDag(dag);
    await studio.reload();
    await studio.press('Control+z');
    await studio.expectLinks(9);
    await studio.press('Control+y', 'Control+s');
    await studio.confirmPublish();
    await studio.expectSaved();
    const { nodes, edges } = await unwrap(getDag(api.client, dag));
    expect({ nodes, edges }).toEqual(orderDagOf(nameOf));

    await studio.press('1');
    await studio.setArgument('take', 'order', '{"total": 870, "items": ["tea", "cup"]}');
    await studio.run();
    await studio.expectSucceeded('approve', 'ship');
    await studio.expectStatus('release', 'skipped');
    await expect(page.getByTestId('provenance')).toContainText('6 of 7 nodes ran');
    await expect(page.getByTestId('node-reserve-flow')).toHaveText('2 of 2');
    await expect(page.getByTestId('node-settle-flow')).toHaveText('3 rounds');
    await studio.selectNode('take');
    await studio.press('o', 'o', 'Enter');
    await expect(page.getByRole('dialog').getByTestId('would-have')).toContainText('870taken');
    await page.getByTestId('expression').fill('result.total = 5');
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText('At character 14');
    await expectAccessible(page, 'a condition with its error');
  });
});
