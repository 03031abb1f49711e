/** Draws a DAG with a condition, a list, tries and an approval. Only texts are typed. */
import { expect } from './patient-expect.ts';
import type { StudioDriver } from './studio-driver.ts';

const SOURCES = {
  basket: 'export default (order) => ({ ...order, total: 200 * order.seats.length })',
  holdSeat: 'export default (seat) => `held ${seat}`',
  pay: 'export default async (order, held, cloud) => { await cloud.put(order.id, held); return order.total }',
  mail: 'export default (payment) => `paid ${payment}`',
};

/** Begins on the start page, and ends with the DAG as a draft. */
export async function drawTickets(studio: StudioDriver): Promise<void> {
  const { page, panel } = studio;
  const at = (testId: string) => page.getByTestId(testId);
  const link = async (output: string, target: string, links: number) => {
    await studio.drag(at(`port-${output}`), at(target));
    await studio.expectLinks(links);
  };
  await studio.startEmpty();
  for (const [name, source] of Object.entries(SOURCES)) {
    await studio.newFunction(name);
    await studio.press('ControlOrMeta+a');
    await page.keyboard.insertText(source);
    // The next function would otherwise follow this one.
    await page.locator('.react-flow__pane').click({ position: { x: 8, y: 8 } });
  }
  await expect(at('library-item-mail')).toContainText('payment');
  await link('basket-result', 'port-pay-order', 1);
  await link('holdSeat-result', 'port-pay-held', 2);
  await link('pay-result', 'port-mail-payment', 3);

  await at('port-name-holdSeat-seat').getByText('seat').click();
  await panel.getByLabel('Run for each item of a list').check();
  await studio.selectNode('pay');
  await studio.press('r');
  await panel.getByLabel('Tries', { exact: true }).fill('3');

  await studio.selectNode('basket');
  await studio.press('+');
  await panel.getByRole('radio', { name: 'Always' }).click();
  await panel.getByLabel('It carries').fill('result.seats');
  await link('basket-seats', 'port-holdSeat-seat', 4);
  await studio.selectNode('basket');
  await studio.press('+');
  await panel.getByLabel('Condition').fill('result.total > 500');
  await studio.press('Enter', 'n');
  await at('quick-add-block-wait').click();
  await studio.expectLinks(5);
  await link('approve-Yes', 'node-pay', 6);
  await expect(at('example-headline')).toContainText('pay and mail do not run when total ≤ 500.');
  await page.getByRole('button', { name: 'Run it then too' }).click();
  await expect(at('output-basket-otherwise')).toHaveAttribute('data-state', 'connected');
}
