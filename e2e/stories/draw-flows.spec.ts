/** Flows drawn in the first way that comes to mind. Each is right or marked, and runs on every path. */
import { getDag, resumeInvocation, unwrap } from '@stormglass/client';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const SOURCES = {
  cart: 'export default (order) => ({ ...order, customer: { name: "Ann" } })',
  discount: 'export default (total) => total - 50',
  charge:
    'export default (amount, name) => { if (amount === 13) throw new Error("No."); return `${name} paid ${amount}` }',
  tell: 'export default (news) => news.message ?? news',
};

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test('fields, a branch that joins again, an error and an approval', async ({
  api,
  page,
  studio,
  unique,
}) => {
  const [dag, suffix] = [unique('drawn'), unique('')];
  for (const [name, source] of Object.entries(SOURCES))
    await api.putFunction(name + suffix, source);
  const nodes = Object.keys(SOURCES).map((id) => ({ id, function: id + suffix }));
  const at = (id: string) => page.getByTestId(id);
  const drag = (from: string, to: string) => studio.drag(at(from), at(to));
  const leave = () => page.locator('.react-flow__pane').click({ position: { x: 8, y: 120 } });
  async function takeField(node: string, port: string, field: string) {
    await studio.selectNode(node);
    await page.getByLabel(`Port ${port}`, { exact: true }).click();
    await studio.press('ControlOrMeta+a');
    await studio.type(`{${field}`);
    await page.getByRole('option').first().click();
  }
  async function expectWhen(node: string, sentence: string) {
    await studio.selectNode(node);
    const when = (await studio.unfold('more')).getByRole('group', { name: 'When it runs' });
    await expect(when.locator('p').first()).toHaveText(sentence);
    await leave();
  }
  const resultOf = async (name: string, total: number, ok?: boolean) => {
    const run = await api.startDag(name, { cart: { order: { total } } });
    if (ok !== undefined) await unwrap(resumeInvocation(api.client, run, 'approve', { ok }));
    return (await api.awaitInvocation(run)).result;
  };

  await test.step('a known field makes the condition, and goes into a port', async () => {
    const layout = {
      cart: { x: 0, y: 160 },
      discount: { x: 296, y: 0 },
      charge: { x: 592, y: 160 },
      tell: { x: 888, y: 160 },
    };
    await api.putDag(dag, { nodes, layout });
    await studio.openDag(dag);
    await studio.selectNode('cart');
    await studio.press('p');
    await expect(page.getByLabel('Mock the result of cart')).toBeFocused();
    await studio.type('{"total": 600, "customer": {"name": "Ann"}, "seats": ["a1"]}');
    await studio.press('Escape', '+');
    await page.getByRole('option', { name: 'result.total' }).click();
    await press(page, '>');
    await studio.type('500');
    await expectAccessible(page, 'an outcome in the panel');
    await leave();
    await drag('port-cart-result', 'port-discount-total');
    await drag('port-cart-result', 'port-charge-name');
    await takeField('discount', 'total', 'total');
    await studio.selectNode('charge');
    await press(page, 'Add: Field');
    await studio.drag(
      at('field-column').getByText('name', { exact: true }),
      page.getByLabel('Port name', { exact: true }),
    );
    await expect(at('port-row-name')).toContainText('"Ann"');
    await page.getByRole('button', { name: 'Remove the mocks' }).click();
    await leave();
  });

  await test.step('the branch that a join would skip is marked, also in the dialog of publishing', async () => {
    await drag('output-cart-total > 500', 'node-discount');
    await drag('port-discount-result', 'port-charge-amount');
    await expect(at('mark')).toContainText('No line leads from else to charge');
    await expectLegible(page, 'a mark');
    await studio.pressPublish();
    await expect(at('open-marks')).toContainText('charge does not run when total ≤ 500.');
    await studio.answer('Fix…');
    await expect(page.getByRole('button', { name: 'Run it then too' })).toBeFocused();
    await studio.press('Escape');
    await drag('output-cart-total', 'port-charge-amount');
    await expect(at('mark')).toContainText('Two lines lead to amount');
    await press(page, 'From cart only when total ≤ 500');
    await expectWhen('charge', 'Always runs');
    await leave();
  });

  await test.step('a result and an error reach one port, and every path ends right', async () => {
    await drag('port-charge-result', 'port-tell-news');
    await studio.selectNode('charge');
    await studio.press('r');
    await expect(page.getByLabel('Tries')).toBeFocused();
    await page.getByRole('radio', { name: 'Continue from Failed' }).click();
    await leave();
    await drag('output-charge-Failed', 'port-tell-news');
    await expect(at('example-headline')).toContainText('tell does not run after charge.');
    await studio.press('m');
    await expect(page.getByRole('button', { name: 'Run it then too' })).toBeFocused();
    await studio.press('Enter');
    await expectWhen('tell', 'Runs when charge fails, or after charge');
    await expect(at('marks')).toHaveCount(0);
    await studio.save();
    await studio.expectSaved();
    expect(await Promise.all([600, 100, 13].map((total) => resultOf(dag, total)))).toEqual([
      'Ann paid 550',
      'Ann paid 100',
      'No.',
    ]);
  });

  await test.step('each answer of a wait passes on the question, and an intended mark is published', async () => {
    const asking = unique('asking');
    const ends = ['yes', 'no', 'late'];
    const wait = { answer: 'yes-no' as const, prompt: 'Continue?', timeoutMs: 3_600_000 };
    await api.putFunction(
      `end${suffix}`,
      'export default (order, cloud) => `${cloud.invocation.node} ${order.total}`',
    );
    await api.putDag(asking, {
      nodes: [
        nodes[0]!,
        { id: 'approve', wait },
        ...ends.map((id) => ({ id, function: `end${suffix}` })),
      ],
      layout: {
        ...{ cart: { x: 0, y: 200 }, approve: { x: 296, y: 200 } },
        ...Object.fromEntries(ends.map((id, row) => [id, { x: 640, y: 200 * row }])),
      },
    });
    await studio.switchToDag(asking);
    await expect(at('example-headline')).toContainText('Nothing follows “Yes”');
    await drag('port-cart-result', 'node-approve');
    await drag('output-approve-No', 'port-no-order');
    await drag('output-approve-Timed out', 'port-late-order');
    await press(page, 'Fix…');
    await press(page, 'Connect Yes…');
    await at('port-yes-order').click();
    await drag('output-approve-Yes', 'node-no');
    await expect(at('mark')).toContainText('order lacks a value on one path');
    await studio.press('Escape');
    await expectWhen('no', 'Runs when approve says No');
    for (const _ of ['lacks a value', 'runs after No']) {
      await at('marks').getByRole('button').click();
      await press(page, 'That is intended');
    }
    await studio.pressPublish();
    await expect(page.getByRole('dialog')).not.toContainText(/not run|also runs/u);
    await studio.confirmPublish();
    await studio.expectSaved();
    const { nodes: saved, edges, layout } = await unwrap(getDag(api.client, asking));
    expect(layout).toHaveProperty(['!after-no no approve']);
    expect([await resultOf(asking, 7, true), await resultOf(asking, 8, false)]).toEqual([
      'yes 7',
      'no 8',
    ]);
    await api.putDag(asking, {
      nodes: saved.with(1, { id: 'approve', wait: { ...wait, timeoutMs: 0 } }),
      edges,
    });
    expect(await resultOf(asking, 9)).toBe('late 9');
  });
});
