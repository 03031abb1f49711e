/** The actions and assertions that the stories about Step share. */
import { expect, type Page } from '@playwright/test';
import type { ConsistencyLevel } from '@stormglass/core';
import type { StudioDriver } from './studio-driver.ts';

export const sentence = (page: Page) => page.getByTestId('step-sentence');
export const panel = (page: Page) => page.getByTestId('step-panel');

export async function openReason(page: Page): Promise<void> {
  await page.getByTestId('step-why').click();
  // At a read the link opens the read rule, and the panel is behind More.
  await expect(panel(page).or(page.getByTestId('read-rule')).first()).toBeVisible();
  if (await panel(page).isHidden()) await page.getByTestId('step-more').click();
  await expect(panel(page)).toBeVisible();
}

export const openLanes = (page: Page) =>
  page.getByRole('button', { name: 'Lanes', exact: true }).click();

/** The line of a function's source on which the arrow stands. */
export const arrowLine = (page: Page) => page.getByTestId('step-code').locator('[aria-current]');

export async function expectAfter(page: Page, key: string, text: string | RegExp): Promise<void> {
  await page.keyboard.press(key);
  await expect(sentence(page)).toHaveText(text);
}

export async function runTimeline(studio: StudioDriver, level: ConsistencyLevel): Promise<void> {
  await studio.open();
  await studio.openExample('timeline');
  await studio.chooseLevel(level);
  await studio.run();
  await studio.expectSucceeded('compare');
}

/** Goes from the run that Edit shows to its last step. */
export async function openStep(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Step', exact: true }).press('Enter');
  await expect(sentence(page)).toHaveText(/^The client has the answer after/u);
}
