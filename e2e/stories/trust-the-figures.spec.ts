/**
 * Times, durations and counts in the studio are those of the server, wherever they stand.
 */
import { switchToRun } from '../drivers/run-page-driver.ts';
import { StudioDriver } from '../drivers/studio-driver.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { RunsDriver } from '../drivers/runs-driver.ts';
import { lastRead, PATIENT, wake } from '../drivers/wake-call.ts';

const DATE_AND_TIME = /[A-Z][a-z]{2} \d+, \d\d:\d\d:\d\d/u;
const WAITS = 'export default () => new Promise((done) => setTimeout(done, 500_000))';
const alone = (name: string) => ({ nodes: [{ id: 'a', function: name }], edges: [] });

test('many runs keep their order and hide no other DAG, whatever the clock of the browser says', async ({
  page,
  studio,
  api,
  unique,
}) => {
  const [quiet, busy] = [unique('quiet'), unique('busy')];
  await api.putFunction(busy, 'export default () => 1');
  for (const name of [quiet, busy]) await api.putDag(name, alone(busy));
  await api.http.invokeDag(quiet);
  const ids: string[] = [];
  while (ids.length < 60) ids.unshift((await api.invokeDag(busy)).invocation);
  await page.clock.setSystemTime('2001-01-01');
  await page.goto('./?all=1');
  await expect(page.getByTestId(`dag-${quiet}`)).toContainText(DATE_AND_TIME);
  await api.putFunction(busy, 'export default () => { throw 1 }');
  await api.http.invokeDag(quiet);
  await expect(page.getByTestId(`dag-${quiet}`)).toContainText('failed');
  await studio.openDag(busy);
  const list = new RunsDriver(page);
  await list.open('All runs');
  const rows = list.runs;
  await expect
    .poll(() => rows.evaluateAll((all) => all.slice(0, 50).map((row) => row.dataset['testid'])))
    .toEqual(ids.slice(0, 50).map((id) => `run-${id}`));
  await expect(list.row(ids[0] ?? '')).toContainText(DATE_AND_TIME);
});

test('a page that comes late shows how long a run has run', async ({
  page,
  studio,
  api,
  unique,
}) => {
  const name = unique('late');
  await api.putFunction(name, WAITS, { timeoutMs: 300_000 });
  await api.putDag(name, alone(name));
  const id = await api.startDag(name, {}, { timeoutMs: 300_000 });
  await api.awaitInvocation(id, 3_000);
  await page.clock.setSystemTime('2001-01-01');
  await studio.openDag(name);
  const text = await page
    .getByTestId('provenance')
    .getByText(/^for \d/u)
    .innerText();
  expect(text).toMatch(/^for (?:[3-9]|\d\d)\.\d+ s/u);
  await api.http.send('DELETE', `/api/v1/invocations/${id}`);
});

test('the panel lists and explains the reads that were recorded', async ({
  api,
  page,
  studio,
  unique,
}) => {
  await test.step('a run has one duration, and each read and write has its row', async () => {
    const name = unique('count');
    await api.putFunction(
      name,
      `export default async (cloud) => { await cloud.get('${name}'); await cloud.put('${name}', 1) }`,
    );
    await api.putDag(name, alone(name));
    await studio.openDag(name);
    const id = await studio.run();
    const { durationMs } = await api.awaitInvocation(id);
    const finished = (await api.trace(id)).find(({ kind }) => kind === 'invocation.finished');
    expect(Number(finished?.['durationUs']) / 1_000).toBe(durationMs);
    await studio.selectNode('a');
    await expect(page.getByTestId('access')).toContainText([`got ${name}`, `put ${name}`]);
  });

  await test.step('a pinned read is explained by its pin throughout', async () => {
    const name = unique('pinned');
    await api.putKey(name, 'old');
    await api.putFunction(
      name,
      `export default async (cloud) => {
    await cloud.get('${name}');
    await cloud.recv();
    return cloud.get('${name}');
  }`,
      PATIENT,
    );
    await api.putDag(name, alone(name));
    const id = await api.startDag(name, {}, { consistency: 'repeatable-read' });
    await expect.poll(() => lastRead(api, id)).toBeDefined();
    await api.putKey(name, 'new');
    await wake(api, id);
    await api.awaitInvocation(id);
    await switchToRun(page, name, id);
    await studio.selectNode('a');
    await page.getByRole('button', { name: 'Why?' }).last().click();
    await studio.expectWhy(['repeatable-read/pinned', '"old"']);
    await studio.expectWhy(['has kept the version that this run read before']);
  });
});

test('seven tabs wait for a run without a trace, and hold no request for it', async ({
  context,
  api,
  unique,
}) => {
  test.slow();
  const name = unique('waits');
  await api.putFunction(name, WAITS, { timeoutMs: 300_000 });
  await api.putDag(name, alone(name));
  const id = await api.startDag(name, {}, { trace: 'off', timeoutMs: 300_000 });
  const held: string[] = [];
  context.on('request', (request) => request.url().includes('wait=') && held.push(request.url()));
  const tabs: StudioDriver[] = [];
  while (tabs.length < 7) {
    const tab = new StudioDriver(await context.newPage());
    await tab.openDag(`${name}?run=${id}`);
    await tab.expectProvenance(/LIVE/u);
    tabs.push(tab);
  }
  await api.http.send('DELETE', `/api/v1/invocations/${id}`);
  for (const { page } of tabs)
    await expect(page.getByTestId('provenance')).toContainText('Cancelled');
  expect(held).toEqual([]);
});
