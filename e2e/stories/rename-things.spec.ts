/** Arguments, connections and runs follow a renamed node, DAG, function and parameter. */
import { PAIR_SOURCE, expect, graphOf, test as editing } from '../fixtures/editing-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

const RENAMED_SOURCE = 'export default (left = 0, right = 0) => [left, right]';

const test = editing.extend({
  openSaved: async ({ openSaved, studio }, use) => {
    await use(async () => {
      const saved = await openSaved();
      await studio.setArgument('b', 'y', '42');
      return saved;
    });
  },
});

test('a node, a DAG and a function are renamed', async ({
  api,
  openSaved,
  page,
  studio,
  unique,
}) => {
  await test.step('renaming a node, with undo and redo, and its DAG', async () => {
    await openSaved();
    const run = await studio.run();
    await studio.expectSucceeded('b');
    await studio.renameNode('b', 'b-2');
    await studio.expectSucceeded('b-2');
    await studio.undo();
    await studio.expectArgument('b', 'y', '42');
    await expect(page.getByTestId('node-b')).toHaveAttribute('data-selected', 'true');
    await studio.redo();
    const name = unique('renamed');
    await studio.renameDag(name);
    await expect(page).toHaveURL(`/d/${name}?run=${run}`);
    await studio.expectSucceeded('b-2');
    await studio.run();
    await studio.expectResult([1, 42]);
  });

  await test.step('renaming a DAG and a function elsewhere, under unsaved changes', async () => {
    const saved = await openSaved();
    const [dag, pair] = [unique('dag'), unique('pair')];
    await studio.renameNode('b', 'c');
    await studio.typeSource(`${PAIR_SOURCE}.reverse()`);
    await api.http.send('PATCH', `/api/v1/dags/${saved.dag}`, { name: dag });
    await api.http.send('PATCH', `/api/v1/functions/${saved.pair}`, { name: pair });
    await expect(page.getByTestId('dag-name')).toHaveText(dag);
    await expect(page).toHaveURL(`/d/${dag}`);
    await expect(page.getByTestId('node-c')).toContainText(pair);
    await studio.run();
    await studio.expectResult([42, 1]);
    expect((await api.http.get(`/api/v1/functions/${saved.pair}`)).body).toMatchObject({
      name: pair,
    });

    // The former name is free for a new DAG.
    await switchTo(page, '/');
    await studio.startEmpty();
    await studio.renameDag(saved.dag);
    await studio.dragToCanvas(saved.one, 0, 0);
    await studio.run();
    await studio.expectResult(1);
  });

  await test.step('the events of a renamed node are found under its former name, also in a narrow window', async () => {
    await openSaved();
    await studio.run();
    await studio.expectSucceeded('b');
    await studio.renameNode('b', 'renamed');
    await page.setViewportSize({ width: 1024, height: 700 });
    await studio.expectSucceeded('renamed');
    await studio.openEvents();
    await studio.selectNode('b');
    const events = page.getByRole('region', { name: 'Events of the run' });
    await events.getByRole('button', { name: 'Only b' }).click();
    await expect(page.getByTestId('events-row').first()).toContainText('b starts');
    await expect(events.getByRole('status')).toHaveText(/^\d+ of \d+ events$/u);
    await expect(events.getByRole('status')).toBeInViewport({ ratio: 0.99 });
  });
});

test('parameters are renamed', async ({ api, openSaved, page, studio, unique }) => {
  await test.step('parameters renamed on Run stay renamed after undo, until the draft is discarded', async () => {
    await openSaved();
    await studio.selectNode('b');
    await studio.press('x');
    await studio.link('a', 'b', 'x');
    await studio.typeSource(RENAMED_SOURCE);
    await studio.run();
    await studio.expectResult([1, 42]);
    await studio.undo();
    await studio.expectLinks(0);
    await studio.undo();
    await expect(page.getByTestId('port-b-left')).toHaveAttribute('data-bound', 'true');
    await studio.fromDagMenu('Discard the draft');
    await studio.answer('Discard');
    await expect(page.getByTestId('port-b-x')).toHaveAttribute('data-bound', 'true');
    await studio.expectArgument('b', 'y', '42');
    await studio.expectSaved();
  });

  await test.step('both ends of a connection are dragged to other ports', async () => {
    const saved = await openSaved();
    await api.putFunction(saved.pair, RENAMED_SOURCE);
    await studio.expectArgument('b', 'right', '42');
    await studio.drag(page.getByTestId('port-b-x'), page.getByTestId('port-b-left'));
    await expect(page.getByTestId('port-b-x')).toHaveCount(0);
    await studio.dragToCanvas(saved.one, 0, 0);
    await studio.drag(
      page.locator('.react-flow__edgeupdater-source'),
      page.getByTestId(`port-${saved.one}-result`),
    );
    await studio.deleteNode('a');
    await studio.run();
    await studio.expectResult([1, 42]);
  });

  await test.step('renaming parameters that another DAG uses asks first', async () => {
    const saved = await openSaved();
    const second = unique('second');
    await api.putDag(second, graphOf(saved));
    await studio.selectNode('b');
    await studio.typeSource(RENAMED_SOURCE);
    await studio.pressPublishFunction();
    await expect(page.getByRole('dialog')).toContainText(second);
    await studio.answer('Not yet');
    expect((await api.http.get(`/api/v1/functions/${saved.pair}`)).body).toMatchObject({
      version: 1,
    });
    await studio.saveFunction();
    await studio.expectSaved();
    for (const dag of [saved.dag, second])
      await expect.poll(async () => (await api.http.invokeDag(dag)).status).toBe(200);

    await switchTo(page, `/f/${saved.pair}/versions`);
    await page.getByTestId('restore-1').click();
    await studio.answer('Restore');
    await expect(page.getByRole('alert')).toContainText(second);
  });
});
