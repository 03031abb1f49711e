/** The start's panel and a function's: what is typed there applies immediately, and is what runs. */
import { getDag, getTrigger, unwrap } from '@stormglass/client';
import type { Page } from '@playwright/test';
import { expectAccessibleInBothThemes } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const press = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).click();

test('an endpoint has its examples, and Run sends what a caller would', async ({
  api,
  page,
  studio,
  unique,
}) => {
  const name = unique('hook');
  const { panel } = studio;
  await page.setViewportSize({ width: 1_280, height: 720 });
  await studio.open();
  await studio.startEmpty();
  await studio.renameDag(name);
  await page.getByTestId('block-http').click();
  await expect(panel.getByLabel('Path', { exact: true })).toBeFocused();
  await studio.type(`/${name}/{shop}`);
  await panel.getByRole('radio', { name: 'Everybody' }).click();
  await panel.getByLabel('The parameter shop of the path').fill('north');
  await press(page, 'Add: Query and headers');
  await panel.getByLabel('Query').fill('lang=de');
  await press(page, /^A run’s name/u);
  await page.getByRole('menuitemradio', { name: /^id/u }).click();
  await expect(panel).toContainText('A request that comes twice starts two runs with one id.');
  await press(page, 'Drop repeats by id');
  await expect(panel).not.toContainText('comes twice');
  await expect(page.getByTestId('trigger-curl')).toContainText(`/${name}/north?lang=de`);
  await expectAccessibleInBothThemes(page, 'the panel of an endpoint');
  await expectLegible(page, 'the panel of an endpoint');

  await test.step('Run only leads to what is amber, and then gives the blocks the query', async () => {
    await page.getByTestId('block-put').click();
    await studio.expectNodes('put');
    await studio.pressRun();
    await studio.expectNote(/Say which key to put/u);
    await expect(panel.getByRole('textbox', { name: 'Key' })).toBeFocused();
    await studio.type(`${name}:`);
    for (const field of ['shop', 'lang']) {
      await studio.type(`{${field}`);
      await studio.press('Enter');
    }
    // A caller may leave the query out.
    await expect(page.getByRole('textbox', { name: 'Or else' })).toBeFocused();
    await studio.type('en\n');
    await studio.run();
    await expect(panel.getByTestId('access')).toContainText(`put ${name}:northde`);
    expect((await api.key(`${name}:northde`)).value).toMatchObject({ id: 1042, shop: 'north' });
  });

  await test.step('the next edit takes the run away, and a run becomes an example', async () => {
    await page.getByTestId('start').click({ position: { x: 60, y: 20 } });
    await page.getByTestId('example-body').fill('{"id": 7}');
    await expect(page.getByTestId('provenance')).toHaveCount(0);
    await expect(page.getByTestId('example-headline')).toContainText('This example');
    await press(page, 'From a run');
    await page.getByRole('menuitem').click();
    await expect(panel.getByRole('radiogroup', { name: 'Examples' }).getByRole('radio')).toHaveText(
      [`${name} 7`, `${name} 1042`],
    );
  });

  await test.step('it is published with its name and its repeats', async () => {
    await studio.save();
    await studio.expectSaved();
    const { url = '' } = await unwrap(getTrigger(api.client, name));
    const call = (total: number) =>
      fetch(`${url.replace('{shop}', 'south')}?lang=it`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ id: 9, total }),
      });
    expect([(await call(1)).status, (await call(2)).status]).toEqual([200, 200]);
    expect((await api.key(`${name}:southit`)).value).toMatchObject({ total: 1 });
    await expect(page.getByTestId('provenance')).toContainText(`${name}:southit`);
    await expect(page.getByTestId('start')).toContainText(`A real run, from ${name}`);
    await expect(page.getByTestId('start-field-id')).toHaveText(/id\s*9/u);
  });
});

test('a function’s settings apply immediately, by keyboard, and each field is one step of undo', async ({
  api,
  page,
  studio,
  unique,
}) => {
  const name = unique('priced');
  const { panel } = studio;
  await api.putKey(name, 4);
  await api.putFunction(name, 'export default (price, count) => price * count');
  await api.putDag(name, { nodes: [{ id: 'sum', function: name }] });

  await test.step('the menu of Run leads to the example', async () => {
    await studio.openDag(name);
    await page.getByTestId('run-menu').click();
    await page.getByTestId('run-options').click();
    await expect(page.getByTestId('argument-sum-price')).toBeFocused();
    await page.getByTestId('argument-sum-count').fill('[1, 2]');
  });

  await studio.selectNode('sum');
  await studio.press('r');
  await studio.type('3');
  await panel.getByLabel('First pause (ms)').pressSequentially('250');
  await studio.press('Escape');
  await studio.expectKeyboardAt('node-sum');
  await studio.press('ControlOrMeta+z');
  await expect(panel.getByLabel('First pause (ms)')).toHaveValue('');
  await expect(panel.getByTestId('fold-fails')).toContainText('3 tries, then the run fails');
  await press(page, 'A fixed value, a key or a list for price');
  await panel.getByLabel('Or the value of a key').fill(name);
  await press(page, 'A fixed value, a key or a list for count');
  await page.getByTestId('port-row-count').getByLabel('Run for each item of a list').check();
  await (await studio.unfold('more')).getByLabel('Time limit of a call (ms)').fill('9x');
  await studio.pressPublish();
  await studio.expectNote(/Correct this field first/u);
  await studio.press('Backspace', '0', '0', '0');
  await studio.run();
  await studio.expectResult([4, 8]);
  await studio.selectNode('sum');
  await expect(panel.getByTestId('gives-result')).toContainText('In the last run: ');
  await studio.save();
  await studio.expectSaved();
  expect((await unwrap(getDag(api.client, name))).nodes).toMatchObject([
    {
      arguments: { price: { $ref: name } },
      each: 'count',
      retry: { maxRetries: 2 },
      timeoutMs: 9_000,
    },
  ]);

  await page.setViewportSize({ width: 390, height: 740 });
  await studio.selectNode('sum');
  await expect(page.getByTestId('it-ran')).toContainText('2 of 2 items done');
  await expect(page.getByTestId('node-sum')).toBeInViewport({ ratio: 0.7 });
  await expectLegible(page, 'the panel on a phone');
  await expectAccessibleInBothThemes(page, 'the panel on a phone');
});

