/**
 * Story: one click on a DAG finds its races, and shows it beside concurrent runs of itself.
 */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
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

    const race = page.getByRole('article', { name: 'Lost update against a second run of itself' });
    await expect(race).toContainText('Two runs of booking both read seats:LH42 = 1');
    await expect(race.getByRole('cell', { name: 'returns "booked"' })).toHaveCount(2);
    await expect(race).toContainText('Serializable prevents it.');
    await expect(race).toContainText('cloud.update');
    await expectAccessible(page, 'a race');
    await expectLegible(page, 'a race');

    await button(page, 'Play it').click();
    await expect(page.getByTestId('verdict')).toContainText('The rule is broken');
    await expect(page.getByTestId('step-lanes')).toContainText('run2.book');
    const shownRun = page
      .getByRole('group', { name: 'Shown run' })
      .getByRole('button', { pressed: true });
    await page.keyboard.press('Home');
    await expect(shownRun).toHaveText('main');
    await page.keyboard.press('ArrowRight');
    await expect(shownRun).toHaveText('run2');
  });

  await test.step('of twenty concurrent runs, only one books the last seat at Serializable', async () => {
    await studio.switchToDag('booking');
    await studio.fromRunMenu('Input and options…');
    await studio.answer('Options…');
    await page.getByRole('link', { name: 'Concurrent runs' }).click();
    await expect(page.getByRole('region', { name: 'At Causal' })).toContainText(
      'lost updates among them',
    );
    const results = page.getByRole('region', { name: 'At Serializable' }).getByRole('listitem');
    await expect(results).toHaveText(['1 "booked"', '19 "sold out"']);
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
    await expect(page.getByRole('main')).toContainText('No race found, but not all was judged.');
    await expect(page.getByRole('main')).toContainText('Not judged: the messages of cloud.send');
    await expect(page.getByTestId('tick')).toHaveCount(0);

    await button(page, 'Add a run').click();
    await expect(page.getByLabel('setPlan.tier')).toHaveValue('gold');
    await page.getByLabel('setPlan.tier').fill('none');
    await button(page, 'Add').click();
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
