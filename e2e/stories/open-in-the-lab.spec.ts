/**
 * The Lab opens with the DAG that is being edited, or replays a recorded run. `REPLAY_RUNS` sets the number
 * of example runs.
 */
import type { Page } from '@playwright/test';
import { listExamples, unwrap } from '@stormglass/client';
import { consistencyLevels, must } from '@stormglass/core';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

const RUNS = Number(process.env['REPLAY_RUNS'] ?? 18);

const report = (page: Page) => page.getByTestId('replay-report');
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const openedExperiment = (page: Page): Promise<unknown> =>
  page.evaluate('history.state?.lab?.experiment');
const readCount = async (api: ApiDriver, run: string) =>
  (await api.trace(run)).filter(({ kind }) => kind === 'cache.read').length;

async function expectReplayed(page: Page, api: ApiDriver, run: string): Promise<void> {
  const reads = await readCount(api, run);
  await switchTo(page, `/lab?run=${run}`);
  const proof = reads === 0 ? 'It read no key' : `The same version at ${reads} of ${reads} read`;
  await expect(report(page)).toContainText(`The run replayed as recorded. ${proof}`);
}

coldTest(
  'runs of the examples at all levels replay, also after a restart',
  async ({ page, api, ownServer }) => {
    coldTest.setTimeout(60_000 + RUNS * 10_000);
    // The keys of gossip have the run's id in their names, and a replay has another id.
    // The election is Python.
    const examples = (await unwrap(listExamples(api.client))).filter(
      ({ id }) => id !== 'gossip' && id !== 'election',
    );
    for (const { id } of examples) await api.installExample(id);
    const runs: string[] = [];
    for (let index = 0; index < RUNS; index += 1) {
      const example = must(
        examples[Math.floor(index / consistencyLevels.length) % examples.length],
        'an example',
      );
      const consistency = consistencyLevels[index % consistencyLevels.length];
      runs.push((await api.invokeDag(example.id, example.arguments, { consistency })).invocation);
    }
    await ownServer.stop();
    await ownServer.start();
    // The default sample has Timeline at every level, and one run of each other example.
    const timelineAt = examples.findIndex(({ id }) => id === 'timeline');
    const isSampled = (index: number) =>
      'REPLAY_RUNS' in process.env || Math.floor(index / 6) === timelineAt || index % 6 === 4;
    for (const run of runs.filter((_, index) => isSampled(index)))
      await expectReplayed(page, api, run);
  },
);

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
    const run = await api.startFunction('awaitTide', {}, { store: 'voyage' });
    await expect.poll(() => readCount(api, run)).toBeGreaterThan(0);
    await api.putKey('tide', 'high '.repeat(100));
    await api.awaitInvocation(run);
    await api.putKey('tide', 'low again');

    const read = (await api.trace(run)).find(({ kind }) => kind === 'cache.read');
    await page.goto(`/f/awaitTide/r/${run}?t=${read?.seq}`);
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
    await switchTo(page, `/f/drawLot/r/${(await api.invokeFunction('drawLot')).invocation}`);
    await link(page, 'Open in the Lab').press('Enter');
    await expect(report(page)).toContainText(
      'Step 2 went another way than in the recording: drawLot wrote another value to lot.',
    );
    await page.getByRole('button', { name: 'Go on from here' }).press('Enter');
    await expect
      .poll(() => openedExperiment(page))
      .toMatchObject({ schedule: expect.stringMatching(/put lot$/u) });

    // Too large for the history, and alike in its preview and its size.
    await api.putKey('lots', `${'x'.repeat(300_000)}a`);
    const { invocation } = await api.invokeFunction('drawLot', {}, { consistency: 'causal' });
    await api.putKey('lots', `${'x'.repeat(300_000)}b`);
    await switchTo(page, `/lab?run=${invocation}`);
    await expect(report(page)).toContainText('the server no longer has the value of lots');

    const untraced = await api.invokeFunction('drawLot', {}, { trace: 'off' });
    await switchTo(page, `/f/drawLot/r/${untraced.invocation}?t=live`);
    await link(page, 'Play it in the Lab').press('Enter');
    await expect(report(page)).toContainText('cannot be replayed. It ran with "trace": "off".');
  });
});

