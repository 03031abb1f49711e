/**
 * The code editor: completion for `cloud`, marks while typing, and a run of a draft.
 */
import { expect, test } from '../studio-fixture.ts';

test('the editor knows cloud, is wide, and marks mistakes while typing', async ({
  page,
  studio,
  unique,
}) => {
  await studio.open();
  await studio.startEmpty();
  await studio.newFunction(unique('stateful'));
  const editor = page.getByTestId('code-editor');
  await expect(editor).toContainText('cloud.get(');
  await editor.getByText('undefined').dblclick({ position: { x: 60, y: 8 } });
  expect(await page.evaluate(() => getSelection()?.toString())).toMatch(/^(?:key|that)$/u);

  const long = `// ${'eighty '.repeat(11)}`.slice(0, 79).padEnd(80, '.');
  await studio.typeSource(`${long}\nexport default (left, cloud) => cloud.gett(lefft)`);
  await expect(editor.locator('.cm-line').first()).toHaveCSS('height', '20px');
  const marks = editor.locator('.cm-lintRange-error');
  await expect(marks).toHaveText(['gett', 'lefft']);
  await expect(page.getByTestId('code-mistake')).toContainText('Line 2: cloud has no gett.');
  await marks.last().hover();
  await page.getByRole('button', { name: 'Use left' }).click();
  await expect(marks).toHaveText(['gett']);

  await studio.typeSource('export default async (key, cloud) => {\n}\n');
  const offered = await studio.completionsOf('cloud.');
  expect(offered.join(' ')).toMatch(/get/u);
  expect(offered.join(' ')).toMatch(/put/u);
  expect(offered.join(' ')).toMatch(/siblings/u);
});

test('the editor helps while typing, and guards a run', async ({ page, studio, unique }) => {
  await test.step('the completion of put shows its rule', async () => {
    await studio.open();
    await studio.startEmpty();
    await studio.newFunction(unique('stateful'));
    await studio.typeSource('export default async (key, cloud) => {\n}\n');
    await studio.completionsOf('cloud.put');
    const explanation = page.locator('.cm-completionInfo');
    await expect(explanation).toContainText('kept beside it');
    await expect(explanation).toContainText("await cloud.put('user:ann'");
    await expect(explanation).toBeInViewport({ ratio: 0.99 });
    await studio.press('Escape');
    await studio.typeSource('export default () => 1');
    await studio.saveFunction();
    await studio.expectFunctionSaved();
  });

  await test.step('a run does not start over a syntax error', async () => {
    const name = unique('broken');
    await studio.newFunction(name);
    await studio.typeSource('export default (x) => x');
    await studio.saveFunction();
    await studio.expectFunctionSaved();
    await studio.dragToCanvas(name, 0, 0);
    await studio.setArgument(name, 'x', '1');
    await studio.openFunction(name);
    await studio.typeSource('export default (x) => {');
    await studio.pressRun();
    await studio.expectSourceProblem({ line: 1, column: 24 });
    await studio.expectNoMarks();
  });
});
