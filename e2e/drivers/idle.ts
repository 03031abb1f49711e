import type { Page } from '@playwright/test';
import { expect } from './patient-expect.ts';

/** Waits until the studio has no background work. An action that reads the page only once calls it first. */
export const idle = (page: Page): Promise<void> =>
  expect(
    page.locator('#root[aria-busy="true"], #root [aria-busy="true"]'),
    'the page is still busy',
  ).toHaveCount(0);
