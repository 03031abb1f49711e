/**
 * Story: one click on a DAG finds its races, and shows it beside concurrent runs of itself.
 */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { levelCells, untilSearched } from '../drivers/play-driver.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const alone = (id: string) => ({ nodes: [{ id, function: id }], edges: [] });

test('a race is found, told and played', async ({ api, page, studio }) => {
  await api.putKey('seats:LH42', 1);
  await api.putFunction(
    'book',
    `export default async (flight, cloud) => {
      const left = await cloud.get('seats:' + flight);
      if (left < 1) return 'sold out';
      await cloud.put('seats:' + flight, left - 1);
      return 'booked';
    }`,
  );
  await api.putDag('booking', { ...alone('book'), consistency: 'causal' });

  await test.step('a DAG that never ran asks for its inputs', async () => {
    await studio.openDag('booking');
    await studio.fromRunMenu('Open in the Lab');
    await page.getByLabel('book.flight').fill('LH42');
    await page.keyboard.press('Enter');
    await untilSearched(page);

    await expect(page.getByTestId('step-sentence')).toHaveText(
      /^B commits\. An update is lost\. Both wrote, but the seats:LH42 is 0/u,
    );
    await expect(page.getByTestId('step-code')).toContainText([/got 1.*put 0/u, /got 1.*put 0/u]);
    await expect(page.getByTestId('step-tracks')).toContainText('commits: lost update');
    await expect(levelCells(page).last()).toHaveText('Serializable prevents it');
    await expectLegible(page, 'a race');

    await button(page, 'The search found this order.').click();
    const race = page.getByTestId('step-panel');
    await expect(race).toContainText('Lost update against a second run of itself');
    await expect(race).toContainText('Two runs of booking both read seats:LH42 = 1');
    await expect(race).toContainText('cloud.update');
    await expectAccessible(page, 'a race');
    await page.keyboard.press('Escape');
    await button(page, 'Lanes').click();
    await expect(page.getByTestId('step-lanes')).toContainText('B.book');
  });

  await test.step('of twenty concurrent runs, only one books the last seat at Serializable', async () => {
    await studio.switchToDag('booking');
    await studio.fromRunMenu('Example and options');
    await studio.unfold('options');
    await page.getByRole('link', { name: 'Concurrent runs' }).click();
    await expect(page.getByRole('group', { name: 'At Causal' })).toContainText('lost updates');
    const results = page
      .getByRole('group', { name: 'At Serializable' })
      .getByLabel('Results')
      .getByRole('listitem');
    await expect(results).toHaveText(['19 return "sold out"', '1 returns "booked"']);
    await expect(page.getByRole('group', { name: 'Levels' }).getByRole('button')).toContainText([
      ...Array.from({ length: 6 }, () => /\d+ lost/u),
      'start again',
    ]);
    await expectAccessible(page, 'concurrent runs');
  });

  await test.step('an added run has the inputs of its last run, and brings its keys', async () => {
    await api.putKey('tier:gold', 'pro');
    await api.putKey('tier:none', 'free');
    await api.putFunction(
      'setPlan',
      `export default async (tier, cloud) => cloud.put('plan', await cloud.get('tier:' + tier))`,
    );
    for (const tier of ['none', 'gold']) await api.invokeFunction('setPlan', { tier });
    await api.putFunction(
      'showPlan',
      `export default async (cloud) => cloud.send(cloud.id, await cloud.get('plan'))`,
    );
    await api.putDag('planPage', alone('showPlan'));
    await api.settled();
    await switchTo(page, '/lab?dag=planPage&find=races');
    await expect(page.getByRole('main')).toContainText(
      'No race found, but not everything was judged.',
    );
    await expect(page.getByRole('main')).toContainText('Not judged: the messages of cloud.send');
    await expect(page.getByTestId('tick')).toHaveCount(0);

    await button(page, 'Add a run').click();
    await page.getByRole('menuitem', { name: 'Another run' }).click();
    await expect(page.getByLabel('setPlan.tier')).toHaveValue('gold');
    await page.getByLabel('setPlan.tier').fill('none');
    await button(page, 'Start').click();
    await expect
      .poll(() => page.evaluate('history.state?.lab?.experiment'))
      .toMatchObject({
        runs: [{ dag: 'planPage' }, { function: 'setPlan' }],
        data: [{ key: 'plan' }, { key: 'tier:none', siblings: [{ value: 'free' }] }],
        caches: {},
        placement: {},
      });
  });
});
