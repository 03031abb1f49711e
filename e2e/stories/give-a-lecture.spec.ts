/**
 * A teacher gives the built-in lecture with one key, alone and with phones, and makes another.
 */
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { dueButton, expectReadable, playLecture } from '../drivers/projector.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { joinClass, test as inRoom } from '../fixtures/room-fixture.ts';
import { expect } from '../fixtures/studio-fixture.ts';

const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const sentence = (page: Page) => page.getByTestId('step-sentence');
const litLine = (page: Page) => page.getByTestId('read-rule').locator('[aria-current]');
const isOnSlide = (page: Page): boolean => new URL(page.url()).pathname.startsWith('/learn');
const present = (page: Page, title: string) =>
  page.getByRole('region', { name: title }).getByRole('link', { name: 'Present' }).click();

const [LIVE, ROUND, TWO_LEVELS, QUESTION, LAB] = [3, 5, 10, 11, 12];

coldTest(
  'without a class, one key plays the whole lecture, and every slide can be read',
  async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto('/learn');
    await expect(
      page.getByRole('list', { name: 'Lessons' }).getByRole('link').first(),
    ).toContainText('Why a cache?');
    await expectAccessible(page, 'the list with its lecture');
    await present(page, 'Stateful serverless');
    await expect(heading(page)).toHaveText('Functions as a service');
    const [notes] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
    const outline = notes.getByRole('navigation', { name: 'Outline' });
    const items = new Set<number>();
    const shown = new Set<string>();
    await playLecture(page, async (item, due) => {
      if (!items.has(item) && item <= 13)
        await expect(outline.getByRole('button').nth(item - 1)).toHaveAttribute('aria-current');
      items.add(item);
      if (isOnSlide(page)) {
        await expectReadable(page);
        for (const text of await litLine(page).locator('> i').allTextContents())
          shown.add(`${item}: line ${text}`);
        for (const text of await page.getByTestId('step-verdict').locator('b').allTextContents())
          shown.add(`${item}: ${text}`);
        for (const text of await page.getByTestId('picture').locator('del').allTextContents())
          shown.add(`${item}: was ${text}`);
        shown.add(`${item}: ${await heading(page).textContent()}`);
      } else if (item === LIVE)
        await expect(page.getByTestId('caches-note')).toContainText(
          /hits spared a trip to the store/u,
        );
      else if (item === ROUND)
        await expect(page.getByRole('list', { name: 'Stacks' }).last()).toContainText('#12');
      else if (due === 'Try it at Causal')
        await expect(sentence(page)).toContainText('misses a cause');
      else if (due === 'Continue') await expect(sentence(page)).toContainText('gets ["When?"]');
    });
    expect([...items]).toEqual(Array.from({ length: 14 }, (_, at) => at + 1));
    expect([...shown]).toEqual(
      expect.arrayContaining(['6: Lost update', '8: Concurrent', '9: line 4', '10: line 4']),
    );
    expect([...shown]).toEqual(
      expect.arrayContaining([
        `${TWO_LEVELS}: was nothing`,
        '4: A cache hit',
        '4: Ben leaves early',
      ]),
    );

    await outline.getByRole('button', { name: 'The lost passenger' }).click();
    await expect(heading(page)).toContainText('Two gangways');
    await page.reload();
    await expect(heading(page)).toContainText('Two gangways');
    await page.keyboard.press('u');
    await expect(heading(page)).toHaveText('One key, three places');
    await expectAccessible(page, 'a lesson in a lecture');
  },
);

inRoom(
  'with a class, the invitation comes first, and phones follow, vote and buy',
  async ({ eva, newPhone }) => {
    await present(eva, 'Stateful serverless');
    await expect(eva.getByRole('dialog', { name: 'Invitation' })).toContainText(/[A-Z]{4}-\d{4}/u);
    const phones: Page[] = [];
    for (let count = 0; count < 3; count += 1) phones.push(await joinClass(await newPhone(), eva));
    for (const phone of phones) await expect(heading(phone)).toHaveText('Functions as a service');
    const headlines: string[] = [];
    await playLecture(eva, async (item, due) => {
      if (due === 'Reveal') {
        for (const phone of phones) await phone.getByRole('radio').nth(1).click();
        await expect(eva.getByRole('main')).toContainText(/3 of 3 (?:answers|have voted)/u);
        await expectReadable(eva);
      }
      if (item === QUESTION && due === 'Continue')
        await expect(eva.getByLabel('Answers').getByRole('listitem').nth(1)).toHaveText(
          /Repeatable read 3/u,
        );
      if (item === LAB)
        for (const phone of phones) await expect(heading(phone)).toHaveText('Missing question');
      if (item !== ROUND || due !== 'Continue') return;
      await expect(heading(eva)).toContainText('is open');
      await Promise.all(
        phones.map((phone) => phone.getByRole('button', { name: 'Buy', disabled: false }).click()),
      );
      await expect(heading(eva)).toContainText('3 bought a tea.');
      headlines.push((await heading(eva).textContent())!);
      if (headlines.length > 1) return;
      await expect(dueButton(eva)).toHaveText('Repair it');
      const names = await eva
        .getByRole('list', { name: 'Stacks' })
        .locator('span[title]')
        .allTextContents();
      const [why] = await Promise.all([
        eva.context().waitForEvent('page'),
        eva.keyboard.press('y'),
      ]);
      await expect(sentence(why)).toContainText(new RegExp(`^(${names.join('|')}) puts`, 'u'));
      await why.close();
    });
    expect(headlines).toEqual([
      '3 bought a tea. The stock fell by 1.',
      '3 bought a tea. The stock fell by 3.',
    ]);
    for (const phone of phones) await expect(heading(phone)).toHaveText('That was the lecture');
  },
);

const OWN = `---
lecture: tuesday
title: Lost updates
---
## Many writers
### The lost passenger (4 min)
[Lesson 4](/learn/the-lost-passenger?step=5,STEP)
> Ask for a guess first.
`;

inRoom('a teacher adds a lecture of her own', async ({ eva }) => {
  const add = (text: string) =>
    eva
      .locator('input[type=file]')
      .setInputFiles({ name: 'tuesday.txt', mimeType: 'text/markdown', buffer: Buffer.from(text) });
  await add(OWN.replace('STEP', '9'));
  await expect(eva.getByLabel('Your own lessons')).toContainText(
    'Line 6: The lesson "the-lost-passenger" has no step 9.',
  );
  await add(OWN.replace(',STEP', ''));
  await expect(eva.getByRole('region', { name: 'Lost updates' })).toContainText(
    'A lecture of 4 minutes',
  );
  await eva.goto('/learn/tuesday');
  await expect(eva.getByRole('dialog', { name: 'Invitation' })).toBeVisible();
  await eva.keyboard.press('ArrowRight');
  await expect(heading(eva)).toHaveText('Say what happened, not what came out');
  await eva.keyboard.press('Escape');
  eva.once('dialog', (dialog) => void dialog.accept());
  await eva.getByRole('button', { name: 'Remove Lost updates' }).click();
  await expect(eva.getByRole('region', { name: 'Lost updates' })).toBeHidden();
});
