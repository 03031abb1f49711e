/** Draws the webhook of the tutorial's second half by mouse, with the texts and labels of its page. */
import { must } from '@stormglass/core';
import { idle } from './idle.ts';
import { expect } from './patient-expect.ts';
import { read } from './play-tutorial.ts';
import type { StudioDriver } from './studio-driver.ts';

/** Drags a block of the library to a point that is given in shares of the canvas. */
async function dropBlock({ page }: StudioDriver, name: string, x: number, y: number) {
  await idle(page);
  await page
    .getByRole('navigation', { name: 'Library' })
    .getByRole('button', { name, exact: true })
    .hover();
  const canvas = must((await page.getByTestId('canvas').boundingBox()) ?? undefined, 'a canvas');
  await page.mouse.down();
  await page.mouse.move(canvas.x + x * canvas.width, canvas.y + y * canvas.height, { steps: 6 });
  await page.mouse.up();
}

async function fit({ page }: StudioDriver): Promise<void> {
  await idle(page);
  await page.getByRole('button', { name: 'Fit everything in view' }).click();
}

const outcomeOf = ({ page }: StudioDriver, node: string, words: string) =>
  page
    .getByTestId(`node-${node}`)
    .getByText(words, { exact: true })
    .and(page.locator('button > *'));

async function saveOrder(studio: StudioDriver): Promise<void> {
  const { page } = studio;
  const { label, typed } = read('Save the order');
  await studio.startEmpty();
  await dropBlock(studio, label('Endpoint'), 0.4, 0.3);
  await expect(page.getByLabel('Path')).toHaveValue(typed('/orders'));
  await page.getByLabel(label('Everybody')).check();
  await studio.answer(label('Add'));
  await studio.expectNodes(typed('request'));
  await page.getByRole('button', { name: label('Put a key'), exact: true }).click();
  await page.getByTestId('quick-add').fill(typed('order:'));
  await studio.press('Enter');
  await studio.expectNodes('request', 'put-order');
  await fit(studio);
  await studio.selectNode('request');
  await studio.drag(
    page.getByTestId(`field-request-${typed('id')}`),
    page.getByTestId('tag-put-order-key'),
  );
  await expect(page.getByTestId('tag-put-order-key')).toHaveAttribute('title', 'order:‹id›');
}

async function askAbove(studio: StudioDriver): Promise<void> {
  const { page } = studio;
  const { label, typed } = read('Ask above');
  await studio.holdBlock(label('If'), typed('put-order'));
  await studio.release();
  await page.getByTestId('expression').fill(typed('total > 500'));
  await studio.press('Enter');
  await dropBlock(studio, label('Wait for approval'), 0.88, 0.7);
  await studio.expectNodes('request', 'put-order', 'approve');
  await fit(studio);
  await studio.drag(
    outcomeOf(studio, 'put-order', 'total > 500'),
    page.getByTestId('node-approve'),
  );
  await expect(page.getByTestId('when-approve')).toHaveText('Runs when total > 500');
}

async function charge(
  studio: StudioDriver,
  host: string,
  onForm: () => Promise<void>,
): Promise<void> {
  const { page } = studio;
  const { label, typed, nextBlock } = read('Charge the card');
  await dropBlock(studio, label('HTTP request'), 0.9, 0.15);
  await page.getByTestId('quick-add').fill(nextBlock().replace('127.0.0.1:4700', host));
  await studio.press('Enter');
  const form = page.getByRole('dialog');
  for (const field of ['id', 'total'])
    await form
      .getByTestId(`offer-request-${typed(field)}`)
      .dragTo(form.getByText('or drop a field here'));
  await expect(form.getByTestId('token-offer').getByRole('checkbox')).toBeChecked();
  await onForm();
  await form.getByRole('button', { name: label('Allow this host') }).click();
  await expect(form.getByTestId('host-offer')).toBeHidden();
  await studio.answer(label('Keep'));
  await expect(form).toBeHidden();
  await idle(page);
  await fit(studio);
  const node = page.getByTestId(`node-${typed('post-charge')}`);
  await studio.drag(outcomeOf(studio, 'approve', label('Yes')), node);
  await studio.drag(outcomeOf(studio, 'put-order', typed('else')), node);
  await expect(page.getByTestId('when-post-charge')).toHaveText(nextBlock());
  await expect(page.locator('[data-marked]')).toHaveCount(0);
  await page.getByTestId('canvas').press('l');
  await fit(studio);
}

/** @param host that of the payment service */
export async function drawWebhook(
  studio: StudioDriver,
  host: string,
  onForm = async () => {},
): Promise<void> {
  await studio.open();
  await saveOrder(studio);
  await askAbove(studio);
  await charge(studio, host, onForm);
}

export async function tryWebhook(studio: StudioDriver): Promise<void> {
  const { page } = studio;
  const { label, nextBlock } = read('Try it, and publish it');
  await studio.fromRunMenu(label('Try the DAG'));
  await page.getByRole('button', { name: label('Try with Yes') }).click();
  await expect(page.getByTestId('tried-request')).toContainText(nextBlock(), {
    useInnerText: true,
  });
}

export async function publishWebhook(studio: StudioDriver): Promise<void> {
  const { typed } = read('Try it, and publish it');
  await studio.pressPublish();
  await studio.page.getByLabel('Name of the DAG').fill(typed('orders'));
  await studio.confirmPublish();
  await studio.expectSaved();
}
