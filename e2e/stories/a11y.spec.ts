/**
 * axe finds no violation on any screen in either theme, and the studio works without a mouse.
 */
import { expect, spaceTest, test } from '../studio-fixture.ts';
import { expectAccessibleInBothThemes } from '../accessibility.ts';
import { switchTo } from '../switch-to.ts';

test('every screen in both themes', async ({ page, studio, api, unique }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await studio.open();
  await expect(page.getByTestId('example-weather')).toBeVisible();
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

  const failing = unique('failing');
  await api.putFunction(failing, `export default () => { throw new Error('on purpose') }`);
  await api.putDag(failing, { nodes: [{ id: 'a', function: failing }], edges: [] });
  await studio.switchToDag(failing);
  await studio.run();
  await studio.expectStatus('a', 'failed');
  await expectAccessibleInBothThemes(page, 'failed run');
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
    await studio.tabTo('add-first');
    await studio.press('Enter');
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
      await studio.open();
      await studio.tabTo('example-composition');
      await studio.press('Enter');
      await studio.expectNodes('increment', 'square');
      await studio.tabTo('input-card');
      await studio.press('Enter');
      await studio.expectKeyboardAt('argument-increment-x');
      await studio.press('ControlOrMeta+a', '6', 'Escape');
      await studio.tabTo('run');
      await studio.press('Enter');
      await studio.expectSucceeded('increment', 'square');

      await studio.tabTo('node-increment');
      await studio.press('ArrowRight');
      await studio.expectKeyboardAt('node-square');
      await studio.press('ArrowLeft');
      await studio.expectKeyboardAt('node-increment');
      await studio.press('Escape', 'ControlOrMeta+Enter');
      await studio.expectResult(49);
    },
  );
});
