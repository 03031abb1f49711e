/** Stories: a result stands only beside its code, and a publish is listed and restored as one thing. */
import { listTriggers, unwrap } from '@stormglass/client';
import type { Page } from '@playwright/test';
import recorded from '../../apps/studio/src/author/library/testkit/recorded-blocks.json' with { type: 'json' };
import { expectAccessibleInBothThemes } from '../drivers/accessibility.ts';
import { BlockDriver } from '../drivers/block-driver.ts';
import { idle } from '../drivers/idle.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { StudioDriver } from '../drivers/studio-driver.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

test.use({ viewport: { width: 1_440, height: 900 } });

async function expectFine(page: Page, subject: string): Promise<void> {
  await idle(page);
  await expectLegible(page, subject);
  await expectAccessibleInBothThemes(page, subject);
}

async function restore(page: Page, id: string): Promise<void> {
  await page.getByTestId(`restore-${id}`).click();
  await expect(page.getByRole('dialog')).toContainText('goes back');
  await expectFine(page, `restoring ${id}`);
  await page.getByRole('dialog').getByRole('button', { name: 'Restore' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
}

test('a run leaves the canvas when its code is edited or restored', async ({
  api,
  page,
  studio,
}) => {
  await api.putFunction('sq', 'export default (x) => x * x');
  await api.putDag('square', { nodes: [{ id: 'sq', function: 'sq', arguments: { x: 6 } }] });
  const headline = page.getByTestId('provenance');
  await studio.openDag('square');
  await studio.run();
  await studio.expectResult(36);
  await studio.selectNode('sq');
  await studio.typeSource('export default (x) => x + 100');
  await expect(headline).toBeHidden();
  await expect(page.getByTestId('workbench')).toContainText('That run had other code');
  await page.getByPlaceholder('Add a node').fill('sum');
  await expectFine(page, 'edited code');
  await studio.run();
  await studio.expectResult(106);
  await studio.save();
  await expect(headline).toContainText('Done');

  await page.getByRole('link', { name: 'Changes', exact: true }).click();
  await expect(page.getByRole('row', { name: 'current' })).toContainText('Function sq');
  await expect(page.getByRole('insertion')).toContainText('x + 100');
  await restore(page, '1');
  await page.getByRole('link', { name: 'Edit' }).click();
  for (const _ of ['at once', 'after a reload']) {
    await studio.selectNode('sq');
    await studio.expectSource('export default (x) => x * x');
    await idle(page);
    await expect(headline).toBeHidden();
    await expect(page.getByTestId('node-result')).toBeHidden();
    await studio.reload();
  }
});

test('a run whose program cannot be loaded leaves the canvas at an edit of the code', async ({
  api,
  page,
  studio,
}) => {
  await api.putFunction('sq', 'export default (x) => x * x');
  await api.putDag('square', { nodes: [{ id: 'sq', function: 'sq', arguments: { x: 6 } }] });
  await page.route(/\/invocations\/[^/]+\/program/u, (route) => route.abort());
  await studio.openDag('square');
  await studio.run();
  await studio.expectResult(36);
  // Loading the source is no edit.
  await studio.selectNode('sq');
  await studio.expectSource('export default (x) => x * x');
  await idle(page);
  await expect(page.getByTestId('provenance')).toBeVisible();
  await studio.typeSource('export default (x) => x + 100');
  await expect(page.getByTestId('provenance')).toBeHidden();
});

test('a restore takes back the path and the drawing of one publish', async ({
  api,
  page,
  studio,
}) => {
  const block = new BlockDriver(page);
  await studio.open();
  await studio.startEmpty();
  await block.add('Endpoint');
  await block.add('If');
  await expect(page.getByTestId('example-headline')).toContainText('2 values are missing');
  await block.field('total').click();
  await block.type('Condition 1, value', '500');
  await block.add('Put a key');
  await block.type('Key', 'order:{id}');
  await block.panel.getByLabel('Only if new').check();
  await block.fit();
  for (const end of ['if-total-No', 'put-order-New', 'put-order-Exists'])
    await page.getByTestId(`output-${end}`).click();
  await block.publish('shop');
  await block.panel.getByLabel('Path').fill('/purchases');
  await studio.selectNode('if-total');
  await block.type('Condition 1, value', '0');
  await studio.save();

  await page.getByRole('link', { name: 'Changes', exact: true }).click();
  await expect(page.getByRole('row', { name: 'current' })).toContainText(
    'Drawing and trigger orders',
  );
  await expect(page.getByRole('region', { name: 'Trigger orders' })).toContainText('/purchases');
  await expectFine(page, 'a publish in Changes');
  await restore(page, '1');
  await expect(page.getByRole('row', { name: 'current' })).toContainText('v3');
  expect(await unwrap(listTriggers(api.client))).toMatchObject([{ http: { path: '/orders' } }]);
});

test('two runs at once with Only if new show both outcomes', async ({ page, studio }) => {
  const block = new BlockDriver(page);
  await studio.open();
  await studio.startEmpty();
  await block.add('Put a key');
  await block.type('Key', 'seat');
  await block.type('Value', '1');
  await block.panel.getByLabel('Only if new').check();
  await block.fit();
  for (const end of [/^output-.*-New$/u, /^output-.*-Exists$/u])
    await page.getByTestId(end).click();
  await studio.fromRunMenu('Run two at once');
  await studio.expectNote(/one run took New and the other took Exists/u);
  const headline = page.getByTestId('provenance');
  await expect(headline).toContainText('seat');
  await expectFine(page, 'the first of two runs');
  const first = await headline.getAttribute('data-run');
  await page.getByTestId('other-run').click();
  await expect(headline).not.toHaveAttribute('data-run', first ?? '');
  await expectFine(page, 'the second of two runs');
});

test('two new DAGs in two tabs each keep their schedule', async ({ api, context, studio }) => {
  const tabs = [studio, new StudioDriver(await context.newPage())];
  for (const tab of tabs) {
    const block = new BlockDriver(tab.page);
    await tab.open();
    await tab.startEmpty();
    await block.add('Schedule');
    await block.add('Count');
    await block.type('Key', 'runs');
  }
  for (const [at, tab] of [...tabs.entries()].toReversed())
    await new BlockDriver(tab.page).publish(`job${at}`);
  const triggers = await unwrap(listTriggers(api.client));
  expect(triggers.map(({ dag }) => dag ?? '').toSorted()).toEqual(['job0', 'job1']);
});

test('the start page names a DAG whose older blocks can miss items, until it is published', async ({
  api,
  page,
  studio,
}) => {
  const node = async (
    id: string,
    name: string,
    form: { block: string } & Record<string, unknown>,
  ) => {
    const source = recorded.find(({ code }) => code === `form-${form.block}`)?.lines.join('\n');
    if (source === undefined) throw new Error(`No code of ${form.block} is recorded.`);
    await api.putFunction(name, source);
    return { id, function: name, arguments: { form } };
  };
  const row = [{ id: 'send', block: 'request', method: 'POST', url: 'https://shop.example/rows' }];
  const counted = {
    items: { $field: 'all-list' },
    results: { $field: 'all-item' },
    from: ['all-list', 'all-item'],
  };
  await api.putDag('sync', {
    nodes: [
      await node('all-list', 'blockList', {
        block: 'each',
        list: [1],
        match: 'all',
        conditions: [],
      }),
      { ...(await node('all-item', 'blockRow', { block: 'row', row })), each: 'item' },
      await node('all', 'blockCount', { block: 'count', ...counted, isRow: true, mayFail: false }),
    ],
    edges: [
      { from: 'all-list', to: 'all-item' },
      { from: 'all-list', to: 'all-item', parameter: 'item', value: 'result.items' },
      { from: 'all-item', to: 'all' },
      { from: 'all-list', to: 'all', parameter: 'from1' },
      { from: 'all-item', to: 'all', parameter: 'from2' },
    ],
  });
  await studio.open();
  await expectFine(page, 'the start page with older blocks');
  await page.getByTestId('lossy-dags').getByRole('link', { name: 'sync' }).click();
  await studio.chooseLevel('causal');
  await studio.pressPublish();
  await expect(page.getByRole('dialog')).toContainText('The older code of all is replaced');
  await expectFine(page, 'publishing older blocks');
  await studio.confirmPublish();
  await studio.expectSaved();
  await studio.open();
  await idle(page);
  await expect(page.getByTestId('lossy-dags')).toBeHidden();
});
