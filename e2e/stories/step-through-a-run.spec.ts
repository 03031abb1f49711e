/**
 * Step: the state of caches and storage at any moment of a run, and the causal order of two events.
 */
import { callAddress } from '@stormglass/core';
import { expectAccessible } from '../accessibility.ts';
import type { ApiDriver } from '../api-driver.ts';
import { coldTest } from '../cold-fixture.ts';
import { expect, test } from '../studio-fixture.ts';
import { expectAfter, panel, sentence, stepIntoTimeline } from '../step-driver.ts';

/** A run that reads a key, waits for mail, and reads it again. */
async function startWaiting(api: ApiDriver) {
  await api.putFunction('post', 'export default (cloud, price) => cloud.put("price", price)');
  await api.putFunction('wake', 'export default (cloud, to) => cloud.send(to, "go")');
  await api.putFunction(
    'quote',
    'export default async (cloud) => { await cloud.get("price"); await cloud.recv(); return cloud.get("price") }',
    { timeoutMs: 120_000 },
  );
  await api.invokeFunction('post', { price: 1_111 });
  const invocation = await api.startFunction(
    'quote',
    {},
    { consistency: 'repeatable-read', timeoutMs: 120_000 },
  );
  const lastRead = async () =>
    (await api.trace(invocation)).findLast(({ kind }) => kind === 'cache.read');
  const wake = async () => {
    const read = await lastRead();
    const to = callAddress({
      executor: String(read?.executor),
      invocation,
      attempt: Number(read?.attempt),
      node: 'quote',
    });
    await api.invokeFunction('wake', { to });
  };
  return { address: `/f/quote/r/${invocation}?t=live`, lastRead, wake };
}

coldTest('two events: one came before, or neither knows the other', async ({ page, studio }) => {
  await stepIntoTimeline(page, studio);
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
    /Neither knows the other.*each has a write that the other lacks/u,
  );
  await expect(page).toHaveURL(/a=\d+&b=\d+/u);
  await page.reload();
  await expect(sentence(page)).toHaveText(/write: neither knows the other$/u);
  await studio.press('ControlOrMeta+j');
  await expect(page.locator('tr[aria-current]')).toContainText('beside A');
  await expectAfter(page, 'Escape', /^(?:phone|laptop) writes posts:ann$/u);
});

coldTest('where the last writer wins, the lost write is the conflict', async ({ page, studio }) => {
  await stepIntoTimeline(page, studio, 'lww');
  await expectAfter(page, 'c', /^compare reads posts:ann: what (?:phone|laptop) wrote is lost$/u);
  await page.getByRole('button', { name: 'Compare the two writes' }).click();
  await expect(panel(page)).toContainText('Neither knows the other');
});

coldTest('a live run reads a stale value, which leads to its writer', async ({ page, api }) => {
  const { address, wake } = await startWaiting(api);
  await page.goto(address);
  await expect(sentence(page)).toHaveText(/^quote reads price/u);
  await expect(page.getByTestId('step-provenance')).toHaveText('LIVE');
  await expectAfter(page, 'Home', /^The run starts/u);
  await page.getByRole('button', { name: 'Back to live' }).click();
  await api.invokeFunction('post', { price: 2_222 });
  await wake();
  await expect(sentence(page)).toHaveText(/^The client has the answer/u);
  await expect(page.getByTestId('step-provenance')).toHaveText('RECORDED');

  await expectAfter(page, 'c', /^quote reads a stale price/u);
  await page.getByRole('button', { name: 'Compare with the write that it missed' }).click();
  await expect(panel(page)).toContainText(/What quote got.*1111.*2222/u);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('link', { name: 'Who else got this version' })).toHaveAttribute(
    'href',
    /^\/keys\/price\?version=\w+/u,
  );
  await page.getByRole('link', { name: 'The run that wrote it' }).click();
  await expect(sentence(page)).toHaveText('post writes price');
  await expect(panel(page)).toContainText('1111');
  await page.goBack();
  await expect(sentence(page)).toHaveText(/^quote reads a stale price/u);
});

coldTest(
  'a crash and the second attempt, also when the server is gone',
  async ({ page, api, ownServer }) => {
    const { address, lastRead, wake } = await startWaiting(api);
    await page.goto(address);
    await expect(sentence(page)).toHaveText(/^quote reads price/u);
    const read = await lastRead();
    await api.http.send('POST', `/api/v1/cluster/workers/${read?.worker}/kill`);
    await expect
      .poll(async () => (await lastRead())?.attempt)
      .toBeGreaterThan(Number(read?.attempt));
    await wake();
    await expect(sentence(page)).toHaveText(/^The client has the answer/u);
    await expectAfter(page, 'x', `${read?.worker} crashes, with quote on it`);
    await expect(page.getByTestId('step-node-quote')).toContainText('lost in the crash');
    await ownServer.stop();
    await expect(page.getByTestId('step-provenance')).toHaveText('LAST KNOWN STATE');
    await expectAfter(page, 'ArrowRight', `The run restarts: The worker ${read?.worker} was lost.`);
    await expectAccessible(page, 'second attempt');
  },
);

test('a failed run opens where it failed, plays, and can be presented', async ({
  page,
  api,
  studio,
  unique,
}) => {
  const name = unique('reserve');
  await api.putFunction(name, 'export default () => { throw new Error("<b>sold out</b>") }');
  const invocation = await api.startFunction(name);
  await api.awaitInvocation(invocation);
  await page.goto(`/f/${name}/r/${invocation}?t=live`);
  await expect(sentence(page)).toHaveText(`${name} fails: <b>sold out</b>`);
  await expect(panel(page)).toContainText('This run touched no key.');
  await studio.press('Home', '.', '.');
  await expectAfter(page, 'Space', /^The run fails after/u);

  await studio.press('Home', 'Shift+P');
  await expect(page).toHaveURL(/present=1/u);
  await page.reload();
  await expect(sentence(page)).toHaveCSS('font-size', '32px');
  await expect(page.getByRole('banner')).toBeHidden();
  await studio.press('Space');
  await expect(page.getByRole('slider')).toHaveAttribute(
    'aria-valuetext',
    /^step 2 of .* starts on/u,
  );
  await studio.press('Escape');
  await expect(page.getByRole('banner')).toBeVisible();
});

test('where there are no steps it says why', async ({ page, api, unique }) => {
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
    await page.goto(`/f/${path}?t=0`);
    await expect(page.getByRole('main')).toContainText(words);
  }
});

for (const colorScheme of ['light', 'dark'] as const) {
  coldTest(`Step is accessible in the ${colorScheme} theme`, async ({ page, studio }) => {
    coldTest.slow();
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await stepIntoTimeline(page, studio);
    // Reload to clear the Run button's live-region announcement, which stays for some seconds.
    await page.reload();
    await page.getByRole('slider').press('c');
    for (const name of ['Keys', 'Run', 'Why']) {
      await page.getByRole('tab', { name }).click();
      await expectAccessible(page, name);
    }
    await studio.press('y', 'Shift+Enter', 'Shift+W', 'ControlOrMeta+j');
    await expect(panel(page)).toContainText('A came before B');
    await expectAccessible(page, 'two events, with the table');
    await studio.press('Escape', 'ControlOrMeta+j', 'Shift+P', 'k');
    await expectAccessible(page, 'presenting, with the list of keys');
  });
}
