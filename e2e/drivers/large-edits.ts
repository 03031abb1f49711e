/** Large DAGs in the editor, and gestures that touch only one of their nodes. */
import type { Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import type { ApiDriver } from './api-driver.ts';
import { BlockDriver } from './block-driver.ts';
import { idle } from './idle.ts';

const BUILT_BLOCKS = new URL(
  '../../apps/studio/src/author/library/built-blocks.json',
  import.meta.url,
);

/** Opens layers of functions with two lines into each, and shows a run of them. */
export async function openLayers(count: number, page: Page, api: ApiDriver): Promise<void> {
  await api.putFunction('sum', 'export default (a = 1, b = 1) => a + b');
  const nodes = Array.from({ length: count }, (_, at) => ({ id: `n${at}`, function: 'sum' }));
  const rows = count < 12 ? 2 : 6;
  const edges = nodes.slice(rows).flatMap(({ id }, at) => [
    { from: `n${at}`, to: id, parameter: 'a' },
    { from: `n${at - (at % rows) + ((at + 1) % rows)}`, to: id, parameter: 'b' },
  ]);
  await api.putDag(`layers${count}`, { nodes, edges });
  await api.invokeDag(`layers${count}`);
  await page.goto(`d/layers${count}`);
  await page.getByTestId(`node-n${count - 1}-status`).waitFor();
  await idle(page);
}

async function openBlocks(count: number, page: Page, api: ApiDriver): Promise<void> {
  const built: { 'form-put': string[] } = JSON.parse(readFileSync(BUILT_BLOCKS, 'utf8'));
  await api.putFunction('blockPut', built['form-put'].join('\n'));
  const nodes = Array.from({ length: count }, (_, at) => ({
    id: `n${at}`,
    function: 'blockPut',
    arguments: { form: { block: 'put', key: `key${at}`, value: at, from: [], ofCaller: [] } },
  }));
  const edges = nodes.slice(1).map(({ id }, at) => ({ from: `n${at}`, to: id }));
  await api.putDag(`blocks${count}`, { nodes, edges });
  await page.goto(`d/blocks${count}`);
  await page.getByTestId(`node-n${count - 1}`).waitFor();
  await idle(page);
}

/** Opens a DAG of `count` nodes and begins the gesture. The answer makes one step of it. */
type Gesture = (
  count: number,
  page: Page,
  api: ApiDriver,
) => Promise<(step: number) => Promise<void>>;

/** Deletes as much as it types, so that the text has an ordinary length at every step. */
const typing = (page: Page) => (step: number) =>
  page.keyboard.press(step % 8 < 4 || step < 8 ? String(1 + (step % 8)) : 'Backspace');

async function selectFirstNode(page: Page): Promise<void> {
  await page.getByTestId('node-n0').dispatchEvent('click');
  await page.getByTestId('panel').waitFor();
  await idle(page);
}

export const GESTURES = {
  async 'A move of the pointer'(count, page, api) {
    await openLayers(count, page, api);
    const { x, y, width } = (await page.getByTestId('node-n0').boundingBox())!;
    await page.mouse.move(x + width / 2, y + width / 20);
    await page.mouse.down();
    return (step) => page.mouse.move(x + width / 2 + 8 * (step % 8), y + 20 + 8 * (step % 5));
  },
  async 'A key in a fixed value'(count, page, api) {
    await openLayers(count, page, api);
    await page.getByTestId('port-name-n0-a').dispatchEvent('click');
    await page.locator('.cm-content:focus').waitFor();
    return typing(page);
  },
  async 'A key in a field of a block'(count, page, api) {
    await openBlocks(count, page, api);
    await selectFirstNode(page);
    await new BlockDriver(page).type('Key', '');
    return typing(page);
  },
  async 'A key in the code of a function'(count, page, api) {
    await openLayers(count, page, api);
    await page.getByTestId('library-item-sum').click();
    await page.getByTestId('code-editor').locator('.cm-content').click();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type(' + 1');
    return typing(page);
  },
  async 'A key in the name of a node'(count, page, api) {
    await openLayers(count, page, api);
    await selectFirstNode(page);
    await page.locator('.react-flow__node[data-id="n0"]').press('F2');
    await page.getByLabel('New name of n0').waitFor();
    return typing(page);
  },
} satisfies Record<string, Gesture>;
