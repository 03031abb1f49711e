/**
 * Story: the tutorial's webhook takes a real order, and every screen tells of it in sentences and data.
 */
import { getKey, listInvocations, listTriggers, unwrap } from '@stormglass/client';
import { must } from '@stormglass/core';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { MockBank } from '../drivers/mock-bank.ts';
import { drawWebhook, publishWebhook } from '../drivers/play-webhook.ts';
import { act, headline, part } from '../drivers/run-page-driver.ts';
import { RunsDriver } from '../drivers/runs-driver.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

const ID = '9007199254740993123';

test('an order with a long id and a statusCode is charged, and its page shows the amount that left', async ({
  api,
  page,
  studio,
}) => {
  using bank = await MockBank.start();
  await drawWebhook(studio, bank.host);
  await publishWebhook(studio);
  await expect(page.getByRole('navigation', { name: 'Library' })).not.toContainText('blockRequest');
  const [{ url = '' } = {}] = await unwrap(listTriggers(api.client));
  async function order(body: string) {
    const headers = { 'content-type': 'application/json' };
    const { status } = await fetch(url, { method: 'POST', headers, body });
    await api.settled();
    const [run] = (await unwrap(listInvocations(api.client, { limit: 1 }))).invocations;
    return { status, invocation: must(run, 'a run').invocation };
  }
  const paid = await order(`{"id":${ID},"statusCode":503,"total":40}`);
  // The start would refuse a request without the field, and the If is to fail.
  const lacking = await order('{"id":18,"statusCode":200,"total":true}');
  expect([paid.status, lacking.status]).toEqual([200, 400]);
  expect(bank.ledger).toMatchObject([{ body: { id: ID, amount: 40 } }]);
  expect(await unwrap(getKey(api.client, `order:${ID}`))).toMatchObject({
    value: { statusCode: 503 },
  });
  await page.setViewportSize({ width: 1440, height: 900 });
  const runs = new RunsDriver(page);

  await test.step('the list calls each run by its data, and says what it did', async () => {
    await runs.open('All runs');
    await expect(runs.runs).toHaveText(['id 18', `id ${ID}`]);
    await expectLegible(page, 'the runs of a webhook');
    await expect(runs.row(paid.invocation)).toContainText(`Sent POST /charge, put order:${ID}`);
    await expect(runs.row(paid.invocation)).toContainText('statusCode 503 total 40');
    await expect(runs.row(lacking.invocation)).toContainText('The field total is true');
  });

  await test.step('the run’s page shows the request as the bank got it', async () => {
    await runs.runs.last().click();
    await expect(page.getByTestId('run-label')).toHaveText(`id ${ID}`);
    await expect(headline(page)).toContainText(`Done. Sent POST /charge and wrote order:${ID}.`);
    const request = page.getByRole('group', { name: 'The request' });
    await expect(request).toContainText('"amount": 40, ← total, of request');
    await expect(request).toContainText(`"id": "${ID}"`);
    await expect(request).toContainText(`idempotency-key: ${bank.ledger[0]?.key}`);
    await expect(request).toContainText(/authorization: Bearer [A-Z_\d]+content-type/u);
    await expect(page.getByRole('group', { name: 'The answer' })).toContainText('"number": 0');
    await expect(page.getByTestId('node-put-order')).toContainText(`Put order:${ID}`);
    await expect(page.locator('body')).not.toContainText(/made-up-token|scopeOf/u);
    await expectAccessible(page, 'the page of a drawn run');
  });

  await test.step('Step has sentences, and the code is one click further', async () => {
    await page.getByRole('link', { name: 'Step through' }).click();
    const pane = page.getByTestId('step-code');
    await expect(pane).toContainText('Put order:id = request');
    await expect(pane).not.toContainText('export default');
    await pane.getByRole('button', { name: 'Code' }).click();
    await expect(pane).toContainText('export default');
  });

  await test.step('a field that does not fit is told by its row, and asks for no retry', async () => {
    await runs.open('All runs');
    await runs.runs.first().click();
    await expect(headline(page)).toHaveText(
      /^If .* failed: The field total is true, which cannot be compared with .+$/u,
    );
    await expect(page.getByTestId('block-problem')).toContainText('at Condition');
    await expect(part(page, 'Next step').getByRole('link').first()).toHaveText(
      'Edit with this input',
    );
    await act(page, 'Edit with this input');
    await page.getByRole('button', { name: 'Open the block' }).click();
    await expect(studio.panel.getByTestId('block-problem')).toContainText('at Condition');
  });
});
