/**
 * Fixtures of the contract tests: one server per Playwright worker, a driver for it, and unique names.
 * Tests that stop or kill a server use `ownServer`.
 */
import { test as base } from '@playwright/test';
import { ApiDriver } from './api-driver.ts';
import { ServerProcess } from './server-process.ts';

export interface PerTest {
  readonly api: ApiDriver;
  /** Makes a name with this prefix that no other test on the server uses. */
  readonly unique: (prefix: string) => string;
  /** A server that this test may end and start again. */
  readonly ownServer: ServerProcess;
}

export interface PerWorker {
  readonly server: ServerProcess;
}

let named = 0;

export const test = base.extend<PerTest, PerWorker>({
  server: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
    async ({}, use) => {
      const server = await ServerProcess.start();
      await use(server);
      await server.dispose();
    },
    { scope: 'worker', timeout: 60_000 },
  ],
  api: async ({ server }, use) => {
    await use(new ApiDriver(server.url));
  },
  // oxlint-disable-next-line no-empty-pattern -- as above
  unique: async ({}, use) => {
    await use((prefix) => {
      named += 1;
      return `${prefix}_${named}`;
    });
  },
  // oxlint-disable-next-line no-empty-pattern -- as above
  ownServer: async ({}, use) => {
    const server = await ServerProcess.start();
    await use(server);
    await server.dispose();
  },
});

export { expect } from '@playwright/test';
