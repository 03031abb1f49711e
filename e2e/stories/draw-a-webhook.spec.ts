/**
 * Story: the tutorial's second half. A webhook is drawn and published without code, and held to a ledger.
 */
import {
  getKey,
  listTriggers,
  putOutboundHosts,
  putTrigger,
  resumeInvocation,
  unwrap,
} from '@stormglass/client';
import { must } from '@stormglass/core';
import { expectAccessible } from '../drivers/accessibility.ts';
import { BlockDriver } from '../drivers/block-driver.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { MockBank } from '../drivers/mock-bank.ts';
import { drawWebhook, publishWebhook } from '../drivers/play-webhook.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

coldTest(
  'a webhook saves, asks and charges, without a line of code',
  async ({ api, page, studio }) => {
    using bank = await MockBank.start();
    await drawWebhook(studio, bank.host, async () => {
      await expectLegible(page, 'the form of a request');
      await expectAccessible(page, 'the form of a request');
    });
    await studio.fromRunMenu('Try the DAG');
    await page.getByRole('button', { name: 'Try with Yes' }).click();
    await expect(page.getByTestId('tried-request').first()).toContainText('"amount": 640');
    expect([bank.ledger, await unwrap(listTriggers(api.client))]).toEqual([[], []]);
    expect(await getKey(api.client, 'order:1042')).toMatchObject({ ok: false });

    await publishWebhook(studio);
    await page.getByTestId('start').click({ position: { x: 60, y: 20 } });
    const call = must(
      (await page.getByTestId('trigger-curl').textContent()) ?? undefined,
      'a call',
    );
    const [{ url = '' } = {}] = await unwrap(listTriggers(api.client));
    expect(call).toMatch(/\/orders.*"total": ?640/su);
    const order = (body: object) =>
      fetch(url, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      });

    const odd = 'a"/\nb';
    expect((await order({ id: odd, total: 40 })).status).toBe(200);
    expect((await order({ total: 40 })).status).toBe(400);
    // These ports of the blocks are closed.
    const ports = {
      form: { block: 'put', key: 'other', value: 1 },
      from1: { id: 'other', total: 1 },
    };
    expect((await order({ ...ports, id: 'closed', total: 5 })).status).toBe(200);
    expect(await getKey(api.client, 'other')).toMatchObject({ ok: false });
    expect(await getKey(api.client, 'order:closed')).toMatchObject({ ok: true });
    for (const [id, ok] of [
      ['yes', true],
      ['no', false],
    ] as const) {
      const { invocation } = (await (await order({ id, total: 700 })).json()) as {
        invocation: string;
      };
      await unwrap(resumeInvocation(api.client, invocation, 'approve', { ok }));
      expect(await api.awaitInvocation(invocation)).toMatchObject({ status: 'succeeded' });
    }
    expect(bank.ledger.map(({ body }) => body)).toEqual([
      { amount: 40, currency: 'EUR', id: odd },
      { amount: 5, currency: 'EUR', id: 'closed' },
      { amount: 700, currency: 'EUR', id: 'yes' },
    ]);
    const long = '7615917337495251231';
    const event = `{"id": ${long}, "total": 41, "statusCode": 404}`;
    const headers = { 'content-type': 'application/json' };
    expect((await fetch(url, { method: 'POST', headers, body: event })).status).toBe(200);
    expect(bank.ledger.at(-1)?.body).toEqual({ amount: 41, currency: 'EUR', id: long });
    expect(await unwrap(getKey(api.client, `order:${long}`))).toMatchObject({
      value: { statusCode: 404 },
    });
    expect(bank.authorizations).toEqual(new Set(['Bearer made-up-token']));
    expect(await unwrap(getKey(api.client, 'order:no'))).toMatchObject({
      value: { id: 'no', total: 700 },
    });
    expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(
      'made-up-token',
    );
  },
);

