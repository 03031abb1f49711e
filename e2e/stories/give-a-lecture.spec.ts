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
const present = (page: Page, title: string) =>
  page.getByRole('region', { name: title }).getByRole('link', { name: 'Present' }).click();

const [LIVE, ROUND, QUESTION, LAB, END] = [9, 12, 20, 22, 27];
const PRESSES_WITHOUT_CLASS = 57;
/** A student who sees only the projector has to meet these. */
const TERMS = [
  ...'anna scheduler lattice commutative associative idempotent vector session'.split(' '),
  'consistency level',
];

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
    await expect(heading(page)).toHaveText('Stateful serverless');
    const [notes] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
    const outline = notes.getByRole('navigation', { name: 'Outline' });
    await expect(outline).toHaveCSS('font-family', /Inter/u);
    const items = new Set<number>();
    const shown = new Set<string>();
    let words = '';
    const presses = await playLecture(page, async (item, due) => {
      if (!items.has(item) && item < END)
        await expect(outline.getByRole('button').nth(item - 1)).toHaveAttribute('aria-current');
      items.add(item);
      if (item === LIVE) {
        await expect(heading(page)).toHaveText(/\d % of the reads never leave their worker$/u);
        await expect(page.getByTestId('live-node-price')).toContainText('% hits');
      }
      if (item === LAB)
        await expect(page.getByTestId('slide-text')).toContainText(
          `thread, on worker w2, reads questions and gets ${due === 'Continue' ? '["When?"]' : '[]'}`,
        );
      if (item === LIVE || item === LAB) await expect(page.getByRole('button')).toHaveCount(1);
      if (due === 'Reveal') await expect(page.getByRole('main')).not.toContainText('each key once');
      else await expect(page.getByTestId('picture').getByText('?', { exact: true })).toHaveCount(0);
      await expectReadable(page);
      for (const text of await litLine(page).locator('> i').allTextContents())
        shown.add(`${item}: line ${text}`);
      for (const text of await page.getByTestId('step-verdict').locator('b').allTextContents())
        shown.add(`${item}: ${text}`);
      shown.add(`${item}: ${await heading(page).textContent()}`);
      words += (await page.getByRole('main').innerText()).toLowerCase();
    });
    expect(presses).toBe(PRESSES_WITHOUT_CLASS);
    expect([...items]).toEqual(
      Array.from({ length: END }, (_, at) => at + 1).filter((item) => item !== ROUND),
    );
    expect([...shown]).toEqual(
      expect.arrayContaining([
        '11: A has the ferry’s time',
        '13: Lost update',
        '17: Concurrent',
        '18: line 4',
        '19: line 4',
        `${LAB}: The search finds an answer without its question`,
        `${LAB}: At Causal the same order keeps the rule`,
      ]),
    );
    expect(TERMS.filter((term) => !words.includes(term))).toEqual([]);

    await outline.getByRole('button', { name: 'The lost passenger' }).click();
    await expect(heading(page)).toContainText('Two gangways');
    await page.reload();
    await expect(heading(page)).toContainText('Two gangways');
    await page.keyboard.press('u');
    await expect(heading(page)).toHaveText("Anna's actors share nothing");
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
    for (const phone of phones) await expect(heading(phone)).toHaveText('Stateful serverless');
    const headlines: string[] = [];
    await playLecture(eva, async (item, due) => {
      if (item === QUESTION && due === 'Reveal') {
        await phones[0]!.getByRole('radio').nth(1).click();
        await eva.reload();
        await expect(eva.getByRole('main')).toContainText(/1 of 3 (?:answers|have voted)/u);
      }
      if (due === 'Reveal') {
        for (const phone of phones) {
          await phone.setViewportSize({ width: 360, height: 640 });
          await expect(phone.getByRole('radio').first()).toBeInViewport();
          await phone.getByRole('radio').nth(1).click();
        }
        await expect(eva.getByRole('main')).toContainText(/3 of 3 (?:answers|have voted)/u);
        await expectReadable(eva);
      }
      if (item === QUESTION && due === 'Continue')
        await expect(eva.getByLabel('Answers').getByRole('listitem').nth(1)).toHaveText(
          /Repeatable read 3/u,
        );
      if (item === QUESTION && due === 'Continue')
        await expect(phones[0]!.locator('[data-look=right]')).toBeVisible();
      if (item === LAB)
        for (const phone of phones) await expect(heading(phone)).toContainText('The search finds');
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

coldTest('an address sends no traffic, and V shows the whole screen', async ({ page }) => {
  await page.goto(`/learn/stateful-serverless?item=${LIVE}`);
  await expect(dueButton(page)).toHaveText('Send traffic');
  expect((await page.request.get('/api/v1/dags/shop')).status()).toBe(404);
  await page.keyboard.press('ArrowRight');
  await expect(heading(page)).toContainText('of the reads never leave', { timeout: 60_000 });
  await expectAccessible(page, 'Live on a projector');
  await page.keyboard.press('v');
  await expect(page.getByTestId('caches-note')).toContainText('spared a trip to the store');

  await page.goto(`/learn/stateful-serverless?item=${LAB}`);
  await expect(dueButton(page)).toHaveText('Try it at Causal', { timeout: 60_000 });
  await expectAccessible(page, 'the Lab on a projector');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('picture').locator('del')).toHaveText('[]');
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByTestId('cache-w2')).toContainText('stale');
  await page.keyboard.press('v');
  await expect(dueButton(page)).toHaveText('Try to break it');
});

coldTest('a slider takes ↑ and ↓, and leaves → to the lecture', async ({ page }) => {
  await page.goto('/learn/stateful-serverless?item=7&step=5');
  const slider = page.getByRole('slider', { name: 'To the store and back' });
  await slider.press('ArrowUp');
  await expect(page.getByTestId('timing')).toContainText('a trip: 10 ms');
  await slider.press('ArrowRight');
  await expect(heading(page)).toHaveText('Scheduler, workers, caches, store');
});

const OWN = `---
lecture: tuesday
title: Lost updates
---
## Many writers
### The lost passenger (4 min)
[Lesson 4](/learn/the-lost-passenger?step=5,STEP)
> Ask for a guess first.
`;

coldTest('an experiment that is no search keeps the Lab’s whole screen', async ({ page }) => {
  const text = OWN.replace(/\[Lesson 4.*/u, '[Twelve runs](/lab#example=deposit&many=12)');
  await expect(await page.request.post('/api/v1/lectures', { data: { text } })).toBeOK();
  await page.goto('/learn/tuesday');
  await expect(page.getByRole('list', { name: 'Stacks' }).last()).toContainText('#12');
  await page.keyboard.press('ArrowRight');
  await expect(dueButton(page)).toHaveText('The end');
});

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
