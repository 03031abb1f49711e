/**
 * Long logs, many events, long names and nested errors can all be read.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { headline, switchToRun } from '../drivers/run-page-driver.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const LONG_NAME = 'W'.repeat(62);

test.use({ viewport: { width: 1440, height: 900 } });

test('a large run can be read', async ({ api, page, studio, unique }) => {
  await test.step('events are searched, and a log entry opens without its colour codes', async () => {
    const name = unique('orders');
    await api.putFunction(
      name,
      `export default async (cloud) => {
    console.log('\\x1b[31m' + JSON.stringify({ city: 'Köln' }, null, 2) + '\\x1b[0m');
    for (let n = 0; n < 700; n += 1) await cloud.put('order:' + n, n);
  }`,
    );
    await api.putDag(name, { nodes: [{ id: 'shop', function: name }], edges: [] });
    await studio.openDag(name);
    await studio.run();
    await studio.openEvents();
    const search = page.getByRole('searchbox', { name: 'Search the events' });
    const rows = page.getByTestId('events-row');
    await search.fill('writes order:555');
    await expect(rows).toHaveText([/shop writes order:555/u]);
    await search.fill('KÖLN');
    await expect(rows).toHaveText([/: \{\s+"city": "Köln"\s+\}\s*$/u]);
    await rows.focus();
    await studio.press('Tab', 'Enter');
    expect(await page.getByRole('dialog').locator('pre').innerText()).toBe(
      '{\n  "city": "Köln"\n}',
    );
    await expectAccessible(page, 'log');
  });

  await test.step('long names push nothing out of the panel', async () => {
    const name = unique('long');
    const [first, second] = [`${LONG_NAME}1`, `${LONG_NAME}2`];
    await api.putFunction(
      name,
      `export default async (x = 1, cloud) => { await cloud.get('${LONG_NAME}'); return x }`,
    );
    await api.putDag(name, {
      nodes: [first, second, LONG_NAME].map((id) => ({ id, function: name })),
      edges: [{ from: first, to: second, parameter: 'x' }],
    });
    const outside = (region = studio.panel) =>
      region
        .locator('button, pre, p, h2, h3')
        .evaluateAll((all) =>
          all
            .filter((one) => one.getBoundingClientRect().right > innerWidth)
            .map((one) => one.outerHTML),
        );
    await studio.switchToDag(name);
    await studio.run();
    await studio.expectSucceeded(first, second, LONG_NAME);
    await studio.onRunPage(async () => {
      await expect(page.getByRole('button', { name: 'Copy the result' })).toHaveCount(2);
      expect(await outside(page.getByRole('main'))).toEqual([]);
    });
    await studio.selectNode(second);
    await studio.unfold('values');
    await studio.explain(second, LONG_NAME);
    expect(await outside()).toEqual([]);
  });

  for (const trace of ['full', 'off'] as const) {
    await test.step(`a failure is the headline, with trace ${trace}`, async () => {
      const name = unique('fails');
      await api.putFunction(
        name,
        `export default () => {
      const all = new AggregateError([new RangeError('root'), new Error('second')], 'none worked');
      throw Object.assign(new TypeError('outer', { cause: all }), { code: 'E_X' });
    }`,
      );
      await api.putDag(name, { nodes: [{ id: LONG_NAME, function: name }], edges: [] });
      await switchToRun(page, name, await api.startDag(name, {}, { trace }));
      await expect(headline(page)).toHaveText(`${LONG_NAME} failed: TypeError: outer`);
      await expect(page.getByTestId('problem').getByTestId('causes')).toHaveText(
        /^Code E_X.*Caused by AggregateError: none worked.*1\. RangeError: root.*2\. Error: second/su,
      );
      await page.getByRole('button', { name: 'Open the code' }).focus();
      await expect(page.getByRole('button', { name: 'Open the code' })).toBeInViewport({
        ratio: 0.9,
      });
    });
  }
});
