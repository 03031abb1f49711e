/**
 * Lessons for somebody who is alone: on a phone, on a laptop, and from a file.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { lessonText, pressByKeyboard, takeLesson, titleOf } from '../drivers/lesson-driver.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const COMMAND = fileURLToPath(
  new URL('../../packages/lessons/src/commands/lesson-main.ts', import.meta.url),
);
const OWN_TITLE = 'Fähre </script><b>100%';
const ownLesson = lessonText(4)
  .replace(/^id: .+/mu, 'id: own')
  .replace(/^title: .+/mu, `title: ${OWN_TITLE}`);

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** The texts that stick out of the window, or out of a box that cuts them off. */
const cutOffTexts = (page: Page) =>
  page.locator('#root').evaluate((root) =>
    [...root.querySelectorAll('*')]
      .filter(
        (node) => !node.closest('svg, thead, select, .visually-hidden') && node.clientWidth > 1,
      )
      .filter(
        (node) =>
          node.getBoundingClientRect().right > root.clientWidth + 1 ||
          (node.scrollWidth > node.clientWidth + 1 &&
            getComputedStyle(node).overflowX !== 'visible'),
      )
      .map((node) => node.textContent.slice(0, 40))
      .slice(-3),
  );

test('lessons work on a phone, by keyboard and with the network off', async ({ page, context }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const engine = page.waitForEvent('requestfinished', (request) =>
    request.url().includes('engine'),
  );
  await page.goto('/learn');
  await page.getByRole('button', { name: 'Invite' }).waitFor();
  await engine;
  await context.setOffline(true);
  // The stories below take lessons 4 and 12, and `shipped-stories.test.ts` has the tables of all.
  await pressByKeyboard(page.getByRole('link', { name: titleOf(lessonText(6)) }));
  await takeLesson(page, lessonText(6));
  await page.goBack();
  await pressByKeyboard(page.getByRole('link', { name: titleOf(lessonText(13)) }));
  await takeLesson(page, lessonText(13));
  await pressByKeyboard(page.getByRole('button', { name: 'Next lesson' }));
  await takeLesson(page, lessonText(14));
  await context.setOffline(false);
  await page.goto('/learn');
  await expect(page.getByRole('link', { name: /Done$/u })).toHaveCount(3);
  await expectAccessible(page, 'list');
});

test('320 px with text at 200 % loses nothing', async ({ page, context }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  const devTools = await context.newCDPSession(page);
  await devTools.send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  await page.goto('/learn/a-causal-cut');
  await expect(page.getByText("Ann's page shows a photo.")).toHaveCSS('font-size', '32px');
  await takeLesson(page, lessonText(12), async (screen) => {
    expect.soft(await cutOffTexts(page), screen).toEqual([]);
    if (screen !== 'story') await expectAccessible(page, screen);
  });
  await test.step("nor do a key's versions, or the other pictures", async () => {
    for (const place of [
      'before-after-or-concurrent?step=8',
      'likes-in-any-order?step=5',
      'one-call?step=4',
      'one-call?step=6',
      'three-laws?step=2',
    ]) {
      await page.goto(`/learn/${place}`);
      await page
        .getByRole('group', { name: /^(?:The (?:writes|replicas) of|One call|The three laws)/u })
        .or(page.getByTestId('composition'))
        .waitFor();
      expect.soft(await cutOffTexts(page), place).toEqual([]);
      await expectAccessible(page, place);
    }
  });
});

test('kept siblings get no tick, unlike a level that repairs the story, which opens in the Lab', async ({
  page,
}) => {
  await page.goto('/learn/the-lost-passenger?step=3');
  await page.getByRole('radio').first().click();
  await expect(page.getByRole('radio', { name: '2 11 right' })).toBeVisible();
  await press(page, 'Next');
  const causal = page.getByRole('group', { name: 'At Causal', exact: true });
  await expect(causal).toContainText('Cleo has read aboard: 11 | 11');
  await expect(causal).not.toContainText('Goes well');
  await page.goto('/learn/a-causal-cut?step=7');
  await expect(page.getByRole('group', { name: 'At Causal cut' })).toContainText('Goes well');
  await expect(page.getByRole('group', { name: 'Levels' }).getByRole('button')).toContainText([
    ...Array.from({ length: 5 }, () => 'happens'),
    'starts again',
    'starts again',
  ]);
  await expectAccessible(page, 'two levels with the cut');

  await page.goto('/learn/the-lost-passenger?step=2');
  await press(page, 'Open in the Lab');
  await press(page, 'Read the code');
  const code = page.getByRole('dialog');
  await expect(code).toContainText("cloud.get('aboard')");
  await page.keyboard.press('Escape');
  await press(page, 'Start');
  await expect(page.getByText('The rule is broken after step 8.')).toBeVisible();
  await page.getByRole('link', { name: 'Back to the lesson' }).click();
  await expect(page).toHaveURL(/\/learn\/the-lost-passenger\?step=2/u);
});

