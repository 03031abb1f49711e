/**
 * Step: the state of caches and storage at any moment of a run, and the causal order of two events.
 */
import { expectAccessibleInBothThemes } from '../drivers/accessibility.ts';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import {
  arrowLine,
  expectAfter,
  openLanes,
  openReason,
  panel,
  sentence,
  openStep,
  runTimeline,
} from '../drivers/step-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';
import { lastRead, PATIENT, wake } from '../drivers/wake-call.ts';

async function openShop(api: ApiDriver) {
  await api.putFunction('post', 'export default (cloud, price) => cloud.put("price", price)');
  await api.putFunction(
    'quote',
    'export default async (cloud) => {\nawait cloud.get("price");\nawait cloud.recv();\nreturn cloud.get("price") }',
    PATIENT,
  );
  await api.invokeFunction('post', { price: 1_111 });
}

/** A run that reads the shop's price, waits for mail, and reads it again. */
async function startWaiting(api: ApiDriver) {
  const invocation = await api.startFunction('quote', {}, { consistency: 'repeatable-read' });
  return { address: `/f/quote/r/${invocation}?t=live`, invocation };
}

coldTest('two concurrent writes are seen in Edit and in Step', async ({ page, studio }) => {
  coldTest.slow();
  await runTimeline(studio, 'causal');

  await coldTest.step('timeline: two workers, two versions of one key', async () => {
    await studio.expectSucceeded('phone', 'laptop', 'reply', 'cleo', 'dan', 'compare');
    const workerOf = async (node: string) => (await studio.executorOf(node)).split('/')[0];
    expect(await workerOf('phone')).not.toBe(await workerOf('laptop'));
    const versionAt = async (node: string) =>
      (await studio.writes(node)).find(({ key }) => key === 'posts:ann')?.version;
    const [phone, laptop] = [await versionAt('phone'), await versionAt('laptop')];
    expect(phone).toBeDefined();
    expect(laptop).toBeDefined();
    expect(phone).not.toEqual(laptop);
  });

  await coldTest.step('concurrent values are all shown, with writer and time', async () => {
    await studio.selectNode('compare');
    const read = page.getByTestId('access').filter({ hasText: '2 values' }).first();
    await read.getByRole('button', { name: 'Why?' }).click();
    await read.getByRole('button', { name: 'The whole value' }).click();
    const sibling = /^written by w\S+ at .*\d\d:\d\d:\d\d\.\d{3}\[/u;
    await expect(read.getByTestId('sibling')).toHaveText([sibling, sibling]);
  });

  await openStep(page);
  const lastStep = page.url();

  await coldTest.step('two events: one came before, or neither knows the other', async () => {
    await studio.press('Home', 'c', 'Shift+Enter');
    await expectAfter(
      page,
      'Shift+ArrowLeft',
      /^(?:cleo|dan)’s posts:ann came before compare’s read$/u,
    );
    await expect(panel(page).getByRole('listitem')).toHaveText([
      /reads posts:ann/u,
      /hands its result to compare/u,
      /compare reads/u,
    ]);

    await page.getByTestId('step-node-phone').click();
    await expect(page).not.toHaveURL(/a=/u);
    await page.getByTestId('step-node-laptop').click({ modifiers: ['Shift'] });
    await expect(panel(page)).toContainText(
      /Neither knows the other.*Concurrent A is ahead in w\d, and B in w\d/u,
    );
    await expect(page).toHaveURL(/a=\d+&b=\d+/u);
    await page.reload();
    await expect(sentence(page)).toHaveText(/write: neither knows the other$/u);
    await studio.press('ControlOrMeta+j');
    await expect(page.locator('tr[aria-current]')).toContainText('beside A');
    await expectAfter(page, 'Escape', /^(?:phone|laptop) writes posts:ann$/u);
    await studio.press('ControlOrMeta+j');
  });

  await coldTest.step('Step is accessible in both themes', async () => {
    // A new page has no live-region announcement, which would stay for some seconds.
    await page.goto(lastStep);
    await expect(sentence(page)).toBeVisible();
    await studio.press('c');
    await openReason(page);
    for (const name of ['Keys', 'Run', 'Why']) {
      await page.getByRole('tab', { name }).click();
      await expectAccessibleInBothThemes(page, name);
    }
    await studio.press('y', 'Shift+Enter', 'Shift+W', 'ControlOrMeta+j');
    await expect(panel(page)).toContainText('A came before B');
    await expectAccessibleInBothThemes(page, 'two events, with the table');
    await studio.press('Escape', 'ControlOrMeta+j', 'Shift+P', 'k');
    await expectAccessibleInBothThemes(page, 'presenting, with the list of keys');
  });
});

coldTest('a lost write is explained, also in a small window', async ({ page, studio }) => {
  await coldTest.step('in a small window no sentence of the Why panel is cut off', async () => {
    await page.setViewportSize({ width: 1_024, height: 700 });
    await runTimeline(studio, 'lww');
    await studio.explain('compare', 'posts:ann');
    const why = page.getByTestId('why');
    // The pixels that the boxes around the reason hide of their content.
    const cutOff = () =>
      page
        .locator('[data-testid="panel"], [data-testid="panel"] *')
        .filter({ has: why })
        .evaluateAll((boxes) =>
          Math.max(
            ...boxes
              .filter((box) => getComputedStyle(box).overflowX !== 'visible')
              .map((box) => box.scrollWidth - box.clientWidth),
          ),
        );
    expect(await cutOff()).toBe(0);
    await why.getByText('Details').click();
    await expect(why.getByRole('group', { name: 'Writer by writer' })).toContainText(
      'logical time',
    );
    expect(await cutOff()).toBe(0);
  });

  await coldTest.step('where the last writer wins, the lost write is the conflict', async () => {
    await page.setViewportSize({ width: 1_440, height: 900 });
    await openStep(page);
    await expectAfter(page, 'c', /^compare reads posts:ann: what (?:phone|laptop) wrote is lost$/u);
    await expect(page.getByTestId('step-verdict')).toContainText('Last writer wins');
    await openReason(page);
    await page.getByRole('button', { name: 'Compare the two writes' }).click();
    await expect(panel(page)).toContainText('Neither knows the other');
    await openLanes(page);
    await expect(page.getByRole('slider')).toHaveAttribute('aria-valuetext', /^step \d+ of /u);
  });
});

coldTest(
  'Step follows a live run through a stale read and a crash',
  async ({ api, ownServer, page }) => {
    await openShop(api);

    await coldTest.step('a live run reads a stale value, which leads to its writer', async () => {
      const { address, invocation } = await startWaiting(api);
      await page.goto(address);
      await expect(sentence(page)).toHaveText(/^quote reads price/u);
      await expect(page.getByTestId('step-provenance')).toHaveText('live');
      await expectAfter(page, 'Home', /^The run starts/u);
      await page.getByRole('button', { name: 'Back to live' }).click();
      await api.invokeFunction('post', { price: 2_222 });
      await wake(api, invocation);
      await expect(sentence(page)).toHaveText(/^The client has the answer/u);
      await expect(page.getByTestId('step-provenance')).toHaveText('recorded');

      await expectAfter(page, 'c', /^quote reads a stale price/u);
      await expect(arrowLine(page)).toContainText(/return cloud\.get.*gets 1111/u);
      await page.getByRole('button', { name: 'Show its writer beside it' }).click();
      await expect(page.getByTestId('step-code').getByRole('heading')).toHaveText([
        'post',
        'quote',
      ]);
      await page.getByRole('button', { name: 'Close this run' }).click();
      await openReason(page);
      await page.getByRole('button', { name: 'Compare with the write that it missed' }).click();
      await expect(panel(page)).toContainText(/What quote got.*1111.*2222/u);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('link', { name: 'Who else got this version' })).toHaveAttribute(
        'href',
        /^\/keys\/price\?version=\w+/u,
      );
      await page.getByRole('link', { name: 'The run that wrote it' }).click();
      await expect(sentence(page)).toHaveText('post writes price');
      await expect(arrowLine(page)).toContainText('puts 1111');
      await page.goBack();
      await expect(sentence(page)).toHaveText(/^quote reads a stale price/u);
    });

    await coldTest.step(
      'a crash and the second attempt, even when the server is gone',
      async () => {
        const { address, invocation } = await startWaiting(api);
        await switchTo(page, address);
        await expect(sentence(page)).toHaveText(/^quote reads price/u);
        const read = await lastRead(api, invocation);
        await api.http.send('POST', `/api/v1/cluster/workers/${read?.worker}/kill`);
        await expect
          .poll(async () => (await lastRead(api, invocation))?.attempt)
          .toBeGreaterThan(Number(read?.attempt));
        await wake(api, invocation);
        await expect(sentence(page)).toHaveText(/^The client has the answer/u);
        await expectAfter(page, 'x', `${read?.worker} crashes, with quote on it`);
        await page.keyboard.press('s');
        await expect(page.getByTestId('step-node-quote')).toContainText('lost in the crash');
        await ownServer.stop();
        await expect(page.getByTestId('step-provenance')).toHaveText('last known state');
        await expectAfter(
          page,
          'ArrowRight',
          `The run restarts: The worker ${read?.worker} was lost.`,
        );
      },
    );
  },
);

