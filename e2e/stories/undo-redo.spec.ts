/**
 * Every edit can be undone and redone, even after a reload. So can the parts of a flow.
 */
import { getDag, resumeInvocation, unwrap } from '@stormglass/client';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { openLanes } from '../drivers/step-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';
import { drawOrderDag, orderDagOf, saveOrderParts } from '../fixtures/order-dag.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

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
  await studio.undo();
  await studio.expectNodes(source, target);
  await studio.expectLinks(1);

  await test.step('a flow is drawn by keyboard alone, and keeps every field', async () => {
    const [nameOf, dag] = [await saveOrderParts(api, unique), unique('order')];
    await switchTo(page, '/');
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
    await expect(studio.panel.getByTestId('would-have')).toContainText('870taken');
    await studio.panel.getByLabel('Condition').fill('result.total = 5');
    await expect(studio.panel.getByRole('alert')).toContainText('At character 14');
    await expectAccessible(page, 'a condition with its error');
  });

  await test.step('a run waits twice, is resumed by its form and from outside, and ends', async () => {
    const dag = unique('approval');
    await api.putDag(dag, {
      nodes: [
        { id: 'take', function: source },
        { id: 'approve', wait: { timeoutMs: 259_200_000, prompt: 'May this order continue?' } },
        { id: 'confirm', wait: { timeoutMs: 3_600_000 } },
        { id: 'ship', function: target },
      ],
      edges: [
        { from: 'take', to: 'approve', parameter: 'question' },
        { from: 'approve', to: 'confirm', parameter: 'question' },
        { from: 'confirm', to: 'ship', parameter: 'x' },
      ],
    });
    await studio.switchToDag(dag);
    const run = await studio.run();
    await studio.expectStatus('approve', 'suspended');
    await expect(page.getByTestId('node-approve-waits')).toContainText(/(?:2 d 23|3 d 0) h left/u);
    await expect(page.getByTestId('node-take-tag')).toHaveText('committed');
    await studio.selectNode('approve');
    const form = page.getByRole('group', { name: 'The wait approve' });
    await expect(form).toContainText('May this order continue?');
    await form.getByLabel('Its result, as JSON').fill('yes');
    await form.getByRole('button', { name: 'Resume' }).click();
    await expect(form.getByRole('alert')).toContainText('This is not JSON');
    await expectAccessible(page, 'a suspended run');
    await expectLegible(page, 'a suspended run');
    await form.getByLabel('Its result, as JSON').fill('"approved"');
    await form.getByRole('button', { name: 'Resume' }).click();
    await studio.expectStatus('confirm', 'suspended');
    await studio.selectNode('confirm');
    await expect(page.getByRole('group', { name: 'The wait confirm' })).toContainText('"approved"');

    await page.getByRole('link', { name: 'Live', exact: true }).click();
    await expect(page.getByRole('link', { name: /^\d+ waiting$/u })).toHaveCount(1);
    await page.getByTestId('live-node-confirm').getByRole('link', { name: '1 waiting' }).click();
    await expect(page.getByRole('row').filter({ hasText: 'waits at confirm' })).toHaveCount(1);
    await page.getByTestId(`run-${run}`).click();
    await studio.expectStatus('confirm', 'suspended');
    await unwrap(resumeInvocation(api.client, run, 'confirm', 7));
    await studio.expectSucceeded('take', 'approve', 'confirm', 'ship');
    await expect(page.getByTestId('result-value')).toHaveText('7');
    await page.getByRole('link', { name: 'Step through this run' }).click();
    await openLanes(page);
    await expect(page.getByTestId('folded-wait')).toHaveText([/^waits \d/u, /^waits \d/u]);
  });
});
