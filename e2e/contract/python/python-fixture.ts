/** The one server of all tests of Python functions. No test may stop it. */
import { pythonForTests } from '../../../tools/test/python.mjs';
import { ServerProcess } from '../../server-process.ts';
import { test as shared } from '../../shared-server-fixture.ts';

export const { python, withoutPython } = pythonForTests();

export const test = shared.extend({
  server: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
    async ({}, use) => {
      await using server = await ServerProcess.start({ env: { PYTHON: python } });
      await use(server);
    },
    { scope: 'worker', timeout: 60_000 },
  ],
});

export { expect } from '@playwright/test';
