/** The actions and assertions that the stories about Step share. */
import { expect, type Page } from '@playwright/test';
import type { ConsistencyLevel } from '@stormglass/core';
import type { StudioDriver } from './studio-driver.ts';

export const sentence = (page: Page) => page.getByTestId('step-sentence');
export const panel = (page: Page) => page.getByTestId('step-panel');

export async function expectAfter(page: Page, key: string, text: string | RegExp): Promise<void> {
  await page.keyboard.press(key);
  await expect(sentence(page)).toHaveText(text);
}

export async function stepIntoTimeline(
  page: Page,
  studio: StudioDriver,
  level: ConsistencyLevel = 'causal',
): Promise<void> {
  await studio.open();
  await studio.openExample('timeline');
  await studio.chooseLevel(level);
  await studio.run();
  await studio.expectSucceeded('compare');
  await page.getByRole('link', { name: 'Step', exact: true }).press('Enter');
  await expect(sentence(page)).toHaveText(/^The client has the answer after/u);
}
