/**
 * The fixtures of quick tests: one server per Playwright worker, a driver for it, and unique names. No test
 * may stop this server.
 */
import { test as base } from '@playwright/test';
import { ApiDriver } from './api-driver.ts';
import { HANG_MS, ServerProcess } from './server-process.ts';

export interface PerTest {
  readonly api: ApiDriver;
  /** Makes a name with this prefix that no other test on the server uses. */
  readonly unique: (prefix: string) => string;
}

export interface PerWorker {
  readonly server: Pick<ServerProcess, 'url'>;
}

/** Set by `cluster-contract.long.spec.ts`, whose cluster then takes the place of the server. */
const CLUSTER_URL = process.env['STORMGLASS_E2E_CLUSTER'];

let named = 0;

export const test = base.extend<PerTest, PerWorker>({
  server: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
    async ({}, use) => {
      if (CLUSTER_URL !== undefined) return use({ url: CLUSTER_URL });
      await using server = await ServerProcess.start();
      await use({ url: server.url });
    },
    { scope: 'worker', timeout: HANG_MS },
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
});

export { expect } from '@playwright/test';
