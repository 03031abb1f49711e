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
export async function drawTickets(
  studio: StudioDriver,
  onPicture: (name: string) => Promise<void> = async () => {},
): Promise<void> {
  const { page } = studio;
  const drop = async (block: string, node: string) => {
    await studio.holdBlock(block, node);
    await onPicture(`holding ${block}`);
    await studio.release();
  };
  const keep = async (expression: string) => {
    await page.getByTestId('expression').fill(expression);
    await onPicture(expression);
    await page.getByRole('button', { name: 'Keep' }).click();
  };
  const link = async (output: string, target: string, links: number) => {
    await studio.drag(page.getByTestId(`port-${output}`), page.getByTestId(target));
    await studio.expectLinks(links);
  };
  const fit = () => page.getByRole('button', { name: /^Fit/u }).click();
  await studio.startEmpty();
  await onPicture('empty');
  for (const [name, source] of Object.entries(SOURCES)) {
    await studio.newFunction(name);
    await studio.press('ControlOrMeta+a');
    await page.keyboard.insertText(source);
  }
  await onPicture('code');
  await page.locator('.react-flow__pane').click({ position: { x: 8, y: 8 } });
  await expect(page.getByTestId('library-item-mail')).toContainText('payment');
  await fit();
  await link('basket-result', 'port-pay-order', 1);
  await link('holdSeat-result', 'port-pay-held', 2);
  await link('pay-result', 'port-mail-payment', 3);
  await drop('For each', 'holdSeat');
  await page.getByLabel('The list comes from').click();
  await page.getByLabel('The list comes from').selectOption('basket');
  await keep('result.seats');
  await drop('On error', 'pay');
  await onPicture('on error');
  await page.getByRole('menuitem', { name: 'Try again' }).click();
  await drop('If', 'basket');
  await keep('result.total > 500');
  await drop('Wait for approval', 'pay');
  await studio.expectLinks(5);
  await fit();
  await link('basket-total > 500', 'node-approve', 7);
  await expect(page.getByTestId('marks')).toContainText(
    'pay and mail do not run when total ≤ 500.',
  );
  await onPicture('marked');
  await page.getByRole('button', { name: 'Run it then too' }).click();
  await expect(page.getByTestId('when-pay')).toHaveText(
    'Runs when approve says Yes, or total ≤ 500',
  );
  await onPicture('drawn');
}
