/** Runs, addresses and connections follow a renamed node, DAG, function and parameter. */
import { expect, graphOf, test } from '../fixtures/editing-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

const RENAMED_SOURCE = 'export default (left = 0, right = 0) => [left, right]';

test('things are renamed, here and elsewhere', async ({ api, page, saved, studio, unique }) => {
  const [dag, later, pair] = [unique('renamed'), unique('later'), unique('pair')];
  await studio.openDag(saved.dag);
  await studio.setArgument('b', 'y', '42');

  await test.step('a node, with undo and redo, and its DAG keep their run', async () => {
    const run = await studio.run();
    await studio.expectSucceeded('b');
    await studio.renameNode('b', 'b-2');
    await studio.expectSucceeded('b-2');
    await studio.undo();
    await expect(page.getByTestId('node-b')).toHaveAttribute('data-selected', 'true');
    await studio.redo();
    await studio.renameDag(dag);
    await expect(page).toHaveURL(`/d/${dag}?run=${run}`);
    await studio.expectSucceeded('b-2');
  });

  await test.step('its events are found under its former name, also in a narrow window', async () => {
    const wide = page.viewportSize()!;
    await page.setViewportSize({ width: 1024, height: 700 });
    await studio.expectSucceeded('b-2');
    await studio.openEvents();
    await studio.selectNode('b');
    const events = page.getByRole('region', { name: 'Events of the run' });
    await events.getByRole('button', { name: 'Only b' }).click();
    await expect(page.getByTestId('events-row').first()).toContainText('b starts');
    await expect(events.getByRole('status')).toHaveText(/^\d+ of \d+ events$/u);
    await expect(events.getByRole('status')).toBeInViewport({ ratio: 0.99 });
    await page.setViewportSize(wide);
  });

  await test.step('a DAG and a function are renamed elsewhere, under unsaved changes', async () => {
    await studio.switchToDag(dag);
    await api.http.send('PATCH', `/api/v1/dags/${dag}`, { name: later });
    await api.http.send('PATCH', `/api/v1/functions/${saved.pair}`, { name: pair });
    await expect(page.getByTestId('dag-name')).toHaveText(later);
    await expect(page).toHaveURL(`/d/${later}`);
    await expect(page.getByTestId('node-b-2')).toContainText(pair);
    await studio.fromDagMenu('Discard the draft');
    await studio.answer('Discard');
    await studio.expectNodes('a', 'b');
    await studio.expectSaved();
  });

  await test.step('both ends of a connection are dragged to other ports', async () => {
    await api.putFunction(pair, RENAMED_SOURCE);
    await studio.expectArgument('b', 'right', '42');
    await studio.drag(page.getByTestId('port-b-x'), page.getByTestId('port-b-left'));
    await expect(page.getByTestId('port-b-x')).toHaveCount(0);
    await expect(page.getByTestId('port-b-left')).not.toHaveAttribute('data-open');
    await studio.dragToCanvas(saved.one, 0, 0);
    await studio.drag(page.getByTestId('line-start'), page.getByTestId(`port-${saved.one}-result`));
    await studio.deleteNode('a');
    await studio.run();
    await studio.expectResult([1, 42]);
  });

  await test.step('other parameters ask first, and name the DAG that uses them', async () => {
    const second = unique('second');
    await api.putDag(second, {
      ...graphOf({ ...saved, pair }),
      edges: [{ from: 'a', to: 'b', parameter: 'left' }],
    });
    await studio.selectNode('b');
    await studio.typeSource('export default (first = 0, last = 0) => [first, last]');
    await studio.pressPublishFunction();
    await expect(page.getByRole('dialog')).toContainText(second);
    await studio.answer('Not yet');

    await switchTo(page, `/f/${pair}/versions`);
    await page.getByTestId('restore-1').click();
    await studio.answer('Restore');
    await expect(page.getByRole('alert')).toContainText(second);
  });
});
