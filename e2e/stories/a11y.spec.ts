/**
 * axe finds no violation on any screen in either theme, and the studio works without a mouse.
 */
import { coldTest } from '../cold-fixture.ts';
import { expect, test } from '../studio-fixture.ts';
import { expectAccessible } from '../accessibility.ts';

for (const colorScheme of ['light', 'dark'] as const) {
  test(`every screen in the ${colorScheme} theme`, async ({ page, studio, api, unique }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await studio.open();
    await expect(page.getByTestId('example-weather')).toBeVisible();
    await expectAccessible(page, 'start screen');

    await studio.startEmpty();
    await expectAccessible(page, 'empty canvas');

    await studio.newFunction(unique('shown'));
    await studio.typeSource('export default (x) => {\n  return x +\n}\n');
    await studio.saveFunction();
    await studio.expectSourceProblem({ line: 3, column: 1 });
    await expectAccessible(page, 'code editor with a syntax error');

    await studio.open();
    await studio.openExample('weather');
    await studio.run();
    await studio.expectSucceeded('load', 'rank');
    await expectAccessible(page, 'finished run');
    await studio.explain('load', 'weather:seattle:index');
    await expectAccessible(page, 'why panel');
    await studio.press('ControlOrMeta+k');
    await expect(page.getByTestId('palette-input')).toBeFocused();
    await expectAccessible(page, 'palette');
    await studio.press('Escape');

    const failing = unique('failing');
    await api.putFunction(failing, `export default () => { throw new Error('on purpose') }`);
    await api.putDag(failing, { nodes: [{ id: 'a', function: failing }], edges: [] });
    await studio.openDag(failing);
    await studio.run();
    await studio.expectStatus('a', 'failed');
    await expectAccessible(page, 'failed run');
  });
}

// These stories use their own servers, where the library is short enough to tab through.
coldTest(
  'an example is opened, changed, run and explained with the keyboard alone',
  async ({ studio }) => {
    await studio.open();
    await studio.tabTo('example-composition');
    await studio.press('Enter');
    await studio.expectNodes('increment', 'square');
    await studio.tabTo('argument-increment-x');
    await studio.press('ControlOrMeta+a', '6');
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

coldTest('nodes are added and linked with the keyboard alone', async ({ api, studio, unique }) => {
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
