/**
 * A teacher presents a lesson: to phones, to hands, and on paper.
 */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { lessonTexts, titleOf } from '../drivers/lesson-driver.ts';
import { expectReadable } from '../drivers/projector.ts';
import { callAs, joinClass, test as inRoom } from '../fixtures/room-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const PROJECTOR = { width: 1280, height: 720 };
const COMMAND = fileURLToPath(
  new URL('../../packages/lessons/src/commands/lesson-main.ts', import.meta.url),
);

async function press(page: Page, keys: string): Promise<void> {
  for (const key of keys.split(' ')) await page.keyboard.press(key);
}

const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const footer = (page: Page) => page.getByRole('contentinfo');
const answers = (page: Page) => page.getByLabel('Answers').getByRole('listitem');
const lastRead = (page: Page) => page.getByRole('row', { name: 'Cleo reads photo' }).last();

inRoom(
  'an hour in small: invite, lead, vote twice, reveal, wall',
  async ({ eva, newPhone }, info) => {
    await eva.setViewportSize(PROJECTOR);
    await eva.goto('/learn/a-causal-cut?step=4');
    await expect(lastRead(eva)).toBeVisible();
    await press(eva, 'Shift+P');
    await expect(footer(eva)).toContainText('Next: Ask first, then show');
    await press(eva, 'i');
    await expect(eva.getByRole('dialog')).toContainText(/[A-Z]{4}-\d{4}/u);
    const tern = await joinClass(await newPhone(), eva);
    const gull = await joinClass(await newPhone(), eva);
    await expect(heading(gull)).toHaveText('Causal closes the door');
    await press(eva, 'i Space');
    await expect(tern.locator('tr[aria-current]')).toContainText('Cleo reads photo');

    await tern.getByRole('radio', { name: 'for family' }).click();
    await eva.reload();
    await expect(footer(eva)).toContainText('1 of 2');
    await press(eva, '6 l w');
    await expect(footer(eva).getByRole('button')).toHaveText(['Close', 'Reveal']);
    await expect(eva.getByRole('row', { name: /Cleo reads photo.*not revealed/u })).toBeVisible();
    await expect(eva.getByTestId('picture')).toContainText(/[A-Z]{4}-\d{4}/u);
    await expect(lastRead(tern)).not.toContainText(/baby|miss/u);
    await expectReadable(eva);
    await gull.getByRole('radio', { name: 'for family' }).click();
    await expect(footer(eva)).toContainText('2 of 2');
    const [notes] = await Promise.all([eva.waitForEvent('popup'), press(eva, 'q w n')]);
    await expect(answers(notes)).toHaveText([
      /^1\..* 0 votes/u,
      /^2\..* 2 votes/u,
      /^3\..* 0 votes/u,
    ]);
    await expect(answers(eva).nth(1)).toHaveText('2 The baby, for family: the door is closed');

    await press(notes, 't');
    await expect(footer(eva)).toContainText('Talk to your neighbour. 0 of 2 voted.');
    await tern.getByRole('radio', { name: 'baby, for everyone' }).click();
    await gull.getByRole('radio', { name: 'for family', checked: false }).click();
    await expect(footer(eva)).toContainText('2 of 2');
    await press(eva, 'h c Escape r');
    await expect(answers(eva)).toContainText(['0 was 0', '1 was 2', '2 was 0']);
    await expect(eva.getByRole('heading', { name: /^Why answer \d is right$/u })).toBeVisible();
    await expect(lastRead(tern)).toContainText('baby');
    await expectAccessible(eva, 'the reveal');
    await press(eva, 'l');
    for (const page of [eva, tern]) {
      await expect(page.getByText('An arrow comes in from the audience family.')).toBeVisible();
    }
    await expectReadable(eva);

    await press(eva, 'PageDown . ArrowRight w');
    await tern.getByRole('button', { name: /^Use the level Causal(?! cut)/u }).click();
    await tern.getByRole('button', { name: 'Hint 1' }).click();
    await expect(eva.getByText('still thinking')).toContainText('hint 1 was opened once');
    const solution = '# It holds, I am sure.\nlevel   causal\n';
    await callAs(gull, 'PUT', '/lessons/a-causal-cut/mine', {
      solution,
      verdict: 'holds',
      ways: 30,
    });
    writeFileSync(info.outputPath('gull.txt'), solution);
    const { stdout } = spawnSync(process.execPath, [
      COMMAND,
      'grade',
      'a-causal-cut',
      info.outputPath('gull.txt'),
    ]);
    expect(JSON.parse(String(stdout))).toMatchObject({ verdict: 'broken' });
    const rows = eva.getByLabel('Solutions').getByRole('button');
    await expect(rows).toHaveText(['2 Use the level Causal fails in some order']);
    await expect(footer(eva)).toContainText('Who can say why 2 of you chose it?');
    await expect(lastRead(eva).getByText('baby')).toBeVisible();
    await expectReadable(eva);
    await expectAccessible(eva, 'the wall');
    const { name } = await callAs<{ name: string }>(tern, 'GET', '/me');
    await tern.getByRole('button', { name: 'Look around by myself' }).click();
    await expect(notes.getByText(`${name} (step 8)`)).toBeVisible();
    await eva.getByRole('button', { name: 'Show names' }).click();
    await expect(rows).toContainText(name);
    await expect(eva.getByText('still thinking')).toBeHidden();
    for (const phone of [tern, eva])
      await callAs(phone, 'PUT', '/lessons/a-causal-cut/mine', {
        solution: 'level causal-cut',
        verdict: 'holds',
        ways: 30,
      });
    await expect(rows.nth(1), 'an overtaken row stays selected').toHaveAttribute(
      'aria-pressed',
      'true',
    );
    await Promise.all([notes.waitForEvent('close'), press(eva, 'Escape Escape')]);
    await expect(eva).not.toHaveURL(/present/u);

    await test.step('the class votes on two vectors, whose order shows only with the answer', async () => {
      await eva.goto('/learn/before-after-or-concurrent?step=7&present=1');
      await expect(footer(eva)).toContainText('the class votes');
      await press(eva, 'q');
      for (const page of [eva, gull]) {
        await expect(page.getByTestId('version-row')).toHaveText([
          /^\s*island.*1 2 0/u,
          /^\s*harbour.*3 1 1/u,
        ]);
        await expect(page.locator('[data-verdict]')).toHaveCount(0);
        await expect(page.getByTestId('pair-order')).toBeHidden();
      }
      await gull.getByRole('radio', { name: 'Before' }).click();
      await expect(footer(eva)).toContainText('1 of 2');
      await expectReadable(eva);
      await press(eva, 'r');
      for (const page of [eva, gull])
        await expect(page.getByTestId('pair-order')).toHaveText(
          'island and harbour are concurrent.',
        );
      await expectReadable(eva);
      await press(eva, 'ArrowRight ArrowRight w');
      await gull.getByRole('button', { name: 'Write it three times' }).click();
      await expect(rows).toHaveText(['1 Write it three times fails in some order']);
      await expectReadable(eva);
    });
  },
);

