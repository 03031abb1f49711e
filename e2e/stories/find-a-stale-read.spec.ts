/**
 * From "user 7 got a stale value at 10:42" to the read, its writer, and who else got that version.
 */
import { listRunGroups, unwrap } from '@stormglass/client';
import { arrowLine, expectAfter, openReason } from '../drivers/step-driver.ts';
import { expectAccessible } from '../drivers/accessibility.ts';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { expectLegible } from '../drivers/legibility.ts';
import { keyPath } from '../drivers/raw-http.ts';
import { RunsDriver } from '../drivers/runs-driver.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';
import { spaceTest } from '../fixtures/studio-fixture.ts';
import { PATIENT } from '../drivers/wake-call.ts';

const timeZone = 'Asia/Kolkata';
test.use({ timezoneId: timeZone });

/** With `slow`, the function reads again when woken. At repeatable read it gets the old price. */
const QUOTE = `export default async (cloud, user, slow = false) => {
  const price = await cloud.get('price')
  if (!slow) return { price }
  await cloud.put('waiting', cloud.id)
  await cloud.flush()
  await cloud.recv({ timeoutMs: 200_000 })
  return { price: await cloud.get('price') }
}`;

const TAKE = `export default async (cloud, slow) => {
  const stock = (await cloud.get('stock')) ?? 5
  if (slow) {
    await cloud.put('taking', cloud.id)
    await cloud.flush()
    await cloud.recv({ timeoutMs: 200_000 })
  }
  await cloud.put('stock', stock - 1)
}`;

async function openShop(api: ApiDriver) {
  await api.putFunction('quote', QUOTE, PATIENT);
  await api.putFunction('setPrice', `export default (cloud, price) => cloud.put('price', price)`);
  await api.putFunction('wake', `export default (cloud, id) => cloud.send(id, 'go')`);
  await api.putDag('checkout', { nodes: [{ id: 'quote', function: 'quote' }], edges: [] });
}

async function checkOut(api: ApiDriver, first: number, count: number) {
  for (let user = first; user < first + count; user++)
    await api.invokeDag('checkout', { quote: { user } });
}

