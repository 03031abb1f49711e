/**
 * The code editor: completion for `cloud`, marks while typing, and a run of a draft. A flow is
 * drawn from the library.
 */
import { getCluster, getKey, listFunctions, resumeInvocation, unwrap } from '@stormglass/client';
import { drawTickets } from '../drivers/draw-tickets.ts';
import { expect, spaceTest, test } from '../fixtures/studio-fixture.ts';
import { writePython } from '../drivers/write-python.ts';

test('the editor knows cloud, is wide, and marks errors while typing', async ({
  api,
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

  await test.step('the completion of put shows its rule', async () => {
    await studio.press('Escape');
    await studio.completionsOf('put');
    const explanation = page.locator('.cm-completionInfo');
    await expect(explanation).toContainText('kept beside it');
    await expect(explanation).toContainText("await cloud.put('user:ann'");
    await expect(explanation).toBeInViewport({ ratio: 0.99 });
    await studio.press('Escape');
  });

  await test.step('Run shows a syntax error, and starts nothing', async () => {
    await studio.typeSource('export default (x) => {');
    await studio.pressRun();
    await studio.expectSourceProblem({ line: 1, column: 24 });
    await studio.expectNoMarks();
    await studio.typeSource('export default () => 1');
  });

  await test.step('in Python too', async (step) => {
    const { python } = await unwrap(getCluster(api.client));
    step.skip(python === undefined, 'needs bubblewrap, and python3 on the PATH');
    await writePython(studio, unique('snake'));
  });
});

spaceTest(
  'a flow is published in 30 clicks and drags, and a No does not pay',
  async ({ api, page, studio }) => {
    let presses = 0;
    await page.exposeFunction('countPress', () => (presses += 1));
    await page.addInitScript("addEventListener('pointerdown', () => countPress(), true)");
    await studio.open();
    await drawTickets(studio);
    await studio.reload();
    expect(await unwrap(listFunctions(api.client))).toEqual([]);
    await studio.pressPublish();
    await expect(
      page.getByRole('dialog').getByRole('cell', { name: 'new', exact: true }),
    ).toHaveCount(5);
    await expect(page.getByRole('dialog')).not.toContainText(/parameters|may not run/u);
    await studio.confirmPublish();
    await studio.expectSaved();
    // Choosing in the browser's own list is a press that the page does not see.
    expect(presses + 1).toBeLessThanOrEqual(30);

    const order = async (id: string, seats: readonly string[], ok?: boolean) => {
      const run = await api.startDag('untitled', { basket: { order: { id, seats } } });
      if (ok !== undefined) await unwrap(resumeInvocation(api.client, run, 'approve', { ok }));
      const { status, result } = await api.awaitInvocation(run);
      const key = await getKey(api.client, id);
      return [status, result, key.ok ? key.value.value : key.problem.type];
    };
    const seats = ['a1', 'a2', 'a3'];
    expect(await order('yes', seats, true)).toEqual([
      'succeeded',
      'paid 600',
      seats.map((seat) => `held ${seat}`),
    ]);
    expect(await order('no', seats, false)).toEqual(['succeeded', undefined, 'key-not-found']);
    expect(await order('small', ['b1'])).toEqual(['succeeded', 'paid 200', ['held b1']]);
  },
);