async function countHands(page: Page): Promise<void> {
  await page.goto('/learn/the-lost-passenger?step=3&present=1');
  await expect(page.getByRole('row', { name: /Cleo reads aboard.*not revealed/u })).toBeVisible();
  await page.context().setOffline(true);
  await press(page, 'ArrowRight h a a b c Backspace d Escape t h b b a r');
  await expect(answers(page)).toContainText(['1 was 2', '2 was 1', '0 was 0']);
  await press(page, 'b');
  await expect(heading(page)).toBeHidden();
  await press(page, 'b 6');
  await expect(page.getByRole('row', { name: 'Cleo reads' })).toContainText('11 | 11');
  await expectReadable(page);
  await press(page, '6 Shift+ArrowLeft Shift+ArrowLeft');
  await expect(footer(page)).toContainText('Next: Ben writes aboard');
  await press(page, 'w ArrowDown ArrowDown ArrowRight');
  await expect(page.getByLabel('Solutions').getByRole('button').nth(3)).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await page.getByRole('button', { name: 'A counter for both' }).click();
  await expect(page.getByLabel('The selected solution')).toContainText(/^Holds in/u);
}

async function useClicker(page: Page): Promise<void> {
  const due = footer(page).getByRole('button').last();
  for (const next of [() => press(page, 'PageDown'), () => due.click()]) {
    await page.goto('/learn/a-cache-hit?step=5&present=1');
    await expect(answers(page).first()).toBeVisible();
    for (const label of ['Open the vote', 'Reveal', 'Continue']) {
      await expect(due).toHaveText(label);
      await expect(page.getByRole('img', { name: /, right$/u })).toHaveCount(
        label === 'Continue' ? 1 : 0,
      );
      await expectReadable(page);
      await next();
    }
    await expect(page).toHaveURL(/step=6/u);
  }

  await page.goto('/learn/a-cache-hit?step=4&present=1');
  await expect(due).toHaveText('Continue');
  for (let repeats = 0; repeats < 3; repeats += 1) await page.keyboard.down('PageDown');
  await press(page, 'b b');
  await expect(due, 'a held key reveals nothing').toHaveText('Reveal');
  await page.keyboard.up('PageDown');
}

