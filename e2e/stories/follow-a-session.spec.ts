/**
 * The session and the read rule explain a read in the same way in a lesson, in the Lab and in a real run.
 */
import type { Page } from '@playwright/test';
import { drainWorker, unwrap } from '@stormglass/client';
import { expectAccessible } from '../drivers/accessibility.ts';
import { panel, sentence } from '../drivers/step-driver.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const rule = (page: Page) => page.getByTestId('read-rule');
const litLine = (page: Page) => rule(page).locator('[data-rule-line][aria-current]');
const binding = (page: Page) => page.getByTestId('session').locator('[data-binds]');

test('a lesson opens the rule at the read that needs it, and each level has its own', async ({
  page,
}) => {
  await page.goto('/learn/an-answer-without-a-question?step=6');
  await expect(litLine(page)).toContainText('else if a cache upstream does');
  await expect(binding(page)).toContainText(/Dependencies\s+question/u);
  await expectAccessible(page, 'the read rule in a lesson');
  await page.goto('/learn/an-answer-without-a-question?step=6&against=repeatable-read');
  await expect(rule(page)).toContainText('need = readSet[key]');
  await expect(litLine(page)).toHaveAttribute('data-rule-line', '3');
  await page.getByRole('button', { name: 'Close the read rule' }).click();
  await expect(rule(page)).toBeHidden();
});

test('in the Lab, the rule explains the first difference of two levels', async ({ page }) => {
  await page.goto('/lab#example=missing-question-at-two-levels');
  await expect(sentence(page)).toContainText('First difference');
  await page.keyboard.press('y');
  await expect(litLine(page)).toHaveAttribute('data-rule-line', '4');
  await expect(binding(page)).toContainText(/Dependencies\s+questions/u);
  await expectAccessible(page, 'the read rule in the Lab');
});

coldTest(
  'in a real run, a refused read is a step, and the next attempt has a need',
  async ({ api, page }) => {
    await api.putFunction(
      'look',
      `export default async (cloud) => {
  const audience = await cloud.get('audience');
  while ((await cloud.list('shared')).length === 0) await new Promise((go) => setTimeout(go, 50));
  return [audience, await cloud.get('photo')];
}`,
    );
    await api.putFunction(
      'share',
      `export default async (cloud) => {
  await cloud.put('audience', 'family');
  await cloud.put('photo', 'baby');
}`,
    );
    for (const name of ['look', 'share'])
      await api.putDag(name, {
        nodes: [{ id: name, function: name }],
        edges: [],
        consistency: 'causal-cut',
      });
    const run = await api.startDag('look');
    const { worker } = await api.event(run, { kind: 'cache.read', key: 'audience' });
    // After a commit on its own worker, the run would read the older versions from its snapshot.
    await unwrap(drainWorker(api.client, worker));
    const shared = await api.invokeDag('share');
    expect(await api.event(shared.invocation, { kind: 'cache.write' })).not.toMatchObject({
      worker,
    });
    // A list may show a part of a commit in progress, so the run waits for a key that follows the commit.
    await api.putKey('shared', true);
    await api.settled(run);
    const ended = await (await page.request.get(`/api/v1/invocations/${run}`)).json();
    expect(ended.result).toEqual(['family', 'baby']);

    const path = `/api/v1/invocations/${run}/trace`;
    const { events } = await (await page.request.get(path)).json();
    const refusals = events.filter(({ kind }: { kind: string }) => kind === 'cache.refused');
    expect(refusals).toMatchObject([{ key: 'photo', rule: 'causal-cut/too-new', line: 4 }]);

    await page.goto(`/d/look/r/${run}?t=${refusals[0].seq}&key=photo&why=1`);
    await expect(litLine(page)).toContainText('else start the run again');
    await expect(page.getByTestId('session')).toContainText(/Read set\s+audience/u);
    await expectAccessible(page, 'a refused read');
    await page.keyboard.press('j');
    await expect(page.getByTestId('need-jumps')).toContainText('with a need');
    await expect(litLine(page)).not.toContainText('start the run again');
    await page.getByTestId('step-more').click();
    await expect(panel(page)).toBeVisible();
  },
);