test('a DAG goes from Edit to the Lab and back', async ({ api, page, studio }) => {
  await test.step('a DAG brings its draft, its inputs and the keys it touches; a link fetches none', async () => {
    await api.putFunction(
      'stock',
      `export default async (list, cloud) => {
      const values = { counter: 3, set: ['a'], map: { b: 1 }, max: 7 };
      for (const kind in values) await cloud.merge('stock:' + kind, cloud.lattice[kind](values[kind]));
      await cloud.put(list, Object.keys(values).map((kind) => 'stock:' + kind));
    }`,
    );
    await api.invokeFunction('stock', { list: 'shelf' });
    await api.putKey(
      'warehouse',
      Array.from({ length: 1_200 }, (_, index) => `box:${index}`),
    );
    await api.putDag('stocktaking', {
      nodes: [{ id: 'count', function: 'stock' }],
      layout: { count: { x: 0, y: 0 } },
    });
    await studio.openDag('stocktaking');
    await studio.openFunction('stock');
    const source = 'export default async (list, cloud) => cloud.get(await cloud.get(list))';
    await studio.typeSource(source);
    await studio.chooseLevel('causal-cut');
    await studio.setArgument('count', 'list', 'warehouse');
    await studio.fromRunMenu('Open in the Lab');
    await expect(page.getByRole('alert')).toHaveText(
      'It needs 1201 keys or more. The Lab takes at most 1000.',
    );

    await link(page, 'Back to Edit').press('Enter');
    await studio.setArgument('count', 'list', 'shelf');
    await studio.fromRunMenu('Open in the Lab');
    await expect
      .poll(() => openedExperiment(page))
      .toMatchObject({
        level: 'causal-cut',
        functions: [{ source }],
        data: [
          { key: 'shelf' },
          { kind: 'counter', value: 3 },
          { kind: 'set', value: ['a'] },
          { kind: 'map', value: { b: 1 } },
          { kind: 'max', value: 7 },
        ],
      });

    await page.getByRole('group', { name: 'Mode' }).getByRole('button', { name: 'Play' }).click();
    await expect.poll(() => openedExperiment(page)).not.toMatchObject({ view: { mode: 'races' } });
    const other = await page.context().newPage();
    const requests: string[] = [];
    other.on('request', (request) => requests.push(request.url()));
    await other.goto(`/lab?dag=stocktaking${new URL(page.url()).hash}`);
    await other.getByRole('button', { name: 'Start' }).press('Enter');
    await expect(other.getByRole('button', { name: /count reads shelf/u }).first()).toBeVisible();
    expect(requests.filter((url) => url.includes('/api/v1/key'))).toEqual([]);
  });

  await test.step('a rule survives a visit to Edit', async () => {
    await page.bringToFront();
    await api.putFunction('mark', `export default (cloud) => cloud.put('mark', 1)`);
    await api.putDag('marking', { nodes: [{ id: 'mark', function: 'mark' }] });
    await studio.switchToDag('marking');
    await studio.fromRunMenu('Open in the Lab');
    await page.getByRole('group', { name: 'Mode' }).getByRole('button', { name: 'Play' }).click();
    await page.getByRole('button', { name: 'Break a rule' }).click();
    await page.getByRole('button', { name: 'No write is lost' }).click();
    await link(page, 'Back to Edit').click();
    await expect(page.getByTestId('node-mark')).toBeVisible();
    await studio.fromRunMenu('Open in the Lab');
    await expect
      .poll(() => openedExperiment(page))
      .toMatchObject({ rule: { title: 'No write is lost' } });
  });
});
