/**
 * The pictures of `picture` blocks: in lessons without a task, and on the slides of a teacher's own lecture.
 */
import * as sdk from '@stormglass/client';
import { expectAccessible } from '../drivers/accessibility.ts';
import { expectReadable } from '../drivers/projector.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const fenced = (opening: string, ...lines: string[]) =>
  [`\`\`\`picture ${opening}`, ...lines, '```'].join('\n');

test('a student breaks a law by keyboard, and finishes a lesson that has no task', async ({
  page,
}) => {
  await page.goto('/learn/three-laws?step=2');
  await page.getByRole('button', { name: 'Overwrite' }).press('Enter');
  const overwrite = page.getByRole('region', { name: 'Overwrite' });
  await expect(overwrite.getByRole('img').first()).toHaveAccessibleName(
    'Commutative: 11 and 11, holds',
  );
  const share = page.getByRole('spinbutton', { name: 'Share A of x' });
  await share.press('ArrowUp');
  await expect(overwrite.getByRole('img').first()).toHaveAccessibleName(
    'Commutative: 11 and 12, broken',
  );
  await share.click({ modifiers: ['Shift'] });
  await expect(page.getByText('3 tries, no law broken')).toBeVisible();
  await expectAccessible(page, 'the laws');

  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('img', { name: 'Idempotent: hidden' })).toBeVisible();
  await page.getByRole('radio').last().click();
  await expect(page.getByRole('img', { name: 'Idempotent: 22 and 11, broken' })).toBeVisible();

  await page.goto('/learn/one-call?step=4');
  await expect(page.getByTestId('message')).toHaveCount(8);
  await expectAccessible(page, 'the architecture');
  await page.goto('/learn/one-call?step=6');
  await expect(page.getByRole('region', { name: 'Published' })).toContainText('VLDB 2020');
  await expect(page.getByRole('region', { name: 'Measured' }).getByRole('listitem')).toHaveCount(5);
  await expectAccessible(page, 'the figures');
  await page.getByRole('button', { name: 'To the summary' }).click();
  await expect(page.getByRole('heading', { name: 'Summary' })).toBeVisible();
  await page.goto('/learn/three-laws?step=7');
  await page.getByRole('button', { name: 'All lessons' }).press('Enter');
  await expect(page.getByRole('link', { name: /One call.*Done$/u })).toBeVisible();
});

test("a lecture's own slides show each picture at a projector's size", async ({ page, server }) => {
  const slides = [
    [fenced('composition lambda'), /^Two tiny functions take [\d.]+ ms/u],
    [fenced('composition published'), /^Cloudburst took [\d.]+ ms/u],
    [fenced('laws'), /no law broken/u],
    [fenced('replicas', 'ann@A count k 1', 'replicate k', 'ben@B count k 2'), /from s2/u],
    [fenced('architecture', 'init k=1', 'ann.f@A get k', 'ann.g@B get k'), /Cache of B/u],
  ] as const;
  const head = '---\nlecture: pictures\ntitle: Pictures\n---\n\n## Part\n\n### Item\n\n';
  const text = head + slides.map(([block]) => `A sentence.\n\n${block}`).join('\n\n---\n\n');
  await sdk.unwrap(sdk.putLecture(sdk.createClient({ url: server.url }), 'pictures', text));
  await page.goto('/learn/pictures?item=1');
  for (const [, words] of slides) {
    await expect(page.getByRole('main')).toContainText(words);
    await expectReadable(page);
    await page.keyboard.press('ArrowRight');
  }
});