test('a search is limited in interleavings, not in time, and can continue', async ({ page }) => {
  await page.clock.install();
  // Each search waits for `release`, which can lower its limit.
  await page.addInitScript(`
    const post = Worker.prototype.postMessage;
    window.searches = 0;
    Worker.prototype.postMessage = function (request) {
      if (request.type !== 'grade') return post.call(this, request);
      window.searches += 1;
      window.release = (limit) => post.call(this, { ...request, ...limit });
    };`);
  await page.goto('/learn/the-lost-passenger?step=6');
  await press(page, 'A counter for both');
  await expect.poll(() => page.evaluate('searches')).toBe(1);
  await page.clock.fastForward(300_000);
  await page.evaluate('release()');
  await expect(page.getByRole('button', { name: 'tried, holds' })).toBeVisible();
  await press(page, 'Write it yourself');
  await press(page, 'Search all orders');
  await expect.poll(() => page.evaluate('searches')).toBe(2);
  await page.evaluate('release({ interleavingsMax: 2 })');
  await expect(page.getByRole('main')).toContainText(/The first 2 of \d+ orders break no rule/u);
  await press(page, 'Continue');
  await expect.poll(() => page.evaluate('searches')).toBe(3);
  await page.evaluate('release()');
  await expect(page.getByRole('button', { name: 'tried, fails in some order' })).toBeVisible();
});

test('a teacher adds a lesson, and it is saved as a file without the network', async ({
  page,
  context,
}, info) => {
  await page.goto('/');
  await page.getByRole('link', { name: 'Lessons' }).click();
  const add = (text: string) =>
    page
      .locator('[type=file]')
      .setInputFiles({ name: 'own.txt', mimeType: 'text/markdown', buffer: Buffer.from(text) });
  await add(ownLesson.replace('aboard → 10', 'aboard → 7'));
  await expect(page.getByRole('main')).toContainText(/own.txt was not added.\s*Line \d+/u, {
    timeout: 30_000,
  });
  await add(ownLesson);
  await page.getByRole('link', { name: OWN_TITLE }).click();
  await page.reload();
  await page.getByRole('table').waitFor();

  await context.setOffline(true);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    press(page, 'Save as a file'),
  ]);
  await download.saveAs(info.outputPath('own.html'));
  await context.setOffline(false);
  await page.getByRole('button', { name: 'Stormglass menu' }).click();
  await page.getByRole('link', { name: 'Lessons' }).click();
  page.once('dialog', (dialog) => void dialog.accept());
  await press(page, `Remove ${OWN_TITLE}`);
  await expect(page.getByRole('link', { name: OWN_TITLE })).toBeHidden();
  await page.goto('/learn/own');
  await expect(page.getByRole('main')).toContainText('There is no lesson "own"');

  await context.setOffline(true);
  await page.goto(pathToFileURL(info.outputPath('own.html')).href);
  await takeLesson(page, ownLesson);
});

test('a packed lesson plays from a disk, with its hand-out', async ({ page, context }, info) => {
  writeFileSync(info.outputPath('own.txt'), ownLesson);
  const args = [COMMAND, 'pack', info.outputPath('own.txt'), '--out', info.outputDir];
  const path = execFileSync(process.execPath, args, { encoding: 'utf8' }).trim();
  await context.setOffline(true);
  await page.goto(pathToFileURL(path).href);
  await expect(page).toHaveTitle(`${OWN_TITLE} · Stormglass`);
  await takeLesson(page, ownLesson);
  await page.getByRole('link', { name: 'Hand-out' }).click();
  await expect(page.getByRole('button', { name: 'Print' })).toBeVisible();
});
