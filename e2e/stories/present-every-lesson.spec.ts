/**
 * Every slide of every lesson at 1280 × 720: nothing moves or changes colour, and all of it can be read.
 */
import type { Page } from '@playwright/test';
import { lessonTexts, titleOf } from '../drivers/lesson-driver.ts';
import { dueButton, expectReadable } from '../drivers/projector.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

test.use({ viewport: { width: 1280, height: 720 } });

/** The box and the badge's colour of each card, cache and tile. */
const placesOn = (page: Page) =>
  page.locator('[data-testid="picture"] [data-place]').evaluateAll((parts) =>
    parts
      .filter((part) => part.closest('[aria-label="Details"]') === null)
      .map((part) => {
        const { x, y, width, height } = part.getBoundingClientRect();
        const badge = part.querySelector('[data-look]');
        return {
          name: part.getAttribute('data-place')!,
          box: [x, y, width, height].map(Math.round).join(),
          person: badge?.textContent,
          colour: badge && getComputedStyle(badge).backgroundColor,
        };
      }),
  );

/** The parts of the stage that are smaller than their content, even if they let it overflow. */
const overflowing = (page: Page) =>
  page
    .locator('[data-testid="picture"] :is([data-place], [data-status], [data-vector-room])')
    .evaluateAll((parts) =>
      parts
        .filter((part) => part.scrollHeight > part.clientHeight + 2)
        .map((part) => part.textContent),
    );

/** Tells one slide from the next, once it has its story. */
const slideOn = (page: Page) =>
  page.evaluate(() =>
    document.querySelector('[aria-busy="true"]') === null
      ? `${location.search} ${document.querySelector('footer [data-due="true"]')?.textContent}`
      : undefined,
  );

for (const text of lessonTexts)
  test(`"${titleOf(text)}" keeps its stage, and every slide fits`, async ({ page }) => {
    const steps = text.split(/^## /mu).filter((section) => /^\d+\. /u.test(section));
    await page.goto(`/learn/${/^id: (.+)/mu.exec(text)![1]}?step=1&present=1`);
    await expect(dueButton(page)).toBeVisible();
    const known = new Map<string, string | null | undefined>();
    const expectSame = (name: string, value: string | null | undefined, where: string) => {
      if (!known.has(name)) known.set(name, value);
      expect.soft(value, `${name} at ${where}`).toBe(known.get(name));
    };
    const shown = new Set<number>();
    for (let before: string | undefined; !before?.endsWith('Leave');) {
      await expect
        .poll(async () => (await slideOn(page)) ?? before, { intervals: [30] })
        .not.toBe(before);
      const step = Number(new URL(page.url()).searchParams.get('step'));
      shown.add(step);
      await test.step(`step ${step}`, () => expectReadable(page));
      before = (await slideOn(page))!;
      expect.soft(await overflowing(page), before).toEqual([]);
      const story = steps
        .slice(0, step)
        .findLastIndex((section) => section.includes('schedule new'));
      for (const { name, box, person, colour } of await placesOn(page)) {
        expectSame(`the place of ${name} in the story of step ${story + 1}`, box, before);
        if (person) expectSame(`the colour of ${person}`, colour, before);
      }
      // A vote's counts and the reason of a wrong answer need room too.
      if (before.endsWith('Reveal'))
        for (const key of ['h', '1', '2', 'Escape']) await page.keyboard.press(key);
      await page.keyboard.press('ArrowRight');
    }
    expect(shown.size, 'each step, and what to remember').toBe(steps.length + 1);
    expect(known.size, 'the stage was measured').toBeGreaterThan(3);
  });
