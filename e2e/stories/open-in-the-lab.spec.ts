/** The Lab opens with the DAG that is being edited, or replays a recorded run. */
import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { chooseRule } from '../drivers/play-driver.ts';
import { openReason } from '../drivers/step-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';

const report = (page: Page) => page.getByTestId('replay-report');
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const openedExperiment = (page: Page): Promise<unknown> =>
  page.evaluate('history.state?.lab?.experiment');

test('a recorded run opens in the Lab, which says whether it went the same way', async ({
  api,
  page,
}) => {
  await test.step('F opens a moment of a run between whose reads another wrote', async () => {
    await api.putKey('tide', 'low '.repeat(100));
    await api.putFunction(
      'awaitTide',
      `export default async (cloud) => {
      while ((await cloud.get('tide')).startsWith('low')) await cloud.sleep(50);
      await cloud.put('sailed', true);
      return cloud.get('sailed');
    }`,
    );
    const run = await api.startFunction('awaitTide', {}, { store: 'voyage', consistency: 'lww' });
    const read = await api.event(run, { kind: 'cache.read' });
    await api.putKey('tide', 'high '.repeat(100));
    await api.awaitInvocation(run);
    await api.putKey('tide', 'low again');

    await api.settled(run);
    await page.goto(`/f/awaitTide/r/${run}?t=${read.seq}`);
    await openReason(page);
    await expect(page.getByRole('button', { name: 'Try it another way' })).toBeVisible();
    await page.keyboard.press('f');
    await expect(report(page)).toContainText('The run replayed as recorded.');
    await expect
      .poll(() => openedExperiment(page))
      .toMatchObject({
        view: { step: 1, key: 'tide' },
        schedule: expect.stringMatching(/get tide.*write tide.*push tide.*get tide/su),
      });
  });

  await test.step('a replay that goes another way says where and why', async () => {
    await api.putFunction(
      'drawLot',
      'export default async (cloud) => { await cloud.get("lots"); await cloud.put("lot", Math.random()) }',
    );
    const { invocation } = await api.invokeFunction('drawLot');
    await api.settled(invocation);
    await switchTo(page, `/f/drawLot/r/${invocation}`);
    await link(page, 'Open in the Lab').press('Enter');
    await expect(report(page)).toContainText(
      'Step 2 differed from the recording: drawLot wrote a different value to lot.',
    );
    await page.getByRole('button', { name: 'Continue from here' }).press('Enter');
    await expect
      .poll(() => openedExperiment(page))
      .toMatchObject({ schedule: expect.stringMatching(/put lot$/u) });

    const untraced = await api.invokeFunction('drawLot', {}, { trace: 'off' });
    await switchTo(page, `/f/drawLot/r/${untraced.invocation}?t=live`);
    await link(page, 'Play it in the Lab').press('Enter');
    await expect(report(page)).toContainText('cannot be replayed.');
  });
});

test('a DAG goes from Edit to the Lab and back', async ({ api, page, studio }) => {
  await api.putKey('shelf', ['tea']);
  await api.putKey(
    'warehouse',
    Array.from({ length: 1_200 }, (_, index) => `box:${index}`),
  );
  await api.putFunction(
    'stock',
    'export default async (list, cloud) => cloud.get(await cloud.get(list))',
  );
  await api.putDag('stocktaking', {
    nodes: [{ id: 'count', function: 'stock' }],
    layout: { count: { x: 0, y: 0 } },
  });

  await test.step('it brings its inputs and its level, or says why it cannot', async () => {
    await studio.openDag('stocktaking');
    await studio.chooseLevel('causal-cut');
    await studio.setArgument('count', 'list', 'warehouse');
    await studio.fromRunMenu('Open in the Lab');
    await expect(page.getByRole('alert')).toContainText('The Lab takes at most 1000.');
    await link(page, 'Back to Edit').press('Enter');
    await studio.setArgument('count', 'list', 'shelf');
    await studio.fromRunMenu('Open in the Lab');
    await expect
      .poll(() => openedExperiment(page))
      .toMatchObject({ level: 'causal-cut', arguments: { count: { list: 'shelf' } } });
  });

  await test.step('a link to it fetches no keys', async () => {
    await expect(page.getByTestId('search-link')).toBeVisible();
    await expect.poll(() => openedExperiment(page)).not.toMatchObject({ view: { mode: 'races' } });
    await using other = await page.context().newPage();
    const requests: string[] = [];
    other.on('request', (request) => requests.push(request.url()));
    await other.goto(`/lab?dag=stocktaking${new URL(page.url()).hash}`);
    await other.getByRole('button', { name: 'Start' }).press('Enter');
    await expect(other.getByRole('button', { name: 'Let A get' }).first()).toBeVisible();
    expect(requests.filter((url) => url.includes('/api/v1/key'))).toEqual([]);
  });

  await test.step('a rule survives a visit to Edit', async () => {
    await chooseRule(page, 'No write is lost');
    await link(page, 'Back to Edit').click();
    await expect(page.getByTestId('node-count')).toBeVisible();
    await studio.fromRunMenu('Open in the Lab');
    await expect
      .poll(() => openedExperiment(page))
      .toMatchObject({ rule: { title: 'No write is lost' } });
  });
});
