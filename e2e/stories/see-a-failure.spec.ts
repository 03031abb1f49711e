/**
 * A run that fails says why, and where in the user's own source. The workbench fixes it on that run's inputs.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { act, headline, part, switchToRun } from '../drivers/run-page-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

test("a function that throws: the node, the words, the user's own line", async ({
  api,
  page,
  studio,
  unique,
}) => {
  const [thrower, dag] = [unique('thrower'), unique('throwing')];
  await api.putFunction(
    thrower,
    [
      'export default (photo) => {',
      '  const first = photo.tags',
      '  return first.length // there are none',
      '}',
    ].join('\n'),
  );
  const after = unique('after');
  await api.putFunction(after, 'export default (x) => x');
  await api.putDag(dag, {
    nodes: [
      { id: 'count', function: thrower },
      { id: 'then', function: after },
    ],
    edges: [{ from: 'count', to: 'then', parameter: 'x' }],
  });
  await studio.openDag(dag);
  await studio.setArgument('count', 'photo', '{"id": 7}');
  const failed = await studio.run();
  await studio.expectStatus('count', 'failed');
  await studio.expectRunProblem('function-failed', /TypeError: .*line 3/su);
  await studio.expectFailingLine(3, 'return first.length // there are none');
  await studio.selectNode('count');
  await studio.press('Enter');
  await studio.expectKeyboardAt('code-editor');
  await studio.expectSourceProblem({ line: 3, column: 16 });

  const key = unique('seen');
  const stored = () => api.http.get(`/api/v1/keys/${key}`);
  await test.step('the fixed node runs alone on that run’s inputs, and writes nothing', async () => {
    await expect(page.getByLabel('Value of photo')).toHaveText('{"id": 7}');
    await studio.typeSource(
      `export default async (photo, cloud) => {\n  await cloud.put('${key}', photo.id)\n  return photo.id\n}\n`,
    );
    await studio.press('ControlOrMeta+Shift+Enter');
    await expect(page.getByTestId('node-result')).toHaveText('7');
    await expect(page.getByTestId('earlier-result')).toContainText('TypeError');
    await expect(page.getByRole('list', { name: 'Would write' })).toHaveText(`${key}7`);
    expect((await stored()).status).toBe(404);
    await expectAccessible(page, 'workbench');
  });

  await test.step('the run’s inputs run again, and stay an example beside another', async () => {
    await page.getByTestId('run-again').click();
    await studio.answer('Start run');
    await studio.expectSucceeded('count', 'then');
    await studio.expectResult(7);
    expect((await stored()).body).toMatchObject({ value: 7 });

    await studio.fromRunMenu('Example and options');
    const [photo, examples] = [
      page.getByTestId('argument-count-photo'),
      studio.panel.getByRole('radio'),
    ];
    await studio.panel.getByRole('button', { name: 'Add: Example' }).click();
    await photo.fill('{"id": }');
    await expect(studio.panel).toContainText('does not parse as JSON');
    await studio.pressRun();
    await studio.expectNote(/Correct this field first/u);
    await photo.fill('{"id": 9}');
    await expect(examples).toHaveText(['id 7', 'id 9']);
    await examples.first().click();
    await expect(photo).toHaveValue('{"id": 7}');
  });

  await test.step('from Runs, what is published runs again', async () => {
    await switchTo(page, `/runs?dag=${dag}&status=failed`);
    await page.getByRole('button', { name: 'Again, with this input' }).click();
    await studio.answer('Start run');
    await expect(page).toHaveURL(new RegExp(`/r/(?!${failed})`, 'u'));
    await studio.expectRunProblem('function-failed', /TypeError/u);
    await expect(page.getByTestId('run-input')).toContainText('7');
  });

  await test.step('a run that fails behind a wait says what stays, and Retry asks first', async () => {
    const [hold, pay, order] = [unique('hold'), unique('pay'), unique('order')];
    await api.putFunction(hold, `export default (cloud) => cloud.update('${key}', (n) => n + 1)`);
    await api.putFunction(
      pay,
      `export default async (cloud) => {
        await cloud.put('${key}:paid', 600);
        await fetch('${new URL('/charges', page.url()).href}', { method: 'POST' }).catch(() => {});
        throw new Error('The bank is down');
      }`,
    );
    await api.putDag(order, {
      nodes: [
        { id: 'hold', function: hold },
        { id: 'approve', wait: { prompt: 'May it continue?' } },
        { id: 'pay', function: pay },
      ],
      edges: [
        { from: 'hold', to: 'approve' },
        { from: 'approve', to: 'pay', when: 'result.ok' },
      ],
    });
    await switchToRun(page, order, await api.startDag(order));
    await expect(headline(page)).toHaveText('May it continue?');
    await act(page, 'Yes');
    await expect(headline(page)).toHaveText('pay failed: The bank is down');
    await expect(part(page, 'Stays committed')).toContainText('7 → 8');
    await expect(part(page, 'Dropped')).toContainText('600');
    await act(page, 'Retry');
    await studio.answer('Retry anyway');
    await expect(part(page, 'Sent to other services')).toContainText('tried twice');
    await page.getByRole('link', { name: 'First run' }).click();
    await expect(page.getByTestId('provenance')).toContainText('Failed, retried');
    await act(page, 'Open the retry');
    await expect(page.getByTestId('run-retry-of')).toBeVisible();
  });

  await test.step('a slow run names the slowest of its nodes, and draws it to scale', async () => {
    const [nap, many] = [unique('nap'), unique('many')];
    await api.putFunction(
      nap,
      'export default (ms) => ms && new Promise((wake) => setTimeout(wake, ms, ms))',
    );
    const ids = Array.from({ length: 30 }, (_, at) => `step${at}`);
    await api.putDag(many, {
      nodes: ids.map((id, at) => ({ id, function: nap, arguments: { ms: at === 25 ? 3_000 : 0 } })),
      edges: ids.slice(1).map((to, at) => ({ from: `step${at}`, to })),
    });
    await switchToRun(page, many, (await api.invokeDag(many)).invocation);
    await expect(headline(page)).toHaveText('Done. Returned 0');
    const row = part(page, 'Time').getByRole('row', { name: /step25/u });
    await row.scrollIntoViewIfNeeded();
    const title = await part(page, 'Time').getByRole('heading').innerText();
    const [own = 0, all = 0] = (title.match(/\d+\.\d+/gu) ?? []).map(Number);
    const track = row.getByRole('cell').last();
    const boxes = [
      await track.locator('[data-kind=call]').boundingBox(),
      await track.boundingBox(),
    ];
    expect((boxes[0]?.width ?? 0) / (boxes[1]?.width ?? 0)).toBeCloseTo(own / all, 1);
    await expectAccessible(page, 'the page of a slow run');
  });
});