test('the frame renames a node, chooses “and”, and asks how long a loop repeats', async ({
  api,
  page,
  studio,
  unique,
}) => {
  const name = unique('joined');
  const { panel } = studio;
  await api.putFunction(name, 'export default (n = 0) => n + 1');
  await api.putDag(name, {
    nodes: ['a', 'b', 'c'].map((id) => ({ id, function: name })),
    edges: [
      { from: 'a', to: 'c', when: 'result > 5', required: false },
      { from: 'b', to: 'c', required: false },
    ],
  });
  await studio.openDag(name);
  await studio.selectNode('c');
  await expect(panel.getByRole('radio', { name: /^or/u })).toBeChecked();
  await panel.getByRole('radio', { name: /^and/u }).click();
  await panel.getByTitle('Rename c').click();
  await studio.type('both\n');
  await studio.expectNodes('a', 'b', 'both');

  await studio.drag(page.getByTestId('port-a-result'), page.getByTestId('port-a-n'));
  await press(page, /^Repeat/u);
  await panel.getByLabel('Repeat a while').fill('result < 6');
  await studio.press('Enter');
  await expect(panel.getByTestId('fold-more')).toContainText('Repeats while result < 6');
  await studio.run();
  await studio.expectSucceeded('both');
  await studio.save();
  await studio.expectSaved();
  expect(await unwrap(getDag(api.client, name))).toMatchObject({
    nodes: [{ repeat: { while: 'result < 6', into: 'n' } }, {}, { id: 'both' }],
    edges: [{ required: true }, { required: true }],
  });
});

test('the selected nodes get their tries in one step, and regions are resized by their edges', async ({
  api,
  page,
  studio,
  unique,
}) => {
  const name = unique('tried');
  await api.putFunction(name, 'export default () => 1');
  await api.putDag(name, {
    nodes: [
      { id: 'a', function: name, timeoutMs: 900 },
      { id: 'b', function: name, retry: { maxRetries: 1, delayMs: 250 } },
      { id: 'pause', wait: { timeoutMs: 1_000 } },
    ],
  });
  await studio.openDag(name);
  await studio.selectNode('a');
  await studio.press('ControlOrMeta+a');
  await page.getByTestId('selection-bar').getByRole('button', { name: 'Tries' }).click();
  const dialog = page.getByRole('dialog', { name: 'Tries of 2 nodes' });
  await dialog.getByLabel('Tries', { exact: true }).fill('0');
  await studio.answer('Set the tries');
  await expect(dialog).toContainText('A whole number from 1');
  await dialog.getByLabel('Tries', { exact: true }).fill('4');
  await studio.answer('Set the tries');
  await studio.undo();
  await studio.expectSaved();
  await studio.redo();
  await studio.save();
  await studio.expectSaved();
  const { nodes } = await unwrap(getDag(api.client, name));
  expect(nodes.map(({ retry, timeoutMs }) => [retry, timeoutMs])).toEqual([
    [{ maxRetries: 3 }, 900],
    [{ maxRetries: 3, delayMs: 250 }, undefined],
    [undefined, undefined],
  ]);

  const library = page.locator('#library-column');
  const edge = page.getByRole('separator', { name: 'Width of the library' });
  await edge.hover();
  await page.mouse.down();
  await page.mouse.move(900, 400, { steps: 3 });
  await page.mouse.up();
  await expect(library).toHaveCSS('width', '400px');
  await edge.press('ArrowLeft');
  await studio.reload();
  await expect(library).toHaveCSS('width', '376px');
  await edge.dblclick();
  await expect(library).toHaveCSS('width', '208px');

  await studio.selectNode('a');
  await studio.openWorkbench();
  await page.getByRole('separator', { name: 'Height of the workbench' }).hover();
  await page.mouse.down();
  await page.mouse.move(900, 1_150, { steps: 3 });
  await page.mouse.up();
  await expect(page.getByTestId('workbench')).toHaveCSS('height', '199px');
});