test('Step shows a failed run, and says why others have no steps', async ({
  api,
  page,
  studio,
  unique,
}) => {
  await test.step('a failed run opens where it failed, plays, and can be presented', async () => {
    const name = unique('reserve');
    await api.putFunction(name, 'export default () => { throw new Error("<b>sold out</b>") }');
    const invocation = await api.startFunction(name);
    await api.awaitInvocation(invocation);
    await page.goto(`/f/${name}/r/${invocation}?t=live`);
    await expect(sentence(page)).toHaveText(`${name} fails: <b>sold out</b>`);
    await expect(arrowLine(page)).toContainText(/throw new Error.*fails$/u);
    await expect(page.getByTestId('picture')).toContainText('This run touched no key.');
    await studio.press('Home', '.', '.');
    await expectAfter(page, 'Space', /^The run fails after/u);

    await studio.press('Home', 'Shift+P');
    await expect(page).toHaveURL(/present=1/u);
    await page.reload();
    await expect(sentence(page)).toHaveCSS('font-size', '32px');
    await expect(page.getByRole('banner')).toBeHidden();
    await expectAfter(page, 'Space', /starts on/u);
    await studio.press('Escape');
    await expect(page.getByRole('banner')).toBeVisible();
  });

  await test.step('where there are no steps it says why', async () => {
    const name = unique('quiet');
    await api.putFunction(name, 'export default () => 1');
    const { body } = await api.http.invokeFunction(name, {}, { trace: 'off' });
    const neverRun = unique('new');
    await api.putFunction(neverRun, 'export default () => 1');
    for (const [path, words] of [
      [`${name}/r/${body.invocation}`, 'no events of this run'],
      [`${name}/r/unknown`, 'does not have this run'],
      [neverRun, 'Nothing to step through yet'],
    ] as const) {
      await switchTo(page, `/f/${path}?t=0`);
      await expect(page.getByRole('main')).toContainText(words);
    }
  });
});
