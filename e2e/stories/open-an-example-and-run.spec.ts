/**
 * Each example that comes with the server: opened from the start screen, run immediately.
 */
import { measureEditor } from '../drivers/calm-editor.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

// React Aria looks up its own texts in the browser's language.
test.use({ locale: 'de-DE' });

test('an example runs, and its runs can be watched and reloaded', async ({
  api,
  page,
  studio,
  unique,
}) => {
  await test.step('composition: f(g(x))', async () => {
    // Its functions give the library one control more, which unfolds them.
    await api.installExample('weather');
    await studio.open();
    await studio.openExample('composition');
    await studio.expectNodes('increment', 'square');
    await studio.expectCluster(['w1', 'w2'], ['s1', 's2']);
    await studio.run();
    await studio.expectSucceeded('increment', 'square');
    await studio.expectResult(25);
    await studio.setArgument('increment', 'x', '9');
    await studio.run();
    await studio.expectResult(100);
    expect(await studio.executorOf('square')).toMatch(/^w[12]\/e[12]$/u);

    await expect(page.getByTestId('start-field-x')).toHaveText(/x\s*9/u);
    const kinds = await studio.eventKinds();
    expect(kinds[0]).toBe('invocation.started');
    expect(kinds).toEqual(
      expect.arrayContaining(['function.started', 'function.triggered', 'function.finished']),
    );
    expect(kinds.indexOf('function.finished')).toBeLessThan(kinds.indexOf('function.triggered'));
    expect(kinds).toContain('invocation.finished');
  });

  await test.step('the editor has at most 46 controls, and 60 % of the window for its canvas', async () => {
    await studio.withArgument('increment', 'x', async () => {
      await page.getByRole('button', { name: 'Name or delete this example' }).click();
      await page.getByRole('menuitem', { name: 'Name this example' }).click();
      await page.getByLabel('Name of this example').fill('Nine');
    });
    await expect(page.getByTestId('start').getByRole('button', { name: 'Nine' })).toBeVisible();
    await expect(page.getByRole('link', { name: 'Open the run' })).toBeVisible();
    for (const size of [
      { width: 1_280, height: 720 },
      { width: 1_440, height: 900 },
    ]) {
      await page.setViewportSize(size);
      await expect(page.getByTestId('more-functions')).toBeVisible();
      await expect.poll(async () => (await measureEditor(page)).canvasShare).toBeGreaterThan(0.6);
      expect((await measureEditor(page)).controls).toBeLessThanOrEqual(46);
      expect((await page.getByRole('banner').boundingBox())?.height, 'one row').toBeLessThan(60);
    }
  });

  await test.step('a reload shows the same run of the same DAG', async () => {
    await switchTo(page, '/');
    await studio.openExample('composition');
    await studio.setArgument('increment', 'x', '6');
    const invocation = await studio.run();
    await studio.expectResult(49);
    await studio.reload();
    await studio.expectShownRun(invocation);
    await studio.expectSucceeded('increment', 'square');
    await studio.expectResult(49);
  });

  await test.step('a run can be watched while it continues', async () => {
    const [wait, wake, dag] = [unique('wait'), unique('wake'), unique('watched')];
    const key = unique('key');
    await api.putFunction(wake, `export default (id, cloud) => cloud.send(id, 'go')`);
    await api.putFunction(
      wait,
      `export default async (key, ms, before = 0, cloud) => {
      await cloud.put(key, cloud.id)
      await cloud.flush()
      await cloud.recv({ timeoutMs: ms })
      return before + ms
    }`,
      { timeoutMs: 30_000, consistency: 'lww' },
    );
    await api.putDag(dag, {
      nodes: ['a', 'b'].map((id) => ({ id, function: wait })),
      edges: [{ from: 'a', to: 'b', parameter: 'before' }],
    });
    await studio.switchToDag(dag);
    for (const node of ['a', 'b']) {
      await studio.setArgument(node, 'key', `${key}-${node}`);
      await studio.setArgument(node, 'ms', node === 'a' ? '25000' : '300');
    }
    await studio.run();
    await studio.expectStatus('a', 'running');
    await studio.expectProvenance(/^LIVE$/u);
    // The start and the write are two events, and may come in two frames.
    await expect.poll(() => studio.writes('a')).toHaveLength(1);
    await studio.expectStatus('a', 'running');
    const address = async () => (await api.findKey(`${key}-a`))?.value;
    await expect.poll(address).toBeDefined();
    await api.invokeFunction(wake, { id: await address() });
    await studio.expectSucceeded('a', 'b');
    await studio.expectResult(25_300);
  });
});

coldTest('one button runs the shop, which is then one’s own work', async ({ page, studio }) => {
  await studio.open();
  await expect(
    page.getByRole('region', { name: 'Or open an example' }).getByRole('listitem'),
  ).toHaveCount(3);
  await page.getByRole('button', { name: 'Run this shop for real' }).click();
  await expect(page).toHaveURL(/\/d\/shop\/live$/u);
  await expect(page.getByRole('group', { name: 'Sent traffic' })).toContainText('4 callers');
  await expect(page.getByTestId('live-headline')).toContainText('shop:stock:tea were lost');
  await page.getByRole('button', { name: 'Stop' }).click();
  await page.getByRole('button', { name: 'Stormglass menu' }).click();
  await page.getByRole('link', { name: 'DAGs' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('shop lost');
});
