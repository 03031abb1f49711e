/** The declarations of a wait, a list and an endpoint are set in their forms, and hold in the next run. */
import type { InvocationWaits } from '@stormglass/contract';
import { expect, test } from '../fixtures/editing-fixture.ts';

test('a wait gets choices and a timeout, a list its key, and the endpoint queues', async ({
  api,
  page,
  studio,
  unique,
}) => {
  const [dag, echo] = [unique('declared'), unique('echo')];
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await api.putFunction(echo, 'export default (item) => item');
  await api.putDag(dag, {
    nodes: [
      { id: 'list', function: echo, each: 'item', arguments: { item: [{ id: 'ann' }] } },
      { id: 'ask', wait: { timeoutMs: 3_600_000, prompt: 'Bill them?' } },
      { id: 'bill', function: echo },
      { id: 'remind', function: echo, arguments: { item: 'late' } },
    ],
    edges: [
      { from: 'list', to: 'ask', parameter: 'question' },
      { from: 'ask', to: 'bill', parameter: 'item', when: "result.choice == 'now'" },
      { from: 'ask', to: 'remind', when: 'else' },
    ],
  });
  await studio.openDag(dag);

  await expect(studio.panel).toBeHidden();
  await studio.selectNode('list');
  await page.getByLabel('Field that names an item').fill('id');
  await studio.selectNode('ask');
  await studio.panel.getByRole('radio', { name: 'Choices' }).click();
  await page.getByRole('textbox', { name: 'Choices' }).fill('now, never');
  const more = await studio.unfold('more');
  await more.getByRole('button', { name: /to remind$/u }).click();
  await page.getByTestId('output-form').getByRole('radio', { name: 'Timed out' }).click();
  await studio.save();
  await studio.expectSaved();
  expect((await api.http.get(`/api/v1/dags/${dag}`)).body).toMatchObject({
    nodes: [{ eachKey: 'id' }, { wait: { answer: ['now', 'never'] } }, {}, {}],
    edges: [{}, {}, { when: 'timeout' }],
  });

  await page.getByRole('link', { name: 'Triggers' }).click();
  await press('New trigger');
  await page.getByRole('menuitem', { name: 'HTTP endpoint' }).click();
  await page.getByLabel('Answer 202 immediately, and queue the run').check();
  await expect(page.getByRole('button', { name: /A 4xx response after a write/u })).toHaveText(
    'Rolls the write back',
  );
  await press('Create trigger');
  await press('New API key');
  await press('Create');
  const headers = { 'x-api-key': await page.getByTestId('api-key-secret').innerText() };
  const url = await page.getByTestId('trigger-url').innerText();
  const queued = await fetch(url, { method: 'POST', headers });
  expect(queued.status).toBe(202);
  const { invocation } = (await queued.json()) as { invocation: string };

  await api.settled(invocation);
  const waits = await api.http.send<InvocationWaits>(
    'GET',
    `/api/v1/invocations/${invocation}/waits`,
  );
  await page.goto(waits.body.open[0]!.link!);
  await press('now');
  await expect
    .poll(() => api.awaitInvocation(invocation))
    .toHaveProperty('results', { bill: { choice: 'now', question: [{ id: 'ann' }] } });
});

test('a retry asks for the new id of a node that has committed', async ({ api, page, unique }) => {
  const [dag, pay, close] = [unique('paying'), unique('pay'), unique('close')];
  const paying = (id: string) => ({
    nodes: [
      { id, function: pay },
      { id: 'saved', wait: { timeoutMs: 0 } },
      { id: 'close', function: close },
    ],
    edges: [
      { from: id, to: 'saved' },
      { from: 'saved', to: 'close' },
    ],
  });
  await api.putFunction(pay, `export default (cloud) => cloud.update('${pay}', (n = 0) => n + 1)`);
  await api.putFunction(close, 'export default () => { throw new Error("Planned.") }');
  await api.putDag(dag, paying('pay'));
  const failed = await api.startDag(dag);
  await api.awaitInvocation(failed);
  await api.putFunction(close, 'export default () => "closed"');
  await api.putDag(dag, paying('charge'));

  await page.goto(`/d/${dag}/r/${failed}`);
  const next = page.getByRole('region', { name: 'Next step' });
  await next.getByRole('button', { name: 'Retry' }).click();
  await next.getByLabel('New id of pay').fill('charge');
  await next.getByRole('button', { name: 'Retry' }).click();
  await expect(page).not.toHaveURL(new RegExp(failed, 'u'));
  const { retriedBy } = await api.awaitInvocation(failed);
  expect(await api.awaitInvocation(retriedBy!)).toMatchObject({ result: 'closed' });
  expect((await api.key(pay)).value).toBe(1);
});
