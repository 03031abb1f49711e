/**
 * Story: one click on a DAG finds its races, against itself and against the writers of its keys.
 */
import type { Page } from '@playwright/test';
import { deleteKey, unwrap } from '@stormglass/client';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

/** A level prevents a race only when all ways are tried, and restarts make those many. */
const EVERY_WAY = { timeout: 45_000 };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const chain = (from: string, to: string, parameter: string) => ({
  nodes: [from, to].map((id) => ({ id, function: id })),
  edges: [{ from, to, parameter }],
});

test('races are found against the DAG itself, and against the writers of its keys', async ({
  api,
  page,
  studio,
}) => {
  test.slow();
  await test.step('a seat that is sold already is sold twice, in a browser that has never run the DAG', async () => {
    await api.putKey('seats:LH42', 1);
    await api.putFunction(
      'checkSeats',
      `export default async (flight, cloud) => ({ flight, left: await cloud.get('seats:' + flight) })`,
    );
    await api.putFunction(
      'reserveSeat',
      `export default async (found, cloud) => {
      if (found.left < 1) return 'sold out';
      await cloud.put('seats:' + found.flight, found.left - 1);
      return 'booked';
    }`,
    );
    await api.putDag('booking', {
      ...chain('checkSeats', 'reserveSeat', 'found'),
      consistency: 'causal',
    });
    await api.invokeDag('booking', { checkSeats: { flight: 'LH42' } });
    await studio.openDag('booking');
    await studio.fromRunMenu('Open in the Lab');

    const race = page.getByRole('article', { name: 'Lost update against a second run of itself' });
    await expect(race).toContainText(
      'Two runs of booking both read seats:LH42 = 1, and both write seats:LH42 = 0.',
    );
    await expect(race.getByRole('cell', { name: 'returns "booked"' })).toHaveCount(2);
    await expect(race).toContainText('Serializable prevents it.', EVERY_WAY);
    await expect(race).toContainText('cloud.update');
    await expectAccessible(page, 'a race');
    await expectLegible(page, 'a race');

    await button(page, 'Play it').click();
    await expect(page.getByTestId('verdict')).toContainText('The rule is broken');
    await expect(page.getByTestId('step-lanes')).toContainText('run2.checkSeats');
    const shownRun = page
      .getByRole('group', { name: 'Shown run' })
      .getByRole('button', { pressed: true });
    await page.keyboard.press('Home');
    await expect(shownRun).toHaveText('main');
    await page.keyboard.press('ArrowRight');
    await expect(shownRun).toHaveText('run2');
  });

  await test.step('of twenty concurrent runs, only one books the last seat at Serializable', async () => {
    await api.putKey('seats:LH42', 1);
    await studio.openDag('booking');
    await studio.fromRunMenu('Options of a run');
    await page.getByRole('link', { name: 'Concurrent runs' }).click();
    await expect(page.getByRole('region', { name: 'At Causal' })).toContainText(
      'lost updates among them',
    );
    const results = page.getByRole('region', { name: 'At Serializable' }).getByRole('listitem');
    await expect(results).toHaveText(['1 "booked"', '19 "sold out"']);
    await expectAccessible(page, 'concurrent runs');
  });

  await test.step('a DAG that never ran asks for its inputs, and meets the writer of its key', async () => {
    await api.putKey('tier:gold', 'pro');
    await api.putKey('tier:none', 'free');
    await api.putFunction(
      'setPlan',
      `export default async (user, tier, cloud) => cloud.put('plan:' + user, await cloud.get('tier:' + tier))`,
    );
    for (const tier of ['none', 'gold']) await api.invokeFunction('setPlan', { user: 7, tier });
    await api.putFunction(
      'pageHead',
      `export default async (user, cloud) => { await cloud.get('plan:' + user); return user }`,
    );
    await api.putFunction('pageBody', `export default (user, cloud) => cloud.get('plan:' + user)`);
    await api.putDag('planPage', chain('pageHead', 'pageBody', 'user'));
    await switchTo(page, '/lab?dag=planPage&find=races');
    await page.getByLabel('pageHead.user').fill('7');
    await page.keyboard.press('Enter');

    const race = page.getByRole('article', { name: 'Non-repeatable read against setPlan' });
    await expect(race.getByRole('heading', { level: 3 })).toContainText('plan:7 = "free"');
    await expect(race.getByRole('heading', { level: 3 })).toContainText('plan:7 = "pro"');
    await expect(race).toContainText(
      'Repeatable read, Causal cut and Serializable prevent it.',
      EVERY_WAY,
    );

    await button(page, 'Add a run').click();
    await expect(page.getByLabel('setPlan.tier')).toHaveValue('gold');
    await page.getByLabel('setPlan.tier').fill('none');
    await button(page, 'Add').click();
    await expect
      .poll(() => page.evaluate('history.state?.lab?.experiment'))
      .toMatchObject({
        runs: [{ dag: 'planPage' }, { function: 'setPlan' }],
        data: [{ key: 'plan:7' }, { key: 'tier:none', siblings: [{ value: 'free' }] }],
        caches: {},
        placement: {},
      });
  });

  await test.step('the inputs of earlier runs show a write skew, and a race on a key written long ago', async () => {
    for (const doctor of ['ann', 'ben']) await api.putKey(`on-call:${doctor}`, true);
    await api.putFunction(
      'signOff',
      `export default async (me, cloud) => {
      const other = await cloud.get('on-call:' + (me === 'ann' ? 'ben' : 'ann'));
      if (other && (await cloud.get('on-call:' + me))) await cloud.put('on-call:' + me, false);
    }`,
    );
    await api.putDag('rota', { nodes: [{ id: 'signOff', function: 'signOff' }], edges: [] });
    for (const me of ['ann', 'ben']) await api.invokeDag('rota', { signOff: { me } });
    await switchTo(page, '/lab?dag=rota&find=races');
    const skew = page.getByRole('article', { name: 'Write skew against itself with other inputs' });
    await expect(skew).toContainText('on-call:ann = false');
    await expect(skew).toContainText('on-call:ben = false');

    await api.putFunction(
      'setFare',
      `export default (line, fare, cloud) => cloud.put('fare:' + line, fare)`,
    );
    for (const line of ['bus', 'tram']) await api.invokeFunction('setFare', { line, fare: 3 });
    await api.putFunction(
      'quoteFares',
      `export default async (cloud) =>
      [await cloud.get('fare:tram'), await cloud.get('fare:bus'), await cloud.get('fare:bus')]`,
    );
    await api.putDag('fares', { nodes: [{ id: 'quote', function: 'quoteFares' }], edges: [] });
    await switchTo(page, '/lab?dag=fares&find=races');
    await expect(
      page.getByRole('article', { name: 'Non-repeatable read in one node against setFare' }),
    ).toContainText('fare:bus = 3', EVERY_WAY);
  });

  await test.step('a room that a list finds empty is booked twice, whether or not it is taken by now', async () => {
    await api.putFunction(
      'bookRoom',
      `export default async (who, cloud) => {
      if ((await cloud.list('booking:a:')).length === 0) await cloud.put('booking:a:' + who, true);
    }`,
    );
    await api.putDag('room', { nodes: [{ id: 'book', function: 'bookRoom' }], edges: [] });
    for (const who of ['ann', 'ben']) await api.invokeDag('room', { book: { who } });
    const skews = page.getByRole('article', { name: 'Write skew against' });
    for (const isEmptied of [false, true]) {
      if (isEmptied) await unwrap(deleteKey(api.client, 'booking:a:ann'));
      await switchTo(page, '/');
      await switchTo(page, '/lab?dag=room&find=races');
      const skew = skews.filter({ hasText: 'booking:a:ann = true' });
      await expect(skew).toContainText(
        'Two runs of room both list no key under booking:a:.',
        EVERY_WAY,
      );
      await expect(skew).toContainText('booking:a:ben = true');
      await expect(skew).toContainText(
        'No level prevents it. At Serializable, its runs fail.',
        EVERY_WAY,
      );
    }
  });

  await test.step('what the rules cannot see stands beside the verdict, in place of a tick', async () => {
    await api.putFunction(
      'countVisit',
      `export default async (cloud) => {
      await cloud.merge('visits', cloud.lattice.counter(1));
      await cloud.send(cloud.id, 'counted');
    }`,
    );
    await api.putDag('visit', { nodes: [{ id: 'count', function: 'countVisit' }], edges: [] });
    await switchTo(page, '/lab?dag=visit&find=races');
    await expect(page.getByRole('main')).toContainText('No race found, but not all was judged.');
    await expect(page.getByRole('main')).toContainText('Not judged: the messages of cloud.send');
    await expect(page.getByTestId('tick')).toHaveCount(0);
  });
});
