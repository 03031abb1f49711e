/** Story: blocks that count, claim and delete keys, and the search that finds them. */
import { getKey, unwrap } from '@stormglass/client';
import { expectAccessible } from '../drivers/accessibility.ts';
import { BlockDriver } from '../drivers/block-driver.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { idle } from '../drivers/idle.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

test('two runs of a Count merge, and its function is in no list', async ({ studio, api, page }) => {
  const block = new BlockDriver(page);
  await studio.open();
  await studio.startEmpty();
  await studio.chooseLevel('causal');
  await block.add('Count');
  await block.type('Key', 'votes');
  await expect(block.preview).toContainText(/stored nothing\s*adds 1\s*sees 1/u);
  await page.getByTestId('run').click();
  await expect(page.getByTestId('provenance')).toContainText('Done: votes went from nothing to 1.');
  await page.getByTestId('run-two').click();
  await expect(page.getByTestId('provenance')).toContainText(
    'Both runs counted: votes went from 1 to 3.',
  );
  const rows = page.getByTestId('stored-votes').getByTestId('counter-shares');
  await expect(rows).toHaveText([/= 1$/u, /= 2$/u, /= 2$/u, /= 3$/u]);
  await expect(page.getByTestId('merge-rows-card').getByRole('listitem')).toHaveText([
    /^A added 1, and saw 2/u,
    /^B added 1, and saw 2/u,
  ]);
  await test.step('beside the library and the panel, each sum in a cache stays on one line', async () => {
    await page.setViewportSize({ width: 1_440, height: 900 });
    await idle(page);
    const sums = page.getByRole('group', { name: 'Caches' }).getByTestId('counter-shares');
    const wrapped = await sums.evaluateAll((elements) =>
      elements.map(({ firstElementChild: first, lastElementChild: total }) => {
        const top = total?.getBoundingClientRect().top ?? Infinity;
        return top >= (first?.getBoundingClientRect().bottom ?? 0);
      }),
    );
    expect(new Set(wrapped)).toEqual(new Set([false]));
  });
  await expectAccessible(page);
  await expectLegible(page);
  expect((await unwrap(getKey(api.client, 'votes'))).kind).toBe('counter');

  await block.publish('poll');
  await api.putFunction('getKey', 'export default () => "my own"');
  await studio.open('/functions');
  await expect(page.getByTestId('function-getKey')).toBeVisible();
  await expect(page.getByText('blockMerge')).toHaveCount(0);
});

test('a draft that deletes asks once, and offers a dry run', async ({ studio, api, page }) => {
  const block = new BlockDriver(page);
  await api.putKey('cart', ['milk']);
  await studio.open();
  await studio.startEmpty();
  await block.add('Delete a key');
  await block.type('Key', 'cart');
  await expect(block.preview).toContainText('milk');
  const headline = page.getByTestId('provenance');
  await page.getByTestId('run').click();
  await page.getByTestId('dry-run-instead').click();
  await expect(headline).toContainText('dry run');
  expect((await api.key('cart')).value).toEqual(['milk']);
  await page.getByTestId('run').click();
  await page.getByTestId('run-for-real').click();
  await expect(block.preview.last()).toContainText('has no value');
  const first = await headline.getAttribute('data-run');
  await page.getByTestId('run').click();
  await expect(headline).not.toHaveAttribute('data-run', first ?? '');
});

test('the plus finds a setting, and Undo removes a function that it made', async ({
  studio,
  page,
}) => {
  await studio.open();
  await studio.startEmpty();
  async function quickAdd(text: string) {
    await idle(page);
    await expect(page.getByTestId('start')).toBeVisible();
    await page.getByTestId('canvas').focus();
    await studio.press('n');
    await page.getByTestId('quick-add').fill(text);
    await studio.press('Enter');
  }
  await quickAdd('ttl');
  await expect(page.getByRole('checkbox', { name: 'Expires after' })).toBeChecked();
  await expect(page.getByRole('textbox', { name: 'Key', exact: true })).toBeFocused();
  await quickAdd('tidyUp');
  await expect(page.getByTestId('library-item-tidyUp')).toBeVisible();
  await page.getByRole('button', { name: /^Undo/u }).click();
  await expect(page.getByTestId('library-item-tidyUp')).toHaveCount(0);
  await page.getByRole('button', { name: /^Redo/u }).click();
  await expect(page.getByTestId('library-item-tidyUp')).toBeVisible();
});
