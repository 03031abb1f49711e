/** Draws the webhook of the tutorial's second half by mouse, with the texts and labels of its page. */
import { BlockDriver } from './block-driver.ts';
import { expect } from './patient-expect.ts';
import { read } from './play-tutorial.ts';
import type { StudioDriver } from './studio-driver.ts';

async function saveOrder(studio: StudioDriver, block: BlockDriver): Promise<void> {
  const { label, typed, nextBlock } = read('Save the order');
  await studio.startEmpty();
  await block.add(label('Endpoint'));
  await expect(block.panel.getByLabel('Path', { exact: true })).toHaveValue(typed('/orders'));
  await block.panel.getByRole('radio', { name: label('Everybody') }).click();
  await block.add(label('Put a key'));
  await block.type(label('Key'), typed('order:'));
  await block.field(typed('id')).click();
  await expect(block.preview).toContainText(nextBlock());
}

async function askAbove(block: BlockDriver): Promise<void> {
  const { label, typed } = read('Ask above');
  await block.add(label('If'));
  await block.drag(typed('total'), block.slot('Condition 1, field'));
  await block.choose('Condition 1, test', label('is above'));
  await block.type('Condition 1, value', typed('500'));
  await expect(block.preview).toContainText('It says Yes');
  await block.add(label('Wait'));
  await block.drag(typed('request'), block.slot(label('Shows')));
  await expect(block.preview).toContainText('It first commits order:1042');
}

async function charge(
  studio: StudioDriver,
  block: BlockDriver,
  host: string,
  onForm: () => Promise<void>,
): Promise<void> {
  const { label, typed, nextBlock } = read('Charge the card');
  await block.add(label('HTTP request'));
  await block.slot('URL').click();
  await block.paste(nextBlock().replace('127.0.0.1:4700', host));
  await expect(block.panel.getByTestId('token-offer')).toBeVisible();
  await onForm();
  await block.button(label('Keep as API_TOKEN')).click();
  await expect(block.panel.getByTestId('token-offer')).toBeHidden();
  await block.button(label('Allow this host')).click();
  await expect(block.panel.getByTestId('host-offer')).toBeHidden();
  await block.hold(typed('total'), block.slot('Body, amount'));
  await expect(block.preview).toContainText('"amount": 640');
  await studio.release();
  await block.drag(typed('id'), block.button(`Add: ${label('Row')} of Body`));
  await expect(block.preview).toContainText(nextBlock());
  await block.lead('if-total', label('No'), 'post-charge');
  await expect(studio.page.getByTestId('example-headline')).toContainText('This example');
}

/** @param host that of the payment service */
export async function drawWebhook(
  studio: StudioDriver,
  host: string,
  onForm = async () => {},
): Promise<void> {
  const block = new BlockDriver(studio.page);
  await studio.open();
  await saveOrder(studio, block);
  await askAbove(block);
  await charge(studio, block, host, onForm);
}

export async function publishWebhook(studio: StudioDriver): Promise<void> {
  await new BlockDriver(studio.page).publish(read('Publish it').typed('orders'));
}
