/** An order DAG with a branch, a list, retries, a loop, a sub-DAG and an error path, drawn by keyboard. */
import { expect } from '@playwright/test';
import type { ApiDriver } from './api-driver.ts';
import type { StudioDriver } from './studio-driver.ts';

/** By node, in the order in which they are drawn. `ship` runs a DAG of its function. */
const SOURCES = {
  take: 'export default (order) => order',
  reserve: 'export default (item) => `${item} reserved`',
  approve: 'export default (question) => ({ ok: question.total < 1000 })',
  charge: 'export default (order, reserved, currency) => ({ reserved, currency, checks: 0 })',
  settle:
    'export default (payment) => ({ ...payment, checks: payment.checks + 1, pending: payment.checks < 2 })',
  ship: 'export default (payment) => payment',
  release: 'export default (why) => ({ released: why })',
};

type Names = (node: string) => string;

/** Saves the functions and the sub-DAG. The answer gives the name of what each node calls. */
export async function saveOrderParts(
  api: ApiDriver,
  unique: (prefix: string) => string,
): Promise<Names> {
  const suffix = unique('');
  for (const [node, source] of Object.entries(SOURCES))
    await api.putFunction(node + suffix, source);
  await api.putDag(`shipping${suffix}`, { nodes: [{ id: 'label', function: `ship${suffix}` }] });
  return (node) => (node === 'ship' ? 'shipping' : node) + suffix;
}

export const orderDagOf = (nameOf: Names) => ({
  nodes: [
    { id: 'take', function: nameOf('take') },
    { id: 'reserve', function: nameOf('reserve'), each: 'item', concurrency: 4 },
    { id: 'approve', function: nameOf('approve') },
    {
      id: 'charge',
      function: nameOf('charge'),
      arguments: { currency: 'EUR' },
      timeoutMs: 5000,
      retry: { maxRetries: 3, delayMs: 200, when: "error.name == 'Busy'" },
    },
    {
      id: 'settle',
      function: nameOf('settle'),
      repeat: { while: 'result.pending', into: 'payment' },
    },
    { id: 'ship', dag: nameOf('ship') },
    { id: 'release', function: nameOf('release') },
  ],
  edges: [
    { from: 'settle', to: 'ship', parameter: 'payment' },
    { from: 'charge', to: 'settle', parameter: 'payment' },
    { from: 'charge', to: 'release', parameter: 'why', when: 'error' },
    { from: 'approve', to: 'charge', when: 'result.ok' },
    { from: 'approve', to: 'release', parameter: 'why', when: 'else' },
    { from: 'reserve', to: 'charge', parameter: 'reserved' },
    { from: 'take', to: 'charge', parameter: 'order' },
    { from: 'take', to: 'reserve', parameter: 'item', value: 'result.items' },
    { from: 'take', to: 'approve', parameter: 'question', when: 'result.total > 500' },
    { from: 'take', to: 'charge', when: 'else' },
  ],
});

const TARGETS_MAX = 12;

/** Presses C and the keys, and walks the targets until the hint names the wanted one. */
async function connect(studio: StudioDriver, target: string, ...keys: readonly string[]) {
  const hint = studio.page.getByTestId('picking-target');
  await studio.press('c', ...keys);
  for (let tried = 0; tried < TARGETS_MAX && !(await hint.innerText()).includes(target); tried++)
    await studio.press('ArrowDown');
  await expect(hint).toContainText(target);
  await studio.press('Enter');
}

/** Presses Enter in a popover, and waits until the keyboard is back at the node. */
async function keep(studio: StudioDriver, node: string) {
  await studio.press('Enter');
  await studio.expectKeyboardAt(`node-${node}`);
}

/** @param typed follows `result.` in the field of a condition or a part */
async function addOutput(studio: StudioDriver, node: string, kind: string, typed?: string) {
  await studio.press('+');
  await expect(studio.page.getByRole('menuitem', { name: 'When' })).toBeFocused();
  await studio.type(kind.charAt(0));
  if (typed !== undefined) {
    await studio.press('Enter');
    await studio.expectKeyboardAt('expression');
    await studio.type(typed);
  }
  await keep(studio, node);
}

async function goLeftTo(studio: StudioDriver, node: string) {
  await studio.press('ArrowLeft');
  await studio.expectKeyboardAt(`node-${node}`);
}

async function addNodes(studio: StudioDriver, nameOf: Names) {
  for (const node of Object.keys(SOURCES)) {
    await studio.press('n');
    await studio.type(nameOf(node));
    await expect(studio.page.getByRole('option', { selected: true })).not.toContainText(
      'New function',
    );
    await keep(studio, nameOf(node));
    await studio.press('F2');
    await studio.type(node);
    await keep(studio, node);
  }
}

async function drawCharge(studio: StudioDriver) {
  const { page } = studio;
  await connect(studio, 'payment of settle');
  await addOutput(studio, 'charge', 'On error');
  await connect(studio, 'why of release');
  await studio.press('e');
  await expect(page.getByRole('menuitem', { name: 'order' })).toBeFocused();
  await studio.press('c', 'Enter');
  await expect(page.getByLabel('Default of currency')).toBeFocused();
  await studio.type('EUR');
  await keep(studio, 'charge');
  await studio.press('r');
  await expect(page.getByLabel('Tries', { exact: true })).toBeFocused();
  for (const text of ['4', '5000', '200', "error.name == 'Busy'"]) {
    await studio.type(text);
    await studio.press('Tab');
  }
  await studio.press('Escape');
  await studio.expectKeyboardAt('node-charge');
}

/** Draws from the last node back to the first, on an empty canvas. */
export async function drawOrderDag(studio: StudioDriver, nameOf: Names): Promise<void> {
  await addNodes(studio, nameOf);
  await goLeftTo(studio, 'ship');
  await goLeftTo(studio, 'settle');
  await connect(studio, 'payment of ship');
  await connect(studio, 'payment of settle', 'r');
  await studio.expectKeyboardAt('expression');
  await studio.type('pending');
  await keep(studio, 'settle');

  await goLeftTo(studio, 'charge');
  await drawCharge(studio);

  await goLeftTo(studio, 'approve');
  await addOutput(studio, 'approve', 'When', 'ok');
  await connect(studio, 'charge, which comes after', '0');
  await addOutput(studio, 'approve', 'Else');
  await connect(studio, 'why of release');

  await goLeftTo(studio, 'reserve');
  await connect(studio, 'reserved of charge');
  await studio.press('e');
  await expect(studio.page.getByLabel('Default of item')).toBeFocused();
  await studio.press('Tab', 'Space', 'Tab', '4');
  await keep(studio, 'reserve');

  await goLeftTo(studio, 'take');
  await connect(studio, 'order of charge');
  await addOutput(studio, 'take', 'A part of it', 'items');
  await connect(studio, 'item of reserve');
  await addOutput(studio, 'take', 'When', 'total > 500');
  await connect(studio, 'question of approve');
  await addOutput(studio, 'take', 'Else');
  await connect(studio, 'charge, which comes after', '0');
}
