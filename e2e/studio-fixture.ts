/**
 * Fixtures of the stories: a studio driver in a new page, on the shared server.
 */
import { test as shared } from './shared-server-fixture.ts';
import { StudioDriver } from './studio-driver.ts';

export interface PerStory {
  readonly studio: StudioDriver;
  /** The page's uncaught errors. Any such error fails the story. */
  readonly pageErrors: string[];
}

export const test = shared.extend<PerStory>({
  baseURL: async ({ server }, use) => {
    await use(server.url);
  },
  pageErrors: [
    async ({ page }, use) => {
      const errors: string[] = [];
      page.on('pageerror', (error) =>
        errors.push(`${error.name}: ${error.message}\n${error.stack}`),
      );
      await use(errors);
      shared.expect(errors, 'errors in the page').toEqual([]);
    },
    { auto: true },
  ],
  studio: async ({ page }, use) => {
    await use(new StudioDriver(page));
  },
});

export { expect } from '@playwright/test';
