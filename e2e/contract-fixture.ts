/**
 * The fixtures of long tests: those of the shared server, and a server of the test's own.
 */
import { ServerProcess } from './server-process.ts';
import { test as shared } from './shared-server-fixture.ts';

export interface OwnServer {
  /** Further variables of `ownServer`, such as WORKERS. A file sets them with `test.use`. */
  readonly serverEnv: Readonly<Record<string, string>>;
  /** A server that this test may end and start again. */
  readonly ownServer: ServerProcess;
}

export const test = shared.extend<OwnServer>({
  serverEnv: [{}, { option: true }],
  ownServer: async ({ serverEnv }, use) => {
    await using server = await ServerProcess.start({ env: serverEnv });
    await use(server);
  },
});

export { expect } from '@playwright/test';
