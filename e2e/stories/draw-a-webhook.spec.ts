/**
 * Story: the tutorial's second half. A webhook is drawn and published without code, and held to a ledger.
 */
import { getKey, listTriggers, resumeInvocation, unwrap } from '@stormglass/client';
import { must } from '@stormglass/core';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { MockBank } from '../drivers/mock-bank.ts';
import { drawWebhook, publishWebhook, tryWebhook } from '../drivers/play-webhook.ts';
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';

test('a webhook saves, asks and charges, without a line of code', async ({ api, page, studio }) => {
  using bank = await MockBank.start();
  await drawWebhook(studio, bank.host, async () => {
    await expectLegible(page, 'the form of a request');
    await expectAccessible(page, 'the form of a request');
  });
  await tryWebhook(studio);
  expect([bank.ledger, await unwrap(listTriggers(api.client))]).toEqual([[], []]);
  expect(await getKey(api.client, 'order:17')).toMatchObject({ ok: false });

  await publishWebhook(studio);
  await page.getByTitle('POST /orders', { exact: true }).click();
  const call = must((await page.getByTestId('trigger-curl').textContent()) ?? undefined, 'a call');
  await expectAccessible(page, 'the form of an endpoint');
  expect(call).toContain('{"id":"17","total":900}');
  const url = must(/http:[^\s']+/u.exec(call)?.[0], 'the address');
  const order = (body: object) =>
    fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });

  const odd = 'a"/\nb';
  expect((await order({ id: odd, total: 40 })).status).toBe(200);
  expect((await order({ total: 40 })).status).toBe(500);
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
    { currency: 'EUR', id: odd, total: 40 },
    { currency: 'EUR', id: 'yes', total: 700 },
  ]);
  expect(bank.authorizations).toEqual(new Set(['Bearer made-up-token']));
  expect(await unwrap(getKey(api.client, 'order:no'))).toMatchObject({
    value: { id: 'no', total: 700 },
  });
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(
    'made-up-token',
  );
});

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
    for (const { id } of targets) {
      const node = page.getByTestId(`node-${id}`);
      const box = must((await node.boundingBox()) ?? undefined, 'a node');
      // The first column is that of the dots, and the rows are those of the sentence and the first two ports.
      for (const [x, y] of [0.01, 0.2, 0.5].flatMap((one) =>
        [60, 95, 119].map((other) => [one, other] as const),
      )) {
        await source.hover();
        await page.mouse.down();
        await page.mouse.move(box.x + x * box.width, box.y + (y * box.width) / 208, { steps: 3 });
        const named = await page.getByTestId('link-hint').locator('code').allTextContents();
        await page.mouse.up();
        await studio.press('Escape');
        const lines = await page
          .locator(`.react-flow__edge[data-id^="${id}:"]`)
          .evaluateAll((all) => all.map((one) => one.getAttribute('data-id')?.split(':')[1]));
        expect(lines.filter(Boolean), `${kind} on ${id} at ${x}, ${y}`).toEqual(named);
        if (kind === 'outcome' && id !== 'ask') expect(named.length > 0).toBe(x === 0.01 && y > 60);
        if (lines.length > 0) await studio.undo();
      }
    }
});
