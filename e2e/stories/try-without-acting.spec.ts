/**
 * A failed payment is fixed. The bank's ledger is the same before and after every button that only tries.
 */
import {
  getCluster,
  invokeFunction,
  putFunction,
  putOutboundHosts,
  unwrap,
} from '@stormglass/client';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expectAccessible } from '../drivers/accessibility.ts';
import { act, headline, part } from '../drivers/run-page-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

/** It acts once for each idempotency key. */
async function startBank() {
  const bank = { isDown: true, asked: 0, ledger: new Set<unknown>() };
  const server = createServer(({ headers }, response) => {
    bank.asked += 1;
    if (!bank.isDown) bank.ledger.add(headers['idempotency-key']);
    response.writeHead(bank.isDown ? 503 : 200, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ receipt: bank.ledger.size }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return Object.assign(bank, {
    host,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  });
}

test('trying never acts, and Send it and Retry together pay once', async ({
  api,
  page,
  studio,
}) => {
  using bank = await startBank();
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const request = page.getByTestId('tried-request');
  await unwrap(putOutboundHosts(api.client, [bank.host]));
  await api.putFunction('basket', 'export default () => ({ total: 30 })');
  await api.putFunction(
    'charge',
    `export default async (body, cloud) => {
  const headers = { 'content-type': 'application/json', 'idempotency-key': cloud.invocation.key };
  const options = { method: 'POST', headers, body: JSON.stringify(body) };
  const response = await fetch('http://${bank.host}/charges', options);
  if (!response.ok) throw new Error('The bank is down.');
  return response.json();
}`,
  );
  await api.putDag('shop', {
    nodes: [
      { id: 'basket', function: 'basket' },
      { id: 'charge', function: 'charge' },
    ],
    edges: [{ from: 'basket', to: 'charge', parameter: 'body' }],
  });
  await studio.openDag('shop');
  const failed = await studio.run();
  await studio.expectStatus('charge', 'failed');
  bank.isDown = false;

  await test.step('Run one node gets the recorded answer or a mock, or stops', async () => {
    await studio.selectNode('charge');
    await expect(page.getByRole('group', { name: 'The request' })).toContainText('"total": 30');
    // A press counts even while the run's inputs are still on their way.
    const pressed = Promise.withResolvers<void>();
    await page.route(`**/${failed}/trace*`, (route) =>
      pressed.promise.then(() => route.continue()),
    );
    await page.getByTestId('open-workbench').click();
    await page.getByTestId('run-alone').click();
    pressed.resolve();
    await expect(request).toContainText('Not sent. Got the recorded 503');
    await page.getByLabel('Value of body').fill('{"total": 31}');
    await page.getByTestId('run-alone').click();
    await expect(request).toContainText(/Not sent, and not answered.*"total": 31/u);
    await expectAccessible(page, 'a held request');
    await press('Mock an answer');
    await page.getByLabel('Body', { exact: true }).fill('{"receipt": "mock"}');
    await studio.answer('Keep and try again');
    await expect(page.getByTestId('node-result')).toContainText('mock');
    await press('Remove the mock');
    await expect(request).toContainText('Not sent, and not answered');
    await press('Undo my changes');
  });

  await test.step('so does Again from here', async () => {
    await press('Again from here');
    await studio.answer('Start dry run');
    await expect(page.getByTestId('provenance').getByTestId('tried-request')).toContainText(
      'recorded 503',
    );
    await press('Close the workbench');
    expect([bank.asked, bank.ledger.size]).toEqual([1, 0]);
  });

  await test.step('Send it has the key of the failed run, whose page counts it', async () => {
    await page.getByRole('link', { name: 'Open the run' }).click();
    await expect(part(page, 'Next step').getByTestId('tried-request')).toBeVisible();
    await act(page, 'Send it');
    await expect(headline(page)).toContainText('Sent POST /charges');
    await switchTo(page, `./d/shop/r/${failed}`);
    await expect(part(page, 'Sent to other services')).toContainText('One came from Send it');
    await act(page, 'Retry');
    await expect(headline(page)).toContainText('Reused the response to POST /charges');
    expect([bank.asked, bank.ledger.size]).toEqual([2, 1]);
  });

  await test.step('a request of Python is held too', async (step) => {
    const { python } = await unwrap(getCluster(api.client));
    step.skip(python === undefined, 'needs bubblewrap, and python3 on the PATH');
    const source = `import urllib.request
def main():
    try:
        urllib.request.urlopen("http://${bank.host}/charges", b"30")
    except BaseException:
        return "caught"
`;
    await unwrap(putFunction(api.client, 'snake', { source, language: 'python' }));
    expect(await invokeFunction(api.client, 'snake', {}, { dryRun: 'hold' })).toMatchObject({
      problem: { type: 'request-held' },
    });
    expect(bank.asked).toBe(2);
  });
});
