/** A DAG gets a URL in the studio, is called there, and loses it again. */
import { expectAccessible } from '../accessibility.ts';
import { expect, test } from '../editing-fixture.ts';
import { expectLegible } from '../legibility.ts';

test('an HTTP endpoint is made, called with its API key, switched off and deleted', async ({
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
  const runs = page.getByRole('table', { name: 'Last runs' });
  await expect(runs).toContainText('200');
  await expectAccessible(page, 'the triggers of a DAG');
  await expectLegible(page, 'the triggers of a DAG');

  await runs.getByRole('link').click();
  await page.getByTestId('run-trigger').getByRole('link').click();
  await page.getByRole('checkbox', { name: 'Enabled' }).click();
  await expect(page.getByTestId(`trigger-${saved.dag}`)).toContainText('switched off');
  expect((await call()).status).toBe(404);
  await press('Delete');
  await press('Delete trigger');
  await expect(page.getByTestId('triggers')).toContainText('No trigger yet');
});
