/**
 * Fixtures of the stories: a studio driver in a new page, on the shared server.
 */
import { putSpace, unwrap } from '@stormglass/client';
import { ApiDriver } from './api-driver.ts';
import { recordTexts } from './brief-texts.ts';
import { test as shared } from './shared-server-fixture.ts';
import { CANVAS_NOTE, StudioDriver } from './studio-driver.ts';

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
    await recordTexts(page, CANVAS_NOTE);
    await use(new StudioDriver(page));
  },
});

/**
 * Gives the story a new space of the shared server: an empty library, and no keys or runs. The story's
 * addresses must be relative. A first run may restart there, so hits and misses need `coldTest`.
 */
export const spaceTest = test.extend<{ readonly space: string }>({
  space: async ({ server, unique }, use) => {
    const space = unique('story');
    await unwrap(putSpace(new ApiDriver(server.url).client, space));
    await use(space);
  },
  baseURL: async ({ server, space }, use) => {
    await use(`${server.url}/s/${space}/`);
  },
  api: async ({ server, space }, use) => {
    await use(new ApiDriver(server.url, space));
  },
});

export { expect } from '@playwright/test';
