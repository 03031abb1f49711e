/**
 * A wrong tax rate is found by comparing two runs and followed to its orders, and a draft is replayed.
 */
import { expect, spaceTest as test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

const orderOf = (percent: string): string => `export default async (seat, percent, cloud) => {
  const total = Math.round(50 * (100 - ${percent}) * (1 + (await cloud.get('tax'))));
  await cloud.put('order:' + seat, total);
  return total;
}`;

test('runs are compared, a value is followed, and a draft is replayed', async ({
  api,
  page,
  studio,
}) => {
  await api.putFunction('order', orderOf('percent'));
  await api.putDag('checkout', { nodes: [{ id: 'order', function: 'order' }] });
  const order = async (seat: string, percent: number) =>
    (await api.invokeDag('checkout', { order: { seat, percent } })).invocation;
  await api.putKey('tax', 0.19);
  const right = await order('A1', 10);
  await api.putKey('tax', 0.91);
  const wrong = await order('A2', 10);
  await order('A3', 25);
  await api.settled();

  await page.goto(`compare?a=${right}&b=${wrong}`);
  await expect(
    page.getByRole('heading', { name: 'A got 0.19 for tax, and B got 0.91.' }),
  ).toBeVisible();

  await switchTo(page, './reach?key=tax');
  await expect(page.getByRole('main')).toContainText('2 runs');
  await expect(page.getByRole('main')).toContainText('The history has no gap');

  await studio.openDag('checkout');
  await studio.openFunction('order');
  await studio.typeSource(orderOf('Math.min(percent, 20)'));
  await studio.pressPublishFunction();
  await expect(page.getByTestId('replay')).toContainText('1 of the last 3 runs ends differently');
  const [comparison] = await Promise.all([
    page.context().waitForEvent('page'),
    page.getByTestId('replay-differs').getByRole('link', { name: 'Compare' }).click(),
  ]);
  await expect(comparison.getByRole('main')).toContainText('7163 against 7640');
  await page.getByRole('button', { name: 'Not yet' }).click();
  await expect(page.getByTestId('replay')).toBeHidden();
  await comparison.reload();
  await expect(comparison.getByRole('main')).toContainText('only while its dialog was open');
});