coldTest(
  'a pasted curl command becomes a request, behind an older endpoint',
  async ({ api, page, studio }) => {
    using bank = await MockBank.start();
    await unwrap(putOutboundHosts(api.client, [bank.host]));
    await api.putFunction('one', 'export default () => 1');
    await api.putDag('older', { nodes: [{ id: 'one', function: 'one' }] });
    const http = { method: 'POST', path: '/older', auth: 'none' } as const;
    await unwrap(putTrigger(api.client, 'hook', { dag: 'older', http }));
    const block = new BlockDriver(page);
    const address = block.slot('URL');

    await studio.openDag('older');
    await studio.selectNode('one');
    await block.paste(`curl ${bank.host}/hold -d '{"amount": 1}'`);
    await expect(address).toHaveText(`http://${bank.host}/hold`);
    await address.click();
    await block.paste(`curl ${bank.host}/charge -d "amount=$(cat amount)"`);
    await expect(block.panel).toContainText(
      'The command was not accepted. It contains text that only the shell',
    );
    await block.paste(
      `curl ${bank.host}/charge \\\n -H 'Authorization: Bearer made-up-token' -d '{"amount": 2}'`,
    );
    await expect(address).toHaveText(`http://${bank.host}/charge`);
    await block.button('Keep as API_TOKEN').click();
    await expect(block.preview).toContainText('Bearer API_TOKEN');

    await studio.pressPublish();
    await studio.confirmPublish();
    await studio.expectSaved();

    const [{ url = '' } = {}] = await unwrap(listTriggers(api.client));
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({
        form: { block: 'request', method: 'POST', url: `http://${bank.host}/refund`, body: 1 },
      }),
    });
    expect(response.status).toBe(200);
    expect(bank.ledger).toMatchObject([{ path: '/charge', body: { amount: 2 } }]);
    expect(bank.authorizations).toEqual(new Set(['Bearer made-up-token']));

    await test.step('an endpoint is deleted and drawn again in one draft', async () => {
      await page.getByTestId('start').click({ position: { x: 60, y: 20 } });
      await studio.unfold('more');
      await block.panel.getByRole('button', { name: /^Delete/u }).click();
      await block.add('Endpoint');
      await block.panel.getByLabel('Path', { exact: true }).fill('/older');
      await studio.pressPublish();
      await studio.confirmPublish();
      await studio.expectSaved();
      expect(await unwrap(listTriggers(api.client))).toMatchObject([
        { http: { path: '/older', auth: 'api-key' } },
      ]);
    });
  },
);

test('no point of a node gives a value that the hint has not named', async ({
  api,
  page,
  studio,
}) => {
  await api.putFunction('none', 'export default () => ({ total: 1 })');
  await api.putFunction('three', 'export default (url, method, body = undefined) => 0');
  await api.putDag('inner', { nodes: [{ id: 'a', function: 'three' }] });
  const targets = [
    {
      id: 'fixed',
      function: 'three',
      arguments: { url: 'https://pay.example/charge', method: 'POST' },
    },
    { id: 'ask', wait: { answer: 'yes-no' } },
    { id: 'sub', dag: 'inner' },
  ] as const;
  await api.putDag('grid', {
    nodes: [{ id: 'from', function: 'none' }, { id: 'other', function: 'none' }, ...targets],
    edges: [{ from: 'from', to: 'other', when: 'result.total > 500' }],
    layout: {
      from: { x: 0, y: 0 },
      other: { x: 0, y: 300 },
      fixed: { x: 320, y: 0 },
      ask: { x: 320, y: 300 },
      sub: { x: 640, y: 0 },
    },
  });
  await studio.openDag('grid');
  const sources = {
    outcome: page.getByTestId('node-from').getByText('total > 500'),
    value: page.getByTestId('port-from-result'),
  };
  for (const [kind, source] of Object.entries(sources))
    for (const id of ['fixed', 'sub']) {
      const node = page.getByTestId(`node-${id}`);
      const box = must((await node.boundingBox()) ?? undefined, 'a node');
      const ports = await node
        .getByTestId(/^port-name-/u)
        .evaluateAll((all) =>
          all.map((one) => one.getBoundingClientRect()).map(({ y, height }) => y + height / 2),
        );
      // The first column is that of the dots, and the rows are those of the sentence and the first two ports.
      for (const [x, y] of [0.01, 0.2, 0.5].flatMap((fraction) =>
        [box.y + 12, ...ports.slice(0, 2)].map((other) => [fraction, other] as const),
      )) {
        await source.hover();
        await page.mouse.down();
        await page.mouse.move(box.x + x * box.width, y, { steps: 3 });
        const named = await page.getByTestId('link-hint').locator('code').allTextContents();
        await page.mouse.up();
        await studio.press('Escape');
        const lines = await page
          .locator(`.react-flow__edge[data-id^="${id}:"]`)
          .evaluateAll((all) => all.map((one) => one.getAttribute('data-id')?.split(':')[1]));
        expect(lines.filter(Boolean), `${kind} on ${id} at ${x}, ${y}`).toEqual(named);
        if (kind === 'outcome') expect(named.length > 0).toBe(x === 0.01 && ports.includes(y));
        if (lines.length > 0) await studio.undo();
      }
    }

  // A wait has no ports on the canvas, so its panel tells what it gets.
  await sources.outcome.hover();
  await page.mouse.down();
  await page.getByTestId('node-ask').hover();
  await expect(page.getByTestId('link-hint').locator('code')).toHaveText(['question']);
  await page.mouse.up();
  await studio.selectNode('ask');
  await expect(new BlockDriver(page).slot('Shows')).toContainText('from');
});

coldTest(
  'a new endpoint that drops repeats by a field gets stable keys',
  async ({ api, page, studio }) => {
    using bank = await MockBank.start();
    await drawWebhook(studio, bank.host);
    await page.getByTestId('start').click({ position: { x: 60, y: 20 } });
    await new BlockDriver(page).choose('Repeats', 'Drop by a field');
    await publishWebhook(studio);
    expect(await unwrap(listTriggers(api.client))).toMatchObject([
      { http: { idempotencyKey: 'request.body.id', stableKeys: true } },
    ]);
  },
);
