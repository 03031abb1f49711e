/**
 * In the settings, a function gets a host, a secret and an API key.
 */
import { importBundle } from '@stormglass/client';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

test('hosts, secrets and API keys are added and removed', async ({ api, page, studio }) => {
  await api.putFunction('sign', "export default (cloud) => cloud.hmac('HOOK', '')");
  await importBundle(api.client, {
    ...{ stormglass: 1, deploy: true, onConflict: 'replace', project: 'shop', exclusive: true },
    dags: [{ name: 'signing', nodes: [{ id: 'sign', function: 'sign' }] }],
  });
  const rowsOf = (name: string) => page.getByRole('region', { name }).getByRole('listitem');
  await page.goto('./');
  await page.getByRole('link', { name: 'Settings' }).click();
  await expect(rowsOf('Projects')).toHaveText([/^shopExclusive: .*DAGssigning$/u]);

  await page.getByLabel('Host to add').fill('*');
  await studio.press('Enter');
  await expect(page.getByRole('alert')).toContainText('Expected a host');
  await page.getByLabel('Host to add').fill('https://API.pay.example/v1, *.chat.example');
  await studio.press('Enter');
  await page.getByRole('button', { name: 'Remove *.chat.example' }).click();
  await expect(rowsOf('Outbound hosts').locator('code')).toHaveText(['api.pay.example']);

  await page.getByTestId('new-secret').click();
  await page.getByLabel('Name').fill('HOOK');
  await page.getByLabel('Value').fill('key');
  await page.getByLabel('Hosts that may get it').fill('api.pay.example, hooks.example');
  await expectAccessible(page, 'new secret');
  await studio.press('Enter');
  await expect(rowsOf('Secrets')).toContainText('Missing among the outbound hosts: hooks.example');
  expect((await api.invokeFunction('sign')).result).toMatch(/^5d5d139563c95b59/u);

  await test.step('a readable secret reaches the function', async () => {
    await page.getByRole('button', { name: 'Replace HOOK' }).click();
    await page.getByLabel('Value').fill('key');
    await page.getByLabel('Readable by functions').check();
    await studio.answer('Save');
    await expect(rowsOf('Secrets')).toContainText('Readable');
    await api.putFunction('read', "export default (cloud) => cloud.secret('HOOK')");
    expect((await api.invokeFunction('read')).result).toBe('key');
  });

  await page.getByTestId('new-api-key').click();
  await page.getByLabel('Name').fill('shop');
  await page.getByRole('checkbox', { name: 'sign' }).check();
  await studio.answer('Create');
  await expect(page.getByRole('dialog')).toContainText('sgk_');
  await expectAccessible(page, 'new API key');
  await studio.answer('Done');
  await expect(rowsOf('API keys')).toContainText('Lambda Invoke: sign');
  await expect(page.locator('body')).not.toContainText('sgk_');
  await expectAccessible(page, 'settings');
  await expectLegible(page, 'settings');

  await page.getByRole('button', { name: 'Delete shop' }).click();
  await studio.answer('Delete API key');
  await page.getByRole('button', { name: 'Delete HOOK' }).click();
  await studio.answer('Delete secret');
  await expect(rowsOf('Secrets')).toHaveCount(0);
  await expect(rowsOf('API keys')).toHaveCount(0);
  await expect(rowsOf('Outbound hosts').locator('code')).toHaveText(['api.pay.example']);
});