test('a stale read is found among 400 runs', async ({ api, page, studio }) => {
  test.slow();
  await openShop(api);
  await api.invokeFunction('setPrice', { price: 10 });
  await checkOut(api, 100, 200);
  const writer = (await api.invokeFunction('setPrice', { price: 12 })).invocation;
  await checkOut(api, 1, 3);
  const reader = await api.startDag(
    'checkout',
    { quote: { user: 7, slow: true } },
    { consistency: 'repeatable-read' },
  );
  await expect.poll(async () => (await api.http.get(keyPath('waiting'))).status).toBe(200);
  await api.invokeFunction('setPrice', { price: 15 });
  await api.invokeFunction('wake', { id: (await api.key('waiting')).value });
  await api.awaitInvocation(reader);
  await checkOut(api, 700, 200);
  const { startedAt } = (await api.http.get<{ startedAt: string }>(`/api/v1/invocations/${reader}`))
    .body;

  await studio.open();
  await expectAccessible(page, 'start page');
  await new RunsDriver(page).open('All runs');
  await expect(page.getByText('408 runs kept')).toBeVisible();
  await expect(page.getByText('The newest 50 of 408 runs')).toBeVisible();
  await expectAccessible(page, 'runs');
  await page.getByLabel('Time').fill('yesterday 0:00');
  await expect(page.getByText('No kept run matches')).toBeVisible();
  await page
    .getByLabel('Time')
    .fill(new Date(startedAt).toLocaleTimeString('en-GB', { timeZone, timeStyle: 'short' }));
  await page.getByLabel('Input contains').fill('user: 7');
  const inputs = page.getByRole('cell', { name: /^user /u });
  await expect(inputs).toHaveText(['user 7']);
  await inputs.click();
  await studio.expectResult({ price: 12 });
  await expect(
    page.getByTestId('node-quote-status').getByRole('img', { name: 'stale read' }),
  ).toBeVisible();
  await expect(page.getByTestId('conflict-caption')).toContainText('quote read a stale price');
  await page.getByRole('button', { name: 'Keys', exact: true }).click();
  await page.getByRole('link', { name: 'price', exact: true }).click();

  const version = page.getByTestId('key-version').and(page.locator('[aria-current=true]'));
  await expect(version.getByRole('link', { name: 'setPrice' })).toHaveAttribute(
    'href',
    new RegExp(`${writer}\\?t=`, 'u'),
  );
  await expect(version.getByRole('row', { name: 'checkout' })).toHaveCount(5);
  await expectAccessible(page, 'key with a stale read');
  await page.getByLabel('Only stale reads').check();
  await expect(version.getByRole('row', { name: 'checkout' })).toHaveText([/user: 7.*stale/u]);
  await version.getByRole('link', { name: 'quote in checkout' }).click();
  await expect(page).toHaveURL(new RegExp(`${reader}\\?t=\\d+&key=price`, 'u'));
  await expect(page.getByTestId('step-sentence')).toContainText('quote reads a stale price');
  await page.goBack();
  await version.getByRole('link', { name: 'What did it reach?' }).click();
  await expect(page.getByRole('heading', { name: /reached 4 runs/u })).toBeVisible();

  await studio.find('stale', 'Runs with a stale read');
  await expect(page.getByLabel('a stale read')).toBeChecked();
  await page.getByLabel('Input contains').fill('user: 7');
  await expect(page.getByRole('row', { name: 'checkout' })).toHaveText([/^user 7.*stale price/u]);

  const { workers } = (await api.http.get<{ workers: string[] }>(`/api/v1/invocations/${reader}`))
    .body;
  await studio.find(`worker ${workers[0]}`, 'and its cache');
  await page.getByLabel('Key contains').fill('pri');
  const cached = page.getByRole('table', { name: 'Cached keys' }).locator('tbody tr');
  await expect(cached).toHaveText([/^price 15/u]);
  await api.invokeFunction('setPrice', { price: 18 }, { trace: 'off' });
  await expect(cached).toHaveText([/^price 18/u]);
  await expectAccessible(page, 'worker');
  await cached.click();
  await expect(page).toHaveURL(/\/keys\/price/u);

  await test.step('Live counts the runs of a DAG, and a figure opens its runs', async () => {
    await api.putFunction(
      'sell',
      `export default async (cloud, count) => {
        if (count > (await cloud.get('price'))) throw new Error('too many')
      }`,
    );
    await api.putDag('till', { nodes: [{ id: 'sell', function: 'sell' }], edges: [] });
    await studio.openDag('till');
    await page.getByRole('link', { name: 'Live', exact: true }).click();
    await expect(page.getByTestId('live-headline')).toHaveText('No runs in the last minute.');
    const node = page.getByTestId('live-node-sell');
    const box = await node.boundingBox();
    for (const count of [1, 2, 99, 3]) await api.http.invokeDag('till', { sell: { count } });
    await expect(page.getByTestId('live-headline')).toHaveText('1 of 4 runs failed at sell.');
    await expect(page.getByTestId('live-basis')).toHaveText('Every run is counted.');
    const price = page.getByTestId('live-key-price').getByTestId('version-row');
    await expect(price.last()).toContainText('18');
    await expect(page.getByTestId('stored-price')).toContainText('18');
    await expect(page.getByRole('group', { name: 'Caches' })).toContainText('18');
    expect(await node.boundingBox()).toEqual(box);
    await expectAccessible(page, 'Live');
    await expectLegible(page, 'Live');
    await node.getByRole('link', { name: '1 error' }).press('Enter');
    await expect(page.getByRole('row', { name: 'till' })).toHaveText([/^count 99/u]);
  });

  await test.step('the shop loses updates, shows their vectors, and ends with a repair', async () => {
    await studio.open();
    await studio.pressExample('shop');
    await page.getByTestId('start-traffic').click();
    const headline = page.getByTestId('live-headline');
    await expect(headline).toContainText(/\d+ updates of shop:stock:tea were lost at Causal/u);
    await expect(page.getByTestId('live-key-shop:stock:tea')).toContainText('Concurrent');
    const panel = page.getByRole('region', { name: 'Repair' });
    const lost = panel.getByRole('row', { name: 'Updates lost' }).getByRole('cell');
    for (const [repair, added, level] of [
      ['update', 'await cloud.update(key', 'Causal'],
      ['serializable', 'level serializable', 'Serializable'],
    ] as const) {
      await page.getByTestId(`repair-${repair}`).click();
      await expect(panel.getByTestId('diff')).toHaveCount(1);
      await expect(panel.getByTestId('diff')).toContainText(added);
      await expect(headline).not.toHaveAttribute('data-tone', 'success');
      await panel.getByRole('button', { name: 'Send traffic' }).click();
      await expect(headline).toContainText(
        `of shop:stock:tea was lost with the draft, at ${level}.`,
      );
      await expect(headline).toHaveAttribute('data-tone', 'success');
      await page.getByRole('button', { name: 'Stop' }).click();
      await expect(lost).toHaveText([/^[1-9]\d* of/u, /^0 of/u]);
      if (repair === 'update') await panel.getByRole('button', { name: 'Other repairs' }).click();
    }
    await expectAccessible(page, 'a repair on trial');
    await expectLegible(page, 'a repair on trial');
    await panel.getByRole('button', { name: 'Published' }).click();
    await headline.getByRole('link', { name: 'Why?' }).click();
    await expect(page).toHaveURL(/key=shop.*&with=/u);
    await expect(page.getByRole('main')).toContainText(/lost update/iu);
    await page.goBack();
    await panel.getByRole('button', { name: 'Publish…' }).click();
    await studio.confirmPublish();
    await page.getByRole('region', { name: 'No traffic' }).getByTestId('start-traffic').click();
    await expect(headline).toContainText(/^None of .* was lost at Serializable/u);
    await page.getByRole('button', { name: 'Stop' }).click();
  });

  await test.step('a lost update names the other run, and opens both in the Lab', async () => {
    await api.putFunction('take', TAKE, { ...PATIENT, consistency: 'lww' });
    const slow = await api.startFunction('take', { slow: true });
    await expect.poll(() => api.findKey('taking')).toBeDefined();
    const other = (await api.invokeFunction('take', { slow: false })).invocation;
    await api.invokeFunction('wake', { id: (await api.key('taking')).value });
    await api.awaitInvocation(slow);
    await page.goto('runs?node=take');
    await expect(page.getByRole('row', { name: 'take' })).toHaveCount(2);
    await page.getByRole('button', { name: 'Remove the filter by node' }).click();
    await page.getByRole('checkbox', { name: 'a lost update' }).click();
    await expect(page).toHaveURL('runs?lost-update=true');
    await expect(page.getByRole('row', { name: 'take' })).toHaveCount(1);
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByTestId('palette-input').fill(slow);
    await expect(page.getByTestId('palette-option').first()).toContainText('lost update');
    await page.keyboard.press('Escape');
    await page.getByRole('link', { name: 'lost update stock' }).click();
    await expect(page.getByTestId('step-sentence')).toHaveText(
      'B puts 4 too. It has not seen the put of A.',
    );
    await expect(page).toHaveURL(new RegExp(`${slow}\\?t=live&key=stock&with=${other}`, 'u'));
    await expect(arrowLine(page).last()).toContainText(/cloud\.put.*puts 4$/u);
    // On a busy machine a run may move to another worker, and each of its attempts reads.
    const events = [...(await api.trace(slow)), ...(await api.trace(other))];
    const reads = events.filter((event) => event.kind === 'cache.read' && event.key === 'stock');
    expect(reads.length).toBeGreaterThanOrEqual(2);
    await expect(page.getByTestId('step-tracks').getByRole('button')).toHaveText([
      ...reads.map(() => 'gets nothing'),
      'puts 4',
      'commits',
      'puts 4',
      'commits: lost update',
    ]);
    await expectAccessible(page, 'two runs side by side');
    await expectAfter(page, 'ArrowLeft', 'A commits.');
    await openReason(page);
    const story = page.getByTestId('step-panel');
    await expect(story).toContainText(`This run missed a write of take ${other}`);
    await expect(story).toContainText('and both write stock = 4');
    await story.getByRole('button', { name: 'Open both in the Lab' }).click();
    await expect(page.getByTestId('replay-report')).toContainText('As in the recording');
    await expect(page.getByText('The rule is broken')).toBeVisible();
  });
});

