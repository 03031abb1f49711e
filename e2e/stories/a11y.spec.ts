/**
 * axe finds no violation on any screen in either theme, and the studio works without a mouse.
 */
import { expect, spaceTest, test } from '../fixtures/studio-fixture.ts';
import { expectAccessibleInBothThemes } from '../drivers/accessibility.ts';
import { act, headline, part } from '../drivers/run-page-driver.ts';
import { RunsDriver } from '../drivers/runs-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';

test('every screen in both themes', async ({ page, studio, api, unique }) => {
  test.slow();
  await studio.open();
  await expect(page.getByTestId('example-timeline')).toBeVisible();
  await expectAccessibleInBothThemes(page, 'start screen');

  await studio.startEmpty();
  await expectAccessibleInBothThemes(page, 'empty canvas');

  await studio.newFunction(unique('shown'));
  await studio.typeSource('export default (x) => {\n  return x +\n}\n');
  await studio.pressPublishFunction();
  await studio.expectSourceProblem({ line: 3, column: 1 });
  await expectAccessibleInBothThemes(page, 'code editor with a syntax error');

  await switchTo(page, '/');
  await studio.openExample('weather');
  await studio.run();
  await studio.expectSucceeded('load', 'rank');
  await expectAccessibleInBothThemes(page, 'finished run');
  await studio.explain('load', 'weather:seattle:index');
  await expectAccessibleInBothThemes(page, 'why panel');
  await studio.press('ControlOrMeta+k');
  await expect(page.getByTestId('palette-input')).toBeFocused();
  await expectAccessibleInBothThemes(page, 'palette');
  await studio.press('Escape');

  const [failing, writing] = [unique('failing'), unique('writing')];
  await api.putFunction(failing, `export default () => { throw new Error('on purpose') }`);
  await api.putFunction(writing, `export default (cloud) => cloud.put('${writing}', 1)`);
  await api.putDag(failing, {
    nodes: [
      { id: 'write', function: writing },
      { id: 'approve', wait: { timeoutMs: 3_600_000, prompt: 'May this continue?' } },
      { id: 'a', function: failing },
    ],
    edges: [
      { from: 'write', to: 'approve' },
      { from: 'approve', to: 'a', when: 'result.ok' },
    ],
  });
  await studio.switchToDag(failing);
  await studio.run();
  await page.getByTestId('node-approve-waits').getByRole('button', { name: 'Yes' }).click();
  await studio.expectStatus('a', 'failed');

  const runs = new RunsDriver(page);
  const waiting = await api.startDag(failing);
  await runs.open('To do');
  await expect(runs.group('on purpose').getByRole('button', { name: 'Retry 1' })).toBeEnabled();
  await expect(runs.row(waiting).getByRole('button', { name: 'Yes' })).toBeVisible();
  await expectAccessibleInBothThemes(page, 'To do');

  await runs.row(waiting).getByRole('link').first().click();
  await expect(part(page, 'Next step').getByRole('button', { name: 'Yes' })).toBeVisible();
  await studio.expectStatus('approve', 'suspended');
  await expectAccessibleInBothThemes(page, 'the page of a waiting run');
  await act(page, 'Yes');
  await expect(headline(page)).toHaveText('a failed: on purpose');
  await expect(part(page, 'Stays committed')).toContainText(writing);
  await page.setViewportSize({ width: 390, height: 844 });
  await expectAccessibleInBothThemes(page, 'the page of a failed run, on a phone');
});

// In a new space the library is short enough to tab through.
spaceTest('the studio works with the keyboard alone', async ({ api, studio, unique }) => {
  await spaceTest.step('nodes are added and linked with the keyboard alone', async () => {
    const [source, target] = [unique('five'), unique('plus')];
    await api.putFunction(source, 'export default () => 5');
    await api.putFunction(target, 'export default (x) => x + 1');
    await studio.open();
    await studio.tabTo('start-empty');
    await studio.press('Enter');
    await studio.tabTo('start');
    await studio.press('n');
    await studio.expectKeyboardAt('quick-add');
    await studio.type(source);
    await studio.press('Enter');
    await studio.expectNodes(source);
    await studio.expectKeyboardAt(`node-${source}`);
    await studio.press('n');
    await studio.expectKeyboardAt('quick-add');
    await studio.type(target);
    await studio.press('Enter');
    await studio.expectNodes(source, target);
    await studio.expectKeyboardAt(`node-${target}`);
    await studio.press('ArrowLeft');
    await studio.expectKeyboardAt(`node-${source}`);
    await studio.press('c', 'Enter');
    await studio.expectLinks(1);
    await studio.press('ControlOrMeta+Enter');
    await studio.expectSucceeded(source, target);
    await studio.expectResult(6);
  });

  await spaceTest.step(
    'an example is opened, changed, run and explained with the keyboard alone',
    async () => {
      await switchTo(studio.page, './');
      await studio.tabTo('example-composition');
      await studio.press('Enter');
      await studio.expectNodes('increment', 'square');
      await studio.tabTo('node-increment');
      await studio.press('ArrowLeft');
      await studio.expectKeyboardAt('start');
      await studio.press('Enter');
      await studio.expectKeyboardAt('argument-increment-x');
      await studio.press('ControlOrMeta+a', '6', 'Escape');
      await studio.tabTo('run');
      await studio.press('Enter');
      await studio.expectSucceeded('increment', 'square');

      await studio.tabTo('start');
      await studio.press('ArrowRight', 'ArrowRight');
      await studio.expectKeyboardAt('node-square');
      await studio.press('ArrowLeft');
      await studio.expectKeyboardAt('node-increment');
      await studio.press('Escape', 'ControlOrMeta+Enter');
      await studio.expectResult(49);
    },
  );
});
