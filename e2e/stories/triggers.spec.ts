/** A DAG gets a URL in the studio, is called there while its code is changed, and loses the URL again. */
import { expectAccessible } from '../drivers/accessibility.ts';
import { expect, test } from '../fixtures/editing-fixture.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { switchTo } from '../drivers/switch-to.ts';

test('an HTTP endpoint is made, called while a draft is tried, switched off and deleted', async ({
  api,
  page,
  saved,
  studio,
}) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await studio.openDag(saved.dag);
  await page.getByRole('link', { name: 'Triggers' }).click();
  await press('New trigger');
  await page.getByRole('menuitem', { name: 'HTTP endpoint' }).click();
  const path = page.getByRole('textbox', { name: 'Path' });
  await path.fill('/resume/7');
  await press('Create trigger');
  await expect(page.getByRole('alert')).toContainText('reserved');
  await path.fill(`/${saved.dag}/{y}`);
  await press('Create trigger');
  await press('New API key');
  await press('Create');

  const url = (await page.getByTestId('trigger-url').innerText()).replace('{y}', 'seven');
  const headers = { 'x-api-key': await page.getByTestId('api-key-secret').innerText() };
  const call = () => fetch(url, { method: 'POST', headers });
  expect(await (await call()).json()).toEqual([1, 'seven']);
  const runs = page.getByRole('list', { name: 'Last runs' });
  await expect(runs).toContainText('200');
  await fetch(url, { method: 'POST' });
  await expect(page.getByRole('list', { name: 'Refused requests' })).toHaveText(
    '1 request got 401: no valid API key',
  );
  await expectAccessible(page, 'the triggers of a DAG');
  await expectLegible(page, 'the triggers of a DAG');

  await test.step('no caller meets a draft until it is published', async () => {
    const [published, drafted] = ['[1,"seven"]', '["draft","seven"]'];
    const answers: string[] = [];
    const stop = new AbortController();
    const calling = (async () => {
      while (!stop.signal.aborted) {
        answers.push(await (await call()).text());
        // The page sets the pace, so that the calls leave it time. A reload ends the wait too.
        await page.evaluate(() => new Promise(requestAnimationFrame)).catch(() => undefined);
      }
    })();
    await switchTo(page, `/d/${saved.dag}`);
    await studio.expectArgument('b', 'y', /seven/u);
    await studio.setArgument('b', 'y', '0');
    await studio.selectNode('a');
    await studio.typeSource("export default () => 'draft'");
    await expect(page.getByRole('banner').getByText('Run writes real keys')).toBeVisible();
    const run = await studio.run();
    await studio.expectResult(['draft', 0]);
    await studio.reload();
    await expect(page.getByTestId('save-state')).toHaveText('Draft');
    await studio.fromRunMenu('Send traffic');
    await expect(page.getByRole('dialog')).toContainText('Calls the draft');
    await studio.answer('Close');
    await studio.pressPublish();
    await expect(page.getByRole('dialog').getByRole('rowheader')).toHaveText([
      saved.one,
      `POST /${saved.dag}/{y}`,
      saved.dag,
    ]);
    await expectAccessible(page, 'publishing');
    await expectLegible(page, 'publishing');
    expect(new Set(answers)).toEqual(new Set([published]));
    await studio.confirmPublish();
    await studio.expectSaved();
    await expect.poll(() => answers.at(-1)).toBe(drafted);
    stop.abort();
    await calling;
    expect(new Set(answers)).toEqual(new Set([published, drafted]));

    await switchTo(page, `/runs?dag=${saved.dag}&result=${encodeURIComponent('"draft",0')}`);
    await page.getByTestId(`run-${run}`).click();
    await expect(page.getByRole('region', { name: 'This run' })).toContainText('a draft');
    await studio.selectNode('a');
    await page.getByTestId('show-code').click();
    await expect(page.getByText("export default () => 'draft'")).toBeVisible();
    await page.getByRole('link', { name: 'Triggers' }).click();
  });

  await runs.getByRole('link').first().click();
  await page.getByTestId('run-trigger').getByRole('link').click();
  await page.getByRole('checkbox', { name: 'Enabled' }).click();
  await expect(page.getByTestId(`trigger-${saved.dag}`)).toContainText('switched off');
  expect((await call()).status).toBe(404);
  await press('Delete');
  await press('Delete trigger');
  await expect(page.getByTestId('triggers')).toContainText('No trigger yet');

  await test.step('a key trigger runs the DAG when a key changes', async () => {
    await press('New trigger');
    await page.getByRole('menuitem', { name: 'Key trigger' }).click();
    await page.getByRole('textbox', { name: 'Key prefix' }).fill(`${saved.dag}:`);
    await press('Create trigger');
    await expect(page.getByTestId(`trigger-${saved.dag}`)).toContainText(`keys ${saved.dag}:`);
    await api.putKey(`${saved.dag}:1`, 1);
    await expect(runs.getByRole('listitem').first()).toContainText(/done.*"draft",0/u);
    await expectLegible(page, 'a key trigger');
  });
});