test('a lesson is presented without phones', async ({ page }) => {
  await page.setViewportSize(PROJECTOR);
  await test.step('a clicker or a finger opens the vote, reveals and continues', () =>
    useClicker(page));
  await test.step('hands are counted, also without the network', () => countHands(page));
});

test('a press shows the situation and plays its step, and a copy changes when its message arrives', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.setViewportSize(PROJECTOR);
  await page.clock.install();
  await page.goto('/learn/the-lost-passenger?step=1&present=1');
  const [a, b] = [page.getByTestId('cache-A'), page.getByTestId('cache-B')];
  await expect(a).toContainText('empty');
  await page.clock.pauseAt(Date.now() + 60_000);
  const advanceTo = (isReached: () => Promise<boolean>) =>
    expect.poll(() => page.clock.runFor(100).then(isReached), { intervals: [20] }).toBe(true);
  await press(page, 'ArrowRight');
  await advanceTo(() => page.getByText('each look at the number').isVisible());
  await expect(a).toContainText('empty');
  await advanceTo(() => page.locator('[data-to="cache"]').isVisible());
  await expect(a).toContainText('empty');
  await advanceTo(async () => (await a.textContent())!.includes('aboard 10'));
  await expect(b).toContainText('empty');
  await page.keyboard.press('ArrowRight');
  await page.clock.resume();
  await expect(b).toContainText('aboard 10');
  await expect(page.getByTestId('message')).toHaveText(['10', '10']);
  await expect(page).toHaveURL(/step=2&present/u);
});

test('every hand-out is one A4 page', async ({ page }) => {
  await page.goto('/learn/a-cache-hit/paper');
  for (const text of lessonTexts) {
    // Moving within the page saves loading the simulator for each lesson.
    const path = `/learn/${/^id: (.+)/mu.exec(text)![1]}/paper`;
    await page.evaluate(
      `history.pushState(null, '', '${path}'); dispatchEvent(new Event('popstate'))`,
    );
    await expect(heading(page)).toHaveText(titleOf(text));
    await expect(page.getByRole('img', { name: 'to fill in' }).first()).toBeVisible();
    expect(await countPages(page), titleOf(text)).toBe(1);
  }
  await expectAccessible(page, 'the hand-out');
  await page.addStyleTag({ content: 'main li { height: 30mm }' });
  expect(await countPages(page), 'a longer one is not cut off').toBeGreaterThan(1);
});

async function countPages(page: Page): Promise<number | undefined> {
  const pdf = await page.pdf({ preferCSSPageSize: true });
  return pdf.toString('latin1').match(/\/MediaBox \[0 0 59[45]\S* 84[12]/gu)?.length;
}
