/**
 * Fixtures of the stories: a studio driver in a new page, on the shared server or on a cold one.
 */
import { ApiDriver } from './api-driver.ts';
import { test as contract } from './contract-fixture.ts';
import { StudioDriver } from './studio-driver.ts';

export interface PerStory {
  readonly studio: StudioDriver;
  /** The page's uncaught errors. Any such error fails the story. */
  readonly pageErrors: string[];
}

export const test = contract.extend<PerStory>({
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
      contract.expect(errors, 'errors in the page').toEqual([]);
    },
    { auto: true },
  ],
  studio: async ({ page }, use) => {
    await use(new StudioDriver(page));
  },
});

/** Gives the story its own server, so the first read of every key misses. */
export const coldTest = test.extend({
  baseURL: async ({ ownServer }, use) => {
    await use(ownServer.url);
  },
  api: async ({ ownServer }, use) => {
    await use(new ApiDriver(ownServer.url));
  },
});

export { expect } from '@playwright/test';
