/** The pages lead to each other, and a DAG tells a program how to call it. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { switchTo } from '../drivers/switch-to.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const sections = (page: Page) =>
  page.getByRole('navigation', { name: 'Sections' }).getByRole('link');

async function openLabMenu(page: Page): Promise<void> {
  await expect(page.getByRole('button', { name: 'open an example' })).toBeVisible();
  await page.getByRole('button', { name: 'Stormglass menu' }).click();
}

test('every page has the same sections and theme switch', async ({ page }) => {
  const titles = [
    'DAGs',
    'Functions',
    'Runs',
    'Keys',
    'Cluster',
    'Lab',
    'Lessons',
    'Manual',
    'Settings',
  ];
  await page.goto('/learn');
  await page.getByRole('button', { name: 'Theme' }).press('Enter');
  await expect(page.getByRole('menuitemradio', { name: 'As the system' })).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  for (const title of titles) {
    await link(page, title).first().click();
    // The Lab's bar has the experiment's name, and so folds the sections into its menu.
    const isFolded = title === 'Lab';
    if (isFolded) await openLabMenu(page);
    await expect(link(page, title).first()).toHaveAttribute(
      'aria-current',
      isFolded ? 'true' : 'page',
    );
    await expect(sections(page)).toHaveText(titles);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  }
  await test.step('the manual follows its links, and has its pictures', async () => {
    await link(page, 'Manual').click();
    await page.getByRole('article').getByRole('link', { name: 'find your task' }).click();
    await page.getByRole('article').getByRole('link', { name: 'Named tokens' }).first().click();
    await expect(page).toHaveURL('/manual/operating/access#named-tokens');
    await expect(page.getByRole('heading', { name: 'Named tokens' })).toBeInViewport();
    await page.goto('/manual/guides/waits#checkpoints');
    await expect(page.getByRole('heading', { name: 'Checkpoints' })).toBeInViewport();
    const contents = page.getByRole('navigation', { name: 'Manual' });
    await contents.getByText('Start', { exact: true }).click();
    await contents.getByRole('link', { name: 'Tutorial' }).click();
    await expect(page.getByRole('article').getByRole('img').first()).toHaveJSProperty(
      'naturalWidth',
      1280,
    );
  });
  await test.step('its search leads to a heading by keyboard, and Back to the results', async () => {
    const field = page.getByRole('searchbox', { name: 'Search the manual' });
    const summary = page.getByRole('main').getByRole('status');
    const best = page.getByRole('list', { name: 'Results' }).getByRole('link').first();
    await field.fill('qqqzzz');
    await expect(summary).toHaveText('Nothing found for “qqqzzz”.');
    // A problem's type is its heading for good.
    await field.fill('malformed-msgpakc');
    await expect(summary).toContainText('“malformed-msgpack” instead of');
    await field.press('ArrowDown');
    await expect(best).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL('/manual/reference/errors#malformed-msgpack');
    const heading = page.getByRole('heading', { name: 'malformed-msgpack' });
    await expect(heading).toBeFocused();
    await expect(heading).toBeInViewport();
    await page.goBack();
    await expect(best).toContainText('malformed-msgpack');
    await link(page, 'All pages').click();
    await expect(page.getByRole('article').getByRole('link', { name: 'Glossary' })).toBeVisible();
    await switchTo(page, '/manual/reference');
    await expect(page.getByRole('heading', { name: 'Reference', level: 1 })).toBeVisible();
    await expect(page.getByRole('article').getByRole('link', { name: 'Glossary' })).toBeVisible();
  });
  await page.setViewportSize({ width: 360, height: 740 });
  await page.getByRole('button', { name: 'Menu' }).click();
  await expectAccessible(page, 'menu');
  await sections(page).filter({ hasText: 'Keys' }).click();
  await expect(page).toHaveURL('/keys');
  await expect(sections(page)).toHaveCount(0);
});

test('Step takes the newest run, names it, and leads to the others', async ({
  page,
  api,
  unique,
}) => {
  const name = unique('double');
  await api.putFunction(name, 'export default (x) => 2 * x');
  await api.putDag(name, { nodes: [{ id: 'twice', function: name }] });
  await page.goto(`/d/${name}?t=live`);
  await expect(page.getByText('Nothing to step through yet')).toBeVisible();
  for (const x of [1, 2]) await api.invokeDag(name, { twice: { x } });
  await link(page, 'Edit').click();
  await link(page, 'Step').click();
  const run = page.getByTestId('step-run');
  await expect(run).toHaveText(/^x 2 at .*\d\d:\d\d:\d\d$/u);
  await expect(link(page, 'Next run')).toBeDisabled();
  await link(page, 'Previous run').click();
  await expect(run).toContainText('x 1');
  await link(page, 'Next run').click();
  await expect(run).toContainText('x 2');
  await api.invokeDag(name, { twice: { x: 3 } });
  await link(page, 'Next run').click();
  await expect(run).toContainText('x 3');
  await test.step('the panel comes with a selection, also in a window that has shrunk', async () => {
    await page.goto(`/d/${name}`);
    const panel = page.getByRole('region', { name: 'Panel' });
    await expect(page.getByTestId('node-twice')).toBeVisible();
    await expect(panel).toBeHidden();
    await page.setViewportSize({ width: 390, height: 740 });
    await page.getByTestId('node-twice').click({ position: { x: 60, y: 20 } });
    await panel.getByRole('button', { name: 'Close' }).click();
    await expect(panel).toBeHidden();
  });
});

test('a race leads to its lesson, and the Lab back to the DAG', async ({
  page,
  api,
  studio,
  unique,
}) => {
  const name = unique('board');
  await api.putKey(name, 10);
  await api.putFunction(
    name,
    `export default async (cloud) => cloud.put('${name}', (await cloud.get('${name}')) + 1)`,
    { consistency: 'lww' },
  );
  await api.putDag(name, { consistency: 'lww', nodes: [{ id: 'count', function: name }] });
  await studio.openDag(name);
  await studio.fromRunMenu('Open in the Lab');
  const found = page.getByRole('button', { name: 'The search found this order.' });
  await found.click();
  await expect(link(page, 'Back to Edit')).toHaveAttribute('href', `/d/${name}`);
  await link(page, 'The lost passenger').first().click();
  await expect(page.getByRole('heading', { name: 'Two gangways' })).toBeVisible();

  await test.step('a function’s page has its users, its runs, its code and its races', async () => {
    await api.invokeFunction(name);
    await page.goto(`/functions?find=${name}`);
    await expect(page.getByTestId(`function-${name}`)).toContainText(/in 1 DAG.*none failed/u);
    await link(page, name).click();
    await expect(page.getByRole('region', { name: 'Used by' })).toContainText(`${name}as count`);
    await expect(page.getByRole('region', { name: 'Runs' })).toContainText('1 call in the last');
    await studio.typeSource(
      `export default async (cloud) => cloud.put('${name}', (await cloud.get('${name}')) + 5)`,
    );
    await page.getByTestId('run-alone').click();
    await expect(page.getByTestId('workbench')).toContainText(/Would write.*11 → 16/u);
    await studio.saveFunction();
    await studio.expectFunctionSaved();
    await expectAccessible(page, 'function');
    await link(page, 'Open in the Lab').click();
    await found.click();
    await expect(page.getByTestId('step-panel')).toContainText(`both write ${name} = 16`);
    await expect(link(page, 'Back to Edit')).toHaveAttribute('href', `/f/${name}`);
  });
});

const TOKEN = 'correct-horse-battery';

const withToken = coldTest.extend({ serverEnv: { STORMGLASS_TOKEN: TOKEN, WORKERS: '1' } });

withToken(
  'the curl line runs in a shell, in a space and with a token',
  async ({ page, studio }) => {
    const headers = { authorization: `Bearer ${TOKEN}` };
    const put = async (path: string, data?: object) =>
      expect(await page.request.put(`/api/v1/spaces/team${path}`, { headers, data })).toBeOK();
    await put('');
    await put('/functions/echo', { source: 'export default (text) => text' });
    await put('/dags/parrot', { nodes: [{ id: 'echo', function: 'echo' }] });
    for (const address of ['/lab', '/learn']) {
      await page.goto(address);
      if (address === '/lab') await openLabMenu(page);
      await expect(sections(page)).toHaveText(['Lab', 'Lessons', 'Manual', 'Sign in']);
    }
    await page.goto('/s/team/d/parrot');
    await page.getByLabel('Token').fill(TOKEN);
    await page.keyboard.press('Enter');

    const text = String.raw`it's "$HOME" ${'`pwd`'} \n '\'' !! @ü🌧`;
    await studio.setArgument('echo', 'text', text);
    await studio.chooseLevel('causal');
    await studio.fromRunMenu('Copy as a request');
    const line = await page
      .getByRole('dialog')
      .getByText(/^curl /u)
      .innerText();
    expect(line).not.toContain(TOKEN);
    await expectAccessible(page, 'call');
    const env = { PATH: process.env['PATH'], STORMGLASS_TOKEN: TOKEN };
    const { stdout } = await promisify(execFile)('sh', ['-c', line], { env });
    // The level is part of the draft, which a call does not get.
    expect(JSON.parse(stdout)).toMatchObject({ result: text, consistency: 'serializable' });
  },
);
