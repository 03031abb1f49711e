/**
 * A run opens as it was, whatever has happened to the server, its DAG and its functions since.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { getDag, getFunction, invokeFunction, listExamples, unwrap } from '@stormglass/client';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';
import { spaceTest } from '../fixtures/studio-fixture.ts';
import { RunsDriver } from '../drivers/runs-driver.ts';

async function runExample(api: ApiDriver, name: string) {
  const examples = await unwrap(listExamples(api.client));
  await api.installExample(name);
  return await api.invokeDag(name, examples.find(({ id }) => id === name)?.arguments, {
    consistency: 'causal',
  });
}

async function editFunction(api: ApiDriver, name: string) {
  const { source } = await unwrap(getFunction(api.client, name));
  await api.putFunction(name, `// Edited later.\n${source}`);
}

test('a run opens after a crash, edits and a deletion', async ({
  api,
  ownServer,
  page,
  studio,
}) => {
  test.slow();
  const weather = await runExample(api, 'weather');
  const timeline = await runExample(api, 'timeline');
  await expect
    .poll(async () => (await api.http.get('/api/v1/invocations')).body)
    .toMatchObject({ history: { runs: 2 } });
  await ownServer.killEverything();
  await ownServer.start();
  await editFunction(api, 'loadWeather');
  await editFunction(api, 'writePost');
  const { nodes, edges } = await unwrap(getDag(api.client, 'weather'));
  await api.putDag('weather', {
    nodes: nodes.filter(({ id }) => id !== 'rank'),
    edges: edges.filter(({ to }) => to !== 'rank'),
  });
  await api.http.send('PATCH', '/api/v1/dags/weather', { name: 'climate' });

  await studio.openDag(`weather/r/${weather.invocation}`);
  await expect(page).toHaveURL(`/d/climate/r/${weather.invocation}`);
  await studio.expectSucceeded('load', 'rank');
  await studio.expectResult(weather.result);
  await expect(page.getByTestId('run-input')).toContainText('seattle');
  await expectAccessible(page, 'old run');
  await studio.tabTo('node-load');
  await studio.press('Enter');
  await page.getByTestId('show-code').click();
  const code = page.getByLabel('Source of loadWeather');
  await code.pressSequentially('Edited');
  await expect(code).toContainText('export default');
  await expect(code).not.toContainText('Edited');
  await expectAccessible(page, 'old code');
  await page.getByRole('button', { name: '2 versions behind: show changes' }).press('Enter');
  await expect(page.getByTestId('change-rank')).toContainText('removed');
  await expect(page.getByTestId('change-load')).toContainText('changed');
  await expect(page.getByRole('insertion')).toHaveText(['// Edited later.']);
  await expectAccessible(page, 'changes since a run');

  await studio.openDag('weather');
  await expect(page).toHaveURL('/d/climate');
  const runs = new RunsDriver(page);
  await runs.open('All runs');
  await expect(runs.row(weather.invocation)).toContainText('seattle');

  await studio.openDag(`timeline/r/${timeline.invocation}`);
  await expect(page.getByTestId('show-changes')).toHaveText('1 version behind: show changes');
  await api.http.send('DELETE', '/api/v1/dags/timeline');
  await studio.reload();
  await expect(page.getByRole('region', { name: 'This run' })).toContainText('deleted since');
  await studio.expectSucceeded('phone', 'compare');
  await studio.expectResult(timeline.result);

  await page.goto('/keys/posts:ann');
  await expect(page.getByTestId('key-version').first()).toContainText('2 concurrent values');
});

test('a read leads to its writer across a restart', async ({ api, ownServer, page, studio }) => {
  test.slow();
  const writer = await runExample(api, 'timeline');
  await ownServer.stop();
  await ownServer.start();
  await api.putFunction('look', `export default (cloud) => cloud.get('posts:ann')`);
  await api.putDag('reader', { nodes: [{ id: 'look', function: 'look' }], edges: [] });
  await studio.openDag(`reader/r/${(await api.invokeDag('reader')).invocation}`);
  await page.getByRole('link', { name: 'Step through this run' }).click();
  await page.getByTestId('step-why').click();
  await page.keyboard.press('r');
  await page.getByRole('link', { name: 'Find who wrote it' }).first().click();
  await page.getByRole('figure').getByRole('link', { name: 'phone in timeline' }).click();
  await expect(page.getByTestId('step-sentence')).toHaveText('phone writes posts:ann');
  expect(page.url()).toContain(writer.invocation);
});

spaceTest(
  'an old run shows its own graph and source, and leaves the draft alone',
  async ({ api, page, studio }) => {
    await spaceTest.step(
      'editing continues under one’s own run, and an old run leaves the draft alone',
      async () => {
        const old = await runExample(api, 'composition');
        await studio.openDag('composition');
        await studio.setArgument('increment', 'x', '2');
        const own = await studio.run();
        await studio.expectResult(9);
        await studio.deleteNode('square');
        await studio.reload();
        await studio.expectNodes('increment');

        await studio.openRun(old.invocation);
        await studio.expectNodes('increment', 'square');
        await studio.selectNode('increment');
        await studio.press('Delete');
        await studio.openTab('Edit');
        await studio.expectProvenance(/^OTHER$/u);
        await studio.expectNodes('increment');
        await studio.openDag(`composition?run=${own}`);
        await studio.expectNodes('increment');
        await expect(page).not.toHaveURL(/run=/u);
        await studio.save();
        await studio.expectSaved();
        await studio.openRun(own);
        await page.getByRole('button', { name: '1 version behind: show changes' }).click();
        await expect(page.getByTestId('change-square')).toContainText('removed');
      },
    );

    await spaceTest.step('a function that failed alone shows the source as it ran', async () => {
      await api.putFunction('check', `export default (x) => { throw new Error('too early') }`);
      await invokeFunction(api.client, 'check', { arguments: { x: 1 } });
      await api.putFunction('check', 'export default (x) => x');
      await api.invokeFunction('check', { x: 2 });
      await page.goto('runs?status=failed');
      await expect(page.getByRole('row', { name: 'check' })).toHaveCount(1);
      await page.getByRole('cell', { name: /^Error: too early/u }).click();
      await expect(page).toHaveURL(/\/f\/check\/r\//u);
      await studio.expectStatus('check', 'failed');
      await studio.expectFailingLine(1, 'too early');
    });
  },
);
