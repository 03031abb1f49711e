/**
 * For long stories that stop their server, set its variables, or need all of it to be new.
 */
import { mergeTests } from '@playwright/test';
import { ApiDriver } from './api-driver.ts';
import { test as contract } from './contract-fixture.ts';
import { test as story } from './studio-fixture.ts';

/** Gives the story its own server, so the first read of every key misses. */
export const coldTest = mergeTests(story, contract).extend({
  baseURL: async ({ ownServer }, use) => {
    await use(ownServer.url);
  },
  api: async ({ ownServer }, use) => {
    await use(new ApiDriver(ownServer.url));
  },
});

export { expect } from '@playwright/test';