spaceTest(
  'the list pages, holds still, keeps a pin, and the palette finds runs',
  async ({ api, page, studio }) => {
    await openShop(api);
    await page.goto('runs');
    await expect(page.getByText('Nothing has run yet')).toBeVisible();
    const { invocation } = await api.invokeDag('checkout', { quote: { user: 'ann' } });
    const rows = page.getByRole('row', { name: 'checkout' });
    await studio.tabTo(`run-${invocation}`);
    await studio.press('Tab', 'Tab', 'Tab', 'Enter');
    await checkOut(api, 1, 55);
    const newer = page.getByRole('button', { name: '50+ new runs' });
    await expect(newer).toBeVisible();
    await expect(rows).toHaveCount(1);
    await newer.press('Enter');
    await expect(rows).toHaveCount(50);
    await page.getByRole('button', { name: 'Older runs' }).press('Enter');
    await expect(rows).toHaveCount(56);
    await expect(rows.filter({ has: page.getByRole('button', { pressed: true }) })).toContainText(
      'ann',
    );

    const heightOfRow = async () => (await rows.first().boundingBox())?.height ?? 0;
    const usual = await heightOfRow();
    await studio.press('Shift+P');
    await expect.poll(heightOfRow).toBeGreaterThan(usual * 1.3);
    await rows.first().getByRole('link', { name: 'Step' }).click();
    await expect(page).toHaveURL(/\/r\/.*present=1/u);

    for (const text of ['user: ann', invocation]) {
      await studio.open();
      await studio.find(text, 'user: "ann"');
      await expect(page).toHaveURL(`d/checkout/r/${invocation}`);
    }

    await spaceTest.step('waits and failures are worked off on a phone', async () => {
      const runs = new RunsDriver(page);
      await api.putFunction('pay', 'export default () => { throw new Error("The bank is down") }');
      await api.putDag('order', {
        nodes: [
          { id: 'approve', wait: { prompt: 'May it continue?' } },
          { id: 'pay', function: 'pay' },
        ],
        edges: [{ from: 'approve', to: 'pay', when: 'result.ok' }],
      });
      for (let order = 0; order < 2; order += 1) await api.startDag('order');
      await expect
        .poll(() => unwrap(listRunGroups(api.client, {})))
        .toMatchObject({ suspended: 2 });
      await page.setViewportSize({ width: 390, height: 844 });
      await page.goto('d/order/runs');
      await runs.settle('May it continue?', 'Yes to 2');
      await expect(page.getByText('Answered Yes')).toHaveCount(2);
      await expect(page.getByRole('heading', { name: '2 runs have failed.' })).toBeVisible();
      await page.reload();
      await runs.settle('The bank is down', 'Dismiss 2');
      await page.getByRole('button', { name: 'Undo 2 dismissals' }).click();
      await api.putFunction('pay', 'export default () => 1');
      await runs.settle('The bank is down', 'Retry 2');
      await expect(page.getByRole('link', { name: 'Retried, and done' })).toHaveCount(2);
      await expectLegible(page, 'runs that are settled');
    });
  },
);
