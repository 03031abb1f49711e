/**
 * "Why this version?" has one answer, made from the recorded decision: on the node, in the editor and in Step.
 */
import { eventRecord, explainRead } from '@stormglass/contract';
import { versionText } from '@stormglass/core';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';
import { switchToRun } from '../drivers/run-page-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';

test('a read is explained by its cache, and a merge by its counter', async ({
  api,
  page,
  studio,
}) => {
  await test.step('the Why panel tells where a read came from, and why', async () => {
    await studio.open();
    await studio.openExample('weather');
    const key = 'weather:seattle:index';
    for (const outcome of ['miss', 'hit'] as const) {
      const invocation = await studio.run();
      await studio.expectSucceeded('load', 'parse', 'group', 'rain', 'warmth', 'rank');
      await studio.expectEveryReadIs('load', outcome);
      if (outcome === 'hit') await studio.expectEveryReadIs('rank', 'hit');
      // The canvas shows the last attempt; an earlier attempt may also have read the key.
      const recorded = eventRecord.parse(
        (await api.trace(invocation)).findLast(
          (event) => event.kind === 'cache.read' && event.key === key,
        ),
      );
      if (recorded.kind !== 'cache.read') throw new Error('The run did not read the key.');
      // The key has one write, which the API made when it installed the example.
      const version = versionText(recorded.version);
      expect(version).toMatch(/^\{API: \d+\}$/u);
      const because = explainRead(recorded, () => version);
      expect(recorded.because).toContain(versionText(recorded.version));
      await studio.explain('load', key);
      await studio.expectWhy([key, because, recorded.rule, '2012', `cache ${recorded.worker}`]);
      if (outcome === 'miss') await studio.expectWhy([String(recorded.from)]);
      const row = (await studio.pointAtMarks('load')).locator(`[data-key="${key}"]`);
      await expect(row).toContainText(
        outcome === 'miss' ? 'the store' : `${recorded.worker}’s cache`,
      );
      await expect(row.getByTestId('version')).toHaveAccessibleName(version);
      if (outcome === 'miss') continue;
      await page.getByRole('link', { name: 'Show this read in Step' }).click();
      await page.getByTestId('step-more').click();
      await expect(page.getByTestId('step-panel')).toContainText(because);
      await expect(
        page.getByTestId('picture').getByRole('img', { name: version }).first(),
      ).toBeVisible();
    }
  });

  await test.step('a counter adds, and concurrent merges into it are no conflict', async () => {
    await api.putFunction(
      'view',
      `export default (cloud, by) => cloud.merge('views', cloud.lattice.counter(by))`,
    );
    await api.putDag('views', { nodes: [{ id: 'view', function: 'view' }], edges: [] });
    await api.invokeDag('views', { view: { by: 100 } });
    const runs = await Promise.all(
      [1, 2, 3].map(() => api.invokeDag('views', { view: { by: 1 } })),
    );
    const totals: string[] = [];
    for (const { invocation } of runs) {
      await switchToRun(page, 'views', invocation);
      await expect(await studio.pointAtMarks('view')).toContainText('+1');
      const commit = (await api.trace(invocation)).find(({ kind }) => kind === 'storage.merged');
      await switchTo(page, `/d/views/r/${invocation}?t=${commit?.seq}&key=views&why=1`);
      const sentence = page.getByTestId('step-sentence');
      await expect(sentence).toContainText('The run commits views, added: ');
      await expect(page.getByTestId('step-panel')).toContainText('A counter adds up');
      totals.push(/\d+ → \d+/u.exec(await sentence.innerText())?.[0] ?? '');
    }
    expect(totals.toSorted()).toEqual(['100 → 101', '101 → 102', '102 → 103']);
  });
});

test('the canvas says which writes were concurrent, and Why shows each value', async ({
  page,
  studio,
}) => {
  await page.setViewportSize({ width: 1_024, height: 700 });
  await studio.open();
  await studio.openExample('timeline');
  await studio.chooseLevel('causal');
  await studio.run();
  await studio.expectSucceeded('compare');
  const caption = page.getByTestId('conflict-caption');
  await studio.sizesOfSeparateNodes();
  for (const size of [
    { width: 1_440, height: 900 },
    { width: 1_024, height: 700 },
  ]) {
    await page.setViewportSize(size);
    for (const node of ['phone', 'laptop']) {
      const row = page
        .getByTestId(`node-${node}-status`)
        .locator('button[data-conflict="siblings"]');
      await expect(row).toHaveAttribute('data-key', 'posts:ann');
      await expect(row.getByTestId('version-label')).toBeInViewport({ ratio: 0.9 });
      await expect(row.getByTestId('version-label')).toHaveText(/^(?:\{w\d: \S+\}|\d entries)$/u);
    }
    await expect(caption.getByTestId('version')).toHaveText([/^\d+/u, /^\d+/u]);
    await expect(caption).toBeInViewport({ ratio: 1 });
    const gap = async () => {
      const [captionBox, topBox] = await Promise.all(
        [caption, page.getByTestId('node-phone')].map((one) => one.boundingBox()),
      );
      return topBox!.y - (captionBox!.y + captionBox!.height);
    };
    await expect.poll(gap, { message: 'the headline covers no node' }).toBeGreaterThan(0);
  }
  await caption.getByRole('button', { name: 'Explain' }).click();
  await expect(page.getByTestId('why').getByTestId('value')).toHaveText([/ann-2-/u, /ann-2-/u]);
  // Under a fifth of its size a card has only its colour, so stop at the first step that is far enough.
  await expect(async () => {
    await page.getByTestId('zoom').click();
    await page.getByRole('menuitem', { name: 'Zoom out' }).click();
    await expect(page.locator('[data-detail="farthest"]')).toBeVisible({ timeout: 500 });
  }).toPass();
  await expect(
    page.getByTestId('node-compare-status').getByRole('img', { name: 'concurrent values' }),
  ).toBeInViewport({ ratio: 0.9 });
});
