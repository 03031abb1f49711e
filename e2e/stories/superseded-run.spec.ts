/** A webhook fails, and its sender delivers it again while the failed run's page is open. */
import { act, part, switchToRun } from '../drivers/run-page-driver.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

test('Retry does nothing after a redelivery, and a retry on purpose asks first', async ({
  api,
  page,
}) => {
  await api.putFunction(
    'ship',
    `export default async (cloud) => {
      if (await cloud.get('down')) throw new Error('The carrier is down.');
      await cloud.update('shipped', (count = 0) => count + 1);
    }`,
  );
  await api.putDag('order', { nodes: [{ id: 'ship', function: 'ship' }], edges: [] });
  const http = { method: 'POST', path: '/order', auth: 'none', idempotencyKey: 'request.body.id' };
  await api.http.send('PUT', '/api/v1/triggers/order', { dag: 'order', http });
  const { url } = await (await fetch(`${api.url}/api/v1/triggers/order`)).json();
  const deliver = async (isDown: boolean): Promise<string> => {
    await api.putKey('down', isDown);
    const response = await page.request.post(url, { data: { id: 'e9' } });
    return response.headers()['x-invocation-id'] ?? '';
  };
  const failed = await deliver(true);
  await api.settled(failed);
  await page.goto(`${api.url}/d/order/r/${failed}`);
  await expect(part(page, 'Next step').getByRole('button', { name: 'Retry' })).toBeVisible();

  const redelivery = await deliver(false);
  // The page may have noticed by itself, and then has no such button any more.
  await part(page, 'Next step')
    .getByRole('button', { name: 'Retry', exact: true })
    .evaluateAll((buttons) => buttons.map((button) => (button as HTMLElement).click()));
  await expect(page.getByTestId('run-superseded-by')).toBeVisible();
  expect((await api.key('shipped')).value).toBe(1);
  await act(page, 'Open the run that did it');
  await expect(page.getByTestId('provenance')).toHaveAttribute('data-run', redelivery);

  await switchToRun(page, 'order', failed);
  await act(page, 'Retry anyway…');
  const dialog = page.getByRole('dialog', { name: 'Retry, and do the work twice?' });
  await dialog.getByRole('button', { name: 'Retry anyway' }).click();
  await expect.poll(async () => (await api.key('shipped')).value).toBe(2);
});
