/**
 * Takes a lesson by keyboard alone, and compares what a screen reader gets with the lesson's file.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { EXPECT_MS } from './patient-expect.ts';

const FOLDER = new URL('../../lessons/', import.meta.url);
const TABS_MAX = 60;

const files = readdirSync(FOLDER);

export const lessonText = (number: number): string =>
  readFileSync(
    new URL(
      files.find((name) => Number.parseInt(name, 10) === number)!,
      FOLDER,
    ),
    'utf8',
  );

/** In the order of the course. */
export const lessonTexts = files
  .filter((name) => name.endsWith('.md'))
  .map((_, number) => lessonText(number));

const plain = (markdown: string): string => markdown.replaceAll(/[*`]/gu, '');
const first = (pattern: RegExp, text: string): string => plain(pattern.exec(text)![1]!);

export const titleOf = (text: string): string => first(/^title: (.+)/mu, text);

export async function pressByKeyboard(target: Locator): Promise<void> {
  const { keyboard } = target.page();
  const element = await target.elementHandle();
  for (let tabs = 0; tabs < TABS_MAX; tabs += 1) {
    const key = await element.evaluate((node) => {
      const focused = node.ownerDocument.activeElement!;
      if (node === focused) return 'Enter';
      return focused.compareDocumentPosition(node) & node.DOCUMENT_POSITION_FOLLOWING
        ? 'Tab'
        : 'Shift+Tab';
    });
    await keyboard.press(key);
    if (key === 'Enter') return;
  }
  throw new Error('Tab does not reach the control.');
}

/** Every read for which the step states a value is a row with its key and that value. */
async function expectStory(page: Page, step: string): Promise<void> {
  const times = /^```timing\n([^`]*)/mu.exec(step)?.[1];
  if (times !== undefined) {
    const totals = Array.from(times.matchAll(/→ (.+)/gu), ([, total]) => total!);
    return expect(page.getByTestId('timing').locator('strong')).toHaveText(totals);
  }
  // The table has two levels, so it shows only the first `again`.
  const shown = step.split('```again').slice(0, 2).join('');
  const reads = [...shown.matchAll(/ (?:get|all) (\S+) +→ ([^|\s]+)/gu)];
  await expect(async () => {
    const tree = await page.getByRole('table', { name: 'Events' }).ariaSnapshot();
    for (const [, key, value] of reads)
      expect(tree).toMatch(new RegExp(`row ".*reads .*${key} .*${value}`, 'u'));
  }).toPass({ intervals: [20], timeout: EXPECT_MS });
}

/** Starts at step 1 and ends at the reveal. `inspect` is called on each screen with the name of its kind. */
export async function takeLesson(
  page: Page,
  text: string,
  inspect?: (screen: string) => Promise<void>,
): Promise<void> {
  const heading = page.getByRole('heading', { level: 1 });
  for (const step of text.split(/^## /mu).filter((section) => /^\d+\. /u.test(section))) {
    await expect(heading).toHaveText(first(/^\d+\. (.+)/u, step));
    if (step.includes('- [x]')) {
      await page.keyboard.press('ArrowRight');
      await expect(page.getByRole('main')).toContainText('The next step waits for your answer.');
      await inspect?.('question');
      await pressByKeyboard(page.getByRole('radio').first());
      await expect(page.getByRole('radio', { name: / right$/u })).toContainText(
        first(/^- \[x\] (.+)/mu, step),
      );
    }
    if (step.includes('```program')) {
      const tryOf = (pattern: RegExp) =>
        page.getByRole('button', { name: first(pattern, text), exact: true });
      await pressByKeyboard(tryOf(/^```wrong (.+)/mu));
      await expect(
        page.getByRole('button', { name: /tried, fails in some order$/u }),
      ).toBeVisible();
      await expectStory(page, '');
      await inspect?.('task');
      await pressByKeyboard(tryOf(/^```right (.+)/mu));
      await expect(page.getByRole('button', { name: 'tried, holds in' })).toBeVisible();
    } else {
      await expectStory(page, step);
      await inspect?.(step.includes('- [x]') ? 'answer' : 'story');
    }
    await page.keyboard.press('ArrowRight');
  }
  await expect(page.getByRole('main')).toContainText(first(/^## Remember\s+- (.+)/mu, text));
  await inspect?.('reveal');
}
